/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef VMTWIN_BACKUP_REPOSITORY_INTERNAL_H
#define VMTWIN_BACKUP_REPOSITORY_INTERNAL_H

#include "backup/repository/repository.h"

/* ---- points.c: pure ---- */

/* An engine also keeps what it could read only in part. Such a snapshot of restic lacks this tag,
 * and in format 1 such an archive of borg has this prefix. */
#define INCOMPLETE "incomplete-"
#define GOOD_TAG "good"
#define BYTES_NOTE "bytes="
#define FORMAT_NOTE "format="
#define UUID_NOTE "uuid="
#define HEX "0123456789abcdef"
#define RESTIC_ID_BYTES 64
/* Matches the time in a name. No unit has capital letters, so it matches no part of a unit. */
#define ANY_TIME "????????T??????Z"

/* "vmtwin-SITE-UNIT", with which the names of a unit's points begin. */
void backup_series(char out[BACKUP_NAME_TEXT], const char *site, const char *unit);
/* Gives the point its name, from site, unit and moment. */
void backup_name(struct backup_point *point);
/* An engine's list, as JSON. What vmtwin has not made is left out. 0, or
 * negative errno. */
int backup_points_decode(struct backup_points *points, enum backup_engine engine, const char *json,
			 const char *own_site);
/* Returns the length of such a list, whoever has made its entries, or -1. */
long backup_archives_count(enum backup_engine engine, const char *json);

/* ---- said.c: what an engine's messages mean. Pure ---- */

/* Why `what` has failed on `host`, and what helps. -ENOSPC; -EUCLEAN: the repository is damaged;
 * -EKEYREJECTED: see old_tags; -EIO: anything else. */
int said_failure(const struct backup_conf *conf, const char *host, const char *what,
		 const char *said, struct vt_fail *fail);
int said_cannot_mount(const char *host, const char *package, struct vt_fail *fail);
/* Marks the points of which `borg check --info --archives-only` complains. False: no archive of
 * vmtwin lacks anything. */
bool said_damaged_archives(const char *said, struct backup_points *points);
/* Counts the other archives of which it complains. */
void said_damaged_strangers(const char *said, struct backup_strangers *strangers);
/* Marks those that `restic find` names. */
void said_found_snapshots(const char *said, struct backup_points *points);

#define SAID_IDS_MAX 480
struct said_ids {
	char id[SAID_IDS_MAX][RESTIC_ID_BYTES + 1];
	size_t count;
};
/* Adds what `restic check` complains of, each once. */
enum said_kind { SAID_BAD_PACK, SAID_MISSING_PACK, SAID_BAD_TREE };
void said_ids(const char *said, enum said_kind kind, struct said_ids *ids);
/* Adds the entries of which `borg check --repository-only` complains, as "SEGMENT@OFFSET". */
void said_bad_entries(const char *said, struct said_ids *ids);
bool said_has_id(const struct said_ids *ids, const char *id);
/* Returns true if `restic check` could not read the index. */
bool said_bad_index(const char *said);

/* What the last reading has found in the repository's files. */
struct backup_findings {
	struct said_ids bad, missing;
};

/* ---- engine.c ---- */

#define ENGINE_WORDS_MAX (SAID_IDS_MAX + 32)
/* The cache is the writer's, who knows whether a power cut has torn it. */
#define RESTIC_READS "--no-lock", "--no-cache"
/* For work on a whole repository, of which borg's server tells nothing until it is done. */
#define SERVER_WORKS_S (24 * 3600)

enum engine_role {
	ENGINE_READS,
	ENGINE_SERVES, /* a mount */
	ENGINE_WRITES,
	ENGINE_UNLOCKS,
};

struct engine_call {
	const struct backup_repository *repository;
	enum engine_role role;
	const char *const *words; /* the engine's arguments; or a whole command, by its full path */
	const char *directory;	  /* NULL: the root */
	const struct backup_point *point; /* of which a site's command is told; may be NULL */
	/* NULL: the repository's. Its result 1 leaves the engine running. */
	const struct backup_tick *tick;
	const char *variable; /* one more NAME=VALUE; may be NULL */
	uint32_t silent_s;    /* a server may work so much longer than patience_s without a sign */
	/* A pair of sockets, or NULL. It reads the first, and keeps the second open. */
	const int *input;
	/* Where its output and its messages go, if they are wanted: NULL, or to be freed. */
	char **printed, **said;
	pid_t pid;  /* result */
	int errors; /* while it runs: for engine_text() */
};

/* 0; as said_failure(): its exit code is not 0; -ETIMEDOUT: it hung; other negative errno. All with
 * fail. */
int engine_run(struct engine_call *call, struct vt_fail *fail);
/* Appends the ids to the words, and returns these. */
const char *const *engine_with_ids(const char *words[ENGINE_WORDS_MAX], const struct said_ids *ids);
#define WITH_IDS(ids, ...) engine_with_ids((const char *[ENGINE_WORDS_MAX]){__VA_ARGS__}, ids)
/* All of a file that an engine writes, to be freed. NULL: it is too long. */
char *engine_text(int fd);
/* Ends one that was left running. */
void engine_stop(pid_t pid, int signal_number);
/* This pair's name in a repository. "": it has no cluster key. */
void engine_site(char site[BACKUP_SITE_TEXT]);

/* ---- write.c ---- */

/* engine_run() for a call that takes the repository's lock. */
int engine_write(struct engine_call *call, struct vt_fail *fail);
#define ENGINE_WRITE(r, fail, ...) \
	engine_write(&(struct engine_call){.repository = (r), .words = __VA_ARGS__}, fail)
/* Removes the locks that the pair has left. borg does that by itself. */
int engine_unlock(const struct backup_repository *r, struct vt_fail *fail);

#endif
