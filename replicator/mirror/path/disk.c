// SPDX-License-Identifier: GPL-2.0-or-later
/* Monitors the health of this host's disk: errors, bad sectors, speed and hangs. */
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "mirror/path/internal.h"

#define ROOM_NS 100000000u /* the free space is asked for again after this */
/* So many failed reads are logged at once, and then one in each interval. */
#define UNREAD_LOG_BURST 200u
#define UNREAD_LOG_NS 10000000000u
/* A disk that has done something so recently is unlikely to block a write, or a change of names. */
#define TRUST_WRITE_NS 5000000u
#define TRUST_NAMES_NS 100000000u

/* ---- errors ---- */

void path_disk_failed(struct data_path *path, int error, const char *what)
{
	/* Only the first failure is reported, because the unit then stops using this disk. */
	if (path->disk_error || path->closing || path_is_shortage(-error))
		return;
	path->disk_error = error;
	snprintf(path->pipeline->disk_text, sizeof path->pipeline->disk_text,
		 "unit %s: %s in the store %.200s failed: %s; check the disk and the kernel's log",
		 path->unit, what, path->data_dir, strerror(error));
	path_defer(path, PATH_EVENT_DISK);
}

void path_describe_unread(const struct data_path *path, struct store_inode *inode, uint64_t offset,
			  uint64_t length, int res, char out[PATH_UNREAD_TEXT])
{
	char link[STORE_PROC_PATH], name[PATH_MAX];
	struct stat st;
	size_t top = strlen(path->data_dir);
	ssize_t n = readlink(store_proc_path(inode, link), name, sizeof name - 1);
	name[n > 0 ? n : 0] = 0;
	if (store_stat(inode, &st) == 0 && (uint64_t)st.st_size > offset &&
	    (uint64_t)st.st_size - offset < length)
		length = (uint64_t)st.st_size - offset;
	bool below = strncmp(name, path->data_dir, top) == 0 && name[top] == '/';
	snprintf(out, PATH_UNREAD_TEXT, "%.240s cannot be read at offset %llu, length %llu: %s",
		 below ? name + top + 1 : name, (unsigned long long)offset,
		 (unsigned long long)length, strerror(-res));
}

void path_read_failed(struct data_path *path, struct store_inode *inode, uint64_t offset,
		      uint64_t length, int res, enum path_unread outcome)
{
	static const char *const words[] = {
	    [UNREAD_FETCHED] = "it was repaired from the other host",
	    [UNREAD_OVERWRITTEN] = "it is being overwritten with the other host's bytes",
	    [UNREAD_UNWRITTEN] = "the other host has it, but it cannot be written back",
	    [UNREAD_ON_BOTH] = "the other host has lost it too, so that read fails",
	    [UNREAD_ALONE] = "no other up-to-date copy can be asked, so that read fails",
	    [UNREAD_PEER_LACKS] = "the other host's copy stays incomplete",
	    [UNREAD_IN_OLDER_COPY] = "the older copy has zeroes in its place",
	};
	bool replaced = outcome <= UNREAD_OVERWRITTEN;
	char place[PATH_UNREAD_TEXT], text[2 * PATH_UNREAD_TEXT];
	uint64_t now = vt_boottime_ns(), due = MAX(path->pipeline->unread_log_ns, now);
	if (!path_unreadable(res) || !path->events.bad_sector)
		return;
	if (due - now >= UNREAD_LOG_BURST * UNREAD_LOG_NS) {
		path->events.bad_sector(path->events.ctx, NULL, replaced);
		return;
	}
	path->pipeline->unread_log_ns = due + UNREAD_LOG_NS;
	path_describe_unread(path, inode, offset, length, res, place);
	snprintf(text, sizeof text, "%s; %s. Check this host's disk", place, words[outcome]);
	path->events.bad_sector(path->events.ctx, text, replaced);
}

bool path_has_room(struct data_path *path)
{
	struct statvfs st;
	uint64_t now = vt_boottime_ns();
	if (now >= path->pipeline->room_ns) {
		path->pipeline->room_ns = now + ROOM_NS;
		path->pipeline->room = fstatvfs(store_fd(store_root(path->store)), &st) == 0 &&
				       (uint64_t)st.f_bavail * st.f_frsize > PATH_ROOM;
	}
	return path->pipeline->room;
}

/* ---- requests ---- */

/*
 * ext4 updates a file's times in the submitting thread, and may wait for its journal there. Handing
 * every write to a kernel thread would cost too much, so that is done only after the disk has been
 * silent, and only if the disk is watched. Such threads are few, and a read must not wait for one.
 */
void path_disk_on_submit(struct path_op *op, struct io_uring_sqe *sqe)
{
	struct pipeline *p = op->path->pipeline;
	op->rw_ns = vt_boottime_ns();
	if (sqe->opcode == IORING_OP_WRITE && op->path->events.probe &&
	    op->rw_ns - p->lively_ns > TRUST_WRITE_NS)
		io_uring_sqe_set_flags(sqe, IOSQE_ASYNC);
	if (TAILQ_EMPTY(&p->at_disk))
		p->counted_ns = op->rw_ns;
	TAILQ_INSERT_TAIL(&p->at_disk, op, at_disk);
	ring_attach(sqe, &op->io);
}

void path_disk_on_complete(struct path_op *op)
{
	struct pipeline *p = op->path->pipeline;
	TAILQ_REMOVE(&p->at_disk, op, at_disk);
	p->lively_ns = vt_boottime_ns();
	op->path->sums.disk_requests++;
	op->path->sums.disk_busy_ns += p->lively_ns - p->counted_ns;
	p->counted_ns = p->lively_ns;
}

bool path_defer_for_disk_probe(struct path_op *op)
{
	const struct data_path *path = op->path;
	uint64_t now = vt_boottime_ns();
	if (op->frame != FRAME_META || op->rw_ns ||
	    now - path->pipeline->lively_ns < TRUST_NAMES_NS || !path->events.probe ||
	    !path->events.probe(path->events.ctx))
		return false;
	op->rw_ns = now;
	path_queue_push(&path->pipeline->probing, op);
	return true;
}

void path_disk_probed(struct data_path *path, bool answered, uint64_t now_ns)
{
	if (answered)
		path->pipeline->answered_ns = path->pipeline->lively_ns = now_ns;
	for (struct path_op *op; (op = path_queue_pop(&path->pipeline->probing));)
		path_queue_ready(op);
	path_pump(path);
}

/* ---- silence ---- */

void path_aside_begins(struct data_path *path)
{
	if (path->pipeline->asides++ == 0)
		path->pipeline->aside_ns = vt_boottime_ns();
}

void path_aside_ends(struct data_path *path)
{
	path->pipeline->asides--;
	path->pipeline->aside_ns = vt_boottime_ns();
}

void path_long_begins(struct data_path *path)
{
	if (path->pipeline->longs++ == 0)
		path->pipeline->long_ns = vt_boottime_ns();
}

void path_long_ends(struct data_path *path)
{
	path->pipeline->longs--;
	path->pipeline->long_ns = vt_boottime_ns();
}

uint64_t path_long_since(const struct data_path *path)
{
	uint64_t since = path->pipeline->longs > 0 ? path->pipeline->long_ns : UINT64_MAX;
	if (path->pipeline->asides > 0 && path->pipeline->aside_ns < since)
		since = path->pipeline->aside_ns;
	for (const struct path_op *op = path->oldest_op; op; op = op->list_next)
		if ((op->frame == FRAME_FLUSH || op->frame == FRAME_ZERO) &&
		    op->life.local == LOCAL_RUNNING && op->started_ns < since)
			since = op->started_ns;
	return since == UINT64_MAX ? 0 : since;
}

uint64_t path_disk_silence_ns(const struct data_path *path, uint64_t since_ns, uint64_t now_ns)
{
	if (since_ns == 0 || since_ns > now_ns)
		return 0;
	if (now_ns - since_ns > PATH_LONG_NS)
		return now_ns - since_ns;
	return now_ns - MIN(MAX(path->pipeline->answered_ns, since_ns), now_ns);
}

uint64_t path_disk_wait_ns(const struct data_path *path, uint64_t now_ns)
{
	const struct path_op *guest = path->oldest_op, *names = path->pipeline->probing.head,
			     *any = TAILQ_FIRST(&path->pipeline->at_disk);
	while (guest && guest->life.local != LOCAL_RUNNING)
		guest = guest->list_next; /* held, or waiting for the peer */
	const uint64_t since[] = {guest ? guest->started_ns : 0, names ? names->rw_ns : 0,
				  any ? any->rw_ns : 0, path_long_since(path)};
	uint64_t longest = 0;
	for (size_t i = 0; i < sizeof since / sizeof *since; i++)
		longest = MAX(longest, path_disk_silence_ns(path, since[i], now_ns));
	return longest;
}

void path_disk_overdue(struct data_path *path)
{
	if (path->policy != PATH_READONLY)
		path_disk_failed(path, ETIMEDOUT, "an operation");
	else if (path->role == STREAM_TARGET && path->connected)
		path_break_stream(path, "this host's disk does not answer");
}
