// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The engines skip a file whose path, size, inode number and times they know. So a segment has the
 * same ones on both hosts and in each backup, while every other file seems to have just changed.
 */
#include "backup/segments/split.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <unistd.h>

#include "backup/segments/serve.h"
#include "base/process/child.h"
#include "base/text/shell.h"

#define IN_FILES "/" SEGMENTS_FILES "/"
#define IN_FOLDER "/" SEGMENTS_FOLDER "/"
/* borg reads in the order of inode numbers, so those of a file's segments follow their offsets. */
#define OWN_INODES (UINT64_C(1) << 63)
#define GROUP_SEGMENTS (SEGMENT_GROUP_BYTES / STORE_SEGMENT)

struct server {
	const struct split_options *options;
	struct split_shared *shared;
	GString *list;
	GArray *bytes_before; /* of uint64_t: for each file, what the files before it have */
	struct timespec now;
	int64_t rested_us; /* the limit of the rate has been kept up to this time */
};

/* What a path is, and an open file. */
struct node {
	enum { SOURCE, EMPTIED, LIST, ALL_FOLDERS, FOLDER, GROUP, SEGMENT } kind;
	unsigned file; /* its index */
	uint64_t group;
	const struct hashed_segment *segment;
	uint8_t *bytes; /* of a segment that has been read */
	int fd;		/* of SOURCE */
};

static const struct large_file *file_at(const struct server *s, unsigned index)
{
	return &g_array_index(s->options->hashing->files, struct large_file, index);
}

static bool find_file(const struct server *s, uint64_t folder, unsigned *index)
{
	for (*index = 0; *index < s->options->hashing->files->len; ++*index)
		if (file_at(s, *index)->folder == folder)
			return true;
	return false;
}

static bool hides(const char *path)
{
	return g_str_has_prefix(path, IN_FILES) && hashing_leaves_out(path + strlen(IN_FILES));
}

/* `name` is GROUP or GROUP/OFFSET-HASH. */
static bool find_in_folder(const struct server *s, const char *name, struct node *n)
{
	struct segment asked;
	n->kind = strchr(name, '/') ? SEGMENT : GROUP;
	if (n->kind == GROUP)
		return g_ascii_string_to_unsigned(name, 10, 0, UINT32_MAX, &n->group, NULL);
	if (!segment_parse(&asked, name, 1))
		return false;
	n->segment = hashed_file_find(file_at(s, n->file)->hashed, asked.offset / STORE_SEGMENT);
	if (!n->segment)
		return false;
	asked.length = n->segment->segment.length;
	return segment_equals(&asked, &n->segment->segment);
}

static bool find(const struct server *s, const char *path, struct node *n)
{
	uint64_t folder;
	*n = (struct node){.kind = SOURCE};
	if (strcmp(path, "/" SEGMENTS_LIST) == 0) {
		n->kind = LIST;
	} else if (strcmp(path, "/" SEGMENTS_FOLDER) == 0) {
		n->kind = ALL_FOLDERS;
	} else if (g_str_has_prefix(path, IN_FILES)) {
		if (find_file(s, segments_folder_of(path + strlen(IN_FILES)), &n->file))
			n->kind = EMPTIED;
	} else if (g_str_has_prefix(path, IN_FOLDER)) {
		const char *rest = segments_parse_folder(path + strlen(IN_FOLDER), &folder);
		n->kind = FOLDER;
		return rest && find_file(s, folder, &n->file) &&
		       (!rest[0] || find_in_folder(s, rest + 1, n));
	}
	return !hides(path);
}

/* An engine would go on without that file, so the first error spoils the backup. */
static int checked(const char *path, int result)
{
	const struct server *s = serve_context();
	if (result < 0 && !s->shared->fail.code)
		vt_fail(&s->shared->fail, -EIO, "%s cannot be read: %s", path + 1,
			strerror(-result));
	return result;
}

/* ---- attributes and names -------------------------------------------------------------------- */

static uint64_t inode_of(const struct server *s, const struct node *n)
{
	if (n->kind == LIST || n->kind == ALL_FOLDERS)
		return OWN_INODES + n->kind;
	uint64_t folder = OWN_INODES | file_at(s, n->file)->folder >> 33 << 32;
	if (n->kind == SEGMENT)
		return folder + 2 * (n->segment->segment.offset / STORE_SEGMENT) + 2;
	if (n->kind == GROUP)
		return folder + 2 * n->group + 1;
	return folder;
}

/*
 * After a doubt about the hashes, a new time makes the engines of both hosts read all again. It is
 * long past, because borg does not remember the newest files of a backup.
 */
static struct stat own_attributes(const struct server *s, const struct node *n)
{
	const struct timespec constant = {.tv_sec =
					      1 + s->options->hashing->table->doubt % 1000000000};
	struct stat st = {.st_ino = inode_of(s, n), .st_mode = S_IFREG | 0600, .st_nlink = 1};
	if (n->kind == SEGMENT)
		st.st_size = n->segment->segment.length;
	else if (n->kind == LIST)
		st.st_size = (off_t)s->list->len;
	else
		st.st_mode = S_IFDIR | 0700;
	st.st_blocks = st.st_size / 512;
	st.st_atim = st.st_mtim = st.st_ctim = n->kind == LIST ? s->now : constant;
	return st;
}

static int get_attributes(const char *path, struct stat *st, struct fuse_file_info *)
{
	const struct server *s = serve_context();
	struct node n;
	if (!find(s, path, &n))
		return -ENOENT;
	if (n.kind > EMPTIED) {
		*st = own_attributes(s, &n);
		return 0;
	}
	int rc = serve_getattr(path, st);
	if (n.kind == EMPTIED)
		st->st_size = st->st_blocks = 0;
	st->st_ctim = s->now;
	if (rc == -ENOENT)
		return rc;
	return checked(path, rc);
}

static int read_link(const char *path, char *out, size_t cap)
{
	return checked(path, serve_readlink(path, out, cap));
}

struct listing {
	const struct server *server;
	void *out;
	fuse_fill_dir_t fill;
	int rc;
};

static void add(struct listing *l, const char *name, struct node n)
{
	const struct stat st = own_attributes(l->server, &n);
	if (l->fill(l->out, name, &st, 0, FUSE_FILL_DIR_PLUS) != 0)
		l->rc = -ENOMEM;
}

static void add_groups(struct listing *l, unsigned index)
{
	const struct hashed_file *file = file_at(l->server, index)->hashed;
	uint64_t last = UINT64_MAX;
	for (unsigned i = 0; i < file->segments->len; i++) {
		char name[SEGMENT_NAME_TEXT];
		const struct segment *segment = &hashed_file_at(file, i)->segment;
		uint64_t group = segment->offset / SEGMENT_GROUP_BYTES;
		if (segment->length == 0 || group == last)
			continue;
		last = group;
		name[strcspn(segment_name(segment, name), "/")] = '\0';
		add(l, name, (struct node){.kind = GROUP, .file = index, .group = group});
	}
}

static void add_segments(struct listing *l, const struct node *group)
{
	const struct hashed_file *file = file_at(l->server, group->file)->hashed;
	unsigned end = hashed_file_seek(file, (group->group + 1) * GROUP_SEGMENTS);
	for (unsigned i = hashed_file_seek(file, group->group * GROUP_SEGMENTS); i < end; i++) {
		char name[SEGMENT_NAME_TEXT];
		const struct hashed_segment *s = hashed_file_at(file, i);
		if (s->segment.length > 0)
			add(l, strchr(segment_name(&s->segment, name), '/') + 1,
			    (struct node){.kind = SEGMENT, .file = group->file, .segment = s});
	}
}

static int list(const char *path, void *out, fuse_fill_dir_t fill, off_t, struct fuse_file_info *,
		enum fuse_readdir_flags)
{
	const struct server *s = serve_context();
	struct listing l = {s, out, fill, 0};
	struct node n;
	if (!find(s, path, &n))
		return -ENOENT;
	if (n.kind == SOURCE)
		l.rc = serve_readdir(path, out, fill, hides);
	if (!path[1]) {
		add(&l, SEGMENTS_LIST, (struct node){.kind = LIST});
		add(&l, SEGMENTS_FOLDER, (struct node){.kind = ALL_FOLDERS});
	}
	for (unsigned i = 0; n.kind == ALL_FOLDERS && i < s->options->hashing->files->len; i++)
		add(&l, VT_WORD("%016" PRIx64, file_at(s, i)->folder),
		    (struct node){.kind = FOLDER, .file = i});
	if (n.kind == FOLDER)
		add_groups(&l, n.file);
	if (n.kind == GROUP)
		add_segments(&l, &n);
	return checked(path, l.rc);
}

/* ---- content --------------------------------------------------------------------------------- */

static struct node *node_of(const struct fuse_file_info *info)
{
	return (struct node *)(uintptr_t)info->fh; // NOLINT(performance-no-int-to-ptr)
}

static int open_file(const char *path, struct fuse_file_info *info)
{
	struct node n;
	if (!find(serve_context(), path, &n))
		return -ENOENT;
	if (n.kind == SOURCE)
		n.fd = serve_open(path);
	if (n.fd < 0)
		return checked(path, n.fd);
	info->fh = (uintptr_t)g_memdup2(&n, sizeof n);
	info->direct_io = 1; /* the view's pages are cached already */
	return 0;
}

static int release(const char *, struct fuse_file_info *info)
{
	struct node *n = node_of(info);
	if (n->kind == SOURCE)
		close(n->fd);
	g_free(n->bytes);
	g_free(n);
	return 0;
}

/* The view keeps the limit only for what it reads from the disk, and not for cached pages. */
static void keep_rate(struct server *s, uint64_t bytes)
{
	uint64_t rate = s->options->bytes_per_s;
	if (rate == 0)
		return;
	int64_t now_us = g_get_monotonic_time();
	s->rested_us = MAX(s->rested_us + (int64_t)(bytes * G_USEC_PER_SEC / rate), now_us);
	g_usleep((unsigned long)(s->rested_us - now_us));
}

static int load_segment(struct server *s, struct node *n)
{
	const struct large_file *file = file_at(s, n->file);
	const struct segment *segment = &n->segment->segment;
	g_autofree uint8_t *bytes = g_malloc(segment->length);
	ssize_t got = pread(file->fd, bytes, segment->length, (off_t)segment->offset);
	if (got != segment->length)
		return got < 0 ? -errno : -EIO;
	if (!segment_has_content(segment, bytes)) {
		vt_fail(&s->shared->fail, -EILSEQ,
			"%s has changed at offset %" PRIu64 " without a write", file->path,
			segment->offset);
		return -EIO;
	}
	n->bytes = g_steal_pointer(&bytes);
	uint64_t index = (uint64_t)(n->segment - hashed_file_at(file->hashed, 0));
	uint64_t passed = g_array_index(s->bytes_before, uint64_t, n->file) + index * STORE_SEGMENT;
	s->shared->passed_bytes = MAX(s->shared->passed_bytes, passed);
	return 0;
}

static int copy(char *out, size_t length, off_t offset, const void *bytes, size_t size)
{
	if ((size_t)offset >= size)
		return 0;
	length = MIN(length, size - (size_t)offset);
	memcpy(out, (const char *)bytes + offset, length);
	return (int)length;
}

static int read_file(const char *path, char *out, size_t length, off_t offset,
		     struct fuse_file_info *info)
{
	struct server *s = serve_context();
	struct node *n = node_of(info);
	if (n->kind == SOURCE)
		return checked(path, serve_read(n->fd, out, length, offset));
	if (n->kind == LIST)
		return copy(out, length, offset, s->list->str, s->list->len);
	if (n->kind != SEGMENT)
		return 0;
	int rc = 0;
	if (!n->bytes)
		rc = load_segment(s, n);
	if (!n->bytes)
		return checked(path, rc);
	int got = copy(out, length, offset, n->bytes, n->segment->segment.length);
	keep_rate(s, (uint64_t)got);
	return got;
}

/* ---- the parent ------------------------------------------------------------------------------ */

/* Makes the list, and returns the bytes of all files' segments. */
static uint64_t describe_files(struct server *s)
{
	uint64_t bytes = 0;
	for (unsigned i = 0; i < s->options->hashing->files->len; i++) {
		const struct large_file *f = file_at(s, i);
		struct segmented_file line = {f->path, f->folder, f->hashed->length, 0};
		for (unsigned k = 0; k < f->hashed->segments->len; k++)
			if (hashed_file_at(f->hashed, k)->segment.length > 0)
				line.sum += segment_sum(&hashed_file_at(f->hashed, k)->segment);
		segments_list_add(s->list, &line);
		g_array_append_val(s->bytes_before, bytes);
		bytes += f->hashed->segments->len * STORE_SEGMENT;
	}
	return bytes;
}

int split_open(struct split *split, const struct split_options *options, struct vt_fail *fail)
{
	static const struct fuse_operations operations = {.init = serve_init,
							  .getattr = get_attributes,
							  .readlink = read_link,
							  .readdir = list,
							  .open = open_file,
							  .read = read_file,
							  .release = release};
	g_autoptr(GString) text = g_string_new("");
	g_autoptr(GArray) bytes_before = g_array_new(false, false, sizeof(uint64_t));
	*split =
	    (struct split){.at = options->at, .shared = vt_child_memory(sizeof *split->shared)};
	if (!split->shared)
		return vt_fail(fail, -ENOMEM, "no memory");
	struct server s = {options, split->shared, text, bytes_before, {}, 0};
	clock_gettime(CLOCK_REALTIME, &s.now);
	split->total_bytes = describe_files(&s);
	umount2(options->at, MNT_DETACH | UMOUNT_NOFOLLOW); /* of a backup that was killed */
	mkdir(options->at, 0700);
	const struct serve_options how = {.source = options->source,
					  .at = options->at,
					  .name = "vmtwin-split",
					  .operations = &operations,
					  .ctx = &s};
	split->pid = serve_start(&how, fail);
	if (split->pid > 0)
		return 0;
	munmap(split->shared, sizeof *split->shared);
	return split->pid;
}

int split_close(struct split *split, struct vt_fail *fail)
{
	bool has_lasted = serve_stop(split->pid, split->at);
	const struct vt_fail why = split->shared->fail;
	munmap(split->shared, sizeof *split->shared);
	rmdir(split->at);
	if (why.code)
		return vt_fail(fail, why.code, "%s", why.text);
	if (!has_lasted)
		return vt_fail(fail, -ECHILD, "the process that shows the segments was killed");
	return 0;
}
