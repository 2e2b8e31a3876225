// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/path/ranges.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>

int range_init(struct range_table *t, uint32_t cap)
{
	*t = (struct range_table){.entries = calloc(cap, sizeof *t->entries),
				  .cap = cap,
				  .next_order = 1};
	return t->entries ? 0 : -ENOMEM;
}

void range_free(struct range_table *t)
{
	free(t->entries);
	*t = (struct range_table){};
}

static bool overlap(const struct range_entry *a, const struct range_entry *b)
{
	bool same = a->file == b->file || a->file == 0 || b->file == 0;
	return same && a->start < b->end && b->start < a->end;
}

static bool is_tracking(const struct range_entry *e)
{
	return e->order == 0;
}

static int add(struct range_table *t, struct range_node *n, struct range_entry e)
{
	if (t->count == t->cap)
		return -ENOSPC;
	uint32_t blockers = 0;
	for (uint32_t i = 0; i < t->count; i++) {
		if (!overlap(&t->entries[i], &e))
			continue;
		if (!is_tracking(&t->entries[i]))
			blockers++;
		else if (!is_tracking(&e))
			t->entries[i].node->blockers++;
	}
	e.node = n;
	n->index = t->count;
	n->blockers = blockers;
	t->entries[t->count++] = e;
	return (int)blockers;
}

static struct range_entry rounded(uint64_t file, uint64_t start, uint64_t length)
{
	assert(file != 0);
	struct range_entry e = {.file = file, .start = start & ~(uint64_t)(RANGE_PAGE - 1)};
	if (length == 0 || length > UINT64_MAX - RANGE_PAGE - start)
		e.end = UINT64_MAX;
	else
		e.end = (start + length + RANGE_PAGE - 1) & ~(uint64_t)(RANGE_PAGE - 1);
	return e;
}

int range_add(struct range_table *t, struct range_node *n, uint64_t file, uint64_t start,
	      uint64_t length)
{
	struct range_entry e = rounded(file, start, length);
	e.order = t->next_order++;
	return add(t, n, e);
}

int range_add_all(struct range_table *t, struct range_node *n)
{
	struct range_entry e = {.file = 0, .start = 0, .end = UINT64_MAX, .order = t->next_order++};
	return add(t, n, e);
}

int range_track(struct range_table *t, struct range_node *n, uint64_t file, uint64_t start,
		uint64_t length)
{
	return add(t, n, rounded(file, start, length));
}

static struct range_entry take_out(struct range_table *t, const struct range_node *n)
{
	assert(n->index < t->count && t->entries[n->index].node == n);
	struct range_entry gone = t->entries[n->index];
	struct range_entry *last = &t->entries[--t->count];
	if (last->node != n) {
		t->entries[n->index] = *last;
		last->node->index = n->index;
	}
	return gone;
}

bool range_untrack(struct range_table *t, struct range_node *n)
{
	struct range_entry gone = take_out(t, n);
	assert(is_tracking(&gone));
	return n->blockers == 0;
}

void range_remove(struct range_table *t, struct range_node *n,
		  void (*ready)(void *ctx, struct range_node *n), void *ctx)
{
	struct range_entry gone = take_out(t, n);
	for (uint32_t i = 0; i < t->count; i++) {
		struct range_entry *e = &t->entries[i];
		if (e->order < gone.order || !overlap(e, &gone))
			continue;
		assert(e->node->blockers > 0);
		if (--e->node->blockers == 0)
			ready(ctx, e->node);
	}
}
