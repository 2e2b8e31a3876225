// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The view server's protocol with the worker (protocol/wire/viewmsg.h). The server handles every
 * failure by exiting. That frees the space that it holds, lets the worker continue, and makes every
 * reader's next request fail.
 */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <stdarg.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/process/passed_fd.h"
#include "base/paths.h"
#include "base/text/advice.h"
#include "protocol/ipc/ask_worker.h"
#include "mirror/store/room.h"
#include "backup/view/internal.h"
#include "protocol/wire/viewmsg.h"

#define ROOM_POLL_MS 250
#define MOMENT_MS 30000
#define IOPRIO_OF_THREAD 1
#define IOPRIO_BEST_EFFORT (2 << 13)

static const struct {
	int code;
	const char *text;
} ends[VIEW_KINDS] = {
    [VIEW_UNFIT] = {-ESTALE, "this host's copy is not up to date"},
    [VIEW_CROWDED] = {-EBUSY, "too many backups, drills and views of it are under way"},
    [VIEW_BUSY] = {-EAGAIN, "its writes did not come to rest in time"},
    [VIEW_SLOW] = {-ETIMEDOUT, "old data could not be saved as fast as the VM overwrites or "
			       "discards it, and the VM does not wait"},
    [VIEW_RESYNC] = {-ESTALE, "the two copies are being resynchronised"},
    [VIEW_STOPS] = {-ENOTCONN, "its mirror has stopped on this host"},
};

/* The thread that holds this mutex ends the process. */
static pthread_mutex_t ending = PTHREAD_MUTEX_INITIALIZER;

void view_die(struct view_server *s, int code, const char *fmt, ...)
{
	va_list ap;
	pthread_mutex_lock(&ending);
	va_start(ap, fmt);
	vt_vmessage(s->shared->fail.text, sizeof s->shared->fail.text, fmt, ap);
	va_end(ap);
	s->shared->fail.code = code;
	_exit(1);
}

bool view_is_intact(const struct view_server *s)
{
	struct pollfd hang_up = {.fd = s->worker, .events = POLLRDHUP};
	return poll(&hang_up, 1, 0) == 0 && !s->given_up;
}

bool view_has_room(int dir, uint64_t bytes)
{
	struct statvfs fs;
	return fstatvfs(dir, &fs) == 0 &&
	       (fs.f_blocks == 0 ||
		(uint64_t)fs.f_bavail * fs.f_frsize >= bytes + store_room_kept(&fs));
}

void view_set_priority(int nice, int disk)
{
	setpriority(PRIO_PROCESS, 0, nice);
	syscall(SYS_ioprio_set, IOPRIO_OF_THREAD, 0, IOPRIO_BEST_EFFORT | disk);
}

/*
 * Frees the saved data before the worker continues with a write that may need the space. ext4
 * counts the space as free only after a flush.
 */
static void give_space_back(struct view_server *s)
{
	s->given_up = true;
	for (const struct view_file *f = s->file; f < s->file + s->files; f++) {
		close(f->live);
		if (f->saved >= 0 && ftruncate(f->saved, 0) == 0)
			fsync(f->saved);
	}
}

static void need(struct view_server *s, int rc, const char *what)
{
	if (rc == -ENOSPC) {
		give_space_back(s);
		view_die(s, rc,
			 "the disk of %s is nearly full, and the rest is left to the VM; free some "
			 "space there",
			 s->options->unit->store);
	}
	if (rc == -EMFILE)
		view_die(s, rc, "it has more than %d files and folders", VIEW_NAMES_MAX);
	if (rc < 0)
		view_die(s, rc, "%s in %s: %s", what, s->options->unit->store, strerror(-rc));
}

static void answer(const struct view_server *s, enum view_answer what)
{
	send(s->worker, &(uint8_t){what}, 1, MSG_NOSIGNAL);
}

static bool hashes(const struct view_server *s)
{
	return s->options->hashes && s->shared->written_bytes > 0;
}

/* `written` is the descriptor that has come with the message, or -1. */
static void take_moment(struct view_server *s, int written)
{
	pthread_t readers;
	ssize_t len = pread(written, s->shared->written, sizeof s->shared->written, 0);
	s->shared->written_bytes = len > 0 ? (size_t)len : 0;
	close(written);
	s->shared->moment = time(NULL);
	need(s, view_list_names(s), "its files cannot be opened");
	need(s, -pthread_create(&readers, NULL, view_mount, s), "its files cannot be served");
	answer(s, hashes(s) ? VIEW_HASHES : VIEW_DONE);
}

static void hear_worker(struct view_server *s)
{
	uint8_t packet[VIEW_MSG_SIZE + 1];
	struct view_msg msg;
	int written;
	ssize_t len = vt_receive_with_fd(s->worker, packet, sizeof packet, &written);
	if (len < 0 && errno == ECONNRESET) /* The worker's last message can still be read. */
		return;
	if (len <= 0 || view_msg_decode(&msg, packet, (size_t)len) < 0)
		msg.kind = VIEW_STOPS;
	if (msg.kind > VIEW_GROW)
		view_die(s, ends[msg.kind].code, "%s", ends[msg.kind].text);
	if (msg.kind == VIEW_GROW && !view_has_room(s->store, msg.length))
		need(s, -ENOSPC, "");
	if (msg.kind == VIEW_MOMENT && s->names == 0) {
		take_moment(s, written);
		return;
	}
	struct view_file *f = view_file_of(s, msg.inode);
	if (f && view_is_intact(s))
		need(s, view_file_save(f, s->store, msg.offset, msg.length),
		     "old data cannot be saved");
	answer(s, VIEW_DONE);
}

/* The parent has finished, or was killed. */
static void __attribute__((noreturn)) leave(struct view_server *s)
{
	pthread_mutex_lock(&ending);
	s->shared->lasted = true;
	umount2(s->directory, MNT_DETACH | UMOUNT_NOFOLLOW);
	rmdir(s->directory);
	_exit(0);
}

/* The parent sends only view_note_hashed(). */
static void hear_parent(struct view_server *s)
{
	if (read(s->parent, &(char){0}, 1) != 1)
		leave(s);
	if (hashes(s))
		answer(s, VIEW_HASHED);
}

void view_serve(struct view_server *s)
{
	const rlim_t files = 2 * VIEW_NAMES_MAX + 64;
	setrlimit(RLIMIT_NOFILE, &(struct rlimit){files, files});
	view_set_priority(-10, 0); /* the guest's writes wait for this thread */
	s->store = open(s->options->unit->store, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	need(s, s->store < 0 ? -errno : 0, "its files cannot be opened");
	s->worker = worker_connect(s->options->run_dir ? s->options->run_dir : VT_RUN_DIR,
				   s->options->unit->name, VIEW_SUFFIX);
	if (s->worker < 0)
		view_die(s, s->worker,
			 "its mirror does not run on this host, or was started by an older "
			 "release");
	for (uint64_t end_ns = vt_boottime_in_ms(MOMENT_MS);;) {
		struct pollfd fds[] = {{s->worker, POLLIN, 0}, {s->parent, POLLIN, 0}};
		need(s, view_has_room(s->store, 0) ? 0 : -ENOSPC, "");
		poll(fds, 2, ROOM_POLL_MS);
		if (fds[1].revents && view_is_intact(s))
			hear_parent(s);
		if (fds[0].revents)
			hear_worker(s);
		else if (s->names == 0 && vt_boottime_ns() > end_ns)
			view_die(s, -ETIMEDOUT, "its mirror does not answer");
	}
}
