/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The data model of status: the site's hosts, units and VMs. status/sample.h fills it. */
#ifndef VMTWIN_MONITORING_STATUS_SITE_H
#define VMTWIN_MONITORING_STATUS_SITE_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "base/command.h"
#include "base/report/states.h"
#include "base/text/json.h"
#include "base/data/kv.h"
#include "base/ready/conditions.h"
#include "base/report/progress.h"
#include "base/ready/ready.h"
#include "base/marks/update.h"
#include "base/ready/running.h"
#include "base/conf/unitconf.h"
#include "monitoring/status/backups.h"

/* What one host reports about a unit. Strings point into the reply. */
struct status_host {
	enum vt_mirror_state state;
	enum vt_mode mode;     /* VT_MODES: not reported */
	enum vt_colour colour; /* of the mirror alone */
	struct vt_ready ready;
	struct vt_conditions
	    conditions; /* of the VM here; valid while Pacemaker calls it degraded */
	struct vt_progress resync;
	struct vt_progress memory; /* of the VM, while that moves away live */
#define TEXT(member, key) const char *member;
#define FLAG(member, key, word) bool member;
#define NUMBER(member, key) long member;
#include "monitoring/status/fields.h"
};

/* How the VM waits because the other host is missing. */
enum status_wait {
	STATUS_WAIT_NONE,
	STATUS_WAIT_BOOT, /* for a while; then this host starts alone */
	STATUS_WAIT_FENCING,
	STATUS_WAIT_FAILED, /* its fencing has failed */
	STATUS_WAIT_PERSON, /* for its return, or for a person's decision */
};

/* One thing that is wrong with a VM, and what helps. */
struct status_condition {
	const char *name;
	const char *host; /* on which to type the command; "": on either */
	char text[768], command[640];
};

struct status_conditions {
	unsigned count;
	struct status_condition item[VT_CONDITIONS + 1]; /* the agent's, and the cluster's */
};

/* The unit's VM, as Pacemaker and its agent report it. */
struct status_vm {
	enum vt_vm_state state;
	const char *host; /* the host that has the VM; "": none */
	unsigned conditions;
	const struct status_condition *condition; /* the worst first */
	const char *text, *command;		  /* of the worst; "": nothing to say */
	enum vt_colour colour;
	long stop_s;	       /* as in struct status_host */
	bool full;	       /* it is paused because its host has no space */
	bool cause_unreported; /* it is degraded, and may be paused: its host does not report why */
	bool stray;	       /* it runs, but the cluster has not started it and keeps it off */
	bool stays_off;	       /* a person has switched it off, and no job is at it */
	enum status_wait wait; /* then text and command are about that, and for this host */
};

struct status_unit {
	const char *name, *domain;
	/* The keys in which the two unit files differ, as in base/conf/digest.h. */
	char differ[128];
	struct status_vm vm;
	unsigned neighbours;	    /* the other VMs that run on the host of this one */
	struct status_host host[2]; /* this host, the other one */
	const struct status_backups
	    *backups; /* NULL if there is nothing to show, or if it was not requested. */
};

/* From STATUS_HOST_OFFLINE on, the host is not in the cluster, and may be off. */
enum status_host_state {
	STATUS_HOST_UNKNOWN, /* Pacemaker does not report it */
	STATUS_HOST_IN_SERVICE,
	STATUS_HOST_STANDBY,
	STATUS_HOST_MAINTENANCE,
	STATUS_HOST_STOPPED, /* it answers, but Pacemaker does not run there */
	STATUS_HOST_OFFLINE, /* it has left in order, or has been fenced */
	STATUS_HOST_LOST,    /* it does not answer, and has not been fenced */
	STATUS_HOST_FENCING,
	STATUS_HOST_FENCING_FAILED,
};

extern const char *const status_host_state_names[];

/* What is wrong with a host's disks, as vmtwin-watch judges it. It changes no colour. */
struct status_disk {
	char text[700], command[320]; /* "": nothing is wrong */
};

#define STATUS_UNITLESS_MAX 8

struct status_list {
	struct {
		const char *name; /* "": there is no unit to name it */
		enum status_host_state state;
		bool shut_out; /* its Pacemaker is too old to join the cluster as it is led now */
		struct vt_unprotected unprotected;
		struct status_disk disk;
	} host[2]; /* this one, the other one */
	struct vt_update update;
	/* Jobs that have not made their unit on this host yet, or have removed it. */
	struct status_unitless {
		char unit[VT_UNIT_NAME_MAX + 1];
		struct vt_job job;
	} unitless[STATUS_UNITLESS_MAX];
	unsigned unitless_count;
	const struct vt_kv *facts; /* the first page: what concerns no unit is taken from it */
	bool joined; /* vmtwind is in the cluster; else it takes the other host for gone */
	unsigned count;
	struct status_unit unit[VT_UNITS_MAX];
};

/*
 * Parses the unit with that index from a reply to `status`, which must outlive it. Returns false if
 * the reply has no such unit.
 */
bool status_read_unit(struct status_unit *unit, const struct vt_kv *reply, unsigned index);
/*
 * Appends the units in one page of a reply, whose indexes start at `from`, to the list. only names
 * the one unit to add, or is "" for all. The reply must outlive the list. Returns the number of
 * units in the page.
 */
unsigned status_add_page(struct status_list *list, const struct vt_kv *reply, unsigned from,
			 const char *only);
/* Copies vm to unit->vm. If a host reports a stop under way, the VM is shown as stopping there. */
void status_take_vm(struct status_unit *unit, const struct status_vm *vm);
/* Returns the unit with that name, or NULL. */
const struct status_unit *status_find(const struct status_list *list, const char *name);
/* Returns true if the VM is running or paused. */
bool status_vm_is_up(const struct status_unit *unit);
/* Returns the index in unit->host of the row that shows the VM: the host that has it, else 0. */
int status_row_of_vm(const struct status_unit *unit);
/* Returns the VM's state as a word for people. JSON has "?" where this returns "unknown". */
const char *status_vm_word(const struct status_unit *unit);
/*
 * Returns the name of the host that the VM's text is about, and on which its command can be typed
 * now; "" if there is none.
 */
const char *status_vm_place(const struct status_unit *unit);
/*
 * Returns true if the readiness of unit->host[host] has the same cause as the other host's, and so
 * need not be shown. Of two such hosts, the one that has a command is shown.
 */
bool status_repeats_other(const struct status_unit *unit, int host);
/*
 * Returns the seconds that h would need to start this VM if it were the last one in a takeover, or
 * 0 if that is unknown.
 */
long status_takeover_all_s(const struct status_unit *unit, const struct status_host *h);
/* Returns true once both hosts have judged their readiness since status_ask_fresh(). */
bool status_is_fresh(const struct status_unit *unit);
/* Returns true if the host reports a state in which it is the unit's primary. */
bool status_is_primary(const struct status_host *h);
/* Returns the colour to show for unit->host[host], from its mirror, its readiness and its VM. */
enum vt_colour status_colour_shown(const struct status_unit *unit, int host);

/* A summary of a unit: its worst colour, and the cause that matters most. */
struct status_health {
	enum vt_colour colour;
	const char *host, *text, *command; /* where, what, what helps there; "": nothing */
};
/* Returns the unit's summary. Its strings are valid as long as the unit's are. */
struct status_health status_health_of(const struct status_unit *unit);
/* Returns the exit code of status for the worst unit: EX_DONE, EX_ORANGE or EX_RED. */
enum exit_code status_exit_code(const struct status_list *list);
/* Prints the status table and the notes below it, in colour if ansi is set. */
void status_print_table(FILE *out, const struct status_list *list, bool ansi);
/* Prints a note if the site is fenced by BMCs alone, while both hosts are there to change that. */
void status_print_bmc_note(FILE *out, const struct status_list *list);
/*
 * Prints a line about the quorum device, if the site has one, and a line if a witness is reached.
 */
void status_print_tiebreakers(FILE *out, const struct status_list *list);
/* Prints a line for each host that runs VMs which are in no unit. */
void status_print_unprotected(FILE *out, const struct status_list *list);
/* Adds the running VMs that are in no unit, if any, to a host's JSON as "running_unprotected". */
void status_json_unprotected(struct json_object *host, const struct vt_unprotected *vms);
/* Adds the key "disk" to a host's JSON, if anything is wrong with its disks. */
void status_json_disk(struct json_object *host, const struct status_disk *disk);
/* Adds the keys "progress", "eta_s" and so on to `to`, as far as their values are known. */
void status_json_progress(struct json_object *to, const struct vt_progress *p);
/*
 * Returns the status as JSON: {"units": [...], "hosts": [...], "facts": {...}}. The caller frees it
 * with json_object_put().
 */
struct json_object *status_json(const struct status_list *list);
/* Prints the document of status_json() to out. */
void status_print_json(FILE *out, const struct status_list *list);

#endif
