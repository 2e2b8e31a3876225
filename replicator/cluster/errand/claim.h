/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Commands that contradict each other exclude each other, on both hosts. A claim is the membership
 * of a CPG group whose name says what is claimed, and by whom. So it ends with its process and that
 * one's forks, however they end. Commands of release 0.2.0 and before claim nothing.
 *
 * A step that outlives a killed command marks its unit in the same way. It refuses nobody, but the
 * next command waits for it.
 */
#ifndef VMTWIN_CLUSTER_ERRAND_CLAIM_H
#define VMTWIN_CLUSTER_ERRAND_CLAIM_H

#include "cluster/errand/group.h"

#define CLAIM_NAME_MAX 128 /* corosync's limit */
#define CLAIM_NO_UNIT "."  /* contradicts only a claim of all units */

/* Claims a unit, or ("") all, until errand_group_leave(). holder: the command's name, a blank, and
 * more for those who are refused. 0, also if corosync does not run; or negative errno with fail. */
int claim_take(struct errand_group *claim, const char *unit, const char *holder,
	       struct vt_fail *fail);

/* Marks the unit until errand_group_leave(), or the end of this process. */
void claim_mark_step(struct errand_group *step, const char *unit, const char *what);

/* The pair's turn to write to its repository. It keeps no other command waiting. As claim_take().
 */
int claim_take_backup(struct errand_group *claim, const char *holder, struct vt_fail *fail);
/* It is certain that this holder has that turn still. */
bool claim_has_backup(const char *holder);

enum claim_kind { CLAIM_OF_COMMAND, CLAIM_OF_STEP, CLAIM_OF_BACKUP };
/* 1: one of that kind contradicts a claim of the unit, and holder says which. 0: none does. Or
 * negative errno. */
int claim_find(enum claim_kind kind, const char *unit, char holder[CLAIM_NAME_MAX]);
/* That command claims the unit. */
bool claim_is_by(const char *command, const char *unit);

/* The pure part. number tells equal claims apart. */
void claim_name(char out[CLAIM_NAME_MAX], enum claim_kind kind, const char *unit, uint32_t number,
		const char *holder);
/* The holder, if the group is of that kind and contradicts a claim of the unit; else NULL. */
const char *claim_rival(const char *group, enum claim_kind kind, const char *unit);

#endif
