// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Implements start_after. Pacemaker orders the starts of VMs only if it starts them at the same
 * time. After a power cut the copies become usable one by one, and it would start each VM as soon
 * as its copy is. So a unit's first score waits a while for the units that come before it.
 */
#include "cluster/master/master.h"

#include <stdio.h>
#include <string.h>

#include "base/report/states.h"
#include "cluster/master/units/order.h"
#include "cluster/master/reports/publish.h"
#include "cluster/master/units/unit.h"

#define POLL_MS 500
#define BLANKS " \t"

/* A unit is ready if its copy may be promoted here, or has been promoted on the other host. */
static bool is_ready(const struct master_unit *unit)
{
	const char *state = unit->has_peer_status ? vt_kv_get(&unit->peer_status, "state") : NULL;
	return (unit->has_status && unit->status.score >= 0) ||
	       vt_mirror_is_primary(vt_mirror_of(state));
}

/* A unit that does not run is waited for only as long as Pacemaker needs to start it. */
static bool waits_for(const struct master_unit *unit, const char *name, uint64_t held_ms)
{
	const struct master_unit *first = master_unit_find(unit->m, name);
	if (!first || is_ready(first))
		return false;
	return held_ms <
	       (first->state == MASTER_DOWN ? MASTER_ORDER_START_MS : MASTER_ORDER_READY_MS);
}

static void on_poll(void *data)
{
	struct master_unit *unit = data;
	unit->order_timer = 0;
	if (unit->has_status)
		master_publish(unit);
}

bool master_order_defers(struct master_unit *unit)
{
	char name[VT_UNIT_NAME_MAX + 1];
	uint64_t now_ns = vt_boottime_ns(),
		 held_ms = unit->deferred_ns ? (now_ns - unit->deferred_ns) / VT_NS_PER_MS : 0;
	if (!unit->fresh || !unit->has_conf)
		return false;
	for (const char *at = unit->conf.start_after; *at;
	     at += strcspn(at, BLANKS), at += strspn(at, BLANKS)) {
		snprintf(name, sizeof name, "%.*s", (int)strcspn(at, BLANKS), at);
		if (!waits_for(unit, name, held_ms))
			continue;
		if (!unit->deferred_ns)
			vt_log(VT_INFO, unit->name,
			       "its copy may be promoted, but start_after names %s: waiting for "
			       "that one, at most %d s",
			       name, MASTER_ORDER_READY_MS / 1000);
		unit->deferred_ns = unit->deferred_ns ? unit->deferred_ns : now_ns;
		master_timer(unit->m, &unit->order_timer, POLL_MS, unit, on_poll);
		return true;
	}
	unit->fresh = false; /* a later failure of another unit causes no new wait */
	return false;
}
