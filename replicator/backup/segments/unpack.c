// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/segments/unpack.h"

#include <archive.h>
#include <archive_entry.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <linux/openat2.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "backup/segments/folder.h"
#include "base/text/shell.h"

#define HOLE_STEP 65536u /* zeros are left as holes in these steps */
#define READ_BYTES (1u << 20)

/* What has come for one folder. */
struct target {
	uint64_t folder; /* must be first: it is the key */
	uint64_t sum;
	int fd; /* of its file; -1 if that is not written */
	const struct segmented_file *line;
	struct timespec times[2];
};

struct unpack {
	GArray *list;
	GHashTable *targets;
	uint8_t *bytes; /* of one segment */
};

static void free_target(void *ctx)
{
	struct target *t = ctx;
	if (t->fd >= 0)
		close(t->fd);
	g_free(t);
}

static struct target *target_of(struct unpack *u, uint64_t folder)
{
	struct target *t = g_hash_table_lookup(u->targets, &folder);
	if (t)
		return t;
	t = g_new(struct target, 1);
	*t = (struct target){.folder = folder, .fd = -1};
	g_hash_table_add(u->targets, t);
	return t;
}

static const struct segmented_file *line_at(const struct unpack *u, unsigned index)
{
	return &g_array_index(u->list, struct segmented_file, index);
}

static int cannot_write(const struct target *t, struct vt_fail *fail)
{
	return vt_fail(fail, -errno, "cannot write %s: %s", t->line->path, strerror(errno));
}

/* The list is not trusted: no path may lead out of the backup's files, or to a device. */
static int open_target(struct target *t, int into, struct vt_fail *fail)
{
	const struct open_how how = {.flags = O_PATH | O_CLOEXEC,
				     .resolve = RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS};
	struct stat st;
	int found = (int)syscall(SYS_openat2, into, t->line->path, &how, sizeof how);
	bool is_fit = found >= 0 && fstat(found, &st) == 0 && S_ISREG(st.st_mode) && t->fd < 0;
	if (is_fit)
		t->fd = open(VT_WORD("/proc/self/fd/%d", found), O_WRONLY | O_CLOEXEC);
	int rc = 0;
	if (!is_fit)
		rc = vt_fail(fail, -EBADMSG, "the backup has segments of %s, but no such file",
			     t->line->path);
	else if (t->fd < 0)
		rc = cannot_write(t, fail);
	if (found >= 0)
		close(found);
	if (rc == 0) {
		t->times[0] = st.st_atim;
		t->times[1] = st.st_mtim;
	}
	return rc;
}

/* A file with several names is opened under each of them before its time changes. */
static int open_targets(struct unpack *u, const char *into, struct vt_fail *fail)
{
	u->list = folder_read_list(into, fail);
	if (!u->list)
		return fail->code;
	int files = open(VT_WORD("%s/" SEGMENTS_FILES, into), O_PATH | O_NOFOLLOW | O_CLOEXEC);
	int rc = 0;
	for (unsigned i = 0; i < u->list->len && rc == 0; i++) {
		struct target *t = target_of(u, line_at(u, i)->folder);
		t->line = line_at(u, i);
		rc = open_target(t, files, fail);
	}
	if (files >= 0)
		close(files);
	for (unsigned i = 0; i < u->list->len && rc == 0; i++) {
		const struct target *t = target_of(u, line_at(u, i)->folder);
		if (ftruncate(t->fd, 0) < 0 || ftruncate(t->fd, (off_t)t->line->length) < 0)
			rc = cannot_write(t, fail);
	}
	return rc;
}

static int begin(struct unpack *u, const char *into, struct vt_fail *fail)
{
	u->targets = g_hash_table_new_full(g_int64_hash, g_int64_equal, NULL, free_target);
	u->bytes = g_malloc(STORE_SEGMENT);
	if (into)
		return open_targets(u, into, fail);
	return 0;
}

static int write_data(const struct target *t, const struct segment *s, const uint8_t *bytes,
		      struct vt_fail *fail)
{
	for (size_t at = 0; at < s->length;) {
		size_t end = at;
		while (end < s->length &&
		       !segment_is_zero(bytes + end, MIN(HOLE_STEP, s->length - end)))
			end = MIN(end + HOLE_STEP, s->length);
		ssize_t done = HOLE_STEP;
		if (end > at)
			done = pwrite(t->fd, bytes + at, end - at, (off_t)(s->offset + at));
		if (done <= 0)
			return cannot_write(t, fail);
		at += (size_t)done;
	}
	return 0;
}

/* The segment's content is in u->bytes. */
static int take(struct unpack *u, uint64_t folder, const struct segment *s, struct vt_fail *fail)
{
	char name[SEGMENT_NAME_TEXT];
	struct target *t = target_of(u, folder);
	if (!segment_has_content(s, u->bytes) ||
	    (t->line && s->offset + s->length > t->line->length))
		return vt_fail(fail, -EBADMSG,
			       "the segment %016" PRIx64
			       "/%s does not have the content of its name",
			       folder, segment_name(s, name));
	t->sum += segment_sum(s);
	if (t->line)
		return write_data(t, s, u->bytes, fail);
	return 0;
}

static int complete(struct unpack *u, struct vt_fail *fail)
{
	if (!u->list)
		return vt_fail(fail, -EBADMSG,
			       "the backup's file " SEGMENTS_LIST " is missing or damaged");
	for (unsigned i = 0; i < u->list->len; i++) {
		const struct segmented_file *line = line_at(u, i);
		const struct target *t = target_of(u, line->folder);
		if (t->sum != line->sum)
			return vt_fail(fail, -EBADMSG, "segments of %s are missing", line->path);
		if (t->fd >= 0 && futimens(t->fd, t->times) < 0)
			return cannot_write(t, fail);
	}
	return 0;
}

static int end(struct unpack *u, int rc, struct vt_fail *fail)
{
	if (rc == 0)
		rc = complete(u, fail);
	g_hash_table_unref(u->targets);
	g_clear_pointer(&u->list, g_array_unref);
	g_free(u->bytes);
	return rc;
}

/* ---- from an archive ------------------------------------------------------------------------- */

struct stream {
	unpack_read read;
	void *ctx;
	uint8_t *bytes;
	struct vt_fail fail;
};

static la_ssize_t read_stream(struct archive *, void *ctx, const void **bytes)
{
	struct stream *s = ctx;
	*bytes = s->bytes;
	ssize_t got = s->read(s->ctx, s->bytes, READ_BYTES, &s->fail);
	return MAX(got, -1);
}

static int broken(struct archive *tar, struct vt_fail *fail)
{
	const char *why = archive_error_string(tar);
	return vt_fail(fail, -EIO, "the backup has not arrived whole: %s", why ? why : "it is cut");
}

static int take_list(struct unpack *u, struct archive *tar, la_int64_t size, struct vt_fail *fail)
{
	if (size < 0 || size >= SEGMENTS_LIST_MAX)
		return 0;
	g_autofree char *text = g_malloc0((size_t)size + 1);
	if (archive_read_data(tar, text, (size_t)size) != size)
		return broken(tar, fail);
	u->list = segments_list_parse(text);
	return 0;
}

/* An entry that is no segment is skipped. If it should have been one, a sum shows that. */
static int take_entry(struct unpack *u, struct archive *tar, struct archive_entry *entry,
		      struct vt_fail *fail)
{
	const char *path = archive_entry_pathname(entry);
	const la_int64_t size = archive_entry_size(entry);
	struct segment segment;
	uint64_t folder;
	if (!path || archive_entry_filetype(entry) != AE_IFREG)
		return 0;
	path += strspn(path, "/");
	if (strcmp(path, SEGMENTS_LIST) == 0 && !u->list)
		return take_list(u, tar, size, fail);
	if (!g_str_has_prefix(path, SEGMENTS_FOLDER "/"))
		return 0;
	const char *name = segments_parse_folder(path + strlen(SEGMENTS_FOLDER "/"), &folder);
	if (!name || !name[0] || !segment_parse(&segment, name + 1, (uint64_t)size))
		return 0;
	if (archive_read_data(tar, u->bytes, segment.length) != segment.length)
		return broken(tar, fail);
	return take(u, folder, &segment, fail);
}

static int take_archive(struct unpack *u, struct archive *tar, struct vt_fail *fail)
{
	for (;;) {
		struct archive_entry *entry;
		int status = archive_read_next_header(tar, &entry);
		if (status == ARCHIVE_EOF)
			return 0;
		if (status < ARCHIVE_WARN || status == ARCHIVE_RETRY)
			return broken(tar, fail);
		if (take_entry(u, tar, entry, fail) < 0)
			return fail->code;
	}
}

int unpack_archive(unpack_read read, void *ctx, const char *into, struct vt_fail *fail)
{
	struct unpack u = {};
	struct stream stream = {.read = read, .ctx = ctx, .bytes = g_malloc(READ_BYTES)};
	struct archive *tar = archive_read_new();
	archive_read_support_format_tar(tar);
	int rc = begin(&u, into, fail);
	if (rc == 0 && archive_read_open(tar, &stream, NULL, read_stream, NULL) != ARCHIVE_OK)
		rc = broken(tar, fail);
	if (rc == 0)
		rc = take_archive(&u, tar, fail);
	archive_read_free(tar);
	/* An engine that fails may end its archive properly, so the caller must see it end. */
	while (rc == 0 && read(ctx, stream.bytes, READ_BYTES, &stream.fail) > 0)
		;
	g_free(stream.bytes);
	if (stream.fail.code)
		rc = vt_fail(fail, stream.fail.code, "%s", stream.fail.text);
	return end(&u, rc, fail);
}

/* ---- from a directory ------------------------------------------------------------------------ */

struct walk {
	struct unpack unpack;
	uint64_t folder;
	unpack_tick tick;
	void *ctx;
};

static int take_file(void *ctx, const char *path, const struct segment *segment,
		     struct vt_fail *fail)
{
	struct walk *w = ctx;
	int fd = open(path, O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return vt_fail(fail, -errno, "%s cannot be read: %s", path, strerror(errno));
	ssize_t got = read(fd, w->unpack.bytes, segment->length);
	int error = got < 0 ? errno : EIO;
	close(fd);
	if (got != segment->length)
		return vt_fail(fail, -error, "%s cannot be read: %s", path, strerror(error));
	if (take(&w->unpack, w->folder, segment, fail) < 0)
		return fail->code;
	return w->tick(w->ctx, fail);
}

int unpack_directory(const char *from, const char *into, unpack_tick tick, void *ctx,
		     struct vt_fail *fail)
{
	struct walk w = {.tick = tick, .ctx = ctx};
	int rc = begin(&w.unpack, into, fail);
	for (unsigned i = 0; rc == 0 && w.unpack.list && i < w.unpack.list->len; i++) {
		w.folder = line_at(&w.unpack, i)->folder;
		rc = folder_each_segment(from, w.folder, take_file, &w, fail);
	}
	return end(&w.unpack, rc, fail);
}
