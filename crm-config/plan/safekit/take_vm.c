// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Imports the VM's name and directory, and the addresses that show which host is cut off, from
 * <replicated>, <user> and <check>.
 */
#include <string.h>

#include "base/files/dir.h"
#include "base/conf/witness.h"
#include "crm-config/plan/safekit/internal.h"

#define SNAPSHOTS "/var/lib/libvirt/qemu/snapshot"
#define BLANKS " ,;"
#define WORD_MAX 128

/* ---- directory ------------------------------------------------------------------------------- */

static void other_directory(struct safekit_import *m, const struct safekit_elem *e,
			    const struct safekit_attr *a)
{
	struct safekit_plan *p = &m->plan;
	if (vt_path_within(a->value, SNAPSHOTS)) {
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": copy the snapshots' XML to %.300s/snapshots instead: from "
				    "there it is mirrored with the rest, and made known to libvirt "
				    "wherever the VM starts",
				    p->directory);
		return;
	}
	if (vt_path_within(a->value, p->directory)) {
		safekit_report_attr(m, SAFEKIT_TAKEN, e, a, " as a part of directory = %s",
				    p->directory);
		return;
	}
	safekit_report_attr(m, SAFEKIT_LEFT, e, a,
			    ": move what the VM needs of it into %.300s instead, or make it a unit "
			    "of its own: a unit mirrors one directory",
			    p->directory);
	safekit_todo(m, "",
		     "%.120s was mirrored too (line %u of userconfig.xml); a unit mirrors one "
		     "directory: move what the VM needs of it into the directory, then delete "
		     "these lines",
		     a->value, a->line);
}

int safekit_take_replicated(struct safekit_import *m, const struct safekit_elem *e,
			    const struct safekit_attr *a)
{
	const struct safekit_attr *mode = safekit_attr(m->doc, e, "mode");
	if (!a)
		return safekit_bad(m, e->line, "replicated has no dir");
	if (e == m->plan.main_dir)
		safekit_report_attr(m, SAFEKIT_TAKEN, e, a, " as directory = %s",
				    m->plan.directory);
	else
		other_directory(m, e, a);
	if (mode && strcmp(mode->value, "read_only") == 0)
		safekit_report_attr(m, SAFEKIT_TAKEN, e, mode,
				    " as what a unit always is: on the secondary nothing writes to "
				    "its directory");
	else if (mode)
		safekit_report_attr(m, SAFEKIT_CHANGED, e, mode,
				    " to read_only, because on the secondary nothing ever writes "
				    "to the directory");
	return 0;
}

/* ---- scripts' variables ---------------------------------------------------------------------- */

void safekit_report_name(struct safekit_import *m, const struct safekit_elem *e)
{
	const struct safekit_plan *p = &m->plan;
	bool same = strcmp(p->domain, p->unit) == 0;
	const char *reason;
	if (same)
		reason = "";
	else if (strlen(p->domain) > VT_UNIT_NAME_MAX)
		reason = ", because a unit's name is 63 bytes at most";
	else
		reason = ", because a unit's name has only a-z, 0-9, '.', '_' and '-', or "
			 "another one was asked for";
	safekit_report(m, same ? SAFEKIT_TAKEN : SAFEKIT_CHANGED, e->line,
		       "%s name=\"VM_NAME\" value=\"%.200s\" %s domain = %.200s, and %s as the "
		       "unit's name%s",
		       e->name, p->domain, same ? "as" : "to", p->domain, p->unit, reason);
}

int safekit_take_var(struct safekit_import *m, const struct safekit_elem *e,
		     const struct safekit_attr *a)
{
	const struct safekit_plan *p = &m->plan;
	const char *value = safekit_value(m->doc, e, "value");
	char tag[240];
	if (!a)
		safekit_report(m, SAFEKIT_LEFT, e->line,
			       "%s: no action needed: without a name no script would have seen it",
			       safekit_tag(m->doc, e, tag, sizeof tag));
	else if (strcmp(a->value, "VM_NAME") == 0 && strcmp(value, p->domain) == 0)
		safekit_report_name(m, e);
	else if (strcmp(a->value, "VM_PATH") == 0 && vt_path_within(value, p->directory) &&
		 vt_path_within(p->directory, value))
		safekit_report(m, SAFEKIT_TAKEN, a->line,
			       "var name=\"VM_PATH\" value=\"%.200s\" as directory", value);
	else if (strcmp(a->value, "VM_PATH") == 0 || strcmp(a->value, "VM_NAME") == 0)
		safekit_report(m, SAFEKIT_LEFT, a->line,
			       "var name=\"%s\" value=\"%.200s\": check whether directory = %.300s "
			       "and domain = %.100s are right: this value is different",
			       a->value, value, p->directory, p->domain);
	else
		safekit_report(m, SAFEKIT_LEFT, a->line,
			       "var name=\"%.60s\" value=\"%.200s\": if it is still needed, add "
			       "what the scripts did with it as an OCF or systemd resource of the "
			       "cluster instead: there are no scripts",
			       a->value, safekit_shown(m->doc, a->value, value));
	return 0;
}

/* ---- addresses ------------------------------------------------------------------------------- */

/* Copies the next word of a list to out, or "" if it is too long. Returns false at the end. */
static bool next_word(const char **at, char out[WORD_MAX])
{
	*at += strspn(*at, BLANKS);
	size_t len = strcspn(*at, BLANKS);
	out[0] = '\0';
	if (len == 0)
		return false;
	/* SafeKit writes IPv6 addresses in brackets. */
	bool six = len > 2 && (*at)[0] == '[' && (*at)[len - 1] == ']';
	if (len < WORD_MAX) {
		memcpy(out, *at + six, len - 2 * (size_t)six);
		out[len - 2 * (size_t)six] = '\0';
	}
	*at += len;
	return true;
}

static bool list_has(const char *list, const char *word)
{
	char known[WORD_MAX];
	while (next_word(&list, known))
		if (strcmp(known, word) == 0)
			return true;
	return false;
}

/* Appends word to a list. Returns false if it does not fit. */
static bool list_add(char *list, size_t cap, const char *word)
{
	size_t len = strlen(list);
	if (len + 1 + strlen(word) >= cap)
		return false;
	snprintf(list + len, cap - len, " %s", word);
	return true;
}

/* Adds the witness "ping:ADDRESS". An unusable one is reported and left to the administrator. */
static void add_witness(struct safekit_import *m, const struct safekit_elem *e,
			const struct safekit_attr *a, const char *address)
{
	struct safekit_plan *p = &m->plan;
	struct vt_witness w;
	struct vt_fail fail = {.code = 0};
	char text[WORD_MAX + 8];
	snprintf(text, sizeof text, "ping:%s", address);
	if (list_has(p->witness, text))
		return;
	if (vt_witness_parse(&w, text, &fail) < 0) {
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": complete witness in the unit's file instead: %s", fail.text);
		safekit_todo(m, "witness = ping:192.0.2.1",
			     "SafeKit's split-brain checker had the address '%.80s', which can't "
			     "be a witness as it is; write its number",
			     address);
	} else if (p->witnesses == VT_WITNESSES_MAX ||
		   !list_add(p->witness, sizeof p->witness, text)) {
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": choose at most %d witnesses instead: %s is one too many",
				    VT_WITNESSES_MAX, address);
	} else {
		p->witnesses++;
		safekit_report_attr(m, SAFEKIT_TAKEN, e, a, " as witness %s%s", text,
				    p->witnesses > 1 ? "; any one will do" : "");
	}
}

int safekit_take_witness(struct safekit_import *m, const struct safekit_elem *e,
			 const struct safekit_attr *a)
{
	const char *exec = safekit_value(m->doc, e, "exec"), *at = a ? a->value : "";
	const struct safekit_attr *exec_attr = safekit_attr(m->doc, e, "exec");
	char word[WORD_MAX];
	if (strcmp(exec, "ping") != 0) {
		char tag[240];
		safekit_report(m, SAFEKIT_LEFT, e->line,
			       "%s: choose a witness instead: a quorum device (witness = "
			       "qdevice:HOST), ping:ADDRESS or tcp:ADDRESS:PORT; a script can't be "
			       "one",
			       safekit_tag(m->doc, e, tag, sizeof tag));
		safekit_todo(m, "witness = qdevice:witness-host",
			     "SafeKit's split-brain checker was '%.80s', which can't be taken "
			     "over; choose a witness that shows which host is cut off",
			     exec);
		return 0;
	}
	safekit_report_attr(m, SAFEKIT_TAKEN, e, exec_attr,
			    " as witness = ping:...; a host that reaches no witness while the "
			    "other host is lost stops its VM");
	unsigned words = 0;
	for (; next_word(&at, word); words++)
		add_witness(m, e, a, word);
	if (words == 0) {
		safekit_report(m, SAFEKIT_LEFT, e->line,
			       "<splitbrain> without an address: complete witness in the unit's "
			       "file instead");
		safekit_todo(m, "witness = ping:192.0.2.1",
			     "SafeKit's split-brain checker had no address");
	}
	return 0;
}

/* What SafeKit does where an address does not answer; its own default is to wait for it. */
static const char *ping_action(const struct safekit_import *m, const struct safekit_elem *ping)
{
	const char *action = ping ? safekit_value(m->doc, ping, "action") : "";
	return action[0] ? action : "wait";
}

int safekit_take_ping_action(struct safekit_import *m, const struct safekit_elem *e,
			     const struct safekit_attr *a)
{
	const char *action = ping_action(m, e);
	if (strcmp(action, "wait") == 0)
		safekit_report_attr(m, SAFEKIT_TAKEN, e, a,
				    " as what require_ping does: the VM does not run on a host "
				    "where none of its addresses answers");
	else if (strcmp(action, "noaction") == 0)
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": monitor the address in another way if you need it: in "
				    "SafeKit it had no effect");
	else
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": decide about require_ping in the unit's file instead: it "
				    "has another effect and keeps the VM off a host where no "
				    "address answers");
	return 0;
}

/* Returns true, after reporting it, if require_ping has no equivalent of the checker's action. */
static bool leave_ping(struct safekit_import *m, const struct safekit_elem *e,
		       const struct safekit_attr *a)
{
	const char *action = ping_action(m, safekit_parent(m->doc, e));
	char line[128];
	if (strcmp(action, "wait") == 0)
		return false;
	if (strcmp(action, "noaction") == 0) {
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": no action needed: SafeKit only showed whether it answers, "
				    "and the VM continued");
		return true;
	}
	snprintf(line, sizeof line, "require_ping = %.100s", a->value);
	safekit_report_attr(m, SAFEKIT_LEFT, e, a,
			    ": decide about require_ping in the unit's file instead");
	safekit_todo(m, line,
		     "when %.80s did not answer, SafeKit did \"%.40s\"; require_ping keeps the VM "
		     "off such a host, and off both if neither reaches the address: keep it, or "
		     "delete these lines",
		     a->value, action);
	return true;
}

int safekit_take_ping(struct safekit_import *m, const struct safekit_elem *e,
		      const struct safekit_attr *a)
{
	struct safekit_plan *p = &m->plan;
	if (!a)
		return safekit_bad(m, e->line, "<to> has no addr");
	if (!safekit_address_ok(a->value))
		return safekit_bad(m, a->line, "to addr=\"%.80s\": not an address", a->value);
	if (leave_ping(m, e, a))
		return 0;
	if (list_has(p->require_ping, a->value)) {
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": no action needed: it is in require_ping already");
	} else if (strlen(a->value) >= CONFIG_ADDRESS_MAX) {
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": give its number instead: an address of require_ping has %d "
				    "bytes at most",
				    CONFIG_ADDRESS_MAX - 1);
	} else if (!list_add(p->require_ping, sizeof p->require_ping, a->value)) {
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": choose fewer addresses instead: there is no room for it in "
				    "require_ping");
	} else if (p->pings++ == 0) {
		safekit_report_attr(m, SAFEKIT_TAKEN, e, a,
				    " as require_ping = %s: the VM does not run on a host where it "
				    "does not answer",
				    a->value);
	} else {
		safekit_report_attr(m, SAFEKIT_CHANGED, e, a,
				    " to one more address of require_ping, because one answer is "
				    "enough there: the VM stops only if no address answers");
	}
	return 0;
}
