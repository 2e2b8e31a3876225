// SPDX-License-Identifier: GPL-2.0-or-later
/* The files of a backup in @/at, whose VM was in @/vm1 and still is. */
#include "tests/unit/scratch.h"

#include <unistd.h>

#include "vm/files/file.h"
#include "vm/disks/saved.h"
#include "commands/backups/restore/prepare.h"

#define UUID "11111111-2222-4333-8444-555555555555"
#define DOMAIN                                                                                 \
	"<domain><name>vm1</name><uuid>" UUID "</uuid><genid>" UUID "</genid>"                 \
	"<os><nvram>@/vars.fd</nvram></os><devices>"                                           \
	"<disk><driver type='qcow2'/><source file='@/vm1/sub/top'/><target dev='vda'/></disk>" \
	"<disk><driver type='raw'/><source file='@/vm1/raw'/><target dev='vdb'/></disk>"       \
	"<interface><mac address='52:54:00:00:00:01'/></interface></devices></domain>"

static struct vt_fail why;

static bool holds(const char *script)
{
	char all[2048];
	snprintf(all, sizeof all, "set -e; cd @/at; %s", script);
	return system(expand(all)) == 0; /* NOLINT(cert-env33-c) */
}

/* change: a script that is run on a fresh backup. */
static int prepare(const char *change, const char *copy, const char *domain)
{
	char at[64], directory[64];
	assert_true(holds("cd ..; rm -r at; cp -a vm1 at; cd at"));
	assert_true(holds(change));
	snprintf(at, sizeof at, "%s/at", top);
	snprintf(directory, sizeof directory, "%s/%s", top, copy ? copy : "vm1");
	struct restore_files files = {.at = at,
				      .directory = directory,
				      .new_vm = copy,
				      .uuid = UUID,
				      .qemu_major = 10,
				      .copy = copy};
	snprintf(files.domain, sizeof files.domain, "%s", domain);
	return restore_prepare(&files, &why);
}

static void refused(const char *change, const char *copy, const char *text)
{
	assert_true(prepare(change, copy, "vm1") < 0);
	if (!strstr(why.text, text))
		fail_msg("%s", why.text);
}

static int make(void **)
{
	scratch_make("umask 022; mkdir -p at vm1/sub vm1/spare vm1/snapshots; cd vm1; $c base 1M;"
		     "$c -F qcow2 -b @/vm1/base sub/top; cp sub/top raw; echo old >spare/vars.fd;"
		     "echo live >@/vars.fd; echo \"" DOMAIN "\" >vm1.xml;"
		     "echo \"<domainsnapshot><name>s</name>$(cat vm1.xml)</domainsnapshot>"
		     "<!-- Saved by vmtwin on host1 (0).\" >snapshots/s.xml");
	return 0;
}

static void in_place_keeps_the_identity(void **)
{
	struct vm_saved saved;
	struct vt_fail doubt;
	assert_int_equal(prepare("mkdir tpm unused; ln -s host1 tpm/.copy", NULL, "vm1"), 0);
	assert_true(holds("cmp sub/top ../vm1/sub/top; grep -q '<uuid>" UUID "' vm1.xml;"
			  "grep -q 52:54:00:00:00:01 vm1.xml; test -e checkpoints/current;"
			  "test ! -L tpm/.copy; test ! -e unused"));
	assert_false(holds("grep -q '<genid>1' vm1.xml || grep -q Saved snapshots/s.xml"));
	char *text = vm_read_file(expand("@/at/vm1.xml"), &doubt, &why);
	vm_saved_parse(text, &saved);
	assert_true(saved.intact && saved.off && !vt_host_name_ok(saved.host, strlen(saved.host)));
	vm_saved_free(&saved);
	free(text);
}

static void a_renamed_vm_is_known_by_its_uuid(void **)
{
	assert_int_equal(prepare(":", NULL, "erp"), 0);
	assert_true(
	    holds("test ! -e vm1.xml; grep -q '<name>erp<' snapshots/s.xml; grep -q '<uuid>" UUID
		  "' erp.xml; grep -q 52:54:00:00:00:01 erp.xml"));
	assert_true(prepare("sed -i s/2222/9999/ vm1.xml", NULL, "erp") < 0);
	assert_non_null(strstr(why.text, "another UUID"));
	refused("sed -i s/2222/9999/ vm1.xml", NULL, "another UUID");
}

static void a_copy_shares_nothing(void **)
{
	assert_int_equal(prepare(":", "copy", "unknown"), 0);
	assert_false(holds("grep -E '@/vm1|@/vars|<name>vm1|<uuid>" UUID
			   "|00:00:01' copy.xml snapshots/s.xml"));
	assert_true(
	    holds("test ! -e vm1.xml; grep -q '<name>s<' snapshots/s.xml; grep -qx old vars.fd;"
		  "test $(grep -hoE '52:54:[0-9a-f:]*|<uuid>[^<]*' copy.xml snapshots/s.xml |"
		  "sort -u | wc -l) = 2"));
	assert_true(holds("qemu-img info sub/top | grep -q 'backing file: ../base ';"
			  "qemu-img check -q sub/top; test ! sub/top -nt ../vm1/sub/top"));
	assert_true(holds("cmp raw ../vm1/raw"));
}

static void a_snapshot_that_was_not_saved_yet(void **)
{
	assert_int_equal(prepare("qemu-img create -q -f qcow2 -F qcow2 -b @/vm1/sub/top new; "
				 "qemu-io -c 'write -q 0 512' new",
				 "copy", "vm1"),
			 0);
	assert_true(holds("grep -q @/copy/new copy.xml"));
}

static void disks_get_the_present_defaults(void **)
{
	assert_int_equal(prepare("sed -i \"s/<driver /&cache='none' /g; s/<target /&bus='virtio' "
				 "/g;"
				 "s/type='raw'/& io='threads'/\" vm1.xml",
				 NULL, "vm1"),
			 0);
	assert_true(
	    holds("grep -q 'qcow2. io=.native. iothread=.1' vm1.xml;"
		  "grep -q 'raw. io=.threads./>' vm1.xml; grep -q '<iothreads>1<' vm1.xml"));
}

static void nothing_leads_out(void **)
{
	assert_int_equal(prepare("ln -s @/vars.fd a; ln -s sub/../../vm1 b; mkfifo c; ln -s base d;"
				 "ln -s @/vm1/base e; ln -s @/vm1 checkpoints; chmod u+s raw",
				 "copy", "vm1"),
			 0);
	assert_true(holds("test ! -L a; test ! -L b; test ! -e c; test -L d; test ! -u raw;"
			  "test $(readlink e) = @/copy/base; test ! -e @/vm1/current"));
}

static void refusals(void **)
{
	refused("rm vm1.xml", NULL, "cannot read vm1.xml");
	refused("ln -sf @/vm1/vm1.xml .", NULL, "symbolic link");
	refused("echo '<domain' >vm1.xml", NULL, "not a VM's definition");
	refused("sed -i 's/>vm1</>vm2</' vm1.xml", NULL, "describes the VM 'vm2'");
	refused("chmod o+w vm1.xml", NULL, "other than root");
	refused("chown 1 snapshots/s.xml", NULL, "other than root");
	refused("rm base", NULL, "which the backup lacks");
	const char *no_tools = "rm raw; sed -i \"s,<target dev='vdb'/>,&<readonly/>,\" vm1.xml";
	refused(no_tools, NULL, "which the backup lacks");
	assert_int_equal(prepare(no_tools, "copy", "vm1"), 0);
	refused("rm raw base sub/top", NULL, "none of the disks");
	refused("truncate -s 0 raw base sub/top", NULL, "or they are empty");
	refused("sed -i \"s,<interface>,<disk type='network'><source protocol='rbd' "
		"name='a/b'/></disk>&,\" vm1.xml",
		"copy", "may be another VM's");
	refused("touch .restoring", NULL, "half done");
	refused("touch @/vm1.raw; sed -i s,vm1/raw,vm1.raw, vm1.xml", "copy",
		"may be another VM's");
	refused("qemu-img create -q -f qcow2 -o data_file=@/data sub/top 1M", "copy",
		"may be another VM's");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(in_place_keeps_the_identity),
	    cmocka_unit_test(a_renamed_vm_is_known_by_its_uuid),
	    cmocka_unit_test(a_copy_shares_nothing),
	    cmocka_unit_test(a_snapshot_that_was_not_saved_yet),
	    cmocka_unit_test(disks_get_the_present_defaults),
	    cmocka_unit_test(nothing_leads_out),
	    cmocka_unit_test(refusals),
	};
	/* A definition has to be root's. */
	if (geteuid() != 0)
		return 0;
	return cmocka_run_group_tests(tests, make, scratch_remove);
}
