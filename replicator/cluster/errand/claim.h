/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Commands that contradict each other exclude each other, on both hosts. A hold is the membership
 * of a CPG group whose name says what is held, and by whom. So it ends with its process and that
 * one's forks, however they end. Commands of release 0.2.0 and before hold nothing.
 *
 * A step that outlives a killed command marks its unit in the same way. It refuses nobody, but the
 * next command waits for it.
 */
#ifndef VMTWIN_CLUSTER_ERRAND_CLAIM_H
#define VMTWIN_CLUSTER_ERRAND_CLAIM_H

#include "cluster/errand/group.h"

#define HOLD_NAME_MAX 128 /* corosync's limit */
#define HOLD_NO_UNIT "."  /* contradicts only a hold of all units */

/* Holds a unit, or ("") all, until errand_group_leave(). holder: for those who are refused. 0, also
 * if corosync does not run; or negative errno with fail. */
int hold_take(struct errand_group *hold, const char *unit, const char *holder,
	      struct vt_fail *fail);

/* Marks the unit until errand_group_leave(), or the end of this process. */
void hold_mark_step(struct errand_group *step, const char *unit, const char *what);

/* The pair's turn to write to its repository. It keeps no other command waiting. As hold_take(). */
int hold_take_backup(struct errand_group *hold, const char *holder, struct vt_fail *fail);
/* It is certain that this holder has that turn still. */
bool hold_has_backup(const char *holder);

enum hold_kind { HOLD_OF_COMMAND, HOLD_OF_STEP, HOLD_OF_BACKUP };
/* 1: one of that kind contradicts a hold of the unit, and holder says which. 0: none does. Or
 * negative errno. */
int hold_find(enum hold_kind kind, const char *unit, char holder[HOLD_NAME_MAX]);

/* The pure part. number tells equal holds apart. */
void hold_name(char out[HOLD_NAME_MAX], enum hold_kind kind, const char *unit, uint32_t number,
	       const char *holder);
/* The holder, if the group is of that kind and contradicts a hold of the unit; else NULL. */
const char *hold_rival(const char *group, enum hold_kind kind, const char *unit);

#endif
