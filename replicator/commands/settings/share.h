/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Has the two hosts compare their settings (files.h), and take each other's changes. */
#ifndef VMTWIN_COMMANDS_SETTINGS_SHARE_H
#define VMTWIN_COMMANDS_SETTINGS_SHARE_H

#include "commands/job/job.h"
#include "commands/settings/files.h"

/* Returns 0, also if there is a conflict, or a negative errno with the reason in fail. */
int share_now(struct job *job, struct vt_fail *fail);
/*
 * Fetches the other host's changes, if it answers. Returns EX_FAILED, after printing why, if one
 * of the files is in conflict. `files` has a bit for each.
 */
enum exit_code share_before_change(struct job *job, unsigned files);
/* Returns true if the other host had this one's version of the files at the last exchange. */
bool share_is_settled(unsigned files);
enum share_result { SHARE_DONE, SHARE_LATER, SHARE_REFUSED };
/* Gives the other host a change of the files, and prints the result. */
enum share_result share_after_change(struct job *job, unsigned files);
/* Prints what the hosts disagree on, and how to decide. */
void share_print_conflict(FILE *out, struct job *job, enum settings_file file);

#endif
