/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A verification inside, on the host that has the VM. One job reads names, then some compare
 * content. A job asks the target something and goes on with the answer.
 *
 *   verify.c         begins and ends, whose turn it is    names.c     names and attributes
 *   content.c        content                              replaced.c  replaced bytes
 *   repair.c         what follows from a finding
 *   answer.c         the target's half                    aside.c     what it keeps itself
 *
 * A question has no number of the stream and is never sent again: what was lost with the link is
 * asked anew. But it keeps its place among the frames of the stream, on the connection and in the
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

#define VERIFY_JOBS 4u	     /* comparing content at a time, while no guest is active */
#define VERIFY_NAMES_MAX 64u /* asked about at a time */
/* VY_KEEP is the longest. */
#define VERIFY_REST_MAX (MO_NAME_MAX + 2 + VY_REPAIR_MAX + PATH_GRAIN)

struct verify_job;
/* Does the next step. False: it can't be done now. */
typedef bool (*verify_next)(struct verify_job *job);
typedef void (*verify_answered)(struct verify_job *job, const struct vy_msg *m,
				struct vp_buf *payload);

/* What the target is to keep before a resync replaces it. */
struct verify_aside {
	const struct vs_inode *inode; /* a file, or the directory of name; NULL: nothing */
	const char *name;
	struct verify_finding *finding; /* NULL: it is not listed */
	verify_next then;
};

struct verify_job {
	struct verify *v;
	verify_next next; /* NULL: nothing is left. Done once more if the link broke meanwhile */
	verify_answered answered;
	verify_next then; /* when the target knows of a flaw */
	struct verify_aside aside;
	bool busy;	/* an operation or a question is under way */
	uint64_t token; /* of that question; 0: none */
	uint64_t asked_ns;
	struct vf_header question; /* its answer has the same kind, file and offset */
	bool asked_again;	   /* it was not answered in time once */
	uint64_t short_ns; /* since when the target has lacked memory or descriptors; 0: not */
};

struct verify_data {
	struct verify_job job;		/* first */
	struct vs_inode *inode;		/* kept by the list of files */
	uint64_t offset, length, end;	/* compared together; where the range that was taken ends */
	uint64_t need;			/* grains that are to be compared again */
	uint64_t began_ns;		/* reading */
	struct vp_buf *mine;		/* the grain, as it was at the point of the question */
	struct verify_finding *finding; /* being repaired */
	struct verify_finding *unread;	/* of this host's own grain */
	struct vy_repair repair;
	uint8_t theirs[PATH_GRAIN]; /* what that replaces */
};

struct verify_names {
	struct verify_job job;	/* first */
	struct vs_inode **dirs; /* kept */
	uint32_t dirs_len, dirs_cap, at;
	DIR *dir; /* dirs[at], while it is read */
	struct vy_entry entry[VERIFY_NAMES_MAX];
	uint32_t count, i; /* of these; the one that is compared again */
	uint8_t differs[VERIFY_NAMES_MAX];
	struct vs_inode *subject; /* kept: what that one is now */
	struct vp_buf *list;	  /* names that the target has */
	struct vt_rbuf list_left;
	uint64_t list_next;
	struct vy_entry extra;
};

struct verify {
	struct data_path *path;
	uint64_t gen; /* of the stream */
	enum verify_state state;
	struct verify_config config;
	char keep_dir[PATH_MAX], peer[128], text[512];
	uint32_t ops; /* operations that refer to this; while there are any, no other run begins */
	uint64_t looked_ns, last_token;
	bool stepping;
	struct vr_timer timer;
	uint64_t guests, guests_ns; /* what they had done, and when that changed last */
	uint64_t rest_ns;	    /* nothing new begins before */

	struct verify_names names;
	struct verify_data data[VERIFY_JOBS];
	struct vs_inode **files; /* regular ones, kept */
	uint32_t files_len, files_cap, at;
	bool links; /* some have several names */
	uint64_t pos, total, done, names_seen;

	struct verify_finding *findings; /* VERIFY_FINDINGS_MAX */
	uint32_t findings_len;
	uint32_t kept, kept_there; /* ranges */
	uint64_t more;

	bool peer_records;    /* its release knows VY_STATE and VY_ASIDE */
	bool flawed, told;    /* it may have recorded a flaw; it is known to have */
	uint32_t repairing;   /* repairs in place, and their flush, that are under way */
	bool repaired;	      /* something, and no flush has begun since */
	uint64_t repaired_ns; /* when the last one ended */
	bool resync;	      /* something needs one */
	bool unkept;	      /* but it would replace what could not be kept */
	bool resyncs;	      /* see verify_look */
	bool set_aside;	      /* something was */
	uint32_t asides;      /* the last number for that, or for a range that is kept */
};

/* verify.c */
/* An operation of the job, which is busy with it. NULL: none is free, try again. */
struct path_op *verify_op(struct verify_job *job, struct vs_inode *inode);
static inline struct verify_job *verify_job_of(const struct path_op *op)
{
	return (struct verify_job *)op->ctx;
}
static inline bool verify_runs(const struct verify_job *job)
{
	return job->v->state == VERIFY_RUNS;
}
/* Ends the operation and lets go of its range. The run may be over meanwhile: verify_runs. */
void verify_op_end(struct path_op *op);
/* The job goes on with next. */
void verify_go_on(struct verify_job *job, verify_next next);
/* Asks the target; answered is called with what it says. rest: what follows the head. */
void verify_ask(struct verify_job *job, const struct vs_inode *file, uint64_t offset,
		const struct vy_msg *question, enum vy_kind kind, verify_answered answered);
/* Something that the disks have felt began then and has ended: beside an active guest, as much
 * again waits a while. */
void verify_rest(struct verify *v, uint64_t began_ns);
bool verify_rests(const struct verify *v);
bool verify_content_done(struct verify *v);
/* A new finding with the file's name, which is taken over. NULL: there are too many; counted. */
struct verify_finding *verify_found(struct verify *v, enum verify_what what, char *name);
/* Where the file is now, below the unit's directory; with a name in it if last isn't "". To be
 * freed. */
char *verify_name(struct verify *v, struct vs_inode *inode, const char *last);
void verify_end(struct verify *v, enum verify_state state, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

/* names.c */
bool verify_names_begin(struct verify_job *job);
void verify_names_end(struct verify *v);

/* content.c */
bool verify_data_take(struct verify_job *job);
void verify_data_end(struct verify_data *d);

/* repair.c */
/* Has the target record that its copy is flawed. The job goes on with then. */
void verify_record_flaw(struct verify_job *job, verify_next then);
/* The same for a finding that only a resync repairs. */
void verify_for_resync(struct verify_job *job, const struct verify_aside *aside);
/* A repair in place, counted in `repairing`, has ended. */
void verify_repair_done(struct verify *v);
/* The run ends: the resync begins, if one is needed. */
void verify_repair_end(struct verify *v);

/* replaced.c */
struct verify_replaced {
	const char *dir;
	uint32_t number;  /* its name there */
	const char *from; /* this is moved there; NULL: a file is made of bytes, which op keeps */
	const uint8_t *bytes;
	const struct vy_repair *repair;
};
/* Makes it durable with a line in the list, then calls done. 0, or negative errno: then it is not
 * called. */
int verify_save(struct path_op *op, const struct verify_replaced *what,
		void (*done)(struct path_op *op, int res), const char *fmt, ...)
    __attribute__((format(printf, 4, 5)));
int verify_save_range(struct path_op *op, const struct verify_replaced *what, const char *host,
		      void (*done)(struct path_op *op, int res));

/* aside.c: they do VY_KEEP, and VY_ASIDE about op->inode. Results as of verify_save. */
int verify_keep(struct path_op *op, const struct vy_msg *m,
		void (*done)(struct path_op *op, int res));
int verify_set_aside(struct path_op *op, const struct vy_msg *m,
		     void (*done)(struct path_op *op, int res));

/* answer.c */
void verify_asked(struct data_path *path, const struct vf_header *h, struct vp_buf *payload);
/* An inode as both hosts describe it, all but its name. 0 or negative errno. */
int verify_describe(struct vs_inode *inode, const struct stat *st, struct vy_entry *e);

#endif
