// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/snapshots.h"

#include <time.h>

#include "base/text/json.h"

/* Each host examines its own copy. The other host's size arrives only along with other changes. */
const struct vt_snapshots *status_snapshots_of(const struct status_unit *unit)
{
	const struct status_host *own = &unit->host[0], *other = &unit->host[1];
	bool other_knows_better = own->uptodate != 1 && other->uptodate == 1 && !other->gone;
	return other_knows_better ? &other->ready.snapshots : &own->ready.snapshots;
}

unsigned status_print_snapshots(FILE *out, const struct status_list *list)
{
	char title[VT_SNAPSHOT_TEXT], text[VT_SNAPSHOT_TEXT];
	unsigned count = 0;
	for (const struct status_unit *unit = list->unit; unit < list->unit + list->count; unit++) {
		const struct vt_snapshots *line = status_snapshots_of(unit);
		for (const struct vt_snapshot *s = line->item; s < line->item + line->count; s++)
			fprintf(out, "%s of %s: %s\n", vt_snapshot_title(line, s, title),
				unit->name,
				vt_snapshot_text(line, s, unit->name, time(NULL), text));
		count += line->count;
	}
	return count;
}

static void put_age_and_size(struct json_object *to, const struct vt_snapshot *snapshot)
{
	if (snapshot->time)
		vt_json_number(to, "time", (uint64_t)snapshot->time);
	else
		vt_json_null(to, "time");
	vt_json_number(to, "bytes", snapshot->bytes);
	vt_json_bool(to, "old", vt_snapshot_is_old(snapshot, time(NULL)));
}

void status_json_snapshot(struct json_object *to, const struct status_unit *unit)
{
	const struct vt_snapshots *line = status_snapshots_of(unit);
	const struct vt_snapshot sum = vt_snapshots_sum(line);
	if (line->libvirts)
		vt_json_number(to, "libvirt_snapshots", line->libvirts);
	if (line->count == 0)
		return;
	put_age_and_size(vt_json_object(to, "snapshot"), &sum);
	struct json_object *list = vt_json_array(to, "snapshots");
	for (const struct vt_snapshot *s = line->item; s < line->item + line->count; s++) {
		struct json_object *entry = vt_json_element(list);
		vt_json_text(entry, "name", s->name);
		vt_json_text(entry, "note", s->note);
		put_age_and_size(entry, s);
	}
}
