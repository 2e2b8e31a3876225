/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Direct access to the files of a repository that this host can reach by a path: borg's segments,
 * data/DIR/NUMBER, and restic's packs, data/XX/SUM.
 */
#ifndef VMTWIN_BACKUP_REPOSITORY_FILES_H
#define VMTWIN_BACKUP_REPOSITORY_FILES_H

#include "backup/repository/internal.h"
#include "backup/repository/save.h"

#define FILES_PATH_MAX (BACKUP_TEXT + 600)
#define FILES_SUM_TEXT (RESTIC_ID_BYTES + 1)

/*
 * Reads the file from its disk, not from the cache, and writes its SHA-256 to `sum` in hexadecimal.
 * Returns 0, or a negative errno.
 */
int files_sum(const char *path, char sum[FILES_SUM_TEXT]);
/* Returns true if this errno of a read means that the disk or its file system is damaged. */
bool files_is_disk_error(int error);
/*
 * Writes the path of a new folder below parent/kind to `path`. Each repair has a folder of its own,
 * so it replaces nothing that an earlier one has kept.
 */
void files_name_kept(const char *parent, const char *kind, char path[BACKUP_KEPT_TEXT]);
/*
 * Creates a folder that only root can enter, and its parent if that is missing. Returns 0, or a
 * negative errno, also if the folder exists.
 */
int files_make_folder(const char *path);

/* Writes the path of restic's pack `id` in this repository to `path`. */
void files_pack_path(const char *repository, const char *id, char path[FILES_PATH_MAX]);
/* Moves these packs from the repository into `folder`. Returns 0, or the first negative errno. */
int files_move_packs(const char *repository, const struct object_ids *packs, const char *folder);

/*
 * Finds borg's segment with this number and writes its path to `path`. Returns false if there is no
 * such segment.
 */
bool files_find_segment(const char *repository, unsigned long number, char path[FILES_PATH_MAX]);
/*
 * Returns true if the index of this borg repository is newer than all its commits. borg would
 * silently go back to an older commit, and then overwrite the segments after it.
 */
bool files_lack_last_commit(const char *repository);
/*
 * Creates `folder`, and hard-links every segment of the borg repository into it. If the file system
 * has no hard links, it copies only the `bad` segments. Returns 0, or a negative errno.
 */
int files_keep_segments(const char *repository, const struct object_ids *bad, const char *folder);
/*
 * Removes each segment from `folder` that the repository still has with the same size, and then the
 * folder itself if it is empty.
 */
void files_drop_unchanged(const char *repository, const char *folder);

#endif
