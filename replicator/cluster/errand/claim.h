/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Claims: cluster-wide locks that keep conflicting commands from running at the same time. A claim
 * is the membership of a CPG group whose name says what is claimed, and by whom. It is therefore
 * released when its process and that process's forks have exited, however they exit.
 *
 * A step that can outlive a killed command marks its unit in the same way. Such a mark refuses
 * nobody, but the next command waits for it.
 */
#ifndef VMTWIN_CLUSTER_ERRAND_CLAIM_H
#define VMTWIN_CLUSTER_ERRAND_CLAIM_H

#include "base/job/report.h"
#include "cluster/errand/group.h"

#define CLAIM_NAME_MAX 128 /* corosync's limit */
#define CLAIM_NO_UNIT "."  /* as a unit: conflicts only with a claim of all units */

/*
 * Claims a unit, or all units if unit is "", until errand_group_leave(claim). holder is the
 * command's name, a blank, and details to show to commands that are refused. Returns 0, also if
 * corosync is not running. Otherwise fills in fail and returns -EBUSY if a conflicting claim
 * exists, or -ETIMEDOUT.
 */
int claim_take(struct errand_group *claim, const char *unit, const char *holder,
	       struct vt_fail *fail);

/*
 * Marks the unit as being worked on by the step `what`, until errand_group_leave(step) or the end
 * of this process. A failure to set the mark is ignored.
 */
void claim_mark_step(struct errand_group *step, const char *unit, const char *what);

/*
 * Claims the pair's exclusive right to write to its backup repository. This blocks only other
 * backup claims. holder, the release and the result are as for claim_take().
 */
int claim_take_backup(struct errand_group *claim, const char *holder, struct vt_fail *fail);
/*
 * Claims the right to make a frequent backup of the unit, beside those of others. With the unit ""
 * it keeps all frequent backups away. holder, the release and the result are as for claim_take().
 */
int claim_take_frequent(struct errand_group *claim, const char *unit, const char *holder,
			struct vt_fail *fail);
/* Marks `what` as waiting for the frequent backups to end, so that no new one begins. */
void claim_mark_waiter(struct errand_group *waiter, const char *what);
/* Marks the repository as being read by the job `what`, in the same way as a step marks its unit.
 */
void claim_mark_reader(struct errand_group *reader, const char *what);

enum claim_kind {
	CLAIM_OF_COMMAND,
	CLAIM_OF_STEP,
	CLAIM_OF_BACKUP,
	CLAIM_OF_FREQUENT,
	CLAIM_OF_WAITER,
	CLAIM_OF_READER
};
/* Returns true if this holder certainly still has a claim of that kind; false also on errors. */
bool claim_is_held(enum claim_kind kind, const char *holder);
/* Returns true if another holder has a claim of that kind, or if that is not known. */
bool claim_has_company(enum claim_kind kind, const char *holder);
/*
 * Looks for a claim of the given kind that conflicts with a claim of the unit. Returns 1 and copies
 * its holder to `holder` if there is one, 0 if there is none, or a negative errno.
 */
int claim_find(enum claim_kind kind, const char *unit, char holder[CLAIM_NAME_MAX]);
/* Returns true if a job of that kind, or the step that has its phase, holds a claim on the unit. */
bool claim_is_of_job(const struct vt_job *job, const char *unit);

/*
 * Writes the name of a claim's CPG group to out. number distinguishes claims that are otherwise
 * equal. Does no I/O.
 */
void claim_name(char out[CLAIM_NAME_MAX], enum claim_kind kind, const char *unit, uint32_t number,
		const char *holder);
/*
 * Returns the holder, as a pointer into the name `group`, if that group is a claim of the given
 * kind that conflicts with a claim of the unit. Otherwise returns NULL. Does no I/O.
 */
const char *claim_conflicting_holder(const char *group, enum claim_kind kind, const char *unit);

#endif
