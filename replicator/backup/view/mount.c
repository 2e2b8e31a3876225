// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Serves a view as a FUSE file system. One thread answers all readers, so that they can be
 * throttled together.
 */
#include <errno.h>
#include <fcntl.h>
#include <fuse.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "backup/view/internal.h"
#include "base/process/child.h"

#define FOR_EVER_S 1e9
#define REST_MIN_NS 2000000u /* shorter rests are added up */
#define NS_PER_S 1000000000u

static struct view_server *server(void)
{
	return fuse_get_context()->private_data;
}

static int get_attributes(const char *path, struct stat *st, struct fuse_file_info *)
{
	const struct view_name *n = view_find_name(server(), path);
	if (!n)
		return -ENOENT;
	*st = n->st;
	st->st_blksize = VIEW_PIECE;
	return 0;
}

static int read_link(const char *path, char *out, size_t cap)
{
	const struct view_name *n = view_find_name(server(), path);
	if (!n || !n->link)
		return -EINVAL;
	snprintf(out, cap, "%s", n->link);
	return 0;
}

static int list(const char *path, void *out, fuse_fill_dir_t fill, off_t offset,
		struct fuse_file_info *info, enum fuse_readdir_flags flags)
{
	const struct view_server *s = server();
	size_t len = path[1] ? strlen(path) : 0;
	(void)offset, (void)info, (void)flags;
	for (const struct view_name *n = s->name + 1; n < s->name + s->names; n++)
		if (strncmp(n->path, path, len) == 0 && strrchr(n->path, '/') == n->path + len &&
		    fill(out, n->path + len + 1, &n->st, 0, 0) != 0)
			return -ENOMEM;
	return 0;
}

/* A read error ends the whole view, because a backup program would continue without that file. */
static off_t checked(const char *path, off_t result)
{
	struct view_server *s = server();
	if (!view_is_intact(s))
		return -EIO;
	if (result < 0)
		view_die(s, (int)result, "%s cannot be read: %s; check the disk of %s", path + 1,
			 strerror((int)-result), s->options->unit->store);
	return result;
}

/*
 * Throttles the readers. The guests wait for this disk too, so it is left to them for at least as
 * long as the read has used it.
 */
static void rest(const struct view_server *s, uint64_t took_ns, uint64_t bytes)
{
	static uint64_t due_ns;
	uint64_t rate = s->options->bytes_per_s, allowed_ns = rate ? bytes * NS_PER_S / rate : 0;
	due_ns += MAX(2 * took_ns, allowed_ns) - took_ns;
	if (due_ns < REST_MIN_NS)
		return;
	nanosleep(&(struct timespec){(time_t)(due_ns / NS_PER_S), (long)(due_ns % NS_PER_S)}, NULL);
	due_ns = 0;
}

/*
 * Reads the range through the unit's directory, which makes the worker repair bad sectors in it.
 * Returns true if that read succeeds.
 */
static bool have_repaired(const char *path, char *scratch, size_t length, off_t offset)
{
	char live[VT_PATH_MAX + PATH_MAX];
	snprintf(live, sizeof live, "%s%s", server()->options->unit->directory, path);
	int fd = open(live, O_RDONLY | O_DIRECT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return false;
	bool readable = pread(fd, scratch, length, offset) >= 0;
	close(fd);
	return readable;
}

static int read_file(const char *path, char *out, size_t length, off_t offset,
		     struct fuse_file_info *)
{
	struct view_server *s = server();
	const struct view_name *n = view_find_name(s, path);
	uint64_t begun_ns = vt_boottime_ns();
	if (!n || !n->file)
		return -EBADF;
	int got = view_file_read(n->file, out, length, (uint64_t)offset);
	if (got < 0 && have_repaired(path, out, length, offset))
		got = view_file_read(n->file, out, length, (uint64_t)offset);
	got = (int)checked(path, got);
	if (got > 0) {
		s->shared->read_bytes += (uint64_t)got;
		rest(s, vt_boottime_ns() - begun_ns, (uint64_t)got);
	}
	return got;
}

/*
 * Only whole pieces count as holes. borg starts a new chunk at each end of a hole, so one small
 * write into a hole would make it store all the following data again.
 */
static off_t seek_piece(const struct view_file *f, off_t offset, int whence)
{
	const off_t piece = VIEW_PIECE, size = (off_t)f->size;
	for (off_t at = offset / piece * piece;;) {
		off_t data = view_file_seek(f, at, SEEK_DATA);
		if (data < 0)
			return data;
		if (whence == SEEK_DATA && data == size)
			return size;
		if (whence == SEEK_DATA)
			return MAX(offset, data / piece * piece);
		if (data >= MIN(at + piece, size))
			return MAX(offset, at);
		at = view_file_seek(f, data, SEEK_HOLE);
		if (at < 0 || size - at < piece)
			return at < 0 ? at : size;
		off_t hole = MAX(at, data + 1);
		at = howmany(hole, piece) * piece;
	}
}

static off_t seek(const char *path, off_t offset, int whence, struct fuse_file_info *)
{
	const struct view_name *n = view_find_name(server(), path);
	if (!n || !n->file || offset < 0 || offset >= n->st.st_size)
		return -ENXIO;
	off_t found = checked(path, seek_piece(n->file, offset, whence));
	return whence == SEEK_DATA && found == n->st.st_size ? -ENXIO : found;
}

static void *begin(struct fuse_conn_info *, struct fuse_config *config)
{
	config->use_ino = 1;
	config->entry_timeout = config->attr_timeout = FOR_EVER_S;
	return server();
}

void *view_mount(void *ctx)
{
	static const struct fuse_operations operations = {.init = begin,
							  .getattr = get_attributes,
							  .readlink = read_link,
							  .readdir = list,
							  .read = read_file,
							  .lseek = seek};
	struct view_server *s = ctx;
	char options[VT_UNIT_NAME_MAX + 128];
	snprintf(options, sizeof options, "-oro,noexec,subtype=vmtwin-view,fsname=%s",
		 s->options->unit->name);
	char *words[] = {(char[]){"vmtwin"}, options};
	struct fuse_args args = FUSE_ARGS_INIT(2, words);
	struct fuse *fuse = fuse_new(&args, &operations, sizeof operations, s);
	if (!fuse || fuse_mount(fuse, s->directory) != 0)
		view_die(s, -EIO, "it cannot be mounted at %s", s->directory);
	vt_child_silence();
	view_set_priority(0, 7);
	if (write(s->parent, "", 1) == 1)
		fuse_loop(fuse);
	view_die(s, -ENOTCONN, "%s was unmounted", s->directory);
}
