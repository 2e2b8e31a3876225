/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The roll names the points that this pair has seen in a restic repository, and has not deleted.
 * restic takes a snapshot whose file is absent for a deleted one, and frees its data. So nothing is
 * freed while a point of the roll is missing. Only the host that has the turn changes its roll, and
 * the newer of the two counts (docs/internals/DISK-FORMAT.md). Frequent points are not in it.
 */
#ifndef VMTWIN_BACKUP_REPOSITORY_ROLL_H
#define VMTWIN_BACKUP_REPOSITORY_ROLL_H

#include "backup/repository/repository.h"

/* Returns this host's roll as a text, which may be "". The caller frees it with g_free(). */
char *backup_roll_text(void);
/* Makes the other host's roll this host's, if it is newer. Returns 0, or a negative errno. */
int backup_roll_merge(const char *text);

/*
 * Compares the roll with r->points, and adds the new ones. Returns 0 if no point is missing.
 * Otherwise it returns -ENOENT, or another negative errno, with a message in fail.
 */
int backup_roll_call(const struct backup_repository *r, struct vt_fail *fail);
/* Removes the name, or with NULL all names. Returns 0, or a negative errno with fail. */
int backup_roll_strike(const struct backup_repository *r, const char *name, struct vt_fail *fail);

#endif
