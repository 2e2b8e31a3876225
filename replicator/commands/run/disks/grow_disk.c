// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin grow-disk: makes a disk larger, and never smaller. */
#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/report/progress.h"
#include "commands/job/room.h"
#include "commands/run/disks/disks.h"
#include "vm/inventory/next_start.h"
#include "vm/snapshot/overlays.h"

#define LOCK_MS 30000

struct growth {
	struct disks d;
	bool adds; /* its size is added to the present one */
};

static enum exit_code find_image(const struct disks *d, const struct def_vm *def,
				 struct vt_layer *image)
{
	struct vt_walk walk = disks_walk(d, def);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		if (vt_layer_is_top(l) && l->disk->lasting && strcmp(l->target, d->argument) == 0) {
			*image = *l;
			return EX_DONE;
		}
	}
	disks_refuse_unknown(d, def);
	return EX_FAILED;
}

static enum exit_code find_size(struct disks *d, const struct vt_layer *image, uint64_t *bytes)
{
	virDomainBlockInfo info;
	if (d->live.valid) {
		if (virDomainGetBlockInfo(d->dom, image->target, &info, 0) < 0)
			return disks_fail(d, "tell the disk's size");
		*bytes = info.capacity;
		return EX_DONE;
	}
	if (image->disk->encrypted || vt_image_disk_bytes(image->path, image->format, bytes) < 0)
		return job_fail(&d->job,
				"the size of %s can only be read and changed while the VM runs; "
				"run `%s`",
				image->path, VT_SHELL("vmtwin", "start", d->job.conf.name));
	return EX_DONE;
}

/*
 * Without --shrink, qemu-img refuses a smaller size too. It also refuses if a VM has started. An
 * overlay is not preallocated, because its merge would then read all of the new part.
 */
static enum exit_code resize_idle(struct job *job, const struct vt_layer *image, uint64_t before,
				  uint64_t after)
{
	const char *format = image->format[0] ? image->format : "raw", *preallocation = "off";
	struct stat st;
	if (image->head.len == 0 && stat(image->path, &st) == 0)
		preallocation =
		    image_preallocation(format, image->head.cluster,
					MAX(before, (uint64_t)st.st_size) + after - before);
	job->changed = true; /* the new tables stay if it is cut off */
	if (image_write(job, image->path, image_tables_bytes(after - before),
			ARGV(QEMU_IMG, "resize", "-q", "-f", format, "--preallocation",
			     preallocation, image->path, VT_WORD("%" PRIu64, after))) != EX_DONE)
		return EX_FAILED;
	if (strcmp(preallocation, "off") == 0)
		return EX_DONE;
	/* The new part has got the image's free clusters, and a crash may have left data in those.
	 */
	return image_zero_from(job, image->path, before);
}

/* A running QEMU has no way to preallocate. */
static enum exit_code resize(struct disks *d, const struct vt_layer *image, uint64_t before,
			     uint64_t after)
{
	uint64_t tables = image_tables_bytes(d->live.valid ? 0 : after - before);
	if (room_check(&d->job, &(struct room_need){&d->job.conf, "a larger disk", tables,
						    tables}) != EX_DONE)
		return EX_FAILED;
	if (!d->live.valid)
		return resize_idle(&d->job, image, before, after);
	if (virDomainBlockResize(d->dom, image->target, after, VIR_DOMAIN_BLOCK_RESIZE_BYTES) < 0)
		return disks_fail(d, "enlarge the disk");
	return EX_DONE;
}

static enum exit_code grow_in(struct disks *d, const struct records *records,
			      const struct def_vm *def)
{
	struct vt_fail fail = {};
	char size[VT_SIZE_TEXT];
	struct job *job = &d->job;
	struct vt_layer image = {.disk = NULL};
	uint64_t before = 0, after = d->size_mib << 20;
	if (find_image(d, def, &image) != EX_DONE)
		return EX_FAILED;
	if (image.place != VT_IN_UNIT)
		return job_fail(job, "disk %s is not in the unit; see `%s`", image.target,
				VT_SHELL("vmtwin", "status", d->job.conf.name));
	if (find_size(d, &image, &before) != EX_DONE)
		return EX_FAILED;
	if (((struct growth *)d)->adds)
		after += before;
	vt_size_text(before, size);
	if (after < before)
		return job_fail(job,
				"disk %s has %s, so %s would cut it off. Give its new total size, "
				"or +%s to add that much",
				image.target, size, d->size, d->size);
	if (after == before) {
		job_print(job, "disk %s has %s already", image.target, size);
		return EX_DONE;
	}
	if (snapshot_check_size(records, image.path, after, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	if (resize(d, &image, before, after) != EX_DONE)
		return EX_FAILED;
	job_print(job, "disk %s has grown from %s to %s. Now enlarge the partition in the guest",
		  image.target, size, vt_size_text(after, (char[VT_SIZE_TEXT]){""}));
	job->awaits_status = true;
	room_warn(job, &d->job.conf, after - before);
	return EX_DONE;
}

/* An overlay that has changed unrecorded counts as restored along with whatever is put below it. */
static void note_growth(struct records *records, const struct def_vm *def)
{
	if (!records->comment.intact || inventory_needs_scan(records->inventory))
		return; /* whoever follows the VM next takes new stamps */
	g_autofree char *xml = g_strdup(records->xml);
	records_forget_images(records);
	records_follow_end(records, def);
	records_write(records, xml, NULL);
}

static enum exit_code grow(struct disks *d)
{
	struct vt_fail fail = {};
	RECORDS_AUTO struct records *records =
	    records_of_unit(&d->job.conf, d->job.conf.directory, d->job.conn);
	if (d->live.valid)
		return grow_in(d, records, &d->live);
	if (records_lock(records, LOCK_MS, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	g_autofree char *xml = records_next_definition(records, &fail);
	if (!xml)
		return job_fail(&d->job, "%s", fail.text);
	DEF_AUTO struct def_vm def = def_read(xml);
	if (grow_in(d, records, &def) != EX_DONE)
		return EX_FAILED;
	note_growth(records, &def);
	return EX_DONE;
}

enum exit_code grow_disk_command(const struct vt_call *call)
{
	const char *size = call->argument[2];
	struct growth g = {{.argument = call->argument[1], .change = grow}, size[0] == '+'};
	if (disks_read_size(&g.d, size + g.adds) != EX_DONE)
		return EX_BAD_USAGE;
	return disks_run(call, VT_JOB_GROW_DISK, &g.d);
}

const char grow_disk_help[] =
    "Usage: vmtwin grow-disk UNIT DISK SIZE\n\n"
    "Enlarges a disk, such as vdb, to a total of SIZE, such as 200G, or by a size such as +50G.\n"
    "The VM may run or be off. A smaller size than the disk has is refused. Afterwards enlarge\n"
    "the partition in the guest.\n\n" DISKS_EXIT_CODES;
