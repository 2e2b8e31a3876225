/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A list of the names whose data was given up through the mount, in its file and in a frame. Each
 * entry is a u64: the XXH3-64 of a path below the unit's directory, with the kind as its seed. A
 * frame has the letter d before them, which tells it from a list of renames.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_REMOVALS_H
#define VMTWIN_PROTOCOL_WIRE_REMOVALS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define REMOVALS_LETTER 'd'
#define REMOVALS_MAX ((1u << 20) - sizeof(uint64_t)) /* bytes of a list */

enum removal_kind {
	REMOVAL_GONE = 1, /* the name was deleted or renamed */
	REMOVAL_REPLACED, /* another file has taken the name, or it was made shorter */
};

struct removals {
	uint64_t *entry; /* sorted */
	size_t count;
};

/* Returns the entry for the first `length` bytes of the path. */
uint64_t removals_entry(enum removal_kind kind, const char *path, size_t length);
/*
 * Decodes a frame's payload into list, and ignores a torn last entry. The caller frees it with
 * removals_free(). Returns 0, -EBADMSG or -ENOMEM.
 */
int removals_decode(struct removals *list, const uint8_t *payload, size_t length);
/* Frees the list's entries, and leaves it empty. */
void removals_free(struct removals *list);
/* Returns true if the list has an entry of that kind for the path, or for a directory above it. */
bool removals_cover(const struct removals *list, enum removal_kind kind, const char *path);

#endif
