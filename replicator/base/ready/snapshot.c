// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/ready/snapshot.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/report/progress.h"
#include "base/text/advice.h"
#include "base/text/shell.h"
#include "base/text/text.h"

#define DAY_S 86400
#define LETTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"

/* Whoever forgets the dashes of an option must not get a snapshot of that name. */
bool vt_snapshot_name_ok(const char *name)
{
	return strspn(name, LETTERS) > 0 && !name[strspn(name, LETTERS "._-")] &&
	       strlen(name) <= VT_SNAPSHOT_NAME && !vt_word_in("delete list", name);
}

bool vt_snapshot_is_old(const struct vt_snapshot *snapshot, int64_t now)
{
	return snapshot->time != 0 && now - snapshot->time >= VT_SNAPSHOT_OLD_DAYS * DAY_S;
}

const struct vt_snapshot *vt_snapshots_find(const struct vt_snapshots *line, const char *name)
{
	for (const struct vt_snapshot *s = line->item; s < line->item + line->count; s++)
		if (strcmp(s->name, name) == 0)
			return s;
	return NULL;
}

struct vt_snapshot vt_snapshots_sum(const struct vt_snapshots *line)
{
	struct vt_snapshot sum = {.time = 0};
	for (const struct vt_snapshot *s = line->item; s < line->item + line->count; s++) {
		if (!sum.time)
			sum.time = s->time;
		sum.bytes += s->bytes;
	}
	return sum;
}

bool vt_snapshots_same(const struct vt_snapshots *a, const struct vt_snapshots *b)
{
	bool same = a->count == b->count && a->libvirts == b->libvirts;
	for (unsigned i = 0; same && i < a->count; i++)
		same = a->item[i].time == b->item[i].time &&
		       strcmp(a->item[i].name, b->item[i].name) == 0 &&
		       strcmp(a->item[i].note, b->item[i].note) == 0;
	return same;
}

/* ---- in words -------------------------------------------------------------------------------- */

static bool needs_name(const struct vt_snapshots *line, const struct vt_snapshot *snapshot)
{
	return line->count > 1 || strcmp(snapshot->name, VT_SNAPSHOT_UNNAMED) != 0;
}

const char *vt_snapshot_title(const struct vt_snapshots *line, const struct vt_snapshot *snapshot,
			      char out[VT_SNAPSHOT_TEXT])
{
	if (needs_name(line, snapshot))
		snprintf(out, VT_SNAPSHOT_TEXT, "snapshot %s", snapshot->name);
	else
		snprintf(out, VT_SNAPSHOT_TEXT, "snapshot");
	return out;
}

const char *vt_snapshot_deletion(const struct vt_snapshots *line,
				 const struct vt_snapshot *snapshot, const char *unit,
				 char out[VT_SNAPSHOT_TEXT])
{
	if (needs_name(line, snapshot))
		return VT_SHELL_TO(out, VT_SNAPSHOT_TEXT, "vmtwin", "snapshot", unit,
				   snapshot->name, "--delete");
	return VT_SHELL_TO(out, VT_SNAPSHOT_TEXT, "vmtwin", "snapshot", unit, "--delete");
}

const char *vt_snapshot_text(const struct vt_snapshots *line, const struct vt_snapshot *snapshot,
			     const char *unit, int64_t now, char out[VT_SNAPSHOT_TEXT])
{
	char when[VT_PAST_TEXT], size[VT_SIZE_TEXT], remedy[VT_SNAPSHOT_TEXT];
	const char *note = snapshot->note[0] ? VT_WORD(", \"%s\"", snapshot->note) : "";
	vt_snapshot_deletion(line, snapshot, unit, remedy);
	vt_past_text(snapshot->time, now, when);
	vt_size_text(snapshot->bytes, size);
	if (snapshot->time == 0)
		vt_message(out, VT_SNAPSHOT_TEXT,
			   "half made or half deleted, %s; unless a command is still at it, run "
			   "`%s`",
			   size, remedy);
	else if (vt_snapshot_is_old(snapshot, now))
		vt_message(out, VT_SNAPSHOT_TEXT,
			   "OLD, made %s, %s%s; it takes space on both hosts until you run `%s`",
			   when, size, note, remedy);
	else
		vt_message(out, VT_SNAPSHOT_TEXT, "made %s, %s%s", when, size, note);
	return out;
}

const char *vt_snapshots_names(const struct vt_snapshots *line, unsigned first,
			       char out[VT_SNAPSHOT_TEXT])
{
	out[0] = '\0';
	for (unsigned i = first; i < line->count; i++) {
		size_t len = strlen(out);
		snprintf(out + len, VT_SNAPSHOT_TEXT - len, "%s%s", len ? ", " : "",
			 line->item[i].name);
	}
	return out;
}

/* ---- as keys --------------------------------------------------------------------------------- */

void vt_snapshots_put_sum(const struct vt_snapshots *line, struct vt_kv *kv)
{
	const struct vt_snapshot sum = vt_snapshots_sum(line);
	if (line->libvirts)
		vt_kv_add(kv, "ready-libvirts", "%u", line->libvirts);
	if (line->count == 0)
		return;
	vt_kv_add(kv, "ready-snapshot", "%" PRId64, sum.time);
	vt_kv_add(kv, "ready-snapshot-bytes", "%" PRIu64, sum.bytes);
}

/* Returns false, and leaves kv as it was, if they do not fit. */
static bool put_items(const struct vt_snapshots *line, struct vt_kv *kv, size_t limit, bool notes)
{
	size_t len = kv->len;
	for (unsigned i = 0; i < line->count; i++) {
		const struct vt_snapshot *s = &line->item[i];
		vt_kv_add(kv, VT_WORD("ready-line%u", i), "%" PRId64 " %" PRIu64 " %s %s", s->time,
			  s->bytes, s->name, notes ? s->note : "");
	}
	if (kv->len <= limit)
		return true;
	kv->len = len;
	return false;
}

void vt_snapshots_put_each(const struct vt_snapshots *line, struct vt_kv *kv, size_t limit)
{
	if (!put_items(line, kv, limit, true))
		put_items(line, kv, limit, false);
}

static bool take_item(struct vt_snapshot *s, const char *value)
{
	char *rest;
	if (!value)
		return false;
	s->time = strtoll(value, &rest, 10);
	s->bytes = strtoull(rest, &rest, 10);
	rest += strspn(rest, " ");
	size_t len = strcspn(rest, " ");
	snprintf(s->name, sizeof s->name, "%.*s", (int)len, rest);
	vt_text_line(s->note, sizeof s->note, rest[len] ? rest + len + 1 : "");
	return s->time >= 0 && vt_snapshot_name_ok(s->name);
}

void vt_snapshots_take(struct vt_snapshots *line, const struct vt_kv *kv, const char *prefix)
{
	long time = vt_kv_long(kv, VT_WORD("%sready-snapshot", prefix), -1);
	long bytes = vt_kv_long(kv, VT_WORD("%sready-snapshot-bytes", prefix), 0);
	long libvirts = vt_kv_long(kv, VT_WORD("%sready-libvirts", prefix), 0);
	*line = (struct vt_snapshots){.libvirts = libvirts > 0 ? (unsigned)libvirts : 0};
	if (time < 0 || bytes < 0)
		return;
	while (line->count <= VT_SNAPSHOTS_MAX &&
	       take_item(&line->item[line->count],
			 vt_kv_get(kv, VT_WORD("%sready-line%u", prefix, line->count))))
		line->count++;
	if (line->count == 0)
		line->item[line->count++] = (struct vt_snapshot){.name = VT_SNAPSHOT_UNNAMED,
								 .time = time,
								 .bytes = (uint64_t)bytes};
}
