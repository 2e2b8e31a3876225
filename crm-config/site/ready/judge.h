/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin-ready: judges for each unit whether this host could run its VM (base/ready/ready.h), with
 * the code of `vmtwin-config check`, and reports to vmtwind. Only tend.c changes anything.
 *
 *   main.c     what has changed; each part runs in a child, because libvirt or a disk may hang
 *   pace.c     when to judge
 *   host.c     checks the VM's definition and this host
 *   moves.c    checks whether a live move is possible
 *   gather_cluster.c, cluster.c  check fencing, quorum, and where Pacemaker would
 *              start the VM
 *   stop.c     whether a command may stop a VM now
 *   tend.c     looks after the files of a VM for which no agent is called
 *   trials.c   has libvirt start a copy of each VM periodically
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_JUDGE_H
#define VMTWIN_CRM_CONFIG_SITE_READY_JUDGE_H

#include "base/paths.h"
#include "base/ready/ready.h"
#include "base/conf/unitconf.h"
#include "cluster/pacemaker/state.h"

#define READY_LIMIT_MS 30000 /* of one part; then it is killed */

/* What the parts judge, and what they find out beside their verdicts. Shared with the children. */
struct ready_site {
	char self[VT_HOST_NAME_MAX + 1];
	const char *host_conf;
	unsigned units;
	struct vt_unitconf unit[VT_UNITS_MAX];
	/* What the cluster's part finds out about each VM's resource, for the host's part. */
	struct ready_resource {
		char config[VT_PATH_MAX]; /* the definition that it names; "": the default */
		bool disabled;		  /* the VM will not come, and needs no memory */
		/* Whether Pacemaker may move the VM live. */
		bool migrates;
		long move_s, shutdown_s; /* the time limits: see struct vt_move_time */
	} resource[VT_UNITS_MAX];
	/* The other host's last answer on each running VM's needs, with their hash. */
	struct ready_answer {
		uint64_t needs;
		char obstacle[sizeof((struct vt_ready_live *)0)->obstacle];
	} answer[VT_UNITS_MAX];
	unsigned first_asked; /* another unit each time, in case there is no time for all */
	/* The last forecast, and the hash of what it was made from; 0: there is none. */
	struct pacemaker_state then;
	uint64_t then_signature;
};

/*
 * Checks whether this host could run each unit's VM, and fills in out, which has an entry for each
 * unit. Returns true, or false with the reason in fail (-EHOSTDOWN) if libvirt does not answer.
 */
bool ready_judge_host(struct ready_site *site, struct vt_ready *out, struct vt_fail *fail);
/*
 * Checks fencing, quorum and placement for each unit, and fills in out, which has an entry for each
 * unit, and site->resource. Returns true, or false with the reason in fail if it could not find
 * out: -EHOSTDOWN if Pacemaker does not run, -ETIMEDOUT if it answers too late.
 */
bool ready_judge_cluster(struct ready_site *site, struct vt_ready *out, struct vt_fail *fail);

#endif
