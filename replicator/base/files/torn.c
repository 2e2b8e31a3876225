// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/files/torn.h"

#include <string.h>

size_t vt_torn_repair(char *block, size_t len, bool *in_line)
{
	size_t kept = 0;
	for (size_t i = 0; i < len; i++) {
		if (!block[i] && !*in_line)
			continue;
		if (!block[i])
			block[i] = '\n';
		*in_line = block[i] != '\n';
		block[kept++] = block[i];
	}
	return kept;
}

bool vt_torn_line(char **line, size_t *cap, FILE *in)
{
	int first = getc(in);
	while (first == '\0')
		first = getc(in);
	if (ungetc(first, in) == EOF)
		return false;
	ssize_t got = getline(line, cap, in);
	if (got <= 0)
		return false;
	ssize_t len = (ssize_t)strlen(*line);
	if (len == got)
		return true;
	memcpy(*line + len, "\n", 2);
	return fseeko(in, len - got, SEEK_CUR) == 0;
}
