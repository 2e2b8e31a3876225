// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/backups/view/viewing.h"

#include <errno.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "base/text/advice.h"

#define FREEZE_MS 120000 /* Windows may take a minute */
#define FOLLOW_MS 50

const char *viewing_host(const struct status_unit *unit)
{
	const struct status_host *primary = NULL, *secondary = NULL;
	for (const struct status_host *h = unit->host; h < unit->host + 2; h++) {
		if (h->gone)
			continue;
		if (vt_progress_runs(&h->resync))
			return NULL;
		if (status_is_primary(h))
			primary = h;
		/* If there are two secondaries, both hosts choose the same one. */
		else if (h->state == VT_MIRROR_SECOND && h->uptodate == 1 &&
			 (!secondary || strcmp(h->name, secondary->name) < 0))
			secondary = h;
	}
	if (secondary)
		return secondary->name;
	return primary ? primary->name : NULL;
}

/*
 * Follows the relayed job until it ends, the time is up or, with until_it_speaks, it has printed
 * something. Returns true if it is still running.
 */
static bool follow(struct job *job, struct job_relay *relay, bool until_it_speaks)
{
	uint64_t end_ns = vt_boottime_in_ms(FREEZE_MS);
	bool goes_on;
	while ((goes_on = job_relay_follow(job, relay, NULL)) && vt_boottime_ns() < end_ns &&
	       !(until_it_speaks && relay->offset > 0))
		poll(NULL, 0, FOLLOW_MS);
	errand_group_leave(&relay->group);
	return goes_on;
}

static int open_quiesced(struct job *job, struct view *v, const struct view_options *options,
			 const char *host, struct vt_fail *fail)
{
	const char *unit = options->unit->name, *ticket = VT_WORD("%d", (int)getpid());
	struct job_relay relay, release;
	int rc = -ENOTSUP;
	if (job_relay_begin(job, &relay, host, ARGV("freeze", unit, ticket)) == EX_DONE &&
	    follow(job, &relay, true)) {
		if (relay.offset > 0)
			rc = view_open(v, options, fail);
		job_relay_begin(job, &release, host, ARGV("freeze", unit, ticket, "--end"));
		bool thawed = !follow(job, &relay, false) && relay.code == EX_DONE;
		if (!thawed && rc == 0) {
			view_close(v, NULL);
			rc = -ENOTSUP;
		}
	}
	if (rc == -ENOTSUP)
		vt_fail(fail, rc, "its guest's file systems could not be frozen");
	return rc;
}

int viewing_open(struct job *job, struct view *v, const struct view_options *options, bool freeze,
		 struct vt_fail *fail)
{
	struct status_overview overview;
	const struct status_unit *unit = job_overview(&overview, options->unit->name);
	const char *runs_on = NULL;
	if (!unit)
		return vt_fail(fail, -ECONNREFUSED, "vmtwind does not tell its state; run `%s`",
			       VT_SHELL("vmtwin", "status", options->unit->name));
	for (const struct status_host *h = unit->host; h < unit->host + 2; h++) {
		if (h->ready.state == VT_READY_NO && h->ready.cause == VT_READY_DATA)
			return vt_fail(fail, -ENODATA,
				       "some of the VM's data is not in the unit: %s",
				       VT_ADVICE(.text = h->ready.text, .command = h->ready.command,
						 .host = h->name));
		if (status_is_primary(h) && h->vm_runs != 0 && !h->gone)
			runs_on = h->name;
	}
	if (freeze && runs_on)
		return open_quiesced(job, v, options, runs_on, fail);
	return view_open(v, options, fail);
}
