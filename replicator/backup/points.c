// SPDX-License-Identifier: GPL-2.0-or-later
/* The names of points, and what the engines' lists say of them. Pure. */
#include <errno.h>
#include <json-c/json_tokener.h>
#include <stdlib.h>
#include <string.h>

#include "backup/internal.h"
#include "base/text/json_read.h"
#include "base/text/shell.h"

#define PREFIX "vmtwin-"
#define TIME_FORM "%Y%m%dT%H%M%SZ"
#define TIME_BYTES (sizeof ANY_TIME - 1)
#define HEX "0123456789abcdef"
#define RESTIC_ID_BYTES 64

void backup_series(char out[BACKUP_NAME_TEXT], const char *site, const char *unit)
{
	snprintf(out, BACKUP_NAME_TEXT, PREFIX "%.8s-%.63s", site, unit);
}

void backup_name(struct backup_point *p)
{
	struct tm utc = {0};
	backup_series(p->name, p->site, p->unit);
	gmtime_r(&p->moment, &utc);
	strftime(p->name + strlen(p->name), TIME_BYTES + 2, "-" TIME_FORM, &utc);
}

static const char *behind(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

/* Only a name that vmtwin would write in exactly this way is taken. A checkpoint's is not. */
static bool take_name(struct backup_point *p, const char *name)
{
	struct backup_point found = *p;
	struct tm utc = {0};
	const char *site = behind(name, PREFIX);
	if (!site || strspn(site, HEX) != BACKUP_SITE_TEXT - 1 ||
	    strlen(site) < BACKUP_SITE_TEXT + TIME_BYTES + 2)
		return false;
	const char *unit = site + BACKUP_SITE_TEXT, *time = name + strlen(name) - TIME_BYTES;
	snprintf(found.site, sizeof found.site, "%.8s", site);
	snprintf(found.unit, sizeof found.unit, "%.*s", (int)(time - 1 - unit), unit);
	if (!strptime(time, TIME_FORM, &utc) || !vt_unit_name_ok(found.unit))
		return false;
	found.moment = timegm(&utc);
	backup_name(&found);
	if (found.moment < 0 || strcmp(found.name, name) != 0)
		return false;
	*p = found;
	return true;
}

static void take_bytes(struct backup_point *p, const char *note)
{
	if (behind(note, BYTES_NOTE))
		p->data_bytes = strtoull(note + strlen(BYTES_NOTE), NULL, 10) & INT64_MAX;
}

static bool take_archive(struct backup_point *p, const struct json_object *archive)
{
	const char *name = vt_json_get_text(archive, "name"), *rest = behind(name, INCOMPLETE);
	snprintf(p->id, sizeof p->id, "%s", name);
	take_bytes(p, vt_json_get_text(archive, "comment"));
	p->good = !rest;
	return take_name(p, rest ? rest : name);
}

static bool take_snapshot(struct backup_point *p, const struct json_object *snapshot)
{
	const struct json_object *tags = vt_json_get(snapshot, "tags");
	snprintf(p->id, sizeof p->id, "%s", vt_json_get_text(snapshot, "id"));
	for (size_t i = 0; i < vt_json_count(tags); i++) {
		const char *tag = vt_json_as_text(vt_json_at(tags, i));
		p->good |= strcmp(tag, GOOD_TAG) == 0;
		take_bytes(p, tag);
		take_name(p, tag);
	}
	return p->name[0] && strspn(p->id, HEX) == RESTIC_ID_BYTES && !p->id[RESTIC_ID_BYTES];
}

static int by_moment(const void *left, const void *right)
{
	const struct backup_point *a = left, *b = right;
	return a->moment != b->moment ? (a->moment > b->moment ? 1 : -1) : strcmp(a->name, b->name);
}

int backup_points_decode(struct backup_points *points, enum backup_engine engine, const char *json,
			 const char *unit, const char *own_site)
{
	struct json_object *all = json_tokener_parse(json);
	const struct json_object *list = engine == BACKUP_BORG ? vt_json_get(all, "archives") : all;
	size_t count = vt_json_count(list);
	bool is_list = json_object_is_type(list, json_type_array);
	*points = (struct backup_points){.point = is_list ? calloc(count + 1, sizeof *points->point)
							  : NULL};
	for (size_t i = 0; points->point && i < count; i++) {
		struct backup_point p = {.good = false};
		bool ours =
		    (engine == BACKUP_BORG ? take_archive : take_snapshot)(&p, vt_json_at(list, i));
		p.own = strcmp(p.site, own_site) == 0;
		if (ours && (!unit || strcmp(p.unit, unit) == 0))
			points->point[points->count++] = p;
	}
	json_object_put(all);
	if (!points->point)
		return is_list ? -ENOMEM : -EBADMSG;
	qsort(points->point, points->count, sizeof *points->point, by_moment);
	return 0;
}

const struct backup_point *backup_pick(const struct backup_points *points, const char *unit,
				       const char *wish, struct vt_fail *fail)
{
	const struct backup_point *own = NULL, *other = NULL;
	const char *list = VT_SHELL("vmtwin", "backup", "--list", unit);
	bool several = false;
	for (size_t i = 0; i < points->count; i++) {
		const struct backup_point *p = &points->point[i];
		if (!p->good || strcmp(p->unit, unit) != 0 ||
		    (wish && strcmp(wish, p->name) != 0 &&
		     strcmp(wish, p->name + strlen(p->name) - TIME_BYTES) != 0))
			continue;
		several |= !p->own && other && strcmp(other->site, p->site) != 0;
		*(p->own ? &own : &other) = p;
	}
	if (own || (other && !several))
		return own ? own : other;
	if (several)
		vt_fail(fail, -EINVAL,
			"several pairs of hosts have saved a unit %s there; name one of the points "
			"that `%s` shows",
			unit, list);
	else if (wish)
		vt_fail(fail, -ENOENT,
			"the repository has no point '%.128s' of %s; give a name from the column "
			"POINT of `%s`",
			wish, unit, list);
	else
		vt_fail(fail, -ENOENT,
			"the repository has no point of %s; see `vmtwin backup --list`", unit);
	return NULL;
}
