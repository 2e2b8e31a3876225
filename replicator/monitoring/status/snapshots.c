// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/snapshots.h"

#include <time.h>

#include "base/text/json.h"

/* Each host examines its own copy. The other host's size arrives only along with other changes. */
const struct vt_snapshot *status_snapshot_of(const struct status_unit *unit)
{
	const struct status_host *own = &unit->host[0], *other = &unit->host[1];
	bool other_knows_better = own->uptodate != 1 && other->uptodate == 1 && !other->gone;
	return other_knows_better ? &other->ready.snapshot : &own->ready.snapshot;
}

unsigned status_print_snapshots(FILE *out, const struct status_list *list)
{
	char text[VT_SNAPSHOT_TEXT];
	unsigned count = 0;
	for (const struct status_unit *unit = list->unit; unit < list->unit + list->count; unit++) {
		const struct vt_snapshot *snapshot = status_snapshot_of(unit);
		if (!vt_snapshot_exists(snapshot))
			continue;
		fprintf(out, "snapshot of %s: %s\n", unit->name,
			vt_snapshot_text(snapshot, unit->name, time(NULL), text));
		count++;
	}
	return count;
}

void status_json_snapshot(struct json_object *to, const struct status_unit *unit)
{
	const struct vt_snapshot *snapshot = status_snapshot_of(unit);
	if (!vt_snapshot_exists(snapshot))
		return;
	struct json_object *json = vt_json_object(to, "snapshot");
	if (snapshot->time)
		vt_json_number(json, "time", (uint64_t)snapshot->time);
	else
		vt_json_null(json, "time");
	vt_json_number(json, "bytes", snapshot->bytes);
	vt_json_bool(json, "old", vt_snapshot_is_old(snapshot, time(NULL)));
}
