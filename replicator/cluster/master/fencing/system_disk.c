// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * If a unit's disk hangs beyond disk_timeout_s, Pacemaker restarts the VM on the other host. But if
 * that is the system disk too, this host's Pacemaker hangs with it, and as the coordinator it holds
 * up the whole cluster. So the host resets itself, which needs no disk, and is fenced.
 */
#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/report/disk.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/fencing/end.h"
#include "cluster/master/master.h"
#include "cluster/master/units/unit.h"
#include "protocol/core/guard.h"

#define PACEMAKERS_DIR "/var/lib/pacemaker"
#define LAST_WORD_S 3 /* the worker's last report may come so long before its limit */

/* A child that hangs in the kernel keeps nobody else waiting. It executes no program. */
static void begin_probe(struct master_disks *all)
{
	int ends[2];
	if (pipe2(ends, O_CLOEXEC) != 0)
		return;
	pid_t pid = vt_child_fork();
	if (pid == 0) {
		dup2(ends[1], STDOUT_FILENO);
		closefrom(STDERR_FILENO + 1);
		int fd = open(PACEMAKERS_DIR, O_TMPFILE | O_WRONLY | O_SYNC, 0600);
		_exit(write(fd, "", 1) != 1);
	}
	close(ends[1]);
	all->probe_fd = ends[0];
	all->probe_ns = vt_boottime_ns();
}

static bool has_probe_ended(const struct master_disks *all)
{
	return all->probe_ns && poll(&(struct pollfd){.fd = all->probe_fd}, 1, 0) == 1;
}

void master_system_disk_note(struct master_unit *unit, long wait_s, long limit_s)
{
	struct master_disk *d = &unit->disk;
	if (d->expires_ns || !limit_s || wait_s < limit_s - LAST_WORD_S)
		return;
	d->limit_ns = (uint64_t)limit_s * VT_NS_PER_S;
	d->expires_ns = vt_boottime_in_ms(wait_s < limit_s ? (limit_s - wait_s) * 1000 : 0);
}

static struct core_stall facts(const struct master *m)
{
	uint64_t now = vt_boottime_ns();
	struct core_stall s = {.system_wait_ns = m->disks.probe_ns ? now - m->disks.probe_ns : 0};
	for (const struct master_unit *unit = m->units; unit; unit = unit->next) {
		const struct master_disk *d = &unit->disk;
		bool was_spared = d->expires_ns && master_is_member(m, unit->peer_node);
		if (was_spared && now >= d->expires_ns &&
		    (!s.expired_limit_ns || d->limit_ns < s.expired_limit_ns))
			s.expired_limit_ns = d->limit_ns;
		s.has_tied_vm |= unit->vm_since && !was_spared && !master_disk_limit_s(unit);
	}
	return s;
}

bool master_system_disk_blocks(const struct master *m)
{
	const struct core_stall s = facts(m);
	return s.has_tied_vm && s.system_wait_ns >= VT_DISK_STALL_S * VT_NS_PER_S;
}

void master_system_disk_follow(struct master *m)
{
	struct master_disks *all = &m->disks;
	if (has_probe_ended(all)) {
		close(all->probe_fd);
		all->probe_ns = 0;
		for (struct master_unit *unit = m->units; unit; unit = unit->next)
			unit->disk.expires_ns = 0;
	}
	if (all->stall && !all->probe_ns)
		begin_probe(all);
	const struct core_stall s = facts(m);
	if (m->end.under_way || !core_stall_ends_host(&s))
		return;
	master_end_host(m, false, 0);
	vt_log(VT_ERR, NULL,
	       "the system disk hangs too, and disk_timeout_s is over: this host resets itself, so "
	       "that the other one can take its VMs over");
}
