// SPDX-License-Identifier: GPL-2.0-or-later
/* Removes all that belongs to no whole snapshot, after a deletion or a snapshot that has failed. */
#include "commands/job/room.h"
#include "commands/snapshot/snapshot.h"
#include "vm/running/quiesce.h"

/* `line` is as it will be once the snapshot is given up. */
static enum exit_code check_vm(struct disks *d, const struct snapshot_line *line)
{
	struct vt_fail fail = {};
	uint64_t bytes = 0;
	RECORDS_AUTO struct records *r = snapshot_look(d, &fail);
	if (!r)
		return job_fail(&d->job, "%s", fail.text);
	if (!snapshot_disk_to_merge(line, r))
		return EX_DONE;
	if (snapshot_check_no_libvirt_snapshots(&d->job, &line->shown) != EX_DONE)
		return EX_FAILED;
	for (const struct inventory_disk *disk = r->inventory->disks; disk; disk = disk->next) {
		if (!snapshot_next_spent(line, disk))
			continue;
		if (snapshot_check_merge(d, r, line, disk) != EX_DONE)
			return EX_FAILED;
		for (const struct inventory_layer *layer = disk->top; layer; layer = layer->below)
			if (snapshot_is_spent(line, layer))
				bytes += snapshot_growth_of_base(r, layer);
	}
	records_free(&r); /* the agent must not wait for the other host's answer */
	return room_check(&d->job,
			  &(struct room_need){&d->job.conf, "merging the snapshot", bytes, bytes});
}

static void print_kept(const struct disks *d, const struct records *r,
		       const struct snapshot_line *line)
{
	for (const struct inventory_disk *disk = r->inventory->disks; disk; disk = disk->next)
		if (!disk->attached && snapshot_is_spent(line, disk->top) &&
		    images_get(r->images, disk->top->path))
			job_print(&d->job,
				  "%s is kept, because it has the newest data of a disk that the "
				  "VM no longer has. It needs its base",
				  disk->top->path);
	for (const struct inventory_former *f = r->inventory->formers; f; f = f->next)
		if (f->made_for && images_get(r->images, f->path))
			job_print(&d->job,
				  "%s is kept, because vmtwin has not merged it, or something "
				  "still needs it. Delete it when you are sure that nothing does",
				  f->path);
}

enum exit_code snapshot_remove_spent(struct disks *d, struct snapshot_line *line,
				     const struct snapshot_label *label, enum vt_job_phase phase)
{
	struct vt_fail fail = {};
	struct job *job = &d->job;
	if (label)
		line->label[label - line->label].shown.time = 0;
	if (check_vm(d, line) != EX_DONE || job_phase(job, phase) != EX_DONE)
		return EX_FAILED;
	if (label &&
	    snapshot_give_up_folder(SNAPSHOT_FOLDER(job->conf.directory, label), &fail) < 0)
		return job_fail(job, "%s", fail.text);
	if (!d->dom && snapshot_merge_off(d) != EX_DONE)
		return EX_FAILED;
	if (d->dom && snapshot_merge_running(d) != EX_DONE)
		return EX_FAILED;
	if (d->dom)
		vm_quiesce_clean_up(job->conf.name, d->dom); /* after a run that was killed */
	RECORDS_AUTO struct records *r =
	    records_of_unit(&job->conf, job->conf.directory, job->conn);
	print_kept(d, r, line);
	if (snapshot_remove_unfinished(r, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	return EX_DONE;
}

enum exit_code snapshot_tidy(struct disks *d)
{
	struct snapshot_line line;
	if (snapshot_need_line(&d->job, &line) != EX_DONE)
		return EX_FAILED;
	return snapshot_remove_spent(d, &line, NULL, VT_SNAPSHOT_TAKING);
}
