// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Configures and queries the hosts' BMCs. A password is kept in a file that only root can read, and
 * the fence device names a script that reads it. fence_ipmilan would put a password on ipmitool's
 * command line, so it gets no password, and runs that script in place of ipmitool.
 */
#include <glib.h>

#include "base/conf/secret.h"
#include "base/conf/unitfile.h"
#include "base/text/xml.h"
#include "crm-config/site/host/mains.h"
#include "crm-config/site/setup/setup.h"
#include "vm/files/auto.h"

#define TRY_DIR VT_BMC_DIR ".try"
#define SLOW_MS 4500 /* two calls must fit into the time of level 1, or "off" is never sent */
#define IPMITOOL "/usr/bin/ipmitool"
#define GET_SYSTEM_GUID "raw", "0x06", "0x37"

static bool uses_ipmitool(const struct config_power *p)
{
	return config_bmc_kind(p->agent) == CONFIG_BMC_BY_IPMITOOL;
}

static const char *script_option(const struct config_power *p)
{
	return uses_ipmitool(p) ? "ipmitool_path" : "password_script";
}

static int place_of(const struct setup *s, const char *host)
{
	return strcmp(s->model.site.host[0], host) != 0;
}

const struct config_power *setup_bmc_of(const struct setup *s, const char *host)
{
	return &s->model.site.power[0][place_of(s, host)];
}

struct files {
	char script[2 * SETUP_LINE_MAX], password[3 * SETUP_LINE_MAX];
	char script_text[4 * SETUP_LINE_MAX], password_text[SETUP_LINE_MAX + 1];
};

static struct files files_of(const struct setup *s, const char *dir, const char *host)
{
	struct files f;
	snprintf(f.script, sizeof f.script, "%s/%s", dir, host);
	snprintf(f.password, sizeof f.password, "%s.password", f.script);
	if (uses_ipmitool(setup_bmc_of(s, host)))
		snprintf(f.script_text, sizeof f.script_text,
			 "#!/bin/sh\nexec " IPMITOOL "%s \"$@\" -f %s\n",
			 s->bmc_cipher ? s->bmc_cipher : "", f.password);
	else
		snprintf(f.script_text, sizeof f.script_text, "#!/bin/sh\nexec /bin/cat %s\n",
			 f.password);
	snprintf(f.password_text, sizeof f.password_text, "%s\n",
		 s->bmc_password[place_of(s, host)]);
	return f;
}

/* Returns true if setup has configured the host's device, false if somebody did it by hand. */
static bool is_ours(const struct setup *s, const char *host)
{
	const struct config_power *p = setup_bmc_of(s, host);
	const char *script = config_power_option(p, script_option(p));
	return script && strcmp(script, files_of(s, VT_BMC_DIR, host).script) == 0;
}

/* ---- the device's line ----------------------------------------------------------------------- */

/* An empty value takes the option out. */
static void set(struct config_power *p, const char *name, const char *value)
{
	unsigned i = 0;
	while (i < p->options && strcmp(p->option[i].name, name) != 0)
		i++;
	if (!value || i == CONFIG_OPTIONS_MAX)
		return;
	p->options += i == p->options;
	snprintf(p->option[i].name, sizeof p->option[i].name, "%.63s", name);
	snprintf(p->option[i].value, sizeof p->option[i].value, "%.255s", value);
}

static int set_given(struct setup *s, struct config_power *p)
{
	for (unsigned i = 0; i < s->options.bmc_option.count; i++) {
		char text[SETUP_LINE_MAX], *value = text;
		snprintf(text, sizeof text, "%s", s->options.bmc_option.item[i]);
		const char *name = strsep(&value, "=");
		if (!value || vt_is_secret(name))
			return setup_fail(s,
					  "--bmc-option takes NAME=VALUE, and no password; `pcs "
					  "stonith describe %s` lists the names",
					  p->agent);
		set(p, name, value);
	}
	return 0;
}

static int put_line(struct setup *s, const char *host, const struct config_power *p)
{
	char key[VT_UNITFILE_KEY_MAX];
	g_autoptr(GString) line = g_string_new(p->agent);
	for (const struct config_option *o = p->option; o < p->option + p->options; o++) {
		const char *quote = "";
		if (strchr(o->value, '"'))
			quote = "'";
		else if (strpbrk(o->value, " \t#,;'"))
			quote = "\"";
		if (o->value[0])
			g_string_append_printf(line, " %s=%s%s%s", o->name, quote, o->value, quote);
	}
	snprintf(key, sizeof key, "fence.%s", host);
	return vt_unitfile_put(s->site, key, line->str, &s->fail);
}

/* Puts the host's BMC into the site file. Settings that are not given stay as they are. */
static int choose(struct setup *s, const char *host)
{
	struct setup_cli_options *w = &s->options;
	struct config_power p = *setup_bmc_of(s, host);
	if (!is_ours(s, host) || (w->bmc_agent && strcmp(w->bmc_agent, p.agent) != 0)) {
		p.options = 0;
		snprintf(p.agent, sizeof p.agent, "%s",
			 w->bmc_agent ? w->bmc_agent : "fence_ipmilan");
		set(&p, "lanplus", uses_ipmitool(&p) ? "1" : NULL);
		set(&p, script_option(&p), files_of(s, VT_BMC_DIR, host).script);
		/*
		 * A fencing does not wait behind a monitor that a dead BMC does not answer. Behind
		 * a wait device, plan/cib/outage.c lowers this again.
		 */
		set(&p, "pcmk_action_limit", "2");
	}
	if (!w->bmc_user && !config_power_option(&p, "username") && setup_may_ask(s))
		w->bmc_user = setup_ask("Account in the BMCs:");
	set(&p, "ip", setup_for_host(&w->bmc, host));
	set(&p, "username", w->bmc_user);
	if (!config_power_option(&p, "username"))
		return setup_fail(s, "name the account in the BMCs with --bmc-user NAME");
	if (set_given(s, &p) < 0)
		return -EINVAL;
	return put_line(s, host, &p);
}

int setup_bmc_choose(struct setup *s)
{
	const struct setup_cli_options *w = &s->options;
	const char *address[] = {setup_for_host(&w->bmc, s->host[0]),
				 setup_for_host(&w->bmc, s->host[1])};
	bool details =
	    w->bmc_user || w->bmc_agent || w->bmc_option.count || w->bmc_password_file.count;
	if ((unsigned)(!!address[0] + !!address[1]) != w->bmc.count ||
	    (details && w->bmc.count == 0 && !is_ours(s, s->self) && !is_ours(s, s->peer)))
		return setup_fail(s, "give each host's BMC once: --bmc %s=ADDRESS --bmc %s=ADDRESS",
				  s->host[0], s->host[1]);
	for (int i = 0; i < CONFIG_HOSTS; i++)
		if ((address[i] || (w->bmc.count == 0 && is_ours(s, s->host[i]))) &&
		    choose(s, s->host[i]) < 0)
			return -EINVAL;
	return 0;
}

/* ---- passwords ------------------------------------------------------------------------------- */

static const char *given_file(const struct setup *s, const char *host)
{
	const struct setup_list *files = &s->options.bmc_password_file;
	const char *file = setup_for_host(files, host);
	for (unsigned i = 0; i < files->count && !file; i++)
		if (!strchr(files->item[i], '='))
			file = files->item[i];
	return file;
}

static int get_password(struct setup *s, const char *host)
{
	char what[VT_HOST_NAME_MAX + 16], *password = s->bmc_password[place_of(s, host)];
	const struct files stored = files_of(s, VT_BMC_DIR, host);
	const char *file = given_file(s, host);
	bool ask_again = setup_for_host(&s->options.bmc, host) && setup_may_ask(s);
	/* A pipe can be read only once. */
	if (file && host == s->host[1] && file == given_file(s, s->host[0]) &&
	    is_ours(s, s->host[0])) {
		memcpy(password, s->bmc_password[!place_of(s, host)], SETUP_LINE_MAX);
		return 0;
	}
	if (!file && !ask_again && setup_exists(stored.password))
		file = stored.password;
	snprintf(what, sizeof what, "%s's BMC", host);
	return setup_secret(s, file, "--bmc-password-file FILE", what, password);
}

static int store_in(struct setup *s, const char *dir)
{
	for (int i = 0; i < CONFIG_HOSTS; i++) {
		const struct files f = files_of(s, dir, s->host[i]);
		if (is_ours(s, s->host[i]) &&
		    (setup_write(s, f.password, f.password_text, 0600) < 0 ||
		     setup_write(s, f.script, f.script_text, 0700) < 0))
			return -EIO;
	}
	return 0;
}

int setup_bmc_store(struct setup *s)
{
	return store_in(s, VT_BMC_DIR);
}

bool setup_bmc_is_due(struct setup *s)
{
	for (int i = 0; i < CONFIG_HOSTS; i++) {
		const struct files f = files_of(s, VT_BMC_DIR, s->host[i]);
		if (is_ours(s, s->host[i]) && !(setup_file_is(f.password, f.password_text) &&
						setup_file_is(f.script, f.script_text)))
			return true;
	}
	return false;
}

/* ---- asking it ------------------------------------------------------------------------------- */

static enum setup_power run_agent(struct setup *s, const struct config_power *p, const char *action)
{
	enum { AGENT_EXIT_OFF = 2 };
	char path[SETUP_LINE_MAX];
	g_autoptr(GString) input = g_string_new("");
	/*
	 * Under Pacemaker an agent has no limit of its own, but here it would give up after 20 s.
	 */
	g_string_printf(input, "action=%s\npower_timeout=60\n", action);
	for (const struct config_option *o = p->option; o < p->option + p->options; o++)
		if (strncmp(o->name, "pcmk_", 5) != 0 && strcmp(o->name, "action") != 0)
			g_string_append_printf(input, "%s=%s\n", o->name, o->value);
	snprintf(path, sizeof path, "/usr/sbin/%s", p->agent);
	int code = setup_try(s, input->str, ARGV(path));
	if (code == 0)
		return SETUP_ON;
	if (code == AGENT_EXIT_OFF)
		return SETUP_OFF;
	return SETUP_SILENT;
}

enum setup_power setup_bmc_do(struct setup *s, const char *host, const char *action)
{
	return run_agent(s, setup_bmc_of(s, host), action);
}

/* fence_ipmilan cannot ask for it, so ipmitool gets the device's options. */
void setup_bmc_uuid(struct setup *s, const char *host, char out[SETUP_LINE_MAX])
{
	static const char *const flags[][2] = {{"ip", "-H"},
					       {"ipport", "-p"},
					       {"username", "-U"},
					       {"privlvl", "-L"},
					       {"cipher", "-C"}};
	const struct config_power *p = setup_bmc_of(s, host);
	const struct files f = files_of(s, VT_BMC_DIR, host);
	out[0] = '\0';
	if (!uses_ipmitool(p) || !is_ours(s, host))
		return;
	g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
	bool lanplus = config_bool_parse(config_power_option(p, "lanplus"), false);
	g_strv_builder_add_many(builder, f.script, "-I", lanplus ? "lanplus" : "lan", NULL);
	for (size_t i = 0; i < G_N_ELEMENTS(flags); i++)
		if (config_power_option(p, flags[i][0]))
			g_strv_builder_add_many(builder, flags[i][1],
						config_power_option(p, flags[i][0]), NULL);
	g_strv_builder_add_many(builder, GET_SYSTEM_GUID, NULL);
	g_auto(GStrv) words = g_strv_builder_end(builder);
	if (setup_try(s, NULL, (const char *const *)words) != 0)
		return;
	/* Warnings come first. */
	const char *last = strrchr(g_strchomp(s->output), '\n');
	g_strlcpy(out, last ? last + 1 : s->output, SETUP_LINE_MAX);
}

/* An agent ignores an option that it does not know. */
static int knows_options(struct setup *s, const char *agent, const struct config_power *p)
{
	if (setup_try(s, NULL, ARGV(agent, "-o", "metadata")) != 0)
		return 0;
	g_autoptr(xmlDoc) doc = vt_xml_read(strchrnul(s->output, '<'));
	const xmlNode *known = doc ? vt_xml_child(xmlDocGetRootElement(doc), "parameters") : NULL;
	int rc = 0;
	for (const struct config_option *o = p->option; known && o < p->option + p->options; o++) {
		const xmlNode *n = known->children;
		while (n && strcmp(vt_xml_attr(n, "name"), o->name) != 0)
			n = n->next;
		if (!n && strncmp(o->name, "pcmk_", 5) != 0)
			rc = setup_fail(s,
					"%s has no option '%s'; `pcs stonith describe %s` lists "
					"its options",
					p->agent, o->name, p->agent);
	}
	return rc;
}

/*
 * Asks for the power status with temporary files, so that a wrong password does not replace a right
 * one. They cannot be in /run, where Debian lets no script run. Sets *took_ms if the machine is on.
 */
static enum setup_power time_status(struct setup *s, const struct config_power *p, long *took_ms)
{
	if (store_in(s, TRY_DIR) < 0)
		return SETUP_SILENT;
	uint64_t began_ns = vt_boottime_ns();
	enum setup_power power = run_agent(s, p, "status");
	if (power == SETUP_ON)
		*took_ms = (long)((vt_boottime_ns() - began_ns) / VT_NS_PER_MS);
	return power;
}

/*
 * Some BMCs ignore ipmitool's question for their ciphers, which costs 10 s in each call. The choice
 * goes into this host's script, because the site's file must be the same on both hosts.
 */
static void choose_cipher(struct setup *s, const struct config_power *p, long *took_ms)
{
	for (const char *const *cipher = ARGV(" -C 17", " -C 3"); *cipher; cipher++) {
		s->bmc_cipher = *cipher;
		if (time_status(s, p, took_ms) == SETUP_ON)
			return;
	}
	s->bmc_cipher = NULL;
}

static void print_risks(struct setup *s, const struct config_power *p, long took_ms)
{
	char text[VT_ADVICE_MAX];
	long limit_s = 20 + 10 * (took_ms / 1000); /* five calls, with time to spare */
	if (took_ms > SLOW_MS && !config_power_option(p, "pcmk_off_timeout"))
		printf("RISK: %s's BMC needs %ld s for an answer, so a fencing may give it up too "
		       "early. Add on both hosts: --bmc-option pcmk_off_timeout=%lds --bmc-option "
		       "pcmk_reboot_timeout=%lds\n",
		       s->peer, took_ms / 1000, limit_s, limit_s);
	if (host_mains_warning(p, s->peer, text))
		printf("RISK: %s.\n", text);
}

static int try_peers_bmc(struct setup *s)
{
	struct config_power p = *setup_bmc_of(s, s->peer);
	char path[SETUP_LINE_MAX];
	long took_ms = 0;
	snprintf(path, sizeof path, "/usr/sbin/%s", p.agent);
	if (setup_need_program(s, path, "of that fence agent") < 0 ||
	    (uses_ipmitool(&p) && setup_need_program(s, IPMITOOL, "ipmitool") < 0) ||
	    knows_options(s, path, &p) < 0 || store_in(s, TRY_DIR) < 0)
		return -EINVAL;
	set(&p, script_option(&p), files_of(s, TRY_DIR, s->peer).script);
	enum setup_power power = time_status(s, &p, &took_ms);
	if (took_ms > SLOW_MS && uses_ipmitool(&p) && !config_power_option(&p, "cipher"))
		choose_cipher(s, &p, &took_ms);
	if (power == SETUP_ON)
		print_risks(s, &p, took_ms);
	if (setup_remove(s, TRY_DIR) < 0)
		return -EIO;
	if (power == SETUP_ON)
		return 0;
	const char *address = config_power_option(&p, "ip");
	if (power == SETUP_OFF)
		return setup_fail(s,
				  "the BMC at %s says that its machine is off, so it is not that "
				  "of %s; correct --bmc %s=ADDRESS",
				  address, s->peer, s->peer);
	fputs(s->output, stderr);
	return setup_fail(s,
			  "%s's BMC at %s does not answer, or refuses the login; check --bmc "
			  "%s=ADDRESS, the account and its password. %s",
			  s->peer, address, s->peer,
			  uses_ipmitool(&p)
			      ? "IPMI over LAN must be switched on. Old BMCs need --bmc-option "
				"cipher=3, and an operator's account needs --bmc-option "
				"privlvl=operator"
			      : "A self-signed certificate needs --bmc-option ssl_insecure=1");
}

int setup_bmc_check(struct setup *s)
{
	for (int i = 0; i < CONFIG_HOSTS; i++)
		if (is_ours(s, s->host[i]) && get_password(s, s->host[i]) < 0)
			return -EINVAL;
	if (is_ours(s, s->peer))
		return try_peers_bmc(s);
	return 0;
}
