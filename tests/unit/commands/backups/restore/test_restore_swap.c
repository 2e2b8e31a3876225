// SPDX-License-Identifier: GPL-2.0-or-later
/* The exchange of a unit's files, ended after each of its renames. */
#include "tests/unit/scratch.h"

#include <errno.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "commands/backups/restore/swap.h"

static int renames_left;

int renameat2(int from_dir, const char *from, int to_dir, const char *to, unsigned flags)
{
	errno = EIO;
	if (renames_left-- <= 0)
		return -1;
	return (int)syscall(SYS_renameat2, from_dir, from, to_dir, to, flags);
}

static bool holds(const char *script)
{
	char all[2048];
	snprintf(all, sizeof all, "set -e; cd @; %s", script);
	return system(expand(all)) == 0; /* NOLINT(cert-env33-c) */
}

#define IS(kind) "diff -r -x unused -x " JOB_RECORD " vm " kind " >/dev/null"

static void each_step(void **)
{
	const struct job_backup backup = {"a point", "vm1", "m", 86400};
	struct vt_fail why;
	char directory[64];
	int steps = 0;
	scratch_make("mkdir -p old/tpm new/tpm vm; for f in a m.xml z tpm/state .hidden; do "
		     "echo old >old/$f; echo new >new/$f; done; touch old/only-old new/only-new");
	snprintf(directory, sizeof directory, "%s/vm", top);
	for (;; steps++) {
		assert_true(holds("rm -r vm; cp -a old vm; mkdir -p vm/" VM_RESTORE_WORK
				  "; cp -a new vm/" RESTORE_READY "; touch vm/" JOB_RECORD));
		renames_left = steps;
		if (restore_swap(&backup, directory, &why) == 0)
			break;
		/* This is all that an older agent goes by. */
		assert_true(holds("test ! -e vm/m.xml || " IS("old") " || " IS("new")));
		assert_true(restore_has_prepared(directory));
		renames_left = 100;
		assert_int_equal(restore_swap(&backup, directory, &why), 0);
		assert_true(holds("test -e vm/" JOB_RECORD));
		assert_true(
		    holds(IS("new") "; diff -r old vm/unused/before-restore-19700102T000000Z"));
	}
	assert_int_equal(steps, 13);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(each_step)};
	return cmocka_run_group_tests(tests, NULL, scratch_remove);
}
