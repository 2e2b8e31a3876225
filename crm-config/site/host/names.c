// SPDX-License-Identifier: GPL-2.0-or-later
/* Space-separated lists of words that may be truncated. Does no I/O. */
#include <stdio.h>
#include <string.h>

#include "base/text/text.h"
#include "crm-config/site/host/parts.h"

static bool cut_off(const char *list)
{
	size_t len = strlen(list);
	return len >= 3 && strcmp(list + len - 3, "...") == 0;
}

bool host_word_add(char *list, size_t cap, const char *word)
{
	static const char more[] = " ...";
	size_t len = strlen(list);
	if (cut_off(list))
		return false;
	if (!word[0] || strpbrk(word, " \t\n") || vt_word_in(list, word))
		return true;
	if (len + strlen(word) + sizeof more + 1 > cap) {
		memcpy(list + len, more, sizeof more);
		return false;
	}
	snprintf(list + len, cap - len, "%s%s", len ? " " : "", word);
	return true;
}

bool host_word_in(const char *list, const char *word)
{
	return vt_word_in(list, word) || cut_off(list);
}
