// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/master/units/ready.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "base/conf/digest.h"
#include "base/paths.h"
#include "base/ready/conditions.h"
#include "base/marks/moving.h"
#include "base/report/progress.h"
#include "base/ready/ready.h"
#include "base/report/states.h"
#include "base/marks/stopping.h"
#include "base/logs/unit_log.h"
#include "base/text/shell.h"
#include "base/unit_paths.h"
#include "cluster/master/units/attach.h"
#include "cluster/master/control.h"
#include "cluster/master/helper.h"
#include "cluster/master/master.h"
#include "cluster/master/reports/publish.h"
#include "cluster/master/units/unit.h"
#include "protocol/wire/group.h"

#define TICK_MS 500
#define RESTART_MS 2000
/* The judge reports every minute, and gives each of its two parts half a minute. */
#define SILENCE_MS 130000
#define FIRST_MS 60000 /* for the verdict on a unit; then its lack is logged */

/* A request to judge now. The numbers of rounds only grow. */
struct request {
	long number; /* as the host that asks counts them */
	long round;  /* the judge's round that answers the request */
};

struct entry {
	const struct master_unit *unit;
	char state[16];	 /* of the mirror while that is green, else "" */
	long round;	 /* the round that the verdict is from */
	long valid_from; /* a verdict of an earlier round is of another state */
	uint64_t since_ns;
	struct vt_ready verdict;
	struct vt_surroundings peer_around;
	char users[512];
	char file[VT_DIGEST_MAX]; /* the digest of the unit's file; "": not known */
	struct request own, peers;
	long stop_s;
	struct vt_conditions conditions;
	struct vt_progress memory; /* of a VM that moves away live */
	struct vt_ready logged[2]; /* of this host, of the other one */
};

struct master_readiness {
	struct master_helper judge;
	long round, sent_round;
	bool expedite, users; /* of the round that is to be sent */
	uint64_t heard_ns, start_ns;
	qb_loop_timer_handle timer;
	unsigned entries;
	struct entry entry[VT_UNITS_MAX];
};

/* Units are never removed, so there is room for each. */
static struct entry *entry_of(const struct master_unit *unit)
{
	struct master_readiness *r = unit->m->readiness;
	for (unsigned i = 0; i < r->entries; i++)
		if (r->entry[i].unit == unit)
			return &r->entry[i];
	r->entry[r->entries] =
	    (struct entry){.unit = unit, .stop_s = -1, .memory = VT_PROGRESS_NONE};
	return &r->entry[r->entries++];
}

/* ---- what is shown --------------------------------------------------------------------------- */

static bool is_judged(const struct entry *e)
{
	return e->verdict.state != VT_READY_UNREPORTED && e->round >= e->valid_from;
}

/* The guest is used to the zone of the host that has it, so the other one is to follow. */
static void judge_zone(const struct entry *e, struct vt_ready *r)
{
	const struct master_unit *unit = e->unit;
	const struct vt_zone *wanted = &e->peer_around.zone;
	char text[VT_READY_TEXT];
	if (vt_mirror_of(e->state) != VT_MIRROR_SECOND || !vt_zones_differ(&r->around.zone, wanted))
		return;
	vt_zones_text(unit->conf.domain, unit->m->self_name, &r->around.zone, unit->peer_name,
		      wanted, text, sizeof text);
	/* UTC is what a host has if nobody has chosen a zone, and the guest may have come from
	 * here. */
	if (wanted->name[0] && strcmp(wanted->offsets, "+0000/+0000") != 0)
		vt_ready_note(r, VT_READY_DOUBT, VT_READY_HOST,
			      VT_SHELL("timedatectl", "set-timezone", wanted->name), "%s", text);
	else
		vt_ready_note(r, VT_READY_DOUBT, VT_READY_HOST, "",
			      "%s; give both hosts the guest's zone with `timedatectl "
			      "set-timezone`",
			      text);
}

static void judge_bridges(const struct entry *e, struct vt_ready *r)
{
	char bridge[sizeof r->around.isolated];
	if (vt_find_unwired(&r->around, &e->peer_around, bridge))
		vt_ready_note(r, VT_READY_DOUBT, VT_READY_HOST, "",
			      "bridge %s of domain %s has a network card on %s, but none on %s, so "
			      "the guest reaches no other machine there; see `bridge link` on both "
			      "hosts",
			      bridge, e->unit->conf.domain, e->unit->peer_name,
			      e->unit->m->self_name);
}

/* No command is named: one that copies a key could overwrite the only one that opens the data. */
static void judge_keys(const struct entry *e, struct vt_ready *r)
{
	const char *own = r->around.keys, *other = e->peer_around.keys;
	if (vt_mirror_of(e->state) == VT_MIRROR_SECOND && own[0] && other[0] &&
	    strcmp(own, other) != 0)
		vt_ready_note(
		    r, VT_READY_NO, VT_READY_HOST, "",
		    "a secret of libvirt that decrypts a disk or the TPM of domain %s has "
		    "another value on %s than on %s: the VM can't start on both; give both "
		    "hosts the current passphrase with `virsh secret-set-value`",
		    e->unit->conf.domain, e->unit->m->self_name, e->unit->peer_name);
}

static void judge_guard(const struct master_unit *unit, struct vt_ready *r)
{
	if (unit->has_status && vt_kv_long(&unit->status.kv, "unguarded", 0))
		vt_ready_note(r, VT_READY_NO, VT_READY_HOST, VT_SHELL("vmtwin", "log", unit->name),
			      "vmtwin-vmguard cannot be started on %s, so nothing would halt the "
			      "VM "
			      "there if that host were cut off while its disk hangs",
			      unit->m->self_name);
}

/*
 * A mirror that is not green has its own reason, and its files may be incomplete. Only its job is
 * shown then, since a host's failure is what interrupts most jobs.
 */
static struct vt_ready shown(const struct entry *e)
{
	struct vt_ready r = {.state = VT_READY_UNREPORTED, .job = e->verdict.job};
	if (!e->state[0])
		return r;
	if (is_judged(e)) {
		r = e->verdict;
		master_disk_judge(e->unit->m, &r);
		judge_guard(e->unit, &r);
		judge_zone(e, &r);
		judge_bridges(e, &r);
		judge_keys(e, &r);
		return r;
	}
	bool late = vt_boottime_ns() - e->since_ns > FIRST_MS * VT_NS_PER_MS;
	r.checking = !late;
	vt_ready_note(&r, VT_READY_DOUBT, VT_READY_HOST, late ? "vmtwin check" : "",
		      late ? "vmtwin-ready on %s gives no verdict" : "vmtwin is still checking %s",
		      e->unit->m->self_name);
	return r;
}

bool master_ready_lacks(const struct master_unit *unit)
{
	return shown(entry_of(unit)).state > VT_READY_YES;
}

void master_ready_put(const struct master_unit *unit, struct vt_kv *kv)
{
	const struct entry *e = entry_of(unit);
	const struct vt_ready r = shown(e);
	vt_ready_put(&r, kv);
	vt_conditions_put(&e->conditions, kv);
	vt_kv_add(kv, "vm-runs", "%d", unit->vm_since != 0);
	vt_kv_add(kv, "vm-since", "%lld", (long long)unit->vm_since);
	if (unit->vm_uuid[0])
		vt_kv_add(kv, "vm-uuid", "%s", unit->vm_uuid);
	if (e->stop_s >= 0)
		vt_kv_add(kv, "stop_s", "%ld", e->stop_s);
	if (vt_progress_runs(&e->memory))
		vt_moving_put(&e->memory, kv);
	if (e->own.number) {
		vt_kv_add(kv, "ready-asked", "%ld", e->own.number);
		vt_kv_add(kv, "ready-fresh", "%d", e->round >= e->own.round);
	}
	if (e->peers.number && e->round >= e->peers.round)
		vt_kv_add(kv, "ready-answered", "%ld", e->peers.number);
	if (e->users[0])
		vt_kv_add(kv, "ready-users", "%s", e->users);
	/* The digest must leave room for more important keys. */
	if (e->file[0] && kv->len + strlen(e->file) < GROUP_STATUS_MAX / 2)
		vt_kv_add(kv, "file", "%s", e->file);
}

void master_ready_put_snapshots(const struct master_unit *unit, struct vt_kv *kv, size_t limit)
{
	const struct vt_ready r = shown(entry_of(unit));
	vt_snapshots_put_each(&r.snapshots, kv, limit);
}

void master_ready_put_hardware(const struct master_unit *unit, size_t max_bytes, struct vt_kv *kv)
{
	vt_hardware_put(&entry_of(unit)->verdict.hardware, max_bytes, kv);
}

/* A ready host is logged only if it was not ready before. */
static void log_change(const struct master_unit *unit, const char *host, const struct vt_ready *now,
		       struct vt_ready *logged)
{
	char why[VT_READY_LINE], line[sizeof why + VT_HOST_NAME_MAX + 2];
	bool is_ready = now->state == VT_READY_YES;
	if (now->state == VT_READY_UNREPORTED || (is_ready && logged->state <= VT_READY_YES) ||
	    now->checking || (now->state == logged->state && strcmp(now->text, logged->text) == 0))
		return;
	*logged = *now;
	snprintf(line, sizeof line, "%s: %s", host,
		 is_ready ? "ready again" : vt_ready_line(now, host, why));
	vt_log(is_ready ? VT_NOTICE : VT_WARN, unit->name, "%s", line);
	if (!unit->m->disks.stall)
		vt_unit_log_add(VT_UNIT_LOG(unit->name), line);
}

static void announce(struct master_unit *unit)
{
	if (unit->has_status)
		master_publish(unit);
	master_send_status(unit);
}

/* ---- the judge ------------------------------------------------------------------------------- */

static void send_round(struct master *m)
{
	struct master_readiness *r = m->readiness;
	struct vt_kv kv;
	if (r->judge.fd < 0 || r->sent_round == r->round || !m->self_name[0])
		return;
	vt_kv_init(&kv);
	vt_kv_add(&kv, "round", "%ld", r->round);
	vt_kv_add(&kv, "host", "%s", m->self_name);
	vt_kv_add(&kv, "hurry", "%d", r->expedite || r->users);
	vt_kv_add(&kv, "users", "%d", r->users);
	if (send(r->judge.fd, kv.bytes, kv.len, MSG_DONTWAIT | MSG_NOSIGNAL) < 0)
		return; /* again at the next tick */
	r->sent_round = r->round;
	r->expedite = r->users = false;
}

static void take_verdict(struct master_unit *unit, const struct vt_kv *kv)
{
	struct entry *e = entry_of(unit);
	const char *users = vt_kv_get(kv, "users"), *file = vt_kv_get(kv, "file");
	bool edited = strcmp(e->file, file ? file : "") != 0;
	snprintf(e->file, sizeof e->file, "%s", file ? file : "");
	struct vt_ready before = shown(e);
	const struct vt_hardware hardware = e->verdict.hardware;
	vt_ready_take(&e->verdict, kv, "");
	e->round = vt_kv_long(kv, "round", 0);
	if (users)
		snprintf(e->users, sizeof e->users, "%s", users);
	struct vt_ready now = shown(e);
	if (users || edited || !vt_ready_same(&before, &now))
		announce(unit);
	else if (!vt_hardware_same(&hardware, &e->verdict.hardware))
		master_send_status(unit);
	log_change(unit, unit->m->self_name, &now, &e->logged[0]);
}

static int32_t on_packet([[maybe_unused]] int32_t fd, [[maybe_unused]] int32_t revents, void *data)
{
	struct master *m = data;
	char packet[VT_KV_MAX];
	struct vt_kv kv;
	ssize_t n = master_helper_receive(m, &m->readiness->judge, packet, sizeof packet);
	if (n <= 0 || vt_kv_decode(&kv, packet, (size_t)n) != 0 || !vt_kv_get(&kv, "unit"))
		return 0;
	m->readiness->heard_ns = vt_boottime_ns();
	struct master_unit *unit = master_unit_find(m, vt_kv_get(&kv, "unit"));
	if (unit)
		take_verdict(unit, &kv);
	return 0;
}

/* Without a judge the last verdicts would stay, whatever happens. */
static void forget_verdicts(struct master *m)
{
	m->readiness->round++;
	for (struct master_unit *unit = m->units; unit; unit = unit->next) {
		struct entry *e = entry_of(unit);
		if (!is_judged(e))
			continue;
		e->valid_from = m->readiness->round;
		e->since_ns = vt_boottime_ns();
		announce(unit);
	}
}

bool master_ready_child_ended(struct master *m, pid_t pid)
{
	if (pid != m->readiness->judge.pid)
		return false;
	master_helper_ended(m, &m->readiness->judge);
	forget_verdicts(m);
	return true;
}

/* A unit without a worker may still have a job, but no verdict is needed for it. */
static void keep_judge(struct master *m, bool needed)
{
	struct master_readiness *r = m->readiness;
	uint64_t now = vt_boottime_ns();
	if (!needed)
		r->heard_ns = now;
	if (r->judge.pid && now - r->heard_ns > SILENCE_MS * VT_NS_PER_MS) {
		master_helper_kill(&r->judge);
		forget_verdicts(m); /* the judge may hang in the kernel */
		r->heard_ns = now;
	}
	if (r->judge.pid || !m->units || now < r->start_ns)
		return;
	r->start_ns = vt_boottime_in_ms(RESTART_MS);
	r->heard_ns = now;
	r->round++;
	master_helper_start(m, &r->judge, VT_READY_PATH,
			    (const char *const[]){m->unit_dir, m->host_conf, NULL}, on_packet);
}

/* ---- when to judge --------------------------------------------------------------------------- */

static long ask_judge(struct master *m, bool users)
{
	m->readiness->users = m->readiness->users || users;
	m->readiness->round++;
	send_round(m);
	return m->readiness->round;
}

/*
 * A positive verdict stays until the judge has checked again. That takes only a moment, and is not
 * worth reporting.
 */
void master_ready_refresh(struct master_unit *unit)
{
	struct entry *e = entry_of(unit);
	const char *colour = unit->has_status ? vt_kv_get(&unit->status.kv, "colour") : NULL;
	const char *state =
	    vt_colour_of(colour) == VT_GREEN ? vt_kv_get(&unit->status.kv, "state") : NULL;
	if (strcmp(e->state, state ? state : "") == 0)
		return;
	snprintf(e->state, sizeof e->state, "%s", state ? state : "");
	if (!state)
		return;
	unit->m->readiness->expedite |= e->verdict.state != VT_READY_YES;
	long round = ask_judge(unit->m, false);
	e->since_ns = vt_boottime_ns();
	if (e->verdict.state != VT_READY_YES)
		e->valid_from = round;
}

void master_ready_ask(struct master_unit *unit)
{
	struct entry *e = entry_of(unit);
	/* The number comes from the clock, so that a restarted master does not repeat one. */
	long number = (long)(vt_boottime_ns() / VT_NS_PER_MS);
	e->own = (struct request){.number = number, .round = ask_judge(unit->m, true)};
	master_send_status(unit);
}

void master_ready_answer_peer(struct master_unit *unit)
{
	struct entry *e = entry_of(unit);
	long asked = vt_kv_long(&unit->peer_status, "ready-asked", 0);
	if (asked && asked != e->peers.number)
		e->peers = (struct request){.number = asked, .round = ask_judge(unit->m, true)};
}

static void follow_peer(struct master_unit *unit, struct entry *e)
{
	struct vt_ready peer;
	vt_ready_take(&peer, &unit->peer_status, "");
	log_change(unit, unit->peer_name, &peer, &e->logged[1]);
	if (vt_surroundings_same(&peer.around, &e->peer_around))
		return;
	e->peer_around = peer.around;
	announce(unit);
}

static void follow_unit(struct master_unit *unit)
{
	struct entry *e = entry_of(unit);
	long stop_s = vt_stop_left_s(unit->name);
	const struct vt_ready now = shown(e);
	bool changed =
	    stop_s != e->stop_s || (now.command[0] && strcmp(now.text, e->logged[0].text) != 0);
	e->stop_s = stop_s;
	const struct vt_conditions before = e->conditions;
	vt_conditions_load(&e->conditions, unit->name);
	changed |= memcmp(&before, &e->conditions, sizeof before) != 0;
	changed |= vt_progress_runs(&e->memory);
	vt_moving_is_locked(unit->name, &e->memory);
	changed |= vt_progress_runs(&e->memory);
	log_change(unit, unit->m->self_name, &now, &e->logged[0]);
	if (changed)
		master_send_status(unit);
	if (unit->has_peer_status && unit->peer_name[0])
		follow_peer(unit, e);
}

static void on_tick(void *data)
{
	struct master *m = data;
	bool needed = false;
	m->readiness->timer = 0;
	master_running_follow(m);
	for (struct master_unit *unit = m->units; unit; unit = unit->next) {
		needed = needed || unit->has_status;
		follow_unit(unit);
	}
	keep_judge(m, needed);
	send_round(m);
	master_timer(m, &m->readiness->timer, TICK_MS, m, on_tick);
}

void master_ready_start(struct master *m)
{
	static struct master_readiness readiness = {.judge.fd = -1}; /* large */
	m->readiness = &readiness;
	master_timer(m, &readiness.timer, 0, m, on_tick);
}

void master_ready_stop(struct master *m)
{
	master_helper_kill(&m->readiness->judge);
}
