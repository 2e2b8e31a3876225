/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The drills of this host, as others see and end them. Nothing here asks libvirt, enters a mount or
 * waits for a process, so a takeover can call it.
 */
#ifndef VMTWIN_BACKUP_DRILL_END_H
#define VMTWIN_BACKUP_DRILL_END_H

#include <stdbool.h>
#include <sys/types.h>

#include "base/conf/unitconf.h"
#include "base/paths.h"

#define DRILL_NAME (sizeof VT_DRILL_PREFIX + VT_UNIT_NAME_MAX)
#define DRILL_WHY 256

/* The name of its domain. */
const char *drill_name(const char *unit, char out[DRILL_NAME]);
/* Its QEMU; 0: there is none. */
pid_t drill_qemu(const char *unit);
void drill_kill(const char *unit);
/* What the guests of all drills occupy. */
uint64_t drill_memory_kib(void);

/* Tells the drill why it ends, and kills its guest. False: the unit has no drill here. */
bool drill_end(const char *unit, const char *why);
void drill_end_all(const char *why);
/* It changes with each drill_end_all(), also if no drill ran just then. */
uint64_t drill_ends_stamp(void);
/* That VM is about to run on this host. */
void drill_give_way(const char *domain);

/* For the drill itself. */
bool drill_is_ended(const char *unit, char why[DRILL_WHY]);
void drill_forget_end(const char *unit);

#endif
