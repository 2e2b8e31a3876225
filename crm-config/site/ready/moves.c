// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/ready/moves.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/os/clock.h"
#include "base/files/read_file.h"
#include "base/files/stamp.h"
#include "base/text/shell.h"
#include "base/text/text.h"
#include "base/version.h"
#include "crm-config/site/host/parts.h"
#include "vm/disks/volume.h"
#include "vm/files/auto.h"
#include "vm/running/arrival.h"
#include "vm/running/dirty_layer.h"
#include "vm/running/live.h"
#include "vm/files/memory.h"
#include "vm/running/qemu_proc.h"
#include "cluster/errand/ask.h"
#include "protocol/ipc/ask_worker.h"

#define WORKER_MS 500
#define ASKING_MS 5000	 /* no question is begun later: the verdicts on a takeover wait for this */
#define USUAL_MBIT 1000	 /* of a device that does not say */
#define KIB_PER_MBIT 110 /* of memory in a second, without the headers */

struct round {
	struct ready_site *site;
	virConnectPtr conn;
	struct errand_group group;
	uint64_t end_ns;
	bool fresh[VT_UNITS_MAX]; /* the unit's entry in site->answer is from this round */
	struct vt_ready *out;
};

/* ---- obstacles ------------------------------------------------------------------------------- */

/* Most VMs need the same, so one answer serves them all. */
static bool find_answer(struct round *r, unsigned unit, const struct errand *errand, uint64_t needs)
{
	struct ready_answer *answer = &r->site->answer[unit];
	struct vt_fail ignored;
	g_autofree char *output = NULL;
	for (unsigned i = 0; i < r->site->units; i++)
		if (r->fresh[i] && r->site->answer[i].needs == needs) {
			*answer = r->site->answer[i];
			return true;
		}
	if (vt_boottime_ns() >= r->end_ns)
		return false;
	int code = errand_ask(errand, &output, &ignored);
	if (code == 0) {
		answer->needs = needs;
		vt_text_line(answer->obstacle, sizeof answer->obstacle, output);
	}
	return code == 0;
}

/* While the other host is too busy to answer, its last answer stands. A move asks again itself. */
static void ask_peer(struct round *r, unsigned unit, const char *status)
{
	const struct vt_unitconf *u = &r->site->unit[unit];
	const struct ready_answer *answer = &r->site->answer[unit];
	g_autofree char *needs = vm_arrival_needs(r->conn, status, u->directory);
	const struct errand errand = {.host = vt_unitconf_peer(u, r->site->self),
				      .what = "arrival",
				      .unit = u->name,
				      .text = needs,
				      .timeout_ms = ERRAND_ARRIVAL_MS,
				      .group = &r->group};
	if (!needs)
		return;
	uint64_t hash =
	    vt_stamp(vt_stamp(1, needs, strlen(needs)), errand.host, strlen(errand.host));
	r->fresh[unit] = find_answer(r, unit, &errand, hash);
	if (answer->needs == hash)
		memcpy(r->out[unit].live.obstacle, answer->obstacle, sizeof answer->obstacle);
}

static const char *own_obstacle(const struct ready_resource *r, const struct vm_live *live)
{
	if (r->config[0]) /* the agents that Pacemaker does not start would not know it */
		return "its resource has the parameter config; " VT_MANUAL
		       "reference/BY-HAND.md says where the definition belongs";
	return live->obstacle;
}

static int check_images(const struct round *r, const struct vt_unitconf *u, struct vt_fail *fail)
{
	const char *data = VT_WORD("%s/data", u->store);
	return vm_check_no_dirty_layer(u->name, u->domain,
				       vt_disks_with_volumes(r->conn, u->directory, data), fail);
}

int ready_print_obstacle(const char *host, const char *file)
{
	char needs[VM_NEEDS_MAX + 1], problem[200];
	struct vt_fail fail;
	struct host_libvirt *libvirt = host_libvirt_open(problem, sizeof problem);
	if (!libvirt)
		return 1;
	bool known = !problem[0] && vt_read_file(file, needs, sizeof needs, NULL) == 0;
	if (known && vm_arrival_check(host_libvirt_connection(libvirt), needs, host, &fail) != 0)
		fputs(fail.text, stdout);
	host_libvirt_close(libvirt);
	return known ? 0 : 1;
}

/* ---- time ------------------------------------------------------------------------------------ */

/* Keeps only the five highest bits of n, because each change is sent to the other host. */
static long roughly(uint64_t n)
{
	unsigned shift = 0;
	while (n >> shift >= 32)
		shift++;
	return (long)(n >> shift << shift);
}

/* Pages that the guest has never touched take no time. */
static long used_mib(virDomainPtr dom)
{
	static const char *const kinds[] = {"RssAnon:", "RssShmem:", "HugetlbPages:", "VmSwap:"};
	char path[64];
	uint64_t kib = 0, max_kib = virDomainGetMaxMemory(dom);
	snprintf(path, sizeof path, "/proc/%d/status", (int)qemu_proc_find(virDomainGetName(dom)));
	for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
		kib += vm_number_in(path, kinds[i]);
	return roughly(MIN(kib, max_kib) >> 10);
}

/*
 * Returns the lowest rate of the network card, the last move and `virsh migrate-setspeed`, in
 * KiB/s.
 */
static long expected_rate(virDomainPtr dom, const char *own_address)
{
	unsigned long limit_mib = 0;
	long mbit = own_address ? host_speed_mbit(own_address) : 0, last = vt_move_rate_load();
	long rate = (mbit ? mbit : USUAL_MBIT) * KIB_PER_MBIT;
	if (last)
		rate = mbit ? MIN(rate, last) : last;
	if (virDomainMigrateGetMaxSpeed(dom, &limit_mib, 0) == 0 && limit_mib > 0 &&
	    limit_mib <= (unsigned long)rate >> 10)
		rate = (long)limit_mib << 10;
	return rate;
}

static void estimate(const struct round *r, unsigned unit, const struct vt_kv *worker)
{
	g_autoptr(virDomain) dom = virDomainLookupByName(r->conn, r->site->unit[unit].domain);
	if (!dom)
		return;
	r->out[unit].live.time = (struct vt_move_time){
	    .mib = used_mib(dom),
	    .kib_per_s = expected_rate(dom, vt_kv_get(worker, "move-self")),
	    .cluster_s = r->site->resource[unit].move_s,
	    .shutdown_s = r->site->resource[unit].shutdown_s,
	};
}

/* ---- both ------------------------------------------------------------------------------------ */

static bool could_leave(const char *unit, struct vt_kv *worker)
{
	struct vt_fail ignored;
	return worker_ask(unit, "monitor", WORKER_MS, worker, &ignored) == 0 &&
	       vt_kv_long(worker, "spare", 0) == 1 && !vt_kv_get(worker, "move-id");
}

static void judge(struct round *r, unsigned unit)
{
	struct vt_ready_live *out = &r->out[unit].live;
	struct vm_live live;
	struct vt_kv worker;
	struct vt_fail fail = {.code = 0};
	g_autofree char *status = vm_status_read(r->site->unit[unit].domain);
	bool runs = vm_live_judge(status, r->conn, &live);
	const char *obstacle = own_obstacle(&r->site->resource[unit], &live);
	static_assert(sizeof out->cpu >= VM_CPU_TEXT, "it has room");
	vm_host_cpu_model(out->cpu);
	out->own_cpu = live.own_cpu;
	if (!r->site->resource[unit].migrates) {
		snprintf(out->obstacle, sizeof out->obstacle,
			 "its resource has no allow-migrate; run `%s`",
			 VT_SHELL("vmtwin-config", "apply", "--live", r->site->unit[unit].name));
	} else if (obstacle) {
		snprintf(out->obstacle, sizeof out->obstacle, "%s", obstacle);
	} else if (runs && check_images(r, &r->site->unit[unit], &fail) < 0) {
		snprintf(out->obstacle, sizeof out->obstacle, "%.479s", fail.text);
	} else if (runs && could_leave(r->site->unit[unit].name, &worker)) {
		estimate(r, unit, &worker);
		ask_peer(r, unit, status);
	}
}

void ready_judge_moves(struct ready_site *site, virConnectPtr conn, struct vt_ready *out)
{
	struct round r = {.site = site,
			  .conn = conn,
			  .end_ns = vt_boottime_in_ms(ASKING_MS),
			  .out = out};
	for (unsigned i = 0; i < site->units; i++)
		judge(&r, (site->first_asked + i) % site->units);
	site->first_asked++;
	errand_group_leave(&r.group);
}
