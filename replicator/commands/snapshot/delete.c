// SPDX-License-Identifier: GPL-2.0-or-later
/* Deletes a snapshot: it loses its time, and then its overlays are merged into their bases. */
#include "base/logs/unit_log.h"
#include "base/unit_paths.h"
#include "commands/job/gate.h"
#include "commands/snapshot/snapshot.h"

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
	if (snapshot_remove_spent(d, &line, label,
				  d->dom ? VT_MERGE_MERGING : VT_MERGE_MERGING_OFF) != EX_DONE)
		return EX_FAILED;
	vt_unit_log_add_unless_repeated(VT_UNIT_LOG(job->unit),
					VT_WORD("the %s is deleted", title));
	job_print(job, "the %s is deleted, and the VM keeps its present state", title);
	return EX_DONE;
}
