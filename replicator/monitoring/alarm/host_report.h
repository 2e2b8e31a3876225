/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The report about itself that each host's vmtwin-watch sends to the other. From the same two
 * reports, both work out which of them judges, and which of them sends to a target. Pure.
 */
#ifndef VMTWIN_MONITORING_ALARM_HOST_REPORT_H
#define VMTWIN_MONITORING_ALARM_HOST_REPORT_H

#include "monitoring/alarm/history.h"
#include "base/conf/alertconf.h"
#include "base/report/figures.h"
#include "base/text/json.h"
#include "base/conf/unitconf.h"
#include "monitoring/status/backups.h"

#define ALARM_VMS_MAX 256 /* further ones are not listed */
#define ALARM_VM_TEXT 256
#define ALARM_DRIVES_TEXT 300

struct alarm_figures {
	char unit[VT_UNIT_NAME_MAX + 1];
	uint64_t value[VT_FIGURES];
	uint64_t write_bytes_per_s; /* in the last few seconds */
	char loss[400];		    /* of this host only */
};

/* The file systems of a host's own system. */
enum { ALARM_ROOT, ALARM_VAR, ALARM_BOOT, ALARM_MOUNTS };
extern const char *const alarm_mount_path[ALARM_MOUNTS];

/* All fields are zero if the path is no separate file system or is read-only. */
struct alarm_mount {
	uint64_t free_bytes, size_bytes;
	uint64_t kernel_bytes; /* what one more kernel would take there; 0: it holds none */
};

struct alarm_turn {
	uint32_t target;
	int64_t turn; /* grows with each failure: the lower one tries next */
	bool failing;
};

/* One host's report. This struct is large. */
struct alarm_host_report {
	char host[VT_HOST_NAME_MAX + 1];
	int64_t started;
	bool vmtwind, pacemaker; /* whether each of them answers */
	bool busy; /* It is sending a message, or knows that more belongs in the next one. */
	bool misconfigured;
	unsigned conflicts;		/* settings_conflicts() */
	char drives[ALARM_DRIVES_TEXT]; /* what mdraid and SMART find wrong */
	unsigned edition;		/* of the other host: ALARM_EDITION of its release */
	uint64_t digest;		/* of its history */
	uint64_t stir; /* changes when libvirt starts, stops or pauses a VM there */
	unsigned targets, units, vms, backups;
	struct alarm_mount mount[ALARM_MOUNTS];
	struct alarm_turn target[VT_TARGETS_MAX];
	struct alarm_figures unit[VT_UNITS_MAX];
	struct status_backups backup[VT_UNITS_MAX]; /* as that host knows them without the other */
	char vm[ALARM_VMS_MAX][ALARM_VM_TEXT];	    /* libvirt's VMs that are in no unit */
};

/* Returns the unit's figures in report, or NULL if there are none or report is NULL. */
const struct alarm_figures *alarm_figures_of(const struct alarm_host_report *report,
					     const char *unit);
/* Returns the unit's backups in report, or NULL if there are none or report is NULL. */
const struct status_backups *alarm_backups_of(const struct alarm_host_report *report,
					      const char *unit);
/* Returns the target's entry in report, or NULL if there is none or report is NULL. */
const struct alarm_turn *alarm_turn_of(const struct alarm_host_report *report, uint32_t target);
/* Returns the entry in report for path, which must be one of alarm_mount_path. */
const struct alarm_mount *alarm_mount_of(const struct alarm_host_report *report, const char *path);

/*
 * Returns true if this host is the one to raise and end alarms: the one where vmtwind answers, else
 * where Pacemaker does, else the one that started first. other is NULL while the other host is not
 * heard.
 */
bool alarm_should_judge(const struct alarm_host_report *own, const struct alarm_host_report *other);
/*
 * Returns true if it is this host's turn to send to the target, and the other host is not busy.
 * other is NULL while the other host is not heard.
 */
bool alarm_should_send(const struct alarm_host_report *own, const struct alarm_host_report *other,
		       uint32_t target);
/*
 * Records the result of a delivery in own. After a failure it is the other host's turn. other is
 * NULL while the other host is not heard.
 */
void alarm_record_delivery(struct alarm_turn *own, const struct alarm_host_report *other,
			   bool delivered);

/* Adds the figures to the JSON object `to`. */
void alarm_figures_put(const struct alarm_figures *figures, struct json_object *to);
/* Adds the report to the JSON object `to`, for the other host. */
void alarm_host_report_put(const struct alarm_host_report *report, struct json_object *to);
/* Fills report from the JSON that alarm_host_report_put() has made. */
void alarm_host_report_take(struct alarm_host_report *report, const struct json_object *from);

#endif
