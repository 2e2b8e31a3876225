// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Starts and stops the server of a view. The mount stays until the view is closed, even if the
 * server is dead, because a reader must not find an empty folder there.
 */
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/files/dir.h"
#include "base/paths.h"
#include "backup/view/internal.h"

#define TRIES 4
#define AGAIN_MS 2000 /* each try holds writes up */
#define END_MS 10000

static void clear(const char *directory)
{
	umount2(directory, MNT_DETACH | UMOUNT_NOFOLLOW);
	rmdir(directory);
}

/* The directory is named after this process, so that the leftovers of a killed one can be found. */
static void choose_directory(char out[VT_PATH_MAX], const char *run_dir)
{
	snprintf(out, VT_PATH_MAX, "%s/views", run_dir);
	mkdir(out, 0700);
	VT_DIR_EACH (e, out) {
		pid_t owner = (pid_t)strtol(e.name, NULL, 10);
		snprintf(out, VT_PATH_MAX, "%s/views/%d", run_dir, (int)owner);
		if (owner > 0 && kill(owner, 0) < 0)
			clear(out);
	}
	snprintf(out, VT_PATH_MAX, "%s/views/%d", run_dir, (int)getpid());
}

/* The server must not get the terminal's signals, nor keep the caller's locks and connections. */
static void __attribute__((noreturn))
become_server(struct view *v, const struct view_options *options, int parent)
{
	static struct view_server s; /* large */
	sigset_t all;
	sigfillset(&all);
	sigprocmask(SIG_BLOCK, &all, NULL);
	setsid();
	prctl(PR_SET_NAME, "vmtwin-view");
	s.options = options;
	s.directory = v->directory;
	s.shared = v->shared;
	s.parent = dup2(parent, STDERR_FILENO + 1);
	syscall(SYS_close_range, STDERR_FILENO + 2, ~0u, 0);
	view_serve(&s);
}

static int start(struct view *v, const struct view_options *options, struct vt_fail *fail)
{
	int ends[2];
	clear(v->directory);
	if (mkdir(v->directory, 0700) < 0)
		return vt_fail(fail, -errno, "cannot make %s: %s", v->directory, strerror(errno));
	v->shared = vt_child_memory(sizeof *v->shared);
	if (!v->shared || socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) < 0)
		return vt_fail(fail, -errno, "%s", strerror(errno));
	vt_reset_sigchld();
	v->server = fork();
	if (v->server == 0)
		become_server(v, options, ends[1]);
	close(ends[1]);
	v->end_fd = ends[0];
	if (TEMP_FAILURE_RETRY(read(v->end_fd, &(char){0}, 1)) != 1) {
		int rc = view_close(v, fail);
		if (rc < 0)
			return rc;
		return vt_fail(fail, -EIO, "its server does not answer");
	}
	v->moment = v->shared->moment;
	v->data_bytes = v->shared->data_bytes;
	return 0;
}

int view_open(struct view *v, const struct view_options *options, struct vt_fail *fail)
{
	int rc = -EAGAIN;
	*v = (struct view){.end_fd = -1};
	if (options->directory)
		snprintf(v->directory, sizeof v->directory, "%s", options->directory);
	else
		choose_directory(v->directory, options->run_dir ? options->run_dir : VT_RUN_DIR);
	for (int i = 0; i < TRIES && rc == -EAGAIN; i++) {
		poll(NULL, 0, i ? AGAIN_MS : 0);
		rc = start(v, options, fail);
	}
	return rc;
}

uint64_t view_bytes_read(const struct view *v)
{
	return v->shared->read_bytes;
}

struct store_written *view_written(const struct view *v, struct store_written_head *head)
{
	return store_written_decode(head, v->shared->written, v->shared->written_bytes);
}

uint64_t view_birth_of(const struct view *v, uint64_t inode)
{
	for (size_t i = 0; i < VIEW_NAMES_MAX; i++)
		if (v->shared->birth[i].inode == inode)
			return v->shared->birth[i].ns;
	return 0;
}

void view_note_hashed(const struct view *v)
{
	send(v->end_fd, "", 1, MSG_NOSIGNAL);
}

int view_close(struct view *v, struct vt_fail *fail)
{
	struct pollfd gone = {.fd = v->end_fd, .events = POLLRDHUP};
	shutdown(v->end_fd, SHUT_WR);
	/* A server that hangs on its disk is not waited for. */
	bool ended = TEMP_FAILURE_RETRY(poll(&gone, 1, END_MS)) == 1;
	if (v->server > 0 && (ended || kill(v->server, SIGKILL) == 0))
		waitpid(v->server, NULL, ended ? 0 : WNOHANG);
	close(v->end_fd);
	clear(v->directory);
	const bool lasted = v->shared->lasted;
	const struct vt_fail why = v->shared->fail;
	munmap(v->shared, sizeof *v->shared);
	if (lasted)
		return 0;
	if (why.code)
		return vt_fail(fail, why.code, "%s", why.text);
	return vt_fail(fail, -ECHILD, "the view's process was killed, or hangs");
}
