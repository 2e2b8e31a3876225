/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The check's verdict: a cluster's facts in, findings out, each with its sum. Pure. Times:
 * base/conf/timing.h; reasons: docs/reference/FENCING-DETAILS.md.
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
	/* If one command corrects it: that, and how much of the text says what is wrong. */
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
	/* all of the host, at least 1: fencing waits for the longest lease of all */
	unsigned units;
	unsigned named; /* the first of them, whose own findings are asked for */
	/* what their files mean together; NULL: not read, or it can't be said */
	const struct cf_model *model;
	const char *model_trouble; /* why not; NULL: not read */
};

/* out is overwritten. */
void cf_check(const struct cf_facts *f, struct cf_findings *out);
/* Finds the later warnings that say of other VMs what the one at first says of its own. They are
 * marked in folded, and names gets their VMs as "vm2, vm3", or "" if there are none. */
void cf_fold_warnings(const struct cf_facts *f, const struct cf_findings *found, unsigned first,
		      bool folded[CF_FINDINGS_MAX], char names[CF_TEXT_MAX]);
/* The priority-fencing-delay without which the hosts of the first unit would fence each other; 0:
 * something else decides which one is first. Of the facts it needs corosync, cib and that unit. */
uint32_t cf_missing_delay_s(const struct cf_facts *f);
/* The times of the unit's file fit each other: lease, token, link, outdating, as `vmtwin-config
 * check` asks. Else -EPERM, and fail has the sum. */
int cf_model_times_fit(const struct cf_model *m, const struct cf_unit *u, struct vt_fail *fail);

#endif
