/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Polls the units' status: both hosts' mirrors from vmtwind, and the VMs from Pacemaker. */
#ifndef VMTWIN_MONITORING_STATUS_SAMPLE_H
#define VMTWIN_MONITORING_STATUS_SAMPLE_H

#include "cluster/pacemaker/verdict.h"
#include "monitoring/status/hosts.h"
#include "monitoring/status/site.h"

/* The result of a poll. It is large, and must be all zero at first. list points into the rest. */
struct status_sample {
	struct status_list list;
	struct status_list reported; /* without the VMs' part */
	/*
	 * Set by the caller if people read the result. Otherwise a job reads it, which needs the
	 * cluster's reasons, and must not be given itself as one.
	 */
	bool is_shown;
	/* Set by a caller that polls: for so long a VM is not down while its start is only due. */
	long start_grace_ms;
	uint64_t grace_end_ns[VT_UNITS_MAX]; /* 0: that VM's start is not due */
	uint64_t signature;		     /* of the pages; 0: they are not vmtwind's */
	struct vt_kv page[VT_UNITS_MAX];
	struct vm_verdict verdict[VT_UNITS_MAX];
	struct status_conditions conditions[VT_UNITS_MAX];
	struct status_names names[VT_UNITS_MAX];
	struct status_backups backups[VT_UNITS_MAX];
};

/*
 * Asks vmtwind about one unit, or all if unit is "", and fills sample->list without the VMs' part.
 * Returns 0, the negative errno of vt_ctl_call(), or -EREMOTEIO if vmtwind has refused.
 */
int status_inspect_mirrors(struct status_sample *sample, const char *unit, struct vt_fail *fail);
/*
 * Asks both hosts to judge the unit's readiness now; status_is_fresh() shows when they have.
 * Returns 0, or the error of daemon_ask().
 */
int status_ask_fresh(const char *unit, struct vt_fail *fail);
/*
 * Fills sample->list with this host's part by asking the workers, for when vmtwind does not answer.
 * unit is "" for all.
 */
void status_inspect_workers(struct status_sample *sample, const char *unit);
/* Adds the VMs' states to sample->list. crm is NULL if Pacemaker does not answer. */
void status_inspect_vms(struct status_sample *sample, const struct pacemaker_state *crm);
/*
 * Adds backups, drills and sick disks to sample->list, mostly from the state file of vmtwin-watch.
 */
void status_inspect_watch(struct status_sample *sample);

struct status_overview {
	struct vt_kv page;
	struct status_unit unit;
};

/*
 * Asks vmtwind about one unit's mirrors, without its VM, waiting at most limit_ms. Returns the
 * unit, which is stored in overview, or NULL with fail filled.
 */
const struct status_unit *status_overview(struct status_overview *overview, const char *unit,
					  int limit_ms, struct vt_fail *fail);

#endif
