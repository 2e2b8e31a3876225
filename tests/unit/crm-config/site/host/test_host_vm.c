// SPDX-License-Identifier: GPL-2.0-or-later
/* The check's verdict on stores and VMs. */
#include "tests/unit/crm-config/site/host/healthy_host.h"

#include <errno.h>

static void test_file_systems(void **state)
{
	static const struct {
		const char *type, *words;
		enum finding_severity severity;
	} cases[] = {{"tmpfs", "in memory: a power cut deletes it", FINDING_ERROR},
		     {"nfs4", "a network file system", FINDING_ERROR},
		     {"zfs", "on a zvol", FINDING_ERROR},
		     {"btrfs", "with which vmtwin is not tested", FINDING_WARNING}};
	struct host_disk *d = &host.disk[0];
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		well(state);
		text(d->type, cases[i].type);
		only(cases[i].severity, cases[i].words);
	}
	well(state);
	d->no_barrier = true;
	only(FINDING_ERROR, "mounted without barriers");
	well(state);
	d->free_bytes = 9ull << 30;
	only(FINDING_WARNING, "only 9 %");
	well(state);
	other.unit[0].data_bytes = 60ull << 30;
	only(FINDING_ERROR, "host2 has 61440 MiB of data");
	well(state);
	host.more_units = true;
	only(FINDING_WARNING, "more than 128 units");
}

static void test_files(void **state)
{
	struct host_disk *d = &host.disk[0];
	d->progress = HOST_TIMED_OUT;
	only(FINDING_ERROR, "its disk does not answer in time");
	well(state);
	d->error = EIO;
	only(FINDING_ERROR, "/var/lib/libvirt/images: Input/output error");
	well(state);
	d->write_error = EROFS;
	only(FINDING_ERROR, "can't create a file in /var/lib/libvirt/images: Read-only");
	well(state);
	d->direct_error = EINVAL;
	only(FINDING_ERROR, "has no direct I/O (O_DIRECT: Invalid argument)");
	well(state);
	d->xattr_error = EOPNOTSUPP;
	only(FINDING_WARNING, "does not support extended attributes");
	well(state);
	d->entry_types = TRISTATE_NO;
	only(FINDING_ERROR, "ftype=0");
	well(state);
	d->flush_us = 35000;
	only(FINDING_WARNING, "takes 35 ms until it is safe");
	d->flush_us = 20;
	only(FINDING_WARNING, "it may report flushes too early");
	d->cache = HOST_CACHE_NONE;
	judge();
	assert_int_equal(found.warnings, 0);
}

static void test_domains(void **state)
{
	struct host_domain *d = &host.vms.domain[0];
	d->doubted = true;
	only(FINDING_ERROR,
	     "chown root:root /var/lib/libvirt/images/vm1 /var/lib/libvirt/images/vm1/vm1.xml");
	d->doubted = false;
	d->autostart = TRISTATE_YES;
	only(FINDING_ERROR, "autostart of domain vm1 is on");
	good_domain(d);
	d->disk[0].untuned = true;
	text(host.own.version[HOST_QEMU], "10.0.2");
	text(other.version[HOST_QEMU], "10.0.2");
	only(FINDING_WARNING, "run `vmtwin tune-disks vm1`");
	text(other.version[HOST_QEMU], "7.2.22");
	only(FINDING_WARNING, "7.2.22"); /* that the versions differ, and no advice to tune */
	d->disk[0].has_iothread = true;
	text(host.own.version[HOST_QEMU], "7.2.22");
	text(other.version[HOST_QEMU], "7.2.22");
	only(FINDING_WARNING, "this host's QEMU crashes");
	good_domain(d);
	text(d->disk[0].cache, "writeback");
	only(FINDING_WARNING, "disk vda of domain vm1: cache='writeback'");
	d->disk[0].cache[0] = '\0';
	only(FINDING_WARNING, "cache='default'");
	text(d->disk[0].cache, "unsafe");
	only(FINDING_ERROR, "cache='unsafe'");
	text(d->disk[0].cache, "directsync");
	judge();
	assert_int_equal(found.errors, 0);
	text(d->disk[0].source, "/srv/other.qcow2");
	d->disk[0].place = VT_SHARED;
	only(FINDING_WARNING,
	     "/srv/other.qcow2 is not in /var/lib/libvirt/images/vm1 and not mirrored");
	good_domain(d);
	d->more_disks = true;
	only(FINDING_WARNING, "more than 64 disks");
	d->source = HOST_S_NONE;
	text(d->problem, "No such file or directory");
	only(FINDING_WARNING,
	     "domain vm1: /var/lib/libvirt/images/vm1/vm1.xml can't be read (No such file");
	well(state);
	d->spoilt = true;
	text(d->problem, "it is not the XML of a domain: line 4: Input is not proper UTF-8");
	only(FINDING_ERROR,
	     "/var/lib/libvirt/images/vm1/vm1.xml can't be read (it is not the XML of a "
	     "domain: line 4: Input");
	d->source = HOST_S_NONE;
	only(FINDING_ERROR, "the VM can't be started from it");
	well(state);
	text(host.vms.problem, "Failed to connect");
	host.vms.domain[0].source = HOST_S_NONE;
	only(FINDING_ERROR, "libvirt: Failed to connect");
	host.vms.domain[0].spoilt = true;
	judge();
	assert_int_equal(found.errors, 2);
	host.vms.progress = HOST_TIMED_OUT;
	only(FINDING_ERROR, "libvirt does not answer in time");
	only(FINDING_ERROR, "not while `vmtwin status` shows a VM as paused");
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    CASE(test_file_systems),
	    CASE(test_files),
	    CASE(test_domains),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
