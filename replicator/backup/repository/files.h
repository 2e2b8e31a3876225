/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The files of a repository that this host can reach by a path: borg's segments, data/DIR/NUMBER,
 * and restic's packs, data/XX/SUM. Functions that return int return 0 or a negative errno.
 */
#ifndef VMTWIN_BACKUP_REPOSITORY_FILES_H
#define VMTWIN_BACKUP_REPOSITORY_FILES_H

#include "backup/repository/internal.h"

#define FILES_PATH_MAX (BACKUP_TEXT + 600)
#define FILES_SUM_TEXT (RESTIC_ID_BYTES + 1)

/* Reads the file from its disk, not from the cache, and gives its SHA-256 in hexadecimal. */
int files_sum(const char *path, char sum[FILES_SUM_TEXT]);
/* Makes a folder that only root can enter, and the one above it. */
int files_make_folder(const char *path);

void files_pack_path(const char *repository, const char *id, char path[FILES_PATH_MAX]);
/* Moves these packs into the folder. */
int files_move_packs(const char *repository, const struct said_ids *packs, const char *folder);

/* Returns false if there is no segment with this number. */
bool files_find_segment(const char *repository, unsigned long number, char path[FILES_PATH_MAX]);
/* Returns true if the index is newer than all commits. borg would go back to an older commit
 * without a word, and then overwrite the segments after it. */
bool files_lack_last_commit(const char *repository);
/* Gives each segment a second name in the folder, which it makes. If the file system has no hard
 * links, it copies the bad segments instead. */
int files_keep_segments(const char *repository, const struct said_ids *bad, const char *folder);
/* Removes those from the folder that the repository still has, and the folder if it is empty. */
void files_drop_unchanged(const char *repository, const char *folder);

#endif
