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

#define CONFIG_CIB_BYTES_MAX (8u << 20)
#define CONFIG_ID_MAX 128
#define CONFIG_LIST_MAX 1024
#define CONFIG_DEVICES_MAX 32
#define CONFIG_LEVELS_MAX 32
#define CONFIG_LEVEL_DEVICES_MAX 8
#define CONFIG_LOCATIONS_MAX 512
#define CONFIG_RESOURCES_MAX 256 /* a mirror and a VM for each unit that vmtwind runs */
#define CONFIG_AWAY_MAX 32
#define CONFIG_OBSTACLES_MAX 256
#define CONFIG_SCORE_INFINITY 1000000
/*
 * Timing rules shared by the generator and the check. A fence device's timeout must exceed the
 * duration of fencing by CONFIG_FENCE_RESERVE_MS. The mirror agent waits for vmtwind for
 * CONFIG_PROMOTE_SHARE percent of the promote timeout.
 */
#define CONFIG_FENCE_RESERVE_MS 5000
#define CONFIG_PROMOTE_SHARE 85
#define CONFIG_STONITH_TIMEOUT_DEFAULT_MS 60000
/*
 * A VM's default stop timeout. It allows for a Windows server that installs updates; Pacemaker's
 * own shutdown gives up after 20 minutes.
 */
#define CONFIG_VM_STOP_MS 900000
/* Pacemaker's operation timeout if the CIB sets none. The agent's own advice is not used. */
#define CONFIG_OP_TIMEOUT_DEFAULT_MS 20000

/* The pcmk_host_list of a device that has failed the test of vmtwin setup. */
#define CONFIG_WRONG_BMC "wrong-bmc"
/* A node's attribute: the address of the BMC that has proven to be its own. */
#define CONFIG_BMC_PROOF "vmtwin_bmc"

/* The multiple-active of a VM that may be paused. */
#define CONFIG_KEEP_ONE "stop_unexpected"

struct config_device {
	char id[CONFIG_ID_MAX], agent[CONFIG_ID_MAX];
	char address[CONFIG_LIST_MAX]; /* its ip; without one, its id */
	bool vmtwin;		       /* the agent is fence_vmtwin */
	bool disabled;		       /* target-role=Stopped: Pacemaker doesn't use it */
	/* pcmk_host_list, pcmk_host_map; "": not given */
	char hosts[CONFIG_LIST_MAX], map[CONFIG_LIST_MAX];
	/* pcmk_reboot_timeout, pcmk_off_timeout; 0: not given */
	uint32_t reboot_ms, off_ms;
	char reboot_action[CONFIG_ID_MAX],
	    off_action[CONFIG_ID_MAX]; /* pcmk_*_action; "": not given */
	/* pcmk_delay_base: "5s" or "host1:5s;host2:0" */
	char delay_base[CONFIG_LIST_MAX];
	uint32_t delay_max_ms, delay_ms; /* pcmk_delay_max; the agent's own "delay" */
	bool monitored;
	/* A fence_vmtwin device, which fences nothing and is not listed itself, delays this one. */
	bool delayed;
};

struct config_level {
	unsigned index;
	/* The host's name; "" for a pattern or an attribute, which this check does not evaluate. */
	char target[CONFIG_ID_MAX];
	unsigned count;
	char device[CONFIG_LEVEL_DEVICES_MAX][CONFIG_ID_MAX];
};

#define CONFIG_ONLY_HOSTS 2

struct config_location {
	char id[CONFIG_ID_MAX], rsc[CONFIG_ID_MAX], node[CONFIG_ID_MAX];
	int score;
	bool rule; /* depends on a rule, which this check doesn't evaluate */
	/* The only rule that is evaluated limits the resource to these hosts. "": no such rule. */
	char only[CONFIG_ONLY_HOSTS][CONFIG_ID_MAX];
};

/* A vmtwin resource, or a DRBD resource (which need not belong to a unit). */
struct config_resource {
	char id[CONFIG_ID_MAX], unit[CONFIG_ID_MAX]; /* for DRBD, unit is its resource's name */
	char in[CONFIG_ID_MAX]; /* the outermost clone or group that contains it; "": none */
	/* True for ocf:vmtwin:mirror and ocf:linbit:drbd, false for ocf:vmtwin:vm. */
	bool mirror;
	bool drbd;
	bool keeps_one;				 /* CONFIG_KEEP_ONE */
	uint32_t stop_ms, promote_ms, demote_ms; /* 0: not given, then op_default_ms */
	uint32_t guest_ms; /* of a VM: stop_tries x stop_interval; 0: no tries given */
	int priority;
	char requires[CONFIG_ID_MAX]; /* "": not given, then fencing */
	char copy[CONFIG_ID_MAX];     /* of a VM: the clone of its unit's copies; "": not there */
	/*
	 * For a VM: whether constraints keep it where its copy is promoted, start it after the
	 * promotion, and stop it before the demotion.
	 */
	bool together, after, before;
	/* "": not given, then op_default_on_fail */
	char stop_on_fail[CONFIG_ID_MAX], demote_on_fail[CONFIG_ID_MAX];
};

/*
 * An arrangement of groups and constraints that would leave a VM off. What the VM needs may be
 * several constraints away from it. The names in the comments are fields of struct config_obstacle.
 */
enum config_obstacle_kind {
	/* The VM needs `other`, which does not follow its copy. rsc is `other` or its group. */
	CONFIG_OBSTACLE_NOT_COLOCATED,
	/* The VM needs the promoted clone rsc, which its copy does not follow. */
	CONFIG_OBSTACLE_OTHER_COPY,
	CONFIG_OBSTACLE_BANNED,	     /* by keeps rsc off the host other */
	CONFIG_OBSTACLE_APART,	     /* by keeps rsc off the host that runs other */
	CONFIG_OBSTACLE_DISABLED,    /* the VM needs rsc, which is disabled */
	CONFIG_OBSTACLE_ORDER_CYCLE, /* by starts rsc after other, which waits for rsc */
};

struct config_obstacle {
	enum config_obstacle_kind kind;
	unsigned vm; /* the VM's index in config_cib.resource */
	char by[CONFIG_ID_MAX], rsc[CONFIG_ID_MAX], other[CONFIG_ID_MAX];
};

/* A host in standby or maintenance. Other hosts are not recorded. */
struct config_away {
	char name[CONFIG_ID_MAX];
	bool standby, maintenance;
};

struct config_proof {
	char host[CONFIG_ID_MAX], address[CONFIG_LIST_MAX];
};

/* Cluster properties and rsc_defaults that keep Pacemaker from starting or moving any resource. */
enum config_halt {
	CONFIG_HALT_MAINTENANCE,
	CONFIG_HALT_STOP_ALL,
	CONFIG_HALT_STOPPED,
	CONFIG_HALT_UNPROMOTED,
	CONFIG_HALT_UNMANAGED,
	CONFIG_HALT_DEFAULT_MAINTENANCE,
	CONFIG_HALTS
};

/*
 * Properties that have a new and an old name. Newer versions of Pacemaker read the old name only if
 * the new one is not set; older versions know only the old name.
 */
enum config_renamed {
	CONFIG_FENCING_ENABLED,
	CONFIG_FENCING_TIMEOUT,
	CONFIG_FENCING_WATCHDOG_TIMEOUT,
	CONFIG_FENCING_REACTION,
	CONFIG_FENCING_ACTION,
	CONFIG_FENCING_MAX_ATTEMPTS,
	CONFIG_RENAMED
};
struct config_names {
	const char *now, *before;
};
extern const struct config_names config_renamed[CONFIG_RENAMED];

struct config_cib {
	/*
	 * The name under which each property is set; if unset, the old one, which all tools accept.
	 */
	const char *called[CONFIG_RENAMED];
	bool stonith_enabled, startup_fencing, symmetric, have_watchdog;
	uint32_t stonith_timeout_ms, priority_delay_ms, op_default_ms;
	bool op_default_set;
	char op_default_on_fail[CONFIG_ID_MAX]; /* "": not given, then fence for a stop */
	int64_t watchdog_timeout_ms; /* stonith-watchdog-timeout; -1: twice SBD_WATCHDOG_TIMEOUT */
	char no_quorum[CONFIG_ID_MAX], fence_reaction[CONFIG_ID_MAX];
	bool halt[CONFIG_HALTS];
	unsigned devices, levels, locations, resources, aways, proofs;
	struct config_device device[CONFIG_DEVICES_MAX];
	struct config_level level[CONFIG_LEVELS_MAX];
	struct config_location location[CONFIG_LOCATIONS_MAX];
	struct config_resource resource[CONFIG_RESOURCES_MAX];
	struct config_away away[CONFIG_AWAY_MAX];
	struct config_proof proof[CONFIG_DEVICES_MAX];
	unsigned obstacles;
	bool more_obstacles; /* there are, or may be, more than these */
	struct config_obstacle obstacle[CONFIG_OBSTACLES_MAX];
	unsigned others; /* primitives that are neither vmtwin's nor fence devices; DRBD's too */
	char other[CONFIG_ID_MAX];	   /* the first of them */
	int other_priority;		   /* the highest of theirs; at least 0 */
	char other_weighty[CONFIG_ID_MAX]; /* the one that has it */
	unsigned rules;			   /* the number of attribute sets that have a rule */
	char ruled[CONFIG_ID_MAX];	   /* the first of them */
};

/* Initializes cib to an empty configuration with Pacemaker's defaults. */
void config_cib_init(struct config_cib *cib);
/*
 * Parses a score such as "100", "INFINITY" or "-INFINITY". Returns it, clamped to plus or minus
 * CONFIG_SCORE_INFINITY; text that is not a number gives 0.
 */
int config_score_parse(const char *text);
/*
 * Parses a Pacemaker boolean. Returns true for "true", "yes", "on", "y" and "1" in any case,
 * fallback for NULL and "", and false for anything else.
 */
bool config_bool_parse(const char *text, bool fallback);
/* Returns true if id names r, or the outermost clone or group that contains r. */
bool config_resource_is(const struct config_resource *r, const char *id);
/* Returns true if list, separated by blanks, ',' or ';', contains word. Case is ignored. */
bool config_list_has(const char *list, const char *word);
/*
 * Returns true if the device can fence host: its host list or map names the host, or it has
 * neither, so that Pacemaker asks the device itself.
 */
bool config_device_covers(const struct config_device *d, const char *host);
/* Returns the device's pcmk_delay_base for host in milliseconds, or 0 if it is unset or invalid. */
uint32_t config_device_base_ms(const struct config_device *d, const char *host);
/* Returns true if text is a valid pcmk_delay_base: one time, or a map of hosts to times. */
bool config_delay_base_ok(const char *text);
/* Returns true if the location constraints let host use the device. Rules are ignored. */
bool config_device_allowed(const struct config_cib *cib, const struct config_device *d,
			   const char *host);

#endif
