/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin-ready: judges for each unit whether this host could run its VM (base/report/ready.h), with
 * the code of `vmtwin-config check`, and tells vmtwind. It changes nothing.
 *
 *   main.c     what has changed; each part runs in a child, because libvirt or a disk may hang
 *   pace.c     when to judge
 *   host.c     the part that looks at the VM's definition and at this host
 *   moves.c    what that part says of a live move
 *   gather_cluster.c, cluster.c  the part that looks at fencing, quorum, and where Pacemaker would
 *              start the VM
 *   stop.c     whether a command may stop a VM now
 *   trials.c   has libvirt start a copy of each VM now and then
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_JUDGE_H
#define VMTWIN_CRM_CONFIG_SITE_READY_JUDGE_H

#include "base/paths.h"
#include "base/report/ready.h"
#include "base/conf/unitconf.h"
#include "cluster/pacemaker/state.h"

#define RD_LIMIT_MS 30000 /* of one part; then it is killed */

/* What the parts judge, and what they find out beside their verdicts. Shared with the children. */
struct rd_site {
	char self[VT_HOST_NAME_MAX + 1];
	const char *host_conf;
	unsigned units;
	struct vt_unitconf unit[VT_UNITS_MAX];
	/* What the cluster's part finds out about each VM's resource, for the host's part. */
	struct rd_resource {
		char config[VT_PATH_MAX]; /* the definition that it names; "": the default */
		bool disabled;		  /* it will not come, and needs no memory */
		bool migrates;		  /* Pacemaker may move it live, */
		long move_s, shutdown_s;  /* for so long: see struct vt_move_time */
	} resource[VT_UNITS_MAX];
	/* What the other host has last said of each running VM's needs, which have that hash. */
	struct rd_answer {
		uint64_t needs;
		char obstacle[sizeof((struct vt_ready_live *)0)->obstacle];
	} answer[VT_UNITS_MAX];
	unsigned first_asked; /* another unit each time, in case there is no time for all */
	/* The last forecast, and the hash of what it was made from; 0: there is none. */
	struct pacemaker_state then;
	uint64_t then_signature;
};

/* Each part fills a verdict for each unit. False: it could not find out, and fail says why;
 * -EHOSTDOWN: libvirt or Pacemaker does not run; -ETIMEDOUT: it is late. */
bool rd_judge_host(struct rd_site *site, struct vt_ready *out, struct vt_fail *fail);
bool rd_judge_cluster(struct rd_site *site, struct vt_ready *out, struct vt_fail *fail);

#endif
