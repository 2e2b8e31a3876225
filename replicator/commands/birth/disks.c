// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/birth/disks.h"

#include <errno.h>
#include <inttypes.h>
#include <json-c/json.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text/xml.h"
#include "commands/job/image.h"
#include "commands/job/room.h"
#include "vm/disks/disks.h"

#define COPY_MS (7 * 24 * 3600 * 1000)
#define GIB (UINT64_C(1) << 30)
#define CP "/bin/cp", "--sparse=always", "--preserve=mode,ownership", "--"

/* How one disk is copied. */
struct copy {
	const struct def_disk *disk;
	char top[2 * VT_PATH_MAX]; /* what to open for its top image */
	char *chain;		   /* all its layers, as a file name for qemu-img */
	unsigned layers;
	const char *format; /* of the new image */
	uint64_t cluster;   /* of a new qcow2 image; 0 for the default */
	bool renamed;
	uint64_t bytes;
	uint64_t top_size, base_size; /* as a guest sees them */
};

static void free_copy(void *element)
{
	g_free(((struct copy *)element)->chain);
}

/* ---- the plan -------------------------------------------------------------------------------- */

static const char *format_of(const struct vt_layer *l)
{
	if (l->format[0])
		return l->format;
	return l->qcow2 && l->depth > 0 ? "qcow2" : "raw";
}

static enum exit_code check_layer(struct job *job, const struct vt_layer *l)
{
	if (l->error != 0)
		return job_fail(job, "disk %s: cannot read %s: %s", l->target, l->name,
				strerror(l->error));
	if (!l->path[0] || l->data_file || l->disk->image.sliced)
		return job_fail(job, "disk %s cannot be copied, because %s is no whole image",
				l->target, l->name);
	if (l->depth > 0 && l->disk->encrypted)
		return job_fail(job,
				"disk %s cannot be copied, because it is encrypted and has a "
				"snapshot or another backing file",
				l->target);
	return EX_DONE;
}

/* qemu-img must not follow the names in the images' heads, which lead out of a view. */
static struct json_object *describe(const struct vt_layer *l, const struct stat *st)
{
	struct json_object *node = json_object_new_object(), *file = json_object_new_object();
	json_object_object_add(file, "driver",
			       json_object_new_string(S_ISBLK(st->st_mode) ? "host_device"
									   : "file"));
	json_object_object_add(file, "filename", json_object_new_string(l->now));
	json_object_object_add(node, "driver", json_object_new_string(format_of(l)));
	json_object_object_add(node, "file", file);
	if (strcmp(format_of(l), "qcow2") == 0)
		json_object_object_add(node, "backing", NULL);
	return node;
}

/* The lowest layer gives the options, because the others are only overlays. */
static void take_layer(struct copy *c, const struct vt_layer *l, const struct stat *st)
{
	bool qcow2 = strcmp(format_of(l), "qcow2") == 0;
	c->base_size = qcow2 ? l->head.disk_bytes : (uint64_t)st->st_size;
	if (c->layers++ == 0) {
		g_strlcpy(c->top, l->now, sizeof c->top);
		c->top_size = c->base_size;
	}
	c->format = c->layers == 1 && strcmp(format_of(l), "raw") == 0 ? "raw" : "qcow2";
	c->cluster = qcow2 ? l->head.cluster : 0;
	c->bytes += (uint64_t)st->st_blocks * 512;
}

static enum exit_code read_layers(const struct birth_disks *d, struct copy *c)
{
	struct def_disk alone = *c->disk;
	alone.next = NULL;
	struct vt_walk walk = {.where = d->where, .disk = &alone};
	struct json_object *chain = NULL, *above = NULL;
	enum exit_code code = EX_DONE;
	for (const struct vt_layer *l; code == EX_DONE && (l = vt_layers_next(&walk));) {
		struct stat st = {};
		code = check_layer(d->birth->job, l);
		stat(l->now, &st);
		take_layer(c, l, &st);
		struct json_object *node = describe(l, &st);
		if (above)
			json_object_object_add(above, "backing", node);
		else
			chain = node;
		above = node;
	}
	c->chain = g_strconcat("json:", json_object_to_json_string(chain), NULL);
	json_object_put(chain);
	return code;
}

static bool is_spare(const struct birth_disks *d, const struct copy *c)
{
	return d->spare && g_strv_contains(d->spare, c->top);
}

static bool may_be_renamed(const struct birth_disks *d, const struct copy *c)
{
	struct dir_place here, there;
	return c->layers == 1 && is_spare(d, c) && dir_place(c->top, &there) == 0 &&
	       dir_place(d->at, &here) == 0 && dir_same_place(&here, &there);
}

static enum exit_code plan(const struct birth_disks *d, struct copy *c)
{
	struct job *job = d->birth->job;
	if (read_layers(d, c) != EX_DONE)
		return EX_FAILED;
	if (is_spare(d, c) && c->base_size > c->top_size)
		return job_fail(job,
				"disk %s would lack the end of its image; give it at least "
				"size=%" PRIu64,
				c->disk->target, (c->base_size + GIB - 1) / GIB);
	c->renamed = may_be_renamed(d, c);
	if (c->renamed || c->disk->encrypted) {
		c->format = c->disk->image.format[0] ? c->disk->image.format : "raw";
		return EX_DONE;
	}
	/* A cloud image is compressed, so its blocks say too little. */
	const char *cluster =
	    VT_WORD("cluster_size=%" PRIu64, c->cluster ? c->cluster : IMAGE_CLUSTER);
	if (job_read(job, COPY_MS,
		     ARGV(QEMU_IMG, "measure", "-O", "qcow2", "-o", cluster, c->chain)) != 0 ||
	    sscanf(job->output, "required size: %" SCNu64, &c->bytes) != 1)
		return job_fail(job, "disk %s cannot be read: %s", c->disk->target,
				g_strchomp(job->output));
	return EX_DONE;
}

/* ---- the copy -------------------------------------------------------------------------------- */

static enum exit_code make_image(struct job *job, const struct copy *c, const char *to)
{
	if (c->renamed) {
		int rc = dir_move(c->top, to, false);
		if (rc < 0)
			return job_fail(job, "cannot move %s: %s", c->top, strerror(-rc));
		return EX_DONE;
	}
	job_print(job, "copying disk %s", c->disk->target);
	/* qemu-img would need the key. */
	if (c->disk->encrypted)
		return image_write(job, to, c->bytes, ARGV(CP, c->top, to));
	g_autoptr(GString) options = g_string_new("preallocation=");
	g_string_append(options, image_preallocation(c->format, c->cluster, c->top_size));
	if (c->cluster)
		g_string_append_printf(options, ",cluster_size=%" PRIu64, c->cluster);
	return image_write(job, to, c->bytes,
			   ARGV(QEMU_IMG, "convert", "-W", "-t", "none", "-O", c->format, "-o",
				options->str, c->chain, to));
}

static enum exit_code copy(const struct birth_disks *d, const struct copy *c)
{
	g_autofree char *target = g_strdelimit(g_strdup(c->disk->target), "/", '-');
	const char *name = VT_WORD("%s-%s.%s", d->birth->name, target, c->format);
	g_autofree char *format = g_strdup(c->format); /* it may be the XML's own text */
	if (make_image(d->birth->job, c, VT_WORD("%s/%s", d->at, name)) != EX_DONE)
		return EX_FAILED;
	vm_disks_set_image(c->disk->image.node, VT_WORD("%s/%s", d->directory, name), format);
	return EX_DONE;
}

enum exit_code birth_copy_disks(const struct birth_disks *d)
{
	struct room_need need = {.conf = &d->birth->conf, .what = "the new VM"};
	g_autoptr(GArray) all = g_array_new(false, true, sizeof(struct copy));
	g_array_set_clear_func(all, free_copy);
	for (const struct def_disk *disk = d->def->disks; disk; disk = disk->next) {
		if (!disk->own || disk->image.remote)
			continue;
		g_array_set_size(all, all->len + 1);
		struct copy *c = &g_array_index(all, struct copy, all->len - 1);
		c->disk = disk;
		if (plan(d, c) != EX_DONE)
			return EX_FAILED;
		need.here_bytes += c->renamed ? 0 : c->bytes;
		need.there_bytes += c->bytes;
	}
	enum exit_code code = room_check(d->birth->job, &need);
	for (unsigned i = 0; i < all->len && code == EX_DONE; i++)
		code = copy(d, &g_array_index(all, struct copy, i));
	return code;
}

enum exit_code birth_copy_file(struct job *job, const char *from, const char *to)
{
	g_autofree char *folder = g_path_get_dirname(to);
	if (g_mkdir_with_parents(folder, 0711) < 0)
		return job_fail(job, "cannot make %s: %s", folder, strerror(errno));
	return job_run(job, COPY_MS, ARGV(CP, from, to));
}
