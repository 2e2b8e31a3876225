/* SPDX-License-Identifier: GPL-2.0-or-later */
/* "Did you mean ...?": the known word nearest to a mistyped one. Pure. */
#ifndef VMTWIN_BASE_TEXT_NEAREST_H
#define VMTWIN_BASE_TEXT_NEAREST_H

#include <stddef.h>

/*
 * Returns the word of known[count] that the fewest insertions, deletions, replacements and swaps of
 * adjacent letters separate from word. Returns NULL if that takes more edits than a typo would: the
 * limit is a third of the word's letters, but at least 2. Words of more than 63 bytes never match.
 */
const char *vt_nearest(const char *word, const char *const *known, size_t count);

#endif
