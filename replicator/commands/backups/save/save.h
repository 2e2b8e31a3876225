/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The backups themselves. save/internal.h has their steps. */
#ifndef VMTWIN_COMMANDS_BACKUPS_SAVE_SAVE_H
#define VMTWIN_COMMANDS_BACKUPS_SAVE_SAVE_H

#include "commands/backups/state/backup.h"

/*
 * Detaches the job, and passes the gate. Returns false if this process has nothing more to do;
 * *code is then the command's result.
 */
bool backup_enter(struct backup *b, enum exit_code *code);
/* Backs up `unit`, or all units if it is NULL. Returns an exit code. */
enum exit_code backup_save_units(struct backup *b, const char *unit);
/* Runs --hash. Returns an exit code. */
enum exit_code backup_hash_unit(struct backup *b, const char *name);
/*
 * Runs --frequent without a unit: starts that for each unit that is due, until none is due or
 * running. Returns an exit code.
 */
enum exit_code backup_run_frequent(struct backup *b);

#endif
