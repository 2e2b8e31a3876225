// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Parses the fence devices in unit files, and checks that each host can be fenced, and by a device
 * of its own.
 */
#include <ctype.h>
#include <errno.h>
#include <fnmatch.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/os/address.h"
#include "base/conf/secret.h"
#include "base/version.h"
#include "base/text/text.h"
#include "crm-config/plan/model/model.h"

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-"

/*
 * Copies the next word to out, as a shell would. Quotes around the word, or around what follows its
 * '=', are removed, and may enclose blanks. Commas and semicolons around the word, outside of
 * quotes, only separate. Sets *quoted if there were quotes. Returns false if the word is too long.
 */
static bool shell_word(const char **at, char *out, size_t cap, bool *quoted)
{
	size_t n = 0, kept = 0;
	*quoted = false;
	*at += strspn(*at, " \t,;");
	for (bool opens = true; **at && !strchr(" \t", **at); (*at)++) {
		const char *end = opens ? vt_conf_quote_end(*at) : NULL;
		size_t more = end ? (size_t)(end - *at) - 1 : 1;
		if (n + more >= cap)
			return false;
		memcpy(out + n, end ? *at + 1 : *at, more);
		n += more;
		opens = **at == '=';
		*at = end ? end : *at;
		*quoted |= end != NULL;
		kept = end ? n : kept;
	}
	while (n > kept && strchr(",;", out[n - 1]))
		n--;
	out[n] = '\0';
	return true;
}

/*
 * Returns the second option in a value such as "10.0.0.1,username=admin", or NULL if there is none.
 * The agent would get all of it as one value.
 */
static const char *option_behind_comma(const char *value)
{
	for (const char *at = value; (at = strpbrk(at, ",;")) != NULL;) {
		at++;
		size_t n = strspn(at, "abcdefghijklmnopqrstuvwxyz_");
		if (n > 0 && at[n] == '=')
			return at;
	}
	return NULL;
}

/* The quotes of a word processor would reach the agent as a part of the value. */
static bool begins_with_other_quote(const char *value)
{
	GUnicodeType type = g_unichar_type(g_utf8_get_char_validated(value, -1));
	return vt_text_ascii(value) == 0 &&
	       (type == G_UNICODE_INITIAL_PUNCTUATION || type == G_UNICODE_FINAL_PUNCTUATION ||
		type == G_UNICODE_OPEN_PUNCTUATION);
}

static int check_value(const struct config_option *o, bool quoted, struct vt_fail *fail)
{
	char bytes[VT_ESCAPED_MAX];
	const char *other = quoted ? NULL : option_behind_comma(o->value);
	if (!o->value[0])
		return vt_fail(fail, -EINVAL, "%s has no value; give one, or leave the option out",
			       o->name);
	if (!quoted && begins_with_other_quote(o->value))
		return vt_fail(fail, -EINVAL,
			       "the value of %s begins with %s; if that belongs to it, put the "
			       "value in quotes (\")",
			       o->name, vt_text_escape_first(bytes, o->value));
	if (other)
		return vt_fail(fail, -EINVAL,
			       "options are separated by spaces, but '%.*s' follows a '%c'; if "
			       "that belongs to the value of %s, put the value in quotes",
			       (int)strcspn(other, "="), other, other[-1], o->name);
	return 0;
}

static int add_option(struct config_power *p, const char *text, bool quoted, struct vt_fail *fail)
{
	const char *sign = strchr(text, '=');
	size_t n = sign ? (size_t)(sign - text) : 0;
	if (n == 0 || !isalpha((unsigned char)text[0]) || n >= sizeof p->option[0].name ||
	    strspn(text, NAME_CHARACTERS) < n)
		return vt_fail(fail, -EINVAL,
			       "must be an agent and its options as NAME=VALUE, separated by "
			       "spaces; put values with spaces in quotes");
	if (p->options == CONFIG_OPTIONS_MAX)
		return vt_fail(fail, -EINVAL, "too many options");
	if (strlen(sign + 1) >= sizeof p->option[0].value)
		return vt_fail(fail, -EINVAL, "an option is too long");
	struct config_option *o = &p->option[p->options++];
	snprintf(o->name, sizeof o->name, "%.*s", (int)n, text);
	snprintf(o->value, sizeof o->value, "%s", sign + 1);
	if (vt_is_secret(o->name))
		return vt_fail(fail, -EINVAL,
			       "everybody on the hosts can read secrets in the cluster's "
			       "configuration; write a script that prints the password, and give "
			       "password_script=FILE (fence_ipmilan(8))");
	for (unsigned i = 0; i + 1 < p->options; i++)
		if (strcmp(p->option[i].name, o->name) == 0)
			return vt_fail(fail, -EINVAL, "an option is given twice: %s", o->name);
	return check_value(o, quoted, fail);
}

/* Returns true if host is in a list of hosts, or in a map "HOST:PLUG;...". */
static bool is_listed(const char *list, const char *host)
{
	size_t n = strlen(host);
	for (const char *at = list + strspn(list, ",; "); *at;
	     at += strcspn(at, ",; "), at += strspn(at, ",; "))
		if (strncasecmp(at, host, n) == 0 && (!at[n] || strchr(",; :=", at[n])))
			return true;
	return false;
}

/* If the options list the device's hosts, host must be among them. */
static int is_for_its_host(const struct config_power *p, const char *host, struct vt_fail *fail)
{
	static const char *const names[] = {"pcmk_host_list", "pcmk_host_map"};
	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
		const char *list = config_power_option(p, names[i]);
		if (list && !is_listed(list, host))
			return vt_fail(fail, -EINVAL,
				       "%s=%.100s does not contain %s, so this host could not be "
				       "fenced; leave the option out, or add the host",
				       names[i], list, host);
	}
	return 0;
}

int config_power_parse(struct config_power *p, const char *value, const char *host,
		       struct vt_fail *fail)
{
	char text[sizeof p->option[0].name + sizeof p->option[0].value];
	const char *at = value;
	bool quoted;
	if (!shell_word(&at, p->agent, sizeof p->agent, &quoted) ||
	    strspn(p->agent, NAME_CHARACTERS) != strlen(p->agent))
		return vt_fail(fail, -EINVAL,
			       "the name of a fence agent comes first, as in: fence_ipmilan "
			       "ip=10.0.0.101");
	if (strcmp(p->agent, "fence_vmtwin") == 0)
		return vt_fail(fail, -EINVAL,
			       "fence_vmtwin is configured automatically if there is a witness");
	for (;;) {
		if (!shell_word(&at, text, sizeof text, &quoted))
			return vt_fail(fail, -EINVAL, "an option is too long");
		if (!text[0] && !quoted)
			return is_for_its_host(p, host, fail);
		int rc = add_option(p, text, quoted, fail);
		if (rc < 0)
			return rc;
	}
}

const char *config_power_option(const struct config_power *p, const char *name)
{
	for (unsigned i = 0; i < p->options; i++)
		if (strcmp(p->option[i].name, name) == 0)
			return p->option[i].value;
	return NULL;
}

enum config_bmc config_bmc_kind(const char *agent)
{
	static const char *const agents[] = {
	    [CONFIG_BMC] = "?(fence_|external/)"
			   "@(ipmi|redfish|ilo|riloe|idrac|drac|imm|irmc|amt|alom|rsa|rsb|kdump)*",
	    [CONFIG_BMC_BY_ADDRESS] = "fence_@(ilo|ilo2|redfish)",
	    [CONFIG_BMC_BY_IPMITOOL] = "fence_@(ipmilan|ipmilanplus|idrac|ilo[345]|imm)",
	};
	enum config_bmc kind = CONFIG_BMC_BY_IPMITOOL;
	while (kind != CONFIG_NO_BMC && fnmatch(agents[kind], agent, FNM_EXTMATCH) != 0)
		kind--;
	return kind;
}

static bool switches_one(const struct config_power *p)
{
	return config_bmc_kind(p->agent) >= CONFIG_BMC_BY_ADDRESS &&
	       !config_power_option(p, "port_as_ip");
}

static const char *address_of(const struct config_power *p)
{
	const char *ip = config_power_option(p, "ip");
	return ip ? ip : config_power_option(p, "ipaddr");
}

static const char *or_nothing(const char *text)
{
	return text ? text : "";
}

static bool same_machine(const struct config_power *a, const struct config_power *b)
{
	return switches_one(a) && switches_one(b) &&
	       vt_address_same(address_of(a), address_of(b)) &&
	       strcmp(or_nothing(config_power_option(a, "ipport")),
		      or_nothing(config_power_option(b, "ipport"))) == 0;
}

int config_model_check_power_devices(const struct config_site *site, struct vt_fail *fail)
{
	for (int l = 0; l < CONFIG_FENCE_LEVELS; l++)
		for (int h = 0; h < CONFIG_HOSTS; h++)
			if (switches_one(&site->power[l][h]) && !address_of(&site->power[l][h]))
				return vt_fail(fail, -EINVAL,
					       "fence%s.%s: %s needs the address of the host's "
					       "management board: ip=ADDRESS",
					       l ? "2" : "", site->host[h],
					       site->power[l][h].agent);
	for (int l = 0; l < CONFIG_FENCE_LEVELS; l++)
		for (int k = 0; k < CONFIG_FENCE_LEVELS; k++)
			if (same_machine(&site->power[l][0], &site->power[k][1]))
				return vt_fail(fail, -EINVAL,
					       "fence%s.%s and fence%s.%s both switch the machine "
					       "at %.64s: each host has a management board of its "
					       "own; correct the address of one",
					       l ? "2" : "", site->host[0], k ? "2" : "",
					       site->host[1], address_of(&site->power[l][0]));
	return 0;
}

/* Returns a unit on DRBD, or NULL. fence_vmtwin waits for leases to end, and DRBD has none. */
static const struct config_unit *a_drbd_unit(const struct config_model *m)
{
	for (unsigned i = 0; i < m->units; i++)
		if (m->unit[i].conf.drbd)
			return &m->unit[i];
	return NULL;
}

bool config_model_uses_fence_vmtwin(const struct config_model *m)
{
	if (a_drbd_unit(m))
		return false;
	return m->site.device_host[0] || m->site.witness[0] || m->site.allow_unfenced;
}

int config_model_check_fencing(const struct config_model *m, struct vt_fail *fail)
{
	const struct config_site *site = &m->site;
	for (int i = 0; i < CONFIG_HOSTS; i++) {
		if (site->power[1][i].agent[0] && !site->power[0][i].agent[0])
			return vt_fail(fail, -EPERM,
				       "fence2.%s is set without fence.%s; set the first level too",
				       site->host[i], site->host[i]);
		const struct config_unit *drbd = a_drbd_unit(m);
		if (!site->power[0][i].agent[0] && drbd)
			return vt_fail(fail, -EPERM,
				       "%s can't be fenced: unit %s has storage = drbd, and "
				       "fence_vmtwin relies on leases, which DRBD does not have; "
				       "power fencing is needed: fence.%s = AGENT OPTIONS",
				       site->host[i], drbd->conf.name, site->host[i]);
		if (!site->power[0][i].agent[0] && !config_model_uses_fence_vmtwin(m))
			return vt_fail(fail, -EPERM,
				       "%s can't be fenced: if it stops answering, nobody can find "
				       "out whether its VMs are still running. Add to a unit file: "
				       "fence.%s = AGENT OPTIONS (power), or witness = "
				       "qdevice:HOST or ping:ADDRESS (" VT_MANUAL
				       "guide/INSTALL.md)",
				       site->host[i], site->host[i]);
	}
	return 0;
}
