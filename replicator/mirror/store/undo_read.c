// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/store/undo_read.h"

#include <string.h>

/* Returns 1 if an intact record begins at `at`, 0 if none does, or the negative errno of a read. */
static int read_record(struct undo_reader *r, uint64_t at)
{
	ssize_t n = r->read(r->ctx, r->record, UNDO_HEAD, at);
	if (n != UNDO_HEAD || !undo_decode(&r->head, r->record))
		return n < 0 ? (int)n : 0;
	n = r->read(r->ctx, r->record + UNDO_HEAD, r->head.stored, at + UNDO_HEAD);
	if (n != (ssize_t)r->head.stored)
		return n < 0 ? (int)n : 0;
	return undo_intact(&r->head, r->record + UNDO_HEAD);
}

/*
 * No record begins at r->at. A mark behind it proves that one was durable there. Other records
 * prove nothing, since a disk writes those of one batch in any order. But a file of an older
 * release has no marks, and a refusal is better than a wrong image.
 */
static int judge_rest(struct undo_reader *r)
{
	const size_t magic = strlen(UNDO_MAGIC);
	for (uint64_t from = r->at + 1;; from += sizeof r->window - magic + 1) {
		ssize_t n = r->read(r->ctx, r->window, sizeof r->window, from);
		if (n < 0)
			return (int)n;
		const uint8_t *hit = r->window, *end = r->window + n;
		for (; (hit = memmem(hit, (size_t)(end - hit), UNDO_MAGIC, magic)); hit++) {
			uint64_t at = from + (uint64_t)(hit - r->window);
			int rc = read_record(r, at);
			if (rc < 0)
				return rc;
			if (rc > 0 && (!r->marked || undo_is_mark(&r->head, at)))
				return UNDO_DAMAGED;
		}
		if ((size_t)n < sizeof r->window)
			return UNDO_END;
	}
}

int undo_next(struct undo_reader *r)
{
	for (;;) {
		int rc = read_record(r, r->at);
		if (rc < 0)
			return rc;
		if (rc == 0)
			return judge_rest(r);
		bool mark = undo_is_mark(&r->head, r->at);
		r->at += UNDO_HEAD + r->head.stored;
		if (!mark)
			return UNDO_GRAIN;
		r->marked = true;
	}
}
