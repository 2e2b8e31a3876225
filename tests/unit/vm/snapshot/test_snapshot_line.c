// SPDX-License-Identifier: GPL-2.0-or-later
/* Several snapshots with real images, in the unit @. The disk's first byte tells its state. */
#include "tests/unit/scratch.h"

#include <errno.h>

#include "vm/disks/disks.h"
#include "vm/inventory/chain.h"
#include "vm/inventory/next_start.h"
#include "vm/snapshot/files.h"
#include "vm/snapshot/revert.h"
#include "vm/snapshot/state.h"

#define DOMAIN(file)                                                                \
	"<domain><name>vm1</name><uuid>1</uuid><devices><disk type='file'><driver " \
	"type='qcow2'/><source file='" file "'/><target dev='vda'/></disk></devices></domain>"

static struct vt_unitconf unit;
static struct records *r;
static struct snapshot_line line;
static struct vt_fail why;

static void run(const char *script)
{
	assert_true(scratch_holds(script));
}

static void read_again(void)
{
	records_free(&r);
	r = records_read((struct vt_disks){.directory = top, .at = top}, top,
			 VT_WORD("%s/vm1.xml", top));
	assert_int_equal(snapshot_read_line(r, &line, &why), 0);
}

static void save(const char *xml)
{
	g_autofree char *copy = g_strdup(xml);
	DEF_AUTO struct def_vm def = def_read(copy);
	records_forget_images(r);
	assert_int_equal(images_scan(r->images, &why), 0);
	records_follow_end(r, &def);
	assert_true(records_write(r, copy, copy) >= 0);
	read_again();
}

static void save_changed(const struct def_vm *def)
{
	g_autofree char *xml = vm_disks_format_xml(def->doc);
	save(xml);
}

static struct inventory_disk *disk(void)
{
	return r->inventory->disks;
}

static void guest_writes(unsigned state)
{
	run(VT_WORD("qemu-io -c 'write -q -P %u 0 512' %s", state, disk()->top->path));
	save(r->xml);
}

static void take(const char *name, unsigned state)
{
	struct snapshot_label label = {.shown.note = "a \"note\""};
	g_strlcpy(label.shown.name, name, sizeof label.shown.name);
	guest_writes(state);
	g_autofree char *xml = g_strdup(r->xml);
	assert_int_equal(snapshot_begin_folder(r, &label, xml, &why), 0);
	const struct snapshot_overlay *overlay =
	    snapshot_plan_overlay(r, &label, "vda", disk()->top->path, "qcow2");
	assert_int_equal(snapshot_make_overlays(r, overlay, label.number, xml, xml, &why), 0);
	DEF_AUTO struct def_vm def = def_read(xml);
	vm_disks_add_overlay(def.disks->image.node, overlay->path);
	save_changed(&def);
	assert_int_equal(snapshot_finish_folder(SNAPSHOT_FOLDER(top, &label), &why), 0);
	read_again();
}

static void expect_line(const char *names)
{
	char text[VT_SNAPSHOT_TEXT];
	assert_string_equal(vt_snapshots_names(&line.shown, 0, text), names);
}

static void expect_state(const char *name, unsigned state)
{
	struct snapshot_state found;
	assert_int_equal(snapshot_read_state(r, &unit, name, &found, &why), 0);
	DEF_AUTO struct def_vm def = def_read(found.xml);
	assert_string_equal(def.name, unit.domain);
	run(VT_WORD("qemu-io -r -c 'read -q -P %u 0 512' %s", state, def.disks->image.file));
}

static int error_of(const char *name)
{
	struct snapshot_state found;
	return snapshot_read_state(r, &unit, name, &found, &why);
}

static int make(void **)
{
	scratch_make("true");
	return 0;
}

static int begin(void **)
{
	unit = (struct vt_unitconf){.name = "vm1", .domain = "vm1"};
	g_strlcpy(unit.directory, top, sizeof unit.directory);
	run("find . -mindepth 1 -delete; $c disk 1M");
	read_again();
	save(expand(DOMAIN("@/disk")));
	return 0;
}

static int end(void **)
{
	records_free(&r);
	return 0;
}

static void take_three(void)
{
	take("one", 1);
	take("two", 2);
	take("three", 3);
	guest_writes(4);
}

/* ---- the line -------------------------------------------------------------------------------- */

static void each_snapshot_has_its_state(void **)
{
	take_three();
	expect_line("one, two, three");
	assert_string_equal(line.shown.item[1].note, "a \"note\"");
	expect_state("one", 1);
	expect_state("two", 2);
	expect_state(NULL, 3);
	assert_int_equal(error_of("four"), -ENOENT);
	assert_null(snapshot_disk_to_merge(&line, r));
	strcpy(unit.domain, "a&b"); /* the VM is renamed */
	expect_state("two", 2);
}

static void a_change_of_an_image_spoils_the_snapshots_above_it(void **)
{
	take_three();
	run("qemu-io -c 'write -q 4k 512' vmtwin-snapshot-vda-*");
	read_again();
	expect_state("one", 1);
	assert_int_equal(error_of("two"), -ESTALE);
	assert_int_equal(error_of("three"), -ESTALE);
}

static void the_line_survives_its_inventory(void **)
{
	take_three();
	run("rm " RECORDS_INVENTORY);
	read_again();
	assert_null(snapshot_disk_to_merge(&line, r));
	take("four", 4);
	expect_line("one, two, three, four");
	for (unsigned i = 0; i < 4; i++)
		expect_state(line.shown.item[i].name, i + 1);
}

/* Release 0.5.0 has no inventory, and no label. */
static void a_snapshot_of_the_previous_release_becomes_the_first(void **)
{
	take("any", 1);
	run("rm " RECORDS_INVENTORY " " SNAPSHOT_DIR "/" SNAPSHOT_LABEL);
	read_again();
	expect_state(VT_SNAPSHOT_UNNAMED, 1);
	take("two", 2);
	run("rm " RECORDS_INVENTORY);
	read_again();
	expect_line("unnamed, two");
	expect_state(VT_SNAPSHOT_UNNAMED, 1);
	expect_state("two", 2);
}

static void a_snapshot_that_cannot_be_read_is_not_taken_for_unfinished(void **)
{
	take_three();
	run("cd " SNAPSHOT_DIR ".2; mv time kept; mkdir time");
	assert_true(snapshot_read_line(r, &line, &why) < 0);
	run("cd " SNAPSHOT_DIR ".2; rmdir time; mv kept time; echo '{\"format\":3}' >label.json");
	assert_int_equal(snapshot_read_line(r, &line, &why), -ENOTSUP);
	run("echo damaged >" SNAPSHOT_DIR ".2/label.json");
	read_again();
	expect_state("unnamed.2", 2);
}

/* ---- a deletion in the middle ---------------------------------------------------------------- */

static unsigned named_layers(const char *xml)
{
	unsigned count = 0;
	g_autofree char *chosen = records_choose(r, xml, RECORDS_START, &why);
	DEF_AUTO struct def_vm def = def_read(chosen);
	for (const struct def_image *image = &def.disks->image; image; image = image->below)
		count++;
	return count;
}

static void a_start_has_the_overlay_until_it_is_merged(void **)
{
	take_three();
	g_autofree char *whole = g_strdup(r->xml);
	g_autofree char *bare = g_strdup_printf(DOMAIN("%s"), disk()->top->path);
	run("rm " SNAPSHOT_DIR ".2/time");
	read_again();
	struct inventory_layer *overlay = snapshot_next_spent(&line, disk());
	assert_ptr_equal(overlay, disk()->top->below);
	assert_int_equal(named_layers(bare), 1);
	inventory_begin_idle_merge(disk(), overlay);
	save(whole);
	run("qemu-img commit -q -d *.2-vda-*; qemu-img rebase -u -F qcow2 -b *snapshot-vda-* "
	    "*.3-vda-*");
	read_again();
	assert_int_equal(named_layers(bare), 3);
	expect_state("three", 3);
	assert_int_equal(error_of("two"), -ENOENT);

	DEF_AUTO struct def_vm def = def_read(whole);
	vm_disks_drop_base(def.disks->image.below->node);
	save_changed(&def);
	assert_int_equal(named_layers(whole), 3); /* an old definition does not bring it back */
	assert_int_equal(images_scan(r->images, &why), 0);
	assert_int_equal(snapshot_remove_overlays(r, NULL, &why), 0);
	assert_int_equal(snapshot_remove_unfinished(r, &why), 0);
	run("! ls -d *.2* 2>/dev/null");
	save(r->xml);
	assert_int_equal(named_layers(whole), 3);
	expect_line("one, three");
	expect_state("one", 1);
	expect_state("three", 3);
}

/* ---- a revert -------------------------------------------------------------------------------- */

static void a_revert_gives_up_only_what_is_newer(void **)
{
	struct snapshot_revert plan;
	take_three();
	take("four", 4);
	g_autofree char *bare = g_strdup_printf(DOMAIN("%s"), disk()->top->path);
	assert_int_equal(snapshot_plan_revert(r, &unit, "two", &plan, &why), 0);
	assert_int_equal(snapshot_give_up(&plan, &why), 0);
	save(bare); /* it is interrupted, and somebody looks at the VM's missing images */
	expect_line("one, two");
	assert_int_equal(snapshot_plan_revert(r, &unit, "two", &plan, &why), 0);
	assert_int_equal(snapshot_revert(r, &plan, &why), 0);
	read_again();
	run(VT_WORD("qemu-io -r -c 'read -q -P 2 0 512' %s; test $(ls *.qcow2 | wc -l) = 2",
		    disk()->top->path));
	expect_state("one", 1);
	expect_state("two", 2);
}

/* The power fails between the definition and the inventory. */
static void a_revert_survives_an_outdated_inventory(void **)
{
	struct snapshot_revert plan;
	take_three();
	run("cp -p " RECORDS_INVENTORY " before");
	assert_int_equal(snapshot_plan_revert(r, &unit, "three", &plan, &why), 0);
	assert_int_equal(snapshot_give_up(&plan, &why), 0);
	assert_true(records_write(r, plan.xml, NULL) > 0);
	run("mv before " RECORDS_INVENTORY);
	read_again();
	expect_state("one", 1);
	expect_state("two", 2);
	expect_state("three", 3);
}

/* ---- in status ------------------------------------------------------------------------------- */

static void status_drops_the_notes_before_the_names(void **)
{
	struct vt_kv kv;
	struct vt_snapshots got;
	take_three();
	for (size_t limit = 0; limit < 300; limit++) {
		vt_kv_init(&kv);
		vt_snapshots_put_sum(&line.shown, &kv);
		size_t before = kv.len;
		vt_snapshots_put_each(&line.shown, &kv, limit);
		assert_true(kv.len <= MAX(limit, before));
		vt_snapshots_take(&got, &kv, "");
		assert_int_equal(got.count, kv.len > before ? 3 : 1);
		assert_int_equal(vt_snapshots_sum(&got).bytes, vt_snapshots_sum(&line.shown).bytes);
	}
	assert_true(vt_snapshots_same(&got, &line.shown));
	size_t whole = kv.len;
	vt_kv_init(&kv);
	vt_snapshots_put_sum(&line.shown, &kv);
	vt_snapshots_put_each(&line.shown, &kv, whole - 1);
	vt_snapshots_take(&got, &kv, "");
	assert_true(got.count == 3 && !got.item[0].note[0]);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void)
{
	const struct CMUnitTest tests[] = {
	    TEST(each_snapshot_has_its_state),
	    TEST(a_change_of_an_image_spoils_the_snapshots_above_it),
	    TEST(the_line_survives_its_inventory),
	    TEST(a_snapshot_of_the_previous_release_becomes_the_first),
	    TEST(a_snapshot_that_cannot_be_read_is_not_taken_for_unfinished),
	    TEST(a_start_has_the_overlay_until_it_is_merged),
	    TEST(a_revert_gives_up_only_what_is_newer),
	    TEST(a_revert_survives_an_outdated_inventory),
	    TEST(status_drops_the_notes_before_the_names),
	};
	return cmocka_run_group_tests(tests, make, scratch_remove);
}
