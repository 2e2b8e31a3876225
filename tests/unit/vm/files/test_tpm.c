// SPDX-License-Identifier: GPL-2.0-or-later
/* The state of an emulated TPM is copied whole, and never lost to another one. With a real swtpm:
 * ocf-tester/tpm.sh. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "vm/files/tpm.h"

#define STATE "tpm2/tpm2-00.permall"

static char dir[64], here[80], there[80];

static int setup(void **)
{
	char path[128];
	snprintf(dir, sizeof dir, "/tmp/vmtwin-tpm.XXXXXX");
	if (!mkdtemp(dir))
		return -1;
	snprintf(here, sizeof here, "%s/here", dir);
	snprintf(there, sizeof there, "%s/there", dir);
	snprintf(path, sizeof path, "%s/tpm2", here);
	return mkdir(here, 0711) | mkdir(path, 0700);
}

static int teardown(void **)
{
	char command[128];
	snprintf(command, sizeof command, "rm -rf %s", dir);
	return system(command);
}

static void put(const char *base, const char *name, const char *text)
{
	char path[256];
	snprintf(path, sizeof path, "%s/%s", base, name);
	FILE *f = fopen(path, "w");
	assert_non_null(f);
	fputs(text, f);
	assert_int_equal(fclose(f), 0);
}

static void unlink_in(const char *base, const char *name)
{
	char path[256];
	snprintf(path, sizeof path, "%s/%s", base, name);
	assert_int_equal(unlink(path), 0);
}

static void has(const char *base, const char *name, const char *text)
{
	char path[256], found[64] = "";
	snprintf(path, sizeof path, "%s/%s", base, name);
	FILE *f = fopen(path, "r");
	if (!text) {
		assert_null(f);
		return;
	}
	assert_non_null(f);
	assert_non_null(fgets(found, sizeof found, f));
	fclose(f);
	assert_string_equal(found, text);
}

static void nothing_is_made_of_nothing(void **)
{
	struct stat st;
	put(here, "tpm2/.lock", "");
	assert_int_equal(vt_tpm_copy(here, there, VT_TPM_STAYS, NULL), 0);
	assert_int_equal(vt_tpm_copy(there, here, VT_TPM_KEPT, NULL), 0);
	assert_int_equal(stat(there, &st), -1);
}

static void the_state_is_copied_once(void **)
{
	put(here, STATE, "sealed");
	put(here, "tpm2/TMP2-00.permal", "half of it");
	assert_int_equal(vt_tpm_copy(here, there, VT_TPM_STAYS, NULL), 1);
	has(there, STATE, "sealed");
	has(there, "tpm2/TMP2-00.permal", NULL);
	put(there, STATE, "sealed since");
	assert_int_equal(vt_tpm_copy(here, there, VT_TPM_STAYS, NULL), 0);
	has(there, STATE, "sealed since");
}

static void another_one_is_kept(void **)
{
	put(here, STATE, "of the unit");
	assert_int_equal(vt_tpm_copy(here, there, VT_TPM_KEPT, NULL), 1);
	assert_int_equal(vt_tpm_copy(here, there, VT_TPM_KEPT, NULL), 0); /* it is the same */
	has(there, STATE VT_TPM_REPLACED, NULL);
	put(there, STATE, "of this host");
	assert_int_equal(vt_tpm_copy(here, there, VT_TPM_KEPT, NULL), 1);
	has(there, STATE, "of the unit");
	has(there, STATE VT_TPM_REPLACED, "of this host");
	put(here, STATE, "of the unit since");
	assert_int_equal(vt_tpm_copy(here, there, VT_TPM_KEPT, NULL), 1);
	has(there, STATE VT_TPM_REPLACED, "of this host");
	put(here, STATE, "copied again");
	unlink_in(there, STATE VT_TPM_REPLACED);
	assert_int_equal(vt_tpm_copy(here, there, VT_TPM_DROPPED, NULL), 1);
	has(there, STATE, "copied again");
	has(there, STATE VT_TPM_REPLACED, NULL);
}

/* swtpm's user owns the directory, and root copies from it. */
static void links_are_not_followed(void **)
{
	char link[128];
	struct vt_fail fail = {.code = 0};
	put(dir, "secret", "of root");
	snprintf(link, sizeof link, "%s/" STATE, here);
	assert_int_equal(symlink("../../secret", link), 0);
	assert_int_equal(vt_tpm_copy(here, there, VT_TPM_STAYS, &fail), -ELOOP);
	assert_non_null(strstr(fail.text, "cannot copy the state of the TPM"));
	has(there, STATE, NULL);
}

static void a_place_has_a_uuid(void **)
{
	char place[VT_PATH_MAX];
	assert_int_equal(vt_tpm_place(place, "0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11"), 0);
	assert_string_equal(place, VT_TPM_LIBVIRT "/0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11");
	assert_int_equal(vt_tpm_place(place, ""), -EINVAL);
	assert_int_equal(vt_tpm_place(place, "../../../../../../../../../../../etc"), -EINVAL);
}

/* ---- with libvirt's place ---- */

#define UUID "0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11"
#define PLACE VT_TPM_LIBVIRT "/" UUID

/* In a mount namespace of its own: the machine's libvirt has no part in this. */
static int setup_place(void **state)
{
	bool own = geteuid() == 0 && unshare(CLONE_NEWNS) == 0 &&
		   mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0 &&
		   mount("none", "/var/lib", "tmpfs", 0, NULL) == 0 &&
		   mount("none", "/run", "tmpfs", 0, NULL) == 0;
	int rc = setup(state);
	if (rc == 0 && own)
		rc = mkdir("/var/lib/libvirt", 0755) | mkdir(VT_TPM_LIBVIRT, 0711) |
		     mkdir(PLACE, 0711) | mkdir(PLACE "/tpm2", 0700);
	*state = own ? here : NULL;
	return rc;
}

static void it_is_bound_while_the_vm_runs(void **state)
{
	char own[96];
	if (!*state)
		skip();
	snprintf(own, sizeof own, "%s/" VT_TPM_DIR, here);
	put(PLACE, STATE, "of libvirt");
	assert_int_equal(vt_tpm_bind("vm1", UUID, here, NULL), 1);
	has(own, STATE, "of libvirt");
	put(PLACE, STATE, "written since");
	has(own, STATE, "written since");
	assert_int_equal(vt_tpm_bind("vm1", UUID, here, NULL), 0); /* it is already */
	assert_int_equal(vt_tpm_save(UUID, here, NULL), 0);
	assert_int_equal(vt_tpm_unbind("vm1", NULL), 0);
	assert_int_equal(vt_tpm_unbind("vm1", NULL), 0);
	has(PLACE, STATE, "of libvirt");
	assert_int_equal(vt_tpm_save(UUID, here, NULL), 0); /* started without the cluster */
	has(own, STATE, "written since");
	assert_int_equal(vt_tpm_bind("vm1", UUID, here, NULL), 0);
	has(PLACE, STATE, "written since");
	assert_int_equal(vt_tpm_release("vm1", UUID, here, NULL), 0);
	has(PLACE, STATE, "written since");
	has(PLACE, STATE VT_TPM_REPLACED, "of libvirt");
}

static void a_copy_follows_until_the_next_start(void **state)
{
	char own[96], mark[112];
	if (!*state)
		skip();
	snprintf(own, sizeof own, "%s/" VT_TPM_DIR, here);
	snprintf(mark, sizeof mark, "%s/.copy", own);
	put(PLACE, STATE, "1");
	assert_int_equal(vt_tpm_save(UUID, here, NULL), 1);
	put(PLACE, STATE, "2");
	assert_int_equal(vt_tpm_save(UUID, here, NULL), 0);
	has(own, STATE, "2");
	put(PLACE, STATE, "3"); /* and then the host crashes */
	assert_int_equal(vt_tpm_bind("vm1", UUID, here, NULL), 1);
	has(own, STATE, "3");
	assert_int_equal(access(mark, F_OK), -1);
	assert_int_equal(vt_tpm_unbind("vm1", NULL), 0);
	/* of the other host, which had this release first: that is the VM's own */
	assert_int_equal(symlink("the-other-host", mark), 0);
	put(PLACE, STATE, "of this host");
	assert_int_equal(vt_tpm_save(UUID, here, NULL), 0);
	has(own, STATE, "3");
	assert_int_equal(vt_tpm_bind("vm1", UUID, here, NULL), 0);
	has(own, STATE, "3");
	assert_int_equal(vt_tpm_unbind("vm1", NULL), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup_teardown(nothing_is_made_of_nothing, setup, teardown),
	    cmocka_unit_test_setup_teardown(the_state_is_copied_once, setup, teardown),
	    cmocka_unit_test_setup_teardown(another_one_is_kept, setup, teardown),
	    cmocka_unit_test_setup_teardown(links_are_not_followed, setup, teardown),
	    cmocka_unit_test(a_place_has_a_uuid),
	    cmocka_unit_test_setup_teardown(it_is_bound_while_the_vm_runs, setup_place, teardown),
	    cmocka_unit_test_setup_teardown(a_copy_follows_until_the_next_start, setup_place,
					    teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
