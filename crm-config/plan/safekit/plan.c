// SPDX-License-Identifier: GPL-2.0-or-later
/* Writes the plan as a unit file, and verifies that vmtwind reads the intended values from it. */
#include <errno.h>
#include <glib.h>
#include <string.h>
#include <strings.h>

#include "crm-config/plan/safekit/internal.h"

#define PORT_DEFAULT "7790"

/* `all` is the number of items to complete, including those that did not fit into the table. */
static void put_todos(const struct safekit_plan *p, unsigned all, FILE *f)
{
	for (unsigned i = 0; i < p->todos; i++) {
		fprintf(f, "# TO COMPLETE: %s\n", p->todo[i].why);
		if (p->todo[i].line[0])
			fprintf(f, "#%s\n", p->todo[i].line);
	}
	if (all > p->todos)
		fprintf(f,
			"# TO COMPLETE: %u more of the kind: the lines of the report that say "
			"\"not taken over\"\n",
			all - p->todos);
}

static void put_rings(const struct safekit_plan *p, FILE *f)
{
	for (unsigned i = 0; i < p->rings; i++)
		fprintf(f, "ring%u = %s %s\n", i, p->ring[i]->addr[0], p->ring[i]->addr[1]);
	if (p->rings + p->rings_asked == 0)
		fputs("# the hosts' addresses, in the order of hosts; needed only if vmtwin-config "
		      "is to make corosync.conf\n"
		      "#ring0 = 192.0.2.1 192.0.2.2\n",
		      f);
}

static void put_cluster_keys(const struct safekit_plan *p, FILE *f)
{
	char window[VT_QUANTITY_TEXT];
	put_rings(p, f);
	if (p->token_ms)
		fprintf(f, "token_ms = %u\n", p->token_ms);
	if (p->witness[0])
		fprintf(f, "witness =%s\n", p->witness);
	if (p->prefer[0])
		fprintf(f, "prefer = %s\n", p->prefer);
	if (p->restarts)
		fprintf(f, "restarts = %u\n", p->restarts);
	if (p->window_ms)
		fprintf(f, "restart_window = %s\n", vt_duration_spell(p->window_ms, window));
	if (p->require_ping[0])
		fprintf(f, "require_ping =%s\n", p->require_ping);
}

static void put_plan(const struct safekit_import *m, FILE *f)
{
	const struct safekit_plan *p = &m->plan;
	fprintf(f,
		"# vmtwin unit %s, made by vmtwin-config import of a SafeKit module; the same on "
		"both hosts; the keys: vmtwin-unit(5)\n",
		p->unit);
	put_todos(p, m->out->to_complete, f);
	/* safekit_plan_prove_names saw that they can be written */
	const char *dir = vt_conf_quotes(p->directory), *domain = vt_conf_quotes(p->domain);
	fprintf(f, "directory = %s%s%s\n", dir, p->directory, dir);
	if (p->hosts_known)
		fprintf(f, "hosts = %s %s\n", p->host[0], p->host[1]);
	fprintf(f, "domain = %s%s%s\nmode = sync\n# one of its own for each unit\nport = %s\n",
		domain, p->domain, domain, m->want->port ? m->want->port : PORT_DEFAULT);
	if (p->link_ms)
		fprintf(f, "link_timeout_ms = %u\n", p->link_ms);
	if (p->manual)
		fputs("failover = manual\n", f);
	put_cluster_keys(p, f);
}

/* Checks that vmtwind accepts the value and reads it unchanged. The file's parser trims blanks. */
static int prove_value(struct safekit_import *m, unsigned line, const char *key, const char *value)
{
	const struct vt_unitconf_value values[] = {{"directory", "/srv/vm"},
						   {"hosts", "host1 host2"},
						   {key, value}};
	struct vt_unitconf c;
	char source[sizeof m->doc->path + 16];
	size_t len = strlen(value);
	snprintf(source, sizeof source, "%s:%u", m->doc->path, line);
	if (value[0] == ' ' || (len > 0 && value[len - 1] == ' '))
		return safekit_bad(m, line,
				   "'%.100s': blanks around %s can't be written in a unit's file",
				   value, key);
	if (!vt_conf_quotes(value))
		return safekit_bad(m, line,
				   "'%.100s': %s with quotes of both kinds can't be written in a "
				   "unit's file",
				   value, key);
	return vt_unitconf_build(&c, m->plan.unit, values, sizeof values / sizeof values[0], source,
				 m->fail);
}

int safekit_plan_prove_names(struct safekit_import *m)
{
	int rc = prove_value(m, m->plan.dir_line, "directory", m->plan.directory);
	if (rc != 0)
		return rc;
	return prove_value(m, m->plan.domain_line, "domain", m->plan.domain);
}

/* Parses text as vmtwin-config parses a unit file, which includes vmtwind's keys. */
static int read_as_unit(const char *name, const char *text, struct vt_unitconf *out,
			struct vt_fail *why)
{
	g_autofree struct config_model *model = g_new(struct config_model, 1);
	g_autofree struct config_model_reader *r = config_model_begin(model);
	int rc = config_model_add(r, name, text, "the unit's file", why);
	if (rc < 0)
		return rc;
	*out = model->unit[0].conf;
	return config_model_end(g_steal_pointer(&r), why);
}

/*
 * Checks that the parser finds the intended values in text. If the hosts are left to complete, two
 * placeholders are supplied.
 */
static int prove(struct safekit_import *m, const char *text)
{
	struct vt_unitconf c;
	struct vt_fail why = {.code = 0};
	const struct safekit_plan *p = &m->plan;
	const char *first = p->prefer[0] && strcmp(p->prefer, "none") != 0 ? p->prefer : "host1";
	const char *second = strcasecmp(first, "host2") == 0 ? "host1" : "host2";
	g_autoptr(GString) whole = g_string_new("");
	if (!p->hosts_known)
		g_string_printf(whole, "hosts = %s %s\n", first, second);
	g_string_append(whole, text);
	if (read_as_unit(p->unit, whole->str, &c, &why) < 0)
		return vt_fail(m->fail, -EINVAL, "%s: the result is not a valid unit: %s",
			       m->module->path, why.text);
	if (strcmp(c.directory, p->directory) != 0 || strcmp(c.domain, p->domain) != 0)
		return vt_fail(m->fail, -EINVAL,
			       "%s: directory or domain can't be written in a unit's file",
			       m->module->path);
	if (p->hosts_known &&
	    (strcmp(c.hosts[0], p->host[0]) != 0 || strcmp(c.hosts[1], p->host[1]) != 0))
		return vt_fail(m->fail, -EINVAL,
			       "the hosts' names can't be written in a unit's file");
	return 0;
}

int safekit_plan_text(struct safekit_import *m)
{
	size_t len = 0;
	FILE *f = open_memstream(&m->out->conf, &len);
	if (!f)
		return vt_fail(m->fail, -ENOMEM, "out of memory");
	put_plan(m, f);
	if (fclose(f) != 0)
		return vt_fail(m->fail, -ENOMEM, "out of memory");
	return prove(m, m->out->conf);
}
