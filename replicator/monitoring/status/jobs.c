// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/jobs.h"

#include <string.h>

/* The reports of the two hosts are not of one moment, and an outdated copy has old records. */
static int weight_of(const struct status_host *h, const struct status_host *other)
{
	const struct vt_job *job = &h->ready.job;
	bool is_own = strcmp(job->host, h->name) == 0;
	if (h->gone || job->kind == VT_JOB_NONE)
		return 0;
	if (is_own && job->runs)
		return 3;
	if (vt_job_has(job->kind, VT_JOB_OF_HOSTS))
		return 2;
	bool other_knows_better =
	    h->uptodate == 1 ? status_is_primary(other) : other->uptodate == 1;
	return other->gone || !other_knows_better;
}

const struct vt_job *status_job_of(const struct status_unit *unit)
{
	static const struct vt_job none = {.kind = VT_JOB_NONE};
	const struct status_host *own = &unit->host[0], *other = &unit->host[1];
	int ours = weight_of(own, other), theirs = weight_of(other, own);
	if (ours == 0 && theirs == 0)
		return &none;
	return ours >= theirs ? &own->ready.job : &other->ready.job;
}

void status_print_jobs(FILE *out, const struct status_list *list)
{
	char text[VT_JOB_TEXT];
	for (const struct status_unit *unit = list->unit; unit < list->unit + list->count; unit++) {
		const struct vt_job *job = status_job_of(unit);
		if (job->kind == VT_JOB_NONE)
			continue;
		bool goes_on = vt_job_is_interrupted(job) && vt_job_finishes_itself(job);
		fprintf(out, "job of %s: %s%s\n", unit->name, vt_job_text(job, unit->name, text),
			goes_on ? ". vmtwin also tries that by itself" : "");
	}
}

void status_json_job(struct json_object *to, const struct status_unit *unit)
{
	char text[VT_JOB_TEXT], undo[VT_JOB_COMMAND];
	const struct vt_job *job = status_job_of(unit);
	if (job->kind == VT_JOB_NONE)
		return;
	struct json_object *json = vt_json_object(to, "job");
	vt_json_text(json, "kind", vt_jobs[job->kind].name);
	vt_json_text_or_null(json, "phase", vt_phases[job->phase].name);
	vt_json_text(json, "state", job->runs ? "running" : "interrupted");
	vt_json_text_or_null(json, "host", job->host);
	if (job->began > 0)
		vt_json_number(json, "began", (uint64_t)job->began);
	vt_json_text(json, "command", job->command);
	vt_json_text_or_null(json, "undo", job->runs ? "" : vt_job_undo(job, unit->name, undo));
	vt_json_text(json, "text", vt_job_text(job, unit->name, text));
}
