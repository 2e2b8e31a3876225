// SPDX-License-Identifier: GPL-2.0-or-later
/* Is this host's disk well? It is given up if it fails an operation, or is silent for too long. */
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "path/internal.h"

#define ROOM_NS 100000000u /* the free space is asked for again after this */
#define UNREAD_LOG_NS 10000000000u

/* ---- errors ---- */

void path_disk_failed(struct data_path *path, int error, const char *what)
{
	if (path->disk_error || path->closing || path_short(-error))
		return; /* said once: the unit leaves this disk */
	path->disk_error = error;
	snprintf(path->pipeline->disk_text, sizeof path->pipeline->disk_text,
		 "unit %s: %s in the store %.200s failed: %s; check the disk and the kernel's log",
		 path->unit, what, path->data_dir, strerror(error));
	path_defer(path, PATH_EVENT_DISK);
}

void path_describe_unread(const struct data_path *path, struct vs_inode *inode, uint64_t offset,
			  uint64_t length, int res, char out[PATH_UNREAD_TEXT])
{
	char link[VS_PROC_PATH], name[PATH_MAX];
	struct stat st;
	size_t top = strlen(path->data_dir);
	ssize_t n = readlink(vs_proc_path(inode, link), name, sizeof name - 1);
	name[n > 0 ? n : 0] = 0;
	if (vs_stat(inode, &st) == 0 && (uint64_t)st.st_size > offset &&
	    (uint64_t)st.st_size - offset < length)
		length = (uint64_t)st.st_size - offset;
	bool below = strncmp(name, path->data_dir, top) == 0 && name[top] == '/';
	snprintf(out, PATH_UNREAD_TEXT, "%.240s cannot be read at offset %llu, length %llu: %s",
		 below ? name + top + 1 : name, (unsigned long long)offset,
		 (unsigned long long)length, strerror(-res));
}

void path_read_failed(struct data_path *path, struct vs_inode *inode, uint64_t offset,
		      uint64_t length, int res, const char *what)
{
	char text[PATH_UNREAD_TEXT];
	uint64_t now = vt_boottime_ns();
	if (path_refused(res))
		return;
	if (path->policy != PATH_SOLO) {
		path_disk_failed(path, -res, what);
		return;
	}
	if (path->pipeline->unread_log_ns && now - path->pipeline->unread_log_ns < UNREAD_LOG_NS)
		return;
	path->pipeline->unread_log_ns = now;
	path_describe_unread(path, inode, offset, length, res, text);
	vt_log(VT_ERR, path->unit, "%s (%s). Check this host's disk", text, what);
}

bool path_has_room(struct data_path *path)
{
	struct statvfs st;
	uint64_t now = vt_boottime_ns();
	if (now >= path->pipeline->room_ns) {
		path->pipeline->room_ns = now + ROOM_NS;
		path->pipeline->room = fstatvfs(vs_fd(vs_root(path->store)), &st) == 0 &&
				       (uint64_t)st.f_bavail * st.f_frsize > PATH_ROOM;
	}
	return path->pipeline->room;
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
		if ((op->frame == VF_FLUSH || op->frame == VF_ZERO) &&
		    op->life.local == LOCAL_RUNNING && op->started_ns < since)
			since = op->started_ns;
	return since == UINT64_MAX ? 0 : since;
}

void path_disk_answered(struct data_path *path, uint64_t now_ns)
{
	path->pipeline->answered_ns = now_ns;
}

bool path_disk_silent(const struct data_path *path, uint64_t since_ns, uint64_t now_ns,
		      uint64_t limit_ns)
{
	uint64_t heard_ns =
	    path->pipeline->answered_ns > since_ns ? path->pipeline->answered_ns : since_ns;
	return now_ns > heard_ns &&
	       (now_ns - heard_ns > limit_ns || now_ns - since_ns > PATH_LONG_NS);
}

void path_check_disk(struct data_path *path, uint64_t now_ns, uint64_t limit_ns)
{
	struct path_op *op = path->oldest_op;
	while (op && op->life.local != LOCAL_RUNNING)
		op = op->list_next; /* held, or waiting for the peer */
	if (op && path_disk_silent(path, op->started_ns, now_ns, limit_ns))
		path_disk_failed(path, ETIMEDOUT, "an operation");
	/* With too many open files all others wait for these. */
	if (path->pipeline->asides > 0 &&
	    path_disk_silent(path, path->pipeline->aside_ns, now_ns, limit_ns))
		path_disk_failed(path, ETIMEDOUT, "a flush");
	/* The peer leaves it to us how long these may take, and its guest may be waiting. */
	if (path->pipeline->longs > 0 &&
	    path_disk_silent(path, path->pipeline->long_ns, now_ns, limit_ns)) {
		path_disk_failed(path, ETIMEDOUT, "an operation of the peer");
		path_broken(path, "this host's disk does not answer");
	}
}
