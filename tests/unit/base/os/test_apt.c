// SPDX-License-Identifier: GPL-2.0-or-later
/* What apt-get says that it would do. */
#include "tests/unit/unit.h"

#include "base/os/apt.h"

static struct vt_apt_plan plan;

static void the_plan_has_what_comes_and_what_stays(void **)
{
	vt_apt_plan_parse(&plan,
			  "Calculating upgrade...\n"
			  "The following packages were automatically installed and are no longer "
			  "required:\n  old\n"
			  "The following packages have been kept back:\n  pcs qemu-utils\n  "
			  "qemu-system-x86\n"
			  "The following upgrades have been deferred due to phasing:\n  sudo\n"
			  "The following packages will be upgraded:\n  libc6\n"
			  "1 upgraded, 1 newly installed, 0 to remove and 4 not upgraded.\n"
			  "Inst libc6 [2.36-9] (2.36-9+deb12u1 Debian:12.1/stable [amd64])\n"
			  "Conf libc6 (2.36-9+deb12u1 Debian:12.1/stable [amd64])\n"
			  "Inst linux-image-6.1.0-9-amd64");
	assert_string_equal(plan.installs, "libc6 linux-image-6.1.0-9-amd64");
	assert_string_equal(plan.kept_back, "pcs qemu-utils qemu-system-x86 sudo");
	vt_apt_plan_parse(&plan, "\n\nInst \n ");
	assert_string_equal(plan.installs, "");
	assert_string_equal(plan.kept_back, "");
}

static void only_kernels_are_taken_from_what_would_be_removed(void **)
{
	vt_apt_plan_parse(&plan,
			  "Remv linux-image-6.1.0-9-amd64 [6.1.27-1]\nRemv libfuse2 [2.9.9-6]\n"
			  "Remv linux-image-amd64 [6.1.27-1]\nRemv linux-headers-6.1.0-9-common "
			  "[6.1.27-1]\n"
			  "Remv linux-base [4.9]\nInst linux-image-6.1.0-10-amd64\n");
	assert_string_equal(plan.old_kernels,
			    "linux-image-6.1.0-9-amd64 linux-headers-6.1.0-9-common");
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(the_plan_has_what_comes_and_what_stays),
					   cmocka_unit_test(
					       only_kernels_are_taken_from_what_would_be_removed)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
