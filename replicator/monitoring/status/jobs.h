/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What status shows of the jobs that run, or were interrupted. */
#ifndef VMTWIN_MONITORING_STATUS_JOBS_H
#define VMTWIN_MONITORING_STATUS_JOBS_H

#include "monitoring/status/site.h"

/* Returns the unit's job, from the host that knows best. Its kind is VT_JOB_NONE without one. */
const struct vt_job *status_job_of(const struct status_unit *unit);
/* Prints a line for each unit that has a job. */
void status_print_jobs(FILE *out, const struct status_list *list);
/* Adds the key "job" to a unit's JSON, if it has one. */
void status_json_job(struct json_object *to, const struct status_unit *unit);

#endif
