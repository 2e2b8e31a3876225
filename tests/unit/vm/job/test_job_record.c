// SPDX-License-Identifier: GPL-2.0-or-later
/* A job's record among a unit's files, and the marks that release 0.5.0 has left in its place. */
#include "tests/unit/scratch.h"

#include "base/process/spawn.h"
#include "vm/job/record.h"

static void begin_with(const char *script)
{
	assert_true(scratch_holds("find . -mindepth 1 -delete") && scratch_holds(script));
}

static struct job_record restore_in(enum vt_job_phase phase)
{
	struct job_record record = {.job = {VT_JOB_RESTORE, phase, "host1", 1000},
				    .starts = true,
				    .backup = {"/mnt/caf\xe9 \"x\"", "vm1", "VM 1", 86400}};
	assert_true(job_record_set_words(&record, ARGV("restore", "vm1", "--from", "/mnt/a b")));
	return record;
}

static void it_is_read_as_it_was_written(void **)
{
	struct job_record wrote = restore_in(VT_RESTORE_REPLACING), read;
	begin_with("true");
	assert_false(job_record_read(&read, "vm1", top));
	assert_int_equal(job_record_write(&wrote, "vm1", top), 0);
	assert_true(job_record_read(&read, "vm1", top) && job_record_has_mixed_files(top));
	assert_true(vt_job_same(&read.job, &wrote.job) && read.starts);
	assert_string_equal(read.job.command, "vmtwin restore vm1 --from '/mnt/a b'");
	assert_memory_equal(&read.backup, &wrote.backup, sizeof read.backup);
	assert_true(vt_job_finishes_itself(&read.job));
	assert_true(scratch_holds("chown 1 " JOB_RECORD));
	assert_false(job_record_read(&read, "vm1", top));
	assert_false(job_record_set_words(&read, ARGV("restore", "two\nlines")));
}

static void fetched_files_go_with_it(void **)
{
	const struct job_record record = restore_in(VT_RESTORE_STOPPING);
	begin_with("mkdir -p unused/restoring/ready unused/before-restore-1");
	assert_int_equal(job_record_write(&record, "vm1", top), 0);
	assert_false(job_record_has_mixed_files(top));
	assert_int_equal(job_record_remove(record.job.phase, "vm1", top), 0);
	assert_true(
	    scratch_holds("test \"$(find . | xargs)\" = '. ./unused ./unused/before-restore-1'"));
}

#define KEYS(new)                                                                                  \
	"printf 'source\\0p\\0unit\\0vm1\\0domain\\0VM\\0begun\\0%s\\0new\\0%s\\0starts\\0%s\\0' " \
	"7 " new " 1 "

static void expect_old(const char *script, const char *unit, enum vt_job_phase phase,
		       const char *command)
{
	struct job_record record;
	begin_with(script);
	assert_true(job_record_read(&record, unit, top));
	assert_int_equal(record.job.phase, phase);
	assert_string_equal(record.job.command, command);
	assert_true(record.starts == (phase != VT_RESTORE_REFETCHING));
	assert_false(vt_job_finishes_itself(&record.job));
	assert_int_equal(job_record_discard(top), 0);
	assert_true(scratch_holds("test -z \"$(find . -type f)\""));
}

static void the_marks_of_the_previous_release_are_records(void **)
{
	expect_old("echo revert >.restoring; mkdir vmtwin-snapshot; touch vmtwin-snapshot/starts",
		   "vm1", VT_REVERT_REPLACING, "vmtwin revert vm1");
	expect_old(KEYS("0") ">.restoring", "vm1", VT_RESTORE_REPLACING, "vmtwin restore vm1");
	expect_old("touch .restoring", "vm1", VT_RESTORE_REFETCHING, "vmtwin restore vm1");
	expect_old(KEYS("0") ">.restored", "vm1", VT_RESTORE_STARTING, "vmtwin restore vm1");
	expect_old(KEYS("1") ">.restored", "old", VT_RESTORE_NEW_PROTECTING,
		   "vmtwin restore vm1 --as old");
}

static int make_directory(void **)
{
	scratch_make("true");
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(it_is_read_as_it_was_written),
	    cmocka_unit_test(fetched_files_go_with_it),
	    cmocka_unit_test(the_marks_of_the_previous_release_are_records),
	};
	return cmocka_run_group_tests(tests, make_directory, scratch_remove);
}
