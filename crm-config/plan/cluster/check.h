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

#define CF_FINDINGS_MAX 256
#define CF_TEXT_MAX 1024

enum cf_severity { CF_OK, CF_WARNING, CF_ERROR };

struct cf_finding {
	enum cf_severity severity;
	char text[CF_TEXT_MAX]; /* "WHAT: sum; what to do" */
	/*
	 * The command that corrects it, or "". The first fault_len bytes of text state the fault.
	 */
	char command[CF_TEXT_MAX / 2];
	int fault_len;
};

struct cf_findings {
	/* errors and warnings are counted even where the table is full */
	unsigned count, errors, warnings;
	struct cf_finding list[CF_FINDINGS_MAX];
};

struct cf_model;
struct cf_unit;

struct cf_facts {
	const struct cf_corosync *corosync;
	const struct cf_cib *cib;
	const struct vt_hostconf *host;
	const struct vt_unitconf *unit;
	/* The number of all units on the host, at least 1: fencing waits for the longest lease. */
	unsigned units;
	/* Per-unit findings are reported only for this many units at the start of the array. */
	unsigned named;
	/* The model of all unit files; NULL if they were not read or could not be combined. */
	const struct cf_model *model;
	/* Why model is NULL; NULL if the files were not read. */
	const char *model_error;
};

/* Runs all cluster checks on the facts, and replaces the content of out with the findings. */
void cf_check(const struct cf_facts *f, struct cf_findings *out);
/*
 * Finds the warnings after index first that differ from that one only in the VM that they name.
 * Marks them in folded, and writes their units to names as "vm2, vm3", or "" if there are none.
 */
void cf_fold_warnings(const struct cf_facts *f, const struct cf_findings *found, unsigned first,
		      bool folded[CF_FINDINGS_MAX], char names[CF_TEXT_MAX]);
/*
 * Returns the priority-fencing-delay, in seconds, that the first unit's hosts need in order not to
 * fence each other, or 0 if something else decides which host fences first. Only f->corosync,
 * f->cib and the first unit are used.
 */
uint32_t cf_missing_delay_s(const struct cf_facts *f);
/*
 * Checks that the unit's times (lease, token, link and outdate timeouts) fit each other, as
 * `vmtwin-config check` does. Returns 0, -ENOMEM, or -EPERM with the calculation in fail.
 */
int cf_model_check_times(const struct cf_model *m, const struct cf_unit *u, struct vt_fail *fail);

#endif
