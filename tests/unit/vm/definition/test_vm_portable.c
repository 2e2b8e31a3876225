// SPDX-License-Identifier: GPL-2.0-or-later
/* What libvirt 11.3 prints, and what 9.0 accepts of it. tests/machines/t_mixed.sh asks both. */
#include "tests/unit/unit.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "vm/definition/portable.h"
#include "vm/disks/saved.h"

#define TYPE "    <type arch='x86_64' machine='pc-q35-7.2'>hvm</type>\n"
#define FEATURES \
	"    <firmware>\n      <feature enabled='no' name='secure-boot'/>\n    </firmware>\n"
#define LOADER "    <loader readonly='yes' type='pflash'>/usr/share/OVMF/OVMF_CODE_4M.fd</loader>\n"
#define NVRAM "    <nvram template='/usr/share/OVMF/OVMF_VARS_4M.fd'>/a/vm1_VARS.fd</nvram>\n"
#define ITCO "    <watchdog model='itco' action='reset'/>\n"
#define OTHER_WATCHDOG "    <watchdog model='i6300esb' action='reset'/>\n"
#define DOMAIN(os, devices) \
	"<domain>\n" os "  </os>\n  <devices>\n" devices "  </devices>\n</domain>\n"

#define NEWER DOMAIN("  <os firmware='efi'>\n" TYPE FEATURES LOADER NVRAM, OTHER_WATCHDOG ITCO)
#define OLDER DOMAIN("  <os>\n" TYPE LOADER NVRAM, OTHER_WATCHDOG)

static void becomes(const char *xml, const char *expected)
{
	char *portable = vm_portable(xml);
	assert_string_equal(portable, expected);
	free(portable);
}

static void stays(const char *xml)
{
	becomes(xml, xml);
}

static void what_a_newer_libvirt_adds_is_left_out(void **)
{
	becomes(NEWER, OLDER);
	becomes("<domainsnapshot>\n" NEWER NEWER "</domainsnapshot>\n",
		"<domainsnapshot>\n" OLDER OLDER "</domainsnapshot>\n");
}

static void what_the_user_chose_stays(void **)
{
	stays(OLDER);
	stays("");
	/* Without its request this VM would boot with a BIOS. */
	stays(DOMAIN("  <os firmware='efi'>\n" TYPE FEATURES "    <loader secure='no'/>\n", ""));
	stays(DOMAIN("  <os firmware='efi'>\n" TYPE FEATURES, "") OLDER);
	stays(DOMAIN("  <os>\n", "    <watchdog model='itco' action='poweroff'/>\n"));
	stays("<domain>\n  <metadata>\n" NEWER "  </metadata>\n</domain>\n");
}

static void both_forms_are_the_same_definition(void **)
{
	struct vm_saved saved = {.host = "host1"}, found;
	char as_before[2048];
	snprintf(as_before, sizeof as_before,
		 NEWER "<!-- Saved by vmtwin on host1 (%016" PRIx64 ").\n-->\n",
		 vm_saved_sum(NEWER));
	char *now = vm_saved_format(NEWER, &saved);
	assert_memory_equal(now, OLDER, strlen(OLDER));
	const char *const texts[] = {as_before, now};
	for (size_t i = 0; i < 2; i++) {
		const char *edited =
		    DOMAIN("  <os firmware='efi'>\n" TYPE FEATURES LOADER NVRAM, ITCO);
		vm_saved_parse(texts[i], &found);
		assert_true(found.intact);
		assert_true(vm_saved_had_sum(NEWER, found.sum));
		assert_false(vm_saved_had_sum(edited, found.sum));
		vm_saved_free(&found);
	}
	free(now);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    cmocka_unit_test(what_a_newer_libvirt_adds_is_left_out),
	    cmocka_unit_test(what_the_user_chose_stays),
	    cmocka_unit_test(both_forms_are_the_same_definition),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
