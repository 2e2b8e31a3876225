// SPDX-License-Identifier: GPL-2.0-or-later
/* What differs at a new VM's first boot, and how that is applied to a definition of later. */
#include "tests/unit/unit.h"

#include <string.h>

#include "vm/definition/first_boot.h"

#define DOMAIN(os, more, medium)                                                       \
	"<domain type='kvm'><name>web</name><memory>1</memory><os><type>hvm</type>" os \
	"</os>" more "<devices><disk type='file' device='cdrom'>" medium               \
	"<target dev='sda'/></disk></devices></domain>"
#define DESTROY "<on_reboot>destroy</on_reboot>"
#define FINAL DOMAIN("<boot dev='hd'/>", "", "")

static char *changes, *applied;
static GPtrArray *made;

static void boot(const char *first, const char *later)
{
	g_free(changes);
	g_free(applied);
	g_ptr_array_set_size(made, 0);
	changes = first_boot_changes(first, FINAL, "/scratch", made);
	assert_non_null(changes);
	applied = first_boot_apply(later, changes, "/unit/install");
	assert_non_null(applied);
}

#define has(text) assert_non_null(strstr(applied, text))
#define lacks(text) assert_null(strstr(applied, text))

static void a_cd_boots_once(void **)
{
	boot(DOMAIN("<boot dev='cdrom'/><boot dev='hd'/>", DESTROY, "<source file='/srv/a.iso'/>"),
	     DOMAIN("<boot dev='hd'/>", "<on_reboot>restart</on_reboot>", ""));
	has("file=\"/srv/a.iso\"");
	has(DESTROY);
	lacks("restart");
	assert_true(strstr(applied, "dev=\"cdrom\"") < strstr(applied, "dev=\"hd\""));
	assert_true(first_boot_ends_at_reboot(changes));
	assert_int_equal(made->len, 0);
}

static void a_cd_without_a_boot_order_is_an_installer_too(void **)
{
	boot(DOMAIN("", DESTROY, "<source file='/srv/a.iso'/>"), FINAL);
	assert_true(first_boot_ends_at_reboot(changes));
}

static void a_cd_that_was_inserted_since_stays(void **)
{
	boot(DOMAIN("", DESTROY, "<source file='/srv/a.iso'/>"),
	     DOMAIN("", "", "<source file='/unit/b.iso'/>"));
	has("/unit/b.iso");
	lacks("a.iso");
}

static void a_fetched_kernel_comes_from_the_unit(void **)
{
	boot(DOMAIN("<kernel>/scratch/k</kernel><initrd>/scratch/i</initrd><cmdline>a&amp;b</"
		    "cmdline>",
		    DESTROY, ""),
	     FINAL);
	has("<kernel>/unit/install/k</kernel>");
	has("<initrd>/unit/install/i</initrd>");
	has("<cmdline>a&amp;b</cmdline>");
	assert_true(first_boot_ends_at_reboot(changes));
	assert_int_equal(made->len, 2);
}

static void a_seed_outlasts_a_reboot(void **)
{
	boot(DOMAIN("<smbios mode='sysinfo'/>", DESTROY "<sysinfo type='smbios'/>",
		    "<source file='/scratch/seed.iso'/>"),
	     FINAL);
	has("file=\"/unit/install/seed.iso\"");
	has("<sysinfo");
	has("dev=\"hd\"");
	lacks("on_reboot");
	assert_false(first_boot_ends_at_reboot(changes));
	assert_string_equal(made->pdata[0], "seed.iso");
}

static void later_edits_stay(void **)
{
	boot(DOMAIN("<boot dev='cdrom'/>", DESTROY, "<source file='/srv/a.iso'/>"),
	     "<domain><name>web</name><memory>2</memory><os/><devices><disk type='file' "
	     "device='disk'><source file='/d'/><target dev='sda'/><boot order='1'/></disk>"
	     "</devices></domain>");
	has("<memory>2</memory>");
	lacks("a.iso");
	lacks("dev=\"cdrom\"");
}

static void other_texts_are_not_used(void **)
{
	assert_null(first_boot_changes("<a/>", FINAL, "/scratch", made));
	assert_null(first_boot_apply(FINAL, "<first-boot format='2'/>", "/unit"));
	assert_null(first_boot_apply(FINAL, "", "/unit"));
	assert_false(first_boot_ends_at_reboot("<domain>" DESTROY "</domain>"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_cd_boots_once),
	    cmocka_unit_test(a_cd_without_a_boot_order_is_an_installer_too),
	    cmocka_unit_test(a_cd_that_was_inserted_since_stays),
	    cmocka_unit_test(a_fetched_kernel_comes_from_the_unit),
	    cmocka_unit_test(a_seed_outlasts_a_reboot),
	    cmocka_unit_test(later_edits_stay),
	    cmocka_unit_test(other_texts_are_not_used),
	};
	made = g_ptr_array_new_with_free_func(g_free);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
