/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Payloads of VF_CHECK (the source asks whether something is the same on the target) and VF_FOUND
 * (the answer). Both have the same form; the header's flags have the kind, its file and offset say
 * what is asked about.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_COMPARE_H
#define VMTWIN_PROTOCOL_WIRE_COMPARE_H

#include "base/data/buf.h"
#include "protocol/wire/metaop.h"

enum vy_kind {
	VY_GRAINS = 1, /* rest: hashes of grains. Answer: value has a bit for each that differs */
	/* As VY_GRAINS, for one grain. Answer: rest has the target's bytes if they differ. */
	VY_BYTES,
	VY_HOLE,  /* value: length of a hole. Answer: value is where the target has data */
	VY_NAMES, /* rest: entries of a directory. Answer: rest has a byte for each, vy_differs */
	VY_LIST,  /* value: 0, or of the last answer. Answer: rest has names; value 0: all */
	/* Only for a target whose answers to VY_NAMES have the value VY_RECORDS: */
	VY_STATE, /* value: enum vy_state. Answer: it is on the disk; or -EAGAIN: ask again */
	/* value: a number; rest: the name of the run, and a name in the directory, or "" for the
	   file itself. It is moved out of the copy. Answer: the same number */
	VY_ASIDE,
	/* Only for a target that said VF_HEALS. value: a number; rest: the name of the run, a
	   struct vy_repair, and the bytes that it replaces, to be kept. Answer: the same number */
	VY_KEEP,
	VY_KINDS
};

enum { VY_RECORDS = 1 };
enum vy_state { VY_FLAWED = 1, VY_REPAIRED };

struct vy_msg {
	uint64_t token; /* the answer repeats that of the question */
	int32_t error;	/* of an answer: negative errno, and the rest means nothing */
	uint64_t value;
	const uint8_t *rest; /* points into the payload */
	uint32_t rest_len;
};

#define VY_HEAD 20u /* bytes before the rest */

/* Appends the VY_HEAD bytes of m to w. The caller appends the rest. */
void vy_put_head(struct vt_wbuf *w, const struct vy_msg *m);
/* Decodes a payload into m; m->rest then points into it. Returns 0 or -EBADMSG. */
int vy_get(struct vy_msg *m, const void *payload, size_t len);

/*
 * Copies the two names of a VY_ASIDE message to run and name, which have MO_NAME_MAX + 1 bytes
 * each. Returns 0, or -EBADMSG if a name or the message's number is invalid.
 */
int vy_get_aside(const struct vy_msg *m, char *run, char *name);

/* The record needed to undo the repair of a range (docs/internals/DISK-FORMAT.md). */
struct vy_repair {
	uint64_t offset;
	uint32_t length;
	/* XXH3-64 of the target's bytes; and of the source's whole blocks around them, filled up
	 * with zeroes, because a later write may well leave a few bytes as they were. */
	uint64_t old_sum, new_sum;
	char file[4096]; /* below the unit's directory */
};

#define VY_REPAIR_BLOCK 4096u
#define VY_REPAIR_SUFFIX ".undo"
#define VY_REPAIR_MAX (sizeof(struct vy_repair) + 2)
#define VY_REPAIR_LENGTH_MAX 65536u

/* Appends a repair record to w, at most VY_REPAIR_MAX bytes. */
void vy_put_repair(struct vt_wbuf *w, const struct vy_repair *repair);
/* Reads a repair record from r. Returns 0 or -EBADMSG. */
int vy_get_repair(struct vy_repair *repair, struct vt_rbuf *r);
/*
 * Decodes a VY_KEEP message into run[MO_NAME_MAX + 1] and repair. Returns a pointer to the
 * repair->length replaced bytes in the payload, or NULL if the message is malformed.
 */
const uint8_t *vy_get_keep(const struct vy_msg *m, char *run, struct vy_repair *repair);

/* How an entry differs; 0: it does not. */
enum vy_differs {
	VY_MISSING = 1, /* or it is there and should not be */
	VY_OTHER = 2,	/* the name is another file's, or of another type */
	VY_MODE = 4,
	VY_OWNER = 8,
	VY_SIZE = 16,
	VY_XATTRS = 32,
	VY_TARGET = 64 /* of a symbolic link */
};

struct vy_entry {
	char name[MO_NAME_MAX + 1]; /* ".": the directory itself */
	bool absent;		    /* the source has no such name; the rest means nothing */
	uint64_t file;		    /* the file's id in this session */
	uint32_t mode, uid, gid;
	uint64_t size;		 /* of a regular file */
	uint64_t xattrs, target; /* checksums */
};

#define VY_ENTRY_MAX (2u + MO_NAME_MAX + 1 + 8 + 12 + 24)

/* Appends a directory entry to w, at most VY_ENTRY_MAX bytes. */
void vy_put_entry(struct vt_wbuf *w, const struct vy_entry *e);
/* Reads a directory entry from r. Returns 0, or -EBADMSG if it or its name is invalid. */
int vy_get_entry(struct vy_entry *e, struct vt_rbuf *r);
/*
 * Compares two entries that both exist. Returns the differences as bits of enum vy_differs, or 0 if
 * there are none.
 */
uint8_t vy_differs(const struct vy_entry *mine, const struct vy_entry *theirs);

#endif
