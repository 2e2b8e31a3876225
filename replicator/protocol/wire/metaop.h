/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Payloads of VF_META (one change of names or attributes) and VF_TREE (entries of the source's
 * tree). Decoded text points into the payload, where it is terminated; it lives as long as the
 * payload.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_METAOP_H
#define VMTWIN_PROTOCOL_WIRE_METAOP_H

#include "base/data/buf.h"

#define MO_NAME_MAX 255	    /* bytes of a file's or an attribute's name */
#define MO_TARGET_MAX 4095  /* bytes of a symlink's target */
#define MO_VALUE_MAX 65536u /* bytes of an attribute's value */
#define MO_XATTRS_MAX 1024u /* attributes of one file */
/* An encoded operation always fits; so does an entry without attributes. */
#define MO_OP_MAX (MO_VALUE_MAX + MO_TARGET_MAX + 2 * MO_NAME_MAX + 256)

enum mo_kind {
	MO_CREATE =
	    1,	 /* parent/name gets the new file `file`; mode has the type; target: of a symlink */
	MO_LINK, /* parent/name becomes another name of file */
	MO_UNLINK,	/* parent/name */
	MO_RMDIR,	/* parent/name */
	MO_RENAME,	/* parent/name -> parent2/name2; flags as for renameat2 */
	MO_SETATTR,	/* file; flags: MO_SET_* */
	MO_SETXATTR,	/* file, name, value; flags as for setxattr */
	MO_REMOVEXATTR, /* file, name */
	MO_FORGET,	/* file has no name and no user any more: its id ends */
	MO_KINDS
};

enum mo_set {
	MO_SET_MODE = 1,
	MO_SET_UID = 2,
	MO_SET_GID = 4,
	MO_SET_SIZE = 8,
	MO_SET_ATIME = 16,
	MO_SET_MTIME = 32,
	MO_SET_ALL = 63
};

struct mo_time {
	int64_t sec;
	uint32_t nsec; /* below a second */
};

struct mo_op {
	uint8_t kind; /* enum mo_kind */
	uint32_t flags;
	uint64_t parent, parent2, file; /* session ids, 0: none */
	uint32_t mode, uid, gid;
	uint64_t size;
	struct mo_time atime, mtime;
	const char *name, *name2; /* "" if unused, never NULL after decoding */
	const char *target;
	const uint8_t *value;
	uint32_t value_len;
};

/* One entry; a VF_TREE payload holds any number of them, parents before children. */
struct mo_entry {
	uint64_t file, parent; /* parent 0: the root itself, whose name is "" */
	bool link;	       /* file came before: this is one more name of it */
	uint32_t mode, uid, gid;
	uint64_t size;
	struct mo_time atime, mtime;
	const char *name, *target;
	uint32_t xattr_count;
	const uint8_t *xattrs; /* encoded list, for mo_next_xattr */
	uint32_t xattrs_len;
};

struct mo_xattr {
	const char *name;
	const uint8_t *value;
	uint32_t len;
};

/*
 * Returns true if name is a valid path component: not empty, "." or "..", without a slash, and at
 * most MO_NAME_MAX bytes long.
 */
bool mo_name_ok(const char *name);

/* Appends an operation to w. NULL strings are encoded as "". */
void mo_put_op(struct vt_wbuf *w, const struct mo_op *op);
/*
 * Decodes and validates a payload that holds exactly one operation. The strings and the value in op
 * point into it. Returns 0 or -EBADMSG.
 */
int mo_get_op(struct mo_op *op, const void *payload, size_t len);

/*
 * Appends an entry without its extended attributes to w. Exactly e->xattr_count calls of
 * mo_put_xattr() must follow.
 */
void mo_put_entry(struct vt_wbuf *w, const struct mo_entry *e);
/* Appends one extended attribute of the preceding entry to w. */
void mo_put_xattr(struct vt_wbuf *w, const struct mo_xattr *x);
/*
 * Reads the next entry from r, and validates it and its attributes. Returns 0 or -EBADMSG. Use
 * vt_rbuf_done() to detect the end of the list.
 */
int mo_get_entry(struct mo_entry *e, struct vt_rbuf *r);
/*
 * Reads the next extended attribute from r, a reader over an entry's xattrs. x points into those
 * bytes. Returns 0 or -EBADMSG.
 */
int mo_next_xattr(struct mo_xattr *x, struct vt_rbuf *r);

#endif
