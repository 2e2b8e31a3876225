// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/inspect/nagios.h"

#include <errno.h>
#include <string.h>

#include "base/report/state.h"
#include "base/report/states.h"
#include "base/text/text.h"

#define TEXT_MAX 600 /* NRPE passes on 1024 bytes */

struct tally {
	unsigned units, with[NAGIOS_UNKNOWN], one_copy, alarms;
	enum nagios_state code;
	struct vt_fail worst;
};

/* Prints the plug-in's line. A '|' in the text is replaced: it would begin the performance data. */
static enum exit_code print_line(enum nagios_state code, const char *text, const struct tally *t)
{
	static const char *const word[] = {"OK", "WARNING", "CRITICAL", "UNKNOWN"};
	char line[TEXT_MAX];
	vt_text_line(line, sizeof line, text);
	for (char *bar = line; (bar = strchr(bar, '|'));)
		*bar = '/';
	printf("VMTWIN %s - %s", word[code], line);
	if (t)
		printf(" | units=%u;;;0 orange=%u;0;;0;%u red=%u;;0;0;%u one_copy=%u;;;0;%u "
		       "alarms=%u;;;0",
		       t->units, t->with[NAGIOS_WARNING], t->units, t->with[NAGIOS_CRITICAL],
		       t->units, t->one_copy, t->units, t->alarms);
	putchar('\n');
	return (enum exit_code)code;
}

enum exit_code nagios_bad_usage(void)
{
	return print_line(NAGIOS_UNKNOWN,
			  "wrong usage: --nagios goes with one unit or none, and with no other "
			  "option",
			  NULL);
}

static enum nagios_state state_of_colour(enum vt_colour colour)
{
	if (colour == VT_GREEN)
		return NAGIOS_OK;
	return colour == VT_RED ? NAGIOS_CRITICAL : NAGIOS_WARNING;
}

static void count_unit(struct tally *t, const struct json_object *unit)
{
	const struct json_object *health = vt_json_get(unit, "health");
	const char *host = vt_json_get_text(health, "host");
	enum vt_colour colour = vt_colour_of(vt_json_get_text(health, "colour"));
	enum nagios_state code = state_of_colour(colour);
	t->units++;
	t->with[code]++;
	t->one_copy += vt_json_get_number(unit, "copies") < 2;
	if (code <= t->code)
		return;
	t->code = code;
	vt_fail(&t->worst, 0, "%s%s%s: %s", vt_json_get_text(unit, "unit"), host[0] ? " on " : "",
		host, vt_json_get_text(health, "text"));
}

/* Backups can be missing, or space run out, while all units are green. */
static void count_alarm(struct tally *t, const struct json_object *alarm)
{
	t->alarms++;
	if (t->code != NAGIOS_OK)
		return;
	t->code = NAGIOS_WARNING;
	vt_fail(&t->worst, 0, "%s", vt_json_get_text(alarm, "text"));
}

static void count_spare(struct tally *t, const struct json_object *spare)
{
	if (!spare || t->code != NAGIOS_OK)
		return;
	t->code = NAGIOS_WARNING;
	vt_fail(&t->worst, 0, "%s", vt_json_get_text(spare, "text"));
}

/* A failed service of a host replaces the units' message, because it names the cause. */
static void count_host(struct tally *t, const struct json_object *host)
{
	const struct json_object *alerts = vt_json_get(host, "alerts");
	const char *name = vt_json_get_text(host, "host");
	if (!vt_json_get_bool(host, "heard"))
		return;
	if (!vt_json_get_bool(host, "vmtwind"))
		vt_fail(&t->worst, 0, "vmtwind on %s does not answer", name);
	else if (!vt_json_get_bool(host, "pacemaker"))
		vt_fail(&t->worst, 0, "Pacemaker on %s does not answer", name);
	else if (t->code == NAGIOS_OK && (vt_json_get_bool(alerts, "misconfigured") ||
					  vt_json_get_number(alerts, "failing")))
		vt_fail(&t->worst, 0, "%s cannot send its alerts", name);
	else
		return;
	if (t->code == NAGIOS_OK)
		t->code = NAGIOS_WARNING;
}

static enum exit_code judge(const struct json_object *state, const char *only)
{
	const struct json_object *units = vt_json_get(state, "units"),
				 *alarms = vt_json_get(state, "alarms");
	struct tally t = {.code = NAGIOS_OK};
	char text[TEXT_MAX];
	for (size_t i = 0; i < vt_json_count(units); i++)
		if (!only[0] || strcmp(vt_json_get_text(vt_json_at(units, i), "unit"), only) == 0)
			count_unit(&t, vt_json_at(units, i));
	for (size_t i = 0; i < vt_json_count(alarms); i++) {
		const char *unit = vt_json_get_text(vt_json_at(alarms, i), "unit");
		if (!only[0] || !unit[0] || strcmp(unit, only) == 0)
			count_alarm(&t, vt_json_at(alarms, i));
	}
	for (size_t i = 0; i < vt_json_count(vt_json_get(state, "hosts")); i++)
		count_host(&t, vt_json_at(vt_json_get(state, "hosts"), i));
	count_spare(&t, vt_json_at(vt_json_get(state, "failed_spares"), 0));
	if (t.units == 0) {
		snprintf(text, sizeof text, "no unit %s%son this host", only, only[0] ? " " : "");
		return print_line(NAGIOS_UNKNOWN, text, NULL);
	}
	snprintf(text, sizeof text, "%u of %u green%s%s", t.with[NAGIOS_OK], t.units,
		 t.code ? "; " : "", t.worst.text);
	return print_line(t.code, text, &t);
}

enum exit_code nagios_check(const char *unit)
{
	struct vt_fail fail = {};
	struct json_object *state = vt_state_load(&fail);
	enum exit_code code;
	if (state && vt_state_is_fresh(state, &fail))
		code = judge(state, unit);
	else if (fail.code == -ECONNREFUSED)
		code = print_line(NAGIOS_CRITICAL, fail.text, NULL);
	else
		code = print_line(NAGIOS_UNKNOWN, fail.text, NULL);
	json_object_put(state);
	return code;
}
