// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/shell.h"

#include <stdarg.h>
#include <stdbool.h>
#include <string.h>

const char VT_AND[] = "&&", VT_PIPE[] = "|", VT_INTO[] = ">";

void vt_shell_word(FILE *out, const char *text)
{
	static const char plain[] =
	    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.,:=/@%+";
	if (text[0] && strspn(text, plain) == strlen(text)) {
		fputs(text, out);
		return;
	}
	fputc('\'', out);
	for (; *text; text++)
		fputs(*text == '\'' ? "'\\''" : (char[]){*text, '\0'}, out);
	fputc('\'', out);
}

/* A word that is cut here is too long for any line. */
const char *vt_word(char out[VT_SHELL_MAX + 1], const char *fmt, ...)
{
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(out, VT_SHELL_MAX + 1, fmt, ap);
	va_end(ap);
	return out;
}

/*
 * Quotes do not keep a program from taking a name for an option. Paths are absolute, and the names
 * of units and hosts begin with no dash, but libvirt allows any name. In our commands it follows
 * virsh's verb, and virsh takes one that begins with two dashes only behind its option.
 */
static const char *option_for_name(const char *const *first, const char *const *word)
{
	if (word - first < 2 || strcmp(word[-2], "virsh") != 0 || strncmp(*word, "--", 2) != 0)
		return "";
	const char *verb = word[-1];
	if (strncmp(verb, "net-", 4) == 0)
		return "--network ";
	if (strncmp(verb, "pool-", 5) == 0)
		return "--pool ";
	if (strncmp(verb, "nwfilter-", 9) == 0)
		return "--nwfilter ";
	return "--domain ";
}

const char *vt_shell(char *out, size_t cap, const char *const *words)
{
	out[0] = '\0';
	FILE *line = fmemopen(out, cap, "w");
	if (!line)
		return out;
	for (const char *const *word = words; *word; word++) {
		fprintf(line, "%s%s", word == words ? "" : " ", option_for_name(words, word));
		if (*word == VT_AND || *word == VT_PIPE || *word == VT_INTO)
			fputs(*word, line);
		else
			vt_shell_word(line, *word);
	}
	bool fits = ftell(line) < (long)cap;
	if (fclose(line) != 0 || !fits)
		out[0] = '\0';
	return out;
}
