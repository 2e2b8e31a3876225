/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Creates, prunes and checks the points (backups) in a repository. The caller must make sure that
 * no other process of the pair writes there at the same time, because all locks of the pair are
 * treated as stale. Only backup_save() with restic may run beside others of its kind. Among the
 * errors, -ENOSPC means that the repository is full, and -EUCLEAN that it is damaged.
 */
#ifndef VMTWIN_BACKUP_REPOSITORY_SAVE_H
#define VMTWIN_BACKUP_REPOSITORY_SAVE_H

#include <errno.h>

#include "backup/repository/repository.h"
#include "base/paths.h"
#include "base/marks/outcome.h"

/* The way out of a repository that cannot be repaired. */
#define BACKUP_BEGIN_ANEW                                                                        \
	"Begin a new repository on a sound disk with `vmtwin backup --init --borg ADDRESS`, or " \
	"--restic. For the old backups, see " BACKUP_SECTION_DAMAGE
/* Follows the description of damage that comes and goes. */
#define BACKUP_UNRELIABLE                                                                       \
	", so the fault is probably not on the disk. Check the cables, the disk's adapter and " \
	"the memory of both machines, and then run `vmtwin backup --check`"
/* The size of the path of a folder in which a repair keeps files. */
#define BACKUP_KEPT_TEXT (VT_PATH_MAX + 64)

/* ---- init.c and write.c ---- */

/*
 * Creates an encrypted repository, and a random password if there is no password file. Returns 0,
 * or a negative errno with a message in `fail`.
 */
int backup_init(const struct backup_repository *r, struct vt_fail *fail);
/* Flushes the engine's cache to disk and marks it as intact. Call it after the last write. */
void backup_flush_cache(void);

/* ---- save.c, save_borg.c, save_restic.c ---- */

struct backup_save {
	struct backup_repository *repository;
	struct backup_point point; /* the caller sets its unit, moment and notes */
	const char *source;	   /* a directory that has BACKUP_UNIT_FILE until the end */
	bool damaged;		   /* the repository may lack data that its points name */
	bool unchecked;		   /* the last reading of the repository has failed */
	bool has_secrets;	   /* the directory has BACKUP_SECRETS too */
	bool reads_back;	   /* the point stays only if all of it can be read */
	/* Is called when the engine has read the files. Only if it returns 0 is there a point. */
	int (*confirm)(void *ctx, struct vt_fail *fail);
	/* Returns true if another backup of the pair is being made. */
	bool (*has_company)(void *ctx);
	void *ctx;
};

/*
 * Saves `directory` as a new point, and completes s->point. For borg and restic that is a split
 * (backup/segments/split.h), at the same path each time. Returns 0, or a negative errno with a
 * message in `fail`: -EBADMSG as for backup_read_point().
 */
int backup_save(struct backup_save *s, const char *directory, struct vt_fail *fail);
/*
 * Tags the points as good that only a receipt confirms, for those who use restic by hand. Frequent
 * ones are left as they are. Returns 0, or a negative errno with a message in `fail`.
 */
int backup_tag_confirmed(struct backup_repository *r, struct vt_fail *fail);

/* ---- prune.c ---- */

/*
 * Deletes the point; backup_compact() frees its space. Returns 0, or a negative errno with a
 * message in `fail`.
 */
int backup_delete(const struct backup_repository *r, const struct backup_point *point,
		  struct vt_fail *fail);
/*
 * Deletes the incomplete points and checkpoints that this pair's failed backups of the VM have
 * left, or those of all VMs if `vm` is NULL. Returns 0, or a negative errno with a message in
 * `fail`.
 */
int backup_delete_incomplete(const struct backup_repository *r, const struct backup_vm *vm,
			     struct vt_fail *fail);
/*
 * Returns true if old points are to be pruned: the engine is borg or restic, and `keep` is not
 * "all". Only then may backup_prune() be called, or units be passed to backup_make_room().
 */
bool backup_prunes(const struct backup_conf *conf);
/*
 * Lists the repository again, and deletes this pair's points of the VM that are incomplete, or that
 * `keep` does not retain. Returns 0, or a negative errno with a message in `fail`.
 */
int backup_prune(struct backup_repository *r, const struct backup_vm *vm, struct vt_fail *fail);
/*
 * Frees the space of all deleted points. Returns 0, or a negative errno with a message in `fail`.
 */
int backup_compact(struct backup_repository *r, struct vt_fail *fail);
/*
 * Makes room in a full repository: prunes the points of `count` units, which may be 0, frees the
 * space of all deleted points, and refreshes r->points. Returns 0, or a negative errno with a
 * message in `fail`.
 */
int backup_make_room(struct backup_repository *r, char *const *units, int count,
		     struct vt_fail *fail);

/* ---- share.c: how much is read back in a night. Pure ---- */

#define BACKUP_SHARES 30

/* Returns true if the points hold at most 4 GiB together, so that each check reads everything. */
bool backup_is_small(const struct backup_points *points);
/*
 * Returns for how many seconds borg should read the repository back tonight. `done` is the number
 * of shares that have been read in the current round.
 */
uint32_t backup_share_s(const struct backup_points *points, unsigned done);
/* Returns true on one day out of every BACKUP_SHARES. The unit's name decides which day. */
bool backup_is_day_of(const char *unit, time_t now);

/* ---- read_back.c. `state` is the last VT_READ_BACK, or zeros; a success changes it ---- */

/*
 * Checks the next share of the repository. It checks everything if `all` is true, the repository is
 * small, or the last result was VT_DAMAGE_INSIDE. Damage is recorded in `state` and is not
 * repaired. Returns 0, even if damage was found, or a negative errno with a message in `fail`.
 */
int backup_read_back(struct backup_repository *r, struct vt_outcome *state, bool all,
		     struct vt_fail *fail);
/*
 * Lists the repository again, marks the points that still lack data, without reading the data, and
 * updates `state`. Returns 0, even if some lack data, or a negative errno with a message in `fail`.
 */
int backup_assess(struct backup_repository *r, struct vt_outcome *state, struct vt_fail *fail);

/* ---- fetch.c ---- */

/*
 * Reads and decrypts all of one point, and discards the data. Returns 0, or a negative errno with a
 * message in `fail`: -EUCLEAN if the engine finds damage, or -EBADMSG if it finds none, but a
 * segment is missing or does not have the content of its name.
 */
int backup_read_point(const struct backup_repository *r, const struct backup_point *point,
		      struct vt_fail *fail);
/* Returns true if that result says that the point cannot be restored. */
static inline bool backup_is_spoilt(int result)
{
	return result == -EUCLEAN || result == -EBADMSG;
}

#endif
