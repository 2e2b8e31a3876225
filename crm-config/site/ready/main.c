// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The main loop of vmtwin-ready. It watches what each part of readiness depends on, and runs that
 * part when pace.c finds it due. Files are polled, because most of the directories come and go, and
 * a hundred calls of stat a second cost less than the code to follow them.
 *
 * vmtwind sends: round (a number), host, hurry (1: somebody waits for the verdict), and users (1:
 * check who else uses the units' files). It gets a packet for each unit after each round, and at
 * least every minute: round, unit, users, file (its digest), and the keys of base/ready/ready.h.
 */
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/files/space.h"
#include "base/os/distribution.h"
#include "base/text/shell.h"
#include "base/os/clock.h"
#include "base/conf/digest.h"
#include "base/files/dir.h"
#include "base/files/read_file.h"
#include "base/files/stamp.h"
#include "base/ready/conditions.h"
#include "crm-config/site/ready/judge.h"
#include "crm-config/site/ready/lacks.h"
#include "crm-config/site/ready/memory.h"
#include "crm-config/site/ready/moves.h"
#include "crm-config/site/ready/pace.h"
#include "crm-config/site/ready/stop.h"
#include "crm-config/site/ready/trials.h"
#include "backup/drill/place.h"
#include "vm/trial/unit.h"
#include "vm/unit/tree.h"
#include "crm-config/site/ready/jobs.h"

#define POLL_MS 1000

enum { CLUSTER, HOST, PARTS }; /* in this order: the host needs ready_site.resource */

struct answer {
	bool done;
	struct vt_fail fail;
	struct vt_ready verdict[VT_UNITS_MAX];
};

struct part {
	bool (*judge)(struct ready_site *site, struct vt_ready *out, struct vt_fail *fail);
	/* Returns a signature that changes when the part has to be judged again. */
	uint64_t (*sign)(const struct ready_site *site);
	const char *who;
	const char *if_down, *if_late; /* the commands to recommend if it is down, or late */
	enum vt_ready_cause cause;
	uint64_t signature;
	struct ready_pace pace;
	long round; /* the round that the verdicts are from */
	struct vt_ready verdict[VT_UNITS_MAX];
};

struct judge {
	int fd;
	const char *unit_dir;
	uint64_t units_signature;
	long round;
	bool users;
	struct ready_site *site;
	struct part part[PARTS];
	struct ready_trials trials;
};

static void add_digest(const struct judge *j, const char *unit, struct vt_kv *kv)
{
	char path[2 * VT_PATH_MAX], text[VT_CONF_FILE_MAX], digest[VT_DIGEST_MAX];
	snprintf(path, sizeof path, "%s/%s.conf", j->unit_dir, unit);
	if (vt_read_file(path, text, sizeof text, NULL) == 0 &&
	    vt_digest_conf(text, path, digest, NULL) == 0)
		vt_kv_add(kv, "file", "%s", digest);
}

/* users is NULL if vmtwind did not ask for them. */
static void send_verdict(const struct judge *j, const char *unit, const struct vt_ready *verdict,
			 const char *users)
{
	struct vt_kv kv;
	vt_kv_init(&kv);
	vt_kv_add(&kv, "round", "%ld", MIN(j->part[CLUSTER].round, j->part[HOST].round));
	vt_kv_add(&kv, "unit", "%s", unit);
	if (users)
		vt_kv_add(&kv, "users", "%s", users);
	add_digest(j, unit, &kv);
	vt_ready_put(verdict, &kv);
	vt_snapshots_put_each(&verdict->snapshots, &kv, VT_KV_MAX);
	vt_hardware_put(&verdict->hardware, VT_KV_MAX, &kv);
	if (send(j->fd, kv.bytes, kv.len, MSG_NOSIGNAL) < 0)
		exit(0);
}

/* ---- what has changed ------------------------------------------------------------------------ */

static uint64_t sign_file(uint64_t seed, const char *directory, const char *name,
			  const char *suffix)
{
	char path[2 * VT_PATH_MAX];
	snprintf(path, sizeof path, "%s%s%s", directory, name, suffix);
	return vt_stamp_file(seed, path);
}

/* Pacemaker writes its configuration, with bans and standby, at each change. */
static uint64_t sign_cluster(const struct ready_site *site)
{
	uint64_t sum = vt_stamp_file(0, "/var/lib/pacemaker/cib/cib.xml");
	return vt_stamp_file(vt_stamp_file(sum, VT_COROSYNC_CONF), site->host_conf);
}

/* Adds the network interfaces and their carriers to the signature. */
static uint64_t sign_interfaces(uint64_t sum)
{
	struct ifaddrs *all;
	if (getifaddrs(&all) != 0)
		return sum;
	for (const struct ifaddrs *one = all; one; one = one->ifa_next) {
		unsigned running = one->ifa_flags & IFF_RUNNING;
		sum = vt_stamp(sum, one->ifa_name, strlen(one->ifa_name));
		sum = vt_stamp(sum, &running, sizeof running);
	}
	freeifaddrs(all);
	return sum;
}

/* libvirt replaces a file in one of these directories at each change, even of a running domain. */
static uint64_t sign_host(const struct ready_site *site)
{
	static const char *const places[] = {"/etc/libvirt/qemu",    "/etc/libvirt/qemu/networks",
					     "/etc/libvirt/secrets", "/etc/libvirt/nwfilter",
					     "/etc/libvirt/storage", "/run/libvirt/qemu",
					     "/run/libvirt/network", "/run/libvirt/storage",
					     "/run/libvirt",	     "/etc/localtime"};
	uint64_t sum = vt_run_dir_is_full();
	for (size_t i = 0; i < sizeof places / sizeof places[0]; i++)
		sum = vt_stamp_file(sum, places[i]);
	for (unsigned i = 0; i < site->units; i++) {
		char data[VT_PATH_MAX + 8];
		snprintf(data, sizeof data, "%s/data/", site->unit[i].store);
		sum = sign_file(vt_stamp_file(sum, data), data, site->unit[i].domain, ".xml");
		sum = sign_file(sum, VT_RUN_DIR "/", site->unit[i].name, TRIAL_SUFFIX);
		sum = ready_sign_job(sum, site->unit[i].name);
		sum = vt_stamp(sum, &site->resource[i], sizeof site->resource[i]);
		struct vt_conditions conditions;
		vt_conditions_load(&conditions, site->unit[i].name);
		sum = vt_stamp(sum, &conditions, sizeof conditions);
	}
	return sign_interfaces(sum);
}

static uint64_t now_ms(void)
{
	return vt_boottime_ns() / VT_NS_PER_MS;
}

static void note_change(struct judge *j, bool expedite)
{
	for (struct part *p = j->part; p < j->part + PARTS; p++) {
		ready_pace_changed(&p->pace, now_ms());
		if (expedite)
			ready_pace_expedite(&p->pace);
	}
}

/* Returns the unit's index, or -1. */
static int find_unit(const struct ready_site *site, const char *name)
{
	for (unsigned i = 0; i < site->units; i++)
		if (strcmp(site->unit[i].name, name) == 0)
			return (int)i;
	return -1;
}

/* The unit's mirror keeps running, but the VM's agent would not know what to start. */
static void report_missing_file(const struct judge *j, const char *unit)
{
	struct vt_ready gone = {.state = VT_READY_UNREPORTED};
	vt_ready_note(&gone, VT_READY_NO, VT_READY_HOST, "",
		      "%s/%s.conf is missing on %s; copy it from the other host", j->unit_dir, unit,
		      j->site->self);
	send_verdict(j, unit, &gone, NULL);
}

/* Moves each unit's resource and verdicts to its new index. */
static void renumber(struct judge *j, const struct ready_site *old)
{
	static struct part before[PARTS]; /* large */
	static const struct ready_resource unknown;
	static const struct vt_ready unreported = {.state = VT_READY_UNREPORTED};
	memcpy(before, j->part, sizeof before);
	for (unsigned i = 0; i < j->site->units; i++) {
		int was = find_unit(old, j->site->unit[i].name);
		j->site->resource[i] = was < 0 ? unknown : old->resource[was];
		for (unsigned p = 0; p < PARTS; p++)
			j->part[p].verdict[i] = was < 0 ? unreported : before[p].verdict[was];
	}
}

/* A unit keeps running while its file has a typing error. The last good version counts then. */
static void read_units(struct judge *j, char **names, int count)
{
	struct ready_site *site = j->site, *old = g_new(struct ready_site, 1);
	memcpy(old->unit, site->unit, site->units * sizeof *site->unit);
	memcpy(old->resource, site->resource, site->units * sizeof *site->resource);
	old->units = site->units;
	site->units = 0;
	for (int i = 0; i < count && site->units < VT_UNITS_MAX; i++) {
		struct vt_unitconf *u = &site->unit[site->units];
		int before = find_unit(old, names[i]);
		bool read = vt_unitconf_load(u, j->unit_dir, names[i], NULL) == 0;
		if (!read && before >= 0)
			*u = old->unit[before];
		site->units += (read || before >= 0) && !u->drbd;
	}
	for (unsigned i = 0; i < old->units; i++)
		if (find_unit(site, old->unit[i].name) < 0)
			report_missing_file(j, old->unit[i].name);
	renumber(j, old);
	g_free(old);
	note_change(j, false);
}

static void follow_units(struct judge *j)
{
	char **names, directory[VT_PATH_MAX + 1];
	int count = vt_unit_files(j->unit_dir, &names);
	uint64_t sum = 1;
	if (count < 0)
		return;
	snprintf(directory, sizeof directory, "%s/", j->unit_dir);
	for (int i = 0; i < count; i++)
		sum = sign_file(sum, directory, names[i], ".conf");
	if (sum != j->units_signature)
		read_units(j, names, count);
	j->units_signature = sum;
	vt_unit_files_free(names, count);
}

/* ---- judging --------------------------------------------------------------------------------- */

/* A child that hangs in the kernel is not waited for, and keeps its own copy of the answer. */
static void ask_child(const struct judge *j, const struct part *p, struct answer *a)
{
	vt_fail(&a->fail, -ECHILD, "vmtwin-ready on %s gives no verdict", j->site->self);
	pid_t pid = vt_child_fork();
	if (pid == 0) {
		close(j->fd);
		/* Pacemaker's tools would complain every few seconds while it is stopped. */
		dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), STDERR_FILENO);
		a->done = p->judge(j->site, a->verdict, &a->fail);
		_exit(0);
	}
	if (vt_child_finish(pid, READY_LIMIT_MS) == -ETIMEDOUT)
		vt_fail(&a->fail, -ETIMEDOUT, "%s on %s does not answer in time", p->who,
			j->site->self);
	while (waitpid(-1, NULL, WNOHANG) > 0)
		;
}

static enum ready_outcome outcome_of(const struct answer *a, unsigned units)
{
	if (!a->done)
		return a->fail.code == -ETIMEDOUT ? READY_LATE : READY_FAILED;
	for (unsigned i = 0; i < units; i++)
		if (a->verdict[i].state > VT_READY_YES)
			return READY_NOT_READY;
	return READY_ALL_READY;
}

static void take_answer(struct part *p, unsigned unit, const struct answer *a)
{
	struct vt_ready *verdict = &p->verdict[unit];
	const char *command = "vmtwin check";
	if (a->fail.code == -EHOSTDOWN)
		command = p->if_down;
	else if (a->fail.code == -ETIMEDOUT)
		command = p->if_late;
	/* A VM keeps its hardware while libvirt does not answer. */
	const struct vt_ready unjudged = {.state = VT_READY_UNREPORTED,
					  .hardware = verdict->hardware};
	*verdict = a->done ? a->verdict[unit] : unjudged;
	vt_ready_note(verdict, a->done ? VT_READY_YES : VT_READY_DOUBT, p->cause,
		      a->done ? "" : command, "%s", a->done ? "" : a->fail.text);
}

/* Runs the part if it is due. Returns true if it has run. */
static bool run_part(struct judge *j, struct part *p)
{
	uint64_t signature = p->sign(j->site), begun_ms = now_ms();
	if (signature != p->signature)
		ready_pace_changed(&p->pace, begun_ms);
	p->signature = signature;
	if (!ready_pace_is_due(&p->pace, begun_ms))
		return false;
	struct answer *a = vt_child_memory(sizeof *a);
	if (!a)
		exit(1);
	ask_child(j, p, a);
	bool kept =
	    ready_pace_record_check(&p->pace, outcome_of(a, j->site->units), begun_ms, now_ms());
	for (unsigned i = 0; i < j->site->units; i++)
		if (!kept || p->verdict[i].state == VT_READY_UNREPORTED)
			take_answer(p, i, a);
	p->round = j->round;
	munmap(a, sizeof *a);
	return true;
}

static void report_unit(const struct judge *j, unsigned unit, bool trials, const char *users)
{
	const struct vt_unitconf *u = &j->site->unit[unit];
	struct vt_ready all = j->part[HOST].verdict[unit];
	if (all.state == VT_READY_UNREPORTED ||
	    j->part[CLUSTER].verdict[unit].state == VT_READY_UNREPORTED)
		return; /* the unit is new, and a part still rests */
	struct trial_record record;
	trial_load(&record, u->name);
	trial_judge(&record, u->name, j->site->self, trials, &all);
	vt_ready_merge(&all, &j->part[CLUSTER].verdict[unit]);
	send_verdict(j, u->name, &all, users);
}

static void report_units(const struct judge *j)
{
	static struct vt_fail found[VT_UNITS_MAX]; /* large */
	bool trials = trial_is_allowed(j->site->host_conf);
	if (j->users)
		tree_find_other_users(j->site->unit, j->site->units, found);
	for (unsigned i = 0; i < j->site->units; i++) {
		const char *users = found[i].code == -EBUSY ? found[i].text : "";
		report_unit(j, i, trials, j->users ? users : NULL);
	}
}

static void judge_what_is_due(struct judge *j)
{
	if (!j->site->self[0] || j->site->units == 0)
		return;
	bool judged = run_part(j, &j->part[CLUSTER]);
	if (run_part(j, &j->part[HOST]) || judged)
		report_units(j);
	j->users = false;
	ready_trials_start_due(&j->trials, j->site, j->round, j->part[HOST].verdict, j->fd);
}

/* ---- vmtwind --------------------------------------------------------------------------------- */

/* Reads all pending packets from vmtwind. Ends this process when vmtwind has ended. */
static void listen_to_master(struct judge *j)
{
	struct pollfd p = {.fd = j->fd, .events = POLLIN};
	struct vt_kv kv;
	char packet[1024];
	for (int wait_ms = POLL_MS; poll(&p, 1, wait_ms) == 1; wait_ms = 0) {
		ssize_t n = recv(j->fd, packet, sizeof packet, 0);
		if (n <= 0 || vt_kv_decode(&kv, packet, (size_t)n) != 0 || !vt_kv_get(&kv, "host"))
			exit(0);
		snprintf(j->site->self, sizeof j->site->self, "%s", vt_kv_get(&kv, "host"));
		j->round = vt_kv_long(&kv, "round", 0);
		j->users = j->users || vt_kv_long(&kv, "users", 0) == 1;
		note_change(j, vt_kv_long(&kv, "hurry", 0) == 1);
	}
}

int main(int argc, char **argv)
{
	const char *restart = VT_SHELL("systemctl", "restart", vt_libvirt_daemon());
	struct judge j = {
	    .part = {[CLUSTER] = {ready_judge_cluster, sign_cluster, "the cluster",
				  "pcs cluster start", "pcs status", VT_READY_CLUSTER},
		     [HOST] = {ready_judge_host, sign_host, "libvirt or a disk", restart, restart,
			       VT_READY_HOST}}};
	if (argc == 6 && strcmp(argv[1], "--lacks") == 0)
		return ready_print_lacks(argv[2], argv[3], argv[4], argv[5]);
	if (argc == 4 && strcmp(argv[1], "--arrival") == 0)
		return ready_print_obstacle(argv[2], argv[3]);
	if (argc == 4 && strcmp(argv[1], "--may-stop") == 0)
		return ready_may_stop(argv[2], argv[3]);
	if (argc == 5 && strcmp(argv[1], "--may-start") == 0)
		return ready_may_start(argv[2], argv[3], argv[4]);
	if (argc == 4 && strcmp(argv[1], "--spare-memory") == 0)
		return ready_print_spare_memory();
	if (argc == 3 && strcmp(argv[1], "--try") == 0)
		return ready_try_unit(argv[2]);
	if (argc != 5 || strcmp(argv[1], "--fd") != 0) {
		fputs("vmtwin-ready is started by vmtwind; `vmtwin status` shows what it finds\n",
		      stderr);
		return 2;
	}
	j.fd = atoi(argv[2]);
	j.unit_dir = argv[3];
	j.site = vt_child_memory(sizeof *j.site);
	if (!j.site)
		return 1;
	j.site->host_conf = argv[4];
	vt_log_setup("vmtwin-ready", VT_INFO);
	vt_reset_sigchld();
	for (;;) {
		listen_to_master(&j);
		drill_clean_up_all();
		follow_units(&j);
		judge_what_is_due(&j);
	}
}
