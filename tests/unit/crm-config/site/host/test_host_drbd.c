// SPDX-License-Identifier: GPL-2.0-or-later
/* The check's verdict on a host with a unit on DRBD, and what is read of DRBD: of 8.4 and of 9. */
#include "tests/unit/crm-config/site/host/healthy_host.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include "crm-config/plan/emit/emit.h"

#define SITE                                                                                       \
	"directory = /var/lib/libvirt/images/vm1\nhosts = host1 host2\nring0 = 10.0.0.1 "          \
	"10.0.0.2\nfence.host1 = fence_ipmilan ip=1\n"                                             \
	"fence.host2 = fence_ipmilan ip=2\nstorage = drbd\ndrbd_device = /dev/drbd7\ndrbd_disk = " \
	"/dev/vg0/vm1\n"

static struct config_model model_here;
static struct host_volume *volume = &host.volume[0];
static struct host_resource *resource = &host.drbd.resource[0];

/* The same unit on DRBD, with these keys beside it. */
static void on_drbd(const char *keys)
{
	struct vt_fail fail = {.code = 0};
	char file[2048];
	snprintf(file, sizeof file, SITE "%s", keys);
	memset(&model_here, 0, sizeof model_here);
	struct config_model_reader *r = config_model_begin(&model_here);
	assert_non_null(r);
	assert_int_equal(config_model_add(r, "vm1", file, "f", &fail), 0);
	assert_int_equal(config_model_end(r, &fail), 0);
	unit[0] = model_here.unit[0].conf;
	model = &model_here;
}

static void file_for(enum config_drbd module)
{
	char *written = NULL;
	size_t size = 0;
	FILE *to = open_memstream(&written, &size);
	assert_non_null(to);
	config_emit_drbd(to, &model_here.site, &model_here.unit[0], module);
	fclose(to);
	vt_digest_text(written, volume->res);
	free(written);
}

static void versions(const char *module)
{
	struct host_facts *const facts[] = {&host.own, &other};
	for (int i = 0; i < 2; i++) {
		text(facts[i]->version[HOST_DRBD], module);
		text(facts[i]->version[HOST_DRBD_UTILS], "9.22.0");
	}
}

static void drbd_disk(struct host_vdisk *d)
{
	*d = (struct host_vdisk){.target = "vda",
				 .cache = "none",
				 .source = "/dev/drbd7",
				 .format = "raw",
				 .writable = true};
}

/* A host with a unit on DRBD alone, which needs nothing of vmtwin's mirror; all runs and is in
 * step. */
static int well_drbd(void **state)
{
	well(state);
	on_drbd("");
	hostconf.watchdog[0] = '\0';
	host.cluster.vmtwind = TRISTATE_NO;
	host.system.boot[HOST_S_VMTWIND] = HOST_BOOT_ABSENT;
	host.system.fuse_error = ENOENT;
	host.system.uring_error = EPERM;
	host.system.selinux = TRISTATE_YES;
	host.disk[0] = (struct host_disk){.progress = HOST_NOT_STARTED};
	host.own.unit[0].has_data = other.unit[0].has_data = false;
	host.own.unit[0].has_disk = other.unit[0].has_disk = true;
	host.own.unit[0].disk_bytes = other.unit[0].disk_bytes = 10ull << 30;
	text(host.own.unit[0].definition, "01234567");
	text(other.unit[0].definition, "01234567");
	versions("8.4.11");
	host.drbd = (struct host_drbd){.progress = HOST_FINISHED,
				       .agent = TRISTATE_YES,
				       .uname = "host1",
				       .resources = 1};
	host.drbd.scripts[CONFIG_DRBD_8_4] = host.drbd.scripts[CONFIG_DRBD_9] = TRISTATE_YES;
	host.system.boot[HOST_S_DRBD] = HOST_BOOT_OFF;
	*volume = (struct host_volume){.progress = HOST_FINISHED,
				       .boot = TRISTATE_NO,
				       .bytes = 10ull << 30,
				       .meta = HOST_META_8};
	file_for(CONFIG_DRBD_8_4);
	*resource = (struct host_resource){.name = "vm1",
					   .has_minor = true,
					   .minor = 7,
					   .suspended = "no",
					   .disk = "UpToDate",
					   .connection = "Connected",
					   .replication = "Established",
					   .peer_disk = "UpToDate"};
	drbd_disk(&host.vms.domain[0].disk[0]);
	return 0;
}

static void test_well(void **state)
{
	static const char *const said[] =
	    {"drbd-utils 9.22.0, with the agent ocf:linbit:drbd",
	     "DRBD's module = 8.4.11",
	     "versions are the same on host2",
	     "/etc/drbd.d/vm1.res matches the units' files, for DRBD's module 8.4",
	     "drbd_disk of unit vm1 = /dev/vg0/vm1: 10240 MiB",
	     "drbd_disk of unit vm1: the same size on host2",
	     "DRBD of unit vm1: Connected, UpToDate on both hosts",
	     "port 7790 of unit vm1: its data link is up",
	     "/etc/vmtwin/domains/vm1.xml: the same on host2",
	     "disk vda of domain vm1: cache='none', on /dev/drbd7",
	     "unit file of vm1: the same on host2"};
	static const char *const not_said[] = {"FUSE", "io_uring", "vmtwind", "store of",
					       "watchdog"};
	(void)state;
	judge();
	show();
	assert_int_equal(found.errors + found.warnings, 0);
	for (size_t i = 0; i < sizeof said / sizeof said[0]; i++)
		if (!has_ok(said[i]))
			fail_msg("no '%s'", said[i]);
	for (unsigned i = 0; i < found.count; i++)
		for (size_t k = 0; k < sizeof not_said / sizeof not_said[0]; k++)
			assert_null(strstr(found.list[i].text, not_said[k]));
	host.drbd.resources = 0;
	assert_true(has_ok("DRBD of unit vm1 is not running on this host"));
	assert_int_equal(found.errors + found.warnings, 0);
	/* and nothing of it where no unit is on it */
	well(state);
	host.drbd.progress = host.volume[0].progress = HOST_FINISHED;
	judge();
	for (unsigned i = 0; i < found.count; i++)
		assert_null(strstr(found.list[i].text, "DRBD"));
}

/* Beside a mirrored unit what that one needs is asked for. */
static void test_mixed(void **)
{
	struct vt_fail fail = {.code = 0};
	assert_int_equal(vt_unitconf_parse(&unit[1], "vm2",
					   "directory = /var/lib/libvirt/images/vm2\nhosts = host1 "
					   "host2\nport = 7791\n",
					   "f", &fail),
			 0);
	units = 2;
	host.vms.domain[1].source = HOST_S_LIBVIRT;
	host.system.uring_error = 0;
	host.system.selinux = TRISTATE_NO;
	host.system.boot[HOST_S_VMTWIND] = HOST_BOOT_ON;
	host.cluster.vmtwind = TRISTATE_YES;
	only(FINDING_ERROR, "FUSE: /dev/fuse can't be opened");
	host.system.fuse_error = 0;
	judge();
	assert_int_equal(found.errors + found.warnings, 0);
}

static void test_host(void **state)
{
	host.own.version[HOST_DRBD_UTILS][0] = other.version[HOST_DRBD_UTILS][0] = '\0';
	only(FINDING_ERROR, "`apt-get install drbd-utils`");
	well_drbd(state);
	host.drbd.agent = TRISTATE_NO;
	only(FINDING_ERROR, "their agent ocf:linbit:drbd is not in");
	well_drbd(state);
	host.system.boot[HOST_S_DRBD] = HOST_BOOT_ON;
	only(FINDING_WARNING,
	     "service drbd is started at boot, but Pacemaker starts DRBD; `systemctl "
	     "disable drbd.service`");
	well_drbd(state);
	volume->boot = TRISTATE_YES;
	only(FINDING_WARNING, "service drbd@vm1 is started at boot");
	well_drbd(state);
	text(host.drbd.uname, "host1.example.org");
	text(volume->refused, "vm1 is not of this host");
	only(FINDING_ERROR,
	     "`uname -n` = host1.example.org, but the cluster calls this host host1");
	well_drbd(state);
	host.drbd.progress = HOST_TIMED_OUT;
	only(FINDING_ERROR, "its programs or its module do not answer in time");
	well_drbd(state);
	volume->progress = HOST_TIMED_OUT;
	only(FINDING_ERROR, "its files and volume could not be checked in time");
	well_drbd(state);
	model = NULL;
	model_error = "b.conf:3: ring0 contradicts a.conf:3";
	only(FINDING_ERROR, "can't be used together: b.conf:3: ring0 contradicts");
}

static void test_module(void **state)
{
	versions("none");
	only(FINDING_ERROR, "DRBD's module: the running kernel does not have it");
	text(volume->refused, "as for another module");
	only(FINDING_ERROR, "DRBD's module: the running kernel does not have it");
	well_drbd(state);
	versions("8.3.16");
	only(FINDING_ERROR, "DRBD's module = 8.3.16, at least 8.4 is needed");
	well_drbd(state);
	versions("9.1.7");
	file_for(CONFIG_DRBD_9);
	volume->meta = HOST_META_9;
	assert_true(has_ok("for DRBD's module 9"));
	assert_int_equal(found.errors + found.warnings, 0);
	text(other.version[HOST_DRBD], "8.4.11");
	only(FINDING_WARNING, "version of DRBD's module: 9.1.7 here, 8.4.11 on host2");
	well_drbd(state);
	versions("");
	judge();
	assert_int_equal(found.errors + found.warnings, 0);
}

/* With several rings 9 is meant; 8.4 with its own file works, on one of them. */
static void test_rings(void **)
{
	on_drbd("ring1 = 10.1.0.1 10.1.0.2\n");
	file_for(CONFIG_DRBD_8_4);
	only(FINDING_WARNING,
	     "DRBD's module = 8.4.11 supports one address per host: if ring0 fails, "
	     "the units on it are not replicated, although there are 2 rings");
	versions("9.1.7");
	file_for(CONFIG_DRBD_BY_RINGS);
	volume->meta = HOST_META_9;
	judge();
	assert_int_equal(found.errors + found.warnings, 0);
}

static void test_file(void **state)
{
	volume->res_error = ENOENT;
	volume->res[0] = '\0';
	only(FINDING_ERROR,
	     "/etc/drbd.d/vm1.res: No such file or directory; `vmtwin-config generate "
	     "drbd --drbd 8.4 vm1 >/etc/drbd.d/vm1.res`");
	versions("9.1.7");
	only(FINDING_ERROR, "`vmtwin-config generate drbd --drbd 9 vm1 >/etc/drbd.d/vm1.res`");
	well_drbd(state);
	text(volume->res, "deadbeef");
	only(FINDING_ERROR,
	     "/etc/drbd.d/vm1.res does not match the units' files, neither for module "
	     "8.4 nor for 9");
	well_drbd(state);
	file_for(CONFIG_DRBD_9);
	only(FINDING_ERROR,
	     "/etc/drbd.d/vm1.res is for DRBD's module 9, but the module here is 8.4.11, "
	     "which refuses it; `vmtwin-config generate drbd --drbd 8.4 vm1");
	well_drbd(state);
	text(volume->refused, "a.res:2: conflicting use of device-minor 7");
	only(FINDING_ERROR,
	     "drbdadm refuses it, or a file beside it: a.res:2: conflicting use of device-minor 7");
	well_drbd(state);
	host.drbd.scripts[CONFIG_DRBD_9] = TRISTATE_NO;
	judge();
	assert_int_equal(found.errors + found.warnings, 0);
	host.drbd.scripts[CONFIG_DRBD_8_4] = TRISTATE_NO;
	only(FINDING_ERROR, "its handlers /usr/lib/drbd/crm-fence-peer.sh and "
			    "/usr/lib/drbd/crm-unfence-peer.sh are not both there");
	well_drbd(state);
	model_here.site.rings = 0;
	only(FINDING_ERROR, "no unit file has ring0");
}

static void test_volume(void **state)
{
	volume->disk_error = ENOENT;
	only(FINDING_ERROR,
	     "drbd_disk of unit vm1 = /dev/vg0/vm1: No such file or directory; create it");
	volume->disk_error = ENOTBLK;
	only(FINDING_ERROR, "drbd_disk of unit vm1 = /dev/vg0/vm1 is not a block device");
	well_drbd(state);
	text(volume->used, "mounted at /srv");
	only(FINDING_ERROR,
	     "drbd_disk of unit vm1 = /dev/vg0/vm1 is mounted at /srv: DRBD must be its only user");
	well_drbd(state);
	volume->meta = HOST_META_NONE; /* it runs: it has some elsewhere, or they can't be read */
	judge();
	assert_int_equal(found.errors, 0);
	host.drbd.resources = 0;
	only(FINDING_ERROR, "has no metadata of DRBD at its end; `drbdadm create-md vm1`");
	volume->meta = HOST_META_9;
	only(FINDING_ERROR, "has metadata of DRBD 9, but the module here is 8.4.11");
	volume->meta = HOST_META_UNKNOWN;
	judge();
	assert_int_equal(found.errors, 0);
	well_drbd(state);
	other.unit[0].disk_bytes -= 4096;
	only(FINDING_WARNING,
	     "drbd_disk of unit vm1 has 10737418240 bytes here and 10737414144 on host2");
	other.unit[0].has_disk = false;
	judge();
	assert_int_equal(found.warnings, 0);
	well_drbd(state);
	host.drbd.resource[1] = (struct host_resource){.name = "mail",
						       .has_minor = true,
						       .minor = 7,
						       .connection = "StandAlone"};
	host.drbd.resources = 2;
	only(FINDING_ERROR, "drbd_device of unit vm1 = /dev/drbd7 is used by DRBD's resource mail, "
			    "which is running");
	host.drbd.resource[1].minor = 8;
	judge();
	assert_int_equal(found.errors, 0);
}

static void test_state(void **state)
{
	static const struct {
		const char *connection, *replication, *disk, *peer_disk;
		enum finding_severity severity;
		const char *words;
	} cases[] = {
	    {"StandAlone", "Off", "UpToDate", "DUnknown", FINDING_ERROR,
	     "StandAlone: it no longer connects, as after a split"},
	    {"StandAlone", "Off", "UpToDate", "DUnknown", FINDING_ERROR,
	     "`drbdadm connect --discard-my-data vm1`"},
	    {"WFConnection", "Off", "UpToDate", "Outdated", FINDING_WARNING,
	     "WFConnection: the other host can't be reached"},
	    {"Connecting", "Off", "UpToDate", "DUnknown", FINDING_WARNING,
	     "Connecting: the other host can't be reached"},
	    {"Connected", "SyncTarget", "Inconsistent", "UpToDate", FINDING_WARNING,
	     "SyncTarget, Inconsistent here and UpToDate on the other host"},
	    {"Connected", "Established", "Inconsistent", "Inconsistent", FINDING_WARNING,
	     "`drbdadm primary --force vm1`"},
	    {"Connected", "Established", "UpToDate", "Diskless", FINDING_WARNING,
	     "UpToDate here and Diskless on the other host: one copy can't take over"},
	    {"Connected", "Established", "Diskless", "UpToDate", FINDING_ERROR,
	     "Diskless: it continues without /dev/vg0/vm1"},
	    {"Connected", "Established", "Failed", "UpToDate", FINDING_ERROR,
	     "`drbdadm attach vm1`"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		well_drbd(state);
		text(resource->connection, cases[i].connection);
		text(resource->replication, cases[i].replication);
		text(resource->disk, cases[i].disk);
		text(resource->peer_disk, cases[i].peer_disk);
		only(cases[i].severity, cases[i].words);
	}
	well_drbd(state);
	text(resource->replication, "VerifyS");
	judge();
	assert_int_equal(found.errors + found.warnings, 0);
	text(resource->suspended, "fencing");
	only(FINDING_ERROR, "its I/O is suspended (fencing), until the other host is fenced");
}

static void test_domain(void **state)
{
	struct host_domain *dom = &host.vms.domain[0];
	text(dom->disk[0].cache, "writeback");
	only(FINDING_ERROR,
	     "cache='writeback': data that is only in this host's memory is missing on the other "
	     "host; set cache='none' (`virsh edit " VM_UUID
	     "`, and in /etc/vmtwin/domains/vm1.xml)");
	drbd_disk(&dom->disk[0]);
	text(dom->disk[0].format, "qcow2");
	only(FINDING_ERROR, "disk vda of domain vm1 is /dev/drbd7 with type='block qcow2'");
	drbd_disk(&dom->disk[0]);
	dom->disk[0].file = true;
	only(FINDING_ERROR, "type='file raw'");
	drbd_disk(&dom->disk[0]);
	dom->disk[0].format[0] = '\0';
	drbd_disk(&dom->disk[1]);
	text(dom->disk[1].source, "/dev/vg0/vm1");
	dom->disks = 2;
	only(FINDING_WARNING, "/dev/vg0/vm1 is not on DRBD: after a failover it is missing");
	dom->disks = 0;
	only(FINDING_ERROR, "domain vm1 has no disk on /dev/drbd7");
	well_drbd(state);
	volume->definition_error = ENOENT;
	dom->source = HOST_S_NONE;
	only(FINDING_ERROR,
	     "/etc/vmtwin/domains/vm1.xml, the definition of unit vm1's domain: No such "
	     "file or directory: the VM can't start here");
	well_drbd(state);
	text(other.unit[0].definition, "76543210");
	only(FINDING_ERROR, "/etc/vmtwin/domains/vm1.xml is not the same on host2");
	other.unit[0].definition[0] = '\0';
	only(FINDING_ERROR, "/etc/vmtwin/domains/vm1.xml is not there on host2");
	well_drbd(state);
	text(other.unit[0].digest, "directory:01234567 drbd_disk:1");
	only(FINDING_ERROR, "unit file of vm1: not the same on host2, in hosts, port, drbd_disk;");
}

/* ---- what is read ---------------------------------------------------------------------------- */

static void test_status_9(void **)
{
	static struct host_drbd d;
	host_status_parse(
	    &d, "mail node-id:1 role:Secondary suspended:no\n"
		"    force-io-failures:no\n"
		"  volume:0 minor:1 disk:UpToDate backing_dev:/dev/vg0/mail quorum:yes blocked:no\n"
		"  host1 local:ipv4:10.0.0.2:7791 peer:ipv4:10.0.0.1:7791 node-id:0\n"
		"      connection:Connected role:Primary tls:no congested:no ap-in-flight:0\n"
		"      rs-in-flight:0\n"
		"    volume:0 replication:Established peer-disk:UpToDate resync-suspended:no\n"
		"\n"
		"vm1 node-id:1 role:Primary suspended:fencing\n"
		"  volume:0 minor:7 disk:Inconsistent quorum:yes blocked:upper\n"
		"  host1 node-id:0 connection:StandAlone role:Unknown congested:no\n"
		"    volume:0 replication:Off peer-disk:DUnknown resync-suspended:no\n");
	assert_int_equal(d.resources, 2);
	assert_string_equal(d.resource[0].name, "mail");
	assert_true(d.resource[0].has_minor && d.resource[0].minor == 1);
	assert_string_equal(d.resource[0].suspended, "no");
	assert_string_equal(d.resource[0].disk, "UpToDate");
	assert_string_equal(d.resource[0].connection, "Connected");
	assert_string_equal(d.resource[0].replication, "Established");
	assert_string_equal(d.resource[0].peer_disk, "UpToDate");
	assert_int_equal(d.resource[1].minor, 7);
	assert_string_equal(d.resource[1].suspended, "fencing");
	assert_string_equal(d.resource[1].disk, "Inconsistent");
	assert_string_equal(d.resource[1].connection, "StandAlone");
	assert_string_equal(d.resource[1].replication, "Off");
	assert_string_equal(d.resource[1].peer_disk, "DUnknown");
}

static void test_status_8(void **)
{
	static struct host_drbd d;
	host_status_parse(&d,
			  "vm1 role:Secondary suspended:no\n"
			  "    write-ordering:drain\n"
			  "  volume:0 minor:7 disk:UpToDate\n"
			  "      size:10616472 read:134465 written:144800 al-writes:18 "
			  "bm-writes:0\n"
			  "  peer connection:Connected role:Primary congested:no\n"
			  "    volume:0 replication:SyncSource peer-disk:Inconsistent done:43.12\n"
			  "        resync-suspended:no\n");
	assert_int_equal(d.resources, 1);
	assert_string_equal(d.resource[0].disk, "UpToDate");
	assert_string_equal(d.resource[0].connection, "Connected");
	assert_string_equal(d.resource[0].replication, "SyncSource");
	assert_string_equal(d.resource[0].peer_disk, "Inconsistent");
	/* as older releases name the peer's disk */
	host_status_parse(&d, "vm1 role:Primary\n  disk:UpToDate\n  host2 role:Secondary\n    "
			      "disk:Outdated\n");
	assert_int_equal(d.resources, 1);
	assert_string_equal(d.resource[0].disk, "UpToDate");
	assert_string_equal(d.resource[0].peer_disk, "Outdated");
	assert_string_equal(d.resource[0].connection, "");
	host_status_parse(&d, "vm1 role:Primary\n  volume:0 minor:123456789 disk:UpToDate\n");
	assert_false(d.resource[0].has_minor);
	host_status_parse(&d, "# No currently configured DRBD found.\n");
	assert_int_equal(d.resources, 0);
	host_status_parse(&d, "  disk:UpToDate\n");
	assert_int_equal(d.resources, 0);
}

static void test_status_full(void **)
{
	static struct host_drbd d;
	static char many[8192];
	size_t len = 0;
	for (int i = 0; i < HOST_RESOURCES_MAX; i++)
		len += (size_t)snprintf(many + len, sizeof many - len,
					"r%d role:Primary\n  disk:UpToDate\n", i);
	host_status_parse(&d, many);
	assert_true(d.resources == HOST_RESOURCES_MAX && !d.more_resources);
	snprintf(many + len, sizeof many - len, "more role:Primary\n  disk:Failed\n");
	host_status_parse(&d, many);
	assert_true(d.resources == HOST_RESOURCES_MAX && d.more_resources);
	assert_string_equal(d.resource[HOST_RESOURCES_MAX - 1].disk, "UpToDate");
}

static void test_versions(void **)
{
	char version[HOST_VERSION_MAX], said[32];
	host_version_of("version: 8.4.11 (api:1/proto:86-101)\nsrcversion: ABCDEF\n\n 0: "
			"cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----\n",
			version);
	assert_string_equal(version, "8.4.11");
	host_version_of("version: 9.1.7 (api:2/proto:110-121)\nGIT-hash: "
			"bfd2450739e3e27cfd0a2eece2cde3d94ad993ae build by root@host1\n",
			version);
	assert_string_equal(version, "9.1.7");
	host_first_drbdadm_error("modinfo: ERROR: Module drbd not found.\na.res:2: conflicting use "
				 "of "
				 "device-minor 0\nmore\n",
				 said, sizeof said);
	assert_string_equal(said, "a.res:2: conflicting use of dev");
	host_first_drbdadm_error("modinfo: ERROR: Module drbd not found.\n", said, sizeof said);
	assert_string_equal(said, "");
}

static void test_disks(void **)
{
	static uint8_t block[HOST_META_BYTES];
	static const uint8_t magic[] = {0x83, 0x74, 0x02, 0x6b};
	assert_int_equal(host_meta_of(block), HOST_META_NONE);
	memcpy(block + 60, magic, sizeof magic);
	assert_int_equal(host_meta_of(block), HOST_META_8);
	block[63] = 0x6c; /* in use when the power went */
	assert_int_equal(host_meta_of(block), HOST_META_8);
	block[63] = 0x6d;
	assert_int_equal(host_meta_of(block), HOST_META_9);
	block[63] = 0x67; /* 8.0's and older */
	assert_int_equal(host_meta_of(block), HOST_META_NONE);
	assert_true(host_is_swap("Filename\tType\n/dev/dm-1 partition\t1\n", "/dev/dm-1"));
	assert_false(host_is_swap("Filename\tType\n/dev/dm-11 partition\t1\n", "/dev/dm-1"));
	assert_false(host_is_swap("Filename\tType\n", ""));
}

static void test_facts(void **)
{
	struct vt_fail fail = {.code = 0};
	static struct host_facts f;
	static const struct {
		const char *text, *words;
	} cases[] = {{"disk.vm1 = 1\ndisk.vm1 = 1\n", "given twice: 'disk.vm1'"},
		     {"disk.vm1 = -1\n", "must be a whole number: 'disk.vm1'"},
		     {"disk.../x = 1\n", "not a valid unit name"},
		     {"definition.vm1 = 0123456789abcdef\n",
		      "the value is too long: 'definition.vm1'"},
		     {"definition.vm1 = 1\ndefinition.vm1 = 1\n", "given twice"}};
	assert_int_equal(host_facts_parse(&f,
					  "facts = 1\nhost = a\nversion.drbd = "
					  "none\nversion.drbd-utils = 9.22.0\ndisk.vm1 = 4096\n"
					  "definition.vm1 = 01234567\n",
					  "f", &fail),
			 0);
	assert_string_equal(f.version[HOST_DRBD], "none");
	assert_string_equal(f.version[HOST_DRBD_UTILS], "9.22.0");
	assert_true(f.unit[0].has_disk && f.unit[0].disk_bytes == 4096 && !f.unit[0].has_data);
	assert_string_equal(f.unit[0].definition, "01234567");
	char *printed = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&printed, &size);
	assert_int_equal(host_facts_print(&f, out), 0);
	fclose(out);
	assert_non_null(strstr(printed, "version.drbd-utils = 9.22.0\nversion.drbd = none\n"));
	assert_non_null(strstr(printed, "disk.vm1 = 4096\ndefinition.vm1 = 01234567\n"));
	free(printed);
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		char told[256];
		snprintf(told, sizeof told, "facts = 1\nhost = a\n%s", cases[i].text);
		assert_int_equal(host_facts_parse(&f, told, "f", &fail), -EINVAL);
		if (!strstr(fail.text, cases[i].words))
			fail_msg("'%s', not '%s'", fail.text, cases[i].words);
	}
}

#define DRBD(f) cmocka_unit_test_setup(f, well_drbd)

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    DRBD(test_well),
	    DRBD(test_mixed),
	    DRBD(test_host),
	    DRBD(test_module),
	    DRBD(test_rings),
	    DRBD(test_file),
	    DRBD(test_volume),
	    DRBD(test_state),
	    DRBD(test_domain),
	    cmocka_unit_test(test_status_9),
	    cmocka_unit_test(test_status_8),
	    cmocka_unit_test(test_status_full),
	    cmocka_unit_test(test_versions),
	    cmocka_unit_test(test_disks),
	    cmocka_unit_test(test_facts),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
