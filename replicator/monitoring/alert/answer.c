// SPDX-License-Identifier: GPL-2.0-or-later
/* Interprets a target's answer, and removes secrets from it before it is shown. Pure. */
#include "monitoring/alert/alert.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define SEPARATORS "/:@?&=#,;"
#define WORD_MIN 6 /* a shorter part of a URL is blanked only where it is a whole word */
#define RESPONSE "Response Details" /* in Apprise's log; the next line has the server's answer */
#define DIGITS "0123456789"

enum alert_result alert_of_status(long http_status)
{
	switch (http_status) {
	case 400:
	case 413:
	case 422:
		return ALERT_UNFIT;
	case 408:
	case 409:
	case 423:
	case 425:
	case 429:
		return ALERT_FAILED;
	default:
		if (http_status / 100 == 2)
			return ALERT_DELIVERED;
		if (http_status >= 300 && http_status < 500)
			return ALERT_REFUSED;
		return ALERT_FAILED;
	}
}

static void blank_word(char *text, const char *word)
{
	size_t len = strlen(word);
	for (char *at = text; len > 0 && (at = strcasestr(at, word)); at += len)
		if (len >= WORD_MIN || (!isalnum((unsigned char)at[len]) &&
					(at == text || !isalnum((unsigned char)at[-1]))))
			memset(at, '*', len);
}

static void decode_percents(char *word)
{
	char *out = word;
	for (const char *in = word; *in; out++) {
		bool coded = in[0] == '%' && isxdigit((unsigned char)in[1]) &&
			     isxdigit((unsigned char)in[2]);
		*out = coded ? (char)strtol((char[]){in[1], in[2], '\0'}, NULL, 16) : *in;
		in += coded ? 3 : 1;
	}
	*out = '\0';
}

void alert_redact_url(char *text, const char *url)
{
	char word[VT_TARGET_TEXT];
	const char *at = strstr(url, "://");
	for (size_t len; at; at += len) {
		at += strspn(at, SEPARATORS);
		if (!*at)
			break;
		len = strcspn(at, SEPARATORS);
		if (strchr("?&", at[-1]) && at[len] == '=')
			continue; /* the name of a parameter */
		snprintf(word, sizeof word, "%.*s", (int)len, at);
		blank_word(text, word);
		decode_percents(word);
		blank_word(text, word);
	}
}

/*
 * Apprise's exit code is the same for all failures. Its web services log "error=STATUS", and its
 * mail logs Python's "(CODE, b'TEXT')". What is not recognised is tried again.
 */
static enum alert_result refusal_in(const char *line)
{
	const char *status = strstr(line, "error="), *reply = strstr(line, "(5");
	enum alert_result result =
	    status ? alert_of_status(strtol(status + strlen("error="), NULL, 10)) : ALERT_FAILED;
	if (reply && strspn(reply + 1, DIGITS) == 3 && strncmp(reply + 4, ", b", 3) == 0)
		return strncmp(reply + 1, "552", 3) == 0 ? ALERT_UNFIT : ALERT_REFUSED;
	return result == ALERT_DELIVERED ? ALERT_FAILED : result;
}

static bool begins(const char *text, const char *with)
{
	return strncmp(text, with, strlen(with)) == 0;
}

/*
 * Returns the part of a line "DATE TIME - LEVEL - TEXT" that is worth showing, or NULL. The level
 * DEBUG has whole requests with their secrets, but only there does Apprise 1.9 log why a connection
 * failed.
 */
static const char *text_of(const char *line)
{
	static const char *const routine[] = {"Loaded ", "Notifying ", "Applying ",
					      "The persistent "};
	const char *level = isdigit((unsigned char)line[0]) ? strstr(line, " - ") : NULL;
	const char *text = level ? strstr(level + 3, " - ") : NULL;
	if (!text)
		return NULL;
	text += 3;
	if (begins(level + 3, "DEBUG"))
		return begins(text, "Socket Exception") || begins(text, RESPONSE) ? text : NULL;
	for (size_t i = 0; i < sizeof routine / sizeof *routine; i++)
		if (begins(text, routine[i]))
			return NULL;
	return text;
}

/*
 * After an error in the URL, Apprise prints its whole help. After a crash, the last line has the
 * reason.
 */
enum alert_result alert_read_apprise(char *log)
{
	char *out = log, *rest = log;
	const char *last = "";
	bool response_follows = false;
	do {
		const char *line = strsep(&rest, "\n"),
			   *text = response_follows ? line : text_of(line);
		last = line[0] && !isdigit((unsigned char)line[0]) ? line : last;
		response_follows = text && begins(text, RESPONSE);
		if (!text || response_follows)
			continue;
		if (out > log)
			*out++ = ' ';
		size_t len = strlen(text);
		out = (char *)memmove(out, text, len + 1) + len;
	} while (rest);
	if (out == log)
		memmove(log, last, strlen(last) + 1);
	return refusal_in(log);
}
