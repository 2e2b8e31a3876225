// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/advice.h"

#include <string.h>

#include "base/text/text.h"

static const char *or_empty(const char *text)
{
	return text ? text : "";
}

const char *vt_advice_host(const struct vt_advice *advice)
{
	return or_empty(advice->gone ? advice->stand_in : advice->host);
}

const char *vt_advice_line(char *out, size_t cap, const struct vt_advice *advice)
{
	const char *text = or_empty(advice->text), *command = or_empty(advice->command);
	const char *host = vt_advice_host(advice), *joint = text[0] ? "; " : "";
	if (!command[0])
		vt_message(out, cap, "%s", text);
	else if (host[0])
		vt_message(out, cap, "%s%srun `%s` on %s", text, joint, command, host);
	else if (or_empty(advice->host)[0])
		vt_message(out, cap, "%s%swhen %s is back, run `%s` there", text, joint,
			   advice->host, command);
	else
		vt_message(out, cap, "%s%srun `%s`", text, joint, command);
	return out;
}

void vt_advice_keep(char *out, size_t cap, const char *command)
{
	vt_text_line(out, cap, command);
	if (strcmp(out, command) != 0)
		out[0] = '\0';
}

/* Cuts a text that has at least `most` bytes, before the character or the command that is there. */
static void cut(char *text, size_t most)
{
	char *end = text + most, *command = NULL;
	while (end > text && (*end & 0xc0) == 0x80)
		end--;
	for (char *c = text; c < end; c++)
		if (*c == '`')
			command = command ? NULL : c;
	memcpy(command ? command : end, "...", sizeof "...");
}

void vt_vmessage(char *out, size_t cap, const char *fmt, va_list ap)
{
	if (vsnprintf(out, cap, fmt, ap) >= (int)cap && cap >= sizeof "...")
		cut(out, cap - sizeof "...");
	vt_plain(out);
}

void vt_vline(char *out, size_t cap, const char *fmt, va_list ap)
{
	vt_vmessage(out, cap, fmt, ap);
	while ((out = strchr(out, '\n')))
		*out = ' ';
}

void vt_message(char *out, size_t cap, const char *fmt, ...)
{
	va_list ap;
	va_start(ap, fmt);
	vt_vmessage(out, cap, fmt, ap);
	va_end(ap);
}
