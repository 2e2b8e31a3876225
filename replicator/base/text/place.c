// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/place.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

const char *vt_source(char out[PATH_MAX], const char *path)
{
	if (strncmp(path, VT_DRAFT_DIR, strlen(VT_DRAFT_DIR)) != 0)
		return path;
	ssize_t len = readlink(path, out, PATH_MAX - 1);
	if (len < 0)
		return VT_DRAFT;
	out[len] = '\0';
	return out;
}

const char *vt_place(char out[PATH_MAX], const char *source, unsigned line)
{
	if (line == VT_NO_LINE || strcmp(source, VT_DRAFT) == 0)
		return source;
	snprintf(out, PATH_MAX, "%s:%u", source, line);
	return out;
}
