// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/layers.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdlib.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "base/process/answer.h"
#include "base/text/shell.h"

#define LINKS_MAX 40 /* symbolic links in one path, as in Linux */
#define FILE_MAX (2 * VT_PATH_MAX)
#define GFS2_MAGIC 0x01161970

/* ---- where a file is ------------------------------------------------------------------------- */

/*
 * Returns, in out, the file to open for that path. root is the unit's directory without symbolic
 * links, or "".
 */
static const char *file_of(const struct vt_disks *w, const char *root, const char *path,
			   char out[FILE_MAX])
{
	bool inside = root[0] && vt_path_inside(path, root);
	snprintf(out, FILE_MAX, "%s%s", inside ? w->at : "", path + (inside ? strlen(root) : 0));
	return out;
}

/*
 * Works like realpath(3), but the unit's files are read in w->at, and they need not exist. Returns
 * 0 or an errno. After ETIMEDOUT, out is the mount point of a share that does not answer.
 */
static int resolve(const struct vt_disks *w, const char *root, const char *name,
		   char out[VT_PATH_MAX])
{
	char rest[FILE_MAX], file[FILE_MAX], link[FILE_MAX];
	const char *at = rest;
	unsigned links = 0;
	snprintf(rest, sizeof rest, "%s", name);
	for (out[0] = '\0'; *(at += strspn(at, "/"));) {
		size_t n = strcspn(at, "/"), len = strlen(out);
		const char *word = at;
		at += n;
		if (n <= 2 && strspn(word, ".") >= n) {
			if (n == 2 && len > 0)
				*strrchr(out, '/') = '\0';
			continue;
		}
		if (len + 1 + n >= VT_PATH_MAX)
			return ENAMETOOLONG;
		snprintf(out + len, VT_PATH_MAX - len, "/%.*s", (int)n, word);
		if (vt_share_at(out) && !vt_share_answers(out, VT_WORD("%s%s", out, at)))
			return ETIMEDOUT;
		ssize_t got = readlink(file_of(w, root, out, file), link, sizeof link);
		if (got <= 0)
			continue;
		if (++links > LINKS_MAX || (size_t)got + strlen(at) >= sizeof link)
			return ELOOP;
		memcpy(link + got, at, strlen(at) + 1);
		at = memcpy(rest, link, sizeof rest);
		out[rest[0] == '/' ? 0 : len] = '\0';
	}
	return 0;
}

static bool is_on_network(const char *path)
{
	static const uint32_t types[] = {NFS_SUPER_MAGIC,  CIFS_SUPER_MAGIC,  SMB2_SUPER_MAGIC,
					 CEPH_SUPER_MAGIC, OCFS2_SUPER_MAGIC, GFS2_MAGIC};
	struct statfs fs;
	if (statfs(path, &fs) != 0)
		return false;
	for (size_t i = 0; i < sizeof types / sizeof types[0]; i++)
		if ((uint32_t)fs.f_type == types[i])
			return true;
	return false;
}

/* An automounter is waiting for a server. */
static bool is_network_type(const char *type)
{
	return type && vt_word_in("nfs nfs4 cifs smb3 ceph ocfs2 gfs2 autofs", type);
}

static void locate(const struct vt_disks *w, const char *name, struct vt_layer *l)
{
	char root[VT_PATH_MAX];
	if (resolve(w, "", w->directory, root) != 0)
		root[0] = '\0';
	l->error = resolve(w, root, name, l->path);
	if (l->error == ETIMEDOUT) {
		l->place = is_network_type(vt_share_at(l->path)) ? VT_SHARED : VT_LOCAL;
		vt_xml_copy(l->path, sizeof l->path, name);
		return;
	}
	if (access(file_of(w, root, l->path, l->now), F_OK) != 0 && l->error == 0)
		l->error = errno;
	if (root[0] && vt_path_inside(l->path, root))
		l->place = VT_IN_UNIT;
	else
		l->place = is_on_network(l->path) ? VT_SHARED : VT_LOCAL;
}

struct vt_layer vt_layers_locate(struct vt_disks where, const char *name)
{
	struct vt_layer file = {.target = "", .format = "", .pool = ""};
	vt_xml_copy(file.name, sizeof file.name, name);
	locate(&where, name, &file);
	return file;
}

bool vt_path_hangs(const char *path)
{
	char real[VT_PATH_MAX];
	const struct vt_disks anywhere = {.directory = "", .at = ""};
	return vt_has_shares() && resolve(&anywhere, "", path, real) == ETIMEDOUT;
}

void vm_real_path(const char *path, char out[VT_PATH_MAX])
{
	char *real = NULL;
	if (!vt_path_hangs(path))
		real = realpath(path, NULL);
	snprintf(out, VT_PATH_MAX, "%.*s", VT_PATH_MAX - 1, real ? real : path);
	free(real);
}

/* ---- what names a layer ---------------------------------------------------------------------- */

static void take_file(const struct vt_disks *w, const char *name, struct vt_step *s)
{
	vt_xml_copy(s->base, sizeof s->base, name);
	locate(w, name, &s->layer);
	/* The head of a raw image is the guest's own data. An older image does not record the
	 * format of its backing file, which QEMU then finds out by the head. */
	bool probed = s->layer.depth > 0 && !s->layer.format[0];
	if (s->layer.error != 0 || (!probed && strcmp(s->layer.format, "qcow2") != 0))
		return;
	int fd = open(s->layer.now, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	if (fd < 0) {
		s->layer.error = errno;
		return;
	}
	int rc = vt_image_names(fd, &s->layer.head, &s->names);
	close(fd);
	s->layer.qcow2 = rc > 0;
	s->layer.error = rc < 0 ? -rc : 0;
}

static void take_volume(const struct vt_disks *w, struct vt_step *s)
{
	char path[VT_PATH_MAX];
	if (!w->volume || !w->volume(w->libvirt, s->layer.pool, s->layer.name, path))
		return;
	if (path[0] == '/')
		take_file(w, path, s);
	else
		s->layer.place = VT_SHARED;
}

/* Fills in the layer from the XML. Returns false if image is NULL or has no source. */
static bool take_image(const struct vt_disks *w, const struct def_image *image, struct vt_step *s)
{
	struct vt_layer *l = &s->layer;
	if (!image || !image->name[0])
		return false;
	vt_xml_copy(l->name, sizeof l->name, image->name);
	l->format = image->format;
	l->pool = image->pool;
	if (image->network)
		l->place = image->remote ? VT_SHARED : VT_LOCAL;
	else if (image->pool[0])
		take_volume(w, s);
	else if (strcmp(image->name, image->type) != 0)
		take_file(w, image->name, s);
	return true;
}

/*
 * Fills in the layer from a name in the header of the image above. Returns false if there is no
 * name.
 */
static bool take_name(const struct vt_disks *w, const struct vt_step *above, const char *name,
		      const char *format, struct vt_step *s)
{
	struct vt_layer *l = &s->layer;
	l->format = format;
	if (vt_path_resolve_backing(above->base, name, l->name)) {
		take_file(w, l->name, s);
		return true;
	}
	vt_xml_copy(l->name, sizeof l->name, name);
	l->place = strstr(name, "://") || strncmp(name, "rbd:", 4) == 0 ? VT_SHARED : VT_LOCAL;
	return name[0] != '\0';
}

/* ---- the walk -------------------------------------------------------------------------------- */

static struct vt_step *begin(struct vt_step *s, const struct def_disk *disk, unsigned depth)
{
	*s = (struct vt_step){.layer = {.disk = disk,
					.target = disk->target,
					.format = "",
					.pool = "",
					.place = VT_LOCAL,
					.depth = depth}};
	return s;
}

/* An empty <backingStore/> ends the chain, whatever the image says. */
static const struct vt_layer *next_image(struct vt_walk *w)
{
	struct vt_step *s = begin(&w->step[w->depth % 2], w->disk, w->depth);
	const struct vt_step *above = &w->step[1 - w->depth % 2];
	if (w->depth == 0)
		w->image = &w->disk->image;
	else if (w->image)
		w->image = w->image->below;
	bool found;
	if (w->depth >= VT_CHAIN_MAX)
		found = false;
	else if (w->image)
		found = take_image(&w->where, w->image, s);
	else
		found = take_name(&w->where, above, above->names.backing,
				  above->names.backing_format, s);
	w->stage = found ? VT_AT_DATA_FILE : VT_AT_COPY;
	return found ? &s->layer : NULL;
}

static const struct vt_layer *next_data_file(struct vt_walk *w)
{
	const struct vt_step *image = &w->step[w->depth % 2];
	struct vt_step *s = begin(&w->step[1 - w->depth % 2], w->disk, w->depth);
	s->layer.data_file = true;
	w->depth++;
	w->stage = VT_AT_IMAGE;
	bool found = take_image(&w->where, w->image ? w->image->data : NULL, s) ||
		     take_name(&w->where, image, image->names.data_file, "raw", s);
	return found ? &s->layer : NULL;
}

static const struct vt_layer *next_copy(struct vt_walk *w)
{
	struct vt_step *s = begin(w->step, w->disk, 0);
	s->layer.copy = true;
	w->disk = w->disk->next;
	w->depth = 0;
	w->stage = VT_AT_IMAGE;
	if (!take_image(&w->where, &s->layer.disk->mirror, s))
		return NULL;
	return &s->layer;
}

struct vt_walk vt_layers_of(const struct def_vm *def, struct vt_disks where)
{
	return (struct vt_walk){.where = where, .disk = def->disks};
}

const struct vt_layer *vt_layers_next(struct vt_walk *w)
{
	const struct vt_layer *l = NULL;
	while (!l && w->disk) {
		if (w->stage == VT_AT_IMAGE)
			l = next_image(w);
		else if (w->stage == VT_AT_DATA_FILE)
			l = next_data_file(w);
		else
			l = next_copy(w);
	}
	return l;
}

bool vt_layer_is_top(const struct vt_layer *layer)
{
	return layer->depth == 0 && !layer->data_file && !layer->copy;
}
