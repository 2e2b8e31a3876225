// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/ready/trials.h"

#include <signal.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/files/stamp.h"
#include "base/marks/moving.h"
#include "base/marks/site_down.h"
#include "vm/trial/start.h"
#include "vm/trial/unit.h"

#define QUIET_MS 5000	  /* docs/reference/READINESS.md states it */
#define SCAN_LIMIT_MS 500 /* for all units, whose workers may hang */

static bool is_quiet(struct ready_trials *t, const struct ready_site *site, long round, long host)
{
	char path[TRIAL_PATH];
	uint64_t stamp = vt_stamp((uint64_t)round, &host, sizeof host);
	for (unsigned i = 0; i < site->units; i++)
		stamp = vt_stamp_file(stamp, trial_definition(&site->unit[i],
							      site->resource[i].config, path));
	if (stamp != t->stamp)
		t->changed_ms = trial_now_ms();
	t->stamp = stamp;
	return trial_now_ms() - t->changed_ms >= QUIET_MS;
}

static bool any_moves(const struct ready_site *site)
{
	for (unsigned i = 0; i < site->units; i++)
		if (vt_moving_is_locked(site->unit[i].name, NULL))
			return true;
	return false;
}

static bool is_refused(const struct vt_ready *host)
{
	return host->state == VT_READY_NO && host->cause == VT_READY_HOST;
}

/*
 * Forgets a failed trial if a rule names a cause, which may be the trial's too. Once that cause is
 * corrected, a new trial decides.
 */
static void forget_explained(const struct ready_site *site, const struct vt_ready *host)
{
	for (unsigned i = 0; i < site->units; i++) {
		struct trial_record record = {.failure = TRIAL_NO_FAILURE};
		if (is_refused(&host[i]))
			trial_load(&record, site->unit[i].name);
		if (record.failure == TRIAL_COPY_FAILED)
			trial_save(&(struct trial_record){.due_ms = 0}, site->unit[i].name);
	}
}

/* On the primary, the next real start is the test. A trial there serves only to clear a failure. */
static bool is_wanted(const struct vt_unitconf *unit, const struct trial_record *record)
{
	enum trial_place place = trial_place_of(unit);
	return place == TRIAL_STANDBY || (place == TRIAL_PRIMARY && record->failure);
}

/* Runs the trial in a child, which inherits the trial lock and holds it until it ends. */
static void begin(const struct vt_unitconf *unit, const char *definition, int master_fd)
{
	struct trial_result result;
	if (vt_child_fork() != 0)
		return;
	close(master_fd);
	if (trial_run_for_unit(unit, definition, false, &result) && result.outcome >= TRIAL_PARTLY)
		vt_log(VT_INFO, unit->name, "a trial start has succeeded in %ld ms",
		       result.took_ms);
	_exit(0);
}

void ready_trials_start_due(struct ready_trials *t, const struct ready_site *site, long round,
			    const struct vt_ready *host, int master_fd)
{
	long basis = trial_host_basis(), end_ms = trial_now_ms() + SCAN_LIMIT_MS;
	while (waitpid(-1, NULL, WNOHANG) > 0)
		;
	forget_explained(site, host);
	if (!is_quiet(t, site, round, basis))
		return;
	int turn = trial_lock(0);
	if (turn < 0)
		return;
	for (unsigned n = 0; n < site->units && trial_now_ms() < end_ms; n++) {
		char path[TRIAL_PATH];
		struct trial_record record;
		unsigned i = t->next++ % site->units;
		const struct vt_unitconf *unit = &site->unit[i];
		trial_definition(unit, site->resource[i].config, path);
		trial_load(&record, unit->name);
		if (!trial_is_due(&record, trial_basis_of(basis, path), trial_now_ms()))
			continue;
		trial_clean_up(unit->name);
		if (is_refused(&host[i]) || !is_wanted(unit, &record))
			continue;
		if (trial_is_allowed(site->host_conf) && !any_moves(site) && !vt_site_goes_down())
			begin(unit, path, master_fd);
		break;
	}
	close(turn);
}

int ready_try_unit(const char *name)
{
	char path[TRIAL_PATH];
	struct vt_unitconf unit;
	struct trial_record record;
	struct trial_result result = {.outcome = TRIAL_UNSURE,
				      .reason = "another trial does not end"};
	if (!trial_is_allowed(VT_HOST_CONF) ||
	    vt_unitconf_load(&unit, VT_UNIT_DIR, name, NULL) != 0 ||
	    trial_place_of(&unit) == TRIAL_NOWHERE)
		return 0;
	if (trial_lock(TRIAL_TURN_MS) >= 0) { /* until this process ends */
		trial_load(&record, name);
		struct trial_basis basis =
		    trial_basis_of(trial_host_basis(), trial_definition(&unit, "", path));
		bool passed = !record.failure && !record.since_ms &&
			      !trial_is_due(&record, basis, trial_now_ms());
		if (passed || !trial_run_for_unit(&unit, path, true, &result))
			return 0;
	}
	if (result.outcome >= TRIAL_PARTLY)
		return 0;
	puts(result.reason);
	return result.outcome == TRIAL_FAILED ? TRIAL_EXIT_FAILED : TRIAL_EXIT_UNSURE;
}
