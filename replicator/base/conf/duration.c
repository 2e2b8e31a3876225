// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/conf/duration.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/conf/quantity.h"

#define DIGITS "0123456789"
#define TIME_MAX_MS (VT_TIME_MAX_S * 1000ull)

static bool read_time(const char *text, size_t len, uint64_t *ms)
{
	char copy[32], one[sizeof copy + 2];
	if (len == 0 || len >= sizeof copy)
		return false;
	memcpy(copy, text, len);
	copy[len] = '\0';
	char *number = copy + strspn(copy, " \t\r\n");
	for (char *end = number + strlen(number); end > number && strchr(" \t\r\n", end[-1]);)
		*--end = '\0';
	/* Pacemaker drops a fraction, and knows no days, weeks or sums. */
	char *point = number + strspn(number, DIGITS);
	if (*point == '.')
		memset(point, ' ', 1 + strspn(point + 1, DIGITS));
	const char *unit = point + strspn(point, " \t");
	snprintf(one, sizeof one, "1 %s", unit);
	if (point == number || strspn(unit, "dDwW") || strpbrk(unit, DIGITS) ||
	    !vt_duration_parse(one, 1000, ms))
		return false;
	uint64_t count = strtoull(number, NULL, 10);
	*ms = count > TIME_MAX_MS ? UINT64_MAX : count * *ms;
	return true;
}

bool vt_time_parse_part(const char *text, size_t len, uint32_t *ms)
{
	uint64_t value = 0;
	bool good = read_time(text, len, &value) && value <= TIME_MAX_MS;
	*ms = good ? (uint32_t)value : 0;
	return good;
}

bool vt_time_parse(const char *text, uint32_t *ms)
{
	return vt_time_parse_part(text, strlen(text), ms);
}

unsigned vt_time_capped_s(const char *text, unsigned fallback_s)
{
	uint64_t ms;
	if (!read_time(text, strlen(text), &ms))
		return fallback_s;
	return ms > TIME_MAX_MS ? VT_TIME_MAX_S : (unsigned)(ms / 1000);
}
