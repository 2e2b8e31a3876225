/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The points in a borg or restic repository. Reading needs root and backup.conf, but no unit and no
 * cluster. It takes no lock, so neither a running backup nor one that died keeps it waiting. An
 * engine that hangs is given up, and none outlives this process.
 *
 * Functions that return int return 0, or negative errno with fail.
 */
#ifndef VMTWIN_BACKUP_REPOSITORY_REPOSITORY_H
#define VMTWIN_BACKUP_REPOSITORY_REPOSITORY_H

#include <sys/types.h>

#include "backup/repository/conf.h"
#include "base/version.h"

/* docs/internals/DISK-FORMAT.md describes a point. It holds these two, and nothing else. */
#define BACKUP_FORMAT 2
#define BACKUP_FILES "files"	     /* the unit's directory, as the view showed it */
#define BACKUP_UNIT_FILE "unit.conf" /* the unit's file on the host that made the point */

#define BACKUP_SITE_TEXT 9
#define BACKUP_NAME_TEXT 128
#define BACKUP_UUID_TEXT 37
#define BACKUP_GUIDE VT_GUIDE "BACKUP.md"

struct backup_point {
	char name[BACKUP_NAME_TEXT]; /* for people: vmtwin-SITE-UNIT-20260131T010000Z */
	char id[BACKUP_NAME_TEXT];   /* for the engine */
	char unit[VT_UNIT_NAME_MAX + 1];
	char site[BACKUP_SITE_TEXT]; /* tells pairs apart that share a repository */
	bool own;		     /* this pair made it. On a new pair no point is */
	bool good;
	bool damaged;		     /* as far as a check of this process has found */
	char uuid[BACKUP_UUID_TEXT]; /* of the VM; "": not known */
	unsigned long format;
	time_t moment;
	uint64_t data_bytes; /* that its files had allocated */
};

struct backup_points {
	struct backup_point *point; /* to be freed */
	size_t count;
};

/* Whose points are wanted. */
struct backup_vm {
	const char *unit;
	char uuid[BACKUP_UUID_TEXT]; /* finds those from before a rename; "": not known */
};

/* With the UUID that the unit has on this host. */
struct backup_vm backup_vm_of(const char *unit);
bool backup_is_of(const struct backup_point *point, const struct backup_vm *vm);
/* Its VM has no later point that is good and undamaged. */
bool backup_is_last_hope(const struct backup_points *points, const struct backup_point *point);
/*
 * Pure: the good point that a person means. wish is the name of any point, or the time at the end
 * of one of this VM. Without one (NULL) it is this pair's newest point, or else the newest if all
 * are of one other pair. One from the future is taken only if there is no other. NULL with fail.
 */
const struct backup_point *backup_pick(const struct backup_points *points,
				       const struct backup_vm *vm, const char *wish, time_t now,
				       struct vt_fail *fail);

/* What to do about a secret of libvirt that the domain needs. uuid: "" if it is not known. */
const char *backup_secret_warning(const char *domain, const char *secret, const char *uuid,
				  char out[BACKUP_TEXT]);

/* Is called about once a second while an engine works. To stop it, return negative errno with
 * fail. */
struct backup_tick {
	int (*look)(void *ctx, struct vt_fail *fail);
	void *ctx;
};

/* Archives that vmtwin has not made. */
struct backup_strangers {
	size_t count;
	char first[BACKUP_NAME_TEXT];
};

struct backup_repository {
	struct backup_conf conf;
	const struct backup_tick *tick; /* may be NULL */
	/* Set by backup_list(), which precedes all other calls: */
	struct backup_points points; /* of all units and pairs, good or not, the oldest first */
	bool unopened; /* some archive is damaged, so their notes and tags are not known */
	bool old_tags; /* borg before 1.2.5 has renamed some, and this borg objects to them */
	/* Set by a reading: */
	struct backup_findings *findings; /* private */
	struct backup_strangers damaged_strangers;
};

int backup_list(struct backup_repository *r, struct vt_fail *fail);
/* Renews the list faster, but may leave out sizes, UUIDs and formats. */
int backup_list_names(struct backup_repository *r, struct vt_fail *fail);
/* backup_list() and backup_pick(). It prints a line if a point from the future is left out. Nothing
 * has to be freed. */
int backup_find(struct backup_repository *r, const char *unit, const char *wish,
		struct backup_point *point, struct vt_fail *fail);
/* This host reaches the repository and can mount a point. It ends within BACKUP_PROBE_S. */
#define BACKUP_PROBE_S 30
int backup_probe(struct backup_repository *r, struct vt_fail *fail);

/* Writes the point into an empty directory, sparse, with owners and modes. Nothing is flushed, and
 * a failure leaves a part of it there. */
int backup_fetch(const struct backup_repository *r, const struct backup_point *point,
		 const char *directory, struct vt_fail *fail);

struct backup_mount {
	char directory[VT_PATH_MAX + BACKUP_NAME_TEXT]; /* has BACKUP_FILES and BACKUP_UNIT_FILE */
	/* private */
	char at[VT_PATH_MAX];
	pid_t pid;
};
/* Shows the point read-only, in or below the directory `at`, which is made and later removed. If it
 * is for_all, every user who can reach `at` may read all of it, so guard its parent. */
int backup_mount(struct backup_mount *mount, const struct backup_repository *r,
		 const struct backup_point *point, const char *at, bool for_all,
		 struct vt_fail *fail);
void backup_unmount(struct backup_mount *mount);

#endif
