/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The payloads of FRAME_CHECK, by which the source asks whether something is the same on the
 * target, and of FRAME_FOUND, the answer. Both have the same form. The header's flags hold the
 * kind, and its file and offset identify what is compared.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_COMPARE_H
#define VMTWIN_PROTOCOL_WIRE_COMPARE_H

#include "base/data/buf.h"
#include "protocol/wire/metaop.h"

enum compare_kind {
	/* rest holds hashes of grains. The answer's value has a bit for each grain that differs. */
	COMPARE_GRAINS = 1,
	/* As COMPARE_GRAINS, for one grain. Answer: rest has the target's bytes if they differ. */
	COMPARE_BYTES,
	COMPARE_HOLE, /* value: length of a hole. Answer: value is where the target has data */
	/*
	 * rest holds directory entries. The answer's rest has a byte of compare_differs for each.
	 */
	COMPARE_NAMES,
	/*
	 * value is 0, or that of the last answer. The answer's rest has names, and its value is 0
	 * once all are listed.
	 */
	COMPARE_LIST,
	/*
	 * value is an enum compare_state. The answer means that it is on the disk, or is -EAGAIN if
	 * the source must ask again.
	 */
	COMPARE_STATE,
	/*
	 * Moves a file out of the copy. value is a number, which the answer repeats. rest holds the
	 * name of the run, and a name in the directory, or "" for the file itself.
	 */
	COMPARE_ASIDE,
	/*
	 * Saves the bytes that a repair replaces. value is a number, which the answer repeats.
	 * rest holds the name of the run, a struct compare_repair, and those bytes.
	 */
	COMPARE_KEEP,
	COMPARE_KINDS
};

/* The value of each answer to COMPARE_NAMES. Without it, release 0.5.0 would report no flaw. */
enum { COMPARE_RECORDS = 1 };
enum compare_state { COMPARE_FLAWED = 1, COMPARE_REPAIRED };

struct compare_msg {
	uint64_t token; /* the answer repeats that of the question */
	int32_t error;	/* of an answer: negative errno, and the rest means nothing */
	uint64_t value;
	const uint8_t *rest; /* points into the payload */
	uint32_t rest_len;
};

#define COMPARE_HEAD 20u /* bytes before the rest */

/* Appends the COMPARE_HEAD bytes of m to w. The caller appends the rest. */
void compare_put_head(struct vt_wbuf *w, const struct compare_msg *m);
/* Decodes a payload into m; m->rest then points into it. Returns 0 or -EBADMSG. */
int compare_get(struct compare_msg *m, const void *payload, size_t len);

/*
 * Copies the two names of a COMPARE_ASIDE message to run and name, which have METAOP_NAME_MAX + 1
 * bytes each. Returns 0, or -EBADMSG if a name or the message's number is invalid.
 */
int compare_get_aside(const struct compare_msg *m, char *run, char *name);

/* The record needed to undo the repair of a range (docs/internals/DISK-FORMAT.md). */
struct compare_repair {
	uint64_t offset;
	uint32_t length;
	/*
	 * old_sum is the XXH3-64 of the target's bytes. new_sum is that of the source's whole
	 * blocks around them, padded with zeroes, because a later write may well leave a few bytes
	 * as they were.
	 */
	uint64_t old_sum, new_sum;
	char file[4096]; /* below the unit's directory */
};

#define COMPARE_REPAIR_BLOCK 4096u
#define COMPARE_REPAIR_SUFFIX ".undo"
#define COMPARE_REPAIR_MAX (sizeof(struct compare_repair) + 2)
#define COMPARE_REPAIR_LENGTH_MAX 65536u

/* Appends a repair record to w, at most COMPARE_REPAIR_MAX bytes. */
void compare_put_repair(struct vt_wbuf *w, const struct compare_repair *repair);
/* Reads a repair record from r. Returns 0 or -EBADMSG. */
int compare_get_repair(struct compare_repair *repair, struct vt_rbuf *r);
/*
 * Decodes a COMPARE_KEEP message into run[METAOP_NAME_MAX + 1] and repair. Returns a pointer to the
 * repair->length replaced bytes in the payload, or NULL if the message is malformed.
 */
const uint8_t *compare_get_keep(const struct compare_msg *m, char *run,
				struct compare_repair *repair);

/* How an entry differs; 0: it does not. */
enum compare_differs {
	COMPARE_MISSING = 1, /* or present where the source has no such name */
	COMPARE_OTHER = 2,   /* the name is another file's, or of another type */
	COMPARE_MODE = 4,
	COMPARE_OWNER = 8,
	COMPARE_SIZE = 16,
	COMPARE_XATTRS = 32,
	COMPARE_TARGET = 64 /* of a symbolic link */
};

struct compare_entry {
	char name[METAOP_NAME_MAX + 1]; /* ".": the directory itself */
	bool absent;			/* the source has no such name; the rest means nothing */
	uint64_t file;			/* the file's id in this session */
	uint32_t mode, uid, gid;
	uint64_t size;		 /* of a regular file */
	uint64_t xattrs, target; /* checksums */
};

#define COMPARE_ENTRY_MAX (2u + METAOP_NAME_MAX + 1 + 8 + 12 + 24)

/* Appends a directory entry to w, at most COMPARE_ENTRY_MAX bytes. */
void compare_put_entry(struct vt_wbuf *w, const struct compare_entry *e);
/* Reads a directory entry from r. Returns 0, or -EBADMSG if it or its name is invalid. */
int compare_get_entry(struct compare_entry *e, struct vt_rbuf *r);
/*
 * Compares two entries that both exist. Returns the differences as bits of enum compare_differs, or
 * 0 if there are none.
 */
uint8_t compare_differs(const struct compare_entry *mine, const struct compare_entry *theirs);

#endif
