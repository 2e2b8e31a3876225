// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/segments/serve.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <signal.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "base/process/child.h"

#define FOR_EVER_S 1e9
#define END_MS 3000

static const char *mounted_at; /* for the signal's handler */

static void on_orphaned(int)
{
	umount2(mounted_at, MNT_DETACH | UMOUNT_NOFOLLOW); // NOLINT(bugprone-signal-handler)
	_exit(1);
}

/* It must not get the terminal's signals, nor leave a dead mount when its parent is killed. */
static void take_signals(const char *at)
{
	sigset_t others;
	mounted_at = at;
	signal(SIGUSR1, on_orphaned);
	sigfillset(&others);
	sigdelset(&others, SIGUSR1);
	sigprocmask(SIG_SETMASK, &others, NULL);
	prctl(PR_SET_PDEATHSIG, SIGUSR1);
}

static _Noreturn void serve(const struct serve_options *o, int parent)
{
	take_signals(o->at);
	prctl(PR_SET_NAME, o->name);
	char *words[] = {(char[]){"vmtwin"},
			 g_strdup_printf("-oro,noexec,subtype=%s,fsname=vmtwin", o->name)};
	struct fuse_args args = FUSE_ARGS_INIT(2, words);
	struct fuse *fuse = fuse_new(&args, o->operations, sizeof *o->operations, o->ctx);
	if (!fuse || chdir(o->source) < 0 || fuse_mount(fuse, o->at) != 0 ||
	    write(parent, "", 1) != 1)
		_exit(1);
	vt_child_silence();
	if (o->has_threads)
		fuse_loop_mt(fuse, NULL);
	else
		fuse_loop(fuse);
	_exit(1);
}

pid_t serve_start(const struct serve_options *o, struct vt_fail *fail)
{
	int ends[2];
	if (pipe2(ends, O_CLOEXEC) < 0)
		return vt_fail(fail, -errno, "cannot mount %s: %s", o->at, strerror(errno));
	pid_t pid = vt_child_fork();
	if (pid == 0)
		serve(o, ends[1]);
	close(ends[1]);
	bool is_mounted = TEMP_FAILURE_RETRY(read(ends[0], &(char){0}, 1)) == 1;
	close(ends[0]);
	if (is_mounted)
		return pid;
	vt_child_kill(pid, END_MS);
	return vt_fail(fail, -EIO, "cannot mount %s; check that /dev/fuse exists", o->at);
}

bool serve_stop(pid_t pid, const char *at)
{
	bool has_lasted = !vt_child_wait_for_exit(pid, 0);
	vt_child_kill(pid, END_MS);
	umount2(at, MNT_DETACH | UMOUNT_NOFOLLOW);
	return has_lasted;
}

void *serve_context(void)
{
	return fuse_get_context()->private_data;
}

void *serve_init(struct fuse_conn_info *, struct fuse_config *config)
{
	config->use_ino = 1;
	config->entry_timeout = config->attr_timeout = FOR_EVER_S;
	return serve_context();
}

static const char *in_source(const char *path)
{
	return path[1] ? path + 1 : ".";
}

int serve_getattr(const char *path, struct stat *st)
{
	if (lstat(in_source(path), st) < 0)
		return -errno;
	return 0;
}

int serve_readlink(const char *path, char *out, size_t cap)
{
	ssize_t len = readlink(in_source(path), out, cap - 1);
	if (len < 0)
		return -errno;
	out[len] = '\0';
	return 0;
}

static int list(DIR *dir, const char *path, void *out, fuse_fill_dir_t fill,
		bool (*hides)(const char *path))
{
	for (;;) {
		errno = 0;
		const struct dirent *e = readdir(dir);
		if (!e)
			return -errno;
		g_autofree char *child = g_build_filename(path, e->d_name, NULL);
		const struct stat st = {.st_ino = e->d_ino, .st_mode = DTTOIF(e->d_type)};
		if (!hides(child) && fill(out, e->d_name, &st, 0, 0) != 0)
			return -ENOMEM;
	}
}

int serve_readdir(const char *path, void *out, fuse_fill_dir_t fill,
		  bool (*hides)(const char *path))
{
	DIR *dir = opendir(in_source(path));
	if (!dir)
		return -errno;
	int rc = list(dir, path, out, fill, hides);
	closedir(dir);
	return rc;
}

int serve_open(const char *path)
{
	int fd = open(in_source(path), O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
	return fd < 0 ? -errno : fd;
}

int serve_read(int fd, char *out, size_t length, off_t offset)
{
	ssize_t got = pread(fd, out, length, offset);
	return got < 0 ? -errno : (int)got;
}
