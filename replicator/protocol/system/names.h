/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Addresses of host names. Who answers (files, DNS, whatever nsswitch.conf names) may take any time
 * or never answer: each name is asked for by a thread of its own, one at a time, and the address
 * found last stands until there is another one. For a helper process, which can be killed: a thread
 * that hangs is left behind.
 */
#ifndef VMTWIN_PROTOCOL_SYSTEM_NAMES_H
#define VMTWIN_PROTOCOL_SYSTEM_NAMES_H

#include <stdbool.h>
#include <stddef.h>

#define VT_NAMES_MAX 64 /* further names are not found */

/* Which address of a name is taken, as corosync's totem.ip_version has it. */
enum vt_family { VT_SIX_FOUR, VT_FOUR_SIX, VT_FOUR, VT_SIX };

/* Writes the address in numbers to ip. 0, or getaddrinfo's error. May take any time. */
typedef int (*vt_names_find)(const char *name, enum vt_family family, char *ip, size_t cap);
int vt_names_getaddrinfo(const char *name, enum vt_family family, char *ip, size_t cap);

struct vt_names;

/* find: NULL for vt_names_getaddrinfo. 0 or negative errno. Never freed: threads may still use
 * it. */
int vt_names_open(struct vt_names **out, vt_names_find find);
/* Readable when an address was found or lost; vt_names_hear empties it. */
int vt_names_fd(const struct vt_names *names);
void vt_names_hear(struct vt_names *names);
/* Asks for the name's address, unless that is under way; the answer comes later. */
void vt_names_ask(struct vt_names *names, const char *name, enum vt_family family);
/* The address found last, in numbers; "" if none was yet. *error: why the last question failed,
 * getaddrinfo's code; 0: it didn't. */
void vt_names_get(struct vt_names *names, const char *name, char *ip, size_t cap, int *error);

#endif
