/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The points in a borg or restic repository. Reading needs root and backup.conf, but no unit and no
 * cluster. It takes no lock, so neither a running backup nor one that died keeps it waiting. An
 * engine that hangs is given up, and none outlives this process.
 *
 * Functions that return int return 0, or negative errno with fail.
 */
#ifndef VMTWIN_BACKUP_REPOSITORY_H
#define VMTWIN_BACKUP_REPOSITORY_H

#include <sys/types.h>

#include "backup/conf.h"

/* A point holds these two, and nothing else. */
#define BACKUP_FILES "files"	     /* the unit's directory, as the view showed it */
#define BACKUP_UNIT_FILE "unit.conf" /* the unit's file on the host that made the point */

#define BACKUP_SITE_TEXT 9
#define BACKUP_NAME_TEXT 128

struct backup_point {
	char name[BACKUP_NAME_TEXT]; /* for people: vmtwin-SITE-UNIT-20260131T010000Z */
	char id[BACKUP_NAME_TEXT];   /* for the engine */
	char unit[VT_UNIT_NAME_MAX + 1];
	char site[BACKUP_SITE_TEXT]; /* tells pairs apart that share a repository */
	bool own;		     /* this pair made it. On a new pair no point is */
	bool good;
	time_t moment;
	uint64_t data_bytes; /* that its files had allocated */
};

struct backup_points {
	struct backup_point *point; /* to be freed */
	size_t count;
};

/* The good points of that unit or (NULL) of all units, of all sites, the oldest first. */
int backup_list(const struct backup_conf *conf, const char *unit, struct backup_points *points,
		struct vt_fail *fail);
/*
 * Pure: the point that a person means, of one unit's points. wish is a point's name, or the time at
 * its end. Without one (NULL) it is this pair's newest point, or else the newest if all are of one
 * other pair. NULL with fail.
 */
const struct backup_point *backup_pick(const struct backup_points *points, const char *unit,
				       const char *wish, struct vt_fail *fail);

/* Is called about once a second while an engine works. To stop it, return negative errno with
 * fail. */
struct backup_watch {
	int (*look)(void *ctx, struct vt_fail *fail);
	void *ctx;
};

/* backup_list() with the incomplete points. */
int backup_list_all(const struct backup_conf *conf, const char *unit,
		    const struct backup_watch *watch, struct backup_points *points,
		    struct vt_fail *fail);

/* Writes the point into an empty directory, sparse, with owners and modes. Nothing is flushed, and
 * a failure leaves a part of it there. watch may be NULL. */
int backup_fetch(const struct backup_conf *conf, const struct backup_point *point,
		 const char *directory, const struct backup_watch *watch, struct vt_fail *fail);

struct backup_mount {
	char directory[VT_PATH_MAX + BACKUP_NAME_TEXT]; /* has BACKUP_FILES and BACKUP_UNIT_FILE */
	/* private */
	char at[VT_PATH_MAX];
	pid_t pid;
};
/* Shows the point read-only, in or below the directory `at`, which is made and later removed. If it
 * is for_all, every user who can reach `at` may read all of it, so guard its parent. */
int backup_mount(struct backup_mount *mount, const struct backup_conf *conf,
		 const struct backup_point *point, const char *at, bool for_all,
		 struct vt_fail *fail);
void backup_unmount(struct backup_mount *mount);

#endif
