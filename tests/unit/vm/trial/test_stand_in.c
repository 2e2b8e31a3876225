// SPDX-License-Identifier: GPL-2.0-or-later
/* What a real QEMU refuses only when it opens an image for writing. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "tests/unit/scratch.h"
#include "vm/trial/stand_in.h"

#define NOBODY 65534

/* Makes the file "image" with the script. Returns QEMU's refusal, or "". */
static const char *refusal(const char *script, const char *driver, const char *store)
{
	static struct vt_fail why;
	const char *remember = "cksum image; stat -c '%a %u %y %z' image";
	if (geteuid() != 0) /* only root can become QEMU's user */
		skip();
	why = (struct vt_fail){.code = 0};
	assert_true(scratch_holds(VT_WORD("rm -f image; %s; (%s) >before", script, remember)));
	DEF_AUTO struct def_vm def =
	    def_read(VT_WORD("<domain><devices><disk type='file'><driver %s/>"
			     "<source file='%s/image'/></disk></devices></domain>",
			     driver, top));
	struct vt_walk walk = vt_layers_of(&def, (struct vt_disks){.directory = top, .at = top});
	int rc = trial_open_stand_in(vt_layers_next(&walk), store, NOBODY, NOBODY, &why);
	assert_int_equal(rc, why.text[0] ? -EACCES : 0);
	assert_true(scratch_holds(VT_WORD("(%s) | cmp - before", remember)));
	return why.text;
}

static void sound_images_pass(void **)
{
	static const char *const scripts[] = {
	    "$c image 1T",
	    "$c -o compat=0.10 -u -b missing -F raw image 1M",
	    "$c -o data_file=data,extended_l2=on,compression_type=zstd image 1M",
	    "$c --object secret,id=s,data=x -o encrypt.format=luks,encrypt.key-secret=s,"
	    "encrypt.iter-time=10,encrypt.hash-alg=sha512 image 1M",
	    "$c image 1M; qemu-img snapshot -c one image; qemu-img bitmap --add image b",
	    "$c -o lazy_refcounts=on image 1M; (qemu-io -t writeback -c 'write 0 1M' -c flush "
	    "-c 'sigraise 9' image || :) >log 2>&1",
	};
	for (size_t i = 0; i < sizeof scripts / sizeof scripts[0]; i++)
		assert_string_equal(refusal(scripts[i], "type='qcow2' cache='none'", top), "");
	assert_string_equal(refusal("qemu-img create -q -f vpc image 1M", "type='vpc'", top), "");
}

static void read_only_and_corrupt_images_fail(void **)
{
	const char *said = refusal("truncate -s 1M image; chmod 444 image", "type='raw'", top);
	assert_string_equal(said,
			    expand("QEMU cannot open @/image for writing: Permission denied"));
	said = refusal("$c image 1M; printf '\\2' | dd of=image bs=1 seek=79 conv=notrunc 2>log",
		       "type='qcow2'", top);
	assert_non_null(strstr(said, "corrupt"));
}

/* The store is on a disk whose sectors have 4 KiB. */
static void the_store_decides_the_alignment(void **)
{
	const char *odd = "truncate -s 8225280 image";
	if (unshare(CLONE_NEWNS) != 0 || mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0)
		skip();
	assert_true(
	    scratch_holds("truncate -s 16M disk; mkdir 4k; d=$(losetup -b 4096 -f --show disk);"
			  "mkfs.ext4 -q $d; mount $d 4k; losetup -d $d"));
	const char *store = VT_WORD("%s/4k", top);
	bool refused = strstr(refusal(odd, "type='raw' cache='none'", store), "alignment");
	bool cached_passes = !refusal(odd, "type='raw'", store)[0];
	bool even_passes = !refusal("truncate -s 8M image", "type='raw' cache='none'", store)[0];
	assert_int_equal(umount(store), 0);
	assert_true(refused && cached_passes && even_passes);
}

static int make_folder(void **)
{
	scratch_make("");
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(sound_images_pass),
	    cmocka_unit_test(read_only_and_corrupt_images_fail),
	    cmocka_unit_test(the_store_decides_the_alignment),
	};
	return cmocka_run_group_tests(tests, make_folder, scratch_remove);
}
