// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Helpers of the SafeKit import: report lines, hiding of secrets, and parsing of times and names.
 */
#include <errno.h>
#include <stdarg.h>
#include <string.h>

#include "base/conf/quantity.h"
#include "base/conf/secret.h"
#include "crm-config/plan/safekit/internal.h"

#define TIME_MAX_MS (3650ull * 24 * 3600 * 1000)

static const char *const verdict_word[] = {[SAFEKIT_TAKEN] = "taken over",
					   [SAFEKIT_CHANGED] = "changed",
					   [SAFEKIT_LEFT] = "not taken over"};

static void begin_line(struct safekit_import *m, enum safekit_verdict verdict, unsigned line)
{
	m->out->taken += verdict == SAFEKIT_TAKEN;
	m->out->changed += verdict == SAFEKIT_CHANGED;
	m->out->left += verdict == SAFEKIT_LEFT;
	fprintf(m->report, "%s:%u: %s: ", m->doc->path, line, verdict_word[verdict]);
}

/* Returns true if value contains the value of a macro that is a secret. */
static bool has_secret(const struct safekit_doc *doc, const char *value)
{
	for (unsigned i = 0; i < doc->macros; i++) {
		const char *secret = doc->attr[doc->macro[i].value].value;
		if (secret[0] && vt_is_secret(doc->attr[doc->macro[i].name].value) &&
		    strstr(value, secret))
			return true;
	}
	return false;
}

const char *safekit_shown(const struct safekit_doc *doc, const char *name, const char *value)
{
	return vt_is_secret(name) || has_secret(doc, value) ? "(not shown)" : value;
}

void safekit_report(struct safekit_import *m, enum safekit_verdict verdict, unsigned line,
		    const char *fmt, ...)
{
	va_list ap;
	begin_line(m, verdict, line);
	va_start(ap, fmt);
	vfprintf(m->report, fmt, ap);
	va_end(ap);
	fputc('\n', m->report);
}

void safekit_report_attr(struct safekit_import *m, enum safekit_verdict verdict,
			 const struct safekit_elem *e, const struct safekit_attr *a,
			 const char *fmt, ...)
{
	va_list ap;
	begin_line(m, verdict, a->line);
	fprintf(m->report, "%s %s=\"%.200s\"", e->name, a->name,
		safekit_shown(m->doc, a->name, a->value));
	va_start(ap, fmt);
	vfprintf(m->report, fmt, ap);
	va_end(ap);
	fputc('\n', m->report);
}

const char *safekit_tag(const struct safekit_doc *doc, const struct safekit_elem *e, char *out,
			size_t cap)
{
	size_t len = (size_t)snprintf(out, cap, "<%s", e->name);
	for (unsigned i = 0; i < e->attrs && len < cap; i++) {
		const struct safekit_attr *a = &doc->attr[e->first + i];
		len += (size_t)snprintf(out + len, cap - len, " %s=\"%s\"", a->name,
					safekit_shown(doc, a->name, a->value));
	}
	if (len + 1 < cap)
		snprintf(out + len, cap - len, ">");
	else
		memcpy(out + cap - 5, "...>", 5);
	return out;
}

void safekit_todo(struct safekit_import *m, const char *line, const char *why, ...)
{
	va_list ap;
	m->out->to_complete++;
	if (m->plan.todos == SAFEKIT_TODO_MAX)
		return;
	struct safekit_todo *t = &m->plan.todo[m->plan.todos++];
	snprintf(t->line, sizeof t->line, "%s", line);
	va_start(ap, why);
	vsnprintf(t->why, sizeof t->why, why, ap);
	va_end(ap);
}

int safekit_bad(struct safekit_import *m, unsigned line, const char *fmt, ...)
{
	char text[400];
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	return vt_fail(m->fail, -EINVAL, "%s:%u: %s", m->doc->path, line, text);
}

bool safekit_time_parse(const char *text, uint64_t unit_ms, uint64_t *ms)
{
	/* It is not known what SafeKit makes of a fraction. */
	return !strchr(text, '.') && vt_duration_parse(text, unit_ms, ms) && *ms <= TIME_MAX_MS;
}

#define ALNUM "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

bool safekit_address_ok(const char *text)
{
	size_t len = strlen(text);
	return len >= 1 && len <= VT_HOST_NAME_MAX && text[0] != '-' &&
	       strspn(text, ALNUM ".-_:%") == len;
}
