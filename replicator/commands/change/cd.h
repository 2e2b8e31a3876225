/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The medium in a VM's first CD drive. An image that only one host has is copied into the unit, so
 * that the VM keeps it in a move or a takeover. file->path is an absolute path, or "" for no
 * medium. The functions return an exit code, and have printed the error.
 */
#ifndef VMTWIN_COMMANDS_CHANGE_CD_H
#define VMTWIN_COMMANDS_CHANGE_CD_H

#include "commands/change/fetch.h"
#include "commands/run/disks/disks.h"

/* Finds the file, and what would prevent the change. */
enum exit_code cd_check(struct disks *d, struct fetch *file);
/* Changes the medium, and sets the copies aside that no drive has any more. */
enum exit_code cd_change(struct disks *d, const struct fetch *file);

#endif
