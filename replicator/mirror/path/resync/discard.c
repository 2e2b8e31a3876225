// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What the target of a resync does with data that the source lacks. It may be the last copy:
 * somebody may have deleted an image in the source's store, or its file system may have lost it. So
 * a file is deleted only if the source has noted its removal (changes/removals.c). Any other is
 * moved to replaced/, where `vmtwin verify` keeps such files too.
 */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>
#include <unistd.h>

#include "mirror/path/resync/internal.h"

#define TAIL_MIN (UINT64_C(1) << 20)
#define TAIL_MAX (UINT64_C(1) << 30)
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

/* The list's line is written first, so that no file is set aside without its old name. */
static int move_aside(struct data_path *path, struct store_inode *parent, const char *name,
		      struct store_inode *inode)
{
	struct discard *d = &path->resync->discard;
	char room[PATH_MAX], kept[NAME_MAX], to[sizeof d->folder + sizeof kept];
	if (!d->list) {
		int rc = open_folder(path);
		if (rc < 0)
			return rc;
	}
	char *file = store_path_in_unit(parent, name, room);
	if (!file)
		return -ENAMETOOLONG;
	snprintf(kept, sizeof kept, "%.200s.%u", name, d->count + 1);
	fprintf(d->list, "%s: all of %s, as this host had it\n", as_one_line(kept),
		as_one_line(file));
	if (fflush(d->list) != 0)
		return -errno;
	store_unprotect(parent);
	store_unprotect(inode);
	snprintf(to, sizeof to, "%s/%s", d->folder, kept);
	if (renameat2(store_fd(parent), name, AT_FDCWD, to, RENAME_NOREPLACE) < 0)
		return -errno;
	store_dirty(parent, STORE_META);
	if (d->count++ == 0)
		snprintf(d->first, sizeof d->first, "%.*s", (int)sizeof d->first - 1, file);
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

/* After a power cut, a growing image may be a little longer here. That is no reason to copy it. */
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

static void close_folder(struct data_path *path)
{
	struct discard *d = &path->resync->discard;
	char text[sizeof d->first + sizeof d->folder + 512];
	fsync(fileno(d->list));
	fclose(d->list);
	if (d->count == 0 || !path->events.set_aside)
		return;
	snprintf(text, sizeof text,
		 "files that the other host lacks, although nobody has deleted them in the unit's "
		 "directory, are kept in %s: %u, such as %s. `vmtwin verify %s --list` on this "
		 "host shows them",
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
