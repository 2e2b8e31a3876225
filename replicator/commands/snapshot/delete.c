// SPDX-License-Identifier: GPL-2.0-or-later
/* Deletes a snapshot: it loses its time, and then its overlays are merged into their bases. */
#include "base/logs/unit_log.h"
#include "base/unit_paths.h"
#include "commands/job/gate.h"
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

/* Gives up the line's snapshot `label`, unless that is NULL, and removes all that is not whole. */
static enum exit_code remove_spent(struct disks *d, struct snapshot_line *line,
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
	return remove_spent(d, &line, NULL, VT_SNAPSHOT_TAKING);
}

/* Returns the name of the snapshot that an interrupted job was making or deleting, or NULL. */
static const char *interrupted_name(const struct job *job)
{
	const struct vt_job *earlier = &job->earlier.job;
	if (earlier->kind != VT_JOB_SNAPSHOT && earlier->kind != VT_JOB_MERGE)
		return NULL;
	return earlier->snapshot[0] ? earlier->snapshot : NULL;
}

/* Status shows the record's command. Typed after the job's end, that must delete no other one. */
static void record_name(struct job *job, const struct snapshot_line *line, const char *name)
{
	if (!name || (line->shown.count <= 1 && strcmp(name, VT_SNAPSHOT_UNNAMED) == 0))
		return;
	g_strlcpy(job->record.job.snapshot, name, sizeof job->record.job.snapshot);
	job_record_set_words(&job->record, ARGV("snapshot", job->unit, name, "--delete"));
}

static enum exit_code refuse_name(const struct job *job, const struct snapshot_line *line,
				  const char *name)
{
	char names[VT_SNAPSHOT_TEXT];
	vt_snapshots_names(&line->shown, 0, names);
	if (!name)
		return job_fail(job, "it has several snapshots, so name the one to delete: %s",
				names);
	if (!names[0])
		return job_fail(job, "it has no snapshot '%s', nor any other", name);
	return job_fail(job, "it has no snapshot '%s', but only: %s", name, names);
}

enum exit_code snapshot_delete(struct disks *d, const struct snapshot_order *order)
{
	char title[VT_SNAPSHOT_TEXT];
	struct job *job = &d->job;
	struct snapshot_line line;
	if (snapshot_need_line(job, &line) != EX_DONE)
		return EX_FAILED;
	const char *name = order->name ? order->name : interrupted_name(job);
	const struct snapshot_label *label = snapshot_find(&line, name);
	bool is_unknown = name && !label && g_strcmp0(name, interrupted_name(job)) != 0;
	bool is_ambiguous = !name && line.shown.count > 1;
	if (is_unknown || is_ambiguous)
		return refuse_name(job, &line, name);
	if (!name && !label && !job_resumed_phase(job)) {
		job_print(job, "has no snapshot");
		return EX_DONE;
	}
	job->record.snapshot = label ? label->shown.time : 0;
	/* A host with release 0.5.0 may have finished the deletion, and made another snapshot. */
	if (gate_is_automatic() && job->record.snapshot &&
	    job->record.snapshot != job->earlier.snapshot)
		return EX_DONE;
	struct vt_snapshot deleted = {.name = VT_SNAPSHOT_UNNAMED};
	if (name || label)
		g_strlcpy(deleted.name, name ? name : label->shown.name, sizeof deleted.name);
	record_name(job, &line, deleted.name);
	vt_snapshot_title(&line.shown, &deleted, title);
	if (remove_spent(d, &line, label, d->dom ? VT_MERGE_MERGING : VT_MERGE_MERGING_OFF) !=
	    EX_DONE)
		return EX_FAILED;
	vt_unit_log_add_unless_repeated(VT_UNIT_LOG(job->unit),
					VT_WORD("the %s is deleted", title));
	job_print(job, "the %s is deleted, and the VM keeps its present state", title);
	return EX_DONE;
}
