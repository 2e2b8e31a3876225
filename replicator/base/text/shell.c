// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/shell.h"

#include <assert.h>
#include <stdarg.h>
#include <stdbool.h>
#include <string.h>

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

/*
 * Quotes do not keep a program from taking a name for an option. Paths are absolute, and the names
 * of units and hosts begin with no dash, but libvirt allows any name. virsh takes one that begins
 * with two dashes only behind its option: this returns it if `begun` ends with "virsh VERB ".
 */
static const char *option_for_name(const char *begun)
{
	for (const char *verb = begun; (verb = strstr(verb, "virsh "));) {
		verb += strlen("virsh ");
		const char *rest = verb + strcspn(verb, " ");
		if (strcmp(rest, " ") == 0 || strcmp(rest, " --disable ") == 0)
			return strncmp(verb, "net-", 4) == 0	    ? "--network "
			       : strncmp(verb, "pool-", 5) == 0	    ? "--pool "
			       : strncmp(verb, "nwfilter-", 9) == 0 ? "--nwfilter "
								    : "--domain ";
	}
	return "";
}

const char *vt_shell(char *out, size_t cap, const char *words, ...)
{
	va_list ap;
	out[0] = '\0';
	FILE *line = fmemopen(out, cap, "w");
	if (!line)
		return out;
	va_start(ap, words);
	for (; *words; words++) {
		if (*words != '%') {
			fputc(*words, line);
		} else if (*++words == 'u') {
			fprintf(line, "%u", va_arg(ap, unsigned));
		} else {
			assert(*words == 's');
			const char *word = va_arg(ap, const char *);
			if (strncmp(word, "--", 2) == 0 && fflush(line) == 0)
				fputs(option_for_name(out), line);
			vt_shell_word(line, word);
		}
	}
	va_end(ap);
	bool fits = ftell(line) < (long)cap;
	if (fclose(line) != 0 || !fits)
		out[0] = '\0';
	return out;
}
