// SPDX-License-Identifier: GPL-2.0-or-later
/* Findings, and the sums in their texts. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "crm-config/plan/cluster/parts.h"

const char *cf_seconds(uint64_t ms, char out[CF_SECONDS_TEXT])
{
	int n = snprintf(out, CF_SECONDS_TEXT, "%llu.%03llu", (unsigned long long)(ms / 1000),
			 (unsigned long long)(ms % 1000));
	while (n > 1 && out[n - 1] == '0')
		out[--n] = '\0';
	if (out[n - 1] == '.')
		out[n - 1] = '\0';
	return out;
}

static void append(struct cf_sum *s, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
static void append(struct cf_sum *s, const char *fmt, ...)
{
	size_t at = strlen(s->text);
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(s->text + at, sizeof s->text - at, fmt, ap);
	va_end(ap);
}

void cf_sum_add(struct cf_sum *s, const char *name, uint64_t ms)
{
	char seconds[CF_SECONDS_TEXT];
	append(s, "%s%s %s", s->text[0] ? " + " : "", name, cf_seconds(ms, seconds));
	s->ms += ms;
}

void cf_sum_end(struct cf_sum *s)
{
	char seconds[CF_SECONDS_TEXT];
	append(s, " = %s s", cf_seconds(s->ms, seconds));
}

/* With many units, the sums that are fine would fill the table and hide what is wrong. */
static bool make_room(struct cf_findings *out, enum cf_severity severity)
{
	struct cf_finding *mildest = out->list, *end = out->list + out->count;
	for (struct cf_finding *f = out->list; f < end; f++)
		if (f->severity <= mildest->severity)
			mildest = f;
	if (mildest->severity >= severity)
		return false;
	memmove(mildest, mildest + 1, (size_t)(end - mildest - 1) * sizeof *mildest);
	out->count--;
	return true;
}

__attribute__((format(printf, 4, 0))) static void add(struct cf_findings *out,
						      enum cf_severity severity,
						      const char *command, const char *fmt,
						      va_list ap)
{
	out->errors += severity == CF_ERROR;
	out->warnings += severity == CF_WARNING;
	if (out->count == CF_FINDINGS_MAX && !make_room(out, severity))
		return;
	struct cf_finding *f = &out->list[out->count++];
	f->severity = severity;
	vt_vmessage(f->text, sizeof f->text, fmt, ap);
	vt_advice_keep(f->command, sizeof f->command, command);
	f->fault_len = (int)strlen(f->text);
	if (command[0])
		vt_message(f->text + f->fault_len, sizeof f->text - f->fault_len, "; `%s`",
			   command);
}

void cf_report(struct cf_findings *out, enum cf_severity severity, const char *fmt, ...)
{
	va_list ap;
	va_start(ap, fmt);
	add(out, severity, "", fmt, ap);
	va_end(ap);
}

void cf_advise(struct cf_findings *out, enum cf_severity severity, const char *command,
	       const char *fmt, ...)
{
	va_list ap;
	va_start(ap, fmt);
	add(out, severity, command, fmt, ap);
	va_end(ap);
}

/* Copies a warning without the names of the first VM that it mentions. NULL: it mentions none. */
static const struct vt_unitconf *hide_vm(const struct cf_facts *f, const struct cf_finding *finding,
					 char out[CF_TEXT_MAX])
{
	if (finding->severity != CF_WARNING)
		return NULL;
	memcpy(out, finding->text, CF_TEXT_MAX);
	for (const struct vt_unitconf *u = f->unit; u < f->unit + f->units; u++) {
		bool has_domain = vt_advice_hide_name(out, u->domain);
		bool has_unit = vt_advice_hide_name(out, u->name);
		if (has_domain || has_unit)
			return u;
	}
	return NULL;
}

void cf_fold_warnings(const struct cf_facts *f, const struct cf_findings *found, unsigned first,
		      bool folded[CF_FINDINGS_MAX], char names[CF_TEXT_MAX])
{
	char pattern[CF_TEXT_MAX], other[CF_TEXT_MAX];
	names[0] = '\0';
	if (!hide_vm(f, &found->list[first], pattern))
		return;
	for (unsigned i = first + 1; i < found->count; i++) {
		const struct vt_unitconf *u = folded[i] ? NULL : hide_vm(f, &found->list[i], other);
		if (!u || strcmp(pattern, other) != 0)
			continue;
		size_t len = strlen(names);
		if (len + strlen(", ") + strlen(u->name) >= CF_TEXT_MAX)
			return;
		snprintf(names + len, CF_TEXT_MAX - len, "%s%s", len ? ", " : "", u->name);
		folded[i] = true;
	}
}
