// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/data/hash.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define CHAIN_LONG 4u /* entries in the average chain, at which a table grows */
#define GROW_BITS 4u  /* much at once: moving all entries holds up the caller */
#define BITS_MAX 31u

static size_t chains(const struct vt_hash *table)
{
	return table->chain ? (size_t)1 << table->bits : 0;
}

/* Fibonacci hashing: the top bits of this product depend on all bits of the hash. */
static struct vt_hash_link **head_of(const struct vt_hash *table, uint64_t hash)
{
	return &table->chain[hash * 0x9e3779b97f4a7c15u >> (64 - table->bits)];
}

int vt_hash_init(struct vt_hash *table, unsigned bits, vt_hash_of hash_of)
{
	assert(bits >= 1 && bits <= BITS_MAX);
	*table = (struct vt_hash){.chain = calloc((size_t)1 << bits, sizeof(struct vt_hash_link *)),
				  .bits = bits,
				  .hash_of = hash_of};
	return table->chain ? 0 : -ENOMEM;
}

void vt_hash_free(struct vt_hash *table)
{
	free(table->chain);
	*table = (struct vt_hash){};
}

void vt_hash_clear(struct vt_hash *table)
{
	if (table->count > 0)
		memset(table->chain, 0, chains(table) * sizeof(struct vt_hash_link *));
	table->count = 0;
}

static void put(struct vt_hash *table, struct vt_hash_link *link, uint64_t hash)
{
	struct vt_hash_link **head = head_of(table, hash);
	link->next = *head;
	*head = link;
	table->count++;
}

static void grow(struct vt_hash *table)
{
	struct vt_hash larger;
	if (table->bits + GROW_BITS > BITS_MAX ||
	    vt_hash_init(&larger, table->bits + GROW_BITS, table->hash_of) < 0)
		return;
	for (size_t i = 0; i < chains(table); i++)
		for (struct vt_hash_link *next, *link = table->chain[i]; link; link = next) {
			next = link->next;
			put(&larger, link, table->hash_of(link));
		}
	free(table->chain);
	*table = larger;
}

void vt_hash_add(struct vt_hash *table, struct vt_hash_link *link, uint64_t hash)
{
	assert(table->chain);
	if (table->hash_of && table->count >> table->bits >= CHAIN_LONG)
		grow(table);
	put(table, link, hash);
}

void vt_hash_remove(struct vt_hash *table, struct vt_hash_link *link, uint64_t hash)
{
	struct vt_hash_link **at = head_of(table, hash);
	for (; *at != link; at = &(*at)->next)
		assert(*at);
	*at = link->next;
	table->count--;
}

void vt_hash_drain(struct vt_hash *table, void (*remove)(struct vt_hash_link *link))
{
	for (size_t i = 0; table->count > 0; i++)
		while (table->chain[i])
			remove(table->chain[i]);
}

struct vt_hash_link *vt_hash_chain(const struct vt_hash *table, uint64_t hash)
{
	return table->chain ? *head_of(table, hash) : NULL;
}

uint64_t vt_hash_with_text(uint64_t hash, const char *text)
{
	for (; *text; text++)
		hash = vt_hash_with(hash, (uint8_t)*text);
	return hash;
}
