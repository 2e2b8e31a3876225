/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the parts of ocf:vmtwin:mirror share: one call of the agent, and asking vmtwind. */
#ifndef VMTWIN_RA_MIRROR_MIRROR_H
#define VMTWIN_RA_MIRROR_MIRROR_H

#include "base/data/kv.h"
#include "ra/ocf/ocf.h"

/* Shares of the action's time limit, in percent. */
#define ASK_SHARE 85  /* until then who is asked must have answered */
#define WORK_SHARE 80 /* ... and this is what vmtwind is told */
#define TURN_SHARE 45 /* vmtwind's, where the worker is asked next */

#define AGAIN_PAUSE_MS 500

struct mirror {
	const struct ocf_run *run;
	const char *unit;
	struct vt_unitconf conf;
	bool have_conf;
};

/* The unit's name, and its file if asked for. OCF_SUCCESS, or a code with the reason told. */
enum ocf_code mirror_init(struct mirror *m, const struct ocf_run *run, bool need_conf);
/*
 * One exchange with vmtwind: cmd for the unit, until `share` percent of the time limit. The
 * transport's error or the reply's rc, with the text in fail.
 */
int mirror_ask(const struct mirror *m, const char *cmd, unsigned share, struct vt_kv *reply,
	       struct vt_fail *fail);
/* Tells why the action failed; returns code. */
enum ocf_code mirror_told(const struct mirror *m, enum ocf_code code, const struct vt_fail *fail);
/* 1: a mount of ours is at the unit's directory, 0: none (or the directory is unknown). */
int mirror_mounted(const struct mirror *m);

/* Before a demotion or stop, until `share` percent of the time limit. Pacemaker may not have
 * stopped a VM that can migrate: it has not noticed yet what a failure or a move means for it. */
void mirror_end_vm(const struct mirror *m, unsigned share);

enum ocf_code mirror_monitor(struct ocf_run *run);
enum ocf_code mirror_stop(struct ocf_run *run);

#endif
