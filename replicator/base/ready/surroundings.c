// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/ready/surroundings.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/text/advice.h"
#include "base/text/text.h"

#define JANUARY 0
#define JULY 6

#define FIELD(key, member)                                      \
	{                                                       \
		key, offsetof(struct vt_surroundings, member),  \
		    sizeof((struct vt_surroundings *)0)->member \
	}
static const struct field {
	const char *key;
	size_t offset, cap;
} fields[] = {FIELD("ready-zone", zone.name), FIELD("ready-offsets", zone.offsets),
	      FIELD("ready-wired", wired), FIELD("ready-isolated", isolated),
	      FIELD("ready-keys", keys)};
#define FIELDS_END (fields + sizeof fields / sizeof fields[0])

static const char *text_of(const struct vt_surroundings *s, const struct field *f)
{
	return (const char *)s + f->offset;
}

void vt_surroundings_put(const struct vt_surroundings *s, struct vt_kv *kv)
{
	for (const struct field *f = fields; f < FIELDS_END; f++) {
		if (text_of(s, f)[0])
			vt_kv_add(kv, f->key, "%s", text_of(s, f));
	}
}

struct vt_surroundings vt_surroundings_take(const struct vt_kv *kv, const char *prefix)
{
	struct vt_surroundings s = {.wired = ""};
	for (const struct field *f = fields; f < FIELDS_END; f++) {
		char key[64];
		snprintf(key, sizeof key, "%s%s", prefix, f->key);
		const char *value = vt_kv_get(kv, key);
		vt_text_line((char *)&s + f->offset, f->cap, value ? value : "");
	}
	return s;
}

bool vt_surroundings_same(const struct vt_surroundings *a, const struct vt_surroundings *b)
{
	for (const struct field *f = fields; f < FIELDS_END; f++) {
		if (strcmp(text_of(a, f), text_of(b, f)) != 0)
			return false;
	}
	return true;
}

bool vt_find_unwired(const struct vt_surroundings *here, const struct vt_surroundings *other,
		     char out[sizeof here->isolated])
{
	for (const char *at = here->isolated; *at; at += strspn(at, " ")) {
		size_t len = strcspn(at, " ");
		snprintf(out, sizeof here->isolated, "%.*s", (int)len, at);
		if (vt_word_in(other->wired, out) && strcmp(out, "...") != 0)
			return true;
		at += len;
	}
	return false;
}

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
