// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/advice.h"

#include <ctype.h>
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

static bool begins_with(const char *text, const char *head)
{
	return strncmp(text, head, strlen(head)) == 0;
}

bool vt_advice_is_for_either_host(const char *command)
{
	return begins_with(command, "vmtwin standby ") || begins_with(command, "vmtwin unstandby ");
}

const char *vt_advice_line(char *out, size_t cap, const struct vt_advice *advice)
{
	const char *text = or_empty(advice->text), *command = or_empty(advice->command);
	const char *host = vt_advice_host(advice), *joint = text[0] ? "; " : "";
	if (!command[0])
		vt_message(out, cap, "%s", text);
	else if (host[0] && vt_advice_is_for_either_host(command))
		vt_message(out, cap, "%s%srun `%s`", text, joint, command);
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

static bool is_of_name(char c)
{
	return isalnum((unsigned char)c) || c == '-' || c == '_';
}

bool vt_advice_hide_name(char *text, const char *name)
{
	size_t len = strlen(name);
	bool found = false;
	for (char *at = text; len > 0 && (at = strstr(at, name)); at++) {
		if ((at > text && is_of_name(at[-1])) || is_of_name(at[len]))
			continue;
		*at = '\1';
		memmove(at + 1, at + len, strlen(at + len) + 1);
		found = true;
	}
	return found;
}

/* Cuts a text that has at least `max_bytes` bytes, before the character or the command that is
 * there. */
static void cut(char *text, size_t max_bytes)
{
	char *end = text + max_bytes, *command = NULL;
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
	vt_replace_control_chars(out);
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
