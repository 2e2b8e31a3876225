// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What the target of a resync does with data that the source lacks. It may be the last copy:
 * somebody may have deleted an image in the source's store, or its file system may have lost it. So
 * a file is deleted only if the source has noted its removal (changes/removals.c). Any other is
 * moved to replaced/, where `vmtwin verify` keeps such files too. The same holds for a file's end.
 */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/sendfile.h>
#include <time.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/process/spawn.h"
#include "mirror/path/resync/internal.h"

#define TAIL_MIN (UINT64_C(1) << 20)
#define TAIL_MAX (UINT64_C(1) << 30)
#define COPY_PIECE (4u << 20)
/* So many seconds are tried as names; a verification or another resync may have taken some. */
#define NAME_TRIES 60

/* ---- the source ---- */

static void list_taken(struct path_op *op)
{
	path_op_free(op);
}

int discard_send_removals(struct data_path *path)
{
	uint8_t *payload = malloc(1 + REMOVALS_MAX);
	if (!payload)
		return -ENOMEM;
	payload[0] = REMOVALS_LETTER;
	size_t length = removals_read(path, payload + 1);
	int rc = 0;
	if (length > 0)
		rc = stream_emit_plain(path, FRAME_TREE, FRAME_RENAMES, payload, 1 + length,
				       list_taken);
	free(payload);
	return rc;
}

/* ---- the target ---- */

int discard_take_removals(struct path_op *op)
{
	struct discard *d = &op->path->resync->discard;
	removals_free(&d->removals);
	return removals_decode(&d->removals, op->payload, op->length);
}

static bool was_removed(const struct data_path *path, struct store_inode *parent, const char *name,
			bool name_stays)
{
	char room[PATH_MAX];
	const struct removals *list = &path->resync->discard.removals;
	const char *file = store_path_in_unit(parent, name, room);
	if (!file)
		return false;
	return removals_cover(list, REMOVAL_GONE, file) ||
	       (name_stays && removals_cover(list, REMOVAL_REPLACED, file));
}

/* Makes replaced/DATE-TIME beside the data, with its list. */
static int open_folder(struct data_path *path)
{
	struct discard *d = &path->resync->discard;
	const char *data = path->data_dir, *slash = strrchr(data, '/');
	int length = snprintf(d->folder, sizeof d->folder, "%.*s/" STORE_REPLACED,
			      slash ? (int)(slash - data) : 0, data);
	if (!slash || length + sizeof "/20260131-010000" > sizeof d->folder)
		return -ENAMETOOLONG;
	if (mkdir(d->folder, 0700) < 0 && errno != EEXIST)
		return -errno;
	int rc = -EEXIST;
	for (time_t first = time(NULL), t = first; rc == -EEXIST && t < first + NAME_TRIES; t++) {
		struct tm tm;
		strftime(d->folder + length, sizeof d->folder - (size_t)length, "/%Y%m%d-%H%M%S",
			 gmtime_r(&t, &tm));
		rc = mkdir(d->folder, 0700);
		if (rc < 0)
			rc = -errno;
	}
	if (rc < 0)
		return rc;
	char list[sizeof d->folder + 8];
	snprintf(list, sizeof list, "%s/list", d->folder);
	d->list = fopen(list, "axe");
	return d->list ? 0 : -errno;
}

static char *as_one_line(char *text)
{
	vt_replace_control_chars(text);
	for (char *at = text; (at = strchr(at, '\n'));)
		*at = '?';
	return text;
}

/*
 * Lists `part` of a file as kept, and writes the path for it to d->kept. The line is written first,
 * so that nothing is set aside without its old name.
 */
static int add_to_list(struct data_path *path, struct store_inode *parent, const char *name,
		       const char *part)
{
	struct discard *d = &path->resync->discard;
	char room[PATH_MAX], kept[NAME_MAX];
	if (!d->list) {
		int rc = open_folder(path);
		if (rc < 0)
			return rc;
	}
	char *file = store_path_in_unit(parent, name, room);
	if (!file)
		return -ENAMETOOLONG;
	as_one_line(file);
	snprintf(kept, sizeof kept, "%.200s.%u", basename(file), d->count + 1);
	fprintf(d->list, "%s: %s of %s, as this host had it\n", kept, part, file);
	if (fflush(d->list) != 0)
		return -errno;
	snprintf(d->kept, sizeof d->kept, "%s/%s", d->folder, kept);
	if (d->count == 0)
		snprintf(d->first, sizeof d->first, "%s of %.200s", part, file);
	return 0;
}

static int move_aside(struct data_path *path, struct store_inode *parent, const char *name,
		      struct store_inode *inode)
{
	struct discard *d = &path->resync->discard;
	int rc = add_to_list(path, parent, name, "all");
	if (rc < 0)
		return rc;
	store_unprotect(parent);
	store_unprotect(inode);
	if (renameat2(store_fd(parent), name, AT_FDCWD, d->kept, RENAME_NOREPLACE) < 0)
		return -errno;
	store_dirty(parent, STORE_META);
	d->count++;
	return 0;
}

/* Directories come after their files. A file with an id lives on under another name. */
static bool has_own_data(const struct store_inode *inode, const struct stat *st)
{
	return S_ISREG(st->st_mode) && st->st_size > 0 && inode->id == 0;
}

int discard_name(struct data_path *path, struct store_inode *parent, const char *name,
		 bool name_stays)
{
	struct store_inode *inode;
	struct stat st;
	int rc = store_lookup(path->store, parent, name, &inode, &st);
	if (rc < 0)
		return rc == -ENOENT ? 0 : rc;
	bool has_data = has_own_data(inode, &st) || (S_ISDIR(st.st_mode) && name_stays);
	bool keeps = has_data && !was_removed(path, parent, name, name_stays);
	if (keeps)
		rc = move_aside(path, parent, name, inode);
	store_unref(inode);
	if (!keeps)
		return store_remove_tree(path->store, parent, name);
	if (rc < 0)
		vt_log(VT_ERR, path->unit,
		       "the other host lacks %s, and this host's copy of it cannot be set aside: "
		       "%s. Make room on its disk, or move that file out of %s",
		       name, strerror(-rc), path->data_dir);
	return rc;
}

/* After a power cut, a growing image may be a little longer here. Only its end is kept then. */
static bool is_much_shorter(uint64_t size, uint64_t own_size)
{
	uint64_t tolerance = MIN(MAX(own_size / 8, TAIL_MIN), TAIL_MAX);
	return size < own_size / 2 || (size < own_size && own_size - size > tolerance);
}

bool discard_would_cut(const struct data_path *path, struct store_inode *parent,
		       const struct metaop_entry *e, const struct stat *have)
{
	return S_ISREG(have->st_mode) && !e->link &&
	       is_much_shorter(e->size, (uint64_t)have->st_size) &&
	       !was_removed(path, parent, e->name, true);
}

/* ---- a file's end ---- */

bool discard_must_keep_end(const struct data_path *path, struct store_inode *inode, uint64_t size)
{
	if (was_removed(path, inode, "", true))
		return false;
	return lseek(store_write_fd(inode), (off_t)size, SEEK_DATA) >= 0 || errno != ENXIO;
}

static int begin_end(struct data_path *path, struct store_inode *inode, uint64_t size)
{
	struct discard *d = &path->resync->discard;
	char part[64];
	snprintf(part, sizeof part, "the bytes from offset %llu on", (unsigned long long)size);
	int rc = add_to_list(path, inode, "", part);
	if (rc < 0)
		return rc;
	d->end.fd = open(d->kept, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (d->end.fd < 0)
		return -errno;
	d->end.is_open = true;
	d->end.at = (off_t)size;
	return 0;
}

/* Each piece is flushed, because one flush of all could block for longer than the peer waits. */
static int copy_piece(struct discard_end *end, int from, off_t size)
{
	off_t data = lseek(from, end->at, SEEK_DATA);
	if (data < 0)
		return errno == ENXIO ? 0 : -errno;
	off_t to = data - size, hole = lseek(from, data, SEEK_HOLE);
	if (hole < 0)
		return -errno;
	end->at = data;
	size_t length = (size_t)MIN(hole - data, COPY_PIECE);
	if (lseek(end->fd, to, SEEK_SET) < 0 || sendfile(end->fd, from, &end->at, length) < 0 ||
	    fdatasync(end->fd) < 0)
		return -errno;
	return 1;
}

/* The copy, its line and their folders must be durable before the file is cut. */
static int complete_end(struct discard *d, int from, off_t size)
{
	struct stat st;
	if (fstat(from, &st) < 0 || ftruncate(d->end.fd, st.st_size - size) < 0 ||
	    fsync(d->end.fd) < 0 || fsync(fileno(d->list)) < 0)
		return -errno;
	int rc = 0;
	char folder[sizeof d->folder + 8];
	for (const char *const *up = ARGV(".", "..", "../.."); *up && rc == 0; up++) {
		snprintf(folder, sizeof folder, "%s/%s", d->folder, *up);
		rc = dir_flush(folder);
	}
	return rc;
}

static void close_end(struct discard *d, bool is_complete)
{
	if (!d->end.is_open)
		return;
	d->end.is_open = false;
	close(d->end.fd);
	if (is_complete)
		d->count++;
	else
		unlink(d->kept);
}

int discard_keep_end(struct data_path *path, struct store_inode *inode, uint64_t size)
{
	struct discard *d = &path->resync->discard;
	char file[STORE_PROC_PATH];
	int from = open(store_proc_path(inode, file), O_RDONLY | O_NOATIME | O_CLOEXEC);
	int rc = from < 0 ? -errno : 0;
	if (rc >= 0 && !d->end.is_open)
		rc = begin_end(path, inode, size);
	if (rc >= 0)
		rc = copy_piece(&d->end, from, (off_t)size);
	if (rc == 0)
		rc = complete_end(d, from, (off_t)size);
	if (from >= 0)
		close(from);
	if (rc <= 0)
		close_end(d, rc == 0);
	if (rc < 0)
		vt_log(VT_ERR, path->unit,
		       "a file is shorter on the other host, and the end of this host's copy "
		       "cannot be set aside: %s. Make room on the disk with %s",
		       strerror(-rc), path->data_dir);
	return rc;
}

/* ---- at the tree's end ---- */

/* A resync that cannot set anything aside is tried again and again. */
static void remove_empty_folder(const struct discard *d)
{
	char list[sizeof d->folder + 8];
	snprintf(list, sizeof list, "%s/list", d->folder);
	unlink(list);
	rmdir(d->folder);
}

static void close_folder(struct data_path *path)
{
	struct discard *d = &path->resync->discard;
	char text[sizeof d->first + sizeof d->folder + 512];
	close_end(d, false);
	fsync(fileno(d->list));
	fclose(d->list);
	if (d->count == 0)
		remove_empty_folder(d);
	if (d->count == 0 || !path->events.set_aside)
		return;
	snprintf(text, sizeof text,
		 "files or their ends that the other host lacks, although nobody has deleted them "
		 "in the unit's directory, are kept in %s: %u, such as %s. A power cut leaves such "
		 "ends. `vmtwin leftovers %s` shows them",
		 d->folder, d->count, d->first, path->unit);
	path->events.set_aside(path->events.ctx, text);
}

void discard_end(struct data_path *path)
{
	struct discard *d = &path->resync->discard;
	if (d->list)
		close_folder(path);
	removals_free(&d->removals);
	d->list = NULL;
	d->count = 0;
}
