/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The parts of the OCF resource agent API 1.1 that both agents share: environment, exit codes, exit
 * reasons, metadata and time limits.
 */
#ifndef VMTWIN_RA_OCF_OCF_H
#define VMTWIN_RA_OCF_OCF_H

#include <stdbool.h>
#include <stdint.h>

#include "base/conf/unitconf.h"

enum ocf_code {
	OCF_SUCCESS = 0,
	OCF_ERR_GENERIC = 1,
	OCF_ERR_ARGS = 2, /* parameters or configuration wrong on this host */
	OCF_ERR_UNIMPLEMENTED = 3,
	OCF_ERR_PERM = 4,
	OCF_ERR_INSTALLED = 5,	/* something is missing on this host */
	OCF_ERR_CONFIGURED = 6, /* parameters wrong on every host */
	OCF_NOT_RUNNING = 7,
	OCF_RUNNING_PROMOTED = 8,
	OCF_FAILED_PROMOTED = 9,
	/*
	 * For monitor only: the resource works, Pacemaker shows the reason, and nothing is
	 * restarted.
	 */
	OCF_DEGRADED = 190,
	OCF_DEGRADED_PROMOTED = 191,
};

struct ocf_param {
	const char *name;
	const char *type;     /* string, integer, boolean */
	const char *fallback; /* default, or NULL */
	const char *shortdesc;
	const char *longdesc;
	bool required;
	bool unique;	 /* identifies the resource */
	bool reloadable; /* a change needs no restart */
};

struct ocf_run;
typedef enum ocf_code (*ocf_action_fn)(struct ocf_run *run);

struct ocf_action {
	const char *name;
	unsigned timeout_s;
	unsigned interval_s; /* 0: none */
	const char *role;    /* NULL: none */
	ocf_action_fn fn;    /* NULL in further entries of an action, which are only metadata */
	bool own;	     /* only vmtwin's programs call the action; the metadata omits it */
};

struct ocf_agent {
	const char *name; /* within the provider: mirror, vm */
	const char *shortdesc;
	const char *longdesc;
	const struct ocf_param *params;	  /* ends with name NULL */
	const struct ocf_action *actions; /* ends with name NULL */
};

/* One call of an agent. */
struct ocf_run {
	const struct ocf_agent *agent;
	const char *action;
	char instance[256];  /* the resource's name without clone suffix */
	uint64_t started_ns; /* CLOCK_BOOTTIME */
	uint32_t timeout_ms; /* from Pacemaker, else from the metadata; >= 1000 */
	bool probe;	     /* a monitor that only asks for the present state */
};

/* Runs the agent's action that argv[1] names. Returns the exit code for main(). */
int ocf_main(const struct ocf_agent *agent, int argc, char **argv);

/*
 * Returns a parameter's value from the environment, else its default, else NULL. It never returns
 * an empty string.
 */
const char *ocf_param(const struct ocf_run *run, const char *name);
/*
 * Parses a parameter as an integer from min to max into *out. Returns OCF_SUCCESS, or
 * OCF_ERR_CONFIGURED after printing the exit reason.
 */
enum ocf_code ocf_param_int(const struct ocf_run *run, const char *name, long min, long max,
			    long *out);

/*
 * Returns the milliseconds left until `share` percent of the action's time limit have passed, or 0
 * if they have.
 */
int ocf_ms_left(const struct ocf_run *run, unsigned share);
/* An action with a longer time limit than this counts as long. */
#define OCF_LONG_MS 150000
/*
 * Returns the milliseconds left until `share` percent of the time limit have passed, or 0. Unlike
 * ocf_ms_left(), it reserves the remaining percent of at most OCF_LONG_MS. That suits final steps,
 * which take no longer in a long action.
 */
int ocf_ms_late(const struct ocf_run *run, unsigned share);

/* Prints the exit reason, which Pacemaker shows in crm_mon and pcs status. Returns code. */
enum ocf_code ocf_fail(enum ocf_code code, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/*
 * Prints "WHAT: CAUSE" as the exit reason, where cause is another program's message. Returns code.
 * Pacemaker keeps only the first 128 bytes of a reason, but such a message has its point at the
 * end. So a longer text goes to Pacemaker's log, and the reason is then the cause alone, abridged
 * in the middle if necessary.
 */
enum ocf_code ocf_fail_because(enum ocf_code code, const char *what, const char *cause);
/* Returns the last exit reason that this process has printed, or "" if there is none. */
const char *ocf_reason(void);
/* Prints a line to standard error, for Pacemaker's log. level is a word such as "warning". */
void ocf_log(const struct ocf_run *run, const char *level, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

/*
 * Loads the unit's file into conf, and prints nothing. Returns OCF_SUCCESS, or fills fail and
 * returns OCF_ERR_CONFIGURED (invalid unit name), OCF_ERR_INSTALLED (no file), OCF_ERR_ARGS
 * (invalid file) or OCF_ERR_GENERIC (unreadable file).
 */
enum ocf_code ocf_load_unit(const char *unit, struct vt_unitconf *conf, struct vt_fail *fail);

/* Prints the agent's OCF 1.1 metadata. */
void ocf_print_metadata(const struct ocf_agent *agent);

#endif
