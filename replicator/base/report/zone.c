// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/report/zone.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/text/advice.h"

#define JANUARY 0
#define JULY 6

static void format_offset(int month, char out[8])
{
	struct tm day;
	gmtime_r(&(time_t){time(NULL)}, &day);
	day = (struct tm){.tm_year = day.tm_year, .tm_mon = month, .tm_mday = 15};
	localtime_r(&(time_t){timegm(&day)}, &day);
	strftime(out, 8, "%z", &day);
}

struct vt_zone vt_zone_here(void)
{
	struct vt_zone zone = {.name = ""};
	char link[PATH_MAX] = "", january[8], july[8];
	const char *name = NULL;
	if (readlink("/etc/localtime", link, sizeof link - 1) > 0)
		name = strstr(link, "zoneinfo/");
	if (name)
		snprintf(zone.name, sizeof zone.name, "%s", name + strlen("zoneinfo/"));
	tzset(); /* localtime_r() would not notice a change */
	format_offset(JANUARY, january);
	format_offset(JULY, july);
	snprintf(zone.offsets, sizeof zone.offsets, "%s/%s", january, july);
	return zone;
}

bool vt_zones_differ(const struct vt_zone *a, const struct vt_zone *b)
{
	return a->offsets[0] && b->offsets[0] && strcmp(a->offsets, b->offsets) != 0;
}

static const char *name_of(const struct vt_zone *zone)
{
	return zone->name[0] ? zone->name : zone->offsets;
}

const char *vt_zones_text(const char *domain, const char *host, const struct vt_zone *zone,
			  const char *other_host, const struct vt_zone *other_zone, char *out,
			  size_t cap)
{
	vt_message(out, cap,
		   "the clock of domain %s has its host's local time, but the time zone is %s on "
		   "%s and %s on %s: after a takeover the guest's clock would be wrong",
		   domain, name_of(zone), host, name_of(other_zone), other_host);
	return out;
}
