// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The rules for the elements and attributes of userconfig.xml, in two tables, and the loop that
 * applies them.
 */
#include <string.h>

#include "crm-config/plan/safekit/internal.h"

/*
 * The rule for an element. If `instead` is set, the element is reported as a whole with its
 * content.
 */
struct elem_rule {
	const char *parent, *name;
	const char *instead; /* "... instead", or "no action needed: ..." */
	/* The main attribute, whose handler is called even if the attribute is missing. */
	const char *main;
};

static const struct elem_rule elem_rules[] = {
    {"", "safe", NULL, NULL},
    {"safe", "macro", NULL, "name"},
    {"service", "macro", NULL, "name"},
    {"safe", "service", NULL, "mode"},
    {"service", "heart", NULL, NULL},
    {"heart", "heartbeat", NULL, "name"},
    {"heartbeat", "server",
     "give cluster.xml, or write ringN = ADDRESS ADDRESS in the order of hosts, instead: this file "
     "does not say which host has this address",
     NULL},
    {"service", "rfs", NULL, NULL},
    {"rfs", "replicated", NULL, "dir"},
    {"rfs", "flow", NULL, "name"},
    {"flow", "server",
     "give cluster.xml, or write ring0 = ADDRESS ADDRESS in the order of hosts, instead: this file "
     "does not say which host has this address",
     NULL},
    {"replicated", "notreplicated",
     "move it out of the directory instead: vmtwin mirrors everything in there", NULL},
    {"replicated", "tocheck",
     "no action needed: QEMU does not start where a disk image is missing, and the cluster tries "
     "the other host",
     NULL},
    {"service", "user", NULL, NULL},
    {"user", "var", NULL, "name"},
    {"service", "check", NULL, NULL},
    {"check", "check", NULL, NULL}, /* so SafeKit's own guide writes the split-brain checker */
    {"check", "splitbrain", NULL, "arg"},
    {"check", "ping", NULL, NULL},
    {"ping", "to", NULL, "addr"},
    {"check", "custom",
     "no action needed if it checks whether the VM is running (ocf:vmtwin:vm does this); otherwise "
     "turn the script into an OCF agent and add it with `pcs resource create`, colocated with the "
     "VM",
     NULL},
    {"check", "tcp",
     "monitor the service inside the VM instead, or make an OCF agent whose monitor asks the port, "
     "colocated with the VM",
     NULL},
    {"check", "intf", "add ocf:heartbeat:ethmonitor and a location rule on its attribute instead",
     NULL},
    {"check", "ip",
     "no action needed for an address of the VM; use ocf:heartbeat:IPaddr2 for an address of the "
     "host, which also monitors it",
     NULL},
    {"check", "module",
     "use `pcs constraint order` or `pcs constraint colocation` between the two resources instead",
     NULL},
    {"service", "errd",
     "monitor the processes inside the VM instead (its own service manager, or a virtual watchdog "
     "<watchdog model='i6300esb' action='reset'/>); a process of the host can be a systemd: "
     "resource of the cluster",
     NULL},
    {"service", "failover",
     "write constraints instead: a location rule (`pcs constraint location`) for a rule that waits "
     "or stops, migration-threshold for a rule that restarts",
     NULL},
    {"service", "vip",
     "no action needed: the VM brings its own address with it; an address of the host is "
     "ocf:heartbeat:IPaddr2's",
     NULL},
    {"service", "vhost", "no action needed: the VM has a host name of its own wherever it runs",
     NULL},
    {"service", "farm",
     "no action needed: a VM runs on one host at a time, there is no load balancing", NULL},
};

/*
 * The rule for an attribute: its handler, or advice on what to do instead, or the element's main
 * attribute, with which it is reported.
 */
struct attr_rule {
	const char *elem, *name;
	safekit_take *take;
	const char *instead;
	const char *with;
};

#define CONSOLE "no action needed: it belongs to SafeKit's own console"
#define NO_SCRIPTS                                                                            \
	"no action needed: there are no scripts; what the agents do is in the cluster's log " \
	"(journalctl -u pacemaker) and in `vmtwin log`"
#define PACES \
	"no action needed: a resynchronisation sends only what differs, and has no such setting"
#define NFS "no action needed: the files are intercepted in another way, without NFS"

static const struct attr_rule attr_rules[] = {
    {"macro", "name", safekit_take_macro, NULL, NULL},
    {"macro", "value", NULL, NULL, "name"},
    {"service", "mode", safekit_take_mode, NULL, NULL},
    {"service", "defaultprim", safekit_take_defaultprim, NULL, NULL},
    {"service", "maxloop", safekit_take_maxloop, NULL, NULL},
    {"service", "loop_interval", safekit_take_loop_interval, NULL, NULL},
    {"service", "failover", safekit_take_failover, NULL, NULL},
    {"service", "boot", safekit_take_boot, NULL, NULL},
    {"service", "automatic_reboot", NULL,
     "configure fencing instead (fence.HOST or witness in the unit's file): it resets a failed "
     "host",
     NULL},
    {"heart", "timeout", safekit_take_timeout, NULL, NULL},
    {"heart", "pulse", NULL, "no action needed: corosync derives how often it sends from token_ms",
     NULL},
    {"heart", "port", NULL,
     "no action needed: corosync has its own ports (5405 upwards, UDP); open these in the firewall",
     NULL},
    {"heart", "permanent_arp", NULL, "no action needed: corosync needs no entries in the ARP table",
     NULL},
    {"heartbeat", "name", safekit_take_heartbeat, NULL, NULL},
    {"heartbeat", "ident", safekit_take_ident, NULL, NULL},
    {"heartbeat", "timeout", safekit_take_timeout, NULL, NULL},
    {"heartbeat", "pulse", NULL,
     "no action needed: corosync derives how often it sends from token_ms", NULL},
    {"heartbeat", "port", NULL,
     "no action needed: corosync has its own ports (5405 upwards, UDP); open these in the firewall",
     NULL},
    {"heartbeat", "permanent_arp", NULL,
     "no action needed: corosync needs no entries in the ARP table", NULL},
    {"flow", "name", safekit_take_heartbeat, NULL, NULL},
    {"rfs", "async", safekit_take_async, NULL, NULL},
    {"rfs", "locktimeout", safekit_take_locktimeout, NULL, NULL},
    {"rfs", "sendtimeout", safekit_take_sendtimeout, NULL, NULL},
    {"rfs", "mountover", NULL,
     "no action needed: the real files are in the unit's store, and the directory is mounted over "
     "an empty one",
     NULL},
    {"rfs", "mountoversuffix", NULL,
     "set store in the unit's file instead, if the real files are to be elsewhere than in "
     ".vmtwin/UNIT beside the directory",
     NULL},
    {"rfs", "nbrei", NULL, PACES, NULL},
    {"rfs", "reiallowedbw", NULL,
     "set resync_max_mbps in the unit's file instead, if the network is shared", NULL},
    {"rfs", "nbremconn", NULL, "no action needed: a unit has one data link", NULL},
    {"rfs", "syncdelta", NULL,
     "decide by hand instead when the host with the newest data is lost: `vmtwin explain UNIT` "
     "shows what would be missing, `vmtwin force-primary UNIT` starts the VM in spite of that; old "
     "data is never used automatically",
     NULL},
    {"rfs", "syncat", NULL,
     "no action needed: every write is mirrored at once, and a host that comes back is "
     "resynchronised at once",
     NULL},
    {"rfs", "acl", NULL,
     "no action needed: owners, modes and extended attributes are mirrored in any case", NULL},
    {"rfs", "packetsize", NULL, "no action needed: the data link has no such setting", NULL},
    {"rfs", "reipacketsize", NULL, PACES, NULL},
    {"rfs", "ruzone_blocksize", NULL,
     "no action needed: which parts differ is recorded in blocks of a fixed size", NULL},
    {"rfs", "namespacepolicy", NULL, NFS, NULL},
    {"rfs", "reitimeout", NULL, PACES, NULL},
    {"rfs", "reicommit", NULL, PACES, NULL},
    {"rfs", "reidetail", NULL,
     "look at `vmtwin status` and `vmtwin log` instead: they show how a resynchronisation goes",
     NULL},
    {"rfs", "checktime", NULL, NFS, NULL},
    {"rfs", "checkintv", NULL, NFS, NULL},
    {"rfs", "scripts", NULL, NO_SCRIPTS, NULL},
    {"replicated", "dir", safekit_take_replicated, NULL, NULL},
    {"replicated", "mode", NULL, NULL, "dir"},
    {"user", "nicestoptimeout", NULL,
     "set stop_tries and stop_interval in the unit's file instead, and the stop timeout of the "
     "VM's resource",
     NULL},
    {"user", "forcestoptimeout", NULL, "set the stop timeout of the VM's resource instead", NULL},
    {"user", "logging", NULL, NO_SCRIPTS, NULL},
    {"user", "userlogsize", NULL, NO_SCRIPTS, NULL},
    {"var", "name", safekit_take_var, NULL, NULL},
    {"var", "value", NULL, NULL, "name"},
    {"splitbrain", "arg", safekit_take_witness, NULL, NULL},
    {"splitbrain", "exec", NULL, NULL, "arg"},
    {"splitbrain", "ident", NULL, CONSOLE, NULL},
    {"splitbrain", "when", NULL,
     "no action needed: witnesses are asked all the time, and count when the hosts don't hear each "
     "other",
     NULL},
    {"ping", "ident", NULL, CONSOLE, NULL},
    {"ping", "when", NULL, "no action needed: the cluster asks all the time on both hosts", NULL},
    {"ping", "action", safekit_take_ping_action, NULL, NULL},
    {"to", "addr", safekit_take_ping, NULL, NULL},
    {"to", "interval", NULL, "set the monitor interval of the ocf:pacemaker:ping resource instead",
     NULL},
    {"to", "timeout", NULL, "set timeout and dampen of the ocf:pacemaker:ping resource instead",
     NULL},
};

static const struct elem_rule *rule_of(const struct safekit_import *m, const struct safekit_elem *e)
{
	const struct safekit_elem *in = safekit_parent(m->doc, e);
	for (size_t i = 0; i < sizeof elem_rules / sizeof elem_rules[0]; i++)
		if (strcmp(elem_rules[i].name, e->name) == 0 &&
		    strcmp(elem_rules[i].parent, in ? in->name : "") == 0)
			return &elem_rules[i];
	return NULL;
}

static const struct attr_rule *rule_for(const struct safekit_elem *e, const char *name)
{
	for (size_t i = 0; i < sizeof attr_rules / sizeof attr_rules[0]; i++)
		if (strcmp(attr_rules[i].elem, e->name) == 0 &&
		    strcmp(attr_rules[i].name, name) == 0)
			return &attr_rules[i];
	return NULL;
}

/* Returns the outermost element around e that is reported as a whole, or NULL. */
static const struct safekit_elem *reported_with(const struct safekit_import *m,
						const struct safekit_elem *e)
{
	const struct safekit_elem *found = NULL;
	for (const struct safekit_elem *in = safekit_parent(m->doc, e); in;
	     in = safekit_parent(m->doc, in)) {
		const struct elem_rule *rule = rule_of(m, in);
		if (!rule || rule->instead)
			found = in;
	}
	return found;
}

static int apply_attr(struct safekit_import *m, const struct safekit_elem *e,
		      const struct safekit_attr *a)
{
	const struct attr_rule *rule = rule_for(e, a->name);
	if (!rule) {
		safekit_report_attr(m, SAFEKIT_LEFT, e, a,
				    ": find out what it is for: this program does not know the "
				    "attribute");
		return 0;
	}
	if (rule->take)
		return rule->take(m, e, a);
	if (rule->instead)
		safekit_report_attr(m, SAFEKIT_LEFT, e, a, ": %s", rule->instead);
	return 0;
}

static int apply_known(struct safekit_import *m, const struct safekit_elem *e,
		       const struct elem_rule *rule)
{
	int rc = 0;
	if (rule->main && !safekit_attr(m->doc, e, rule->main))
		rc = rule_for(e, rule->main)->take(m, e, NULL);
	else if (e->attrs == 0)
		safekit_report(m, SAFEKIT_TAKEN, e->line, "<%s> with its contents", e->name);
	for (unsigned i = 0; i < e->attrs && rc == 0; i++)
		rc = apply_attr(m, e, &m->doc->attr[e->first + i]);
	if (rc == 0 && e->text)
		safekit_report(m, SAFEKIT_LEFT, e->line,
			       "the text in <%s>: no action needed: there should be no text",
			       e->name);
	return rc;
}

/*
 * These checkers keep a VM from running on both hosts, or where nobody reaches it. The loss of one
 * must not go unnoticed.
 */
static void ask_for_checker(struct safekit_import *m, const struct safekit_elem *e, const char *tag)
{
	if (strcmp(e->name, "splitbrain") == 0)
		safekit_todo(m, "witness = ping:192.0.2.1",
			     "line %u of userconfig.xml has a split-brain checker in the wrong "
			     "place: %.160s; if it is needed, enter its address",
			     e->line, tag);
	else if (strcmp(e->name, "ping") == 0)
		safekit_todo(m, "require_ping = 192.0.2.1",
			     "line %u of userconfig.xml has a ping checker in the wrong place: "
			     "%.160s; if it is needed, enter its addresses",
			     e->line, tag);
}

static int apply(struct safekit_import *m, const struct safekit_elem *e)
{
	const struct safekit_elem *whole = reported_with(m, e);
	const struct elem_rule *rule = rule_of(m, e);
	char tag[240];
	if (!whole && rule && !rule->instead)
		return apply_known(m, e, rule);
	safekit_tag(m->doc, e, tag, sizeof tag);
	ask_for_checker(m, e, tag);
	if (whole)
		safekit_report(m, SAFEKIT_LEFT, e->line,
			       "%s: see line %u, <%s>, which covers this element too", tag,
			       whole->line, whole->name);
	else if (rule)
		safekit_report(m, SAFEKIT_LEFT, e->line, "%s: %s", tag, rule->instead);
	else
		safekit_report(m, SAFEKIT_LEFT, e->line,
			       "%s: find out what it is for: this program does not know the "
			       "element here",
			       tag);
	return 0;
}

int safekit_rules_apply(struct safekit_import *m)
{
	int rc = 0;
	m->doc = m->module;
	for (unsigned i = 0; i < m->doc->elems && rc == 0; i++)
		rc = apply(m, &m->doc->elem[i]);
	return rc;
}
