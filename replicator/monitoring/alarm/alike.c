// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Decides whether two events report the same thing about two VMs. Their texts are compared, because
 * format 1 of the history has an event's reason and figures only there, and a message may be made
 * from the other host's events or from stored ones. A new member would not help: stored events lack
 * it, and the previous release drops it from what it passes on. No phrase is searched for, so any
 * text may be reworded. The answer only decides which events share a paragraph.
 */
#include <ctype.h>
#include <strings.h>

#include "monitoring/alarm/internal.h"
#include "monitoring/alarm/present.h"

#define DIGITS "0123456789"

struct reader {
	const char *at, *unit;
};

/*
 * Returns the length of the unit's name if the reader is at it, else 0. Case is ignored, because a
 * VM's own name may differ in case.
 */
static size_t name_bytes(const struct reader *r)
{
	size_t len = strlen(r->unit);
	return strncasecmp(r->at, r->unit, len) == 0 && !isalnum((unsigned char)r->at[len]) ? len
											    : 0;
}

static size_t time_bytes(const struct reader *r)
{
	size_t len = strspn(r->at, DIGITS ":");
	return len == strlen("23:59:59") && r->at[2] == ':' && r->at[5] == ':' ? len : 0;
}

static size_t figure_bytes(const struct reader *r)
{
	return strspn(r->at, DIGITS);
}

/* If both readers are at a word of this kind, moves them past it and returns true. */
static bool pass(struct reader *a, struct reader *b, size_t (*bytes)(const struct reader *))
{
	size_t of_a = bytes(a), of_b = bytes(b);
	if (of_a == 0 || of_b == 0)
		return false;
	a->at += of_a;
	b->at += of_b;
	return true;
}

static enum alarm_likeness compare(struct reader a, struct reader b)
{
	enum alarm_likeness likeness = ALARM_SAME;
	for (bool in_word = false; *a.at || *b.at; in_word = isalnum((unsigned char)a.at[-1])) {
		if (!in_word && (pass(&a, &b, name_bytes) || pass(&a, &b, time_bytes)))
			continue;
		size_t len = figure_bytes(&a);
		bool equal = len == figure_bytes(&b) && strncmp(a.at, b.at, len) == 0;
		if (!in_word && pass(&a, &b, figure_bytes))
			likeness = equal ? likeness : ALARM_OTHER_FIGURES;
		else if (*a.at++ != *b.at++)
			return ALARM_UNLIKE;
	}
	return likeness;
}

static enum alarm_likeness compare_texts(const struct alarm_event *a, const char *of_a,
					 const struct alarm_event *b, const char *of_b)
{
	return compare((struct reader){of_a, a->unit}, (struct reader){of_b, b->unit});
}

enum alarm_likeness alarm_alike(const struct alarm_event *a, const struct alarm_event *b,
				enum alarm_notice notice)
{
	if (a->cause != b->cause || !a->unit[0] || !b->unit[0] ||
	    alarm_text_equals(a->unit, b->unit))
		return ALARM_UNLIKE;
	const struct alarm_words of_a = alarm_words_of(a), of_b = alarm_words_of(b);
	if (notice == ALARM_NOTICE_ALL_CLEAR)
		return compare_texts(a, of_a.end_text, b, of_b.end_text);
	if (!alarm_text_equals(of_a.host, of_b.host) || !of_a.over != !of_b.over)
		return ALARM_UNLIKE;
	if (compare_texts(a, of_a.command, b, of_b.command) != ALARM_SAME ||
	    compare_texts(a, of_a.end_text, b, of_b.end_text) == ALARM_UNLIKE)
		return ALARM_UNLIKE;
	return compare_texts(a, of_a.text, b, of_b.text);
}
