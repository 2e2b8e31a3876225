/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The private state of a verification on the VM's host. One job compares names, then several
 * compare content. A job asks the target a question and continues with the answer.
 *
 *   verify.c         start, end and scheduling of jobs    names.c     names and attributes
 *   content.c        content                              replaced.c  replaced bytes
 *   repair.c         what follows from a finding
 *   answer.c         the target's half                    aside.c     what it keeps itself
 *
 * A question has no number of the stream and is never sent again: what was lost with the link is
 * asked again. But it keeps its place among the frames of the stream, on the connection and in the
 * target's conflict table. So a question that is sent while the source holds the range compares
 * both copies at one and the same point of the stream.
 */
#ifndef VMTWIN_MIRROR_PATH_VERIFY_INTERNAL_H
#define VMTWIN_MIRROR_PATH_VERIFY_INTERNAL_H

#include <dirent.h>

#include "mirror/path/resync/batch.h"
#include "mirror/path/stream/frames.h"
#include "mirror/path/verify/verify.h"
#include "protocol/wire/compare.h"

/* Jobs that compare content at a time, while no guest is active. */
#define VERIFY_JOBS 4u
#define VERIFY_NAMES_MAX 64u /* names in one question */
/* The size of the longest question after its head, which is a COMPARE_KEEP. */
#define VERIFY_REST_MAX (METAOP_NAME_MAX + 2 + COMPARE_REPAIR_MAX + PATH_GRAIN)

struct verify_job;
/* Does the job's next step. Returns false if it cannot be done now and is to be retried. */
typedef bool (*verify_next)(struct verify_job *job);
typedef void (*verify_answered)(struct verify_job *job, const struct compare_msg *m,
				struct pool_buf *payload);

/* What the target is to keep before a resync replaces it. */
struct verify_aside {
	const struct store_inode *inode; /* a file, or the directory of name; NULL: nothing */
	const char *name;
	struct verify_finding *finding; /* NULL if the finding is not listed */
	verify_next then;
};

struct verify_job {
	struct verify *v;
	/*
	 * The next step, or NULL if nothing is left. It is repeated if the link breaks meanwhile.
	 */
	verify_next next;
	verify_answered answered;
	/* The step that follows once the target has recorded a flaw. */
	verify_next then;
	struct verify_aside aside;
	bool busy;	/* an operation or a question is under way */
	uint64_t token; /* identifies that question; 0 if there is none */
	uint64_t asked_ns;
	struct frame_header question; /* its answer has the same kind, file and offset */
	bool asked_again;	      /* the question has timed out once */
	/* Since when the target has lacked memory or descriptors; 0 if it does not. */
	uint64_t short_ns;
};

struct verify_data {
	struct verify_job job;	   /* first */
	struct store_inode *inode; /* kept by the list of files */
	/* offset and length are compared together. `end` is the end of the range that was taken. */
	uint64_t offset, length, end;
	uint64_t need;			/* grains that are to be compared again */
	uint64_t began_ns;		/* when the read began */
	struct pool_buf *mine;		/* the grain, as it was at the point of the question */
	struct verify_finding *finding; /* being repaired */
	struct verify_finding *unread;	/* the finding that this host cannot read its own grain */
	struct compare_repair repair;
	uint8_t theirs[PATH_GRAIN]; /* the target's bytes that the repair replaces */
};

struct verify_names {
	struct verify_job job;	   /* first */
	struct store_inode **dirs; /* kept */
	uint32_t dirs_len, dirs_cap, at;
	DIR *dir; /* dirs[at], while it is read */
	struct compare_entry entry[VERIFY_NAMES_MAX];
	uint32_t count, i; /* the number of entries, and the one that is compared again */
	uint8_t differs[VERIFY_NAMES_MAX];
	struct store_inode *subject; /* kept: the inode that entry[i] names now */
	struct pool_buf *list;	     /* names that the target has */
	struct vt_rbuf list_left;
	uint64_t list_next;
	struct compare_entry extra;
};

struct verify {
	struct data_path *path;
	uint64_t gen; /* the generation of the stream */
	enum verify_state state;
	struct verify_config config;
	char keep_dir[PATH_MAX], peer[128], text[512];
	uint32_t ops; /* operations that refer to this; while there are any, no other run begins */
	uint64_t polled_ns, last_token;
	bool stepping;
	struct ring_timer timer;
	/* The count of the guest's operations, and when it last changed. */
	uint64_t guests, guests_ns;
	uint64_t rest_ns; /* nothing new begins before this time */

	struct verify_names names;
	struct verify_data data[VERIFY_JOBS];
	struct store_inode **files; /* regular ones, kept */
	uint32_t files_len, files_cap, at;
	bool links; /* some have several names */
	uint64_t pos, total, done, names_seen;

	struct verify_finding *findings; /* VERIFY_FINDINGS_MAX */
	uint32_t findings_len;
	uint32_t kept, kept_there; /* the ranges that were saved here, and on the target */
	uint64_t more;

	/* flawed: the target may have recorded a flaw. flaw_recorded: it is known to have. */
	bool flawed, flaw_recorded;
	uint32_t repairing; /* repairs in place, and their flush, that are under way */
	/* Something was repaired, and no flush has begun since. */
	bool repaired;
	uint64_t repaired_ns; /* when the last repair ended */
	bool resync;	      /* a finding needs a resync */
	/* That resync would replace data that could not be set aside. */
	bool unkept;
	bool resyncs;	/* see struct verify_status */
	bool set_aside; /* the target has set a file aside */
	/* The last number given to a file that was set aside or a range that was kept. */
	uint32_t asides;
};

/* verify.c */
/*
 * Returns a new operation on inode (which may be NULL) and marks the job as busy. Returns NULL if
 * none is free; try again later.
 */
struct path_op *verify_op(struct verify_job *job, struct store_inode *inode);
/* Returns the job for which verify_op has created op. */
static inline struct verify_job *verify_job_of(const struct path_op *op)
{
	return (struct verify_job *)op->ctx;
}
/* Returns true if the job's verification has not ended. */
static inline bool verify_runs(const struct verify_job *job)
{
	return job->v->state == VERIFY_RUNS;
}
/* Releases op's range and frees op. The run may have ended meanwhile: check verify_runs. */
void verify_op_end(struct path_op *op);
/* Marks the job as idle, makes `next` its next step, and runs the jobs that can proceed. */
void verify_go_on(struct verify_job *job, verify_next next);
/*
 * Sends the target a question about file at offset, with question->rest behind the head, and calls
 * answered with the answer. If the link is down, job->busy is false on return and the step is
 * repeated later.
 */
void verify_ask(struct verify_job *job, const struct store_inode *file, uint64_t offset,
		const struct compare_msg *question, enum compare_kind kind,
		verify_answered answered);
/*
 * Schedules a pause after disk work that began at began_ns and has just ended. The pause is a
 * bounded multiple of that time, and applies only if a guest is active or the run is gentle.
 */
void verify_rest(struct verify *v, uint64_t began_ns);
/* Returns true during the pause that verify_rest has scheduled. */
bool verify_rests(const struct verify *v);
/* Returns true if no content job is busy or has work left. */
bool verify_content_done(struct verify *v);
/*
 * Adds a finding, takes ownership of name, and returns the finding. If the list is full or name is
 * NULL, it only counts the finding and returns NULL.
 */
struct verify_finding *verify_found(struct verify *v, enum verify_what what, char *name);
/*
 * Returns inode's current path relative to the unit's directory, with "/last" appended unless last
 * is "". The caller frees it. Returns NULL if memory is short.
 */
char *verify_name(struct verify *v, struct store_inode *inode, const char *last);
/*
 * Ends a running verification with this state and the formatted reason, and releases its files.
 * Does nothing if it has already ended.
 */
void verify_end(struct verify *v, enum verify_state state, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

/* names.c */
/* The first step of the names job: queues the root directory. Returns false if memory is short. */
bool verify_names_begin(struct verify_job *job);
/* Releases the directories and buffers of the names job. */
void verify_names_end(struct verify *v);

/* content.c */
/*
 * A step of a content job: takes the next range to compare, or ends the job if none is left.
 * Returns false if descriptors or memory are short.
 */
bool verify_data_take(struct verify_job *job);
/* Releases the buffer of a content job and clears its file. */
void verify_data_end(struct verify_data *d);

/* repair.c */
/* Asks the target to record that its copy is flawed, then continues the job with `then`. */
void verify_record_flaw(struct verify_job *job, verify_next then);
/*
 * Handles a finding that only a resync repairs: has the target record the flaw and set aside what
 * `aside` names, then continues the job with aside->then.
 */
void verify_for_resync(struct verify_job *job, const struct verify_aside *aside);
/* Reports that an in-place repair, counted in v->repairing, has ended, and schedules its flush. */
void verify_repair_done(struct verify *v);
/*
 * Breaks the stream at the end of a run if a resync is needed, unless that resync would replace
 * data that could not be set aside.
 */
void verify_repair_end(struct verify *v);

/* replaced.c */
struct verify_replaced {
	const char *dir;
	uint32_t number; /* the file's name in dir */
	/* The path to move into dir. If NULL, a file is made of `bytes`, which op keeps valid. */
	const char *from;
	const uint8_t *bytes;
	const struct compare_repair *repair;
};
/*
 * Durably stores `what` in what->dir, with the formatted line in the file `list`, then calls done
 * with 0 or a negative errno. Returns 0, or a negative errno without calling done.
 */
int verify_save(struct path_op *op, const struct verify_replaced *what,
		void (*done)(struct path_op *op, int res), const char *fmt, ...)
    __attribute__((format(printf, 4, 5)));
/*
 * Calls verify_save for the range what->repair, with a line that names `host` as the source of the
 * bytes. Returns 0, or a negative errno without calling done.
 */
int verify_save_range(struct path_op *op, const struct verify_replaced *what, const char *host,
		      void (*done)(struct path_op *op, int res));

/* aside.c */
/*
 * Target: durably saves the replaced bytes in the COMPARE_KEEP message m, then calls done. Returns
 * 0, or a negative errno without calling done.
 */
int verify_keep(struct path_op *op, const struct compare_msg *m,
		void (*done)(struct path_op *op, int res));
/*
 * Target: durably moves op->inode, or its entry that the COMPARE_ASIDE message m names, to
 * replaced/, then calls done. Returns 0, or a negative errno without calling done.
 */
int verify_set_aside(struct path_op *op, const struct compare_msg *m,
		     void (*done)(struct path_op *op, int res));

/* answer.c */
/*
 * Target: queues a FRAME_CHECK question, to be answered at its place in the stream. Takes ownership
 * of payload. A malformed question breaks the stream.
 */
void verify_asked(struct data_path *path, const struct frame_header *h, struct pool_buf *payload);
/*
 * Fills in *e, except its name, from inode and st, in the form that both hosts compare. Returns 0
 * or a negative errno.
 */
int verify_describe(struct store_inode *inode, const struct stat *st, struct compare_entry *e);

#endif
