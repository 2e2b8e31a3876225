/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether both hosts could run a VM after a change of its definition. */
#ifndef VMTWIN_COMMANDS_CHANGE_CARRY_H
#define VMTWIN_COMMANDS_CHANGE_CARRY_H

#include "commands/run/disks/disks.h"

/*
 * Compares the definition xml with `before`, so that a fault which the VM has already prevents no
 * change. A host that is away is not asked. Returns an exit code, and has printed the obstacles.
 */
enum exit_code carry_check(struct disks *d, const char *before, const char *xml);

#endif
