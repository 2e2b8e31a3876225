// SPDX-License-Identifier: GPL-2.0-or-later
/* What the messages of borg and restic mean. The lab's topics have the real programs print them. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <string.h>

#include "backup/repository/internal.h"

#define ID(c) c "123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
#define CLOSED "\nConnection closed by remote host. Is borg working on the server?\n"
#define TRACE "Traceback (most recent call last):\n  File \"x.py\"\n    raise IntegrityError\n"
#define MOVED "Warning: The repository at location /r was previously located at /s\n[yN] "
#define RETRY(file, why) "Load(<" file ">, 0, 0) returned error, retrying after 1s: " why "\n"
#define BAD_PACK RETRY("data/a123456789", "read /r/data/a1/" ID("a") ": input/output error")
#define THRICE(text) text text text
#define TEN_TIMES(text) THRICE(THRICE(text)) text

static void failures_name_a_remedy(void **)
{
	static const struct {
		const char *conf, *said;
		int code;
		const char *advice;
	} cases[] = {
	    {"borg = ssh://ops@nas:2222/./vms",
	     "Remote: ops@nas: Permission denied (publickey)." CLOSED, -EIO,
	     "`ssh-copy-id -p2222 ops@nas`"},
	    {"restic = sftp:ops@nas:vms", "subprocess ssh: Host key verification failed.", -EIO,
	     "`ssh ops@nas`"},
	    {"borg = ops@[fd00::1]:vms", "Remote: sh: 1: borg: not found" CLOSED, -EIO,
	     "ops@fd00::1 has no borg"},
	    {"borg = ssh://ops@nas/vms",
	     TRACE "PermissionError: [Errno 13] Permission denied: '/vms'", -EIO, "with /./"},
	    {"borg = /r", "borg mount not available: no FUSE support", -EIO, "python3-pyfuse3"},
	    {"borg = /r", "Data integrity error: Archive authentication did not verify",
	     -EKEYREJECTED, "Old tags"},
	    {"borg = /r", "Data integrity error: Segment entry checksum mismatch\n" TRACE, -EUCLEAN,
	     "--check"},
	    {"borg = /r",
	     "Failed to create/acquire the lock /r/lock ([Errno 28] No space left on device)",
	     -ENOSPC, "'keep'"},
	    {"restic = rest:http://me:secret@nas/",
	     "http://me:secret@nas/: 507 Insufficient Storage", -ENOSPC, "me:******@"},
	    {"borg = /r", "Local Exception\n" TRACE "KeyError: 7\n\nPlatform: Linux\n", -EIO,
	     "it: KeyError: 7"},
	    {"restic = /r", "panic: runtime error: invalid memory address", -ENOSPC,
	     "no free space"},
	    {"borg = ops@nas:vms", "Remote: Permission denied, please try again." CLOSED, -EIO,
	     "`ssh-copy-id ops@nas`"},
	    {"borg = ops@nas:vms", CLOSED, -EIO, "`ssh ops@nas`"},
	    {"restic = sftp:ops@nas:vms",
	     THRICE(RETRY("data/a123456789", "sftp: \"Failure\" (SSH_FX_FAILURE)")), -EUCLEAN,
	     "--check"},
	    {"restic = /r", "Fatal: circuit breaker open for file <data/a123456789>", -EUCLEAN,
	     "--check"},
	    {"restic = /r", "cannot dump file: path \"/unit.conf\" not found in snapshot", -ENOENT,
	     "no such file"},
	    {"borg = /r", MOVED "no\nAborting.\nRepository access aborted", -EIO,
	     "another address"},
	    {"borg = /r", MOVED "yes\nOSError: [Errno 5] Input/output error", -EUCLEAN, "--check"},
	    {"command = /save", "No space left on device", -EIO, "it; its errors were printed"},
	};
	static struct backup_conf conf;
	struct vt_fail why;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		assert_int_equal(backup_conf_parse(&conf, cases[i].conf, "f", &why), 0);
		if (output_explain_failure(&conf, "host2", "it", cases[i].said, &why) !=
			cases[i].code ||
		    !strstr(why.text, cases[i].advice) || strstr(why.text, "Platform"))
			fail_msg("%s: %s", cases[i].said, why.text);
	}
}

static void damage_has_names(void **)
{
	struct backup_point p[] = {{.id = "vmtwin-a"},
				   {.id = "vmtwin-b"},
				   {.id = "vmtwin-c"},
				   {.id = ID("0")}};
	struct backup_points points = {.point = p, .count = 4};
	assert_false(output_mark_damaged_archives(
	    "Analyzing archive private (1/2)\nprivate: f: New missing file "
	    "chunk\n"
	    "Analyzing archive vmtwin-a (2/2)\n3 orphaned objects found!\n",
	    &points));
	assert_true(output_mark_damaged_archives("Analyzing archive vmtwin-a (1/3)\n"
						 "vmtwin-a: f: New missing file chunk detected\n"
						 "Analyzing archive vmtwin-b (2/3)\n"
						 "Analyzing archive vmtwin-c (3/3)\n"
						 "Archive metadata block 12 is missing!\n",
						 &points));
	assert_true(p[0].damaged && !p[1].damaged && p[2].damaged && !p[3].damaged);
	output_mark_found_snapshots(" ... in snapshot 01234567 (2026-12-31 17:12:50)\n", &points);
	assert_true(p[3].damaged && !p[1].damaged);
}

static void damage_of_other_machines_is_counted(void **)
{
	struct backup_foreign_archives strangers;
	output_parse_damaged_foreign("Analyzing archive laptop (1/3)\n"
				     "laptop: a: New missing file chunk detected\n"
				     "laptop: b: New missing file chunk detected\n"
				     "Analyzing archive vmtwin-a (2/3)\n"
				     "vmtwin-a: f: New missing file chunk detected\n"
				     "Analyzing archive desk (3/3)\n",
				     &strangers);
	assert_int_equal(strangers.count, 1);
	assert_string_equal(strangers.first, "laptop");
}

static void bad_entries_have_a_place(void **)
{
	static struct object_ids ids;
	output_parse_bad_entries(
	    "Data integrity error: Segment entry checksum mismatch [segment 5, offset "
	    "8]\nInvalid segment magic [segment 5, offset 80]\n[segment ../x, offset "
	    "1]\nSegment entry checksum mismatch [segment 5, offset 8]\n",
	    &ids);
	assert_int_equal(ids.count, 2);
	assert_true(object_ids_contain(&ids, "5@8") && object_ids_contain(&ids, "5@80"));
}

static void only_bad_packs_are_taken_out(void **)
{
	static struct object_ids ids;
	output_parse_ids("Pack ID does not match, want " ID("a") ", got " ID("b") "\n",
			 OUTPUT_BAD_PACK, &ids);
	output_parse_ids("pack " ID("a") " contains 2 errors\npack ../../x contains 1 errors\n",
			 OUTPUT_BAD_PACK, &ids);
	output_parse_ids("pack " ID("c") " failed to download\n", OUTPUT_BAD_PACK, &ids);
	assert_int_equal(ids.count, 1);
	assert_string_equal(ids.id[0], ID("a"));
}

static void an_unreadable_file_is_recognised(void **)
{
	static struct object_ids ids;
	assert_true(output_reports_unreadable(TRACE "OSError: [Errno 5] Input/output error\n"));
	assert_true(output_reports_unreadable(THRICE(BAD_PACK)));
	assert_false(output_reports_unreadable(BAD_PACK "Pack ID does not match"));
	assert_false(
	    output_reports_unreadable(TEN_TIMES(RETRY("data/a123456789", "connection refused"))));
	assert_false(output_reports_unreadable_index(THRICE(BAD_PACK)));
	assert_true(output_reports_unreadable_index(
	    THRICE(RETRY("index/a123456789", "input/output error"))));
	output_parse_ids(THRICE(BAD_PACK), OUTPUT_UNREADABLE_PACK, &ids);
	assert_int_equal(ids.count, 1);
	assert_string_equal(ids.id[0], "a1234567");
}

/* restic 0.14 lists the other snapshots when it has given one up after ten retries. */
static void only_retries_of_one_file_are_endless(void **)
{
	assert_false(output_reports_endless_retries(TEN_TIMES(BAD_PACK)));
	assert_false(output_reports_endless_retries(
	    TEN_TIMES(BAD_PACK) RETRY("data/b123456789", "input/output error")));
	assert_true(output_reports_endless_retries(TEN_TIMES(BAD_PACK) BAD_PACK));
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    cmocka_unit_test(failures_name_a_remedy),
	    cmocka_unit_test(damage_of_other_machines_is_counted),
	    cmocka_unit_test(bad_entries_have_a_place),
	    cmocka_unit_test(damage_has_names),
	    cmocka_unit_test(only_bad_packs_are_taken_out),
	    cmocka_unit_test(an_unreadable_file_is_recognised),
	    cmocka_unit_test(only_retries_of_one_file_are_endless),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
