// SPDX-License-Identifier: GPL-2.0-or-later
/* A unit's records with real images, in the unit @: on which of them the VM starts. */
#include "tests/unit/scratch.h"

#include <errno.h>
#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "vm/disks/disks.h"
#include "vm/inventory/edits.h"

#define ELSEWHERE "/dev/null" /* exists, and is not in the unit */
#define DISK(target, source, more)                                                             \
	"<disk><driver type='qcow2'/><source " source "/>" more "<target dev='" target "'/></" \
	"disk>"
#define VDA(file) DISK("vda", "file='" file "'", "")
#define VDB(file) DISK("vdb", "file='" file "'", "")
#define BELOW(file, more) \
	"<backingStore><format type='qcow2'/><source file='" file "'/>" more "</backingStore>"

static struct records *r;
static struct vt_fail why;
static char *chosen;

static void read_again(void)
{
	g_autofree char *definition = g_strdup(expand("@/vm1.xml"));
	records_free(&r);
	r = records_read((struct vt_disks){.directory = top, .at = top}, top, definition);
}

static void run(const char *script)
{
	assert_true(scratch_holds(script));
}

static int make(void **)
{
	scratch_make("true");
	return 0;
}

static int begin(void **)
{
	run("find . -mindepth 1 -delete; $c disk 1M; touch -d 2020-01-01 disk");
	return 0;
}

static int end(void **)
{
	records_free(&r);
	g_clear_pointer(&chosen, g_free);
	return 0;
}

static void writes(const char *image, unsigned day)
{
	run(VT_WORD("qemu-io -c 'write -q 0 512' '%s'; touch -d 2020-01-%u '%s'", image, day,
		    image));
}

/* Makes an overlay, which was last written to on that day. */
static void overlay(const char *name, const char *base, unsigned day)
{
	run(VT_WORD("$c -F qcow2 -b '%s' '%s'", base, name));
	writes(name, day);
}

static char *domain(const char *attributes, const char *disks)
{
	return g_strdup_printf("<domain %s><name>vm1</name><devices>%s</devices></domain>\n",
			       attributes, expand(disks));
}

static void save(const char *xml)
{
	if (geteuid() != 0) /* only root's inventory is read */
		skip();
	assert_true(records_write(r, xml, xml) >= 0);
	read_again();
}

static void is_seen(const char *live, const char *defined, const char *backup)
{
	g_autofree char *live_xml = domain("id='1'", live), *xml = domain("", defined);
	DEF_AUTO struct def_vm has = def_read(live_xml);
	DEF_AUTO struct def_vm def = def_read(xml);
	read_again();
	assert_int_equal(images_scan(r->images, &why), 0);
	records_follow(r, (struct records_report){&has, &def, backup ? expand(backup) : NULL});
	save(xml);
}

static void runs_on(const char *disks)
{
	is_seen(disks, disks, NULL);
}

static void shuts_down(void)
{
	read_again();
	g_autofree char *xml = g_strdup(r->xml);
	assert_true(records_settle(r, xml, RECORDS_SHUT_DOWN) >= 0);
}

static void choose(const char *disks)
{
	g_autofree char *xml = domain("", disks);
	read_again();
	g_free(chosen);
	chosen = records_choose(r, xml, RECORDS_START, &why);
}

static void starts(const char *disks, const char *image)
{
	choose(disks);
	assert_non_null(chosen);
	DEF_AUTO struct def_vm def = def_read(chosen);
	assert_string_equal(def.disks->image.file, expand(image));
}

static void is_unclear(const char *disks, const char *upper)
{
	choose(disks);
	assert_null(chosen);
	assert_int_equal(why.code, -EUCLEAN);
	assert_string_equal(r->unclear.upper, expand(upper));
}

/* ---- without an inventory -------------------------------------------------------------------- */

static void one_candidate_starts(void **)
{
	starts(VDA("@/disk"), "@/disk");
	starts(VDA("@/missing"), "@/missing"); /* libvirt reports that */
	run("mkdir snaps");
	overlay("snaps/a", "../disk", 2);
	overlay("b", "./snaps/../snaps/a", 3);
	starts(VDA("@/disk"), "@/b");
	starts(VDA("@/snaps/a"), "@/b");
	starts(DISK("vda", "file='@/disk'", "<readonly/>"), "@/disk");
	run("ln -s disk link");
	starts(VDA("@/link"), "@/b");
	overlay("fork", "snaps/a", 3);
	is_unclear(VDA("@/disk"), "@/b");
	starts(VDA("@/b"), "@/b");
}

static void an_overlay_in_doubt_is_not_taken(void **)
{
	overlay("top", "disk", 2);
	writes("disk", 3);
	is_unclear(VDA("@/disk"), "@/top");
	run("mkdir unused; mv top unused");
	starts(VDA("@/disk"), "@/disk");
	run("$c -F qcow2 -b disk -o data_file=data split; qemu-io -c 'write -q 0 512' split");
	is_unclear(VDA("@/disk"), "@/split");
	run("rm split; mv disk disk.qcow2");
	overlay("disk.qcow2.1766009999", "disk.qcow2", 4);
	is_unclear(VDA("@/disk.qcow2"), "@/disk.qcow2.1766009999");
	run("mv disk.qcow2.1766009999 disk.night"); /* as libvirt names a snapshot's */
	starts(VDA("@/disk.qcow2"), "@/disk.night");
}

static void a_name_without_an_extension_is_no_sign_of_a_backup(void **)
{
	overlay("disk.night", "disk", 2);
	starts(VDA("@/disk"), "@/disk.night");
}

static void a_vm_needs_its_disks(void **)
{
	choose("<disk device='cdrom'><source file='/srv/x.iso'/></disk>");
	assert_true(!chosen && why.code == -EINVAL);
	choose(DISK("vda", "file='@/gone' startupPolicy='optional'", ""));
	assert_true(!chosen && why.code == -ENOENT);
	g_autofree char *broken = records_choose(r, "<domain", RECORDS_START, &why);
	assert_string_equal(broken, "<domain"); /* libvirt says what is wrong with it */
}

static void a_damaged_inventory_is_derived_again(void **)
{
	overlay("clone", "disk", 2);
	overlay("top", "disk", 2);
	runs_on(VDA("@/top"));
	static const char *const damage[] = {"truncate -s 99", "chmod o+w", "rm"};
	for (size_t i = 0; i < G_N_ELEMENTS(damage); i++) {
		run(VT_WORD("%s " RECORDS_INVENTORY, damage[i]));
		starts(VDA("@/disk"), "@/top");
		assert_true(r->inventory->derived);
		runs_on(VDA("@/top"));
		assert_false(r->inventory->derived);
	}
}

/* The power fails between the two files. */
static void an_outdated_inventory_follows_the_comment(void **)
{
	overlay("top", "disk", 2);
	runs_on(VDA("@/top"));
	run("cp " RECORDS_INVENTORY " old");
	writes("disk", 3);
	runs_on(VDA("@/disk"));
	run("mv old " RECORDS_INVENTORY);
	starts(VDA("@/top"), "@/disk");
}

static void an_old_copy_of_the_definition_takes_nothing_back(void **)
{
	runs_on(VDA("@/disk"));
	run("cp vm1.xml old; sed /^generation/d vm1.xml >older");
	overlay("top", "disk", 2);
	runs_on(VDA("@/top"));
	shuts_down();
	run("cp old vm1.xml");
	starts(VDA("@/disk"), "@/top");
	assert_false(r->inventory->formers);
	run("cp older vm1.xml");
	starts(VDA("@/disk"), "@/top");
	assert_false(r->inventory->formers);
}

/* ---- the definition that is written ---------------------------------------------------------- */

static void a_source_keeps_what_belongs_to_it(void **)
{
	run("mv disk 'a&b'");
	overlay("a&b.s", "a&b", 2);
	starts("<disk><driver type='qcow2'/><source file='@/a&amp;b'><seclabel relabel='no'/>"
	       "</source><target dev='vda'/></disk>",
	       "@/a&b.s");
	assert_non_null(strstr(strstr(chosen, "<backingStore"), "<seclabel"));
}

static void the_files_may_be_read_elsewhere(void **)
{
	run("mkdir unit data; mv disk data; $c -u -F qcow2 -b @/unit/disk data/top 1M;"
	    "qemu-img rebase -u -F qcow2 -b disk data/top; qemu-io -c 'write -q 0 512' data/top;"
	    "qemu-img rebase -u -F qcow2 -b @/unit/disk data/top");
	const struct vt_disks where = {.directory = VT_WORD("%s/unit", top),
				       .at = VT_WORD("%s/data", top)};
	r = records_read(where, where.at, VT_WORD("%s/vm1.xml", where.at));
	g_autofree char *xml = domain("", VDA("@/unit/disk"));
	chosen = records_choose(r, xml, RECORDS_START, &why);
	assert_string_equal(r->wants->image, expand("@/unit/top"));
}

static void a_volume_is_the_file_that_its_disk_had(void **)
{
	runs_on(VDA("@/disk"));
	g_autofree char *xml = domain("", "<disk type='volume'><source pool='p' "
					  "volume='disk'/><target dev='vda'/></disk>");
	chosen = records_as_files(r, xml);
	DEF_AUTO struct def_vm def = def_read(chosen);
	assert_string_equal(def.disks->image.file, expand("@/disk"));
}

/* ---- with an inventory ----------------------------------------------------------------------- */

static void only_an_edit_while_the_vm_is_off_is_a_revert(void **)
{
	overlay("top", "disk", 2);
	runs_on(VDA("@/top"));
	starts(VDA("@/disk"), "@/top");
	shuts_down();
	starts(VDA("@/disk"), "@/disk");
	assert_string_equal(r->wants->given_up, expand("@/top"));
	run("echo '<domain/>' >vm1.xml"); /* a file of any age */
	starts(VDA("@/disk"), "@/top");
}

static void a_revert_can_be_taken_back_until_the_guest_writes(void **)
{
	overlay("top", "disk", 2);
	runs_on(VDA("@/top"));
	shuts_down();
	runs_on(VDA("@/disk"));
	starts(VDA("@/top"), "@/top");
	writes("disk", 3);
	starts(VDA("@/top"), "@/disk");
	shuts_down();
	run("rm top");
	overlay("top", "disk", 4);
	starts(VDA("@/top"), "@/top");
}

static void another_image_is_taken_only_after_a_shutdown(void **)
{
	run("$c new 1M");
	is_seen(VDA("@/disk"), VDA("@/new"), NULL);
	starts(VDA("@/new"), "@/disk");
	shuts_down();
	starts(VDA("@/new"), "@/new");
}

static void a_base_that_was_changed_is_refused(void **)
{
	overlay("top", "disk", 2);
	runs_on(VDA("@/top"));
	shuts_down();
	writes("disk", 3);
	is_unclear(VDA("@/top"), "@/top");
	writes("top", 3); /* both are restored */
	starts(VDA("@/top"), "@/top");
}

/* A test VM on a linked clone writes all the time. */
static void an_overlay_that_others_write_to_is_not_the_vms(void **)
{
	overlay("clone", "disk", 2);
	runs_on(VDA("@/disk"));
	starts(VDA("@/disk"), "@/disk");
	for (unsigned day = 3; day <= 4; day++) {
		writes("clone", day);
		is_unclear(VDA("@/disk"), "@/clone");
		runs_on(VDA("@/disk"));
	}
	writes("clone", 5);
	starts(VDA("@/disk"), "@/disk");
}

static void the_file_of_a_backup_is_not_the_vms(void **)
{
	is_seen(VDA("@/disk"), VDA("@/disk"),
		"<domainbackup><disks><disk><scratch file='@/a'/></disk><disk><target file='@/b'/>"
		"</disk><disk backup='no'/></disks></domainbackup>");
	overlay("a", "disk", 2);
	overlay("b", "disk", 2);
	starts(VDA("@/disk"), "@/disk");
	runs_on(VDA("@/disk"));
	writes("a", 3);
	starts(VDA("@/disk"), "@/disk");
}

static void is_outside(const char *disks, const char *outside, const char *inside)
{
	runs_on(disks);
	const struct inventory_disk *disk = inventory_outside(r->inventory);
	assert_string_equal(disk ? disk->outside : "", outside);
	assert_string_equal(disk ? disk->inside : "", expand(inside));
}

static void data_on_one_host_is_recorded(void **)
{
	is_outside(DISK("vda", "file='@/top'", BELOW("/srv/template", "")), "", "");
	is_outside(DISK("vda", "file='/srv/top'", BELOW("@/top", "")), "/srv/top", "@/top");
	is_outside(VDA("@/disk"), "", "");
	is_outside(DISK("vda", "file='@/top'", BELOW("/srv/middle", BELOW("@/disk", ""))),
		   "/srv/middle", "@/disk");
	is_outside(VDA("/srv/copy"), "/srv/copy", "@/disk");
	is_outside(DISK("vda", "file='@/top'", BELOW("/srv/copy", "")), "/srv/copy", "@/disk");
	is_outside(VDA("@/disk"), "", "");
	is_outside(DISK("vda", "file='/srv/x'", "<shareable/>"), "", "");
	is_outside(DISK("vda", "file='@/disk'", "<mirror><source file='/srv/x'/></mirror>"), "",
		   "");
	is_outside(VDA("@/disk") VDB(ELSEWHERE), ELSEWHERE, "");
	shuts_down();
	read_again();
	assert_non_null(inventory_outside(r->inventory));
	assert_null(records_next_definition(r, &why));
}

/* ---- whose definition counts ----------------------------------------------------------------- */

static void an_edit_counts_where_the_definition_was_saved(void **)
{
	runs_on(VDA("@/disk"));
	run("$c new 1M");
	g_autofree char *same = domain("", VDA("@/disk")), *edited = domain("", VDA("@/new"));
	assert_int_equal(records_edit_of(r, same), RECORDS_UNEDITED);
	assert_int_equal(records_edit_of(r, edited), RECORDS_EDITED);
	g_autofree char *mistyped = domain("", VDA("@/nwe"));
	assert_int_equal(records_edit_of(r, mistyped), RECORDS_EDITED_ASIDE);
	run("sed -i s/vda/vdc/ vm1.xml");
	read_again();
	assert_int_equal(records_edit_of(r, same), RECORDS_UNEDITED);
	assert_int_equal(records_edit_of(r, edited), RECORDS_EDITED_ASIDE);
}

/* In a mount namespace of its own, because the host keeps these notes outside of the unit. */
static void a_change_by_a_job_is_no_edit_of_a_person(void **)
{
	if (geteuid() != 0 || unshare(CLONE_NEWNS) != 0 ||
	    mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 ||
	    mount("none", "/var/lib", "tmpfs", 0, NULL) != 0) {
		print_message("it needs root for a mount\n");
		skip();
	}
	runs_on(VDA("@/disk"));
	run("$c new 1M");
	g_autofree char *edited = domain("", VDA("@/new"));
	records_note_unedited("vm1", RECORDS_ANY_SUM);
	assert_int_equal(records_edit_of(r, edited), RECORDS_EDITED);
	run("sed -i s/vda/vdc/ vm1.xml");
	read_again();
	assert_int_equal(records_edit_of(r, edited), RECORDS_UNEDITED);
	records_note_unedited("vm1", 1);
	assert_int_equal(records_edit_of(r, edited), RECORDS_EDITED_ASIDE);
	assert_int_equal(umount("/var/lib"), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void)
{
	const struct CMUnitTest tests[] = {
	    TEST(one_candidate_starts),
	    TEST(an_overlay_in_doubt_is_not_taken),
	    TEST(a_name_without_an_extension_is_no_sign_of_a_backup),
	    TEST(a_vm_needs_its_disks),
	    TEST(a_damaged_inventory_is_derived_again),
	    TEST(an_outdated_inventory_follows_the_comment),
	    TEST(an_old_copy_of_the_definition_takes_nothing_back),
	    TEST(a_revert_can_be_taken_back_until_the_guest_writes),
	    TEST(a_source_keeps_what_belongs_to_it),
	    TEST(the_files_may_be_read_elsewhere),
	    TEST(a_volume_is_the_file_that_its_disk_had),
	    TEST(only_an_edit_while_the_vm_is_off_is_a_revert),
	    TEST(another_image_is_taken_only_after_a_shutdown),
	    TEST(a_base_that_was_changed_is_refused),
	    TEST(an_overlay_that_others_write_to_is_not_the_vms),
	    TEST(the_file_of_a_backup_is_not_the_vms),
	    TEST(data_on_one_host_is_recorded),
	    TEST(an_edit_counts_where_the_definition_was_saved),
	    TEST(a_change_by_a_job_is_no_edit_of_a_person),
	};
	return cmocka_run_group_tests(tests, make, scratch_remove);
}
