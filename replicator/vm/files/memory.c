// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/files/memory.h"

#include <ctype.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

uint64_t vm_kib_of(const char *number, const char *unit)
{
	static const char steps[] = "bkmgt";
	const char *step = strchr(steps, unit[0] ? tolower((unsigned char)unit[0]) : 'k');
	bool decimal = strlen(unit) == 2;
	uint64_t factor = decimal ? 1000 : 1024;
	uint64_t bytes = strtoull(number, NULL, 10);
	for (; step && step > steps; step--)
		bytes = bytes > UINT64_MAX >> 10 ? UINT64_MAX : bytes * factor;
	return bytes >> 10;
}

uint64_t vm_number_in(const char *path, const char *key)
{
	char line[128];
	bool found = false;
	FILE *in = fopen(path, "re");
	while (in && !found && fgets(line, sizeof line, in))
		found = strncmp(line, key, strlen(key)) == 0;
	if (in)
		fclose(in);
	return found ? strtoull(line + strlen(key), NULL, 10) : 0;
}
