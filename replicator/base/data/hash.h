/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A hash table with chaining. Its entries belong to the caller: each has a struct vt_hash_link for
 * every table that it is in, so adding one cannot fail. The table knows no keys. The caller makes a
 * 64-bit hash of the key (a number may be its own hash), and compares the keys of VT_HASH_EACH.
 */
#ifndef VMTWIN_BASE_DATA_HASH_H
#define VMTWIN_BASE_DATA_HASH_H

#include <stddef.h>
#include <stdint.h>

struct vt_hash_link {
	struct vt_hash_link *next;
};

/* The hash with which an entry was added. */
typedef uint64_t (*vt_hash_of)(const struct vt_hash_link *link);

/* Zeroed: empty. It can be searched and freed, but nothing can be added. */
struct vt_hash {
	struct vt_hash_link **chain;
	unsigned bits; /* there are 2^bits chains */
	size_t count;
	vt_hash_of hash_of;
};

/*
 * Makes an empty table of 2^bits chains, 8 bytes each; bits is 1 to 31. With hash_of it grows when
 * its chains get long; without memory for that it is slower, not wrong. With NULL it never
 * allocates again, and of equal keys the newest comes first. 0 or -ENOMEM.
 */
int vt_hash_init(struct vt_hash *table, unsigned bits, vt_hash_of hash_of);
/* Neither of these two touches the entries. */
void vt_hash_free(struct vt_hash *table);
void vt_hash_clear(struct vt_hash *table);

void vt_hash_add(struct vt_hash *table, struct vt_hash_link *link, uint64_t hash);
/* The entry must be in the table. */
void vt_hash_remove(struct vt_hash *table, struct vt_hash_link *link, uint64_t hash);
/* Calls remove for each entry. It must take that entry out of the table, and add none. */
void vt_hash_drain(struct vt_hash *table, void (*remove)(struct vt_hash_link *link));

/* The first link of the chain in which this hash is; NULL: it is empty. */
struct vt_hash_link *vt_hash_chain(const struct vt_hash *table, uint64_t hash);

/* The entry whose `member` is this link. */
#define VT_HASH_ENTRY(link, type, member) ((type *)(void *)((char *)(link)-offsetof(type, member)))

static inline void *vt_hash_entry_or_null(struct vt_hash_link *link, size_t offset)
{
	return link ? (char *)link - offset : NULL;
}

/* A loop with `type *entry` over all entries with this hash, and a few others. */
/* NOLINTBEGIN(bugprone-macro-parentheses): a declaration */
#define VT_HASH_EACH(type, entry, member, table, hash)                                      \
	for (type *entry =                                                                  \
		 vt_hash_entry_or_null(vt_hash_chain(table, hash), offsetof(type, member)); \
	     entry; entry = vt_hash_entry_or_null(entry->member.next, offsetof(type, member)))
/* NOLINTEND(bugprone-macro-parentheses) */

/* The hash of a key of several parts: that of the parts so far, and one more. */
static inline uint64_t vt_hash_with(uint64_t hash, uint64_t part)
{
	hash *= 0xbf58476d1ce4e5b9u;
	return hash ^ hash >> 32 ^ part;
}

uint64_t vt_hash_with_text(uint64_t hash, const char *text);

#endif
