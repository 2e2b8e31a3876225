/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef VMTWIN_BACKUP_INTERNAL_H
#define VMTWIN_BACKUP_INTERNAL_H

#include "backup/repository.h"

/* ---- points.c: pure ---- */

/*
 * An engine also keeps what it could read only in part. So a point is made without a mark, and gets
 * one by a second, atomic step: borg's archive loses this prefix, restic's snapshot gets this tag.
 */
#define INCOMPLETE "incomplete-"
#define GOOD_TAG "good"
#define BYTES_NOTE "bytes="
/* Matches the time in a name. No unit has capital letters, so it matches no part of a unit. */
#define ANY_TIME "????????T??????Z"

/* "vmtwin-SITE-UNIT", with which the names of a unit's points begin. */
void backup_series(char out[BACKUP_NAME_TEXT], const char *site, const char *unit);
/* Gives the point its name, from site, unit and moment. */
void backup_name(struct backup_point *point);
/* An engine's list, as JSON. unit: NULL for all. What vmtwin has not made is left out. 0, or
 * negative errno. */
int backup_points_decode(struct backup_points *points, enum backup_engine engine, const char *json,
			 const char *unit, const char *own_site);

/* ---- engine.c ---- */

enum engine_role {
	ENGINE_READS,
	ENGINE_SERVES, /* a mount */
	ENGINE_WRITES,
	ENGINE_UNLOCKS,
};

struct engine_call {
	const struct backup_conf *conf;
	enum engine_role role;
	const char *const *words; /* the engine's arguments; or a whole command, by its full path */
	const char *directory;	  /* NULL: the root */
	const struct backup_point *point; /* of which a site's command is told; may be NULL */
	const struct backup_watch *watch; /* may be NULL. Its result 1 leaves the engine running */
	int output;			  /* 0: it is dropped */
	pid_t pid;			  /* result */
};

/* 0; -EIO: its exit code is not 0; -ETIMEDOUT: it hung; other negative errno. All with fail. */
int engine_run(struct engine_call *call, struct vt_fail *fail);
/* Ends one that was left running. */
void engine_stop(pid_t pid, int signal_number);
/* This pair's name in a repository. "": it has no cluster key. */
void engine_site(char site[BACKUP_SITE_TEXT]);

#endif
