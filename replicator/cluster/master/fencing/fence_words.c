// SPDX-License-Identifier: GPL-2.0-or-later
/* Turns the verdicts of fence_vmtwin into messages. Each ends with advice, if there is any. */
#include "cluster/master/master.h"

#include <stdio.h>

#include "cluster/master/fencing/fence_agent.h"

#define NS_PER_S UINT64_C(1000000000)

static const char *host_conf_hint(const struct master *m)
{
	return m->witness.problem[0] ? m->witness.problem : "see vmtwin status";
}

void master_fence_describe_verdict(const struct master *m, const char *node,
				   const struct core_fence_facts *f,
				   const struct core_fence_verdict *v, char *out, size_t cap)
{
	unsigned left_s = (unsigned)((v->left_ns + NS_PER_S - 1) / NS_PER_S),
		 wait_s = (f->wait_ms + 999) / 1000;
	switch (v->why) {
	case CORE_WHY_SELF:
		snprintf(out, cap,
			 "%s is this host: a host can't confirm its own end; the other one has to "
			 "ask",
			 node);
		return;
	case CORE_WHY_UNKNOWN_NODE:
		snprintf(out, cap,
			 "the cluster has no node '%.100s': give a node name of corosync.conf, or "
			 "map it with pcmk_host_map",
			 node);
		return;
	case CORE_WHY_NO_WITNESS:
		snprintf(out, cap,
			 "this cluster of two has neither a third vote nor a witness: cut off from "
			 "each other both hosts would succeed, and the VMs would run twice; add a "
			 "quorum device, or a witness to %s (vmtwind.conf(5)) on both hosts, or "
			 "use power fencing",
			 m->host_conf);
		return;
	case CORE_WHY_LEASE_UNKNOWN:
		snprintf(out, cap, "how long to wait is not known: %.300s", m->leases.problem);
		return;
	case CORE_WHY_CAME_BACK:
		snprintf(out, cap,
			 "%s came back meanwhile: it is not ended by a request from the time when "
			 "it was away; ask again if it is meant",
			 node);
		return;
	case CORE_WHY_JUST_BACK:
		snprintf(out, cap,
			 "%s has only just been seen as a member: the request may be older than "
			 "its return; ask again later",
			 node);
		return;
	case CORE_WHY_ORDER_FAILED:
		snprintf(out, cap,
			 "%s has ended its VMs, but it does not reset itself: its own log says "
			 "why; switch it off",
			 node);
		return;
	case CORE_WHY_NO_QUORUM:
		snprintf(out, cap,
			 "this host has no quorum: it may say nothing of %s until it has it again",
			 node);
		return;
	case CORE_WHY_NOT_REACHED:
		snprintf(out, cap,
			 "this host does not reach its witness (%.200s): it may be the one that is "
			 "cut off, and says nothing of %s",
			 host_conf_hint(m), node);
		return;
	case CORE_WHY_SILENCE:
		snprintf(out, cap,
			 "%s is not heard: its leases have run out after %u s of silence, %u s "
			 "from now",
			 node, wait_s, left_s);
		return;
	case CORE_WHY_GRACE_PERIOD:
		snprintf(out, cap,
			 "%s is not heard, but may only be cut off for a moment: it has %u s more "
			 "to return",
			 node, left_s);
		return;
	case CORE_WHY_STAYS_AWAY:
		snprintf(out, cap, "%s has not returned: its power device may be used", node);
		return;
	case CORE_WHY_NO_GRACE_NEEDED:
		snprintf(out, cap, "%s is not waited for: its power device may be used", node);
		return;
	case CORE_WHY_HANGS:
		snprintf(out, cap,
			 "%s is a member, but its vmtwind does not run or hangs (systemctl status "
			 "vmtwind there): its leases have run out after %u s of its silence, %u s "
			 "from now",
			 node, wait_s, left_s);
		return;
	case CORE_WHY_ORDERED:
		snprintf(out, cap, "%s is a member: ordered to end its VMs and to reset itself",
			 node);
		return;
	case CORE_WHY_LEAVING:
		snprintf(out, cap, "%s has ended its VMs and is resetting itself", node);
		return;
	case CORE_WHY_SILENT:
		snprintf(out, cap,
			 "%s has not been heard for %u s, and this side had the vote all the time: "
			 "its VMs have ended or are paused",
			 node, wait_s);
		return;
	case CORE_WHY_OBEYED:
		snprintf(out, cap, "%s has ended its VMs and itself as ordered", node);
		return;
	case CORE_WHYS:
		break;
	}
	snprintf(out, cap, "%s", "");
}
