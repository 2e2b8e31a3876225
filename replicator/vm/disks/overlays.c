// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/overlays.h"

#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "vm/files/file.h"
#include "vm/files/seal.h"
#include "vm/disks/layers.h"

/* The disk reads the heads of so many files at a time: there may be a hundred thousand, and a start
 * has its time limit. */
#define AHEAD 64u
#define FILE_MAX (2 * VT_PATH_MAX) /* of a path in another place than the directory */
#define IMAGE_MIN_BYTES 512	   /* bytes: no image is smaller than a sector */

void vm_real_path(const char *path, char out[VT_PATH_MAX])
{
	char *real = NULL;
	if (!vt_path_hangs(path))
		real = realpath(path, NULL);
	snprintf(out, VT_PATH_MAX, "%.*s", VT_PATH_MAX - 1, real ? real : path);
	free(real);
}

/* ---- finding them ---------------------------------------------------------------------------- */

struct ahead {
	int fd;
	char file[FILE_MAX];
};

struct search {
	char directory[VT_PATH_MAX]; /* as the paths in the result begin */
	char at[VT_PATH_MAX];	     /* where its files are now */
	struct vm_images *all;
	struct vt_fail *fail;
	unsigned first, count; /* of those that are being read */
	struct ahead ahead[AHEAD];
};

void vm_images_free(struct vm_images *images)
{
	if (images)
		free(images->overlay);
	free(images);
}

struct vm_overlay *vm_images_add(struct vm_images *images)
{
	if (images->count == images->room) {
		unsigned room = images->room ? images->room * 2 : 16;
		if (room > VM_OVERLAYS_MAX)
			return NULL;
		struct vm_overlay *more = realloc(images->overlay, room * sizeof *more);
		if (!more)
			return NULL;
		images->overlay = more;
		images->room = room;
	}
	struct vm_overlay *o = &images->overlay[images->count++];
	memset(o, 0, sizeof *o);
	return o;
}

/* Writes path to out, with the directory `from` replaced by `to` if path is inside it. */
static void move_path(const char *path, const char *from, const char *to, char *out, size_t cap)
{
	bool inside = vt_path_inside(path, from);
	int n = snprintf(out, cap, "%s%s", inside ? to : "", path + (inside ? strlen(from) : 0));
	if (n >= (int)cap)
		out[0] = '\0'; /* there is no such file */
}

static int add(const struct search *s, const char *path, const char *base, const struct stat *st,
	       const struct stat *base_st, bool data_file)
{
	char real[VT_PATH_MAX];
	struct vm_overlay *o = vm_images_add(s->all);
	if (!o)
		return vt_fail(s->fail, -E2BIG,
			       "there are more than %d images with backing files, or no memory; "
			       "delete those that the VM does not need any more",
			       VM_OVERLAYS_MAX);
	snprintf(o->path, sizeof o->path, "%s", path);
	vm_real_path(base, real);
	move_path(real, s->at, s->directory, o->base, sizeof o->base);
	o->written = st->st_mtim;
	o->size = (uint64_t)st->st_size;
	o->base_written = base_st->st_mtim;
	o->data_file = data_file;
	return 0;
}

/*
 * Adds the file to the list if it is an overlay, and closes fd. Returns 0, also if it is no
 * overlay, or a negative errno.
 */
static int inspect_image(const struct search *s, int fd, const char *file)
{
	char name[VT_PATH_MAX] = "", path[VT_PATH_MAX], base[VT_PATH_MAX], base_file[FILE_MAX];
	struct vt_image head;
	struct stat st, base_st;
	int rc = vt_image_read(fd, &head, name);
	if (rc > 0 && name[0] && vm_stat_unsealed(file, &st) != 0)
		rc = errno == ENOENT ? 0 : -errno;
	close(fd);
	if (rc < 0)
		return vt_fail(s->fail, rc, "can't read %s: %s", file, strerror(-rc));
	move_path(file, s->at, s->directory, path, sizeof path);
	if (rc == 0 || !name[0] || !vt_path_resolve_backing(path, name, base))
		return 0;
	move_path(base, s->directory, s->at, base_file, sizeof base_file);
	if (vt_path_hangs(base_file) || vm_stat_unsealed(base_file, &base_st) != 0)
		return 0;
	return add(s, path, base_file, &st, &base_st, head.data_file);
}

static int inspect_oldest(struct search *s)
{
	const struct ahead *a = &s->ahead[s->first];
	s->first = (s->first + 1) % AHEAD;
	s->count--;
	return inspect_image(s, a->fd, a->file);
}

/*
 * Queues the file, and has the disk read its header ahead. A file that has disappeared is skipped.
 */
static int read_ahead(struct search *s, const char *file)
{
	if (s->count == AHEAD) {
		int rc = inspect_oldest(s);
		if (rc < 0)
			return rc;
	}
	struct ahead *a = &s->ahead[(s->first + s->count) % AHEAD];
	a->fd = open(file, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	if (a->fd < 0 && errno == ENOENT)
		return 0;
	if (a->fd < 0)
		return vt_fail(s->fail, -errno, "can't read %s: %s", file, strerror(errno));
	snprintf(a->file, sizeof a->file, "%s", file);
	(void)posix_fadvise(a->fd, 0, VT_IMAGE_HEAD, POSIX_FADV_WILLNEED);
	s->count++;
	return 0;
}

static int visit(struct search *s, FTS *tree, FTSENT *e)
{
	switch (e->fts_info) {
	case FTS_D:
		if (e->fts_level == 1 && strcmp(e->fts_name, VM_UNUSED_DIR) == 0)
			fts_set(tree, e, FTS_SKIP);
		return 0;
	case FTS_F:
		if (e->fts_pathlen - strlen(s->at) + strlen(s->directory) >= VT_PATH_MAX)
			return vt_fail(s->fail, -ENAMETOOLONG, "the path of %s is too long",
				       e->fts_name);
		if (e->fts_statp->st_size < IMAGE_MIN_BYTES)
			return 0;
		return read_ahead(s, e->fts_path);
	case FTS_DNR:
	case FTS_ERR:
	case FTS_NS:
		if (e->fts_errno == ENOENT && e->fts_level > 0)
			return 0;
		return vt_fail(s->fail, -e->fts_errno, "can't read %s: %s", e->fts_path,
			       strerror(e->fts_errno));
	default:
		return 0;
	}
}

static int walk(struct search *s)
{
	char *const roots[] = {s->at, NULL};
	FTS *tree = fts_open(roots, FTS_PHYSICAL | FTS_XDEV | FTS_NOCHDIR, NULL);
	if (!tree)
		return vt_fail(s->fail, -errno, "can't read %s: %s", s->at, strerror(errno));
	int rc = 0;
	FTSENT *e;
	do {
		errno = 0;
		e = fts_read(tree);
		if (e)
			rc = visit(s, tree, e);
		else if (errno)
			rc = vt_fail(s->fail, -errno, "can't read %s: %s", s->at, strerror(errno));
	} while (e && rc == 0);
	while (s->count > 0 && rc == 0)
		rc = inspect_oldest(s);
	while (s->count > 0) {
		s->count--;
		close(s->ahead[(s->first + s->count) % AHEAD].fd);
	}
	fts_close(tree);
	return rc;
}

int vm_images_find(const char *directory, const char *at, struct vm_images **out,
		   struct vt_fail *fail)
{
	struct search s = {.all = calloc(1, sizeof *s.all), .fail = fail};
	vm_real_path(directory, s.directory);
	vm_real_path(at, s.at);
	if (!s.all) {
		*out = NULL;
		return vt_fail(fail, -ENOMEM, "no memory");
	}
	int rc = walk(&s);
	if (rc != 0)
		vm_images_free(s.all);
	*out = rc == 0 ? s.all : NULL;
	return rc;
}

/* ---- choosing -------------------------------------------------------------------------------- */

bool vm_has_snapshot_name(const char *path)
{
	return strncmp(vm_file_name(path), VM_SNAPSHOT_PREFIX, strlen(VM_SNAPSHOT_PREFIX)) == 0;
}

bool vm_time_before(struct timespec a, struct timespec b)
{
	return a.tv_sec < b.tv_sec || (a.tv_sec == b.tv_sec && a.tv_nsec < b.tv_nsec);
}

bool vm_images_is_below(const struct vm_images *all, const char *image, const char *top)
{
	for (unsigned steps = 0; steps < all->count; steps++) {
		unsigned i = 0;
		while (i < all->count && strcmp(all->overlay[i].path, top) != 0)
			i++;
		if (i == all->count)
			return false;
		top = all->overlay[i].base;
		if (strcmp(top, image) == 0)
			return true;
	}
	return false;
}

/*
 * Returns the first overlay on the image, or NULL if there is none. If there are several, it also
 * fills in why.
 */
static const struct vm_overlay *only_overlay(const struct vm_images *all, const char *image,
					     struct vt_fail *why)
{
	const struct vm_overlay *found = NULL;
	for (unsigned i = 0; i < all->count; i++) {
		const struct vm_overlay *o = &all->overlay[i];
		if (strcmp(o->base, image) != 0)
			continue;
		if (found) {
			vt_fail(why, -ENOTUNIQ, "%s is the backing file of both %s and %s", image,
				found->path, o->path);
			return found;
		}
		found = o;
	}
	return found;
}

/*
 * Returns true if path is named as libvirt names a backup's file by default: the image's whole name
 * and a suffix. For a snapshot's file, libvirt removes the extension first.
 */
static bool is_like_backup(const char *path, const char *image)
{
	size_t n = strlen(image);
	const char *slash = strrchr(image, '/');
	return strncmp(path, image, n) == 0 && path[n] == '.' && strchr(slash ? slash : image, '.');
}

/*
 * Returns 0 if the overlay certainly has the VM's newest data, or else a negative errno with the
 * reason in why.
 */
static int doubt(const struct vm_overlay *o, struct vt_fail *why)
{
	/* A finished blockcommit leaves such a one behind: the VM went on writing to the base. */
	if (vm_time_before(o->written, o->base_written))
		return vt_fail(why, -ESTALE,
			       "%s is the backing file of %s, but was written to after it", o->base,
			       o->path);
	/* A guest can write the head of an overlay on a raw disk; with this it would be given any
	 * file of the host. */
	if (o->data_file)
		return vt_fail(why, -EINVAL,
			       "%s is the backing file of %s, which keeps its data in yet another "
			       "file",
			       o->base, o->path);
	if (o->doubtful)
		return vt_fail(why, -EUCLEAN,
			       "%s is the backing file of %s, which the VM did not use a moment "
			       "before, and which was written to since then",
			       o->base, o->path);
	if (o->bypassed)
		return vt_fail(why, -EUCLEAN,
			       "%s was entered by hand, but is the backing file of %s, which is "
			       "newer",
			       o->base, o->path);
	if (is_like_backup(o->path, o->base))
		return vt_fail(why, -EUCLEAN,
			       "%s is the backing file of %s, which may be a snapshot or the file "
			       "of a backup",
			       o->base, o->path);
	return 0;
}

enum vm_choice vm_images_choose(const struct vm_images *all, const char *image,
				char next[VT_PATH_MAX], struct vt_fail *why)
{
	*why = (struct vt_fail){.code = 0};
	snprintf(next, VT_PATH_MAX, "%s", image);
	for (unsigned steps = 0; steps <= all->count; steps++) {
		const struct vm_overlay *o = only_overlay(all, next, why);
		if (!o)
			return steps == 0 ? VM_IMAGE_FITS : VM_IMAGE_NEWER;
		bool unsure = why->code != 0 || doubt(o, why) != 0;
		snprintf(next, VT_PATH_MAX, "%s", o->path);
		if (unsure)
			return VM_IMAGE_UNSURE;
	}
	vt_fail(why, -ELOOP, "%s is its own backing file", image);
	return VM_IMAGE_UNSURE;
}
