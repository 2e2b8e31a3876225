/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Internals of the SafeKit import: the plan of the unit that is being built, and the report. */
#ifndef VMTWIN_CRM_CONFIG_PLAN_SAFEKIT_INTERNAL_H
#define VMTWIN_CRM_CONFIG_PLAN_SAFEKIT_INTERNAL_H

#include <stdint.h>
#include <stdio.h>

#include "crm-config/plan/model/model.h"
#include "crm-config/plan/safekit/map.h"

#define SAFEKIT_LANS_MAX 16
#define SAFEKIT_NODES_MAX 16
#define SAFEKIT_TODO_MAX 16

/*
 * Limits for imported values. Those for times are tighter than in vmtwin-unit(5), so that the
 * default lease fits and a silent host or link is not waited for longer than is useful.
 */
#define SAFEKIT_TOKEN_LOW_MS 1000
#define SAFEKIT_TOKEN_HIGH_MS 10000
#define SAFEKIT_LINK_LOW_MS 1000
#define SAFEKIT_LINK_HIGH_MS 10000
#define SAFEKIT_RESTARTS_HIGH 1000
#define SAFEKIT_WINDOW_LOW_MS 60000u
#define SAFEKIT_WINDOW_HIGH_H 720u

struct safekit_lan {
	const struct safekit_elem *elem;
	const char *name;
	const char *addr[2]; /* in the order of the hosts, NULL: none */
	/* The address on the host's own interface, or NULL if that is the same as addr. */
	const char *own[2];
	bool named; /* by a heartbeat */
	int ring;   /* its ring's number; -1: it is not a ring */
};

/* cluster.xml */
struct safekit_cluster {
	unsigned lans, nodes;
	struct safekit_lan lan[SAFEKIT_LANS_MAX];
	const char *node[SAFEKIT_NODES_MAX];
};

/* A line of the unit's file that the administrator has to complete. */
struct safekit_todo {
	char why[320];
	char line[128]; /* an example, "key = value" */
};

struct safekit_plan {
	char unit[VT_UNIT_NAME_MAX + 1], domain[SAFEKIT_VALUE_MAX], directory[SAFEKIT_VALUE_MAX];
	const struct safekit_elem *main_dir; /* the <replicated> that is the directory */
	unsigned domain_line, dir_line;
	bool name_of_macro; /* the domain comes from the macro VM_NAME, not from a variable */
	bool hosts_known;
	char host[2][VT_HOST_NAME_MAX + 1];
	/* Rings that are asked for are left to complete, and numbered after the others. */
	unsigned rings, rings_asked;
	const struct safekit_lan *ring[CONFIG_RINGS_MAX];
	char prefer[VT_HOST_NAME_MAX + 1]; /* "": not given */
	unsigned restarts;		   /* 0: not given */
	uint64_t window_ms;		   /* 0: not given */
	bool manual;
	uint32_t token_ms, link_ms; /* 0: not given, the default will do */
	unsigned witnesses, pings;
	char witness[512], require_ping[512]; /* words, each with a space before it */
	unsigned todos;
	struct safekit_todo todo[SAFEKIT_TODO_MAX];
};

struct safekit_import {
	const struct safekit_doc *module, *cluster_doc;
	const struct safekit_doc *doc; /* the one whose lines are reported now */
	const struct safekit_options *want;
	struct safekit_cluster cluster;
	struct safekit_plan plan;
	struct safekit_result *out;
	FILE *report;
	struct vt_fail *fail;
};

enum safekit_verdict { SAFEKIT_TAKEN, SAFEKIT_CHANGED, SAFEKIT_LEFT };

/*
 * Adds a line about the given line of m->doc to the report, and counts the verdict. fmt says what
 * was found and what becomes of it; the verdict's word is put in front.
 */
void safekit_report(struct safekit_import *m, enum safekit_verdict verdict, unsigned line,
		    const char *fmt, ...) __attribute__((format(printf, 4, 5)));
/*
 * Adds a report line like safekit_report() that begins with the attribute: `rfs async="second"
 * TEXT`.
 */
void safekit_report_attr(struct safekit_import *m, enum safekit_verdict verdict,
			 const struct safekit_elem *e, const struct safekit_attr *a,
			 const char *fmt, ...) __attribute__((format(printf, 5, 6)));
/* Returns value for display, or "(not shown)" if name denotes a secret or value contains one. */
const char *safekit_shown(const struct safekit_doc *doc, const char *name, const char *value);
/* Formats e's start tag into out, such as `<rfs a="b">`, truncated to cap bytes. Returns out. */
const char *safekit_tag(const struct safekit_doc *doc, const struct safekit_elem *e, char *out,
			size_t cap);
/*
 * Records an item that the administrator must complete in the unit file. line is an example "key =
 * value", or ""; why is a printf format for the explanation.
 */
void safekit_todo(struct safekit_import *m, const char *line, const char *why, ...)
    __attribute__((format(printf, 3, 4)));
/* Sets m->fail to "FILE:LINE: text" for that line of m->doc. Returns -EINVAL. */
int safekit_bad(struct safekit_import *m, unsigned line, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

/*
 * Parses a SafeKit time into *ms: a bare number, whose unit is unit_ms (each attribute has its
 * own), or numbers with units: 500ms, 30s, 5min (m, mn), 24h, 2d, 1h30min. Returns false if the
 * text is invalid, has a fraction, or exceeds ten years.
 */
bool safekit_time_parse(const char *text, uint64_t unit_ms, uint64_t *ms);
/* Returns true if text has the length and characters of a numeric address or a host name. */
bool safekit_address_ok(const char *text);

/*
 * Reads cluster.xml into m->cluster, and the two hosts into the plan. Without cluster.xml, the
 * hosts come from the options or stay unknown. Returns 0, or -EINVAL with m->fail.
 */
int safekit_cluster_take(struct safekit_import *m);
/*
 * Assigns ring numbers to the networks that the module's heartbeats name, the data network first.
 * Returns 0, or -EINVAL with m->fail if a network is unknown.
 */
int safekit_cluster_rings(struct safekit_import *m);
/*
 * Returns the network that a <heartbeat> or <flow> names, or NULL if there is no cluster.xml or no
 * such network.
 */
struct safekit_lan *safekit_cluster_lan(struct safekit_import *m, const struct safekit_elem *e);
/* Returns why lan cannot be another ring of the cluster (a static string), or NULL if it can. */
const char *safekit_not_a_ring(const struct safekit_import *m, const struct safekit_lan *lan);
/* Adds the lines about cluster.xml to the report, if that file was given. */
void safekit_cluster_report(struct safekit_import *m);

/* Reports how e, the macro or variable VM_NAME, became the domain and the unit's name. */
void safekit_report_name(struct safekit_import *m, const struct safekit_elem *e);

/*
 * A handler that imports attribute a of element e into the plan, and reports it. a is NULL if e
 * lacks its main attribute. Returns 0, or -EINVAL with m->fail.
 */
typedef int safekit_take(struct safekit_import *m, const struct safekit_elem *e,
			 const struct safekit_attr *a);
safekit_take safekit_take_mode, safekit_take_defaultprim, safekit_take_maxloop,
    safekit_take_loop_interval, safekit_take_failover, safekit_take_boot;
safekit_take safekit_take_timeout, safekit_take_heartbeat, safekit_take_ident;
safekit_take safekit_take_async, safekit_take_locktimeout, safekit_take_sendtimeout,
    safekit_take_replicated;
safekit_take safekit_take_macro, safekit_take_var, safekit_take_witness, safekit_take_ping,
    safekit_take_ping_action;
/* Imports each element of userconfig.xml by its rule. Returns 0, or a negative errno. */
int safekit_rules_apply(struct safekit_import *m);

/*
 * Checks that vmtwind accepts the planned directory and domain unchanged. Returns 0, or a negative
 * errno, and m->fail names the line.
 */
int safekit_plan_prove_names(struct safekit_import *m);
/*
 * Writes the plan as a unit file to m->out->conf, and verifies that the unit file parser accepts it
 * and reads the intended values. Returns 0, or a negative errno with m->fail.
 */
int safekit_plan_text(struct safekit_import *m);

#endif
