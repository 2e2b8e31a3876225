/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Commands that contradict each other exclude each other, on both hosts. A hold is the membership
 * of a CPG group whose name says what is held, and by whom. So it ends with its process and that
 * one's forks, however they end. Commands of release 0.2.0 and before hold nothing.
 */
#ifndef VMTWIN_ERRAND_HOLD_H
#define VMTWIN_ERRAND_HOLD_H

#include "errand/group.h"

#define HOLD_NAME_MAX 128 /* corosync's limit */
#define HOLD_NO_UNIT "."  /* contradicts only a hold of all units */

/* Holds a unit, or ("") all, until errand_group_leave(). holder: for those who are refused. 0, also
 * if corosync does not run; or negative errno with fail. */
int hold_take(struct errand_group *hold, const char *unit, const char *holder,
	      struct vt_fail *fail);

/* The pure part. number tells equal holds apart. */
void hold_name(char out[HOLD_NAME_MAX], const char *unit, uint32_t number, const char *holder);
/* The holder, if the group of that name contradicts a hold of the unit; else NULL. */
const char *hold_rival(const char *group, const char *unit);

#endif
