// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/binary.h"

#include <glib.h>
#include <string.h>

#define LINE_BYTES 57

/* GLib's own breaking of lines adds an empty one after a last line that is full. */
bool binary_encode(FILE *out, const void *bytes, size_t count)
{
	for (size_t at = 0; at < count; at += LINE_BYTES) {
		g_autofree char *line =
		    g_base64_encode((const guchar *)bytes + at, MIN(count - at, LINE_BYTES));
		fprintf(out, "%s\n", line);
	}
	return fflush(out) == 0 && !ferror(out);
}

/* GLib skips what is not base64, so the bytes count only if they give the same letters again. */
bool binary_decode(FILE *out, const char *text, size_t length)
{
	gsize count = 0;
	g_autoptr(GString) letters = g_string_sized_new(length);
	for (size_t i = 0; i < length; i++)
		if (text[i] != '\n')
			g_string_append_c(letters, text[i]);
	g_autofree guchar *bytes = g_base64_decode(letters->str, &count);
	g_autofree char *again = g_base64_encode(bytes, count);
	if (strlen(again) != letters->len || strcmp(again, letters->str) != 0)
		return false;
	fwrite(bytes, 1, count, out);
	return fflush(out) == 0 && !ferror(out);
}
