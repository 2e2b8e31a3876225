// SPDX-License-Identifier: GPL-2.0-or-later
/* Running VMs, found by the files that libvirt keeps. */
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/ready/running.h"
#include "vm/unit/dirs.h"

static char dir[] = "/tmp/vmtwin-running-XXXXXX";

static void put_file(const char *name, long number)
{
	char path[256];
	snprintf(path, sizeof path, "%s/%s", dir, name);
	FILE *file = fopen(path, "we");
	assert_non_null(file);
	fprintf(file, "%ld", number);
	fclose(file);
}

static void add(const char *domain, time_t since, void *ctx)
{
	assert_true(since > 0);
	vt_unprotected_add(ctx, domain);
}

static void only_living_domains_count(void **)
{
	static const char *const files[] = {"web.pid",
					    "web.xml",
					    "Bob&apos;s &amp;lt;.pid",
					    "Bob's &lt;.xml",
					    "driver.pid",
					    "vmtwin-trial-web.pid",
					    "vmtwin-trial-web.xml",
					    "dead.xml"};
	struct vt_unprotected found = {.count = 0};
	char text[VT_UNPROTECTED_TEXT];
	for (size_t i = 0; i < sizeof files / sizeof files[0]; i++)
		put_file(files[i], getpid());
	put_file("dead.pid", 0x7ffffff0); /* above the kernel's limit */
	vt_running_visit(dir, add, &found);
	assert_string_equal(vt_unprotected_text(&found, text), "Bob's &lt;, web");
}

static void names_that_do_not_fit_are_counted(void **)
{
	struct vt_unprotected sent = {.count = 0}, taken;
	char text[VT_UNPROTECTED_TEXT];
	struct vt_kv kv;
	for (int i = 0; i < 200; i++)
		vt_unprotected_add(&sent, "x");
	vt_kv_init(&kv);
	vt_unprotected_put(&sent, &kv);
	vt_unprotected_take(&taken, &kv, "");
	assert_non_null(strstr(vt_unprotected_text(&taken, text), "x, x and 51 more"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_living_domains_count),
	    cmocka_unit_test(names_that_do_not_fit_are_counted),
	};
	int failed = 1;
	if (mkdtemp(dir))
		failed = cmocka_run_group_tests(tests, NULL, NULL);
	dir_remove_tree(dir, &(struct vt_fail){});
	return failed;
}
