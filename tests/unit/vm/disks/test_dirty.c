// SPDX-License-Identifier: GPL-2.0-or-later
/* The repair of images that a real QEMU has left dirty. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "tests/unit/scratch.h"
#include "vm/disks/dirty.h"
#include "vm/files/seal.h"

#define REPAIR_MS 60000
#define THEN 1000000000 /* the modification time of each dirty image */
#define ON_OVERLAY "<driver type='qcow2'/><source file='@/unit/top'/>"
#define ON_BASE "<driver type='qcow2'/><source file='@/unit/base'/>"

static struct vt_fail why;

/* Makes unit/top, on a base whose QEMU was killed after a flush. */
static void crash(const char *base, const char *options)
{
	if (geteuid() != 0) /* only root can write to a sealed image */
		skip();
	assert_true(
	    scratch_holds(VT_WORD("rm -f unit/* out/*; b=@/%s; $c -o lazy_refcounts=on%s $b 64M;"
				  "(qemu-io -t writeback -c 'write -P 1 0 1M' -c flush -c "
				  "'sigraise 9' $b || :) >log 2>&1;"
				  "chmod 640 $b; touch -d 2001-09-09T01:46:40Z $b; $c -u -b $b -F "
				  "qcow2 unit/top 64M",
				  base, options)));
}

/* Returns the lowest image of that disk. It is valid until the next call. */
static const struct vt_layer *lowest(const char *disk)
{
	static struct def_vm def;
	static struct vt_layer last;
	const char *directory = VT_WORD("%s/unit", top);
	def_free(&def);
	def = def_read(VT_WORD("<domain><devices><disk type='file'>%s</disk></devices></domain>",
			       expand(disk)));
	struct vt_walk walk =
	    vt_layers_of(&def, (struct vt_disks){.directory = directory, .at = directory});
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (!l->data_file)
			last = *l;
	return &last;
}

static int repair(const char *disk)
{
	return vm_dirty_repair(lowest(disk), REPAIR_MS, &why);
}

static void base_has(mode_t mode, int (*how)(const char *path, struct stat *st))
{
	struct stat st;
	assert_int_equal(how(expand("@/unit/base"), &st), 0);
	assert_int_equal(st.st_mode & ACCESSPERMS, mode);
	assert_int_equal(st.st_mtime, THEN);
}

static void base_is_repaired(void)
{
	assert_int_equal(vm_dirt_of(lowest(ON_OVERLAY), false), VM_CLEAN);
	base_has(0640, stat);
	assert_true(scratch_holds("qemu-img check -q unit/base;"
				  "qemu-io -r -c 'read -q -P 1 0 1M' unit/top"));
}

static void only_what_qemu_reads_is_dirty(void **)
{
	crash("unit/base", "");
	assert_int_equal(vm_dirt_of(lowest(ON_OVERLAY), false), VM_DIRTY);
	assert_int_equal(vm_dirt_of(lowest(ON_OVERLAY), true), VM_CLEAN);
	assert_int_equal(vm_dirt_of(lowest(ON_BASE), false), VM_CLEAN);
	assert_int_equal(vm_dirt_of(lowest(ON_BASE "<readonly/>"), false), VM_DIRTY);
	assert_int_equal(vm_dirt_of(lowest(ON_BASE "<transient/>"), false), VM_DIRTY);
	const char *raw = "<driver type='raw'/><source file='@/unit/base'/><readonly/>";
	assert_int_equal(vm_dirt_of(lowest(raw), false), VM_CLEAN);
}

static void a_repair_keeps_data_time_and_permissions(void **)
{
	crash("unit/base", "");
	assert_false(scratch_holds("qemu-img check -q unit/base 2>log"));
	assert_int_equal(repair(ON_OVERLAY), 1);
	base_is_repaired();
	assert_int_equal(repair(ON_OVERLAY), 0);
}

static void other_files_are_never_touched(void **)
{
	const char *remember = "cksum out/*; stat -c '%a %y %z' out/*";
	static const char *const base[][2] = {{"out/base", ""},
					      {"unit/base", ",data_file=@/out/data"}};
	for (size_t i = 0; i < 2; i++) {
		crash(base[i][0], base[i][1]);
		assert_true(scratch_holds(VT_WORD("(%s) >before", remember)));
		assert_int_equal(vm_dirt_of(lowest(ON_OVERLAY), false), VM_DIRTY_FOR_PERSON);
		assert_int_equal(repair(ON_OVERLAY), -EPERM);
		assert_true(scratch_holds(VT_WORD("(%s) | cmp - before", remember)));
	}
	base_has(0440, stat);
	assert_true(scratch_holds("qemu-img check -r all unit/base >log 2>&1"));
	assert_int_equal(repair(ON_OVERLAY), 0);
	assert_false(vm_is_sealed(expand("@/unit/base")));
}

/* qemu-img opens an encrypted image only with its key. */
static void the_advice_for_an_encrypted_image_has_its_key(void **)
{
	char advice[VM_DIRTY_ADVICE];
	assert_true(scratch_holds(
	    "rm -f unit/*; s='--object secret,id=key,data=x'; $c $s -o lazy_refcounts=on,"
	    "encrypt.format=luks,encrypt.key-secret=key,encrypt.iter-time=10,"
	    "encrypt.hash-alg=sha512 unit/base 64M;"
	    "(qemu-io $s -t writeback -c 'write 0 1M' -c flush -c 'sigraise 9' --image-opts "
	    "file.filename=unit/base,driver=qcow2,encrypt.key-secret=key || :) >log 2>&1;"
	    "$c -u -b @/unit/base -F qcow2 unit/top 64M"));
	const struct vt_layer *base = lowest(ON_OVERLAY);
	assert_int_equal(vm_dirt_of(base, false), VM_DIRTY_FOR_PERSON);
	assert_false(scratch_holds("qemu-img check -r all -f qcow2 unit/base 2>log"));
	vm_dirty_advice(vm_dirt_of(base, false), "vm1", base->path, advice);
	assert_non_null(strstr(advice, "key-secret"));
}

static void without_time_it_stays_read_only(void **)
{
	crash("unit/base", "");
	assert_int_equal(vm_dirty_repair(lowest(ON_OVERLAY), 0, &why), -ETIMEDOUT);
	base_has(0440, stat);
	base_has(0640, vm_stat_unsealed);
	assert_int_equal(vm_dirt_of(lowest(ON_OVERLAY), true), VM_DIRTY);
	assert_int_equal(repair(ON_OVERLAY), 1);
	base_is_repaired();
}

/* QEMU has cleared the mark by then, and the image has a new time. */
static void an_interrupted_repair_is_finished(void **)
{
	crash("unit/base", "");
	int fd = open(expand("@/unit/base"), O_RDONLY);
	assert_int_equal(vm_seal(fd), 0);
	assert_int_equal(vm_seal_hold_time(fd), 0);
	assert_true(scratch_holds("qemu-io -c flush unit/base 2>log"));
	base_has(0640, vm_stat_unsealed);
	assert_int_equal(flock(fd, LOCK_EX), 0);
	assert_int_equal(vm_dirty_repair(lowest(ON_OVERLAY), 0, &why), -ETIMEDOUT);
	close(fd);
	assert_int_equal(repair(ON_OVERLAY), 1);
	base_is_repaired();
}

/* As after a revert. */
static void the_guest_gets_a_sealed_image_back(void **)
{
	crash("unit/base", "");
	assert_int_equal(vm_dirty_guard(lowest(ON_OVERLAY), VM_DIRTY, &why), 0);
	base_has(0440, stat);
	assert_int_equal(repair(ON_BASE), 0);
	base_has(0640, stat);
}

/* The L1 table points into the middle of a cluster. */
static void damage_is_not_called_repaired(void **)
{
	crash("unit/base", "");
	assert_true(scratch_holds("printf '\\2' | dd of=unit/base bs=1 seek=$((0x30006)) "
				  "conv=notrunc status=none"));
	for (int again = 0; again < 2; again++) {
		assert_true(repair(ON_OVERLAY) < 0);
		assert_true(vm_dirt_of(lowest(ON_OVERLAY), true) != VM_CLEAN);
	}
}

static int make_folders(void **)
{
	scratch_make("mkdir unit out");
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_what_qemu_reads_is_dirty),
	    cmocka_unit_test(a_repair_keeps_data_time_and_permissions),
	    cmocka_unit_test(other_files_are_never_touched),
	    cmocka_unit_test(the_advice_for_an_encrypted_image_has_its_key),
	    cmocka_unit_test(without_time_it_stays_read_only),
	    cmocka_unit_test(an_interrupted_repair_is_finished),
	    cmocka_unit_test(the_guest_gets_a_sealed_image_back),
	    cmocka_unit_test(damage_is_not_called_repaired),
	};
	return cmocka_run_group_tests(tests, make_folders, scratch_remove);
}
