// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/protect/warnings.h"

#include <string.h>

static const struct protect_warning *find(const struct protect_warnings *all, const char *pattern)
{
	for (const struct protect_warning *w = all->printed; w < all->printed + all->count; w++)
		if (strcmp(w->pattern, pattern) == 0)
			return w;
	return NULL;
}

void protect_warn(struct protect_warnings *all, FILE *out, const char *host, const char *vm,
		  const char *text)
{
	struct protect_warning warning;
	snprintf(warning.pattern, sizeof warning.pattern, "%s", text);
	vt_advice_hide_name(warning.pattern, vm);
	if (find(all, warning.pattern)) {
		/* Its first clause says which one it is. */
		fprintf(out, "  warning on %s: %.*s (as above)\n", host, (int)strcspn(text, ",;"),
			text);
		return;
	}
	fprintf(out, "  warning on %s: %s\n", host, text);
	if (all->count < PROTECT_WARNINGS_MAX)
		all->printed[all->count++] = warning;
}
