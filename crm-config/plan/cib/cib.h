/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A summary of a CIB for the cluster check: properties, fence devices, fencing topology and
 * resources. read.c or a test fills it in. Strings are as configured; times are in milliseconds.
 * This module does no I/O.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_CIB_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_CIB_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/conf/duration.h"

#define CF_CIB_BYTES_MAX (8u << 20)
#define CF_ID_MAX 128
#define CF_LIST_MAX 1024
#define CF_DEVICES_MAX 32
#define CF_LEVELS_MAX 32
#define CF_LEVEL_DEVICES_MAX 8
#define CF_LOCATIONS_MAX 512
#define CF_RESOURCES_MAX 256 /* a mirror and a VM for each unit that vmtwind runs */
#define CF_AWAY_MAX 32
#define CF_OBSTACLES_MAX 256
#define CF_SCORE_INFINITY 1000000
/*
 * Timing rules shared by the generator and the check. A fence device's timeout must exceed the
 * duration of fencing by CF_FENCE_RESERVE_MS. The mirror agent waits for vmtwind for
 * CF_PROMOTE_SHARE percent of the promote timeout.
 */
#define CF_FENCE_RESERVE_MS 5000
#define CF_PROMOTE_SHARE 85
#define CF_STONITH_TIMEOUT_DEFAULT_MS 60000
/*
 * A VM's default stop timeout. It allows for a Windows server that installs updates; Pacemaker's
 * own shutdown gives up after 20 minutes.
 */
#define CF_VM_STOP_MS 900000
/* Pacemaker's operation timeout if the CIB sets none. The agent's own advice is not used. */
#define CF_OP_TIMEOUT_DEFAULT_MS 20000

/* The pcmk_host_list of a device that has failed the test of vmtwin setup. */
#define CF_WRONG_BMC "wrong-bmc"

/* The multiple-active of a VM that may be paused. */
#define CF_KEEP_ONE "stop_unexpected"

struct cf_device {
	char id[CF_ID_MAX], agent[CF_ID_MAX];
	bool vmtwin;   /* the agent is fence_vmtwin */
	bool disabled; /* target-role=Stopped: Pacemaker doesn't use it */
	/* pcmk_host_list, pcmk_host_map; "": not given */
	char hosts[CF_LIST_MAX], map[CF_LIST_MAX];
	/* pcmk_reboot_timeout, pcmk_off_timeout; 0: not given */
	uint32_t reboot_ms, off_ms;
	char reboot_action[CF_ID_MAX], off_action[CF_ID_MAX]; /* pcmk_*_action; "": not given */
	/* pcmk_delay_base: "5s" or "host1:5s;host2:0" */
	char delay_base[CF_LIST_MAX];
	uint32_t delay_max_ms, delay_ms; /* pcmk_delay_max; the agent's own "delay" */
	bool monitored;
	/* A fence_vmtwin device, which fences nothing and is not listed itself, delays this one. */
	bool delayed;
};

struct cf_level {
	unsigned index;
	char target[CF_ID_MAX]; /* "": by pattern or attribute, which this check doesn't evaluate */
	unsigned count;
	char device[CF_LEVEL_DEVICES_MAX][CF_ID_MAX];
};

#define CF_ONLY_HOSTS 2

struct cf_location {
	char id[CF_ID_MAX], rsc[CF_ID_MAX], node[CF_ID_MAX];
	int score;
	bool rule; /* depends on a rule, which this check doesn't evaluate */
	/* The one rule that is evaluated: it may run only on these hosts. "": no such rule. */
	char only[CF_ONLY_HOSTS][CF_ID_MAX];
};

/* A vmtwin resource, or a DRBD resource (which need not belong to a unit). */
struct cf_resource {
	char id[CF_ID_MAX], unit[CF_ID_MAX]; /* unit: DRBD's resource is called so */
	char in[CF_ID_MAX]; /* the clone or group that it lies in, the outermost; "": none */
	/* True for ocf:vmtwin:mirror and ocf:linbit:drbd, false for ocf:vmtwin:vm. */
	bool mirror;
	bool drbd;
	bool keeps_one;				 /* CF_KEEP_ONE */
	uint32_t stop_ms, promote_ms, demote_ms; /* 0: not given, then op_default_ms */
	uint32_t guest_ms; /* of a VM: stop_tries x stop_interval; 0: no tries given */
	int priority;
	char requires[CF_ID_MAX]; /* "": not given, then fencing */
	char copy[CF_ID_MAX];	  /* of a VM: the clone of its unit's copies; "": not there */
	/*
	 * For a VM: whether constraints keep it where its copy is promoted, start it after the
	 * promotion, and stop it before the demotion.
	 */
	bool together, after, before;
	/* "": not given, then op_default_on_fail */
	char stop_on_fail[CF_ID_MAX], demote_on_fail[CF_ID_MAX];
};

/* An arrangement of groups and constraints that would leave a VM off. What the VM needs may be
 * several constraints away from it. */
enum cf_obstacle_kind {
	CF_OBSTACLE_NOT_COLOCATED, /* it needs other, which does not follow its copy; rsc: that, or
				      its group */
	CF_OBSTACLE_OTHER_COPY,	 /* it needs the promoted clone rsc, which its copy does not follow
				  */
	CF_OBSTACLE_BANNED,	 /* by keeps rsc off the host other */
	CF_OBSTACLE_APART,	 /* by keeps rsc off the host that runs other */
	CF_OBSTACLE_DISABLED,	 /* it needs rsc */
	CF_OBSTACLE_ORDER_CYCLE, /* by starts rsc after other, which waits for rsc */
};

struct cf_obstacle {
	enum cf_obstacle_kind kind;
	unsigned vm; /* its place among the resources */
	char by[CF_ID_MAX], rsc[CF_ID_MAX], other[CF_ID_MAX];
};

/* A host in standby or maintenance. Other hosts are not recorded. */
struct cf_away {
	char name[CF_ID_MAX];
	bool standby, maintenance;
};

/* Cluster properties and rsc_defaults that keep Pacemaker from starting or moving any resource. */
enum cf_halt {
	CF_HALT_MAINTENANCE,
	CF_HALT_STOP_ALL,
	CF_HALT_STOPPED,
	CF_HALT_UNPROMOTED,
	CF_HALT_UNMANAGED,
	CF_HALT_DEFAULT_MAINTENANCE,
	CF_HALTS
};

/*
 * Properties that have a new and an old name. Newer versions of Pacemaker read the old name only if
 * the new one is not set; older versions know only the old name.
 */
enum cf_renamed {
	CF_FENCING_ENABLED,
	CF_FENCING_TIMEOUT,
	CF_FENCING_WATCHDOG_TIMEOUT,
	CF_FENCING_REACTION,
	CF_FENCING_ACTION,
	CF_FENCING_MAX_ATTEMPTS,
	CF_RENAMED
};
struct cf_names {
	const char *now, *before;
};
extern const struct cf_names cf_renamed[CF_RENAMED];

struct cf_cib {
	/*
	 * The name under which each property is set; if unset, the old one, which all tools accept.
	 */
	const char *called[CF_RENAMED];
	bool stonith_enabled, startup_fencing, symmetric, have_watchdog;
	uint32_t stonith_timeout_ms, priority_delay_ms, op_default_ms;
	bool op_default_set;
	char op_default_on_fail[CF_ID_MAX]; /* "": not given, then fence for a stop */
	int64_t watchdog_timeout_ms; /* stonith-watchdog-timeout; -1: twice SBD_WATCHDOG_TIMEOUT */
	char no_quorum[CF_ID_MAX], fence_reaction[CF_ID_MAX];
	bool halt[CF_HALTS];
	unsigned devices, levels, locations, resources, aways;
	struct cf_device device[CF_DEVICES_MAX];
	struct cf_level level[CF_LEVELS_MAX];
	struct cf_location location[CF_LOCATIONS_MAX];
	struct cf_resource resource[CF_RESOURCES_MAX];
	struct cf_away away[CF_AWAY_MAX];
	unsigned obstacles;
	bool more_obstacles; /* there are, or may be, more than these */
	struct cf_obstacle obstacle[CF_OBSTACLES_MAX];
	unsigned others; /* primitives that are neither vmtwin's nor fence devices; DRBD's too */
	char other[CF_ID_MAX];	       /* the first of them */
	int other_priority;	       /* the highest of theirs; at least 0 */
	char other_weighty[CF_ID_MAX]; /* the one that has it */
	unsigned rules;		       /* sets of values that a rule switches */
	char ruled[CF_ID_MAX];	       /* the first of them */
};

/* Initializes cib to an empty configuration with Pacemaker's defaults. */
void cf_cib_init(struct cf_cib *cib);
/*
 * Parses a score such as "100", "INFINITY" or "-INFINITY". Returns it, clamped to plus or minus
 * CF_SCORE_INFINITY; text that is not a number gives 0.
 */
int cf_score_parse(const char *text);
/*
 * Parses a Pacemaker boolean. Returns true for "true", "yes", "on", "y" and "1" in any case,
 * fallback for NULL and "", and false for anything else.
 */
bool cf_bool_parse(const char *text, bool fallback);
/* Returns true if id names r, or the outermost clone or group that contains r. */
bool cf_resource_is(const struct cf_resource *r, const char *id);
/* Returns true if list, separated by blanks, ',' or ';', contains word. Case is ignored. */
bool cf_list_has(const char *list, const char *word);
/*
 * Returns true if the device can fence host: its host list or map names the host, or it has
 * neither, so that Pacemaker asks the device itself.
 */
bool cf_device_covers(const struct cf_device *d, const char *host);
/* Returns the device's pcmk_delay_base for host in milliseconds, or 0 if it is unset or invalid. */
uint32_t cf_device_base_ms(const struct cf_device *d, const char *host);
/* Returns true if text is a valid pcmk_delay_base: one time, or a map of hosts to times. */
bool cf_delay_base_ok(const char *text);
/* Returns true if the location constraints let host use the device. Rules are ignored. */
bool cf_device_allowed(const struct cf_cib *cib, const struct cf_device *d, const char *host);

#endif
