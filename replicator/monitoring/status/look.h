/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One look at the units: what vmtwind says of both hosts, and Pacemaker of the VMs. */
#ifndef VMTWIN_MONITORING_STATUS_LOOK_H
#define VMTWIN_MONITORING_STATUS_LOOK_H

#include "cluster/pacemaker/verdict.h"
#include "monitoring/status/hosts.h"
#include "monitoring/status/site.h"

/* Large, and all zero at first. The list points into the rest. */
struct sv_look {
	struct sv_list list;
	struct sv_list told; /* without the VMs' part */
	uint64_t signature;  /* of the pages; 0: they are not vmtwind's */
	struct vt_kv page[VT_UNITS_MAX];
	struct vm_verdict verdict[VT_UNITS_MAX];
	struct sv_conditions conditions[VT_UNITS_MAX];
	struct ch_names names[VT_UNITS_MAX];
	struct sv_backups backups[VT_UNITS_MAX];
};

/* Asks vmtwind about one unit or ("") all. 0; as vt_ctl_call; or -EREMOTEIO: it has refused. */
int sv_look_at_mirrors(struct sv_look *look, const char *unit, struct vt_fail *fail);
/* Has both hosts judge a unit's readiness now. sv_is_fresh() tells when they have. */
int sv_ask_fresh(const char *unit, struct vt_fail *fail);
/* In vmtwind's place: this host's part, as its workers know it. */
void sv_look_at_workers(struct sv_look *look, const char *unit);
/* Adds the VMs' part. crm NULL: Pacemaker does not answer. */
void sv_look_at_vms(struct sv_look *look, const struct pacemaker_state *crm);
/* Adds backups, drills and sick disks, of which vmtwin-watch knows most. */
void sv_look_at_watch(struct sv_look *look);

struct sv_glance {
	struct vt_kv page;
	struct sv_unit unit;
};

/* The mirrors of one unit, without its VM. NULL: fail says why. */
const struct sv_unit *sv_glance(struct sv_glance *glance, const char *unit, int limit_ms,
				struct vt_fail *fail);

#endif
