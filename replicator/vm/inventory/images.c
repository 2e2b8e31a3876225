// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/inventory/images.h"

#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "vm/disks/restoring.h"
#include "vm/files/seal.h"

/* The disk reads the heads of so many files at a time: there may be a hundred thousand, and a start
 * has its time limit. */
#define AHEAD 64u
#define OPEN_FLAGS (O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY | O_CLOEXEC)

static void free_image(void *entry)
{
	struct image *image = entry;
	g_free(image->path);
	g_free(image->base);
	g_free(image->base_format);
	g_free(image);
}

struct images *images_new(const struct vt_disks *where)
{
	struct images *images = g_new0(struct images, 1);
	images->where = where;
	images->by_path = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, free_image);
	return images;
}

void images_free(struct images *images)
{
	if (!images)
		return;
	g_hash_table_unref(images->by_path);
	g_clear_pointer(&images->overlays, g_ptr_array_unref);
	g_free(images);
}

struct image *images_add(struct images *images, const char *path, const char *base)
{
	struct image *image = g_new0(struct image, 1);
	image->path = g_strdup(path);
	image->base = g_strdup(base);
	g_hash_table_replace(images->by_path, image->path, image);
	return image;
}

struct image_stamp images_stamp(uint64_t bytes, struct timespec written)
{
	uint64_t written_ns = (uint64_t)written.tv_sec * VT_NS_PER_S + (uint64_t)written.tv_nsec;
	return (struct image_stamp){.bytes = bytes, .written_ns = (int64_t)written_ns};
}

bool images_same_stamp(struct image_stamp a, struct image_stamp b)
{
	return a.bytes == b.bytes && a.written_ns == b.written_ns;
}

/* ---- one file -------------------------------------------------------------------------------- */

static bool has_writer_state(const char *file, const char *state)
{
	char value[sizeof VT_WRITER_CLOSED] = "";
	return lgetxattr(file, VT_WRITER_ATTRIBUTE, value, sizeof value - 1) > 0 &&
	       strcmp(value, state) == 0;
}

/* If this fails, the image counts as open. */
void images_watch(const struct images *images, const char *path)
{
	const struct vt_layer file = vt_layers_locate(*images->where, path);
	if (file.place == VT_IN_UNIT && !has_writer_state(file.now, VT_WRITER_OPEN))
		(void)lsetxattr(file.now, VT_WRITER_ATTRIBUTE, VT_WRITER_OPEN,
				strlen(VT_WRITER_OPEN), 0);
}

/* Each host dates a write by its own clock, but a time that is set through the mount is mirrored.
 */
void images_share_stamp(const struct images *images, const char *path, struct image_stamp stamp)
{
	struct stat st;
	if (stamp.written_ns == 0)
		return;
	const struct vt_layer file = vt_layers_locate(*images->where, path);
	if (file.place == VT_IN_UNIT && lstat(file.now, &st) == 0 &&
	    images_same_stamp(stamp, images_stamp((uint64_t)st.st_size, st.st_mtim)))
		utimensat(AT_FDCWD, file.now,
			  (const struct timespec[]){{.tv_nsec = UTIME_OMIT}, st.st_mtim},
			  AT_SYMLINK_NOFOLLOW);
}

/*
 * Adds the image that `file` has the bytes of. fd is that file, or negative if its head cannot be
 * read. Returns NULL if the file has gone.
 */
static struct image *read_image(struct images *images, const char *path, const char *file, int fd)
{
	char base[VT_PATH_MAX];
	struct vt_image head = {.len = 0};
	struct vt_image_names names;
	struct stat st;
	if (vm_stat_unsealed(file, &st) != 0)
		return NULL;
	struct image *image = images_add(images, path, NULL);
	image->stamp = images_stamp((uint64_t)st.st_size, st.st_mtim);
	image->closed = has_writer_state(file, VT_WRITER_CLOSED);
	if (fd < 0 || vt_image_names(fd, &head, &names) <= 0)
		return image;
	image->stamp.damaged = head.dirty || head.corrupt;
	image->data_file = head.data_file;
	if (!vt_path_resolve_backing(path, names.backing, base))
		return image;
	image->base = g_strdup(vt_layers_locate(*images->where, base).path);
	image->base_format = g_strdup(names.backing_format);
	image->empty = vt_image_is_empty(fd);
	return image;
}

const struct image *images_get(struct images *images, const char *path)
{
	const struct image *image = g_hash_table_lookup(images->by_path, path);
	if (image || !images->where || path[0] != '/')
		return image;
	const struct vt_layer file = vt_layers_locate(*images->where, path);
	if (file.error)
		return NULL;
	int fd = open(file.now, OPEN_FLAGS);
	image = read_image(images, path, file.now, fd);
	if (fd >= 0)
		close(fd);
	return image;
}

bool images_is_below(struct images *images, const char *lower, const char *upper)
{
	for (unsigned depth = 0; depth < VT_CHAIN_MAX; depth++) {
		const struct image *image = images_get(images, upper);
		if (!image || !image->base)
			return false;
		upper = image->base;
		if (strcmp(upper, lower) == 0)
			return true;
	}
	return false;
}

/* ---- all overlays ---------------------------------------------------------------------------- */

struct scan {
	struct images *images;
	struct vt_fail *fail;
	char at[VT_PATH_MAX];
	unsigned first, count; /* of those that are being read */
	struct ahead {
		int fd;
		char *file;
	} ahead[AHEAD];
};

static int unreadable(const struct scan *s, const char *file, int error)
{
	return vt_fail(s->fail, -error, "can't read %s: %s", file, strerror(error));
}

static int add_if_overlay(const struct scan *s, int fd, const char *file)
{
	char name[VT_PATH_MAX];
	struct vt_image head;
	GPtrArray *overlays = s->images->overlays;
	int rc = vt_image_read(fd, &head, name);
	if (rc < 0)
		return unreadable(s, file, -rc);
	if (rc == 0 || !name[0])
		return 0;
	if (overlays->len == IMAGES_OVERLAYS_MAX)
		return vt_fail(s->fail, -E2BIG,
			       "there are more than %d images with backing files; delete those "
			       "that the VM does not need any more",
			       IMAGES_OVERLAYS_MAX);
	const char *path = VT_WORD("%s%s", s->images->where->directory, file + strlen(s->at));
	struct image *image = g_hash_table_lookup(s->images->by_path, path);
	if (!image)
		image = read_image(s->images, path, file, fd);
	if (image && image->base)
		g_ptr_array_add(overlays, image);
	return 0;
}

/* Closes the file that was queued first. It is inspected unless rc is an error, which stays. */
static int finish_oldest(struct scan *s, int rc)
{
	const struct ahead *a = &s->ahead[s->first];
	s->first = (s->first + 1) % AHEAD;
	s->count--;
	if (rc == 0)
		rc = add_if_overlay(s, a->fd, a->file);
	close(a->fd);
	g_free(a->file);
	return rc;
}

/* Queues the file, and has the disk read its head ahead. A file that has gone is skipped. */
static int read_ahead(struct scan *s, const char *file)
{
	if (s->count == AHEAD && finish_oldest(s, 0) < 0)
		return s->fail->code;
	int fd = open(file, OPEN_FLAGS);
	if (fd < 0 && errno == ENOENT)
		return 0;
	if (fd < 0)
		return unreadable(s, file, errno);
	s->ahead[(s->first + s->count++) % AHEAD] = (struct ahead){fd, g_strdup(file)};
	(void)posix_fadvise(fd, 0, VT_IMAGE_HEAD, POSIX_FADV_WILLNEED);
	return 0;
}

static int visit(struct scan *s, FTS *tree, FTSENT *e)
{
	switch (e->fts_info) {
	case FTS_D:
		if (e->fts_level == 1 && strcmp(e->fts_name, VM_UNUSED_DIR) == 0)
			fts_set(tree, e, FTS_SKIP);
		return 0;
	case FTS_F:
		if (e->fts_pathlen - strlen(s->at) + strlen(s->images->where->directory) >=
		    VT_PATH_MAX)
			return vt_fail(s->fail, -ENAMETOOLONG, "the path of %s is too long",
				       e->fts_name);
		if (e->fts_statp->st_size < VT_IMAGE_SECTOR)
			return 0;
		return read_ahead(s, e->fts_path);
	case FTS_DNR:
	case FTS_ERR:
	case FTS_NS:
		if (e->fts_errno == ENOENT && e->fts_level > 0)
			return 0;
		return unreadable(s, e->fts_path, e->fts_errno);
	default:
		return 0;
	}
}

static int walk(struct scan *s)
{
	FTS *tree =
	    fts_open((char *const[]){s->at, NULL}, FTS_PHYSICAL | FTS_XDEV | FTS_NOCHDIR, NULL);
	if (!tree)
		return unreadable(s, s->at, errno);
	int rc = 0;
	FTSENT *e;
	do {
		errno = 0;
		e = fts_read(tree);
		if (e)
			rc = visit(s, tree, e);
		else if (errno)
			rc = unreadable(s, s->at, errno);
	} while (e && rc == 0);
	while (s->count > 0)
		rc = finish_oldest(s, rc);
	fts_close(tree);
	return rc;
}

static int by_path(const void *a, const void *b)
{
	return strcmp((*(const struct image *const *)a)->path,
		      (*(const struct image *const *)b)->path);
}

int images_scan(struct images *images, struct vt_fail *fail)
{
	struct scan s = {.images = images, .fail = fail};
	if (images->overlays)
		return 0;
	vm_real_path(images->where->at, s.at);
	images->overlays = g_ptr_array_new();
	int rc = walk(&s);
	if (rc == 0)
		g_ptr_array_sort(images->overlays, by_path);
	else
		g_clear_pointer(&images->overlays, g_ptr_array_unref);
	return rc;
}
