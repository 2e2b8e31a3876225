// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/conf/duration.h"

#include <string.h>

#include "base/conf/quantity.h"

#define DIGITS "0123456789"
#define TIME_MAX_MS (24ull * 3600 * 1000)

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
	/* Pacemaker drops a fraction, and knows neither days nor sums. */
	char *point = number + strspn(number, DIGITS);
	if (*point == '.')
		memset(point, ' ', 1 + strspn(point + 1, DIGITS));
	const char *unit = point + strspn(point, " \t");
	uint64_t value = 0;
	bool good = *unit != 'd' && *unit != 'D' && !strpbrk(unit, DIGITS) &&
		    vt_duration_parse(number, 1000, &value) && value <= TIME_MAX_MS;
	*ms = good ? (uint32_t)value : 0;
	return good;
}

bool vt_time_parse(const char *text, uint32_t *ms)
{
	return vt_time_parse_part(text, strlen(text), ms);
}
