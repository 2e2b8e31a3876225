// SPDX-License-Identifier: GPL-2.0-or-later
/* Which disks a drill uses, and what its guest's behaviour means. */
#include "tests/unit/unit.h"

#include <errno.h>

#include "base/text/shell.h"
#include "backup/drill/rules.h"

static void each_layer_has_its_use(void **)
{
	static const char disk[] = "<disk/>", cd[] = "<disk device='cdrom'/>";
	static const struct {
		const char *disk;
		enum drill_use use;
		struct vt_layer layer;
	} cases[] = {
	    {disk, DRILL_OVERLAY, {.path = "/u/a", .format = "qcow2"}},
	    {"<disk><shareable/></disk>", DRILL_OVERLAY, {.path = "/u/a", .format = ""}},
	    {"<disk><readonly/></disk>", DRILL_READ, {.path = "/u/a", .format = "raw"}},
	    {disk, DRILL_READ, {.path = "/base", .format = "raw", .place = VT_LOCAL, .depth = 1}},
	    {cd, DRILL_LEAVE_OUT, {.path = "/iso", .format = "raw", .place = VT_LOCAL}},
	    {cd, DRILL_LEAVE_OUT, {.path = "/u/iso", .format = "raw", .error = ENOENT}},
	    {cd, DRILL_LEAVE_OUT, {.path = "/dev/sr0", .format = "raw", .place = VT_LOCAL}},
	    {disk, DRILL_LEAVE_OUT, {.path = "/other", .format = "raw", .place = VT_LOCAL}},
	    {disk, DRILL_LEAVE_OUT, {.path = "/nfs/a", .format = "raw", .place = VT_SHARED}},
	    {disk, DRILL_LEAVE_OUT, {.format = "raw", .place = VT_SHARED}},
	    {disk, DRILL_MISSING, {.path = "/u/a", .format = "raw", .error = ENOENT}},
	    {disk, DRILL_UNFIT, {.format = "raw", .place = VT_SHARED, .depth = 1}},
	    {disk, DRILL_UNFIT, {.path = "/u/data", .format = "raw", .data_file = true}},
	    {disk, DRILL_UNFIT, {.path = "/u/a", .format = "vmdk"}},
	    {"<disk><source><encryption/></source></disk>",
	     DRILL_UNFIT,
	     {.path = "/u/a", .format = "raw"}},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		DEF_AUTO struct def_vm def =
		    def_read(VT_WORD("<domain><devices>%s</devices></domain>", cases[i].disk));
		struct vt_layer layer = cases[i].layer;
		layer.disk = def.disks;
		if (drill_use_of(&layer) != cases[i].use)
			fail_msg("case %zu", i);
	}
}

/* -1: there is none yet. */
static int result(bool has_channel, bool answers, bool runs, long waited_s)
{
	struct vt_outcome o = {.time = 0};
	if (!drill_judge(&(struct drill_observation){has_channel, answers, runs, waited_s, 60}, &o))
		return -1;
	assert_int_equal(o.text[0] == '\0', o.result == VT_DRILL_BOOTED);
	return (int)o.result;
}

static void only_an_answer_passes(void **)
{
	assert_int_equal(result(true, true, true, 5), VT_DRILL_BOOTED);
	assert_int_equal(result(true, false, true, 59), -1);
	assert_int_equal(result(true, false, true, 60), VT_DRILL_FAILED);
	assert_int_equal(result(true, false, false, 5), VT_DRILL_FAILED);
	assert_int_equal(result(false, false, true, 59), -1);
	assert_int_equal(result(false, false, true, 60), VT_DRILL_UNPROVEN);
	assert_int_equal(result(false, false, false, 5), VT_DRILL_FAILED);
}

static void the_host_keeps_a_reserve(void **)
{
	assert_true(drill_has_space(&(struct vt_space){.free_bytes = 401, .spare_bytes = 100}));
	assert_false(drill_has_space(&(struct vt_space){.free_bytes = 399, .spare_bytes = 100}));
	assert_int_equal(drill_needs_kib(1 << 20), 1536 << 10);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_layer_has_its_use),
	    cmocka_unit_test(only_an_answer_passes),
	    cmocka_unit_test(the_host_keeps_a_reserve),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
