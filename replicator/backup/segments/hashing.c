// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/segments/hashing.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <fts.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/replace.h"
#include "base/process/spawn.h"
#include "base/text/shell.h"
#include "vm/disks/restoring.h"

#define DAY_S 86400

bool hashing_leaves_out(const char *path)
{
	return strcmp(path, VM_RESTORE_WORK) == 0 ||
	       fnmatch(VM_RESTORE_KEPT "*", path, FNM_PATHNAME) == 0;
}

static struct large_file *file_at(const struct hashing *h, unsigned index)
{
	return &g_array_index(h->files, struct large_file, index);
}

static int cannot_read(const char *path, int error, struct vt_fail *fail)
{
	return vt_fail(fail, -error, "%s cannot be read: %s", path, strerror(error));
}

/* ---- the last table, and the files ----------------------------------------------------------- */

/* Returns an empty table if the store has no sound one. */
static struct hashes *load(const char *store)
{
	g_autofree char *bytes = NULL;
	struct hashes *table = NULL;
	size_t len;
	if (g_file_get_contents(VT_WORD("%s/" HASHES_FILE, store), &bytes, &len, NULL))
		table = hashes_decode((const uint8_t *)bytes, len);
	if (table)
		return table;
	return hashes_new();
}

/* A table also counts if the mirror has not heard of it: it then knows of more writes than needed.
 */
static void load_former(struct hashing *h)
{
	struct store_written_head head = {};
	h->written = view_written(h->view, &head);
	if (h->written) {
		h->table->id = head.next_table;
		h->table->former_id = head.table;
	}
	h->former = load(h->store);
	if (!h->written || !head.table ||
	    (h->former->id != head.table && h->former->former_id != head.table))
		g_ptr_array_set_size(h->former->files, 0);
}

static int add_file(struct hashing *h, const char *path, const FTSENT *e, struct vt_fail *fail)
{
	const struct stat *st = e->fts_statp;
	uint64_t birth_ns = view_birth_of(h->view, st->st_ino);
	struct large_file file = {.fd = open(e->fts_path, O_RDONLY | O_CLOEXEC)};
	if (file.fd < 0)
		return cannot_read(path, errno, fail);
	posix_fadvise(file.fd, 0, 0, POSIX_FADV_RANDOM); /* the next segment may not be due */
	file.path = g_strdup(path);
	file.folder = segments_folder_of(path);
	file.hashed = hashes_find(h->table, st->st_ino, birth_ns); /* under another name */
	if (!file.hashed)
		file.hashed = hashes_add(h->table, st->st_ino, birth_ns, (uint64_t)st->st_size);
	if (birth_ns)
		file.former = hashes_find(h->former, st->st_ino, birth_ns);
	g_array_append_val(h->files, file);
	return 0;
}

static int take_name(struct hashing *h, FTS *tree, FTSENT *e, struct vt_fail *fail)
{
	const char *path = e->fts_level > 0 ? e->fts_path + strlen(h->view->directory) + 1 : ".";
	if (e->fts_info == FTS_DNR || e->fts_info == FTS_ERR || e->fts_info == FTS_NS)
		return cannot_read(path, e->fts_errno, fail);
	if (hashing_leaves_out(path))
		return fts_set(tree, e, FTS_SKIP);
	if (e->fts_info != FTS_F)
		return 0;
	h->data_bytes += (uint64_t)e->fts_statp->st_blocks * 512;
	if (segments_are_for(path, (uint64_t)e->fts_statp->st_size))
		return add_file(h, path, e, fail);
	return 0;
}

static void clear_file(void *ctx)
{
	const struct large_file *file = ctx;
	close(file->fd);
	g_free(file->path);
}

static int by_folder(const void *left, const void *right)
{
	const struct large_file *a = left, *b = right;
	return (a->folder > b->folder) - (a->folder < b->folder);
}

int hashing_open(struct hashing *h, struct vt_fail *fail)
{
	h->files = g_array_new(false, false, sizeof(struct large_file));
	g_array_set_clear_func(h->files, clear_file);
	h->buffer = g_malloc(STORE_SEGMENT);
	h->table = hashes_new();
	load_former(h);
	h->table->time = h->view->moment;
	h->table->saved = h->former->saved;
	h->table->doubt = h->doubt ? h->doubt : h->former->doubt;
	FTS *tree =
	    fts_open((char *const *)ARGV(h->view->directory), FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	if (!tree)
		return cannot_read(".", errno, fail);
	int rc = 0;
	for (FTSENT *e; rc == 0 && (e = fts_read(tree));)
		rc = take_name(h, tree, e, fail);
	fts_close(tree);
	g_array_sort(h->files, by_folder);
	return rc;
}

void hashing_close(struct hashing *h)
{
	g_clear_pointer(&h->files, g_array_unref);
	g_clear_pointer(&h->table, hashes_free);
	g_clear_pointer(&h->former, hashes_free);
	g_clear_pointer(&h->written, store_written_free);
	g_clear_pointer(&h->buffer, g_free);
}

int hashing_store(const struct hashing *h)
{
	size_t len;
	g_autofree uint8_t *bytes = hashes_encode(h->table, &len);
	int rc = vt_write_file(VT_WORD("%s/" HASHES_FILE, h->store),
			       (struct vt_new_file){.bytes = bytes, .len = len, .mode = 0600});
	if (rc == 0)
		view_note_hashed(h->view);
	return rc;
}

/* ---- one segment ----------------------------------------------------------------------------- */

/* Finds the next data from *start on. Returns 1 with its range, 0 if none, or a negative errno. */
static int next_data(int fd, off_t *start, off_t *end)
{
	*start = lseek(fd, *start, SEEK_DATA);
	if (*start < 0)
		return errno == ENXIO ? 0 : -errno;
	*end = lseek(fd, *start, SEEK_HOLE);
	return *end < 0 ? -errno : 1;
}

/* Holes are found in the view's pieces. SEEK_HOLE would walk through all the data that follows. */
static int read_segment(const struct hashing *h, const struct large_file *f, uint64_t number,
			struct segment *out)
{
	const uint64_t offset = number * STORE_SEGMENT;
	const size_t length = MIN(STORE_SEGMENT, f->hashed->length - offset);
	for (size_t at = 0; at < length; at += VIEW_PIECE) {
		size_t piece = MIN(VIEW_PIECE, length - at);
		off_t data = lseek(f->fd, (off_t)(offset + at), SEEK_DATA);
		if (data < 0 && errno != ENXIO)
			return -errno;
		if (data < 0 || (uint64_t)data >= offset + at + piece) {
			memset(h->buffer + at, 0, piece);
			continue;
		}
		ssize_t got = pread(f->fd, h->buffer + at, piece, (off_t)(offset + at));
		if (got != (ssize_t)piece)
			return got < 0 ? -errno : -EIO;
	}
	*out = segment_of(h->buffer, offset, length);
	return 0;
}

/* A file that has grown has other bytes in what was its last segment. */
static bool was_written(const struct hashing *h, const struct large_file *f, uint64_t number)
{
	if (!f->former)
		return true;
	uint64_t common = MIN(f->former->length, f->hashed->length);
	return store_written_has(h->written, f->hashed->inode, number) ||
	       (f->former->length != f->hashed->length && number >= common / STORE_SEGMENT);
}

/* `former` is NULL for a hole. */
static bool differs(const struct hashed_segment *former, const struct segment *now)
{
	if (!former)
		return now->length > 0;
	return !segment_equals(&former->segment, now);
}

static void note_stray(struct hashing *h, const struct large_file *f, uint64_t number,
		       int64_t since)
{
	if (h->strays.count == 0)
		h->strays = (struct strays){0, f->path, number * STORE_SEGMENT, since};
	h->strays.count++;
	h->strays.since = MIN(h->strays.since, since);
}

/* ---- all segments ---------------------------------------------------------------------------- */

/* In the new table, a segment with the time 0 has to be read. */
static void plan_segment(struct hashing *h, const struct large_file *f, uint64_t number)
{
	const struct hashed_segment *former = hashed_file_find(f->former, number);
	struct hashed_segment s = {.segment.offset = number * STORE_SEGMENT};
	if (former && !was_written(h, f, number))
		s = *former;
	/* A write may leave the decayed bytes in place. */
	s.has_strayed = former && former->has_strayed && h->is_in_doubt;
	g_array_append_val(f->hashed->segments, s);
}

/* Lists each segment that has data. The others cost nothing, however long the file is. */
static int plan_file(struct hashing *h, const struct large_file *f)
{
	off_t start = 0, end = 0;
	int rc;
	while ((rc = next_data(f->fd, &start, &end)) > 0) {
		uint64_t number = (uint64_t)start / STORE_SEGMENT;
		for (; number * STORE_SEGMENT < (uint64_t)end; number++)
			plan_segment(h, f, number);
		start = (off_t)(number * STORE_SEGMENT);
	}
	for (unsigned i = 0; rc == 0 && f->former && i < f->former->segments->len; i++) {
		const struct hashed_segment *former = hashed_file_at(f->former, i);
		uint64_t number = former->segment.offset / STORE_SEGMENT;
		if (former->segment.length > 0 && !was_written(h, f, number) &&
		    !hashed_file_find(f->hashed, number))
			note_stray(h, f, number, former->time);
	}
	return rc;
}

enum pass { UNHASHED, SHARE, ALL };

/* A segment's number gives it a night of the week. One that has missed its night is due too. */
static bool is_due(const struct hashing *h, const struct hashed_segment *s, enum pass pass)
{
	if (s->is_new)
		return false;
	if (pass != SHARE)
		return pass == ALL || s->time == 0;
	if (s->time == 0 || !h->night_began)
		return false;
	if (s->time >= h->night_began)
		return s->time > h->view->moment + DAY_S; /* the clock was wrong */
	uint64_t night = (uint64_t)h->night_began / DAY_S;
	return s->segment.offset / STORE_SEGMENT % HASHING_NIGHTS == night % HASHING_NIGHTS ||
	       s->time < h->night_began - (HASHING_NIGHTS - 1) * DAY_S;
}

static int hash_segment(struct hashing *h, const struct large_file *f, struct hashed_segment *s,
			struct vt_fail *fail)
{
	uint64_t number = s->segment.offset / STORE_SEGMENT;
	const struct hashed_segment *former = hashed_file_find(f->former, number);
	int rc = read_segment(h, f, number, &s->segment);
	if (rc < 0)
		return cannot_read(f->path, -rc, fail);
	if (!was_written(h, f, number) && differs(former, &s->segment)) {
		note_stray(h, f, number, former ? former->time : h->former->time);
		s->has_strayed = true;
	}
	s->time = h->view->moment;
	s->is_new = true;
	h->done++;
	if (h->on_progress)
		return h->on_progress(h, fail);
	return 0;
}

static uint64_t count_due(const struct hashing *h, enum pass pass)
{
	uint64_t count = 0;
	for (unsigned i = 0; i < h->table->files->len; i++) {
		const struct hashed_file *file = h->table->files->pdata[i];
		for (unsigned k = 0; k < file->segments->len; k++)
			count += is_due(h, hashed_file_at(file, k), pass);
	}
	return count;
}

static int hash_due(struct hashing *h, enum pass pass, struct vt_fail *fail)
{
	uint64_t end_ns = UINT64_MAX;
	if (pass == SHARE && h->share_ms)
		end_ns = vt_boottime_in_ms((long)h->share_ms);
	for (unsigned i = 0; i < h->files->len; i++) {
		const struct large_file *f = file_at(h, i);
		for (unsigned k = 0; k < f->hashed->segments->len; k++) {
			struct hashed_segment *s = hashed_file_at(f->hashed, k);
			if (is_due(h, s, pass) && vt_boottime_ns() < end_ns &&
			    hash_segment(h, f, s, fail) < 0)
				return fail->code;
		}
	}
	return 0;
}

int hashing_run(struct hashing *h, struct vt_fail *fail)
{
	int rc = 0;
	for (unsigned i = 0; i < h->files->len; i++) {
		const struct large_file *f = file_at(h, i);
		if (f->hashed->segments->len == 0)
			rc = plan_file(h, f);
		if (rc < 0)
			return cannot_read(f->path, -rc, fail);
	}
	if (!h->reads_all && h->table->doubt == h->former->doubt) {
		h->due = count_due(h, UNHASHED) + count_due(h, SHARE);
		rc = hash_due(h, UNHASHED, fail);
		if (rc == 0)
			rc = hash_due(h, SHARE, fail);
		if (rc < 0 || h->strays.count == 0)
			return rc;
	}
	h->due = h->done + count_due(h, ALL);
	return hash_due(h, ALL, fail);
}

/* ---- for a verification ---------------------------------------------------------------------- */

enum hashing_verdict hashing_judge(const struct hashing *h, const char *path, uint64_t offset,
				   struct segment *now)
{
	const uint64_t number = offset / STORE_SEGMENT;
	const struct large_file *f = NULL;
	for (unsigned i = 0; i < h->files->len && !f; i++)
		if (strcmp(file_at(h, i)->path, path) == 0)
			f = file_at(h, i);
	if (!f || offset >= f->hashed->length)
		return HASHING_UNKNOWN;
	const struct hashed_segment *former = hashed_file_find(f->former, number);
	if (former && former->has_strayed)
		return HASHING_STRAYED;
	if (was_written(h, f, number) || read_segment(h, f, number, now) < 0)
		return HASHING_UNKNOWN;
	return differs(former, now) ? HASHING_STRAYED : HASHING_INTACT;
}

static enum hashing_verdict recall(const struct hashes *table, const struct hashed_file *file,
				   uint64_t number, int64_t before, struct segment *then)
{
	const struct hashed_segment hole = {segment_of((const uint8_t *)"", number * STORE_SEGMENT,
						       0),
					    .time = table->time};
	const struct hashed_segment *s = hashed_file_find(file, number);
	if (!s)
		s = &hole;
	*then = s->segment;
	if (s->has_strayed)
		return HASHING_STRAYED;
	bool is_meanwhile = s->time >= before && s->time <= time(NULL);
	return file && !is_meanwhile ? HASHING_INTACT : HASHING_UNKNOWN;
}

enum hashing_verdict hashing_recall(const char *store, const char *path, uint64_t offset,
				    int64_t before, struct segment *then)
{
	struct hashes *table = load(store);
	const struct view_birth born = view_birth_at(VT_WORD("%s/data/%s", store, path));
	enum hashing_verdict verdict = recall(table, hashes_find(table, born.inode, born.ns),
					      offset / STORE_SEGMENT, before, then);
	hashes_free(table);
	return verdict;
}
