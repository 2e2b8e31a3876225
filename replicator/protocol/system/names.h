/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * An asynchronous resolver of host names. The name service (files, DNS, or whatever nsswitch.conf
 * lists) may be slow or never answer. So each lookup runs in a thread of its own, with at most one
 * at a time for each name, and the last address found stays valid until another is found. A thread
 * that hangs is left behind, so use this only in a helper process that can be killed.
 */
#ifndef VMTWIN_PROTOCOL_SYSTEM_NAMES_H
#define VMTWIN_PROTOCOL_SYSTEM_NAMES_H

#include <stdbool.h>
#include <stddef.h>

#define VT_NAMES_MAX 64 /* further names are not resolved */

/* Which address family is preferred or required, as in corosync's totem.ip_version. */
enum vt_family { VT_SIX_FOUR, VT_FOUR_SIX, VT_FOUR, VT_SIX };

/*
 * A lookup function. It writes the numeric address of `name` to `ip`, which holds `cap` bytes, and
 * returns 0 or an error code of getaddrinfo(). It may block without limit.
 */
typedef int (*vt_names_find)(const char *name, enum vt_family family, char *ip, size_t cap);
/*
 * Resolves `name` with getaddrinfo(), and writes its numeric address to `ip`, which holds `cap`
 * bytes. Returns 0 or an EAI_* code. It may block without limit.
 */
int vt_names_getaddrinfo(const char *name, enum vt_family family, char *ip, size_t cap);

struct vt_names;

/*
 * Creates a resolver that uses `find`, or vt_names_getaddrinfo() if that is NULL. Returns 0 and
 * sets *out, or a negative errno. A resolver is never freed, because threads may still use it.
 */
int vt_names_open(struct vt_names **out, vt_names_find find);
/*
 * Returns a descriptor that becomes readable when a name's address or lookup error has changed.
 * vt_names_hear() resets it.
 */
int vt_names_fd(const struct vt_names *names);
/* Clears the pending notifications of vt_names_fd(), without blocking. */
void vt_names_hear(struct vt_names *names);
/*
 * Starts a lookup of `name` in the background, unless one is running. vt_names_get() has the result
 * later.
 */
void vt_names_ask(struct vt_names *names, const char *name, enum vt_family family);
/*
 * Copies the last numeric address found for `name` to `ip`, or "" if none was found yet. Sets
 * *error to the getaddrinfo() code of the last lookup, or to 0 if that did not fail.
 */
void vt_names_get(struct vt_names *names, const char *name, char *ip, size_t cap, int *error);

#endif
