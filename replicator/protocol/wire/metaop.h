/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Payloads of FRAME_META (one change of names or attributes) and FRAME_TREE (entries of the
 * source's tree). Decoded text points into the payload, where it is terminated; it lives as long as
 * the payload.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_METAOP_H
#define VMTWIN_PROTOCOL_WIRE_METAOP_H

#include "base/data/buf.h"

#define METAOP_NAME_MAX 255	/* bytes of a file's or an attribute's name */
#define METAOP_TARGET_MAX 4095	/* bytes of a symlink's target */
#define METAOP_VALUE_MAX 65536u /* bytes of an attribute's value */
#define METAOP_XATTRS_MAX 1024u /* attributes of one file */
/* An encoded operation always fits; so does an entry without attributes. */
#define METAOP_OP_MAX (METAOP_VALUE_MAX + METAOP_TARGET_MAX + 2 * METAOP_NAME_MAX + 256)

enum metaop_kind {
	/*
	 * Creates `file` as parent/name. mode includes the type, and target is that of a symlink.
	 */
	METAOP_CREATE = 1,
	METAOP_LINK,	    /* parent/name becomes another name of file */
	METAOP_UNLINK,	    /* parent/name */
	METAOP_RMDIR,	    /* parent/name */
	METAOP_RENAME,	    /* parent/name -> parent2/name2; flags as for renameat2 */
	METAOP_SETATTR,	    /* file; flags: METAOP_SET_* */
	METAOP_SETXATTR,    /* file, name, value; flags as for setxattr */
	METAOP_REMOVEXATTR, /* file, name */
	METAOP_FORGET,	    /* file has no name and no user any more: its id ends */
	METAOP_KINDS
};

enum metaop_set {
	METAOP_SET_MODE = 1,
	METAOP_SET_UID = 2,
	METAOP_SET_GID = 4,
	METAOP_SET_SIZE = 8,
	METAOP_SET_ATIME = 16,
	METAOP_SET_MTIME = 32,
	METAOP_SET_ALL = 63
};

struct metaop_time {
	int64_t sec;
	uint32_t nsec; /* below a second */
};

struct metaop_op {
	uint8_t kind; /* enum metaop_kind */
	uint32_t flags;
	uint64_t parent, parent2, file; /* session ids, 0: none */
	uint32_t mode, uid, gid;
	uint64_t size;
	struct metaop_time atime, mtime;
	const char *name, *name2; /* "" if unused, never NULL after decoding */
	const char *target;
	const uint8_t *value;
	uint32_t value_len;
};

/* One entry; a FRAME_TREE payload holds any number of them, parents before children. */
struct metaop_entry {
	uint64_t file, parent; /* parent 0: the root itself, whose name is "" */
	bool link;	       /* file came before: this is one more name of it */
	uint32_t mode, uid, gid;
	uint64_t size;
	struct metaop_time atime, mtime;
	const char *name, *target;
	uint32_t xattr_count;
	const uint8_t *xattrs; /* encoded list, for metaop_next_xattr */
	uint32_t xattrs_len;
};

struct metaop_xattr {
	const char *name;
	const uint8_t *value;
	uint32_t len;
};

/*
 * Returns true if name is a valid path component: not empty, "." or "..", without a slash, and at
 * most METAOP_NAME_MAX bytes long.
 */
bool metaop_name_ok(const char *name);

/* Appends an operation to w. NULL strings are encoded as "". */
void metaop_put_op(struct vt_wbuf *w, const struct metaop_op *op);
/*
 * Decodes and validates a payload that holds exactly one operation. The strings and the value in op
 * point into it. Returns 0 or -EBADMSG.
 */
int metaop_get_op(struct metaop_op *op, const void *payload, size_t len);

/*
 * Appends an entry without its extended attributes to w. Exactly e->xattr_count calls of
 * metaop_put_xattr() must follow.
 */
void metaop_put_entry(struct vt_wbuf *w, const struct metaop_entry *e);
/* Appends one extended attribute of the preceding entry to w. */
void metaop_put_xattr(struct vt_wbuf *w, const struct metaop_xattr *x);
/*
 * Reads the next entry from r, and validates it and its attributes. Returns 0 or -EBADMSG. Use
 * vt_rbuf_done() to detect the end of the list.
 */
int metaop_get_entry(struct metaop_entry *e, struct vt_rbuf *r);
/*
 * Reads the next extended attribute from r, a reader over an entry's xattrs. x points into those
 * bytes. Returns 0 or -EBADMSG.
 */
int metaop_next_xattr(struct metaop_xattr *x, struct vt_rbuf *r);

#endif
