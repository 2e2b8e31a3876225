// SPDX-License-Identifier: GPL-2.0-or-later
/* Collects findings, and formats the sums of times in their texts. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "crm-config/plan/cluster/parts.h"

const char *config_seconds(uint64_t ms, char out[CONFIG_SECONDS_TEXT])
{
	int n = snprintf(out, CONFIG_SECONDS_TEXT, "%llu.%03llu", (unsigned long long)(ms / 1000),
			 (unsigned long long)(ms % 1000));
	while (n > 1 && out[n - 1] == '0')
		out[--n] = '\0';
	if (out[n - 1] == '.')
		out[n - 1] = '\0';
	return out;
}

static void append(struct config_sum *s, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
static void append(struct config_sum *s, const char *fmt, ...)
{
	size_t at = strlen(s->text);
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(s->text + at, sizeof s->text - at, fmt, ap);
	va_end(ap);
}

void config_sum_add(struct config_sum *s, const char *name, uint64_t ms)
{
	char seconds[CONFIG_SECONDS_TEXT];
	append(s, "%s%s %s", s->text[0] ? " + " : "", name, config_seconds(ms, seconds));
	s->ms += ms;
}

void config_sum_end(struct config_sum *s)
{
	char seconds[CONFIG_SECONDS_TEXT];
	append(s, " = %s s", config_seconds(s->ms, seconds));
}

/*
 * With many units, harmless findings would fill the table and hide the faults. So this drops the
 * last of the mildest findings, if it is milder than severity. Returns true if it has made room.
 */
static bool make_room(struct findings *out, enum finding_severity severity)
{
	struct finding *mildest = out->list, *end = out->list + out->count;
	for (struct finding *f = out->list; f < end; f++)
		if (f->severity <= mildest->severity)
			mildest = f;
	if (mildest->severity >= severity)
		return false;
	memmove(mildest, mildest + 1, (size_t)(end - mildest - 1) * sizeof *mildest);
	out->count--;
	return true;
}

__attribute__((format(printf, 4, 0))) static void add(struct findings *out,
						      enum finding_severity severity,
						      const char *command, const char *fmt,
						      va_list ap)
{
	out->errors += severity == FINDING_ERROR;
	out->warnings += severity == FINDING_WARNING;
	if (out->count == CONFIG_FINDINGS_MAX && !make_room(out, severity))
		return;
	struct finding *f = &out->list[out->count++];
	f->severity = severity;
	vt_vmessage(f->text, sizeof f->text, fmt, ap);
	vt_advice_keep(f->command, sizeof f->command, command);
	f->fault_len = (int)strlen(f->text);
	if (command[0])
		vt_message(f->text + f->fault_len, sizeof f->text - f->fault_len, "; `%s`",
			   command);
}

void report_finding(struct findings *out, enum finding_severity severity, const char *fmt, ...)
{
	va_list ap;
	va_start(ap, fmt);
	add(out, severity, "", fmt, ap);
	va_end(ap);
}

void config_advise(struct findings *out, enum finding_severity severity, const char *command,
		   const char *fmt, ...)
{
	va_list ap;
	va_start(ap, fmt);
	add(out, severity, command, fmt, ap);
	va_end(ap);
}

/*
 * Copies a warning without the names of the first VM that it mentions. Returns that VM's unit, or
 * NULL if it mentions none or is no warning.
 */
static const struct vt_unitconf *hide_vm(const struct config_facts *f,
					 const struct finding *finding, char out[CONFIG_TEXT_MAX])
{
	if (finding->severity != FINDING_WARNING)
		return NULL;
	memcpy(out, finding->text, CONFIG_TEXT_MAX);
	for (const struct vt_unitconf *u = f->unit; u < f->unit + f->units; u++) {
		bool has_domain = vt_advice_hide_name(out, u->domain);
		bool has_unit = vt_advice_hide_name(out, u->name);
		if (has_domain || has_unit)
			return u;
	}
	return NULL;
}

void config_fold_warnings(const struct config_facts *f, const struct findings *found,
			  unsigned first, bool folded[CONFIG_FINDINGS_MAX],
			  char names[CONFIG_TEXT_MAX])
{
	char pattern[CONFIG_TEXT_MAX], other[CONFIG_TEXT_MAX];
	names[0] = '\0';
	if (!hide_vm(f, &found->list[first], pattern))
		return;
	for (unsigned i = first + 1; i < found->count; i++) {
		if (folded[i])
			continue;
		const struct vt_unitconf *u = hide_vm(f, &found->list[i], other);
		if (!u || strcmp(pattern, other) != 0)
			continue;
		size_t len = strlen(names);
		if (len + strlen(", ") + strlen(u->name) >= CONFIG_TEXT_MAX)
			return;
		snprintf(names + len, CONFIG_TEXT_MAX - len, "%s%s", len ? ", " : "", u->name);
		folded[i] = true;
	}
}
