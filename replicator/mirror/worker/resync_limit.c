// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Rereads resync_max_mbps from the unit's file during a resync, because an operator who finds the
 * VM slow cannot restart the unit to change it.
 */
#include "mirror/worker/worker.h"

#define READ_NS 5000000000u

void worker_resync_limit(struct worker *w, uint64_t now)
{
	struct vt_unitconf conf;
	struct vt_fail why;
	bool source = w->core.phase == CORE_SOURCE;
	if (!source || (w->limit_ns && now - w->limit_ns < READ_NS)) {
		w->limit_ns = source ? w->limit_ns : 0;
		return;
	}
	w->limit_ns = now;
	bool wrong = vt_unitconf_load(&conf, w->conf_dir, w->conf.name, &why) < 0;
	if (wrong && !w->limit_unread)
		vt_log(VT_WARN, w->conf.name,
		       "%s; resync_max_mbps stays %u; correct the file, or the unit will not start "
		       "again on this host",
		       why.text, w->conf.resync_max_mbps);
	w->limit_unread = wrong;
	if (wrong)
		return;
	if (conf.resync_max_mbps != w->conf.resync_max_mbps)
		vt_log(VT_NOTICE, w->conf.name, "resync_max_mbps is now %u", conf.resync_max_mbps);
	w->conf.resync_max_mbps = conf.resync_max_mbps;
	resync_limit(w->path, conf.resync_max_mbps);
}
