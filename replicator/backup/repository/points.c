// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Builds and parses the names and notes of backups, decodes the engines' lists, and selects a
 * backup.
 */
#include <errno.h>
#include <inttypes.h>
#include <json-c/json_tokener.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "backup/repository/internal.h"
#include "base/text/json_read.h"
#include "base/text/shell.h"

#define PREFIX "vmtwin-"
#define TIME_FORM "%Y%m%dT%H%M%SZ"
#define TIME_BYTES (sizeof ANY_TIME - 1)

void backup_series(char out[BACKUP_NAME_TEXT], const char *site, const char *unit)
{
	snprintf(out, BACKUP_NAME_TEXT, PREFIX "%.8s-%.63s", site, unit);
}

void backup_name(struct backup_point *p)
{
	struct tm utc = {};
	backup_series(p->name, p->site, p->unit);
	gmtime_r(&p->moment, &utc);
	strftime(p->name + strlen(p->name), TIME_BYTES + 2, "-" TIME_FORM, &utc);
}

static const char *behind(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

/* Accepts only a name that vmtwin would write in exactly this way, which excludes checkpoints. */
static bool take_name(struct backup_point *p, const char *name)
{
	struct backup_point found = *p;
	struct tm utc = {};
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

char *backup_notes(const struct backup_point *p, char between)
{
	GString *notes = g_string_new("");
	g_string_printf(notes, BYTES_NOTE "%" PRIu64 "%c" FORMAT_NOTE "%lu%c" UUID_NOTE "%s",
			p->data_bytes, between, p->format, between, p->uuid);
	if (p->partial)
		g_string_append_printf(notes, "%c" PARTIAL_NOTE, between);
	if (p->frequent)
		g_string_append_printf(notes, "%c" FREQUENT_NOTE, between);
	if (p->doubts.until)
		g_string_append_printf(notes, "%c" DOUBTS_NOTE "%lld-%lld", between,
				       (long long)p->doubts.since, (long long)p->doubts.until);
	return g_string_free(notes, false);
}

static void take_doubts(struct backup_point *p, const char *value)
{
	char *rest;
	time_t since = strtoll(value, &rest, 10);
	if (rest[0] == '-')
		p->doubts = (struct backup_doubt){since, strtoll(rest + 1, NULL, 10)};
}

static void take_notes(struct backup_point *p, const char *notes)
{
	for (const char *value; *notes; notes += strspn(notes, " ")) {
		if ((value = behind(notes, BYTES_NOTE)))
			p->data_bytes = strtoull(value, NULL, 10) & INT64_MAX;
		else if (behind(notes, PARTIAL_NOTE))
			p->partial = true;
		else if (behind(notes, FREQUENT_NOTE))
			p->frequent = true;
		else if ((value = behind(notes, DOUBTS_NOTE)))
			take_doubts(p, value);
		else if ((value = behind(notes, CONFIRMS_NOTE)))
			g_strlcpy(p->confirms, value, sizeof p->confirms);
		else if ((value = behind(notes, FORMAT_NOTE)))
			p->format = strtoul(value, NULL, 10);
		else if ((value = behind(notes, UUID_NOTE)) &&
			 strspn(value, HEX "-") == sizeof p->uuid - 1)
			memcpy(p->uuid, value, sizeof p->uuid - 1);
		notes += strcspn(notes, " ");
	}
}

static bool take_archive(struct backup_point *p, const struct json_object *archive)
{
	const char *name = vt_json_get_text(archive, "name"), *rest = behind(name, INCOMPLETE);
	snprintf(p->id, sizeof p->id, "%s", name);
	take_notes(p, vt_json_get_text(archive, "comment"));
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
		take_notes(p, tag);
		take_name(p, tag);
	}
	p->good &= !p->confirms[0];
	return p->name[0] && strspn(p->id, HEX) == RESTIC_ID_BYTES && !p->id[RESTIC_ID_BYTES];
}

static int by_moment(const void *left, const void *right)
{
	const struct backup_point *a = left, *b = right;
	if (a->moment == b->moment)
		return strcmp(a->name, b->name);
	return a->moment < b->moment ? -1 : 1;
}

/* Points of one name are neighbours. If one of them has got its tag, no receipt counts any more. */
static void apply_receipts(struct backup_point *first, const struct backup_point *end)
{
	for (const struct backup_point *p = first; p < end; p++)
		if (p->good)
			return;
	for (struct backup_point *receipt = first; receipt < end; receipt++)
		for (struct backup_point *p = first; p < end && receipt->confirms[0]; p++)
			if (!p->confirms[0] && strcmp(receipt->confirms, p->id) == 0)
				p->good = p->by_receipt = receipt->by_receipt = true;
}

static void apply_all_receipts(struct backup_points *points)
{
	for (size_t first = 0, end = 0; first < points->count; first = end) {
		while (end < points->count &&
		       strcmp(points->point[end].name, points->point[first].name) == 0)
			end++;
		apply_receipts(points->point + first, points->point + end);
	}
}

static const struct json_object *list_in(const struct json_object *all, enum backup_engine engine)
{
	return engine == BACKUP_BORG ? vt_json_get(all, "archives") : all;
}

/* restic always encrypts. borg's other modes at most authenticate. */
static bool is_encrypted(const struct json_object *all, enum backup_engine engine)
{
	const char *mode = vt_json_get_text(vt_json_get(all, "encryption"), "mode");
	return engine == BACKUP_RESTIC || behind(mode, "repokey") || behind(mode, "keyfile");
}

long backup_archives_count(enum backup_engine engine, const char *json)
{
	struct json_object *all = json_tokener_parse(json);
	const struct json_object *list = list_in(all, engine);
	long count = -1;
	if (json_object_is_type(list, json_type_array))
		count = (long)vt_json_count(list);
	json_object_put(all);
	return count;
}

int backup_points_decode(struct backup_points *points, enum backup_engine engine, const char *json,
			 const char *own_site)
{
	struct json_object *all = json_tokener_parse(json);
	const struct json_object *list = list_in(all, engine);
	size_t count = vt_json_count(list);
	*points = (struct backup_points){.point = NULL};
	if (json_object_is_type(list, json_type_array))
		points->point = g_new0(struct backup_point, count + 1);
	for (size_t i = 0; points->point && i < count; i++) {
		struct backup_point p = {.format = 1};
		bool ours;
		if (engine == BACKUP_BORG)
			ours = take_archive(&p, vt_json_at(list, i));
		else
			ours = take_snapshot(&p, vt_json_at(list, i));
		p.own = strcmp(p.site, own_site) == 0;
		if (ours)
			points->point[points->count++] = p;
	}
	points->encrypted = is_encrypted(all, engine);
	json_object_put(all);
	if (!points->point)
		return -EBADMSG;
	qsort(points->point, points->count, sizeof *points->point, by_moment);
	apply_all_receipts(points);
	return 0;
}

void backup_points_inherit(struct backup_points *points, const struct backup_points *earlier)
{
	for (size_t i = 0; i < points->count; i++) {
		struct backup_point *p = &points->point[i];
		for (size_t k = 0; k < earlier->count && !p->uuid[0]; k++) {
			const struct backup_point *known = &earlier->point[k];
			if (strcmp(known->id, p->id) != 0)
				continue;
			memcpy(p->uuid, known->uuid, sizeof p->uuid);
			p->holds_no_vm = known->holds_no_vm;
			p->partial |= known->partial;
			p->frequent |= known->frequent;
			p->doubts = known->doubts;
			p->format = MAX(p->format, known->format);
			p->data_bytes = MAX(p->data_bytes, known->data_bytes);
		}
	}
}

bool backup_doubts(const struct backup_point *by, const struct backup_point *p)
{
	return by->good && backup_is_doubted(p, by->doubts) && strcmp(by->site, p->site) == 0 &&
	       strcmp(by->uuid, p->uuid) == 0;
}

void backup_mark_doubtful(struct backup_points *points)
{
	for (size_t i = 0; i < points->count; i++) {
		const struct backup_point *by = &points->point[i];
		for (size_t k = 0; k < points->count && by->doubts.until; k++)
			points->point[k].doubtful |= backup_doubts(by, &points->point[k]);
	}
}

bool backup_is_of(const struct backup_point *p, const struct backup_vm *vm)
{
	if (p->uuid[0] && vm->uuid[0])
		return strcmp(p->uuid, vm->uuid) == 0;
	return strcmp(p->unit, vm->unit) == 0;
}

bool backup_had_name(const struct backup_points *points, const struct backup_vm *vm,
		     const char *unit)
{
	for (size_t i = 0; i < points->count; i++)
		if (backup_is_of(&points->point[i], vm) && strcmp(points->point[i].unit, unit) == 0)
			return true;
	return strcmp(vm->unit, unit) == 0;
}

struct backup_point *backup_last_whole(const struct backup_points *points,
				       const struct backup_vm *vm, time_t until)
{
	struct backup_point *last = NULL;
	for (size_t i = 0; i < points->count && points->point[i].moment <= until; i++) {
		struct backup_point *p = &points->point[i];
		bool whole = p->good && !p->damaged && !p->unopened;
		if (whole && p->own && backup_is_of(p, vm))
			last = p;
	}
	return last;
}

bool backup_has_moment(const struct backup_points *points, const char *unit, time_t moment)
{
	for (size_t i = 0; i < points->count; i++)
		if (points->point[i].moment == moment && strcmp(points->point[i].unit, unit) == 0)
			return true;
	return false;
}

size_t backup_count_namesakes(const struct backup_points *points, const struct backup_vm *vm)
{
	size_t count = 0;
	for (size_t i = 0; i < points->count; i++) {
		const struct backup_point *p = &points->point[i];
		count += p->good && strcmp(p->unit, vm->unit) == 0 && !backup_is_of(p, vm);
	}
	return count;
}

/* Only a point from which nothing can be restored is replaced by one that merely has its name. */
static bool replaces(const struct backup_point *later, const struct backup_point *p)
{
	if (p->holds_no_vm || p->unopened)
		return strcmp(later->site, p->site) == 0 && strcmp(later->unit, p->unit) == 0;
	return p->uuid[0] && strcmp(later->uuid, p->uuid) == 0;
}

bool backup_has_no_good_successor(const struct backup_points *points,
				  const struct backup_point *point)
{
	for (const struct backup_point *p = point + 1; p < points->point + points->count; p++)
		if (p->good && !p->damaged && replaces(p, point))
			return false;
	return true;
}

static bool is_meant(const struct backup_point *p, const struct backup_vm *vm,
		     const char *requested)
{
	if (!requested)
		return backup_is_of(p, vm);
	if (strcmp(requested, p->name + strlen(p->name) - TIME_BYTES) == 0)
		return backup_is_of(p, vm) || strcmp(p->unit, vm->unit) == 0;
	return strcmp(requested, p->name) == 0;
}

const struct backup_point *backup_pick(const struct backup_points *points,
				       const struct backup_vm *vm, const char *requested,
				       time_t now, struct vt_fail *fail)
{
	const struct backup_point *own = NULL, *other = NULL;
	const char *unit = vm->unit, *list = VT_SHELL("vmtwin", "backup", "--list", unit);
	bool several = false;
	for (size_t i = 0; i < points->count; i++) {
		const struct backup_point *p = &points->point[i], **best = p->own ? &own : &other;
		if (!p->good || !is_meant(p, vm, requested))
			continue;
		several |= !p->own && other && strcmp(other->site, p->site) != 0;
		if (!*best ||
		    backup_is_future((*best)->moment, now) == backup_is_future(p->moment, now))
			*best = p;
	}
	const struct backup_point *p = own;
	if (!own && !several)
		p = other;
	if (p && p->format <= BACKUP_FORMAT)
		return p;
	if (p)
		vt_fail(fail, -ENOTSUP,
			"%s has format %lu, which this release cannot read; upgrade vmtwin",
			p->name, p->format);
	else if (several)
		vt_fail(fail, -EINVAL,
			"several pairs of hosts have saved a unit %s there; name one of the "
			"backups that `%s` shows",
			unit, list);
	else if (requested)
		vt_fail(fail, -ENOENT,
			"the repository has no backup '%.128s' of %s; give a name from the column "
			"POINT of `%s`",
			requested, unit, list);
	else if (backup_count_namesakes(points, vm) > 0)
		vt_fail(fail, -ENOENT,
			"the repository has no backup of this VM, only of another one that was "
			"called %s. To use one of those, name it; `vmtwin backup --list` shows "
			"them",
			unit);
	else
		vt_fail(fail, -ENOENT,
			"the repository has no backup of %s. If the VM had another name, name one "
			"of the backups that `vmtwin backup --list` shows",
			unit);
	return NULL;
}
