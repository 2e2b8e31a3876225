// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides which files come into an adopted VM's unit, their names, and which of them are copied. */
#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "commands/steps/adopt/adopt.h"
#include "base/text/shell.h"
#include "base/text/xml.h"
#include "vm/disks/layers.h"
#include "vm/disks/volume.h"
#include "vm/running/domain.h"
#include "vm/job/record.h"

struct gathering {
	struct adopt *a;
	struct vt_fail *fail;
	/* The state of a walk through the layers: */
	bool of_snapshots;
	/* 1 + the index of the image whose base comes next, or 0 if that base is not wanted. */
	unsigned above;
	int rc;
};

static struct adopt_file *last(const struct gathering *p)
{
	return &p->a->files.file[p->a->files.count - 1];
}

static int add(struct gathering *p, const char *from, const char *to)
{
	if (vt_text_find_invalid(from, NULL) != VT_TEXT_OK)
		return vt_fail(p->fail, -EINVAL,
			       "a file's name contains a control character or is not UTF-8; rename "
			       "the file: %s",
			       from);
	int rc = adopt_files_add(&p->a->files, from, to);
	if (rc == -E2BIG)
		return vt_fail(p->fail, rc,
			       "%s contains more than %d files, so it is not the directory of a "
			       "single VM; choose one that does not exist yet with --directory",
			       p->a->job.conf.directory, ADOPT_FILES_MAX);
	if (rc < 0)
		return vt_fail(p->fail, rc, "%s: %s", from, strerror(-rc));
	return 0;
}

/*
 * Returns true if a file has this name in the unit, or will have it: everything in the VM's
 * directory comes into the unit.
 */
static bool is_taken(const struct gathering *p, const char *to)
{
	char path[DIR_PATH_MAX];
	struct stat st;
	for (unsigned i = 0; i < p->a->files.count; i++)
		if (strcmp(p->a->files.file[i].to, to) == 0)
			return true;
	return dir_join(path, p->a->job.conf.directory, to) == 0 && lstat(path, &st) == 0;
}

/* Adds the first number that makes the name a new one, if it needs one. */
static void make_free(const struct gathering *p, char name[VT_PATH_MAX])
{
	size_t len = strnlen(name, VT_PATH_MAX - 16);
	for (unsigned i = 2; is_taken(p, name); i++)
		snprintf(name + len, VT_PATH_MAX - len, "-%u", i);
}

static int add_entry(struct gathering *p, const FTSENT *e)
{
	const char *directory = p->a->job.conf.directory, *to = e->fts_path + strlen(directory) + 1;
	char name[VT_PATH_MAX], own[sizeof p->a->job.conf.domain + 4];
	if (e->fts_info == FTS_DP || e->fts_level == FTS_ROOTLEVEL)
		return 0;
	if (e->fts_info == FTS_DNR || e->fts_info == FTS_ERR || e->fts_info == FTS_NS)
		return vt_fail(p->fail, -e->fts_errno, "cannot read %s: %s", e->fts_path,
			       strerror(e->fts_errno));
	if (e->fts_info != FTS_D && e->fts_statp->st_nlink > 1)
		return vt_fail(p->fail, -EMLINK,
			       "%s has a second name (hard link), through which it could be "
			       "changed without being mirrored; replace it by a copy: cp "
			       "--sparse=always FILE NEW && mv NEW FILE",
			       e->fts_path);
	/* An existing file with the definition's name is renamed, to make way for the new one. */
	snprintf(own, sizeof own, "%s.xml", p->a->job.conf.domain);
	snprintf(name, sizeof name, "%s", to);
	if (strcmp(to, own) == 0) {
		snprintf(name, sizeof name, "%s.replaced", own);
		make_free(p, name);
	}
	int rc = add(p, e->fts_path, name);
	if (rc < 0)
		return rc;
	last(p)->directory = e->fts_info == FTS_D;
	last(p)->bytes = (uint64_t)e->fts_statp->st_blocks * 512;
	return 0;
}

/* Adds everything that is in the VM's directory already. */
static int add_directory(struct gathering *p)
{
	char *const roots[] = {p->a->job.conf.directory, NULL};
	int rc = 0;
	if (p->a->job.directory_kind != DIR_FILLED)
		return 0;
	rc = tree_scan(&p->a->job.tree, roots[0], p->fail);
	if (rc < 0)
		return rc;
	FTS *fts = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	while (fts && rc == 0) {
		errno = 0;
		const FTSENT *e = fts_read(fts);
		if (!e)
			break;
		rc = add_entry(p, e);
	}
	if (rc == 0 && errno != 0)
		rc = vt_fail(p->fail, -errno, "cannot read %s: %s", roots[0], strerror(errno));
	if (fts)
		fts_close(fts);
	return rc;
}

/* ---- what is outside of the directory -------------------------------------------------------- */

static int measure(struct adopt_file *f, const struct stat *st)
{
	f->bytes = (uint64_t)st->st_blocks * 512;
	if (!f->device)
		return 0;
	int fd = open(f->from, O_RDONLY | O_CLOEXEC);
	off_t end = -1;
	if (fd >= 0)
		end = lseek(fd, 0, SEEK_END);
	int rc = end < 0 ? -errno : 0;
	if (fd >= 0)
		close(fd);
	f->bytes = (uint64_t)end;
	return rc;
}

/* A device keeps the name that the definition uses, because its real name is dm-3 or the like. */
static int add_named(struct gathering *p, const char *what, const char *real, const char *called)
{
	char name[VT_PATH_MAX];
	const char *base = strrchr(called, '/') + 1;
	snprintf(name, sizeof name, "%s", base);
	if (is_taken(p, name)) {
		snprintf(name, sizeof name, "%.63s-%.*s", what, VT_PATH_MAX - 80, base);
		make_free(p, name);
	}
	if (strlen(p->a->job.conf.directory) + 1 + strlen(name) >= VT_PATH_MAX)
		return vt_fail(p->fail, -ENAMETOOLONG, "the new path of %s is too long", real);
	return add(p, real, name);
}

static int add_outside(struct gathering *p, const char *what, const char *path, bool base)
{
	char real[VT_PATH_MAX];
	struct dir_place here, there;
	struct stat st;
	vm_real_path(path, real);
	if (stat(real, &st) < 0)
		return vt_fail(p->fail, -errno, "%s: %s: %s", what, path, strerror(errno));
	if (!S_ISREG(st.st_mode) && !S_ISBLK(st.st_mode))
		return vt_fail(p->fail, -ENOTSUP,
			       "%s: %s is neither a file nor a block device, so it cannot be "
			       "mirrored",
			       what, path);
	int rc = add_named(p, what, real, S_ISBLK(st.st_mode) ? path : real);
	if (rc < 0)
		return rc;
	struct adopt_file *f = last(p);
	f->base = base;
	f->device = S_ISBLK(st.st_mode);
	vt_xml_copy(f->called, sizeof f->called, f->device ? path : "");
	f->firmware = strcmp(what, ADOPT_LOADER) == 0;
	rc = measure(f, &st);
	if (rc >= 0)
		rc = dir_place(real, &there);
	if (rc >= 0)
		rc = dir_place(p->a->job.parent, &here);
	if (rc < 0)
		return vt_fail(p->fail, rc, "cannot look at %s: %s", real, strerror(-rc));
	f->copy = f->base || f->device || f->firmware || !dir_same_place(&here, &there);
	if (!f->copy && st.st_nlink > 1)
		return vt_fail(p->fail, -EMLINK,
			       "%s has a second name (hard link), through which it could be "
			       "changed without being mirrored; find it: %s",
			       real, VT_SHELL("find", "/", "-xdev", "-samefile", real));
	return 0;
}

static bool may_have_switched(virDomainPtr dom, const char *disk)
{
	char uuid[VT_UUID_TEXT];
	struct job_record copy;
	return job_record_find_copy(&copy, vm_uuid(dom, uuid)) &&
	       copy.job.phase == VT_PROTECT_SWITCHING && strcmp(copy.disk, disk) == 0;
}

static int add_source(struct gathering *p, const struct adopt_source *s)
{
	char real[VT_PATH_MAX];
	struct stat st;
	const char *domain = virDomainGetName(p->a->vm.dom);
	if (!p->a->vm.only_planned && may_have_switched(p->a->vm.dom, s->what))
		return vt_fail(p->fail, -EINPROGRESS,
			       "disk %s may be outdated, because the switch to its copy was "
			       "interrupted; finish that with %s",
			       s->what, VT_SHELL("vmtwin", "protect", domain));
	int error = 0;
	if (lstat(s->path, &st) < 0)
		error = errno;
	if (error == ENOENT && strcmp(s->what, ADOPT_NVRAM) == 0) {
		int rc = add_named(p, s->what, s->path, s->path);
		if (rc == 0)
			last(p)->absent = true;
		return rc;
	}
	vm_real_path(s->path, real);
	/* A symbolic link would lead nowhere once the file has moved. */
	if (!error && S_ISLNK(st.st_mode) && stat(real, &st) == 0 && S_ISREG(st.st_mode))
		return vt_fail(p->fail, -ELOOP,
			       "%s: %s is a symbolic link; enter the path of the file itself with "
			       "%s: %s",
			       s->what, s->path, VT_SHELL("virsh", "edit", VM_DOMAIN(p->a->vm.dom)),
			       real);
	if (adopt_files_find(&p->a->files, real))
		return 0;
	return add_outside(p, s->what, s->path, false);
}

/* ---- the images below a disk's own, and those of snapshots ----------------------------------- */

/* Reads the name of the base from the image's header. Returns false if it is no qcow2 image. */
static bool read_head(const struct adopt_file *f, char base[VT_PATH_MAX])
{
	struct vt_image image;
	int fd = open(f->from, O_RDONLY | O_CLOEXEC);
	base[0] = '\0';
	bool qcow2 = fd >= 0 && vt_image_read(fd, &image, base) == 1;
	if (fd >= 0)
		close(fd);
	return qcow2;
}

/*
 * Records that the image above must get the new name of its base, unless the name in its header
 * will still lead to that base.
 */
static int note_base(struct gathering *p, const struct vt_layer *l, struct adopt_file *base)
{
	char name[VT_PATH_MAX], meant[VT_PATH_MAX], top[DIR_PATH_MAX], wanted[DIR_PATH_MAX];
	const char *directory = p->a->job.conf.directory;
	struct adopt_file *above = &p->a->files.file[p->above - 1];
	if ((vt_path_inside(above->from, directory) && vt_path_inside(base->from, directory)) ||
	    !read_head(above, name) || dir_join(top, directory, above->to) < 0 ||
	    dir_join(wanted, directory, base->to) < 0)
		return 0;
	if (name[0] && base->base && !p->a->copy_bases)
		return vt_fail(p->fail, -ENOTSUP,
			       "%s is based on %s, which is not in the VM's directory %s; add "
			       "--copy-bases to give the unit a copy of it, or make the image "
			       "independent while the VM is off: %s",
			       above->from, l->name, directory,
			       VT_SHELL("qemu-img", "rebase", "-f", "qcow2", "-b", "",
					above->from));
	if (vt_path_resolve_backing(top, name, meant) && strcmp(meant, wanted) == 0)
		return 0;
	if (l->disk->encrypted)
		return vt_fail(p->fail, -ENOTSUP,
			       "%s is encrypted, so it cannot be told the new name of its base %s; "
			       "make it independent while the VM runs: %s",
			       above->from, l->name,
			       VT_SHELL("virsh", "blockpull", VM_DOMAIN(p->a->vm.dom), above->from,
					"--wait"));
	above->below = 1 + (unsigned)(base - p->a->files.file);
	const char *format = l->format;
	if (!format[0]) {
		bool qcow2 = read_head(base, name);
		format = qcow2 ? "qcow2" : "raw";
	}
	vt_xml_copy(base->format, sizeof base->format, format);
	return 0;
}

static int check_layer(const struct gathering *p, const struct vt_layer *l)
{
	const char *above = p->above ? p->a->files.file[p->above - 1].from : "";
	if (l->data_file)
		return vt_fail(p->fail, -ENOTSUP,
			       "disk %s: %s keeps its data in another file; while the VM is off, "
			       "convert both into one: %s, then enter FILE with %s",
			       l->target, above,
			       VT_SHELL("qemu-img", "convert", "-O", "qcow2", above, "FILE"),
			       VT_SHELL("virsh", "edit", VM_DOMAIN(p->a->vm.dom)));
	if (!l->path[0] || l->error != 0)
		return vt_fail(p->fail, l->error ? -l->error : -ENOTSUP,
			       "disk %s: cannot read %s: %s", l->target, l->name,
			       l->error ? strerror(l->error) : "it is not a file");
	return 0;
}

/*
 * Adds a layer's image. Returns 1 if the layers below it are wanted too, 0 if not, or a negative
 * errno. A snapshot may name files that were deleted long ago.
 */
static int add_layer(struct gathering *p, const struct vt_layer *l)
{
	if (!l->path[0] ? l->place == VT_SHARED || p->of_snapshots
			: p->of_snapshots && l->error == ENOENT)
		return 0;
	int rc = check_layer(p, l);
	if (rc == 0 && !adopt_files_find(&p->a->files, l->path))
		rc = add_outside(p, l->target[0] ? l->target : "snapshot",
				 l->name[0] == '/' ? l->name : l->path, true);
	struct adopt_file *f = rc == 0 ? adopt_files_find(&p->a->files, l->path) : NULL;
	if (f && l->depth > 0)
		rc = note_base(p, l, f);
	if (!f || rc < 0 || f->visited)
		return rc;
	f->visited = true;
	p->above = 1 + (unsigned)(f - p->a->files.file);
	return 1;
}

static void visit_layer(struct gathering *p, const struct vt_layer *l)
{
	if (p->rc < 0 || (l->disk && !l->disk->own) || (!vt_layer_is_top(l) && !p->above))
		return;
	p->rc = add_layer(p, l);
	if (p->rc <= 0)
		p->above = 0;
}

static void visit_definition(const struct def_vm *def, void *ctx)
{
	struct gathering *p = ctx;
	const char *directory = p->a->job.conf.directory;
	struct vt_walk walk =
	    vt_layers_of(def, vt_disks_with_volumes(p->a->vm.conn, directory, directory));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		visit_layer(p, l);
	if (!def->memory_file[0])
		return;
	const struct vt_layer memory = vt_layers_locate(walk.where, def->memory_file);
	visit_layer(p, &memory);
}

static int add_layers(struct gathering *p)
{
	const struct adopt_visitor visitor = {visit_definition, p};
	DEF_AUTO struct def_vm def = def_read(p->a->vm.xml);
	if (!def.valid)
		return vt_fail(p->fail, -ENOMEM, "out of memory");
	visit_definition(&def, p);
	p->of_snapshots = true;
	if (p->rc < 0)
		return p->rc;
	int rc = adopt_snapshots_visit(&p->a->vm, visitor, p->fail);
	return p->rc < 0 ? p->rc : rc;
}

int adopt_gather(struct adopt *a, struct vt_fail *fail)
{
	struct gathering p = {.a = a, .fail = fail};
	a->files.count = 0;
	int rc = adopt_xml_sources(a->vm.conn, a->vm.xml, a->job.conf.domain, &a->sources, fail);
	if (rc == 0)
		rc = add_directory(&p);
	for (unsigned i = 0; i < a->sources.count && rc == 0; i++)
		rc = add_source(&p, &a->sources.source[i]);
	if (rc != 0)
		return rc;
	return add_layers(&p);
}
