// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/paths.h"
#include "cluster/master/master.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>

#include <linux/sockios.h>

#include "base/process/pidfd.h"
#include "base/files/read_file.h"
#include "base/process/spawn.h"
#include "base/report/disk.h"
#include "base/report/states.h"
#include "base/marks/vmguard.h"
#include "base/text/shell.h"
#include "cluster/master/units/attach.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/control.h"
#include "cluster/master/jobs.h"
#include "cluster/master/reports/publish.h"
#include "cluster/master/units/unit.h"
#include "protocol/wire/coremsg.h"

#define TICK_MS 500
#define MOVE_MS ((VT_MOVE_OWN_S + 300) * 1000)
#define MOVE_AGAIN_MS 600000

static long seconds_since(uint64_t ns)
{
	return ns ? (long)((vt_boottime_ns() - ns) / (1000 * VT_NS_PER_MS)) : 0;
}

static long status_number(const struct master_unit *unit, const char *key)
{
	return unit->has_status ? vt_kv_long(&unit->status.kv, key, 0) : 0;
}

static bool has_role(const struct master_unit *unit, const char *role)
{
	const char *its = unit->has_status ? vt_kv_get(&unit->status.kv, "role") : NULL;
	return its && strcmp(its, role) == 0;
}

/* ---- a worker that is blocked ---- */

/* Returns the state letter of proc(5), or 0 if it is unknown. */
static char process_state(pid_t pid)
{
	char path[40], text[1024];
	snprintf(path, sizeof path, "/proc/%d/stat", (int)pid);
	if (vt_read_file(path, text, sizeof text, NULL) != 0)
		return 0;
	const char *name_end = strrchr(text, ')');
	return (char)(name_end && name_end[1] ? name_end[2] : 0);
}

/*
 * A worker is blocked if it reads no messages and waits in the kernel. After minutes of that, it is
 * detached.
 */
static bool is_blocked(const struct master_unit *unit)
{
	int unread = 1;
	if (unit->state == MASTER_ATTACHED)
		ioctl(unit->fd, SIOCOUTQ, &unread);
	return unread > 0 && unit->has_status && process_state(unit->pid) == 'D';
}

long master_disk_limit_s(const struct master_unit *unit)
{
	return master_is_member(unit->m, unit->peer_node) ? status_number(unit, "disk-limit_s") : 0;
}

/* If the other host has taken over, Pacemaker must keep that VM when the hosts meet again. */
static void follow_guard(struct master_unit *unit)
{
	struct master_disk *d = &unit->disk;
	bool paused =
	    !status_number(unit, "paused") && vt_vmguard_holds(unit->m->run_dir, unit->name);
	if (paused == d->guest_paused)
		return;
	d->guest_paused = paused;
	master_publish(unit);
	master_send_status(unit);
}

static void follow_wait(struct master_unit *unit)
{
	struct master_disk *d = &unit->disk;
	if (!is_blocked(unit))
		d->blocked_ns = 0;
	else if (!d->blocked_ns)
		d->blocked_ns = vt_boottime_ns();
	long wait_s = d->worker == MASTER_KEPT
			  ? status_number(unit, "disk-silent_s") + seconds_since(d->blocked_ns)
			  : seconds_since(d->silent_ns);
	if (seconds_since(d->blocked_ns) > 0 &&
	    (!master_disk_limit_s(unit) || wait_s < master_disk_limit_s(unit)))
		master_control_answer_monitors(unit, has_role(unit, "primary"));
	master_system_disk_note(unit, wait_s, master_disk_limit_s(unit));
	wait_s -= wait_s % VT_DISK_STALL_S;
	if (wait_s == d->wait_s)
		return;
	if (!wait_s || !d->wait_s)
		vt_log(VT_WARN, unit->name, "the disk with %s %s", unit->conf.store,
		       wait_s ? "does not answer" : "is no longer waited for");
	d->wait_s = wait_s;
	master_send_status(unit);
}

/* ---- a secondary that cannot step back ---- */

/*
 * With SIGKILL pending, the worker runs no further instruction, although its exit waits for the
 * disk.
 */
static void on_consent_overdue(void *data)
{
	struct master_unit *unit = data;
	char state = process_state(unit->pid);
	unit->disk.consent_timer = 0;
	if (unit->state != MASTER_ATTACHED || !has_role(unit, "secondary") || unit->vm_since ||
	    unit->stopping || (state != 'D' && state != 'S' && state != 'R') ||
	    vt_pidfd_signal(unit->pidfd, SIGKILL) != 0)
		return;
	vt_log(VT_WARN, unit->name,
	       "the disk does not record in time that this copy is left behind. The worker is "
	       "ended instead, so that %s can go on, and is started again when the disk answers",
	       unit->peer_name);
	unit->disk.worker = MASTER_DISMISSED;
	unit->disk.silent_ns = vt_boottime_ns() - (uint64_t)unit->disk.wait_s * 1000 * VT_NS_PER_MS;
	master_control_answer_monitors(unit, false);
	master_unit_killed(unit);
}

void master_disk_inspect_message(struct master_unit *unit, const struct wmsg_cpg *cpg, bool own)
{
	struct core_msg msg;
	if (coremsg_decode(&msg, cpg->payload, cpg->len) < 0)
		return;
	if (own && (msg.type == CORE_MSG_OUTDATED || msg.type == CORE_MSG_REFUSED))
		master_timer_stop(unit->m, &unit->disk.consent_timer);
	else if (!own && msg.type == CORE_MSG_OUTDATE && !unit->disk.consent_timer)
		master_timer(unit->m, &unit->disk.consent_timer,
			     unit->conf.outdate_timeout_ms * 2 / 3, unit, on_consent_overdue);
}

/* Starts a dismissed worker again. If the new worker fails, Pacemaker learns of it. */
static void recall(struct master_unit *unit)
{
	struct master_disk *d = &unit->disk;
	if (d->worker == MASTER_DISMISSED && unit->state == MASTER_DOWN &&
	    !unit->m->end.under_way) {
		d->worker = MASTER_RECALLED;
		master_unit_start(unit, NULL, &(struct vt_fail){});
	} else if (unit->has_status || unit->state == MASTER_DOWN) {
		d->worker = MASTER_KEPT;
	}
}

/* ---- bad sectors ---- */

static void count_sectors(struct master *m)
{
	struct master_disks *all = &m->disks;
	long count = seconds_since(all->bad_ns) > VT_DISK_MEMORY_S ? 0 : all->bad_sectors;
	for (struct master_unit *unit = m->units; unit; unit = unit->next) {
		long errors = status_number(unit, "disk-errors");
		if (errors > unit->disk.errors) {
			count += errors - unit->disk.errors;
			all->bad_ns = vt_boottime_ns();
		}
		unit->disk.errors = errors;
	}
	if (count == all->bad_sectors)
		return;
	all->bad_sectors = count;
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		if (unit->has_status) {
			master_publish(unit);
			master_send_status(unit);
		}
}

static void on_moved(struct master *m, void *arg, int result)
{
	struct master_unit *unit = arg;
	m->disks.moving = false;
	unit->disk.move_ns = vt_boottime_in_ms(MOVE_AGAIN_MS);
	if (result != 0)
		vt_log(VT_ERR, unit->name,
		       "the VM stays on its failing disk for now; see above why");
}

/* The command refuses if the guest would be restarted, or the other host is no better. */
static void leave_if_failing(struct master_unit *unit)
{
	struct master *m = unit->m;
	if (m->disks.bad_sectors < VT_DISK_FAILING || m->disks.moving || !unit->vm_since ||
	    !master_disk_limit_s(unit) || vt_boottime_ns() < unit->disk.move_ns)
		return;
	vt_log(VT_WARN, unit->name, "this host's disk keeps losing sectors: moving the VM to %s",
	       unit->peer_name);
	const char *const *argv = ARGV(VMTWIN, "move", unit->name, unit->peer_name, "--live");
	m->disks.moving = true;
	int rc = master_job_start(m, argv, MOVE_MS, on_moved, unit);
	if (rc < 0)
		on_moved(m, unit, rc);
}

void master_disk_judge(const struct master *m, struct vt_ready *ready)
{
	if (m->disks.bad_sectors >= VT_DISK_FAILING)
		vt_ready_note(ready, VT_READY_NO, VT_READY_HOST,
			      VT_SHELL("vmtwin", "standby", m->self_name),
			      "the disk of %s keeps losing sectors, and must be replaced",
			      m->self_name);
}

/* ---- all of it ---- */

void master_disk_put(const struct master_unit *unit, struct vt_kv *kv)
{
	char so[160] = "the VM waits for it, because no other host could take over";
	vt_kv_add(kv, "bad_sectors", "%ld", unit->m->disks.bad_sectors);
	if (unit->disk.guest_paused) {
		vt_kv_add(kv, "paused", "1");
		vt_kv_add(kv, "colour", "%s", vt_colour_names[VT_RED]);
		vt_kv_add(kv, "text",
			  "the VM is paused: this host had no proof of quorum for the length of "
			  "its lease, and its worker does not act. Check the network and the disk");
	}
	if (!unit->disk.wait_s)
		return;
	if (master_disk_limit_s(unit) && master_system_disk_blocks(unit->m))
		snprintf(so, sizeof so,
			 "its system disk hangs too, and another VM can run only there; for a "
			 "takeover, switch that host off");
	else if (master_disk_limit_s(unit))
		snprintf(so, sizeof so, "after %ld s the VM is restarted on the other host",
			 master_disk_limit_s(unit));
	vt_kv_add(kv, "disk_wait_s", "%ld", unit->disk.wait_s);
	if (unit->has_status && vt_colour_of(vt_kv_get(&unit->status.kv, "colour")) == VT_GREEN)
		vt_kv_add(kv, "colour", "%s", vt_colour_names[VT_ORANGE]);
	vt_kv_add(kv, "text", "its disk has not answered for %ld s; %s", unit->disk.wait_s,
		  has_role(unit, "primary") ? so : "this copy catches up afterwards");
}

static void on_tick(void *data)
{
	struct master *m = data;
	m->disks.timer = 0;
	m->disks.stall = false;
	count_sectors(m);
	for (struct master_unit *unit = m->units; unit; unit = unit->next) {
		recall(unit);
		follow_wait(unit);
		follow_guard(unit);
		leave_if_failing(unit);
		m->disks.stall |= unit->disk.wait_s || unit->disk.blocked_ns;
	}
	master_system_disk_follow(m);
	master_disk_start(m);
}

void master_disk_start(struct master *m)
{
	master_timer(m, &m->disks.timer, TICK_MS, m, on_tick);
}
