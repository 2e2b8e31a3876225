/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writing to a repository. The caller sees to it that no other process of the pair does so at the
 * same time, because the locks that the pair has left there are taken for stale. Functions return
 * 0, or negative errno with fail: -ENOSPC if it is full, and -EUCLEAN if it is damaged.
 */
#ifndef VMTWIN_BACKUP_REPOSITORY_SAVE_H
#define VMTWIN_BACKUP_REPOSITORY_SAVE_H

#include "backup/repository/repository.h"
#include "base/report/outcome.h"

/* ---- write.c ---- */

/* Makes an encrypted repository, and a password if there is none. */
int backup_init(const struct backup_repository *r, struct vt_fail *fail);
/* After the last writer's call: makes the engine's cache durable. */
void backup_settle(void);

/* ---- save.c ---- */

struct backup_save {
	struct backup_repository *repository;
	struct backup_point point; /* the caller sets unit, uuid and moment */
	bool damaged;		   /* the repository may lack data that its points name */
	bool reads_back;	   /* the point stays only if all of it can be read */
	/* Is called when the engine has read the files. Only if it returns 0 is there a point. */
	int (*confirm)(void *ctx, struct vt_fail *fail);
	void *ctx;
	uint64_t read_bytes; /* so many the engine will read; set by backup_save() */
};

/* Saves the directory, which has BACKUP_FILES and BACKUP_UNIT_FILE. */
int backup_save(struct backup_save *s, const char *directory, struct vt_fail *fail);

/* ---- prune.c ---- */

int backup_delete(const struct backup_repository *r, const struct backup_point *point,
		  struct vt_fail *fail);
/* What this pair's failed backups of the unit, or (NULL) of any unit, have left. */
int backup_delete_incomplete(const struct backup_repository *r, const char *unit,
			     struct vt_fail *fail);
/* The next three may be called. */
bool backup_prunes(const struct backup_conf *conf);
/* Deletes those of this pair's points of the unit that are incomplete or not to be kept. */
int backup_prune(const struct backup_repository *r, const char *unit, struct vt_fail *fail);
/* Frees the space of all points that were deleted. */
int backup_compact(const struct backup_repository *r, struct vt_fail *fail);
/* Both, for several units in a repository that is full. */
int backup_make_room(struct backup_repository *r, char *const *units, int count,
		     struct vt_fail *fail);

/* ---- share.c: how much is read back in a night. Pure ---- */

#define BACKUP_SHARES 30

/* All of it is read each time. */
bool backup_is_small(const struct backup_points *points);
/* borg measures a share in seconds. done: the shares that this round has had. */
uint32_t backup_share_s(const struct backup_points *points, unsigned done);
/* True on one day in BACKUP_SHARES, which depends on the unit. */
bool backup_is_day_of(const char *unit, time_t now);

/* ---- read_back.c. `state` is the last VT_READ_BACK, or zeros; a success changes it ---- */

/* Reads the next share of the repository, or all of it. Damage is a result, and no failure. It
 * stays where it is. */
int backup_read_back(struct backup_repository *r, struct vt_outcome *state, bool all,
		     struct vt_fail *fail);
/* Marks the points that still lack data, without reading the data. */
int backup_assess(struct backup_repository *r, struct vt_outcome *state, struct vt_fail *fail);
/* Reads and decrypts all of one point. */
int backup_read_point(const struct backup_repository *r, const struct backup_point *point,
		      struct vt_fail *fail);

#endif
