// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Imports the attributes of <service>, <heart> and <rfs> as keys of the unit file.
 * docs/guide/MIGRATING.md lists what is assumed where SafeKit's releases differ.
 */
#include <string.h>
#include <strings.h>

#include "crm-config/plan/safekit/internal.h"

#define HOUR_MS 3600000u
#define SECOND_MS 1000u
#define COUNT_DIGITS_MAX 6

static bool is_on(const char *value)
{
	return strcasecmp(value, "on") == 0 || strcasecmp(value, "true") == 0 ||
	       strcasecmp(value, "yes") == 0;
}

static bool is_off(const char *value)
{
	return strcasecmp(value, "off") == 0 || strcasecmp(value, "false") == 0 ||
	       strcasecmp(value, "no") == 0;
}

static int bad_value(struct safekit_import *m, const struct safekit_elem *e,
		     const struct safekit_attr *a, const char *what)
{
	return safekit_bad(m, a->line, "%s %s=\"%.80s\": %s", e->name, a->name, a->value, what);
}

static int bad_time(struct safekit_import *m, const struct safekit_elem *e,
		    const struct safekit_attr *a)
{
	return bad_value(m, e, a,
			 "not a time: a whole number, with ms, s, min, h or d behind it, at most "
			 "ten years");
}

int safekit_take_macro(struct safekit_import *m, const struct safekit_elem *e,
		       const struct safekit_attr *a)
{
	const char *value =
	    a ? safekit_shown(m->doc, a->value, safekit_value(m->doc, e, "value")) : "";
	if (a && m->plan.name_of_macro && strcmp(a->value, "VM_NAME") == 0)
		safekit_report_name(m, e);
	else if (a && strncmp(a->value, "VM_", 3) != 0 && !safekit_macro_used(m->doc, a->value))
		safekit_report(m, SAFEKIT_LEFT, e->line,
			       "macro name=\"%s\" value=\"%.200s\": no action needed: nothing "
			       "refers to it",
			       a->value, value);
	else if (a)
		safekit_report(m, SAFEKIT_TAKEN, e->line,
			       "macro name=\"%s\" value=\"%.200s\": its value replaces %%%s%%",
			       a->value, value, a->value);
	return 0;
}

/* ---- <service> ------------------------------------------------------------------------------- */

int safekit_take_mode(struct safekit_import *m, const struct safekit_elem *e,
		      const struct safekit_attr *a)
{
	if (!a)
		return safekit_bad(m, e->line,
				   "service has no mode; only a mirror module can become a unit: "
				   "<service mode=\"mirror\" ...>");
	if (strcmp(a->value, "mirror") != 0)
		return bad_value(m, e, a,
				 "only a mirror module can become a unit: a farm's hosts all run "
				 "the application, and a light module replicates nothing");
	safekit_report_attr(m, SAFEKIT_TAKEN, e, a, " as a unit of two hosts");
	return 0;
}

static int prefer_host(struct safekit_import *m, const struct safekit_elem *e,
		       const struct safekit_attr *a)
{
	struct safekit_plan *p = &m->plan;
	if (!vt_host_name_ok(a->value, strlen(a->value)))
		return bad_value(m, e, a, "neither alone nor lastprim nor a node's name");
	if (p->hosts_known && strcmp(a->value, p->host[0]) != 0 &&
	    strcmp(a->value, p->host[1]) != 0) {
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": complete prefer in the unit's file instead: it is neither "
				    "%s nor %s",
				    p->host[0], p->host[1]);
		safekit_todo(m, "prefer = none",
			     "the host on which the VM shall run when both can (%s or %s); "
			     "SafeKit's defaultprim was %.80s, which is neither",
			     p->host[0], p->host[1], a->value);
		return 0;
	}
	snprintf(p->prefer, sizeof p->prefer, "%s", a->value);
	safekit_report_attr(m, SAFEKIT_TAKEN, e, a,
			    " as prefer = %s: the VM goes back there once the data is the same",
			    p->prefer);
	return 0;
}

int safekit_take_defaultprim(struct safekit_import *m, const struct safekit_elem *e,
			     const struct safekit_attr *a)
{
	if (strcmp(a->value, "alone") != 0 && strcmp(a->value, "lastprim") != 0)
		return prefer_host(m, e, a);
	snprintf(m->plan.prefer, sizeof m->plan.prefer, "none");
	if (a->value[0] == 'a')
		safekit_report_attr(m, SAFEKIT_TAKEN, e, a,
				    " as prefer = none: the VM stays where it runs");
	else
		safekit_report_attr(m, SAFEKIT_CHANGED, e, a,
				    " to prefer = none, because the host with the newest data is "
				    "always the one that is started, whichever was primary");
	return 0;
}

int safekit_take_maxloop(struct safekit_import *m, const struct safekit_elem *e,
			 const struct safekit_attr *a)
{
	const char *text = a->value + strspn(a->value, " ");
	size_t digits = strspn(text, "0123456789");
	unsigned long n = 0;
	if (digits == 0 || digits > COUNT_DIGITS_MAX || text[digits + strspn(text + digits, " ")])
		return bad_value(m, e, a, "not a whole number of at most six digits");
	for (size_t i = 0; i < digits; i++)
		n = n * 10 + (unsigned long)(text[i] - '0');
	if (n < 1)
		m->plan.restarts = 1;
	else if (n > SAFEKIT_RESTARTS_HIGH)
		m->plan.restarts = SAFEKIT_RESTARTS_HIGH;
	else
		m->plan.restarts = (unsigned)n;
	if (n == m->plan.restarts)
		safekit_report_attr(m, SAFEKIT_TAKEN, e, a,
				    " as restarts = %u; after these the VM is started on the other "
				    "host, not left stopped",
				    m->plan.restarts);
	else
		safekit_report_attr(m, SAFEKIT_CHANGED, e, a,
				    " to restarts = %u, because it is 1 to %d", m->plan.restarts,
				    SAFEKIT_RESTARTS_HIGH);
	return 0;
}

/* Rounds ms up to a restart_window that a unit file can express, within the limits of that key. */
static uint64_t window_of(uint64_t ms)
{
	uint64_t hours = (ms + HOUR_MS - 1) / HOUR_MS;
	if (ms < SAFEKIT_WINDOW_LOW_MS)
		return SAFEKIT_WINDOW_LOW_MS;
	if (hours <= 24)
		return (ms + SECOND_MS - 1) / SECOND_MS * SECOND_MS;
	return (hours < SAFEKIT_WINDOW_HIGH_H ? hours : SAFEKIT_WINDOW_HIGH_H) * HOUR_MS;
}

/* A bare number means hours. SafeKit's releases that support units write them. */
int safekit_take_loop_interval(struct safekit_import *m, const struct safekit_elem *e,
			       const struct safekit_attr *a)
{
	char text[VT_QUANTITY_TEXT];
	uint64_t ms = 0;
	if (!safekit_time_parse(a->value, HOUR_MS, &ms))
		return bad_time(m, e, a);
	if (ms == 0) {
		safekit_report_attr(m, SAFEKIT_CHANGED, e, a,
				    " to restart_window's default, 24h, because restarts are not "
				    "counted in no time");
		return 0;
	}
	m->plan.window_ms = window_of(ms);
	vt_duration_spell(m->plan.window_ms, text);
	if (m->plan.window_ms == ms)
		safekit_report_attr(m, SAFEKIT_TAKEN, e, a, " as restart_window = %s", text);
	else
		safekit_report_attr(m, SAFEKIT_CHANGED, e, a,
				    " to restart_window = %s, because it is 1min to %uh, and whole "
				    "hours if longer than a day",
				    text, SAFEKIT_WINDOW_HIGH_H);
	return 0;
}

int safekit_take_failover(struct safekit_import *m, const struct safekit_elem *e,
			  const struct safekit_attr *a)
{
	if (!is_on(a->value) && !is_off(a->value))
		return bad_value(m, e, a, "neither on nor off");
	m->plan.manual = is_off(a->value);
	safekit_report_attr(m, SAFEKIT_TAKEN, e, a, " as failover = %s",
			    m->plan.manual ? "manual" : "auto");
	return 0;
}

int safekit_take_boot(struct safekit_import *m, const struct safekit_elem *e,
		      const struct safekit_attr *a)
{
	if (is_on(a->value))
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": run `systemctl enable vmtwind` and `pcs cluster enable "
				    "--all` instead: units start with the cluster");
	else if (is_off(a->value))
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": run `pcs cluster disable --all` instead, or `pcs resource "
				    "disable` for this VM alone");
	else if (strcmp(a->value, "auto") == 0 || strcmp(a->value, "ignore") == 0)
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": run `pcs cluster enable --all` instead if the cluster "
				    "should start with the hosts; it then starts what was running");
	else
		return bad_value(m, e, a, "neither on nor off, auto or ignore");
	return 0;
}

/* ---- <heart> --------------------------------------------------------------------------------- */

static uint32_t within(uint64_t ms, uint32_t low, uint32_t high)
{
	if (ms < low)
		return low;
	if (ms > high)
		return high;
	return (uint32_t)ms;
}

/*
 * Returns the attribute with the longest timeout, the first of equal ones, or NULL. Invalid times
 * are skipped here, and refused by their own handler.
 */
static const struct safekit_attr *longest_timeout(const struct safekit_import *m)
{
	const struct safekit_attr *longest = NULL;
	uint64_t max_ms = 0, ms;
	for (unsigned i = 0; i < m->doc->elems; i++) {
		const struct safekit_elem *e = &m->doc->elem[i];
		const struct safekit_elem *in = safekit_parent(m->doc, e);
		bool asks =
		    in && ((strcmp(e->name, "heart") == 0 && strcmp(in->name, "service") == 0) ||
			   (strcmp(e->name, "heartbeat") == 0 && strcmp(in->name, "heart") == 0));
		const struct safekit_attr *a = asks ? safekit_attr(m->doc, e, "timeout") : NULL;
		if (!a || !safekit_time_parse(a->value, 1, &ms) ||
		    (longest && within(ms, SAFEKIT_TOKEN_LOW_MS, SAFEKIT_TOKEN_HIGH_MS) <=
				    within(max_ms, SAFEKIT_TOKEN_LOW_MS, SAFEKIT_TOKEN_HIGH_MS)))
			continue;
		longest = a;
		max_ms = ms;
	}
	return longest;
}

/*
 * A bare number means milliseconds. There is one token for all networks, so the longest timeout
 * counts.
 */
int safekit_take_timeout(struct safekit_import *m, const struct safekit_elem *e,
			 const struct safekit_attr *a)
{
	struct safekit_plan *p = &m->plan;
	uint64_t ms = 0;
	if (!safekit_time_parse(a->value, 1, &ms))
		return bad_time(m, e, a);
	uint32_t token = within(ms, SAFEKIT_TOKEN_LOW_MS, SAFEKIT_TOKEN_HIGH_MS);
	const struct safekit_attr *longest = longest_timeout(m);
	if (longest && longest != a) {
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": no action needed: there is one token for all networks, and "
				    "line %u asks for as much or more",
				    longest->line);
		return 0;
	}
	p->token_ms = token;
	if (token == ms)
		safekit_report_attr(m, SAFEKIT_TAKEN, e, a, " as token_ms = %u", token);
	else
		safekit_report_attr(m, SAFEKIT_CHANGED, e, a,
				    " to token_ms = %u, because it is %d to %d here: a longer one "
				    "only makes every failover slower",
				    token, SAFEKIT_TOKEN_LOW_MS, SAFEKIT_TOKEN_HIGH_MS);
	return 0;
}

static void report_heartbeat(struct safekit_import *m, const struct safekit_elem *e,
			     const struct safekit_attr *a, enum safekit_verdict verdict,
			     const char *text)
{
	if (a)
		safekit_report_attr(m, verdict, e, a, "%s", text);
	else
		safekit_report(m, verdict, e->line, "<%s> without a name%s", e->name, text);
}

/* safekit_cluster_rings() has already checked that the network exists. */
int safekit_take_heartbeat(struct safekit_import *m, const struct safekit_elem *e,
			   const struct safekit_attr *a)
{
	const struct safekit_lan *lan = safekit_cluster_lan(m, e);
	char text[700];
	if (!lan)
		snprintf(text, sizeof text,
			 ": give cluster.xml, or write ringN = ADDRESS ADDRESS in the order of "
			 "hosts, instead: the network's addresses aren't in this file");
	else if (lan->ring < 0)
		snprintf(text, sizeof text,
			 ": add a ring yourself instead: the lan '%.60s' can't be one: %s",
			 lan->name, safekit_not_a_ring(m, lan));
	else
		snprintf(text, sizeof text, " as ring%d = %s %s", lan->ring, lan->addr[0],
			 lan->addr[1]);
	report_heartbeat(m, e, a, lan && lan->ring >= 0 ? SAFEKIT_TAKEN : SAFEKIT_LEFT, text);
	return 0;
}

int safekit_take_ident(struct safekit_import *m, const struct safekit_elem *e,
		       const struct safekit_attr *a)
{
	const struct safekit_lan *lan = safekit_cluster_lan(m, e);
	if (strcmp(a->value, "flow") != 0)
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": no action needed: a ring has no name");
	else if (!lan || lan->ring < 0)
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": write this network's addresses as ring0 instead: the data "
				    "goes through the lowest ring that works");
	else if (lan->ring == 0)
		safekit_report_attr(m, SAFEKIT_TAKEN, e, a,
				    " as ring0: the data goes through the lowest ring that works");
	else
		safekit_report_attr(m, SAFEKIT_CHANGED, e, a,
				    " to ring%d, because there is an earlier flow: the data goes "
				    "through the lowest ring that works",
				    lan->ring);
	return 0;
}

/* ---- <rfs> ----------------------------------------------------------------------------------- */

int safekit_take_async(struct safekit_import *m, const struct safekit_elem *e,
		       const struct safekit_attr *a)
{
	if (strcmp(a->value, "none") == 0)
		safekit_report_attr(m, SAFEKIT_TAKEN, e, a, " as mode = sync");
	else
		safekit_report_attr(m, SAFEKIT_CHANGED, e, a,
				    " to mode = sync, the strictest one: a write is acknowledged "
				    "when both hosts have written it. `vmtwin mode UNIT semi` on "
				    "both hosts corresponds to SafeKit's \"second\"");
	return 0;
}

/*
 * Either timeout makes SafeKit's primary continue alone, so the shorter one decides. A bare number
 * means seconds.
 */
static int take_link(struct safekit_import *m, const struct safekit_elem *e,
		     const struct safekit_attr *a, const char *other_name)
{
	const struct safekit_attr *other = safekit_attr(m->doc, e, other_name);
	uint64_t ms = 0, other_ms = 0;
	if (!safekit_time_parse(a->value, SECOND_MS, &ms))
		return bad_time(m, e, a);
	if (other && !safekit_time_parse(other->value, SECOND_MS, &other_ms))
		return bad_time(m, e, other);
	if (other && (other_ms < ms || (other_ms == ms && other < a))) {
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": no action needed: there is one timeout of the link, and "
				    "%s=\"%.60s\" is not longer",
				    other_name, other->value);
		return 0;
	}
	m->plan.link_ms = within(ms, SAFEKIT_LINK_LOW_MS, SAFEKIT_LINK_HIGH_MS);
	if (m->plan.link_ms == ms)
		safekit_report_attr(m, SAFEKIT_TAKEN, e, a, " as link_timeout_ms = %u",
				    m->plan.link_ms);
	else
		safekit_report_attr(m, SAFEKIT_CHANGED, e, a,
				    " to link_timeout_ms = %u, because it is %d to %d here: the VM "
				    "stands still for this time when the other host stops "
				    "answering",
				    m->plan.link_ms, SAFEKIT_LINK_LOW_MS, SAFEKIT_LINK_HIGH_MS);
	return 0;
}

int safekit_take_locktimeout(struct safekit_import *m, const struct safekit_elem *e,
			     const struct safekit_attr *a)
{
	return take_link(m, e, a, "sendtimeout");
}

int safekit_take_sendtimeout(struct safekit_import *m, const struct safekit_elem *e,
			     const struct safekit_attr *a)
{
	return take_link(m, e, a, "locktimeout");
}
