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
	if (job->shared && !other->gone && vt_ready_is_verdict(&other->ready) &&
	    other->ready.job.kind != job->kind)
		return 0;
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

bool status_has_unitless_half_done(const struct status_list *list)
{
	for (unsigned i = 0; i < list->unitless_count; i++)
		if (!list->unitless[i].job.runs)
			return true;
	return false;
}

static void print_job(FILE *out, const struct vt_job *job, const char *unit)
{
	char text[VT_JOB_TEXT];
	bool goes_on = vt_job_is_interrupted(job) && vt_job_finishes_itself(job);
	if (job->kind != VT_JOB_NONE)
		fprintf(out, "job of %s: %s%s\n", unit, vt_job_text(job, unit, text),
			goes_on ? ". vmtwin also tries that by itself" : "");
}

void status_print_jobs(FILE *out, const struct status_list *list)
{
	for (const struct status_unit *unit = list->unit; unit < list->unit + list->count; unit++)
		print_job(out, status_job_of(unit), unit->name);
}

void status_print_unitless_jobs(FILE *out, const struct status_list *list)
{
	for (unsigned i = 0; i < list->unitless_count; i++)
		print_job(out, &list->unitless[i].job, list->unitless[i].unit);
}

static void add_job(struct json_object *to, const struct vt_job *job, const char *unit)
{
	char text[VT_JOB_TEXT], undo[VT_JOB_COMMAND];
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
	vt_json_text_or_null(json, "undo", job->runs ? "" : vt_job_undo(job, unit, undo));
	vt_json_text(json, "text", vt_job_text(job, unit, text));
}

void status_json_job(struct json_object *to, const struct status_unit *unit)
{
	add_job(to, status_job_of(unit), unit->name);
}

void status_json_unitless_jobs(struct json_object *document, const struct status_list *list)
{
	if (list->unitless_count == 0)
		return;
	struct json_object *jobs = vt_json_array(document, "jobs");
	for (unsigned i = 0; i < list->unitless_count; i++) {
		struct json_object *to = vt_json_element(jobs);
		vt_json_text(to, "unit", list->unitless[i].unit);
		add_job(to, &list->unitless[i].job, list->unitless[i].unit);
	}
}
