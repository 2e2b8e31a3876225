// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The mount and its request loop. A request is read into a pool buffer placed so that a write's
 * payload is page-aligned; whoever needs the bytes longer keeps a reference to the buffer (S3).
 */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/utsname.h>
#include <unistd.h>
#include <linux/fs.h>

#include "base/files/dir.h"
#include "base/mounts/mount.h"
#include "base/process/spawn.h"
#include "mirror/path/fuse/internal.h"
#include "mirror/path/fuse/open.h"

#define MAX_WRITE (1u << 20)
#define MAX_BACKGROUND 512u
#define HEADERS 80 /* fuse_in_header and fuse_write_in: what lies before a write's payload */
#define PAGE 4096u
/* Requests taken before completions get their turn. */
#define BURST 64
/* After so many interrupted or withdrawn requests in a row, the loop tries again later. */
#define MISSES 64

struct data_path *front_path_of(fuse_req_t req)
{
	return fuse_req_userdata(req);
}

struct store_inode *front_inode_of(fuse_req_t req, fuse_ino_t ino)
{
	if (ino == FUSE_ROOT_ID)
		return store_root(front_path_of(req)->store);
	return (struct store_inode *)ino;
}

#ifdef FUSE_CAP_DIRECT_IO_ALLOW_MMAP
/*
 * Files can be mapped as shared memory although they are not cached. Linux 6.8 has that as well,
 * but then lets no writes run side by side on the whole mount.
 */
static bool may_map(void)
{
	struct utsname kernel;
	unsigned major = 0, minor = 0;
	return uname(&kernel) == 0 && sscanf(kernel.release, "%u.%u", &major, &minor) == 2 &&
	       (major > 6 || (major == 6 && minor >= 9));
}
#endif

static void op_init(void *, struct fuse_conn_info *conn)
{
	conn->max_write = MAX_WRITE;
	conn->max_background = MAX_BACKGROUND;
	conn->congestion_threshold = MAX_BACKGROUND;
	conn->time_gran = 1;
	/* Truncation on open and dropping of suid bits come as changes of their own, replicated. */
	conn->want &=
	    ~(unsigned)(FUSE_CAP_ATOMIC_O_TRUNC | FUSE_CAP_HANDLE_KILLPRIV |
			FUSE_CAP_AUTO_INVAL_DATA | FUSE_CAP_READDIRPLUS |
			FUSE_CAP_READDIRPLUS_AUTO | FUSE_CAP_SPLICE_READ | FUSE_CAP_SPLICE_WRITE |
			FUSE_CAP_SPLICE_MOVE | FUSE_CAP_WRITEBACK_CACHE);
	conn->want |=
	    conn->capable & (FUSE_CAP_ASYNC_DIO | FUSE_CAP_ASYNC_READ | FUSE_CAP_PARALLEL_DIROPS);
#ifdef FUSE_CAP_DIRECT_IO_ALLOW_MMAP
	if (may_map())
		conn->want |= conn->capable & FUSE_CAP_DIRECT_IO_ALLOW_MMAP;
#endif
}

static void gone(struct data_path *path)
{
	if (path->front->gone || path->closing)
		return;
	path->front->gone = true;
	path_defer(path, PATH_EVENT_GONE);
}

/*
 * Reads and dispatches one request. Returns 1, or 0 if there is none, or -1 if the mount is gone.
 */
static int take_one(struct data_path *path, struct pool_buf *buf)
{
	struct front *front = path->front;
	ssize_t n = -1;
	buf->data = buf->mem + PAGE - HEADERS;
	for (int i = 0; i < MISSES && n < 0; i++) {
		n = read(front->fd, buf->data, POOL_SIZE - PAGE + HEADERS);
		if (n < 0 && errno != EINTR && errno != ENOENT)
			break;
	}
	if (n < 0)
		return errno == EAGAIN || errno == EINTR || errno == ENOENT ? 0 : -1;
	struct fuse_buf fbuf = {.size = (size_t)n, .mem = buf->data};
	front->current = buf;
	fuse_session_process_buf(front->se, &fbuf);
	front->current = NULL;
	return 1;
}

static void resume(void *ctx);

static struct pool_buf *request_buf(struct data_path *path)
{
	struct pool_buf *buf = pool_get(path->pool, false);
	if (!buf) {
		path->front->stalled = true;
		pool_wait(path->pool, resume, path);
	}
	return buf;
}

struct pool_buf *front_buffer(struct data_path *path, size_t length)
{
	struct pool_buf *buf = NULL;
	if (length <= POOL_LITTLE)
		buf = pool_get_for(path->pool, length, false);
	if (buf)
		return buf;
	return pool_ref(path->front->current);
}

static void resume(void *ctx)
{
	struct data_path *path = ctx;
	struct front *front = path->front;
	if (front->gone || !front->mounted || front->reading)
		return;
	front->stalled = false;
	front->reading = true;
	struct pool_buf *buf = NULL;
	int rc = 1;
	for (int i = 0; i < BURST && rc > 0; i++) {
		if (buf && buf->refs > 1) {
			pool_put(buf); /* somebody keeps the request's bytes */
			buf = NULL;
		}
		if (!buf)
			buf = request_buf(path);
		if (!buf)
			break;
		rc = take_one(path, buf);
	}
	pool_put(buf);
	front->reading = false;
	if (rc < 0)
		gone(path);
	else if (rc > 0 && !front->stalled && !front->more.at_ns)
		ring_timer_arm(path->ring, &front->more, vt_boottime_ns());
}

static void read_more(struct ring_timer *t)
{
	resume(((struct front *)((char *)t - offsetof(struct front, more)))->path);
}

static void poll_start(struct data_path *path);

static void polled(struct ring_op *op, int res, bool more)
{
	struct data_path *path =
	    ((struct front *)((char *)op - offsetof(struct front, poll)))->path;
	if (!more)
		path->front->polling = false;
	if (path->closing || !path->front->mounted)
		return;
	if (res < 0 || (res & (POLLERR | POLLHUP))) {
		gone(path);
		return;
	}
	if (!path->front->stalled)
		resume(path);
	if (!more && !path->front->gone)
		poll_start(path);
}

static void poll_start(struct data_path *path)
{
	struct io_uring_sqe *sqe = ring_sqe(path->ring);
	io_uring_prep_poll_multishot(sqe, path->front->fd, POLLIN);
	path->front->poll.done = polled;
	path->front->polling = true;
	ring_attach(sqe, &path->front->poll);
}

/* The bare directory is immutable, so that nothing is written under a mount that isn't there. */
static void guard_dir(const char *dir)
{
	int flags = 0;
	int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return;
	if (ioctl(fd, FS_IOC_GETFLAGS, &flags) == 0 && !(flags & FS_IMMUTABLE_FL)) {
		flags |= FS_IMMUTABLE_FL;
		(void)ioctl(fd, FS_IOC_SETFLAGS, &flags); /* not every file system has it */
	}
	close(fd);
}

static int check_empty(struct data_path *path, struct vt_fail *fail)
{
	const char *dir = path->front->mount_dir;
	int error = 0;
	VT_DIR_EACH_AT (e, AT_FDCWD, dir, &error)
		return vt_fail(fail, -ENOTEMPTY,
			       "unit %s: the mount directory %s isn't empty ('%.64s'); move what "
			       "is in it to the store or away",
			       path->unit, dir, e.name);
	if (error)
		return vt_fail(fail, error,
			       "unit %s: can't open the mount directory %s: %s; create it",
			       path->unit, dir, strerror(-error));
	return 0;
}

static int check_mount_dir(struct data_path *path, struct vt_fail *fail)
{
	char type[64];
	int rc = vt_mount_at(path->front->mount_dir, type, sizeof type, NULL);
	if (rc > 0 && strcmp(type, VT_FUSE_SUBTYPE) != 0)
		return vt_fail(fail, -EBUSY,
			       "unit %s: a %s file system is mounted at %s; unmount it or choose "
			       "another directory for the unit",
			       path->unit, type, path->front->mount_dir);
	if (rc > 0)
		rc = vt_mount_detach(path->front->mount_dir, fail); /* left by a worker that died */
	if (rc < 0)
		return rc;
	rc = check_empty(path, fail);
	if (rc == 0)
		guard_dir(path->front->mount_dir);
	return rc;
}

static int mount_session(struct data_path *path, struct vt_fail *fail)
{
	struct front *front = path->front;
	char options[256];
	snprintf(options, sizeof options,
		 "allow_other,default_permissions,subtype=vmtwin,fsname=%s", path->unit);
	char name[] = "vmtwin", flag[] = "-o";
	char *argv[] = {name, flag, options, NULL};
	struct fuse_args args = FUSE_ARGS_INIT(3, argv);
	struct fuse_lowlevel_ops ops = {.init = op_init};
	front_open_ops(&ops);
	front_read_ops(&ops);
	front_change_ops(&ops);
	front_name_ops(&ops);
	vt_reset_sigchld(); /* libfuse starts processes to mount, and waits for them */
	front->se = fuse_session_new(&args, &ops, sizeof ops, path);
	fuse_opt_free_args(&args);
	if (!front->se)
		return vt_fail(fail, -EIO,
			       "unit %s: can't set up FUSE; is the unit's name plain text?",
			       path->unit);
	if (fuse_session_mount(front->se, path->front->mount_dir) < 0) {
		int err = errno ? errno : EIO;
		return vt_fail(fail, -err,
			       "unit %s: can't mount at %s: %s; is the fuse module loaded "
			       "(modprobe fuse) and are we root?",
			       path->unit, path->front->mount_dir, strerror(err));
	}
	front->fd = fuse_session_fd(front->se);
	int flags = fcntl(front->fd, F_GETFL);
	if (flags < 0 || fcntl(front->fd, F_SETFL, flags | O_NONBLOCK) < 0)
		return vt_fail(fail, -errno, "unit %s: can't set up the FUSE descriptor: %s",
			       path->unit, strerror(errno));
	return 0;
}

int front_open(struct data_path *path, const char *mount_dir, struct vt_fail *fail)
{
	struct front *front = calloc(1, sizeof *front);
	if (!front)
		return vt_fail(fail, -ENOMEM, "unit %s: no memory", path->unit);
	path->front = front;
	front->path = path;
	front->more.fire = read_more;
	snprintf(front->mount_dir, sizeof front->mount_dir, "%s", mount_dir);
	int rc = check_mount_dir(path, fail);
	if (rc >= 0)
		rc = mount_session(path, fail);
	if (rc < 0) {
		front_destroy(path);
		return rc;
	}
	front->mounted = true;
	poll_start(path);
	return 0;
}

void front_close(struct data_path *path)
{
	struct front *front = path->front;
	if (!front->mounted)
		return;
	front->mounted = false;
	front_answer_opens(path, false);
	front_forget_owners(front);
	ring_timer_cancel(path->ring, &front->more);
	pool_unwait(path->pool, resume, path);
	/* A busy mount is aborted, so that no process hangs in it, and detached. */
	if (umount2(path->front->mount_dir, UMOUNT_NOFOLLOW) < 0 && errno == EBUSY)
		(void)vt_mount_detach(path->front->mount_dir, NULL);
	if (front->polling)
		ring_cancel(path->ring, &front->poll);
	for (int i = 0; i < 100 && front->polling; i++)
		if (ring_step(path->ring, vt_boottime_ns() + 10000000u) < 0)
			break;
}

void front_destroy(struct data_path *path)
{
	struct front *front = path->front;
	if (front->se) {
		fuse_session_unmount(front->se); /* frees what mounting allocated, in any case */
		fuse_session_destroy(front->se);
	}
	free(front);
	path->front = NULL;
}
