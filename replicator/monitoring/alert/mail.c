// SPDX-License-Identifier: GPL-2.0-or-later
/* Formats a message as plain text for sendmail. Nothing in it can become a header or markup. */
#include "monitoring/alert/alert.h"

#include <string.h>
#include <time.h>

#include "base/text/json_read.h"

#define WIDTH 76
#define HEADER_MAX 400

/* Writes a header in ASCII on one line, without characters that a mail reader would decode. */
static void put_header(FILE *out, const char *before, const char *text, const char *after)
{
	fputs(before, out);
	for (size_t i = 0; i < HEADER_MAX && text[i]; i++) {
		unsigned char c = (unsigned char)text[i];
		fputc(c < ' ' || c > '~' || c == '=' ? '_' : c, out);
	}
	fputs(after, out);
}

/* Returns the length of the next line. An indented line is a command, and is not wrapped. */
static size_t line_length(const char *text)
{
	size_t len = strcspn(text, "\n");
	if (len <= WIDTH || text[0] == ' ')
		return len;
	const char *blank = memrchr(text, ' ', WIDTH + 1);
	return blank ? (size_t)(blank - text) : strcspn(text, " \n");
}

void alert_put_mail(FILE *out, const char *to, const char *from, const struct json_object *message)
{
	char date[64];
	struct tm now;
	strftime(date, sizeof date, "%a, %d %b %Y %T %z", localtime_r(&(time_t){time(NULL)}, &now));
	if (from[0])
		fprintf(out, "From: vmtwin <%s>\n", from);
	fprintf(out, "To: %s\nDate: %s\n", to, date);
	put_header(out, "Subject: ", vt_json_get_text(message, "subject"), "\n");
	/*
	 * Both hosts use the same id, so mail programs show a message once even if it is sent
	 * twice.
	 */
	put_header(out, "Message-ID: <", vt_json_get_text(message, "id"), "@vmtwin.invalid>\n");
	fputs("Auto-Submitted: auto-generated\nMIME-Version: 1.0\n"
	      "Content-Type: text/plain; charset=utf-8\nContent-Transfer-Encoding: 8bit\n\n",
	      out);
	for (const char *text = vt_json_get_text(message, "body"); *text;) {
		size_t len = line_length(text);
		fprintf(out, "%.*s\n", (int)len, text);
		text += len + (text[len] != '\0');
	}
}
