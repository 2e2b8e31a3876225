// SPDX-License-Identifier: GPL-2.0-or-later
/* Readiness of a host: from a definition and real files to the verdict and its command. */
#include "tests/unit/crm-config/site/host/healthy_host.h"

#include <sched.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "base/text/xml.h"
#include "tests/unit/scratch.h"

#define CACHED(target, file, mode, more)                                                          \
	"<disk type='file'><driver type='qcow2' cache='" mode "'/><source file='" file "'/>" more \
	"<target dev='" target "'/></disk>"
#define DISK(file, more) CACHED("vda", file, "none", more)
#define SHARE(dir, more) "<filesystem type='mount'><source dir='" dir "'/>" more "</filesystem>"
#define NVDIMM(file) "<memory model='nvdimm'><source><path>" file "</path></source></memory>"
#define BELOW(file) \
	"<backingStore type='file'><format type='qcow2'/><source file='" file "'/></backingStore>"

static struct host_domain *const d = &host.vms.domain[0];
static struct vt_ready ready, start;

static int make_files(void **)
{
	scratch_make("mkdir -p vm1 store/data; "
		     "$c out 1M; $c store/data/out 1M; $c store/data/a 1M; "
		     "$c -b @/out -F qcow2 store/data/on-out; $c -o data_file=@/raw "
		     "store/data/split 1M");
	return 0;
}

static void look(const char *devices, bool live)
{
	char xml[4200];
	struct vt_fail fail;
	snprintf(xml, sizeof xml,
		 "<domain><uuid>" VM_UUID
		 "</uuid><memory unit='G'>4</memory><devices>%s</devices></domain>",
		 expand(devices));
	if (!live)
		assert_int_equal(host_domain_parse(d, xml, &fail), 0);
	else
		host_domain_add_live(d, xml);
	DEF_AUTO struct def_vm def = def_read(xml);
	host_inspect_disks(&unit[0], NULL, &def, live, d);
}

/* live NULL: the VM does not run here. */
static void define(const char *devices, const char *live)
{
	text(unit[0].directory, expand("@/vm1"));
	text(unit[0].store, expand("@/store"));
	*d = (struct host_domain){.source = HOST_S_FILE, .running = live != NULL};
	look(devices, false);
	if (live)
		look(live, true);
	host_inspect_needs(&unit[0], d);
}

static void expect(enum vt_ready_state state, enum vt_ready_cause cause, const char *words,
		   const char *command)
{
	const struct config_facts f = {.unit = unit};
	const struct host_peer nobody = {.facts = NULL};
	const struct host_audit j = {.f = &f,
				     .host = &host,
				     .peer = &nobody,
				     .out = &found,
				     .ready = &ready,
				     .start = &start};
	start = ready = (struct vt_ready){.state = VT_READY_YES};
	found.count = found.errors = 0;
	host_check_domain(&j, 0, d);
	if (ready.state != state || !strstr(ready.text, expand(words)))
		fail_msg("%s: %s", vt_ready_word(ready.state), ready.text);
	if (command)
		assert_string_equal(ready.command, expand(command));
	assert_true(state == VT_READY_YES || ready.cause == cause);
}

static void expect_ready(void)
{
	expect(VT_READY_YES, VT_READY_HOST, "", "");
}

static void data_outside_and_what_brings_it_in(void **)
{
	define(DISK("@/vm1/a", ""), DISK("@/vm1/a", ""));
	expect_ready();
	define(DISK("@/vm1/a", ""), DISK("@/out", BELOW("@/vm1/a")));
	expect(VT_READY_NO, VT_READY_DATA, "disk vda of domain vm1 is not mirrored: @/out",
	       "vmtwin import-disk vm1 vda");
	define(DISK("@/out", ""), DISK("@/out", ""));
	expect(VT_READY_NO, VT_READY_DATA, "is not mirrored", "vmtwin import-disk vm1 vda");
	define(DISK("@/vm1/on-out", ""), DISK("@/vm1/on-out", ""));
	expect(VT_READY_NO, VT_READY_DATA, "backing file of disk vda",
	       "virsh blockpull " VM_UUID " vda --wait");
	define(DISK("@/vm1/split", ""), DISK("@/vm1/split", ""));
	expect(VT_READY_NO, VT_READY_DATA,
	       "data file of disk vda of domain vm1 is not mirrored: @/raw",
	       "virsh blockcopy " VM_UUID
	       " vda --dest @/vm1/split-2 --format qcow2 --transient-job --wait "
	       "--pivot");
}

static void the_running_vm_has_more_than_its_definition(void **)
{
	define("", DISK("@/vm1/a", ""));
	expect(VT_READY_DOUBT, VT_READY_DATA, "would come back without it",
	       "vmtwin import-disk vm1 vda");
	define(DISK("@/vm1/gone", ""), DISK("@/vm1/gone", ""));
	expect(VT_READY_NO, VT_READY_DATA, "do not stop the VM",
	       "virsh blockcopy " VM_UUID
	       " vda --dest @/vm1/gone --format qcow2 --transient-job --wait "
	       "--pivot");
	define(DISK("@/vm1/a", ""), NULL);
	text(d->disk[0].cache, "unsafe");
	expect(VT_READY_NO, VT_READY_PLACE, "ignores the guest's flushes", "");
}

static void disks_are_matched_by_their_images(void **)
{
	define(DISK("@/vm1/out", ""), DISK("@/vm1/a", ""));
	expect(VT_READY_NO, VT_READY_DATA, "runs on @/vm1/a, but its definition names another",
	       "vmtwin import-disk vm1 vda");
	define(CACHED("hda", "@/vm1/a", "none", ""), DISK("@/vm1/a", ""));
	expect_ready();
	define(CACHED("hda", "@/vm1/a", "none", "") DISK("@/vm1/a", ""), NULL);
	expect(VT_READY_NO, VT_READY_DATA, "disks hda and vda both have @/vm1/a", "");
	assert_int_equal(start.state, VT_READY_NO);
	define(CACHED("hda", "@/out", "none", "") DISK("@/vm1/on-out", ""), NULL);
	assert_non_null(strstr(d->doubled.text, "and hda writes to it"));
}

static void the_cache_of_the_running_vm_counts(void **)
{
	static const char unsafe[] = CACHED("vda", "@/vm1/a", "unsafe", "");
	define(unsafe, unsafe);
	expect(VT_READY_NO, VT_READY_PLACE, "(`virsh edit " VM_UUID "`), then restart", "");
	assert_int_equal(found.errors, 1);
	define(DISK("@/vm1/a", ""), unsafe);
	expect(VT_READY_NO, VT_READY_PLACE, "still runs with cache='unsafe'", "vmtwin restart vm1");
	define(CACHED("vda", "@/vm1/out", "writeback", ""), unsafe); /* a restart would give up a */
	expect(VT_READY_NO, VT_READY_DATA, "names another image", "vmtwin import-disk vm1 vda");
	define(DISK("@/vm1/a", ""), CACHED("vda", "@/vm1/a", "unsafe", "<readonly/>"));
	expect_ready();
	found.warnings = 0;
	define(DISK("@/vm1/a", ""), CACHED("vda", "@/vm1/a", "writeback", ""));
	expect_ready();
	assert_int_equal(found.warnings, 1);
}

static void no_restart_is_advised_that_loses_a_disk(void **)
{
	define(DISK("@/vm1/a", ""),
	       CACHED("vda", "@/vm1/a", "unsafe", "") CACHED("vdb", "@/vm1/out", "writeback", ""));
	expect(VT_READY_NO, VT_READY_PLACE, "before that, disk vdb", "vmtwin import-disk vm1 vdb");
}

static void other_data_of_the_running_vm_counts(void **)
{
	define("", SHARE("@", ""));
	expect(VT_READY_NO, VT_READY_DATA, "the running VM writes to @;", "");
	define(SHARE("@", "<readonly/>"), SHARE("@", ""));
	expect(VT_READY_NO, VT_READY_DATA, "the running VM writes to @;", "");
	define(NVDIMM("@/vm1/out"), NVDIMM("@/out"));
	expect(VT_READY_NO, VT_READY_DATA, "the running VM writes to @/out;", "");
	define("", "<tpm><backend type='passthrough'/></tpm>");
	expect(VT_READY_NO, VT_READY_DATA, "the running VM writes to /dev/tpm0;", "");
	define("", SHARE("@", "<readonly/>") NVDIMM("@/vm1/out"));
	expect_ready();
	host_domain_add_live(d, NULL);
	expect(VT_READY_DOUBT, VT_READY_HOST, "unknown which disks it runs with", "");
}

/* Whatever it has by that name is older, so it is never told to fetch the file. */
static void the_other_host_recommends_nothing_for_data(void **)
{
	define(DISK("@/out", ""), NULL);
	expect(VT_READY_NO, VT_READY_DATA, "is not mirrored", "");
	unsigned errors = found.errors;
	define(DISK("@/gone", ""), NULL);
	expect(VT_READY_NO, VT_READY_DATA, "is not mirrored", "");
	assert_int_equal(found.errors, errors + 1); /* vmtwin-config check fails */
	define(DISK("@/vm1/gone", ""), NULL);
	expect(VT_READY_NO, VT_READY_HOST, "@/vm1/gone is not in the unit's store on host1", "");
}

static void what_is_only_read_has_to_be_there(void **)
{
	define(DISK("@/out", "<readonly/>") "<disk device='cdrom'><source file='@/gone'/><target "
					    "dev='hda'/></disk>"
					    "<filesystem><source dir='@'/><readonly/></filesystem>",
	       NULL);
	expect_ready();
	define(DISK("@/a;b", "<readonly/>"), NULL);
	expect(VT_READY_NO, VT_READY_HOST, "is not on host1",
	       "mkdir -p @/ && scp -p 'host2:@/a;b' @/");
	define(DISK("@/gone", "<shareable/>"), NULL);
	expect(VT_READY_NO, VT_READY_DATA, "is not mirrored", "");
	define("<filesystem><source dir='@'/></filesystem>", NULL);
	expect(VT_READY_NO, VT_READY_DATA, "shared directory of domain vm1 is not mirrored", "");
}

static void memory_for_all_that_would_come(void **)
{
	struct host_memory *m = &host.vms.memory;
	define(DISK("@/vm1/a", ""), NULL);
	*m = (struct host_memory){.total = 16 << 20,
				  .available = 6 << 20,
				  .pages = {{.size = 2048, .count = 10, .free = 20480}}};
	host_memory_add(m, d);
	expect_ready();
	host_memory_add(m, d);
	expect(VT_READY_DOUBT, VT_READY_HOST, "would come to host1 have 8192 MiB", "");
	m->total = 3 << 20;
	expect(VT_READY_NO, VT_READY_HOST, "it has 4096 MiB, and host1 only 3072 MiB", "");
	d->page_kib = DEF_PAGE_DEFAULT;
	host_memory_add(m, d);
	expect(VT_READY_NO, VT_READY_HOST, "huge pages", "virsh allocpages 2048 2048");
	d->page_kib = 1 << 20;
	expect(VT_READY_NO, VT_READY_HOST, "huge pages", "");
	d->running = true;
	expect_ready();
}

static void the_machine_and_the_definition(void **)
{
	define(DISK("@/vm1/a", ""), NULL);
	d->unanswered = true;
	expect(VT_READY_DOUBT, VT_READY_HOST, "does not list", "");
	text(d->unfit, "no machine pc-q35-9.0");
	expect(VT_READY_NO, VT_READY_HOST, "can't start on host1: no machine pc-q35-9.0", "");
	text(d->refused, "only on host2");
	expect(VT_READY_NO, VT_READY_DATA, "only on host2", "");
	d->refused[0] = '\0';
	text(d->problem, "No such file");
	expect(VT_READY_NO, VT_READY_HOST, "vm1.xml can't be read", "");
}

static void a_verdict_travels_unchanged(void **)
{
	struct vt_ready there;
	struct vt_kv kv;
	ready = (struct vt_ready){.takeover_s = 12, .manual = true};
	vt_ready_note(&ready, VT_READY_NO, VT_READY_CLUSTER, "fence", "no fencing");
	vt_ready_note(&ready, VT_READY_NO, VT_READY_DATA, "rm\033", "a\nb");
	vt_ready_note(&ready, VT_READY_DOUBT, VT_READY_DATA, "", "less bad");
	vt_kv_init(&kv);
	vt_ready_put(&ready, &kv);
	vt_ready_take(&there, &kv, "");
	assert_true(vt_ready_same(&ready, &there) && there.dependent && !there.command[0]);
	assert_string_equal(there.text, "a b");

	ready = (struct vt_ready){.state = VT_READY_YES};
	vt_ready_note(&ready, VT_READY_DOUBT, VT_READY_UNTESTED, "", "a BMC");
	vt_kv_init(&kv);
	vt_ready_put(&ready, &kv);
	vt_ready_take(&there, &kv, "");
	assert_true(vt_ready_same(&ready, &there));
	assert_string_equal(vt_kv_get(&kv, "ready"), "yes"); /* all that 0.5.0 reads */
}

#define ODD "Bob's <b>PC & \"B\xc3\xbcro\""

/* Types the last command of the first finding. virsh shows its words; ssh is a second shell. */
static void shell_reads(const char *words)
{
	char script[2 * CONFIG_TEXT_MAX], read[512];
	*strrchr(found.list[0].text, '`') = '\0';
	snprintf(script, sizeof script,
		 "virsh() { printf '[%%s]' \"$@\"; [ $1 != net-define ] || cat; }; ssh() { shift; "
		 "eval \"$*\"; }; %s",
		 strrchr(found.list[0].text, '`') + 1);
	const char *const argv[] = {"/bin/sh", "-c", script, NULL};
	assert_int_equal(vt_run(argv, 60000, read, sizeof read), 0);
	assert_non_null(strstr(read, words));
}

static void a_shell_reads_names_back(void **)
{
	text(unit[0].domain, ODD);
	define("", NULL);
	text(d->unfit, "no such machine");
	expect(VT_READY_NO, VT_READY_HOST, "no such machine", "");
	shell_reads("[edit][" VM_UUID "]");
	text(d->uuid, "");
	expect(VT_READY_NO, VT_READY_HOST, "no such machine", "");
	shell_reads("[edit][" ODD "]");
	define("", NULL);
	host_need_add(d, DEF_NETWORK, "", ODD);
	d->need[0].here = TRISTATE_NO;
	expect(VT_READY_NO, VT_READY_HOST, "is not on", NULL);
	shell_reads("[net-dumpxml][" ODD "][net-start][" ODD "]");
}

/* As the kernel shows it: the boolean's value, and the one that it is about to get. */
static void selinux(const char *enforce, const char *fuse)
{
	char script[256];
	snprintf(script, sizeof script,
		 "mkdir -p /sys/fs/selinux/booleans && cd /sys/fs/selinux && printf %s >enforce && "
		 "printf '%s' >booleans/virt_use_fusefs",
		 enforce, fuse);
	assert_int_equal(system(script), 0); /* NOLINT(cert-env33-c) */
	define(DISK("@/vm1/a", ""), NULL);
}

static void selinux_must_allow_fuse(void **)
{
	if (geteuid() != 0 || unshare(CLONE_NEWNS) != 0 ||
	    mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 ||
	    mount("none", "/sys/fs", "tmpfs", 0, NULL) != 0)
		skip();
	selinux("1", "0 1");
	expect(VT_READY_NO, VT_READY_HOST, "does not let VMs use files on FUSE",
	       "setsebool -P virt_use_fusefs on");
	assert_int_equal(found.errors, 1); /* what protect refuses for */
	selinux("0", "0 0");
	expect_ready();
	selinux("1", "1 1");
	expect_ready();
	assert_int_equal(umount("/sys/fs"), 0);
}

static void disk_in_mode(enum vt_mode mode, const char *driver, const char *bus)
{
	char disk[512];
	snprintf(disk, sizeof disk,
		 "<disk type='file'><driver cache='none' %s/><source file='@/vm1/a'/>"
		 "<target dev='vda' bus='%s'/></disk>",
		 driver, bus);
	unit[0].mode = mode;
	define(disk, NULL);
	found.warnings = 0;
	expect_ready();
}

static bool is_unfit(const char *why)
{
	for (unsigned i = 0; i < found.count; i++)
		if (found.list[i].severity == FINDING_WARNING &&
		    strstr(found.list[i].text, "unfit for mode flush") &&
		    strstr(found.list[i].text, why))
			return true;
	return false;
}

static void disks_that_are_unfit_for_mode_flush(void **)
{
	disk_in_mode(VT_FLUSH, "type='qcow2'", "sata");
	assert_true(is_unfit("bus='sata'") && !is_unfit("raw"));
	disk_in_mode(VT_FLUSH, "type='raw' io='native'", "ide");
	assert_true(is_unfit("bus='ide'") && !is_unfit("raw"));
	disk_in_mode(VT_FLUSH, "type='raw'", "virtio");
	assert_true(is_unfit("set io='native'") && !is_unfit("FUA"));
	disk_in_mode(VT_FLUSH, "io='threads'", "scsi");
	assert_true(is_unfit("set io='native'"));
	disk_in_mode(VT_FLUSH, "type='raw' io='io_uring'", "virtio");
	assert_false(is_unfit(""));
	disk_in_mode(VT_SYNC, "type='raw'", "sata");
	assert_false(is_unfit(""));
}

static void what_keeps_a_running_vm_from_starting_again(void **)
{
	define(DISK("@/out", ""), DISK("@/out", ""));
	expect(VT_READY_NO, VT_READY_DATA, "is not mirrored", NULL);
	assert_int_equal(start.state, VT_READY_YES);
	host_need_add(d, DEF_BRIDGE, "", "br7")->here = TRISTATE_NO;
	expect(VT_READY_NO, VT_READY_DATA, "is not mirrored", NULL);
	assert_non_null(strstr(start.text, "br7"));
	text(d->only_copy.text, "do not stop");
	expect(VT_READY_NO, VT_READY_DATA, "do not stop", NULL);
	define(DISK("@/gone", ""), "");
	expect(VT_READY_NO, VT_READY_DATA, "is not mirrored", NULL);
	assert_int_equal(start.state, VT_READY_NO);
}

#define OTHER_UUID "0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a99"

static void advice_addresses_the_domain_that_is_meant(void **)
{
	define(DISK("@/vm1/a", ""), NULL);
	text(d->namesake, "vm1");
	text(d->namesake_uuid, OTHER_UUID);
	expect(VT_READY_NO, VT_READY_HOST, "another VM of that name",
	       "virsh domrename " OTHER_UUID " vm1-old");
	define(DISK("@/vm1/a", ""), NULL);
	text(d->libvirt_uuid, OTHER_UUID);
	d->autostart = TRISTATE_YES;
	expect_ready();
	assert_non_null(strstr(found.list[0].text, "virsh autostart " OTHER_UUID " --disable"));
}

static void no_command_is_advised_that_fails(void **)
{
	define("<interface type='bridge'><source bridge='VM Network'/></interface>", NULL);
	expect(VT_READY_NO, VT_READY_HOST, "virsh edit " VM_UUID, "");
	d->job =
	    (struct vt_job){VT_JOB_RESTORE, VT_RESTORE_REPLACING, .command = "vmtwin restore vm1"};
	expect(VT_READY_NO, VT_READY_DATA, "was interrupted", "vmtwin restore vm1");
	d->job.runs = true;
	expect(VT_READY_NO, VT_READY_DATA, "is under way", "");
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    CASE(data_outside_and_what_brings_it_in),
	    CASE(no_command_is_advised_that_fails),
	    CASE(advice_addresses_the_domain_that_is_meant),
	    CASE(what_keeps_a_running_vm_from_starting_again),
	    CASE(the_other_host_recommends_nothing_for_data),
	    CASE(what_is_only_read_has_to_be_there),
	    CASE(memory_for_all_that_would_come),
	    CASE(the_machine_and_the_definition),
	    CASE(a_verdict_travels_unchanged),
	    CASE(a_shell_reads_names_back),
	    CASE(the_running_vm_has_more_than_its_definition),
	    CASE(disks_are_matched_by_their_images),
	    CASE(the_cache_of_the_running_vm_counts),
	    CASE(no_restart_is_advised_that_loses_a_disk),
	    CASE(other_data_of_the_running_vm_counts),
	    CASE(selinux_must_allow_fuse),
	    CASE(disks_that_are_unfit_for_mode_flush),
	};
	return cmocka_run_group_tests(tests, make_files, scratch_remove);
}
