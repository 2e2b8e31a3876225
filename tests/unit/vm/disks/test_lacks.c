// SPDX-License-Identifier: GPL-2.0-or-later
/* S14. The files are in @/point. The unit's own directory has "gone", which must not count. */
#include "tests/unit/scratch.h"

#include <errno.h>

#include "base/text/shell.h"
#include "vm/disks/disks.h"
#include "vm/disks/lacks.h"

#define DISK(kind, source, more)                                                  \
	"<devices><disk " kind "><driver type='qcow2'/><source " source "/>" more \
	"<target dev='vda'/></disk></devices>"
#define GONE "disk vda: @/unit/gone;"

static struct vm_states had;

static int make(void **)
{
	scratch_make("mkdir -p unit point/spare; $c unit/gone 1M; cd point; $c whole 1M;"
		     "$c -F qcow2 -b @/unit/gone middle; $c -F qcow2 -b middle top;"
		     "$c -o data_file=@/unit/data split 1M; echo a >spare/spared; : >empty");
	return 0;
}

static void lacks(const char *xml, const char *expected)
{
	char all[1024] = "";
	const struct vt_disks where = {.directory = VT_WORD("%s/unit", top),
				       .at = VT_WORD("%s/point", top)};
	DEF_AUTO struct def_vm def = def_read(VT_WORD("<domain>%s</domain>", expand(xml)));
	for (const struct vm_missing_file *l = vm_find_missing_files(&def, where, &had); l;
	     l = l->next)
		snprintf(all + strlen(all), sizeof all - strlen(all), "%s: %s;", l->of, l->name);
	assert_string_equal(all, expand(expected));
}

static void each_layer_counts(void **)
{
	lacks(DISK("", "file='@/unit/whole'", ""), "");
	lacks(DISK("", "file='@/unit/gone'", "<readonly/>"), GONE);
	lacks(DISK("", "file='@/unit/gone' startupPolicy='optional'", ""), GONE);
	lacks(DISK("", "file='@/unit/top'", ""), GONE);
	lacks(DISK("", "file='@/unit/split'", ""), "disk vda: @/unit/data;");
	lacks(DISK("", "file='@/unit/whole'",
		   "<backingStore><source file='@/out'/></backingStore>"),
	      "disk vda: @/out;");
	lacks("<devices", "the VM: a readable definition;");
}

static void the_vm_starts_without_some(void **)
{
	lacks(DISK("", "file='@/unit/whole'", "<mirror><source file='@/unit/gone'/></mirror>"), "");
	lacks(DISK("device='floppy'", "file='@/out' startupPolicy='optional'", ""), "");
	lacks(DISK("device='cdrom'", "file='@/unit/gone'", ""), "");
	lacks(DISK("device='cdrom'", "file='@/unit/gone' startupPolicy='mandatory'", ""), GONE);
	lacks(DISK("device='cdrom'", "file='@/unit/top'", ""), GONE);
}

static void other_files(void **)
{
	lacks("<os><kernel>@/unit/gone</kernel><loader>@/out</loader></os>",
	      "the VM: @/unit/gone;");
	lacks("<os><nvram>@/unit/empty</nvram></os>", "");
	vm_states_add(&had, expand("@/unit/empty"));
	vm_states_add(&had, expand("@/unit/spared"));
	vm_states_add(&had, expand("@/unit/tpm/tpm2/tpm2-00.permall"));
	lacks("<os><nvram>@/unit/empty</nvram></os>", "the VM: @/unit/empty;");
	lacks("<os><varstore path='@/unit/empty'/></os>", "the VM: @/unit/empty;");
	lacks("<os><nvram>@/unit/spared</nvram></os>", "");
	lacks("<devices><tpm><backend type='emulator'/></tpm></devices>",
	      "the VM: @/unit/tpm/tpm2/tpm2-00.permall;");
}

static int check_apart(const char *first, const char *second, const char *more)
{
	const struct vt_disks where = {.directory = VT_WORD("%s/unit", top),
				       .at = VT_WORD("%s/point", top)};
	const char *disk = "<disk><driver type='qcow2'/><source file='@/unit/";
	DEF_AUTO struct def_vm def = def_read(
	    expand(VT_WORD("<domain><devices>%s%s'/><target dev='vda'/>%s</disk>%s%s'/><target "
			   "dev='vdb'/>%s</disk></devices></domain>",
			   disk, first, more, disk, second, more)));
	return vm_disks_check_apart(&def, where, NULL);
}

static void a_written_image_is_in_one_disk_only(void **)
{
	assert_int_equal(check_apart("whole", "top", ""), 0);
	assert_int_equal(check_apart("whole", "whole", ""), -EBUSY);
	assert_int_equal(check_apart("top", "middle", ""), -EBUSY);
	assert_int_equal(check_apart("middle", "top", ""), -EBUSY);
	assert_int_equal(check_apart("whole", "whole", "<readonly/>"), 0);
	assert_int_equal(check_apart("whole", "whole", "<shareable/>"), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_layer_counts),
	    cmocka_unit_test(the_vm_starts_without_some),
	    cmocka_unit_test(other_files),
	    cmocka_unit_test(a_written_image_is_in_one_disk_only),
	};
	return cmocka_run_group_tests(tests, make, scratch_remove);
}
