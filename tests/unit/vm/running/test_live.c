// SPDX-License-Identifier: GPL-2.0-or-later
/* What keeps a VM from moving live: by libvirt's status file, and by what both hosts say. */
#include "tests/unit/unit.h"

#include <stdio.h>

#include "vm/running/live.h"
#include "monitoring/status/live.h"

static struct vm_live judged(const char *status, const char *domain, const char *devices)
{
	char xml[2048];
	struct vm_live live;
	snprintf(xml, sizeof xml,
		 "<domstatus>%s<domain>%s<devices><disk/>%s</devices></domain></domstatus>", status,
		 domain, devices);
	assert_true(vm_live_judge(xml, NULL, &live));
	return live;
}

#define HAS(word, ...)                                            \
	do {                                                      \
		const char *found = judged(__VA_ARGS__).obstacle; \
		assert_true(found &&strstr(found, word));         \
	} while (0)
#define INVTSC "<cpu><feature policy='require' name='invtsc'/></cpu>"
#define REENLIGHTENMENT "<features><hyperv><reenlightenment state='on'/></hyperv></features>"

static void obstacles(void **)
{
	struct vm_live live;
	HAS("hostdev", "", "", "<hostdev mode='subsystem' type='pci'/>");
	HAS("hostdev", "", "", "<interface type='hostdev'/>");
	HAS("TPM", "", "", "<tpm><backend type='passthrough'/></tpm>");
	HAS("filesystem", "", "", "<filesystem type='mount'/>");
	HAS("invtsc", "", INVTSC "<clock><timer name='tsc'/></clock>", "");
	HAS("reenlightenment", "", REENLIGHTENMENT, "");
	HAS("passthrough", "", "<features><hyperv mode='passthrough'/></features>", "");
	HAS("migratable", "", "<cpu mode='host-passthrough' migratable='off'/>", "");
	HAS("backup", "<backups><domainbackup mode='pull'/></backups>", "", "");
	HAS("block job", "<blockjobs active='yes'/>", "", "");
	assert_null(judged("<blockjobs active='no'/>",
			   INVTSC REENLIGHTENMENT
			   "<clock><timer name='tsc' frequency='2400000000'/></clock>",
			   "<interface type='bridge'/><tpm><backend type='emulator'/></tpm>")
			.obstacle);
	assert_true(judged("", "<cpu mode='host-passthrough'/>", "").own_cpu);
	assert_false(judged("", "<cpu mode='custom'/>", "").own_cpu);
	assert_false(vm_live_judge("<domstatus", NULL, &live));
	assert_null(live.obstacle);
}

static unsigned long installed_qemu;

int virConnectGetVersion([[maybe_unused]] virConnectPtr conn, unsigned long *version)
{
	*version = installed_qemu;
	return installed_qemu ? 0 : -1;
}

static const char *obstacle_on(const char *type, unsigned long qemu)
{
	char xml[128];
	struct vm_live live = {.obstacle = NULL};
	installed_qemu = qemu;
	snprintf(xml, sizeof xml, "<domstatus><domain type='%s'/></domstatus>", type);
	assert_true(vm_live_judge(xml, (virConnectPtr)&live, &live));
	return live.obstacle;
}

static void an_old_qemu_moves_no_emulated_guest(void **)
{
	assert_non_null(obstacle_on("qemu", 8002010));
	assert_non_null(obstacle_on("qemu", 0));
	assert_null(obstacle_on("qemu", 9000000));
	assert_null(obstacle_on("kvm", 7002000));
}

/* A green pair with the VM on the other host. The first key counts, so one can be changed. */
static enum status_live answer(const char *key, const char *value, char why[STATUS_LIVE_TEXT])
{
	static const char *const both[][2] = {{"uptodate", "1"},
					      {"ready", "yes"},
					      {"ready-cpu", "AMD 25 1"}};
	char name[32];
	struct vt_kv kv;
	vt_kv_init(&kv);
	vt_kv_add(&kv, key, "%s", value);
	vt_kv_add(&kv, "unit0.name", "vm1");
	vt_kv_add(&kv, "unit0.host", "host1");
	vt_kv_add(&kv, "unit0.state", "SECOND");
	vt_kv_add(&kv, "unit0.peer.host", "host2");
	vt_kv_add(&kv, "unit0.peer.state", "PRIM");
	vt_kv_add(&kv, "unit0.peer.ready-own-cpu", "1");
	for (unsigned i = 0; i < 2 * sizeof both / sizeof both[0]; i++) {
		snprintf(name, sizeof name, "unit0.%s%s", i % 2 ? "peer." : "", both[i / 2][0]);
		vt_kv_add(&kv, name, "%s", both[i / 2][1]);
	}
	struct status_unit unit;
	assert_true(status_read_unit(&unit, &kv, 0));
	return status_live(&unit, why);
}

static void both_hosts_count(void **)
{
	char why[STATUS_LIVE_TEXT];
	assert_int_equal(answer("none", "", why), STATUS_LIVE_YES);
	assert_int_equal(answer("unit0.uptodate", "0", why), STATUS_LIVE_UNKNOWN);
	assert_int_equal(answer("unit0.ready-cpu", "Intel 6 85", why), STATUS_LIVE_NO);
	assert_non_null(strstr(why, "(AMD 25 1), and host1 has another (Intel 6 85)"));
	assert_int_equal(answer("unit0.peer.ready-no-live", "it is so", why), STATUS_LIVE_NO);
	assert_string_equal(why, "it is so");
}

static void the_time_of_a_move_reaches_the_other_host(void **)
{
	const struct vt_move_time sent = {.mib = 65536,
					  .kib_per_s = 110000,
					  .cluster_s = 600,
					  .shutdown_s = 900};
	struct vt_kv kv;
	vt_kv_init(&kv);
	assert_int_equal(vt_move_time_s((struct vt_move_time[]){vt_move_time_take(&kv, "")}), 0);
	vt_move_time_put(&sent, &kv);
	const struct vt_move_time taken = vt_move_time_take(&kv, "");
	assert_memory_equal(&taken, &sent, sizeof sent);
	assert_int_equal(vt_move_time_s(&taken), 612);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(obstacles),
	    cmocka_unit_test(an_old_qemu_moves_no_emulated_guest),
	    cmocka_unit_test(both_hosts_count),
	    cmocka_unit_test(the_time_of_a_move_reaches_the_other_host),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
