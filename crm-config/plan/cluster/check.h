/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks a cluster's configuration: takes facts and produces findings, each with its calculation.
 * Does no I/O. The times are in base/conf/timing.h, the reasons in
 * docs/reference/FENCING-DETAILS.md.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CLUSTER_CHECK_H
#define VMTWIN_CRM_CONFIG_PLAN_CLUSTER_CHECK_H

#include "base/conf/hostconf.h"
#include "base/conf/unitconf.h"
#include "crm-config/plan/cib/cib.h"
#include "crm-config/plan/model/corosync_conf.h"

#define CONFIG_FINDINGS_MAX 256
#define CONFIG_TEXT_MAX 1024

enum finding_severity { FINDING_OK, FINDING_WARNING, FINDING_ERROR };

struct finding {
	enum finding_severity severity;
	char text[CONFIG_TEXT_MAX]; /* "WHAT: sum; what to do" */
	/*
	 * The command that corrects it, or "". The first fault_len bytes of text state the fault.
	 */
	char command[CONFIG_TEXT_MAX / 2];
	int fault_len;
};

struct findings {
	/* errors and warnings are counted even where the table is full */
	unsigned count, errors, warnings;
	struct finding list[CONFIG_FINDINGS_MAX];
};

struct config_model;
struct config_unit;

struct config_facts {
	const struct config_corosync *corosync;
	const struct config_cib *cib;
	const struct vt_hostconf *host;
	const struct vt_unitconf *unit;
	/* The number of all units on the host, at least 1: fencing waits for the longest lease. */
	unsigned units;
	/* Per-unit findings are reported only for this many units at the start of the array. */
	unsigned named;
	/* The model of all unit files; NULL if they were not read or could not be combined. */
	const struct config_model *model;
	/* Why model is NULL; NULL if the files were not read. */
	const char *model_error;
};

/* Runs all cluster checks on the facts, and replaces the content of out with the findings. */
void config_check(const struct config_facts *f, struct findings *out);
/*
 * Finds the warnings after index first that differ from that one only in the VM that they name.
 * Marks them in folded, and writes their units to names as "vm2, vm3", or "" if there are none.
 */
void config_fold_warnings(const struct config_facts *f, const struct findings *found,
			  unsigned first, bool folded[CONFIG_FINDINGS_MAX],
			  char names[CONFIG_TEXT_MAX]);
/*
 * Returns the priority-fencing-delay, in seconds, that the first unit's hosts need in order not to
 * fence each other, or 0 if something else decides which host fences first. Only f->corosync,
 * f->cib and the first unit are used.
 */
uint32_t config_missing_delay_s(const struct config_facts *f);
/*
 * Checks that the unit's times (lease, token, link and outdate timeouts) fit each other, as
 * `vmtwin-config check` does. Returns 0, or -EPERM with the calculation in fail.
 */
int config_model_check_times(const struct config_model *m, const struct config_unit *u,
			     struct vt_fail *fail);

#endif
