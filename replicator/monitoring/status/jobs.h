/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What status shows of the jobs that run, or were interrupted. */
#ifndef VMTWIN_MONITORING_STATUS_JOBS_H
#define VMTWIN_MONITORING_STATUS_JOBS_H

#include "monitoring/status/site.h"

/* Returns the unit's job, from the host that knows best. Its kind is VT_JOB_NONE without one. */
const struct vt_job *status_job_of(const struct status_unit *unit);
/* Returns true if a job in list->unitless is half done. */
bool status_has_unitless_half_done(const struct status_list *list);

/* These print a line for each job. */
void status_print_jobs(FILE *out, const struct status_list *list);
void status_print_unitless_jobs(FILE *out, const struct status_list *list);
/* These add the key "job" to a unit's JSON, and "jobs" to the document, if there is any. */
void status_json_job(struct json_object *to, const struct status_unit *unit);
void status_json_unitless_jobs(struct json_object *document, const struct status_list *list);

#endif
