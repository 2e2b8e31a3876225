/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Shared by the files of the resource agent ocf:vmtwin:mirror: its context, and requests to
 * vmtwind.
 */
#ifndef VMTWIN_RA_MIRROR_MIRROR_H
#define VMTWIN_RA_MIRROR_MIRROR_H

#include "base/data/kv.h"
#include "ra/ocf/ocf.h"

/* Shares of the action's time limit, in percent. */
#define ASK_SHARE 85  /* the deadline for an answer */
#define WORK_SHARE 80 /* the deadline that is passed to vmtwind */
#define TURN_SHARE 45 /* the deadline for vmtwind if the worker can be asked instead */

#define AGAIN_PAUSE_MS 500

struct mirror {
	const struct ocf_run *run;
	const char *unit;
	struct vt_unitconf conf;
	bool have_conf;
};

/*
 * Fills m from the parameter "unit" and the unit's file. A file that cannot be loaded is an error
 * only if need_conf is set. Returns OCF_SUCCESS, or an error code after printing the exit reason.
 */
enum ocf_code mirror_init(struct mirror *m, const struct ocf_run *run, bool need_conf);
/*
 * Sends cmd for the unit to vmtwind, and waits for the reply until `share` percent of the time
 * limit have passed. Returns 0, or else the transport's negative errno or the reply's rc, with the
 * text in fail.
 */
int mirror_ask(const struct mirror *m, const char *cmd, unsigned share, struct vt_kv *reply,
	       struct vt_fail *fail);
/* Prints "can't ACTION unit UNIT" and fail's text as the exit reason. Returns code. */
enum ocf_code mirror_fail(const struct mirror *m, enum ocf_code code, const struct vt_fail *fail);
/*
 * Returns 1 if vmtwin's file system is mounted at the unit's directory, 0 if it is not or the
 * directory is unknown, or a negative errno.
 */
int mirror_mounted(const struct mirror *m);

/*
 * Stops the unit's VM if it may migrate, still runs here and is not being moved, and waits for that
 * until `share` percent of the time limit. Call it before a demotion or stop: Pacemaker may not
 * have stopped such a VM, because it has not noticed yet what a failure or a move means for it.
 */
void mirror_end_vm(const struct mirror *m, unsigned share);

/* Runs the action monitor. Returns the OCF code for the mirror's state on this host. */
enum ocf_code mirror_monitor(struct ocf_run *run);
/*
 * Runs the action stop: through vmtwind, else through the worker, else by force. Returns
 * OCF_SUCCESS if nothing of the unit is left, or an error code after printing the exit reason.
 */
enum ocf_code mirror_stop(struct ocf_run *run);

#endif
