// SPDX-License-Identifier: GPL-2.0-or-later
/* What an engine gets from a split becomes the same files again, in each way, or an error. */
#include "tests/unit/backup/segments/plain_view.h"

#include <sched.h>
#include <stdio.h>
#include <sys/mount.h>

#include "backup/segments/join.h"
#include "backup/segments/split.h"
#include "backup/segments/unpack.h"

#define SAME_BYTES(folder) \
	"qemu-img compare -q -f raw -F raw 'source/files/my disk' '" folder "/files/my disk'"
#define A_SEGMENT "$(find saved/segments -type f | sort | head -n 1)"

/* cp stands for the engine. Returns the result of split_close(). */
static int save(void)
{
	struct split split;
	const struct split_options options = {.source = VT_WORD("%s/source", home),
					      .at = VT_WORD("%s/point", home),
					      .hashing = &hashing};
	assert_int_equal(split_open(&split, &options, &why), 0);
	int status = shell("rm -rf saved && cp -a point saved 2>/dev/null");
	int rc = split_close(&split, &why);
	assert_int_equal(status != 0, rc < 0);
	return rc;
}

static ssize_t read_pipe(void *pipe, void *bytes, size_t cap, struct vt_fail *)
{
	return (ssize_t)fread(bytes, 1, cap, pipe);
}

static int go_on(void *, struct vt_fail *)
{
	return 0;
}

static void fetch_files(void)
{
	why = (struct vt_fail){};
	assert_int_equal(shell("rm -rf into && mkdir into && cp -a saved/files saved/segments.list "
			       "into"),
			 0);
}

static int unpack_tar(const char *filter, const char *into)
{
	FILE *tar =
	    popen(VT_WORD("tar -C %s/saved -c files segments segments.list%s", home, filter), "r");
	fetch_files();
	int rc = unpack_archive(read_pipe, tar, into, &why);
	pclose(tar);
	return rc;
}

/* Each way has this result. */
static void unpacks(int expected)
{
	const char *into = VT_WORD("%s/into", home);
	const char *is_right =
	    SAME_BYTES("into") " && test \"$(stat -c '%s %a %y' into/files/*)\" = "
			       "\"$(stat -c '%s %a %y' source/files/*)\"";
	assert_int_equal(unpack_tar("", NULL), expected);
	assert_int_equal(unpack_tar("", into), expected);
	assert_true(expected < 0 || shell(is_right) == 0);
	fetch_files();
	assert_int_equal(unpack_directory(VT_WORD("%s/saved", home), into, go_on, NULL, &why),
			 expected);
	assert_true(expected < 0 || shell(is_right) == 0);
}

/* Returns the exit status of the command, which finds the whole files in the folder `joined`. */
static int while_joined(const char *command)
{
	const char *at = VT_WORD("%s/joined", home);
	mkdir(at, 0700);
	pid_t server = join_open(VT_WORD("%s/saved", home), at, &why);
	assert_true(server > 0);
	int status = shell(command);
	join_close(server, at);
	return status;
}

static void a_file_comes_back_and_its_holes_cost_nothing(void **)
{
	guest_writes(STORE_SEGMENT - 2, "across");
	guest_writes((3UL << 30) + 77, "an odd end");
	back_up((struct hashing){});
	assert_int_equal(save(), 0);
	assert_int_equal(shell("test $(du -sm --apparent-size saved | cut -f1) -le 10"), 0);
	unpacks(0);
	assert_int_equal(shell("test $(du -sm into | cut -f1) -le 2"), 0);
	assert_int_equal(while_joined(
			     SAME_BYTES("joined") " && test \"$(ls joined)\" = files && cmp "
						  "joined/files/vm.xml source/files/vm.xml"),
			 0);
}

static void the_engine_gets_no_stray(void **)
{
	put(0, "stray");
	assert_int_equal(save(), -EILSEQ);
}

static void what_a_restore_has_kept_is_left_out(void **)
{
	assert_int_equal(shell("mkdir -p source/files/unused/before-restore-1 "
			       "source/files/unused/other && "
			       "truncate -s 9M source/files/unused/before-restore-1/disk"),
			 0);
	back_up((struct hashing){});
	assert_int_equal(save(), 0);
	assert_int_equal(shell("test \"$(ls saved/files/unused) $(wc -l <saved/segments.list)\" = "
			       "'other 1'"),
			 0);
}

static void a_wrong_segment_is_refused(void **)
{
	assert_int_equal(save(), 0);
	assert_int_equal(shell("printf x | dd of=" A_SEGMENT " conv=notrunc status=none"), 0);
	unpacks(-EBADMSG);
}

static void a_missing_segment_is_no_hole(void **)
{
	assert_int_equal(save(), 0);
	assert_int_equal(unpack_tar(" 2>/dev/null | head -c 1000000", NULL), -EIO);
	assert_int_equal(shell("rm " A_SEGMENT), 0);
	unpacks(-EBADMSG);
	assert_int_equal(while_joined("LC_ALL=C head -c 1 'joined/files/my disk' 2>&1 | grep -q "
				      "'Input/output error'"),
			 0);
}

static void the_list_leads_nowhere_else(void **)
{
	assert_int_equal(save(), 0);
	assert_int_equal(shell("echo kept >outside && ln -sf ../../outside 'saved/files/my disk'"),
			 0);
	assert_int_equal(unpack_tar("", VT_WORD("%s/into", home)), -EBADMSG);
	assert_int_equal(shell("sed -i 's|my disk|../../outside|' saved/segments.list"), 0);
	assert_int_equal(unpack_tar("", VT_WORD("%s/into", home)), -EBADMSG);
	assert_int_equal(shell("test $(cat outside) = kept"), 0);
}

static int set_up_mounts(void **)
{
	if (unshare(CLONE_NEWNS) != 0)
		return -1;
	return mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL);
}

static void needs_root(void **)
{
	print_message("mounts need root and /dev/fuse\n");
	skip();
}

int main(void)
{
	const struct CMUnitTest none[] = {cmocka_unit_test(needs_root)};
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup_teardown(a_file_comes_back_and_its_holes_cost_nothing, setup,
					    teardown),
	    cmocka_unit_test_setup_teardown(the_engine_gets_no_stray, setup, teardown),
	    cmocka_unit_test_setup_teardown(what_a_restore_has_kept_is_left_out, setup, teardown),
	    cmocka_unit_test_setup_teardown(a_wrong_segment_is_refused, setup, teardown),
	    cmocka_unit_test_setup_teardown(a_missing_segment_is_no_hole, setup, teardown),
	    cmocka_unit_test_setup_teardown(the_list_leads_nowhere_else, setup, teardown),
	};
	if (geteuid() != 0 || access("/dev/fuse", W_OK) != 0)
		return cmocka_run_group_tests(none, NULL, NULL);
	return cmocka_run_group_tests(tests, set_up_mounts, NULL);
}
