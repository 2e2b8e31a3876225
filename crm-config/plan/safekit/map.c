// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Drives the SafeKit import. It first finds the unit's name, directory, hosts and rings, then
 * applies the rules to each element, and finally writes the unit file.
 */
#include "crm-config/plan/safekit/map.h"

#include <errno.h>
#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "crm-config/plan/safekit/internal.h"

static bool under(const struct safekit_doc *doc, const struct safekit_elem *e, const char *name,
		  const char *parent)
{
	const struct safekit_elem *in = safekit_parent(doc, e);
	return strcmp(e->name, name) == 0 && in && strcmp(in->name, parent) == 0;
}

/* Returns the value attribute of <user><var name="NAME">, or NULL. */
static const struct safekit_attr *var(const struct safekit_doc *doc, const char *name)
{
	for (unsigned i = 0; i < doc->elems; i++)
		if (under(doc, &doc->elem[i], "var", "user") &&
		    strcmp(safekit_value(doc, &doc->elem[i], "name"), name) == 0)
			return safekit_attr(doc, &doc->elem[i], "value");
	return NULL;
}

static int find_service(struct safekit_import *m)
{
	const struct safekit_elem *found = NULL;
	for (unsigned i = 0; i < m->doc->elems; i++) {
		const struct safekit_elem *e = &m->doc->elem[i];
		if (!under(m->doc, e, "service", "safe"))
			continue;
		if (found)
			return safekit_bad(m, e->line,
					   "a second <service> (the first is in line %u); a module "
					   "has one",
					   found->line);
		found = e;
	}
	if (!found)
		return vt_fail(m->fail, -EINVAL,
			       "%s: no <service> in <safe>: not a module's configuration",
			       m->doc->path);
	return 0;
}

/* ---- the unit's and the domain's name -------------------------------------------------------- */

/* Derives a unit's name from a domain's: lower case, with '-' for each forbidden character. */
static void unit_of_domain(const char *domain, char out[VT_UNIT_NAME_MAX + 1])
{
	size_t n = 0;
	for (; n < VT_UNIT_NAME_MAX && domain[n]; n++) {
		char c = domain[n];
		if (c >= 'A' && c <= 'Z')
			c = (char)(c - 'A' + 'a');
		out[n] = strchr("abcdefghijklmnopqrstuvwxyz0123456789._-", c) ? c : '-';
	}
	out[n] = '\0';
}

/* Returns VM_NAME from the scripts' variables, else from the macros, else NULL. */
static const struct safekit_attr *find_domain(struct safekit_import *m)
{
	const struct safekit_attr *a = var(m->doc, "VM_NAME");
	if (a && a->value[0])
		return a;
	a = safekit_macro(m->doc, "VM_NAME");
	m->plan.name_of_macro = a && a->value[0];
	return m->plan.name_of_macro ? a : NULL;
}

static int name_unit(struct safekit_import *m)
{
	struct safekit_plan *p = &m->plan;
	const char *unit = m->want->unit;
	const struct safekit_attr *domain = find_domain(m);
	if (!domain && !unit)
		return vt_fail(m->fail, -EINVAL,
			       "%s: neither <var name=\"VM_NAME\"> nor the macro VM_NAME contains "
			       "the VM's name; add --unit NAME",
			       m->doc->path);
	if (unit && !vt_unit_name_ok(unit))
		return vt_fail(m->fail, -EINVAL,
			       "--unit '%.80s' can't be a unit's name: 1 to %d of a-z 0-9 . _ -, "
			       "beginning with a letter or digit, and not vmtwind",
			       unit, VT_UNIT_NAME_MAX);
	snprintf(p->domain, sizeof p->domain, "%s", domain ? domain->value : unit);
	p->domain_line = domain ? domain->line : 0;
	if (unit)
		snprintf(p->unit, sizeof p->unit, "%s", unit);
	else
		unit_of_domain(p->domain, p->unit);
	if (!vt_unit_name_ok(p->unit))
		return safekit_bad(m, p->domain_line,
				   "VM_NAME '%.80s' can't be turned into a unit's name; add --unit "
				   "NAME",
				   p->domain);
	struct vt_fail why = {.code = 0};
	if (config_unit_check_name(p->unit, &why) < 0) {
		if (unit)
			return vt_fail(m->fail, -EINVAL, "--unit: %s", why.text);
		return safekit_bad(m, p->domain_line, "VM_NAME '%.80s': %s: --unit NAME", p->domain,
				   why.text);
	}
	snprintf(m->out->name, sizeof m->out->name, "%s", p->unit);
	return 0;
}

/* ---- the directory --------------------------------------------------------------------------- */

/* Copies path to out without a trailing or repeated '/'. */
static void clean_path(const char *path, char *out)
{
	size_t n = 0;
	for (const char *c = path; *c && n < SAFEKIT_VALUE_MAX - 1; c++)
		if (*c != '/' || n == 0 || out[n - 1] != '/')
			out[n++] = *c;
	while (n > 1 && out[n - 1] == '/')
		n--;
	out[n] = '\0';
}

static bool is_path(const char *dir, const char *wanted)
{
	char a[SAFEKIT_VALUE_MAX], b[SAFEKIT_VALUE_MAX];
	clean_path(dir, a);
	clean_path(wanted, b);
	return strcmp(a, b) == 0;
}

/*
 * Returns true if the module calls dir the VM's directory: by the variable VM_PATH, or by that
 * macro with or without the VM's name appended.
 */
static bool is_vm_path(const struct safekit_import *m, const char *dir)
{
	const struct safekit_attr *variable = var(m->doc, "VM_PATH"),
				  *macro = safekit_macro(m->doc, "VM_PATH");
	char joined[2 * SAFEKIT_VALUE_MAX + 2];
	if (variable && is_path(dir, variable->value))
		return true;
	if (!macro)
		return false;
	snprintf(joined, sizeof joined, "%s/%s", macro->value, m->plan.domain);
	return is_path(dir, joined) || is_path(dir, macro->value);
}

/* Chooses the replicated directory that the module calls the VM's, or else the first one. */
static int find_directory(struct safekit_import *m)
{
	struct safekit_plan *p = &m->plan;
	const struct safekit_elem *first = NULL, *best = NULL;
	for (unsigned i = 0; i < m->doc->elems; i++) {
		const struct safekit_elem *e = &m->doc->elem[i];
		const char *dir = safekit_value(m->doc, e, "dir");
		if (!under(m->doc, e, "replicated", "rfs") || !dir[0])
			continue;
		first = first ? first : e;
		if (!best && is_vm_path(m, dir))
			best = e;
	}
	p->main_dir = best ? best : first;
	if (!p->main_dir)
		return vt_fail(m->fail, -EINVAL,
			       "%s: no <replicated dir=\"...\"> in <rfs>: there is no directory to "
			       "mirror",
			       m->doc->path);
	const struct safekit_attr *dir = safekit_attr(m->doc, p->main_dir, "dir");
	p->dir_line = dir->line;
	if (dir->value[0] != '/')
		return safekit_bad(m, dir->line,
				   "replicated dir=\"%.80s\": not an absolute path of Linux",
				   dir->value);
	clean_path(dir->value, p->directory);
	return 0;
}

/* ---- what follows ---------------------------------------------------------------------------- */

static void ask_for_hosts(struct safekit_import *m)
{
	if (!m->plan.hosts_known)
		safekit_todo(m, "hosts = host1 host2",
			     "the two hosts' cluster node names (`crm_node -l` lists them); "
			     "userconfig.xml doesn't have them, cluster.xml does");
}

/* Finds out what must be known before the attributes are imported one by one. */
static int prepare(struct safekit_import *m)
{
	int rc = find_service(m);
	if (rc == 0)
		rc = name_unit(m);
	if (rc == 0)
		rc = find_directory(m);
	if (rc == 0)
		rc = safekit_plan_prove_names(m);
	if (rc == 0)
		rc = safekit_cluster_take(m);
	if (rc == 0)
		rc = safekit_cluster_rings(m);
	if (rc == 0)
		ask_for_hosts(m);
	return rc;
}

/* A service of another mode is refused before anything else is complained of. */
static int refuse_other_modes(struct safekit_import *m)
{
	for (unsigned i = 0; i < m->doc->elems; i++) {
		const struct safekit_elem *e = &m->doc->elem[i];
		const struct safekit_attr *mode = safekit_attr(m->doc, e, "mode");
		if (under(m->doc, e, "service", "safe") &&
		    (!mode || strcmp(mode->value, "mirror") != 0))
			return safekit_take_mode(m, e, mode);
	}
	return 0;
}

static int import(struct safekit_import *m)
{
	int rc = refuse_other_modes(m);
	if (rc == 0)
		rc = prepare(m);
	if (rc == 0)
		rc = safekit_rules_apply(m);
	if (rc < 0)
		return rc;
	safekit_cluster_report(m);
	return safekit_plan_text(m);
}

int safekit_map(const struct safekit_doc *module, const struct safekit_doc *cluster,
		const struct safekit_options *want, struct safekit_result *out,
		struct vt_fail *fail)
{
	size_t len = 0;
	*out = (struct safekit_result){.conf = NULL};
	struct safekit_import *m = g_new(struct safekit_import, 1);
	*m = (struct safekit_import){.module = module,
				     .cluster_doc = cluster,
				     .doc = module,
				     .want = want,
				     .out = out,
				     .fail = fail};
	m->report = open_memstream(&out->report, &len);
	int rc;
	if (m->report)
		rc = import(m);
	else
		rc = vt_fail(fail, -ENOMEM, "out of memory");
	if (m->report && fclose(m->report) != 0 && rc == 0)
		rc = vt_fail(fail, -ENOMEM, "out of memory");
	g_free(m);
	if (rc < 0)
		safekit_result_free(out);
	return rc;
}

void safekit_result_free(struct safekit_result *r)
{
	free(r->conf);
	free(r->report);
	r->conf = r->report = NULL;
}
