// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Changes the timing of a site whose VMs run. A lease must outlast corosync's times at every
 * moment, so these are shortened first, and lengthened last.
 */
#include "base/conf/unitfile.h"
#include "base/files/read_file.h"
#include "base/text/shell.h"
#include "crm-config/site/setup/setup.h"

static bool wants_timing(const struct setup *s, const char *timing)
{
	return s->here == SETUP_PAIR && s->options.timing && strcmp(s->options.timing, timing) == 0;
}

bool setup_wants_fast_timing(struct setup *s)
{
	return wants_timing(s, "fast");
}

bool setup_wants_normal_timing(struct setup *s)
{
	return wants_timing(s, "normal");
}

bool setup_wants_new_timing(struct setup *s)
{
	return setup_wants_fast_timing(s) || setup_wants_normal_timing(s);
}

/* A unit that is fast already is refused until corosync is too. setup_time_units applies then. */
bool setup_applies_first(struct setup *s)
{
	for (const struct config_unit *u = s->model.unit; u < s->model.unit + s->model.units; u++)
		if (u->conf.fast && setup_wants_fast_timing(s))
			return false;
	return true;
}

/* A failure is ignored here: setup_meet_peer then reports that the hosts' settings differ. */
int setup_share_timing(struct setup *s)
{
	bool fast = setup_wants_fast_timing(s);
	setup_errand(s, fast ? "setup-fast" : "setup-normal");
	return 0;
}

static int answer_timing(struct setup *s, const char *timing)
{
	if (vt_read_file(VT_SITE_CONF, s->site, sizeof s->site, &s->fail) < 0 ||
	    vt_unitfile_put(s->site, "timing", timing, &s->fail) < 0)
		return -EINVAL;
	return setup_write(s, VT_SITE_CONF, s->site, 0644);
}

int setup_answer_fast(struct setup *s)
{
	return answer_timing(s, "fast");
}

int setup_answer_normal(struct setup *s)
{
	return answer_timing(s, "normal");
}

/*
 * Each unit's timeouts in the cluster depend on the others' too, so they are right only when all
 * are set.
 */
int setup_time_units(struct setup *s)
{
	bool fast = setup_wants_fast_timing(s);
	const char *setting = fast ? "timing=fast" : "timing=normal";
	for (int all = 0; all < 2; all++)
		for (const struct config_unit *u = s->model.unit;
		     u < s->model.unit + s->model.units; u++)
			if (!u->conf.drbd && (all || u->conf.fast != fast) &&
			    setup_run(s, NULL, ARGV(VMTWIN, "set", u->conf.name, setting)) < 0)
				return -EIO;
	if (config_model_load(&s->model, VT_SITE_CONF, VT_UNIT_DIR, &s->fail) < 0)
		return -EINVAL;
	return setup_apply(s);
}

int setup_draft_times(struct setup *s)
{
	static const char draft[] = SETUP_DRAFT;
	const struct vt_cluster_timing t = config_model_timing(&s->model);
	bool fast = setup_wants_fast_timing(s);
	/* A token that somebody has made longer or shorter still is left alone. */
	bool token = fast ? s->corosync.token_ms > t.token_ms : s->corosync.token_ms < t.token_ms;
	if (token && setup_run(s, NULL,
			       PCS("cluster", "config", "update", "totem",
				   VT_WORD("token=%u", t.token_ms), "--corosync_conf", draft)) < 0)
		return -EIO;
	if (!s->corosync.device)
		return 0;
	return setup_run(s, NULL,
			 PCS("--corosync_conf", draft, "quorum", "device", "update",
			     VT_WORD("timeout=%u", t.device_timeout_ms),
			     VT_WORD("sync_timeout=%u", t.device_sync_ms)));
}

/* corosync-qdevice reads its times only when it starts. Two hosts have quorum without it. */
int setup_time_corosync(struct setup *s)
{
	if (setup_wants_normal_timing(s) && setup_leases_differ(s))
		return setup_fail(s, "the units still run with short leases; see above how to "
				     "renew their workers");
	if (setup_both_are_online(s) < 0 || setup_read_corosync(s) < 0)
		return -EIO;
	/* Any errand shows that the other host could restart its corosync-qdevice afterwards. */
	if (s->corosync.device && setup_errand(s, "can-pause") != 0)
		return setup_fail(s, "%s cannot change the times of its quorum device: %s", s->peer,
				  s->output);
	if (setup_device_draft(s) < 0 || setup_draft_times(s) < 0 || setup_install_draft(s) < 0)
		return -EIO;
	if (!s->corosync.device)
		return 0;
	if (setup_answer_vote(s) < 0)
		return -EIO;
	return setup_device_restart_on_peer(s);
}
