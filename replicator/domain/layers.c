// SPDX-License-Identifier: GPL-2.0-or-later
#include "domain/layers.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "base/text/xml.h"

#define LINKS_MAX 40 /* symbolic links in one path, as in Linux */
#define FILE_MAX (2 * VT_PATH_MAX)
#define GFS2_MAGIC 0x01161970

/* ---- where a file is ------------------------------------------------------------------------- */

/* What is opened for that path. root: the unit's directory without symbolic links, or "". */
static const char *file_of(const struct vt_disks *w, const char *root, const char *path,
			   char out[FILE_MAX])
{
	bool inside = root[0] && vt_path_inside(path, root);
	snprintf(out, FILE_MAX, "%s%s", inside ? w->at : "", path + (inside ? strlen(root) : 0));
	return out;
}

/* As realpath(3), but the unit's files are looked at in w->at, and they need not exist. */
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

/* file: what to open for it. */
static void locate(const struct vt_disks *w, const char *name, struct vt_layer *l,
		   char file[FILE_MAX])
{
	char root[VT_PATH_MAX];
	if (resolve(w, "", w->directory, root) != 0)
		root[0] = '\0';
	l->error = resolve(w, root, name, l->path);
	if (access(file_of(w, root, l->path, file), F_OK) != 0 && l->error == 0)
		l->error = errno;
	l->place = root[0] && vt_path_inside(l->path, root) ? VT_IN_UNIT
		   : is_on_network(l->path)		    ? VT_SHARED
							    : VT_LOCAL;
}

void vt_layers_locate(const struct vt_disks *w, struct vt_layer *layer)
{
	char file[FILE_MAX];
	locate(w, layer->name, layer, file);
}

/* ---- what names a layer ---------------------------------------------------------------------- */

/* A layer, and what its head says. */
struct step {
	struct vt_layer layer;
	struct vt_image_names names;
	char base[VT_PATH_MAX]; /* relative names in its head are beside this */
	char format[sizeof((struct vt_image_names *)0)->backing_format];
};

static void take_file(const struct vt_disks *w, const char *name, struct step *s)
{
	char file[FILE_MAX];
	vt_xml_copy(s->base, sizeof s->base, name);
	locate(w, name, &s->layer, file);
	/* The head of a raw image is the guest's own data. An older image does not record the
	 * format of its backing file, which QEMU then finds out by the head. */
	bool probed = s->layer.depth > 0 && !s->layer.format[0];
	if (s->layer.error != 0 || (!probed && strcmp(s->layer.format, "qcow2") != 0))
		return;
	int fd = open(file, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	int rc = fd < 0 ? -errno : vt_image_names(fd, &s->names);
	if (fd >= 0)
		close(fd);
	s->layer.error = -rc;
}

/* A server on this very host, such as qemu-nbd, is no shared storage. */
static bool is_served_here(const xmlNode *source)
{
	const xmlNode *host = vt_xml_child(source, "host");
	const char *name = vt_xml_attr(host, "name");
	bool cluster = strcmp(vt_xml_attr(source, "protocol"), "gluster") == 0 ||
		       strcmp(vt_xml_attr(source, "protocol"), "rbd") == 0;
	return !cluster && (vt_xml_attr(host, "socket")[0] || strcmp(name, "localhost") == 0 ||
			    strcmp(name, "::1") == 0 || strncmp(name, "127.", 4) == 0);
}

static void take_volume(const struct vt_disks *w, const xmlNode *source, struct step *s)
{
	char path[VT_PATH_MAX];
	s->layer.pool = vt_xml_attr(source, "pool");
	if (!w->volume || !w->volume(w->libvirt, s->layer.pool, s->layer.name, path))
		return;
	if (path[0] == '/')
		take_file(w, path, s);
	else
		s->layer.place = VT_SHARED;
}

/* n: <disk>, <backingStore>, <dataStore> or <mirror>. False: it has no source. */
static bool take_element(const struct vt_disks *w, const xmlNode *n, struct step *s)
{
	static const char *const attrs[] = {"file", "dev", "dir", "path", "volume", "name"};
	const xmlNode *source = vt_xml_child(n, "source");
	const char *type = vt_xml_attr(n, "type"), *name = "";
	struct vt_layer *l = &s->layer;
	for (size_t i = 0; i < sizeof attrs / sizeof attrs[0] && !name[0]; i++)
		name = vt_xml_attr(source, attrs[i]);
	bool network = source && strcmp(type, "network") == 0;
	if (!name[0] && !network && !vt_xml_child(source, "address"))
		return false;
	vt_xml_copy(l->name, sizeof l->name, name[0] ? name : type);
	l->format =
	    vt_xml_attr(vt_xml_child(n, vt_xml_is(n, "disk") ? "driver" : "format"), "type");
	if (network)
		l->place = is_served_here(source) ? VT_LOCAL : VT_SHARED;
	else if (strcmp(type, "volume") == 0)
		take_volume(w, source, s);
	else if (name[0])
		take_file(w, name, s);
	return true;
}

/* A name in the head of the image above. False: there is none. */
static bool take_name(const struct vt_disks *w, const struct step *above, const char *name,
		      const char *format, struct step *s)
{
	struct vt_layer *l = &s->layer;
	vt_xml_copy(s->format, sizeof s->format, format);
	l->format = s->format;
	if (vt_path_beside(above->base, name, l->name)) {
		take_file(w, l->name, s);
		return true;
	}
	vt_xml_copy(l->name, sizeof l->name, name);
	l->place = strstr(name, "://") || strncmp(name, "rbd:", 4) == 0 ? VT_SHARED : VT_LOCAL;
	return name[0] != '\0';
}

/* ---- the walk -------------------------------------------------------------------------------- */

static void begin(struct step *s, const xmlNode *disk, unsigned depth)
{
	const char *device = vt_xml_attr(disk, "device");
	bool drive = strcmp(device, "cdrom") == 0 || strcmp(device, "floppy") == 0;
	*s = (struct step){.layer = {
			       .disk = disk,
			       .target = vt_xml_attr(vt_xml_child(disk, "target"), "dev"),
			       .format = "",
			       .pool = "",
			       .place = VT_LOCAL,
			       .depth = depth,
			       .lasting = !drive && !vt_xml_child(disk, "readonly") &&
					  !vt_xml_child(disk, "shareable") &&
					  !vt_xml_child(disk, "transient"),
			   }};
}

/* n: the element that names the image, NULL: none does. */
static void visit_data_file(const struct vt_disks *w, const struct step *image, const xmlNode *n)
{
	struct step s;
	begin(&s, image->layer.disk, image->layer.depth);
	s.layer.data_file = true;
	if (take_element(w, vt_xml_child(vt_xml_child(n, "source"), "dataStore"), &s) ||
	    take_name(w, image, image->names.data_file, "raw", &s))
		w->visit(&s.layer, w->ctx);
}

/* An empty <backingStore/> ends the chain, whatever the image says. */
static void walk_disk(const struct vt_disks *w, const xmlNode *disk)
{
	struct step steps[2];
	const xmlNode *n = disk;
	for (unsigned depth = 0; depth < VT_CHAIN_MAX; depth++) {
		struct step *s = &steps[depth % 2];
		const struct step *above = &steps[1 - depth % 2];
		begin(s, disk, depth);
		if (n ? !take_element(w, n, s)
		      : !take_name(w, above, above->names.backing, above->names.backing_format, s))
			break;
		w->visit(&s->layer, w->ctx);
		visit_data_file(w, s, n);
		n = vt_xml_child(n, "backingStore");
	}
	begin(steps, disk, 0);
	steps->layer.copy = true;
	if (take_element(w, vt_xml_child(disk, "mirror"), steps))
		w->visit(&steps->layer, w->ctx);
}

void vt_layers_walk(const struct vt_disks *w, const xmlNode *domain)
{
	const xmlNode *devices = vt_xml_child(domain, "devices");
	for (const xmlNode *n = devices ? devices->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "disk"))
			walk_disk(w, n);
}

void vt_layers_visit(struct vt_disks w, const xmlNode *domain,
		     void (*visit)(const struct vt_layer *layer, void *ctx), void *ctx)
{
	w.visit = visit;
	w.ctx = ctx;
	vt_layers_walk(&w, domain);
}

bool vt_layer_is_top(const struct vt_layer *layer)
{
	return layer->depth == 0 && !layer->data_file && !layer->copy;
}
