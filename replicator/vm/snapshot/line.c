// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/snapshot/line.h"

#include <errno.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/files/dir.h"
#include "base/text/shell.h"
#include "vm/job/old_marks.h"

/* ---- reading it ------------------------------------------------------------------------------ */

static const struct snapshot_label *with_number(const struct snapshot_line *line, unsigned number)
{
	for (unsigned i = 0; i < line->shown.count; i++)
		if (line->label[i].number == number)
			return &line->label[i];
	return NULL;
}

static int read_folders(const char *files, struct snapshot_line *line, struct vt_fail *fail)
{
	int rc = 0, error = 0;
	VT_DIR_EACH_AT (entry, AT_FDCWD, files, &error) {
		if (!snapshot_is_folder(entry.name))
			continue;
		if (line->shown.count == G_N_ELEMENTS(line->label))
			return vt_fail(fail, -E2BIG, "%s has the folders of more than %d snapshots",
				       files, VT_SNAPSHOTS_MAX);
		if (snapshot_read_label(files, entry.name, &line->label[line->shown.count++],
					fail) < 0)
			rc = fail->code;
	}
	if (error < 0)
		return vt_fail(fail, error, "cannot read %s: %s", files, strerror(-error));
	return rc;
}

/* A snapshot of release 0.5.0 has no label. The inventory has given it the latest free number. */
static unsigned unclaimed_number(const struct snapshot_line *line, const struct records *r)
{
	unsigned of_attached = 0, of_detached = 0;
	for (const struct inventory_disk *disk = r->inventory->disks; disk; disk = disk->next)
		for (const struct inventory_layer *layer = disk->top; layer; layer = layer->below) {
			unsigned *number = disk->attached ? &of_attached : &of_detached;
			if (!with_number(line, layer->made_for))
				*number = MAX(*number, layer->made_for);
		}
	return of_attached ? of_attached : of_detached;
}

static int by_number(const void *a, const void *b)
{
	const struct snapshot_label *one = a, *other = b;
	return (one->number > other->number) - (one->number < other->number);
}

/* The oldest snapshot also counts the spent overlays. */
static void add_sizes(struct snapshot_line *line, const struct records *r)
{
	struct stat st;
	for (const struct inventory_disk *disk = r->inventory->disks; disk; disk = disk->next)
		for (const struct inventory_layer *layer = disk->top; layer; layer = layer->below) {
			if (!layer->made_for ||
			    stat(vt_layers_locate(r->where, layer->path).now, &st) != 0)
				continue;
			const struct snapshot_label *label = with_number(line, layer->made_for);
			line->shown.item[label ? label - line->label : 0].bytes +=
			    (uint64_t)st.st_blocks * 512;
		}
}

int snapshot_read_line(const struct records *r, struct snapshot_line *line, struct vt_fail *fail)
{
	struct vt_fail why = {};
	const char *files = r->where.at;
	*line = (struct snapshot_line){.shown.count = 0};
	int rc = read_folders(files, line, &why);
	if (line->shown.count == 0 &&
	    (snapshot_disk_to_merge(line, r) || job_old_snapshot_exists(files)))
		line->label[line->shown.count++] =
		    (struct snapshot_label){SNAPSHOT_DIR, .shown.name = VT_SNAPSHOT_UNNAMED};
	for (unsigned i = 0; i < line->shown.count; i++)
		if (!line->label[i].number)
			line->label[i].number = unclaimed_number(line, r);
	qsort(line->label, line->shown.count, sizeof *line->label, by_number);
	for (unsigned i = 0; i < line->shown.count; i++)
		line->shown.item[i] = line->label[i].shown;
	if (line->shown.count > 0)
		add_sizes(line, r);
	VT_DIR_EACH (entry, VT_WORD("%s/snapshots", files))
		line->shown.libvirts += fnmatch("*.xml", entry.name, FNM_PERIOD) == 0;
	if (rc < 0)
		return vt_fail(fail, rc, "%s", why.text);
	return 0;
}

struct vt_snapshots snapshots_of(const struct vt_unitconf *unit, const char *files)
{
	struct snapshot_line line;
	RECORDS_AUTO struct records *r = records_of_unit(unit, files, NULL);
	snapshot_read_line(r, &line, NULL);
	return line.shown;
}

const struct snapshot_label *snapshot_find(const struct snapshot_line *line, const char *name)
{
	if (!name)
		return line->shown.count ? &line->label[line->shown.count - 1] : NULL;
	const struct vt_snapshot *shown = vt_snapshots_find(&line->shown, name);
	return shown ? &line->label[shown - line->shown.item] : NULL;
}

const struct vt_snapshot *snapshot_shown(const struct snapshot_line *line,
					 const struct snapshot_label *label)
{
	return &line->shown.item[label - line->label];
}

/* ---- overlays that it does not need ---------------------------------------------------------- */

bool snapshot_is_spent(const struct snapshot_line *line, const struct inventory_layer *layer)
{
	for (unsigned i = 0; i < line->shown.count; i++)
		if (line->label[i].number == layer->made_for && line->label[i].shown.time)
			return false;
	return layer->made_for && layer->below;
}

/* An interrupted merge may have changed the head of the image above, so it is finished first. */
struct inventory_layer *snapshot_next_spent(const struct snapshot_line *line,
					    const struct inventory_disk *disk)
{
	struct inventory_layer *next = NULL;
	for (struct inventory_layer *layer = disk->top; layer; layer = layer->below)
		if (disk->attached && snapshot_is_spent(line, layer) && (!next || layer->merging))
			next = layer;
	return next;
}

struct inventory_disk *snapshot_disk_to_merge(const struct snapshot_line *line,
					      const struct records *r)
{
	struct inventory_disk *disk = r->inventory->disks;
	while (disk && !snapshot_next_spent(line, disk))
		disk = disk->next;
	return disk;
}
