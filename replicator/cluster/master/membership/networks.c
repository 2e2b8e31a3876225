// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/master/membership/networks.h"

#include <stdio.h>
#include <string.h>

#include "base/marks/run_file.h"
#include "base/logs/unit_log.h"
#include "base/text/shell.h"
#include "base/unit_paths.h"
#include "cluster/master/units/attach.h"
#include "cluster/master/master.h"
#include "cluster/master/units/unit.h"
#include "cluster/master/units/worker.h"

#define TICK_MS 1000

void master_networks_put(const struct master *m, struct vt_kv *kv)
{
	if (m->networks.known)
		vt_kv_add(kv, "network", "%s", m->networks.faults);
}

static void log_change(struct master *m, const char *faults)
{
	const char *line = faults[0] ? VT_WORD("network of %.64s: %s", m->self_name, faults)
				     : VT_WORD("network of %.64s: all is well again", m->self_name);
	vt_log(faults[0] ? VT_WARN : VT_NOTICE, NULL, "%s", line);
	for (const struct master_unit *unit = m->units; unit && !m->disks.stall; unit = unit->next)
		if (unit->has_status)
			vt_unit_log_add(VT_UNIT_LOG(unit->name), line);
}

/* faults is NULL if the state of the networks is unknown. */
static void follow_faults(struct master *m, const char *faults)
{
	struct master_networks *n = &m->networks;
	bool changed = faults && strcmp(faults, n->faults) != 0;
	if (!changed && n->known == (faults != NULL))
		return;
	n->known = faults != NULL;
	if (changed) {
		snprintf(n->faults, sizeof n->faults, "%s", faults);
		log_change(m, faults);
	}
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		if (unit->has_status)
			master_send_status(unit);
}

static void advise_worker(struct master_unit *unit, const struct vt_kv *found)
{
	uint8_t avoid = (uint8_t)vt_kv_long(found, VT_WORD("avoid.%u", unit->peer_node), 0);
	if (unit->state != MASTER_ATTACHED || avoid == unit->avoided_rings)
		return;
	unit->avoided_rings = avoid;
	master_worker_send(unit, &(struct wmsg_msg){.type = WMSG_AVOID, .u.avoided_rings = avoid});
}

static void on_tick(void *data)
{
	struct master *m = data;
	struct vt_kv found;
	m->networks.timer = 0;
	vt_run_file_load(&found, MASTER_NETWORKS_FILE);
	follow_faults(m, m->ready ? vt_kv_get(&found, "network") : NULL);
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		advise_worker(unit, &found);
	master_networks_start(m);
}

void master_networks_start(struct master *m)
{
	master_timer(m, &m->networks.timer, TICK_MS, m, on_tick);
}
