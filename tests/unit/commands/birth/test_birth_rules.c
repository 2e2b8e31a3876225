// SPDX-License-Identifier: GPL-2.0-or-later
/* What a clone must not share, where BitLocker is found, and which options `new` refuses. */
#include "tests/unit/unit.h"

#include "commands/birth/apart.h"
#include "commands/birth/bitlocker.h"
#include "commands/birth/virt_install.h"
#include "vm/disks/disks.h"

static void expect_apart(const char *device, const char *wanted, const char *unwanted)
{
	g_autofree char *xml =
	    g_strdup_printf("<domain><name>a</name><devices>%s</devices></domain>", device);
	DEF_AUTO struct def_vm def = def_read(xml);
	birth_set_apart(&def, "/unit", "b");
	g_autofree char *text = vm_disks_format_xml(def.doc);
	if (!strstr(text, wanted) || strstr(text, unwanted))
		fail_msg("%s", text);
}

static void a_clone_claims_nothing_of_its_original(void **)
{
	expect_apart("<serial type='file'><source path='/log/a'/></serial>", "/log/b-a", "/log/a");
	expect_apart("<serial type='pty'><log file='/log/a'/></serial>", "/log/b-a", "/log/a");
	expect_apart("<channel type='unix'><source mode='bind' path='/run/a'/></channel>",
		     "/run/b-a", "/run/a");
	expect_apart("<graphics type='vnc' port='5901' autoport='no'/>", "autoport=\"yes\"",
		     "5901");
	expect_apart("<vsock><cid auto='no' address='7'/></vsock>", "auto=\"yes\"", "address");
	expect_apart("<interface><target dev='tap7'/></interface>", "interface", "tap7");
	expect_apart("<interface><virtualport><parameters "
		     "interfaceid='x'/></virtualport></interface>",
		     "virtualport", "interfaceid");
}

static void a_clone_keeps_what_it_may_share(void **)
{
	expect_apart("<serial type='file'><source path='/unit/a'/></serial>", "/unit/a", "b-");
	expect_apart("<serial type='file'><source path='/dev/null'/></serial>", "/dev/null", "b-");
	expect_apart("<channel type='unix'><source mode='connect' path='/run/a'/></channel>",
		     "/run/a", "b-");
	expect_apart("<disk type='file'><source file='/a.iso'/><target dev='sda'/></disk>", "sda",
		     "b-");
}

static uint8_t disk[1 << 16];

static bool read_disk(void *, uint64_t offset, void *bytes, size_t len)
{
	if (offset > sizeof disk - len)
		return false;
	memcpy(bytes, disk + offset, len);
	return true;
}

static void put(size_t offset, const char *text)
{
	for (; *text; text++)
		disk[offset++] = (uint8_t)*text;
}

static void expect_gpt(size_t sector)
{
	memset(disk, 0, sizeof disk);
	put(sector, "EFI PART");
	put(sector + 72, "\2");
	put(2 * sector + 32, "\xff\xff\xff\xff\xff\xff\xff\xff");
	put(2 * sector + 2 * (size_t)128 + 32, "\14");
	put(12 * sector + 3, "NTFS    ");
	assert_false(bitlocker_is_on(read_disk, NULL));
	put(12 * sector + 3, "-FVE-FS-");
	assert_true(bitlocker_is_on(read_disk, NULL));
}

static void bitlocker_is_found_in_a_partition(void **)
{
	expect_gpt(512);
	expect_gpt(4096);
	memset(disk, 0, sizeof disk);
	put(446 + 16 + 8, "\4");
	put(4 * 512 + 3, "-FVE-FS-");
	assert_false(bitlocker_is_on(read_disk, NULL));
	put(510, "\x55\xaa");
	assert_true(bitlocker_is_on(read_disk, NULL));
}

static void only_whole_options_are_refused(void **)
{
	const char *why;
	assert_string_equal(virt_install_refuses(ARGV("--import", "--name=a"), &why), "--name");
	assert_string_equal(virt_install_refuses(ARGV("--noreboot"), &why), "--noreboot");
	assert_null(
	    virt_install_refuses(ARGV("--network", "none", "--noautoconsole", "-", ""), &why));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_clone_claims_nothing_of_its_original),
	    cmocka_unit_test(a_clone_keeps_what_it_may_share),
	    cmocka_unit_test(bitlocker_is_found_in_a_partition),
	    cmocka_unit_test(only_whole_options_are_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
