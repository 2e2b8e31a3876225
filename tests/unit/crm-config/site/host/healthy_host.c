// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/crm-config/site/host/healthy_host.h"

#include <stdio.h>

struct config_corosync corosync;
struct vt_hostconf hostconf;
struct vt_unitconf unit[2];
unsigned units;
struct host_inventory host;
struct host_facts other;
struct host_peer peer;
const struct config_model *model;
const char *model_error;
struct findings found;

void text(char *out, const char *value)
{
	memcpy(out, value, strlen(value) + 1);
}

void good_facts(struct host_facts *f, const char *name)
{
	static const char *const versions[HOST_PROGRAMS] = {"0.1.0",	     "0.1.0", "2.1.5",
							    "3.1.7",	     "9.0.0", "7.2.9",
							    "6.1.0-18-amd64"};
	memset(f, 0, sizeof *f);
	text(f->host, name);
	for (int i = 0; i < HOST_PROGRAMS && versions[i]; i++)
		text(f->version[i], versions[i]);
	text(f->cpu, "AMD EPYC-Rome");
	text(f->machines, "pc-q35-7.2 pc-i440fx-7.2 q35 pc");
	text(f->interfaces, "eth0 br0");
	text(f->networks, "default");
	text(f->corosync_conf, "01234567");
	text(f->vmtwind_conf, "self_fence:01234567");
	f->has_clock = f->synchronised = true;
	f->clock_ms = 1700000000000;
	struct host_unit_facts *u = host_facts_add_unit(f, "vm1");
	text(u->digest, "directory:01234567 hosts:89abcdef port:00000001");
	text(u->machine, "pc-q35-7.2");
	u->has_data = true;
	u->data_bytes = 1 << 30;
}

void good_path(struct host_path_facts *p)
{
	*p = (struct host_path_facts){.progress = HOST_FINISHED,
				      .peer = "host2",
				      .own = "10.0.0.1",
				      .other = "10.0.0.2",
				      .own_here = true,
				      .device = "eth1",
				      .carrier = TRISTATE_YES,
				      .mtu = 9000,
				      .mtu_passed = 9000,
				      .speed_mbit = 10000,
				      .sent = HOST_PINGS,
				      .answered = HOST_PINGS,
				      .median_us = 210,
				      .link = TRISTATE_YES};
}

static void good_system(struct host_system *s)
{
	*s = (struct host_system){.progress = HOST_FINISHED,
				  .root = true,
				  .fuse_known = TRISTATE_YES,
				  .synchronised = TRISTATE_YES,
				  .selinux = TRISTATE_NO,
				  .apparmor = TRISTATE_YES};
	s->boot[HOST_S_COROSYNC] = s->boot[HOST_S_PACEMAKER] = s->boot[HOST_S_VMTWIND] =
	    HOST_BOOT_ON;
	s->boot[HOST_S_GUESTS] = HOST_BOOT_OFF;
	s->firewalld = TRISTATE_NO;
}

void good_domain(struct host_domain *d)
{
	*d = (struct host_domain){.source = HOST_S_LIBVIRT,
				  .uuid = VM_UUID,
				  .libvirt_uuid = VM_UUID,
				  .autostart = TRISTATE_NO,
				  .machine = "pc-q35-7.2",
				  .cpu_mode = "host-model",
				  .disks = 1};
	d->disk[0] = (struct host_vdisk){.target = "vda",
					 .cache = "none",
					 .source = "/var/lib/libvirt/images/vm1/vm1.qcow2",
					 .file = true,
					 .writable = true};
}

int well(void **)
{
	struct vt_fail fail = {.code = 0};
	assert_int_equal(
	    config_corosync_parse(&corosync,
				  "totem {\ncrypto_cipher: aes256\ncrypto_hash: sha256\n}\n"
				  "nodelist {\nnode {\nname: host1\nring0_addr: 10.0.0.1\n}\n"
				  "node {\nname: host2\nring0_addr: 10.0.0.2\n}\n}\n",
				  "f", &fail),
	    0);
	assert_int_equal(vt_hostconf_parse(&hostconf, "watchdog = /dev/watchdog\n", "f", &fail), 0);
	assert_int_equal(vt_unitconf_parse(&unit[0], "vm1",
					   "directory = /var/lib/libvirt/images/vm1\nhosts = host1 "
					   "host2\n",
					   "f", &fail),
			 0);
	units = 1;
	model = NULL;
	model_error = NULL;
	memset(&host, 0, sizeof host);
	good_facts(&host.own, "host1");
	good_facts(&other, "host2");
	peer = (struct host_peer){.facts = &other, .here_ms = other.clock_ms};
	good_system(&host.system);
	host.cluster = (struct host_cluster){.progress = HOST_FINISHED,
					     .corosync = TRISTATE_YES,
					     .vmtwind = TRISTATE_YES,
					     .node = "host1"};
	host.cluster.link_up[0] = TRISTATE_YES;
	host.names = (struct host_names){.progress = HOST_FINISHED, .count = 2};
	host.names.name[0] =
	    (struct host_name){.host = "host1", .listed = true, .addr = "10.0.0.1"};
	host.names.name[1] =
	    (struct host_name){.host = "host2", .listed = true, .addr = "10.0.0.2"};
	host.paths = 1;
	good_path(&host.path[0]);
	host.disk[0] = (struct host_disk){.progress = HOST_FINISHED,
					  .path = "/var/lib/libvirt/images",
					  .type = "ext4",
					  .total = 100ull << 30,
					  .free_bytes = 50ull << 30,
					  .has_data = true,
					  .data_bytes = 1 << 30,
					  .entry_types = TRISTATE_YES,
					  .flush_us = 400,
					  .cache = HOST_CACHE_VOLATILE};
	host.vms.progress = HOST_FINISHED;
	good_domain(&host.vms.domain[0]);
	return 0;
}

void judge(void)
{
	struct config_facts f = {.corosync = &corosync,
				 .host = &hostconf,
				 .unit = unit,
				 .units = units,
				 .named = units,
				 .model = model,
				 .model_error = model_error};
	memset(&found, 0, sizeof found);
	host_check(&f, &host, &peer, &found);
}

void show(void)
{
	for (unsigned i = 0; i < found.count; i++)
		if (found.list[i].severity != FINDING_OK)
			printf("%d %s\n", (int)found.list[i].severity, found.list[i].text);
}

void only(enum finding_severity severity, const char *words)
{
	judge();
	if (found.errors + found.warnings != 1)
		show();
	assert_int_equal(found.errors, severity == FINDING_ERROR);
	assert_int_equal(found.warnings, severity == FINDING_WARNING);
	for (unsigned i = 0; i < found.count; i++)
		if (found.list[i].severity != FINDING_OK && !strstr(found.list[i].text, words)) {
			show();
			fail_msg("no '%s'", words);
		}
}

bool has_ok(const char *words)
{
	judge();
	for (unsigned i = 0; i < found.count; i++)
		if (found.list[i].severity == FINDING_OK && strstr(found.list[i].text, words))
			return true;
	return false;
}
