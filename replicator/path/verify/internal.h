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
#ifndef VMTWIN_PATH_VERIFY_INTERNAL_H
#define VMTWIN_PATH_VERIFY_INTERNAL_H

#include <dirent.h>

#include "path/resync/batch.h"
#include "path/stream/frames.h"
#include "path/verify/verify.h"
#include "wire/compare.h"

#define VY_JOBS 4u	 /* comparing content at a time, while no guest is active */
#define VY_NAMES_MAX 64u /* asked about at a time */

struct vy_job;
/* Does the next step. False: it can't be done now. */
typedef bool (*vy_next)(struct vy_job *job);
typedef void (*vy_answered)(struct vy_job *job, const struct vy_msg *m, struct vp_buf *payload);

/* What the target is to keep before a resync replaces it. */
struct vy_aside {
	const struct vs_inode *inode; /* a file, or the directory of name; NULL: nothing */
	const char *name;
	struct vd_finding *finding; /* NULL: it is not listed */
	vy_next then;
};

struct vy_job {
	struct vd_verify *v;
	vy_next next; /* NULL: nothing is left. Done once more if the link broke meanwhile */
	vy_answered answered;
	vy_next then; /* when the target knows of a flaw */
	struct vy_aside aside;
	bool busy;	/* an operation or a question is under way */
	uint64_t token; /* of that question; 0: none */
	uint64_t asked_ns;
	struct vf_header question; /* its answer has the same kind, file and offset */
	bool asked_again;	   /* it was not answered in time once */
	uint64_t short_ns; /* since when the target has lacked memory or descriptors; 0: not */
};

struct vy_data {
	struct vy_job job;	      /* first */
	struct vs_inode *inode;	      /* kept by the list of files */
	uint64_t offset, length, end; /* compared together; where the range that was taken ends */
	uint64_t need;		      /* grains that are to be compared again */
	uint64_t began_ns;	      /* reading */
	struct vp_buf *mine;	      /* the grain, as it was at the point of the question */
	struct vd_finding *finding;   /* being repaired */
};

struct vy_names {
	struct vy_job job;	/* first */
	struct vs_inode **dirs; /* kept */
	uint32_t dirs_len, dirs_cap, at;
	DIR *dir; /* dirs[at], while it is read */
	struct vy_entry entry[VY_NAMES_MAX];
	uint32_t count, i; /* of these; the one that is compared again */
	uint8_t differs[VY_NAMES_MAX];
	struct vs_inode *subject; /* kept: what that one is now */
	struct vp_buf *list;	  /* names that the target has */
	struct vt_rbuf list_left;
	uint64_t list_next;
	struct vy_entry extra;
};

struct vd_verify {
	struct vd_path *path;
	uint64_t gen; /* of the stream */
	enum vd_verify_state state;
	struct vd_verify_config config;
	char keep_dir[PATH_MAX], peer[128], text[512];
	uint32_t ops; /* operations that refer to this; while there are any, no other run begins */
	uint64_t looked_ns, last_token;
	bool stepping;
	struct vr_timer timer;
	uint64_t guests, guests_ns; /* what they had done, and when that changed last */
	uint64_t rest_ns;	    /* nothing new begins before */

	struct vy_names names;
	struct vy_data data[VY_JOBS];
	struct vs_inode **files; /* regular ones, kept */
	uint32_t files_len, files_cap, at;
	bool links; /* some have several names */
	uint64_t pos, total, done, names_seen;

	struct vd_finding *findings; /* VD_FINDINGS_MAX */
	uint32_t findings_len, kept;
	uint64_t more;

	bool peer_records;    /* its release knows VY_STATE and VY_ASIDE */
	bool flawed, told;    /* it may have recorded a flaw; it is known to have */
	uint32_t repairing;   /* repairs in place, and their flush, that are under way */
	bool repaired;	      /* something, and no flush has begun since */
	uint64_t repaired_ns; /* when the last one ended */
	bool resync;	      /* something needs one */
	bool unkept;	      /* but it would replace what could not be kept */
	bool resyncs;	      /* see vd_verify_look */
	bool set_aside;	      /* something was */
	uint32_t asides;      /* the last number for that */
};

/* verify.c */
/* An operation of the job, which is busy with it. NULL: none is free, try again. */
struct vd_op *vy_op(struct vy_job *job, struct vs_inode *inode);
static inline struct vy_job *vy_job_of(const struct vd_op *op)
{
	return (struct vy_job *)op->ctx;
}
static inline bool vy_runs(const struct vy_job *job)
{
	return job->v->state == VD_VERIFY_RUNS;
}
/* Ends the operation and lets go of its range. The run may be over meanwhile: vy_runs. */
void vy_op_end(struct vd_op *op);
/* The job goes on with next. */
void vy_go_on(struct vy_job *job, vy_next next);
/* Asks the target; answered is called with what it says. rest: what follows the head. */
void vy_ask(struct vy_job *job, const struct vs_inode *file, uint64_t offset,
	    const struct vy_msg *question, enum vy_kind kind, vy_answered answered);
/* Something that the disks have felt began then and has ended: beside an active guest, as much
 * again waits a while. */
void vy_rest(struct vd_verify *v, uint64_t began_ns);
bool vy_rests(const struct vd_verify *v);
bool vy_content_done(struct vd_verify *v);
/* A new finding with the file's name, which is taken over. NULL: there are too many; counted. */
struct vd_finding *vy_found(struct vd_verify *v, enum vd_what what, char *name);
/* Where the file is now, below the unit's directory; with a name in it if last isn't "". To be
 * freed. */
char *vy_name(struct vd_verify *v, struct vs_inode *inode, const char *last);
void vy_end(struct vd_verify *v, enum vd_verify_state state, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

/* names.c */
bool vy_names_begin(struct vy_job *job);
void vy_names_end(struct vd_verify *v);

/* content.c */
bool vy_data_take(struct vy_job *job);
void vy_data_end(struct vy_data *d);

/* repair.c */
/* Has the target record that its copy is flawed. The job goes on with then. */
void vy_flawed(struct vy_job *job, vy_next then);
/* The same for a finding that only a resync repairs. */
void vy_for_resync(struct vy_job *job, const struct vy_aside *aside);
/* A repair in place, counted in `repairing`, has ended. */
void vy_repair_done(struct vd_verify *v);
/* The run ends: the resync begins, if one is needed. */
void vy_repair_end(struct vd_verify *v);

/* replaced.c */
struct vy_kept {
	const char *dir;
	uint32_t number;  /* its name there */
	const char *from; /* this is moved there; NULL: a file is made of bytes, which op keeps */
	const uint8_t *bytes;
	uint32_t len;
};
/* Makes it durable with a line in the list, then calls done. 0, or negative errno: then it is not
 * called. */
int vy_keep(struct vd_op *op, const struct vy_kept *what, void (*done)(struct vd_op *op, int res),
	    const char *fmt, ...) __attribute__((format(printf, 4, 5)));

/* aside.c: does VY_ASIDE about op->inode. Results as of vy_keep. */
int vy_set_aside(struct vd_op *op, const struct vy_msg *m, void (*done)(struct vd_op *op, int res));

/* answer.c */
void vy_asked(struct vd_path *path, const struct vf_header *h, struct vp_buf *payload);
/* An inode as both hosts describe it, all but its name. 0 or negative errno. */
int vy_describe(struct vs_inode *inode, const struct stat *st, struct vy_entry *e);

#endif
