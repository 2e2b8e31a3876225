/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Lists, fetches and mounts the points (backups) in a borg or restic repository. Reading needs root
 * and backup.conf, but no unit and no cluster. It takes no lock, so neither a running backup nor
 * one that died keeps it waiting. An engine that hangs is stopped, and none outlives this process.
 */
#ifndef VMTWIN_BACKUP_REPOSITORY_REPOSITORY_H
#define VMTWIN_BACKUP_REPOSITORY_REPOSITORY_H

#include <sys/types.h>

#include "backup/repository/conf.h"
#include "backup/segments/segment.h"
#include "base/version.h"

/* docs/internals/DISK-FORMAT.md describes a point. It holds these, and segments. */
#define BACKUP_FORMAT 3
#define BACKUP_FIRST_SEGMENTED 3      /* the format */
#define BACKUP_FILES SEGMENTS_FILES   /* the unit's directory, as the view showed it */
#define BACKUP_UNIT_FILE "unit.conf"  /* the unit's file on the host that made the point */
#define BACKUP_SECRETS "secrets.json" /* if the VM has any, and the repository is encrypted */

#define BACKUP_SITE_TEXT 9
#define BACKUP_NAME_TEXT 128
#define BACKUP_UUID_TEXT 37
#define BACKUP_SECTION_DAMAGE VT_SECTION("Damage", "guide/BACKUP.md")
#define BACKUP_SECTION_DOUBT VT_SECTION("Doubtful backups", "guide/BACKUP.md")
#define BACKUP_SECTION_OLD_TAGS VT_SECTION("Old tags", "reference/BACKUP-BY-HAND.md")

/* The backups of a VM that are later than `since`, up to `until`, may lack writes. */
struct backup_doubt {
	time_t since, until;
};

struct backup_point {
	char name[BACKUP_NAME_TEXT]; /* for people: vmtwin-SITE-UNIT-20260131T010000Z */
	char id[BACKUP_NAME_TEXT];   /* for the engine */
	char unit[VT_UNIT_NAME_MAX + 1];
	char site[BACKUP_SITE_TEXT]; /* tells pairs apart that share a repository */
	/* This pair has made the backup. On a new pair, this is false for all backups. */
	bool own;
	bool good;
	bool partial;		    /* it lacks a disk or a key of its VM */
	bool frequent;		    /* the key `every` has asked for it */
	bool doubtful;		    /* a later point doubts it */
	struct backup_doubt doubts; /* about earlier points */
	/* Where restic cannot tag a snapshot as good, a second one, its receipt, says that. */
	char confirms[BACKUP_NAME_TEXT]; /* of a receipt: that snapshot's id */
	bool by_receipt;	     /* it is such a snapshot, or the receipt that makes it good */
	bool damaged;		     /* as far as a check of this process has found */
	char uuid[BACKUP_UUID_TEXT]; /* of the VM; "": not known. See backup_identify() */
	bool holds_no_vm;	     /* it has a point's name, but no unit's file */
	bool unopened;		     /* borg cannot open the archive, so none of it can be read */
	bool expired;		     /* set by backup_mark_expired() */
	unsigned long format;
	time_t moment;
	uint64_t data_bytes; /* disk space that its files had allocated */
};

struct backup_points {
	struct backup_point *point; /* to be freed */
	size_t count;
	bool encrypted; /* their repository is */
};

/* Identifies the VM whose points are wanted. */
struct backup_vm {
	const char *unit;
	char uuid[BACKUP_UUID_TEXT]; /* "": not known, as for a deleted VM */
};

/*
 * Returns the identity of the unit's VM, with the UUID from its definition on this host, or "" if
 * that cannot be read. The result points to `unit`, without copying it.
 */
struct backup_vm backup_vm_of(const char *unit);
/*
 * Returns true if the point has the UUID of this VM. Only if one of the two UUIDs is not known does
 * the unit's name decide, which is not enough to delete the point.
 */
bool backup_is_of(const struct backup_point *point, const struct backup_vm *vm);
/*
 * Returns true if the VM of `point` has no later point that is good and undamaged. `point` must be
 * an element of `points`.
 */
bool backup_has_no_good_successor(const struct backup_points *points,
				  const struct backup_point *point);
/*
 * Returns this pair's last point of the VM that is good and undamaged, and not later than `until`,
 * or NULL.
 */
struct backup_point *backup_last_whole(const struct backup_points *points,
				       const struct backup_vm *vm, time_t until);
/* Returns true if the doubt is about the time of this point. */
static inline bool backup_is_doubted(const struct backup_point *point, struct backup_doubt doubt)
{
	return point->moment > doubt.since && point->moment <= doubt.until;
}
/* Returns true if a point of this unit, even an incomplete one, has this second in its name. */
bool backup_has_moment(const struct backup_points *points, const char *unit, time_t moment);
/* Returns the number of good points that have this VM's name, but belong to other VMs. */
size_t backup_count_namesakes(const struct backup_points *points, const struct backup_vm *vm);
/*
 * Selects the good point that a user has asked for. `requested` is the full name of any point, or
 * the time at the end of the name of a point that has this VM's UUID or name. If it is NULL, the
 * choice is this pair's newest point of the VM, or else the newest one if all come from one other
 * pair. A point from the future is taken only if there is no other. The function is pure.
 *
 * Returns a pointer into `points`, or NULL with a message in `fail` if no point matches, several
 * other pairs do, or the point's format is too new.
 */
const struct backup_point *backup_pick(const struct backup_points *points,
				       const struct backup_vm *vm, const char *requested,
				       time_t now, struct vt_fail *fail);

/*
 * A callback that runs about once a second while an engine works. It returns 0 to continue, or a
 * negative errno with a message in `fail` to stop the engine.
 */
struct backup_tick {
	int (*on_tick)(void *ctx, struct vt_fail *fail);
	void *ctx;
};

/* Archives that vmtwin has not made. */
struct backup_foreign_archives {
	size_t count;
	char first[BACKUP_NAME_TEXT];
};

struct backup_repository {
	struct backup_conf conf;
	const struct backup_tick *tick; /* may be NULL */
	/* Lists may come from restic's cache, which is fast, but hides a damaged snapshot. */
	bool is_hurried;
	/* Set by backup_list(), which precedes all other calls: */
	struct backup_points points; /* of all units and pairs, good or not, the oldest first */
	/* A point is damaged. Then borg lists no notes, and restic leaves that point out. */
	bool unopened;
	bool old_tags; /* borg before 1.2.5 has renamed some, and this borg objects to them */
	/* Set by a reading: */
	struct backup_findings *findings; /* private */
	struct backup_foreign_archives damaged_foreign;
	bool unreadable; /* its disk cannot read some file */
};

/*
 * Replaces r->points with the repository's current points, oldest first, and sets r->unopened and
 * r->old_tags. The caller frees the last r->points.point. Returns 0, or a negative errno with a
 * message in `fail`: -ENOTSUP if a site's own command makes the backups.
 */
int backup_list(struct backup_repository *r, struct vt_fail *fail);
/*
 * Refreshes r->points faster than backup_list(), but may leave out the sizes, UUIDs and formats of
 * new points. Returns 0, or a negative errno with a message in `fail`.
 */
int backup_list_names(struct backup_repository *r, struct vt_fail *fail);
/*
 * Completes the UUIDs of those listed points that have a name which this VM has or had. A point of
 * format 1 has its UUID only in the definition that it holds. If that cannot be read, the UUID
 * stays "".
 */
void backup_identify(struct backup_repository *r, const struct backup_vm *vm);
/* For those who choose a backup: the repository learns of a doubt only from the next point. */
void backup_mark_recorded_doubts(struct backup_points *points);
/*
 * Lists the repository, and copies the unit's point that backup_pick() selects for `requested`
 * (NULL for the newest) to *point. Prints a line if another point may have been meant. Nothing has
 * to be freed after a success. Returns 0, or a negative errno with a message in `fail`.
 */
int backup_find(struct backup_repository *r, const char *unit, const char *requested,
		struct backup_point *point, struct vt_fail *fail);
/* How long backup_probe() waits for the repository. */
#define BACKUP_PROBE_S 30
/*
 * Checks that this host reaches the repository within BACKUP_PROBE_S, may write to it if it is
 * local, and has the software to mount a point. For a site's command, it only calls
 * backup_conf_check_host(). Returns 0, or a negative errno with a message in `fail`.
 */
int backup_probe(struct backup_repository *r, struct vt_fail *fail);

/*
 * Extracts the point into an empty directory, as sparse files with their owners and modes. Nothing
 * is flushed. Returns 0, or a negative errno with a message in `fail`; a failure may leave a part
 * of the files there. Segments are checked, and put together.
 */
int backup_fetch(const struct backup_repository *r, const struct backup_point *point,
		 const char *directory, struct vt_fail *fail);

#endif
