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

/* Returns the hash with which the entry was added. */
typedef uint64_t (*vt_hash_of)(const struct vt_hash_link *link);

/* A zeroed table is empty. It can be searched and freed, but nothing can be added to it. */
struct vt_hash {
	struct vt_hash_link **chain;
	unsigned bits; /* there are 2^bits chains */
	size_t count;
	vt_hash_of hash_of;
};

/*
 * Makes an empty table of 2^bits chains, 8 bytes each; bits is 1 to 31. Returns 0, or -ENOMEM.
 *
 * With hash_of, the table grows when its chains get long; without memory for that it only gets
 * slower. If hash_of is NULL, it never allocates again, and among equal keys the newest comes
 * first.
 */
int vt_hash_init(struct vt_hash *table, unsigned bits, vt_hash_of hash_of);
/* Frees the table's own memory and zeroes the table. Does not touch the entries. */
void vt_hash_free(struct vt_hash *table);
/* Empties the table, which stays usable. Does not touch the entries. */
void vt_hash_clear(struct vt_hash *table);

/* Adds an entry under this hash to an initialised table, without checking for duplicates. */
void vt_hash_add(struct vt_hash *table, struct vt_hash_link *link, uint64_t hash);
/* Removes an entry, without freeing it. It must be in the table under this hash. */
void vt_hash_remove(struct vt_hash *table, struct vt_hash_link *link, uint64_t hash);
/* Calls remove for each entry. It must take that entry out of the table, and add none. */
void vt_hash_drain(struct vt_hash *table, void (*remove)(struct vt_hash_link *link));

/* Returns the first link of the chain for this hash, or NULL if the chain is empty. */
struct vt_hash_link *vt_hash_chain(const struct vt_hash *table, uint64_t hash);

/* Returns the entry whose `member` is this link. */
#define VT_HASH_ENTRY(link, type, member) ((type *)(void *)((char *)(link)-offsetof(type, member)))

/* Returns the entry that contains link at this offset, or NULL if link is NULL. */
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

/* Returns hash combined with one more part of a key that has several parts. */
static inline uint64_t vt_hash_with(uint64_t hash, uint64_t part)
{
	hash *= 0xbf58476d1ce4e5b9u;
	return hash ^ hash >> 32 ^ part;
}

/* Returns hash combined with each byte of text. */
uint64_t vt_hash_with_text(uint64_t hash, const char *text);

#endif
