/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A small bounded set of key/value strings: requests and replies of the control socket. Encoded as
 * "key\0value\0key\0value\0": readable in a trace, extensible, decoded with one pass of checks.
 */
#ifndef VMTWIN_BASE_DATA_KV_H
#define VMTWIN_BASE_DATA_KV_H

#include <stdbool.h>
#include <stddef.h>

#define VT_KV_MAX 12288 /* bytes of one encoded set */

struct vt_kv {
	size_t len;
	bool failed; /* an addition did not fit or had a bad key */
	char bytes[VT_KV_MAX];
};

/* Makes kv an empty set, and clears kv->failed. */
void vt_kv_init(struct vt_kv *kv);
/*
 * Appends key with a printf-formatted value. Keys are [a-z0-9._-]{1,31}; of duplicate keys,
 * vt_kv_get() finds the first. If the key is invalid or the pair does not fit, adds nothing and
 * sets kv->failed.
 */
void vt_kv_add(struct vt_kv *kv, const char *key, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* Returns the first value of key, which points into kv, or NULL if the key is absent. */
const char *vt_kv_get(const struct vt_kv *kv, const char *key);
/* Returns the value of key as a decimal number, or fallback if it is absent or no valid long. */
long vt_kv_long(const struct vt_kv *kv, const char *key, long fallback);
/*
 * Validates an encoded set of len untrusted bytes and copies it into kv. Returns 0, or -EBADMSG and
 * leaves kv empty.
 */
int vt_kv_decode(struct vt_kv *kv, const void *data, size_t len);
/*
 * Points *key and *value at the pair at *pos, and advances *pos, which starts at 0. Returns false
 * if no pair is left.
 */
bool vt_kv_next(const struct vt_kv *kv, size_t *pos, const char **key, const char **value);

#endif
