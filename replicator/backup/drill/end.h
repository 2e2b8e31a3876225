/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Lets other processes find and end the drills on this host. Nothing here calls libvirt, enters a
 * mount or waits for a process, so it is safe to use during a takeover.
 */
#ifndef VMTWIN_BACKUP_DRILL_END_H
#define VMTWIN_BACKUP_DRILL_END_H

#include <stdbool.h>
#include <sys/types.h>

#include "base/conf/unitconf.h"
#include "base/paths.h"

#define DRILL_NAME (sizeof VT_DRILL_PREFIX + VT_UNIT_NAME_MAX)
#define DRILL_WHY 256

/* Writes the name of the libvirt domain of the unit's drill to `out`, and returns `out`. */
const char *drill_name(const char *unit, char out[DRILL_NAME]);
/* Returns the process id of the QEMU of the unit's drill, or 0 if none is running. */
pid_t drill_qemu(const char *unit);
/* Sends SIGKILL to the QEMU of the unit's drill, if there is one. It does not wait. */
void drill_kill(const char *unit);
/* Returns the anonymous memory that the guests of all drills on this host occupy, in KiB. */
uint64_t drill_memory_kib(void);

/*
 * Ends the unit's drill: records `why` for it to report, and kills its guest. Returns true if the
 * unit had a drill running on this host.
 */
bool drill_end(const char *unit, const char *why);
/* Ends every drill on this host, and records `why` as the reason. */
void drill_end_all(const char *why);
/* Returns an opaque value that changes with each drill_end_all(), even if no drill was running. */
uint64_t drill_ends_stamp(void);
/* Ends every drill on this host, because the VM named `domain` is about to run here. */
void drill_give_way(const char *domain);

/*
 * Returns true if drill_end() has asked the unit's drill to end, and copies the reason to `why`,
 * which is "" otherwise. The drill itself calls this.
 */
bool drill_end_is_requested(const char *unit, char why[DRILL_WHY]);
/* Removes the request that drill_end() has recorded, so that it does not end the next drill. */
void drill_forget_end(const char *unit);

#endif
