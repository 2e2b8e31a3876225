/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Private declarations of backup/repository: the names of points, the interpretation of the
 * engines' messages, and running an engine (borg, restic or a site's command).
 */
#ifndef VMTWIN_BACKUP_REPOSITORY_INTERNAL_H
#define VMTWIN_BACKUP_REPOSITORY_INTERNAL_H

#include "backup/repository/repository.h"

/* ---- points.c: pure ---- */

/*
 * An engine also keeps a backup that it could read only in part. Such a snapshot of restic lacks
 * GOOD_TAG, and in format 1 such an archive of borg has the prefix INCOMPLETE.
 */
#define INCOMPLETE "incomplete-"
#define GOOD_TAG "good"
#define BYTES_NOTE "bytes="
#define FORMAT_NOTE "format="
#define UUID_NOTE "uuid="
#define PARTIAL_NOTE "partial"
#define FREQUENT_NOTE "frequent"
#define DOUBTS_NOTE "doubts="
#define CONFIRMS_NOTE "confirms="
#define HEX "0123456789abcdef"
#define RESTIC_ID_BYTES 64
/* Matches the time in a name. No unit has capital letters, so it matches no part of a unit. */
#define ANY_TIME "????????T??????Z"

/* Writes "vmtwin-SITE-UNIT", the prefix of the names of a unit's points, to `out`. */
void backup_series(char out[BACKUP_NAME_TEXT], const char *site, const char *unit);
/* Sets point->name from the point's site, unit and moment. */
void backup_name(struct backup_point *point);
/* Returns the point's notes, with `between` between them, for g_free(). */
char *backup_notes(const struct backup_point *point, char between);
/*
 * Parses an engine's JSON list into `points`, oldest first, and ignores entries that vmtwin has not
 * made. Points of own_site are marked as own. The caller frees points->point. Returns 0 or
 * -EBADMSG.
 */
int backup_points_decode(struct backup_points *points, enum backup_engine engine, const char *json,
			 const char *own_site);
/*
 * Returns the number of entries in an engine's JSON list, whoever has made them, or -1 if `json` is
 * not such a list.
 */
long backup_archives_count(enum backup_engine engine, const char *json);
/* Gives each point without a UUID what `earlier` knows about the same point. */
void backup_points_inherit(struct backup_points *points, const struct backup_points *earlier);
/* Sets `doubtful` in each point that another one of its VM doubts. */
void backup_mark_doubtful(struct backup_points *points);
/* Returns true if `by` doubts the point. */
bool backup_doubts(const struct backup_point *by, const struct backup_point *point);
/* Returns true if `unit` is the name of this VM's unit, or was its name in one of the points. */
bool backup_had_name(const struct backup_points *points, const struct backup_vm *vm,
		     const char *unit);

/* ---- keep.c: pure ---- */

/*
 * Sets `expired` in those good points of this pair and this VM that conf->keep does not retain, and
 * clears it in all others. Frequent points are thinned instead. The VM's newest point never
 * expires.
 */
void backup_mark_expired(struct backup_points *points, const struct backup_conf *conf,
			 const struct backup_vm *vm, time_t now);

/* ---- output.c: what an engine's messages mean. Pure ---- */

/*
 * Writes to `fail` why the step `what` has failed on `host`, and what helps, judging by the
 * engine's messages `output`. Always returns a negative errno: -ENOSPC if the repository is full,
 * -EUCLEAN if it is damaged, -EKEYREJECTED for old tags (see old_tags), -EPERM if a mount was
 * denied, -ENOENT if a point lacks the file that was asked for, -ENOLCK if it is locked, and -EIO
 * for anything else.
 */
int output_explain_failure(const struct backup_conf *conf, const char *host, const char *what,
			   const char *output, struct vt_fail *fail);
/* Writes to `fail` that `host` needs `package` to mount a point. Always returns -EIO. */
int output_explain_cannot_mount(const char *host, const char *package, struct vt_fail *fail);
/*
 * Marks those points as damaged that lack data according to `output`, the messages of `borg check
 * --info --archives-only`. Returns true if any archive of vmtwin lacks data.
 */
bool output_mark_damaged_archives(const char *output, struct backup_points *points);
/*
 * Fills `foreign` with the damaged archives that vmtwin has not made, according to `output`, the
 * messages of `borg check --info --archives-only`.
 */
void output_parse_damaged_foreign(const char *output, struct backup_foreign_archives *foreign);
/* Marks those points as damaged whose snapshots appear in `output`, the output of `restic find`. */
void output_mark_found_snapshots(const char *output, struct backup_points *points);

#define OBJECT_IDS_MAX 480
struct object_ids {
	char id[OBJECT_IDS_MAX][RESTIC_ID_BYTES + 1];
	size_t count;
};
/* The kinds of objects that `restic check` complains of. */
enum output_id_kind {
	OUTPUT_BAD_PACK,
	OUTPUT_MISSING_PACK,
	OUTPUT_UNREADABLE_PACK,
	OUTPUT_BAD_TREE
};
/*
 * Adds to `ids` the id of each object of this kind that `restic check` reports in `output`.
 * Duplicates, and ids beyond OBJECT_IDS_MAX, are ignored.
 */
void output_parse_ids(const char *output, enum output_id_kind kind, struct object_ids *ids);
/*
 * Adds to `ids` each damaged entry that `borg check --repository-only` reports in `output`, in the
 * form "SEGMENT@OFFSET".
 */
void output_parse_bad_entries(const char *output, struct object_ids *ids);
/* Returns true if `id` is one of `ids`. */
bool object_ids_contain(const struct object_ids *ids, const char *id);
/* Returns true if `restic check` could not read the index. */
bool output_reports_bad_index(const char *output);
/* Returns true if the engine has failed to read a file from the repository's disk. */
bool output_reports_unreadable(const char *output);
/*
 * Returns true if restic has tried more than ten times to read one file from the repository's disk.
 * restic 0.14 gives up by then, but from 0.17 on it goes on for a quarter of an hour.
 */
bool output_reports_endless_retries(const char *output);
/* Returns true if one of those files is a part of restic's index, which every restore reads. */
bool output_reports_unreadable_index(const char *output);
/* Returns true if `restic snapshots` has left out a snapshot. It exits with 0 nevertheless. */
bool output_reports_skipped_snapshot(const char *output);

/* What the last reading has found in the repository's files. */
struct backup_findings {
	struct object_ids bad, missing;
};

/* ---- engine.c ---- */

#define ENGINE_WORDS_MAX (OBJECT_IDS_MAX + 32)
/* Readers use no cache, because only a writer checks whether a power cut has damaged it. */
#define RESTIC_READS "--no-lock", "--no-cache"
/* Extra time for work on a whole repository, during which borg's server prints nothing. */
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
	const char *directory;	  /* the working directory; NULL for / */
	const struct backup_point *point; /* passed to a site's command; may be NULL */
	/* Runs many times a second; may be NULL. A result of 1 leaves the engine running. */
	const struct backup_tick *poll;
	/* If not NULL, it reads the engine's stdout to its end with engine_read(). */
	int (*consume)(struct engine_call *call, struct vt_fail *fail);
	const char *const *variables; /* more NAME=VALUE, up to a NULL; may be NULL */
	uint32_t silent_s; /* extra time, beyond patience_s, that a server may work silently */
	/* A socket pair, or NULL. The engine reads the first, and keeps the second open. */
	const int *input;
	/* If not NULL, these receive the engine's stdout and stderr. The caller frees the texts. */
	char **stdout_text, **stderr_text;
	pid_t pid;		       /* result */
	int errors;		       /* the engine's stderr while it runs, for engine_text() */
	struct attendance *attendance; /* private */
};

/*
 * Runs the engine as `call` describes, and waits for its end. Returns 0 if it exits with 0, or 1 if
 * `poll` has asked to leave it running as call->pid. Otherwise returns a negative errno with a
 * message in `fail`: that of output_explain_failure() if the engine has failed, -ETIMEDOUT if it
 * hung, or another code.
 */
int engine_run(struct engine_call *call, struct vt_fail *fail);
/*
 * Reads from the stdout of `call`, a struct engine_call, for its `consume`. Returns the number of
 * bytes, 0 at the end, or a negative errno with a message in `fail`.
 */
ssize_t engine_read(void *call, void *bytes, size_t cap, struct vt_fail *fail);
/*
 * Appends the ids to the NULL-terminated list `words`, whose rest must be zeroed. Returns `words`.
 */
const char *const *engine_with_ids(const char *words[ENGINE_WORDS_MAX],
				   const struct object_ids *ids);
#define WITH_IDS(ids, ...) engine_with_ids((const char *[ENGINE_WORDS_MAX]){__VA_ARGS__}, ids)
/*
 * Reads all of the file `fd`, to which an engine writes. Returns a string that the caller frees, or
 * NULL if the file is too long or cannot be read.
 */
char *engine_text(int fd);
/*
 * Stops an engine that is still running: sends it signal_number, waits up to 3 s, and then kills
 * its process group.
 */
void engine_stop(pid_t pid, int signal_number);
/*
 * Writes the id that names this pair in a repository to `site`. It is derived from the cluster key,
 * and is "" if that cannot be read.
 */
void engine_site(char site[BACKUP_SITE_TEXT]);

/* ---- save_borg.c, save_restic.c ---- */

struct backup_save;
/* These do the work of backup_save(), which has named the point. */
int save_with_borg(struct backup_save *s, const char *directory, struct vt_fail *fail);
int save_with_restic(struct backup_save *s, const char *directory, struct vt_fail *fail);

/* ---- key.c ---- */

/*
 * Copies the key of a borg repository to this host, unless it is not encrypted. Returns 0, or a
 * negative errno with a message in `fail`.
 */
int key_keep_copy(const struct backup_repository *r, struct vt_fail *fail);

/* ---- write.c ---- */

/*
 * Runs an engine that takes the repository's lock, after discarding a cache that a power cut may
 * have damaged. Locks of this pair that are in its way are removed. Returns what engine_run()
 * returns, or a negative errno with a message in `fail` if the cache cannot be written.
 */
int engine_write(struct engine_call *call, struct vt_fail *fail);
#define ENGINE_WRITE(r, fail, ...) \
	engine_write(&(struct engine_call){.repository = (r), .words = __VA_ARGS__}, fail)

#endif
