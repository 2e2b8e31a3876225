// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/segments/join.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "backup/segments/folder.h"
#include "backup/segments/hashes.h"
#include "backup/segments/serve.h"
#include "base/text/shell.h"

#define IN_FILES "/" SEGMENTS_FILES "/"

struct joined {
	uint64_t folder;
	struct hashed_file file;
	uint64_t sum, data_bytes;
	bool is_whole;
};

struct server {
	GHashTable *files; /* of struct joined, by the path below SEGMENTS_FILES; NULL: unknown */
};

/* ---- the segments' names, which are read once ------------------------------------------------ */

static int add_segment(void *ctx, const char *, const struct segment *segment, struct vt_fail *)
{
	struct joined *j = ctx;
	const struct hashed_segment s = {.segment = *segment};
	g_array_append_val(j->file.segments, s);
	j->sum += segment_sum(segment);
	j->data_bytes += segment->length;
	return 0;
}

static void *begin(struct fuse_conn_info *connection, struct fuse_config *config)
{
	struct server *s = serve_init(connection, config);
	struct vt_fail fail = {};
	g_autoptr(GArray) list = folder_read_list(".", &fail);
	config->kernel_cache = 1;
	if (list)
		s->files = g_hash_table_new(g_str_hash, g_str_equal);
	for (unsigned i = 0; list && i < list->len; i++) {
		const struct segmented_file *line = &g_array_index(list, struct segmented_file, i);
		struct joined *j = g_new0(struct joined, 1);
		j->folder = line->folder;
		j->file.length = line->length;
		j->file.segments = g_array_new(false, false, sizeof(struct hashed_segment));
		j->is_whole = folder_each_segment(".", line->folder, add_segment, j, &fail) == 0 &&
			      j->sum == line->sum;
		g_hash_table_insert(s->files, g_strdup(line->path), j);
	}
	return s;
}

static const struct joined *joined_at(const char *path)
{
	const struct server *s = serve_context();
	if (!g_str_has_prefix(path, IN_FILES))
		return NULL;
	return g_hash_table_lookup(s->files, path + strlen(IN_FILES));
}

/* ---- operations ------------------------------------------------------------------------------ */

static bool hides(const char *path)
{
	return strcmp(path, "/" SEGMENTS_FOLDER) == 0 || strcmp(path, "/" SEGMENTS_LIST) == 0;
}

/* Without the list, a large file would seem to be empty. */
static int get_attributes(const char *path, struct stat *st, struct fuse_file_info *)
{
	const struct server *s = serve_context();
	if (hides(path))
		return -ENOENT;
	if (!s->files && path[1])
		return -EIO;
	int rc = serve_getattr(path, st);
	const struct joined *j = joined_at(path);
	if (j) {
		st->st_size = (off_t)j->file.length;
		st->st_blocks = (blkcnt_t)(j->data_bytes / 512);
	}
	return rc;
}

static int list(const char *path, void *out, fuse_fill_dir_t fill, off_t, struct fuse_file_info *,
		enum fuse_readdir_flags)
{
	return serve_readdir(path, out, fill, hides);
}

static int open_file(const char *path, struct fuse_file_info *info)
{
	const struct joined *j = joined_at(path);
	if (j)
		return j->is_whole ? 0 : -EIO;
	int fd = serve_open(path);
	info->fh = (uint64_t)fd;
	return MIN(fd, 0);
}

static int release(const char *path, struct fuse_file_info *info)
{
	if (!joined_at(path))
		close((int)info->fh);
	return 0;
}

/* Copies what the segment has of the bytes [start, end) to `out`, which begins at `start`. */
static int read_part(const struct joined *j, const struct segment *s, char *out, uint64_t start,
		     uint64_t end)
{
	char name[SEGMENT_NAME_TEXT];
	uint64_t from = MAX(start, s->offset), to = MIN(end, s->offset + s->length);
	if (from >= to)
		return 0;
	int fd = serve_open(
	    VT_WORD("/" SEGMENTS_FOLDER "/%016" PRIx64 "/%s", j->folder, segment_name(s, name)));
	if (fd < 0)
		return -EIO;
	int got = serve_read(fd, out + (from - start), to - from, (off_t)(from - s->offset));
	close(fd);
	return got == (int)(to - from) ? 0 : -EIO;
}

static int read_file(const char *path, char *out, size_t length, off_t offset,
		     struct fuse_file_info *info)
{
	const struct joined *j = joined_at(path);
	if (!j)
		return serve_read((int)info->fh, out, length, offset);
	const uint64_t start = (uint64_t)offset, end = MIN(start + length, j->file.length);
	if (start >= end)
		return 0;
	memset(out, 0, end - start);
	for (uint64_t number = start / STORE_SEGMENT; number * STORE_SEGMENT < end; number++) {
		const struct hashed_segment *s = hashed_file_find(&j->file, number);
		if (s && read_part(j, &s->segment, out, start, end) < 0)
			return -EIO;
	}
	return (int)(end - start);
}

static off_t seek(const char *path, off_t offset, int whence, struct fuse_file_info *info)
{
	const struct joined *j = joined_at(path);
	if (!j) {
		off_t found = lseek((int)info->fh, offset, whence);
		return found < 0 ? -errno : found;
	}
	const struct hashed_file *file = &j->file;
	uint64_t at = (uint64_t)offset;
	if (at >= file->length)
		return -ENXIO;
	for (unsigned i = hashed_file_seek(file, at / STORE_SEGMENT); i < file->segments->len;
	     i++) {
		const struct segment *s = &hashed_file_at(file, i)->segment;
		if (s->offset + s->length <= at)
			continue;
		if (whence == SEEK_DATA)
			return (off_t)MAX(at, s->offset);
		if (s->offset > at)
			break;
		at = s->offset + s->length;
	}
	return whence == SEEK_DATA ? -ENXIO : (off_t)MIN(at, file->length);
}

/* This fails when the engine that serves the source has ended. */
static int get_space(const char *, struct statvfs *space)
{
	if (statvfs(".", space) < 0)
		return -errno;
	return 0;
}

/* ---- the parent ------------------------------------------------------------------------------ */

bool join_is_needed(const char *directory)
{
	return access(VT_WORD("%s/" SEGMENTS_LIST, directory), F_OK) == 0 ||
	       access(VT_WORD("%s/" SEGMENTS_FOLDER, directory), F_OK) == 0;
}

pid_t join_open(const char *source, const char *at, struct vt_fail *fail)
{
	static const struct fuse_operations operations = {.init = begin,
							  .getattr = get_attributes,
							  .readlink = serve_readlink,
							  .readdir = list,
							  .open = open_file,
							  .read = read_file,
							  .lseek = seek,
							  .statfs = get_space,
							  .release = release};
	const struct serve_options how = {.source = source,
					  .at = at,
					  .name = "vmtwin-join",
					  .operations = &operations,
					  .ctx = &(struct server){},
					  .has_threads = true};
	return serve_start(&how, fail);
}

void join_close(pid_t server, const char *at)
{
	serve_stop(server, at);
}
