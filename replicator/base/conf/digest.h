/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Digests of configuration: enough to name what differs, not enough to read it. */
#ifndef VMTWIN_BASE_CONF_DIGEST_H
#define VMTWIN_BASE_CONF_DIGEST_H

#include <stddef.h>

#include "base/log.h"

#define VT_DIGEST_MAX 1536
#define VT_HASH_MAX 16

/*
 * Writes the digest of a text of "key = value" lines to out: one word "key:hash" for each line, in
 * their order. Comments, blanks and the order of lines change no word. It omits `store`, which may
 * differ between the hosts, and fence.* and fence2.*, which may hold passwords. Returns 0, or with
 * a message in fail -EINVAL for a bad line or -ENAMETOOLONG if out is too small.
 */
int vt_digest_conf(const char *text, const char *path, char out[VT_DIGEST_MAX],
		   struct vt_fail *fail);
/*
 * Writes a hexadecimal hash of text to out. Comment lines, empty lines and the blanks around each
 * line do not count.
 */
void vt_digest_text(const char *text, char out[VT_HASH_MAX]);
/*
 * Compares two digests, and returns the number of keys that differ or are in only one of them.
 * Writes those keys to out[cap], separated by ", " and truncated if necessary.
 */
unsigned vt_digest_differ(const char *a, const char *b, char *out, size_t cap);

#endif
