// SPDX-License-Identifier: GPL-2.0-or-later
/* A log after a power cut: read in blocks or in lines, it is the same text, without NUL bytes. */
#include "tests/fuzz/fuzz.h"

#include "base/files/torn.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	if (size == 0)
		return 0;
	char *text = text_of(data, size), *file = text_of(data, size), *line = NULL;
	size_t len = vt_torn_repair(text, size, &(bool){false}), at = 0, cap = 0;
	FILE *in = fmemopen(file, size, "r");
	require(in != NULL);
	for (; vt_torn_line(&line, &cap, in); at += strlen(line))
		require(strlen(line) <= len - at && memcmp(text + at, line, strlen(line)) == 0);
	require(at == len);
	fclose(in);
	free(line);
	free(file);
	free(text);
	return 0;
}
