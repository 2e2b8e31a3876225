/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Digests of configuration: enough to name what differs, not enough to read it. */
#ifndef VMTWIN_BASE_CONF_DIGEST_H
#define VMTWIN_BASE_CONF_DIGEST_H

#include <stddef.h>

#include "base/log.h"

#define VT_DIGEST_MAX 1536
#define VT_HASH_MAX 16

/*
 * The digest of a text of "key = value" lines, into out: "key:hash" words in the order of their
 * first coming. Neither comments nor blanks nor the order of lines change a word. Left out:
 * `store`, which may be another one on each host, and fence.*, which may hold passwords. 0, or
 * -EINVAL (fail: what is wrong), -ENAMETOOLONG.
 */
int vt_digest_conf(const char *text, const char *path, char out[VT_DIGEST_MAX],
		   struct vt_fail *fail);
/* A hash of a text's lines, without comments, empty lines and blanks around. */
void vt_digest_text(const char *text, char out[VT_HASH_MAX]);
/* The keys whose words differ or are in one digest alone, separated by ", ", into out (cut at cap).
 * Their number. */
unsigned vt_digest_differ(const char *a, const char *b, char *out, size_t cap);

#endif
