// SPDX-License-Identifier: GPL-2.0-or-later
/* Mounting the unit's directory, whatever the worker inherited of whoever started it. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/mounts/mount.h"
#include "mirror/path/assembly/data_path.h"

static void ignore(void *)
{
}

static void ignore_text(void *, [[maybe_unused]] const char *text)
{
}

static void ignore_error(void *, [[maybe_unused]] int error, [[maybe_unused]] const char *text)
{
}

/* libfuse 3.17 mounts by a process of its own, and fails if it can't be waited for ("No child
 * processes"). */
static void mounts_where_sigchld_was_ignored(void **)
{
	char top[] = "/tmp/vmtwin-front.XXXXXX", data[64], mnt[64], type[64];
	struct ring *ring;
	struct data_path *path = NULL;
	struct vt_fail fail = {};
	if (geteuid() != 0 || access("/dev/fuse", R_OK | W_OK) != 0 || unshare(CLONE_NEWNS) != 0 ||
	    mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0)
		skip();
	assert_non_null(mkdtemp(top));
	snprintf(data, sizeof data, "%s/data", top);
	snprintf(mnt, sizeof mnt, "%s/mnt", top);
	/* a file system of its own: no directory stays immutable after the test */
	assert_int_equal(mount("none", top, "tmpfs", 0, NULL), 0);
	assert_int_equal(mkdir(data, 0700), 0);
	assert_int_equal(mkdir(mnt, 0700), 0);
	assert_int_equal(ring_open(&ring, 64), 0);
	struct pool *pool = pool_create(64);
	struct data_path_config config = {.unit = "front", .data_dir = data, .mount_dir = mnt};
	struct path_events events = {.resync_done = ignore,
				     .stream_broken = ignore_text,
				     .disk_failed = ignore_error,
				     .mount_gone = ignore,
				     .carried = ignore};
	signal(SIGCHLD, SIG_IGN);
	int rc = data_path_open(&path, ring, pool, &config, &events, &fail);
	if (rc != 0)
		fail_msg("%s", fail.text);
	assert_int_equal(vt_mount_at(mnt, type, sizeof type, NULL), 1);
	assert_string_equal(type, VT_FUSE_SUBTYPE);
	pid_t pid = fork();
	if (pid == 0)
		_exit(7);
	int status = 0;
	/* what libfuse needs, whatever version is here */
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_int_equal(WEXITSTATUS(status), 7);
	data_path_close(path);
	pool_destroy(pool);
	ring_close(ring);
	assert_int_equal(umount2(top, MNT_DETACH), 0);
	rmdir(top);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(mounts_where_sigchld_was_ignored)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
