// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/conf/duration.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define TIME_MAX_MS (24ull * 3600 * 1000)

/* Pacemaker itself only looks at how a unit begins: "100milliseconds" are 100 minutes there. Such a
 * word is no time here, and refused. */
static uint32_t unit_ms(const char *unit)
{
	static const struct {
		const char *word;
		uint32_t ms;
	} units[] = {{"", 1000},	{"s", 1000},	    {"sec", 1000},     {"secs", 1000},
		     {"second", 1000},	{"seconds", 1000},  {"ms", 1},	       {"msec", 1},
		     {"msecs", 1},	{"m", 60000},	    {"min", 60000},    {"mins", 60000},
		     {"minute", 60000}, {"minutes", 60000}, {"h", 3600000},    {"hr", 3600000},
		     {"hrs", 3600000},	{"hour", 3600000},  {"hours", 3600000}};
	for (size_t i = 0; i < sizeof units / sizeof units[0]; i++)
		if (strcasecmp(unit, units[i].word) == 0)
			return units[i].ms;
	return 0;
}

bool vt_time_parse_part(const char *text, size_t len, uint32_t *ms)
{
	char copy[32];
	if (len == 0 || len >= sizeof copy)
		return false;
	memcpy(copy, text, len);
	copy[len] = '\0';
	char *number = copy + strspn(copy, " \t\r\n");
	for (char *end = number + strlen(number); end > number && strchr(" \t\r\n", end[-1]);)
		*--end = '\0';
	size_t digits = strspn(number, "0123456789");
	if (digits == 0 || digits > 9)
		return false;
	const char *unit = number + digits;
	if (*unit == '.') /* what stands behind a point does not count there */
		unit += 1 + strspn(unit + 1, "0123456789");
	unit += strspn(unit, " \t");
	uint64_t value = strtoul(number, NULL, 10) * (uint64_t)unit_ms(unit);
	*ms = value <= TIME_MAX_MS ? (uint32_t)value : 0;
	return unit_ms(unit) != 0 && value <= TIME_MAX_MS;
}

bool vt_time_parse(const char *text, uint32_t *ms)
{
	return vt_time_parse_part(text, strlen(text), ms);
}
