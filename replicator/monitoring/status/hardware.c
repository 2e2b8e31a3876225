// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/hardware.h"

#include <inttypes.h>

#include "base/text/shell.h"

#define MIB_SHIFT 20
#define CHANGES_MAX (VT_HARDWARE_DISKS + VT_HARDWARE_DRIVES + 3)

/* What waits for a restart. */
struct changes {
	unsigned count;
	struct change {
		const char *what; /* a word for programs */
		const char *name; /* of a disk or drive, else "" */
		char text[96];
	} item[CHANGES_MAX];
};

static int weight_of(const struct status_host *h)
{
	const struct vt_hardware *hardware = &h->ready.hardware;
	if (h->gone || !hardware->known)
		return 0;
	bool runs = hardware->live && h->vm_runs == 1;
	return 1 + (h->uptodate == 1) + 2 * status_is_primary(h) + 4 * runs;
}

static const struct status_host *reporter_of(const struct status_unit *unit)
{
	return &unit->host[weight_of(&unit->host[1]) > weight_of(&unit->host[0])];
}

const struct vt_hardware *status_hardware_of(const struct status_unit *unit)
{
	const struct status_host *h = reporter_of(unit);
	if (weight_of(h) > 0)
		return &h->ready.hardware;
	return NULL;
}

/* ---- what waits for a restart ---------------------------------------------------------------- */

static void add_change(struct changes *all, const char *what, const char *name, const char *text)
{
	struct change *c = &all->item[all->count++];
	*c = (struct change){.what = what, .name = name};
	snprintf(c->text, sizeof c->text, "%.95s", text);
}

static void add_device_change(struct changes *all, const char *what, const char *name,
			      enum vt_device_change change)
{
	if (change != VT_DEVICE_STAYS)
		add_change(all, what, name,
			   VT_WORD("%s %s is %s", what, name,
				   change == VT_DEVICE_COMES ? "added" : "removed"));
}

static void find_changes(const struct status_unit *unit, struct changes *all)
{
	const struct vt_hardware *h = status_hardware_of(unit);
	char now[VT_SIZE_TEXT], next[VT_SIZE_TEXT];
	all->count = 0;
	if (!h || reporter_of(unit)->vm_runs != 1)
		return;
	if (h->memory_mib.next != h->memory_mib.now)
		add_change(all, "memory", "",
			   VT_WORD("memory goes from %s to %s",
				   vt_size_text(h->memory_mib.now << MIB_SHIFT, now),
				   vt_size_text(h->memory_mib.next << MIB_SHIFT, next)));
	if (h->processors.next != h->processors.now)
		add_change(all, "processors", "",
			   VT_WORD("processors go from %" PRIu64 " to %" PRIu64, h->processors.now,
				   h->processors.next));
	for (unsigned i = 0; i < h->disks; i++)
		add_device_change(all, "disk", h->disk[i].name, h->disk[i].change);
	for (unsigned i = 0; i < h->drives; i++)
		add_device_change(all, "drive", h->drive[i].name, h->drive[i].change);
	if (h->other_changes)
		add_change(all, "devices", "", "other devices are added or removed");
}

void status_print_pending(FILE *out, const struct status_unit *unit)
{
	struct changes all;
	find_changes(unit, &all);
	if (all.count == 0)
		return;
	fprintf(out, "at the next restart of %s: ", unit->name);
	for (unsigned i = 0; i < all.count; i++)
		fprintf(out, "%s%s", i ? ", " : "", all.item[i].text);
	fprintf(out, "; to have that now, run `%s`\n", VT_SHELL("vmtwin", "restart", unit->name));
}

/* ---- text ------------------------------------------------------------------------------------ */

static void print_disk(FILE *out, const char *unit, const struct vt_hardware_disk *disk)
{
	char size[VT_SIZE_TEXT] = "size not known", used[VT_SIZE_TEXT];
	if (disk->size_bytes > 0)
		vt_size_text(disk->size_bytes, size);
	fprintf(out, "disk %s of %s: %s, takes %s on each host\n", disk->name, unit, size,
		vt_size_text(disk->used_bytes, used));
}

void status_print_hardware(FILE *out, const struct status_unit *unit)
{
	const struct vt_hardware *h = status_hardware_of(unit);
	char memory[VT_SIZE_TEXT];
	if (!h)
		return;
	fprintf(out, "hardware of %s: %s of memory, %" PRIu64 " processor%s\n", unit->name,
		vt_size_text(h->memory_mib.now << MIB_SHIFT, memory), h->processors.now,
		h->processors.now == 1 ? "" : "s");
	for (const struct vt_hardware_disk *d = h->disk; d < h->disk + h->disks; d++)
		if (d->change != VT_DEVICE_COMES)
			print_disk(out, unit->name, d);
	for (const struct vt_hardware_drive *d = h->drive; d < h->drive + h->drives; d++)
		if (d->change != VT_DEVICE_COMES)
			fprintf(out, "drive %s of %s: %s\n", d->name, unit->name,
				d->medium[0] ? d->medium : "empty");
	if (h->unlisted > 0)
		fprintf(out, "disks and drives of %s that are not listed: %u\n", unit->name,
			h->unlisted);
}

/* ---- JSON ------------------------------------------------------------------------------------ */

static struct json_object *add_device(struct json_object *all, const char *name,
				      enum vt_device_change change)
{
	static const char *const words[] =
	    {[VT_DEVICE_STAYS] = "", [VT_DEVICE_COMES] = "added", [VT_DEVICE_GOES] = "removed"};
	struct json_object *to = vt_json_element(all);
	vt_json_text(to, "name", name);
	vt_json_text_or_null(to, "next", words[change]);
	return to;
}

static void add_devices(struct json_object *json, const struct vt_hardware *h)
{
	struct json_object *disks = vt_json_array(json, "disks"),
			   *drives = vt_json_array(json, "drives");
	for (const struct vt_hardware_disk *d = h->disk; d < h->disk + h->disks; d++) {
		struct json_object *to = add_device(disks, d->name, d->change);
		if (d->size_bytes > 0)
			vt_json_number(to, "size_bytes", d->size_bytes);
		else
			vt_json_null(to, "size_bytes");
		vt_json_number(to, "used_bytes", d->used_bytes);
	}
	for (const struct vt_hardware_drive *d = h->drive; d < h->drive + h->drives; d++)
		vt_json_text_or_null(add_device(drives, d->name, d->change), "medium", d->medium);
	vt_json_number(json, "unlisted", h->unlisted);
}

static void add_pending(struct json_object *list, const struct status_unit *unit)
{
	struct changes all;
	find_changes(unit, &all);
	for (const struct change *c = all.item; c < all.item + all.count; c++) {
		struct json_object *to = vt_json_element(list);
		vt_json_text(to, "what", c->what);
		vt_json_text_or_null(to, "name", c->name);
		vt_json_text(to, "text", c->text);
	}
}

void status_json_hardware(struct json_object *to, const struct status_unit *unit)
{
	const struct vt_hardware *h = status_hardware_of(unit);
	if (!h)
		return;
	struct json_object *json = vt_json_object(to, "hardware");
	vt_json_number(json, "memory_bytes", h->memory_mib.now << MIB_SHIFT);
	vt_json_number(json, "max_memory_bytes", h->memory_mib.max << MIB_SHIFT);
	vt_json_number(json, "next_memory_bytes", h->memory_mib.next << MIB_SHIFT);
	vt_json_number(json, "processors", h->processors.now);
	vt_json_number(json, "max_processors", h->processors.max);
	vt_json_number(json, "next_processors", h->processors.next);
	add_devices(json, h);
	add_pending(vt_json_array(json, "pending"), unit);
}
