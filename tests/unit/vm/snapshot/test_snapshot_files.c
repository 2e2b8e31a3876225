// SPDX-License-Identifier: GPL-2.0-or-later
/* A snapshot's files in the unit @, and what the agent makes of them. */
#include "tests/unit/scratch.h"

#include <time.h>

#include "base/text/shell.h"
#include "vm/inventory/next_start.h"
#include "vm/snapshot/files.h"
#include "vm/snapshot/overlays.h"

#define DAY_S 86400
#define FOLDER VT_WORD("%s/" SNAPSHOT_DIR, top)

static struct vt_fail why;

static struct records *read_records(void)
{
	return records_read((struct vt_disks){.directory = top, .at = top}, top,
			    VT_WORD("%s/vm1.xml", top));
}

static void make_overlay(const char *image, const char *format)
{
	RECORDS_AUTO struct records *r = read_records();
	const struct snapshot_overlay *overlay =
	    snapshot_plan_overlay(r, &(struct snapshot_label){.folder = SNAPSHOT_DIR}, "vda",
				  VT_WORD("%s/%s", top, image), format);
	assert_int_equal(snapshot_make_overlays(r, overlay, 1, "<domain/>", NULL, &why), 0);
}

static struct vt_snapshots inspect(void)
{
	struct snapshot_line line;
	RECORDS_AUTO struct records *r = read_records();
	assert_int_equal(snapshot_read_line(r, &line, &why), 0);
	return line.shown;
}

static void remove_unfinished(void)
{
	RECORDS_AUTO struct records *r = read_records();
	assert_int_equal(snapshot_remove_unfinished(r, &why), 0);
}

static int make(void **)
{
	scratch_make("mkdir sub; $c sub/disk 3M");
	return 0;
}

static void an_overlay_has_the_size_and_format_of_its_base(void **)
{
	assert_true(scratch_holds("cp sub/disk ./b:raw; truncate -s 5M ./b:raw"));
	make_overlay("b:raw", "raw"); /* the guest has written the head of an image */
	assert_true(scratch_holds(
	    "qemu-img info --backing-chain vmtwin-snapshot-* >info;"
	    "test $(grep -c 'size: 5 MiB (' info) = 2; grep -q 'file format: raw' info;"
	    "test ! -e unused; rm vmtwin-snapshot-*"));
}

/* The host may fail before the VM uses it. */
static void a_new_overlay_does_not_keep_the_vm_from_starting(void **)
{
	make_overlay("sub/disk", "qcow2");
	assert_true(scratch_holds("touch -d '1 minute' sub/disk"));
	RECORDS_AUTO struct records *r = read_records();
	const char *xml = expand("<domain><devices><disk><source file='@/sub/disk'/>"
				 "<target dev='vda'/></disk></devices></domain>");
	g_autofree char *chosen = records_choose(r, xml, RECORDS_START, &why);
	assert_string_equal(chosen, xml);
	assert_true(scratch_holds("rm vmtwin-snapshot-*"));
}

static void only_a_whole_one_has_a_time(void **)
{
	char text[VT_SNAPSHOT_TEXT];
	struct snapshot_label label = {.shown.name = VT_SNAPSHOT_UNNAMED};
	RECORDS_AUTO struct records *r = read_records();
	assert_int_equal(inspect().count, 0);
	assert_int_equal(snapshot_begin_folder(r, &label, "<domain/>", &why), 0);
	struct vt_snapshots seen = inspect();
	assert_true(seen.count == 1 && seen.item[0].time == 0);
	assert_non_null(strstr(vt_snapshot_text(&seen, seen.item, "vm1", 0, text),
			       "`vmtwin snapshot vm1 --delete`"));
	assert_true(scratch_holds("echo 1000 >" SNAPSHOT_DIR "/time"));
	remove_unfinished();
	seen = inspect();
	assert_true(seen.count == 1 && seen.item[0].time == 1000);
	assert_false(vt_snapshot_is_old(seen.item, 1000 + 3 * DAY_S - 1));
	assert_non_null(
	    strstr(vt_snapshot_text(&seen, seen.item, "vm1", 1000 + 3 * DAY_S, text), "OLD, made"));
	assert_int_equal(snapshot_give_up_folder(FOLDER, &why), 0);
	seen = inspect();
	assert_true(seen.count == 1 && seen.item[0].time == 0);
	remove_unfinished();
	assert_int_equal(inspect().count, 0);
}

static void one_that_the_previous_release_has_left_half_done_goes_too(void **)
{
	assert_true(scratch_holds("mkdir " SNAPSHOT_DIR ".unfinished; "
				  "echo 1000 >" SNAPSHOT_DIR ".unfinished/time"));
	const struct vt_snapshots seen = inspect();
	assert_true(seen.count == 1 && seen.item[0].time == 0);
	remove_unfinished();
	assert_int_equal(inspect().count, 0);
}

static void states_go_back_with_their_spare_copies(void **)
{
	DEF_AUTO struct def_vm def =
	    def_read(expand("<domain><os><nvram>@/vars.fd</nvram></os><devices><tpm>"
			    "<backend type='emulator' version='2.0'/></tpm></devices></domain>"));
	RECORDS_AUTO struct records *r = read_records();
	assert_true(scratch_holds("mkdir -p " SNAPSHOT_DIR " tpm/tpm2; echo early >vars.fd"));
	assert_true(snapshot_save_states(r, &def, FOLDER, &why) < 0); /* the TPM's is missing */
	assert_true(scratch_holds("echo early >tpm/tpm2/tpm2-00.permall"));
	assert_int_equal(snapshot_save_states(r, &def, FOLDER, &why), 0);
	assert_int_equal(snapshot_finish_folder(FOLDER, &why), 0);
	assert_true(scratch_holds("mkdir spare; echo late | tee vars.fd spare/vars.fd "
				  ">spare/tpm2-00.permall; rm -r tpm"));
	assert_int_equal(snapshot_restore_states(&def, top, FOLDER, &why), 0);
	assert_true(
	    scratch_holds("test $(cat vars.fd tpm/tpm2/*all spare/* | grep -cx early) = 4"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(an_overlay_has_the_size_and_format_of_its_base),
	    cmocka_unit_test(a_new_overlay_does_not_keep_the_vm_from_starting),
	    cmocka_unit_test(only_a_whole_one_has_a_time),
	    cmocka_unit_test(one_that_the_previous_release_has_left_half_done_goes_too),
	    cmocka_unit_test(states_go_back_with_their_spare_copies),
	};
	return cmocka_run_group_tests(tests, make, scratch_remove);
}
