// SPDX-License-Identifier: GPL-2.0-or-later
/* The trial starts of vmtwin-config check. */
#include "crm-config/site/config/trials.h"

#include <unistd.h>

#include "base/text/progress_line.h"
#include "crm-config/plan/cluster/parts.h"
#include "vm/trial/start.h"
#include "vm/trial/unit.h"

/* Makes the unit's trial start. Returns false if libvirt is in no state for further trials. */
static bool try_unit(const struct vt_unitconf *u, struct findings *out)
{
	char path[TRIAL_PATH];
	struct trial_result result = {.outcome = TRIAL_UNSURE,
				      .reason = "another trial does not end"};
	int turn = trial_lock(TRIAL_TURN_MS);
	bool tried =
	    turn < 0 || trial_run_for_unit(u, trial_definition(u, "", path), true, &result);
	if (turn >= 0)
		close(turn);
	if (!tried)
		return true;
	if (result.outcome == TRIAL_FAILED)
		report_finding(out, FINDING_ERROR,
			       "trial start of domain %s: it does not start on this host: %s",
			       u->domain, result.reason);
	else if (result.outcome == TRIAL_UNSURE)
		report_finding(out, FINDING_WARNING,
			       "trial start of domain %s: no result, because %s", u->domain,
			       result.reason);
	else
		report_finding(out, FINDING_OK,
			       "trial start of domain %s: a paused copy has started in %ld ms%s",
			       u->domain, result.took_ms,
			       result.outcome == TRIAL_PARTLY
				   ? ", without the images that QEMU's user cannot read at present"
				   : "");
	return result.outcome != TRIAL_UNSURE && result.took_ms < TRIAL_LIMIT_S * 1000L;
}

void config_check_by_trials(const struct config_facts *f, const char *host_conf,
			    struct findings *out)
{
	bool allowed = trial_is_allowed(host_conf), goes_on = allowed && geteuid() == 0;
	bool shown = false;
	if (!allowed && f->named > 0)
		report_finding(out, FINDING_OK,
			       "trial starts: none are made on this host, because of %s",
			       host_conf);
	for (unsigned i = 0; goes_on && i < f->named; i++) {
		if (isatty(STDERR_FILENO))
			progress_line_draw(stderr, &shown, "trial start %u of %u: %s", i + 1,
					   f->named, f->unit[i].domain);
		if (trial_place_of(&f->unit[i]) != TRIAL_NOWHERE)
			goes_on = try_unit(&f->unit[i], out);
	}
	progress_line_clear(stderr, &shown);
}
