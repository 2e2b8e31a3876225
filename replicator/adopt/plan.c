// SPDX-License-Identifier: GPL-2.0-or-later
#include "adopt/plan.h"

#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "domain/image.h"
#include "base/text/text.h"
#include "base/text/xml.h"
#include "domain/tpm.h"
#include "domain/volume.h"

struct planner {
	struct adopt *a;
	struct ad_sources sources;
	char to[AD_SOURCES_MAX][VT_PATH_MAX]; /* the new path of each source */
	struct vt_fail *fail;
};

/* ---- where ----------------------------------------------------------------------------------- */

static int first_image(const struct adopt *a, char out[VT_PATH_MAX], struct vt_fail *fail)
{
	const char *name = virDomainGetName(a->vm.dom);
	struct ad_sources *s = malloc(sizeof *s);
	int rc =
	    s ? ad_xml_sources(a->vm.xml, name, s, fail) : vt_fail(fail, -ENOMEM, "out of memory");
	char *real = rc == 0 ? realpath(s->source[0].path, NULL) : NULL;
	if (rc == 0 && !real)
		rc = vt_fail(fail, -errno, "disk %s: %s: %s", s->source[0].what, s->source[0].path,
			     strerror(errno));
	if (real)
		snprintf(out, VT_PATH_MAX, "%.*s", VT_PATH_MAX - 1, real);
	free(real);
	free(s);
	return rc;
}

int ad_plan_directory(const struct adopt *a, const char *given, const char *unit,
		      char out[VT_PATH_MAX], struct vt_fail *fail)
{
	char image[VT_PATH_MAX], parent[DIR_PATH_MAX];
	int rc = first_image(a, image, fail);
	if (rc < 0)
		return rc;
	dir_parent(parent, image);
	const char *last = strrchr(parent, '/') + 1;
	bool own = strcmp(last, unit) == 0 || strcmp(last, virDomainGetName(a->vm.dom)) == 0;
	size_t n = given ? strlen(given) : 0;
	while (n > 1 && given[n - 1] == '/')
		n--;
	int len =
	    given ? snprintf(out, VT_PATH_MAX, "%.*s", (int)n, given)
		  : snprintf(out, VT_PATH_MAX, "%s%s%s", parent, own ? "" : "/", own ? "" : unit);
	return len < VT_PATH_MAX
		   ? 0
		   : vt_fail(fail, -ENAMETOOLONG, "the path of its directory is too long");
}

int ad_plan_paths(struct adopt *a)
{
	const char *store = a->job.conf.store;
	dir_parent(a->job.parent, a->job.conf.directory);
	dir_parent(a->job.base, store);
	return dir_join(a->job.meta, store, "meta") | dir_join(a->job.meta_new, store, "meta.new") |
	       dir_join(a->job.data, store, "data") | dir_join(a->scratch, store, "adopting.data") |
	       dir_join(a->list, store, "adopting");
}

/* ---- what moves ------------------------------------------------------------------------------ */

static int add(struct planner *p, const char *from, const char *to)
{
	if (vt_text_look(from, NULL) != VT_TEXT_OK)
		return vt_fail(p->fail, -EINVAL,
			       "a file's name contains a control character or is not UTF-8; rename "
			       "the file: %s",
			       from);
	int rc = ad_files_add(&p->a->files, from, to);
	if (rc == -E2BIG)
		return vt_fail(p->fail, rc,
			       "%s contains more than %d files, so it is not the directory of a "
			       "single VM; choose one that does not exist yet with --directory",
			       p->a->job.conf.directory, AD_FILES_MAX);
	return rc < 0 ? vt_fail(p->fail, rc, "%s: %s", from, strerror(-rc)) : 0;
}

/* Something has this name in the unit, or will have it: all that is in the VM's directory comes
 * along. */
static bool is_taken(const struct planner *p, const char *to)
{
	char path[DIR_PATH_MAX];
	struct stat st;
	for (unsigned i = 0; i < p->a->files.count; i++)
		if (strcmp(p->a->files.file[i].to, to) == 0)
			return true;
	return dir_join(path, p->a->job.conf.directory, to) == 0 && lstat(path, &st) == 0;
}

/* Adds the first number that makes the name a new one, if it needs one. */
static void make_free(const struct planner *p, char name[VT_PATH_MAX])
{
	size_t len = strnlen(name, VT_PATH_MAX - 16);
	for (unsigned i = 2; is_taken(p, name); i++)
		snprintf(name + len, VT_PATH_MAX - len, "-%u", i);
}

static int add_entry(struct planner *p, const FTSENT *e)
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
	/* A definition that lies there already gives way to the new one. */
	snprintf(own, sizeof own, "%s.xml", p->a->job.conf.domain);
	snprintf(name, sizeof name, "%s", to);
	if (strcmp(to, own) == 0) {
		snprintf(name, sizeof name, "%s.replaced", own);
		make_free(p, name);
	}
	int rc = add(p, e->fts_path, name);
	if (rc == 0)
		p->a->files.file[p->a->files.count - 1].directory = e->fts_info == FTS_D;
	return rc;
}

/* All that is in the VM's directory already. */
static int add_directory(struct planner *p)
{
	char *const roots[] = {p->a->job.conf.directory, NULL};
	int rc = 0;
	if (p->a->job.directory_kind != DIR_FILLED)
		return 0;
	rc = tree_scan(&p->a->job.tree, roots[0], p->fail);
	if (rc < 0)
		return rc;
	FTS *fts = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	FTSENT *e = NULL;
	while (fts && rc == 0 && (errno = 0, e = fts_read(fts)) != NULL)
		rc = add_entry(p, e);
	if (rc == 0 && errno != 0)
		rc = vt_fail(p->fail, -errno, "cannot read %s: %s", roots[0], strerror(errno));
	if (fts)
		fts_close(fts);
	return rc;
}

struct chain {
	const struct planner *p;
	const char *disk;
	struct vt_layer above;
	int rc;
};

static int check_layer(const struct chain *c, const struct vt_layer *l)
{
	const struct planner *p = c->p;
	const char *above = c->above.path, *domain = virDomainGetName(p->a->vm.dom);
	if (l->data_file)
		return vt_fail(p->fail, -ENOTSUP,
			       "disk %s: %s keeps its data in another file; convert both into one: "
			       "%s, then enter FILE with %s",
			       c->disk, above, VT_SHELL("qemu-img convert -O qcow2 %s FILE", above),
			       VT_SHELL("virsh edit %s", domain));
	if (l->depth > 0 && (c->above.place != VT_IN_UNIT || l->place != VT_IN_UNIT))
		return vt_fail(p->fail, -ENOTSUP,
			       "disk %s: %s is based on %s, which is not in the VM's directory %s; "
			       "make the image independent, which copies the data it needs: %s%s",
			       c->disk, above, l->name, p->a->job.conf.directory,
			       VT_SHELL("qemu-img rebase -f qcow2 -b '' %s", above),
			       vt_xml_child(l->disk, "backingStore")
				   ? "; then remove <backingStore> with virsh edit"
				   : "");
	if (l->error != 0)
		return vt_fail(p->fail, -l->error, "disk %s: cannot read %s: %s", c->disk, l->path,
			       strerror(l->error));
	return 0;
}

static void visit_layer(const struct vt_layer *l, void *ctx)
{
	struct chain *c = ctx;
	if (c->rc != 0 || strcmp(l->target, c->disk) != 0)
		return;
	c->rc = check_layer(c, l);
	c->above = *l;
}

/* The images below the disk's own must come along, under the names that they have. */
static int check_backing(const struct planner *p, const char *disk)
{
	const char *directory = p->a->job.conf.directory;
	struct chain c = {.p = p, .disk = disk};
	xmlDoc *doc = vt_xml_read(p->a->vm.xml);
	if (!doc)
		return vt_fail(p->fail, -ENOMEM, "out of memory");
	vt_layers_visit(vt_volume_walk(p->a->vm.conn, directory, directory),
			xmlDocGetRootElement(doc), visit_layer, &c);
	xmlFreeDoc(doc);
	return c.rc;
}

static int add_outside(struct planner *p, const struct ad_source *s, const char *real,
		       const struct stat *st, char to[VT_PATH_MAX])
{
	char name[VT_PATH_MAX];
	struct dir_place here, there;
	const char *base = strrchr(real, '/') + 1;
	if (st->st_nlink > 1)
		return vt_fail(p->fail, -EMLINK,
			       "%s has a second name (hard link), through which it could be "
			       "changed without being mirrored; find it: find / -xdev -samefile %s",
			       real, real);
	snprintf(name, sizeof name, "%s", base);
	if (is_taken(p, name)) {
		snprintf(name, sizeof name, "%s-%.*s", s->what, VT_PATH_MAX - 80, base);
		make_free(p, name);
	}
	int rc = dir_place(real, &there);
	if (rc == 0)
		rc = dir_place(p->a->job.parent, &here);
	if (rc == 0)
		rc = add(p, real, name);
	if (rc < 0)
		return p->fail->code
			   ? rc
			   : vt_fail(p->fail, rc, "cannot look at %s: %s", real, strerror(-rc));
	struct ad_file *f = &p->a->files.file[p->a->files.count - 1];
	f->firmware = strcmp(s->what, AD_LOADER) == 0;
	f->copy = f->firmware || !dir_same_place(&here, &there);
	return snprintf(to, VT_PATH_MAX, "%s/%s", p->a->job.conf.directory, name) < VT_PATH_MAX
		   ? 0
		   : vt_fail(p->fail, -ENAMETOOLONG, "the new path of %s is too long", real);
}

static int add_file(struct planner *p, unsigned i)
{
	const struct ad_source *s = &p->sources.source[i];
	const char *directory = p->a->job.conf.directory;
	bool nvram = strcmp(s->what, AD_NVRAM) == 0;
	struct stat st;
	if (lstat(s->path, &st) < 0 && errno == ENOENT &&
	    nvram) { /* libvirt makes it at the first start */
		const char *base = strrchr(s->path, '/');
		return snprintf(p->to[i], VT_PATH_MAX, "%s%s", directory, base) < VT_PATH_MAX
			   ? 0
			   : vt_fail(p->fail, -ENAMETOOLONG, "the path of %s is too long", s->path);
	}
	char *real = realpath(s->path, NULL);
	if (!real || lstat(s->path, &st) < 0)
		return vt_fail(p->fail, -errno, "%s: %s: %s", s->what, s->path, strerror(errno));
	int rc = 0;
	if (S_ISLNK(st.st_mode))
		rc = vt_fail(p->fail, -ELOOP,
			     "%s: %s is a symbolic link; enter the path of the file itself with "
			     "%s: %s",
			     s->what, s->path,
			     VT_SHELL("virsh edit %s", virDomainGetName(p->a->vm.dom)), real);
	else if (!S_ISREG(st.st_mode))
		rc = vt_fail(p->fail, -ENOTSUP, "%s: %s is not a file, and only files are mirrored",
			     s->what, s->path);
	bool inside = vt_path_inside(real, directory);
	if (rc == 0 && !nvram)
		rc = check_backing(p, s->what);
	if (rc == 0 && inside)
		snprintf(p->to[i], VT_PATH_MAX, "%.*s", VT_PATH_MAX - 1, real);
	else if (rc == 0)
		rc = add_outside(p, s, real, &st, p->to[i]);
	free(real);
	return rc;
}

/* libvirt keeps the paths of images with them. */
static int check_snapshots(const struct planner *p)
{
	virDomainPtr dom = p->a->vm.dom;
	bool moved = false;
	for (unsigned i = 0; i < p->sources.count; i++)
		moved = moved || strcmp(p->sources.source[i].path, p->to[i]) != 0;
	if (!moved || virDomainSnapshotNum(dom, 0) <= 0)
		return 0;
	return vt_fail(p->fail, -ENOTSUP,
		       "the VM has snapshots, which contain the present paths of its images; "
		       "delete them (%s; virsh snapshot-delete), or leave the images where they "
		       "are: give --directory with their directory, if no other VM uses it",
		       VT_SHELL("virsh snapshot-list %s", virDomainGetName(dom)));
}

static int check_space(const struct planner *p)
{
	uint64_t need = 0;
	struct statvfs fs;
	struct stat st;
	for (unsigned i = 0; i < p->a->files.count; i++)
		if (p->a->files.file[i].copy && stat(p->a->files.file[i].from, &st) == 0)
			need += (uint64_t)st.st_blocks * 512;
	if (need == 0 || statvfs(p->a->job.parent, &fs) < 0 ||
	    (uint64_t)fs.f_bavail * fs.f_frsize > need)
		return 0;
	return vt_fail(p->fail, -ENOSPC,
		       "%llu MiB have to be copied from other file systems to %s, where %llu MiB "
		       "are free; make room, or choose another place with --directory",
		       (unsigned long long)(need >> 20), p->a->job.parent,
		       (unsigned long long)((uint64_t)fs.f_bavail * fs.f_frsize >> 20));
}

static void note_change(void *ctx, const char *text)
{
	fprintf(ctx, "  definition: %s\n", text);
}

static void note_left_behind(void *ctx, const char *text)
{
	fprintf(ctx, "  not mirrored: %s\n", text);
}

/* Whoever has a file open would go on writing to it behind the mirror's back. Looked for before
 * hours of copying. */
static int check_in_use(const struct planner *p)
{
	const struct ad_files *all = &p->a->files;
	struct stat st;
	int rc = 0;
	for (unsigned i = 0; i < all->count && rc == 0; i++) {
		const char *path = all->file[i].from;
		if (all->file[i].directory || vt_path_inside(path, p->a->job.conf.directory))
			continue;
		uint64_t inode = lstat(path, &st) == 0 ? st.st_ino : 0;
		const struct tree one = {.inode = &inode,
					 .count = 1,
					 .dev_major = major(st.st_dev),
					 .dev_minor = minor(st.st_dev)};
		rc = inode ? tree_in_use(&one, path, p->fail)
			   : vt_fail(p->fail, -errno, "%s: %s", path, strerror(errno));
	}
	return rc < 0 || p->a->job.directory_kind != DIR_FILLED
		   ? rc
		   : tree_in_use(&p->a->job.tree, p->a->job.conf.directory, p->fail);
}

static int plan_files(struct planner *p)
{
	int rc = add_directory(p);
	for (unsigned i = 0; i < p->sources.count && rc == 0; i++)
		rc = add_file(p, i);
	if (rc == 0)
		rc = ad_vm_alone(&p->a->vm, &p->a->files, p->fail);
	if (rc == 0)
		rc = check_snapshots(p);
	if (rc == 0 && !p->a->vm.only_planned)
		rc = check_in_use(p);
	return rc == 0 ? check_space(p) : rc;
}

static int make_plan(struct planner *p)
{
	size_t len = 0;
	struct adopt *a = p->a;
	int rc = create_check(&a->job, p->fail);
	a->files.count = 0;
	if (rc == 0)
		rc = ad_xml_sources(a->vm.xml, a->job.conf.domain, &p->sources, p->fail);
	if (rc == 0)
		rc = plan_files(p);
	if (rc < 0)
		return rc;
	FILE *out = open_memstream(&a->changes, &len);
	if (out) {
		a->xml = ad_xml_rewrite(a->vm.xml, &p->sources, p->to, note_change, out);
		ad_xml_left_behind(a->vm.conn, a->vm.xml, a->job.conf.directory, note_left_behind,
				   out);
		fclose(out);
	}
	return a->xml ? 0 : vt_fail(p->fail, -ENOMEM, "out of memory");
}

int ad_plan(struct adopt *a, struct vt_fail *fail)
{
	struct planner *p = calloc(1, sizeof *p);
	if (!p)
		return vt_fail(fail, -ENOMEM, "out of memory");
	p->a = a;
	p->fail = fail;
	int rc = make_plan(p);
	free(p);
	return rc;
}

static void print_tpm(const struct ad_vm *vm)
{
	char uuid[VIR_UUID_STRING_BUFLEN] = "", place[VT_PATH_MAX];
	if (virDomainGetUUIDString(vm->dom, uuid) == 0 && vt_tpm_place(place, uuid) == 0 &&
	    access(place, F_OK) == 0)
		printf("  copied: %s, the state of the VM's TPM, which stays there as well\n",
		       place);
}

void ad_plan_print(const struct adopt *a)
{
	const struct vt_unitconf *c = &a->job.conf;
	if (!a->xml)
		return; /* an earlier run's plan is being finished */
	printf("%s becomes the unit %s, in the directory %s:\n", c->domain, c->name, c->directory);
	for (unsigned i = 0; i < a->files.count; i++) {
		const struct ad_file *f = &a->files.file[i];
		if (f->firmware)
			printf("  copied: %s, the firmware that the VM writes to, which stays "
			       "there "
			       "as well\n",
			       f->from);
		else if (f->copy)
			printf("  copied: %s, which is on another file system and stays there; "
			       "delete it when the VM runs\n",
			       f->from);
		else if (!vt_path_inside(f->from, c->directory))
			printf("  moved: %s\n", f->from);
		else if (strcmp(f->from + strlen(c->directory) + 1, f->to) != 0)
			printf("  renamed: %s, to %s\n", f->from, f->to);
	}
	print_tpm(&a->vm);
	if (a->job.mode)
		printf("  directory: will belong to root, with mode %04o, because VMs are started "
		       "only from such directories; its files keep their owners\n",
		       (unsigned)a->job.mode);
	fputs(a->changes, stdout);
	if (a->vm.autostart)
		printf("  autostart: off, as the cluster starts the VM\n");
	printf("  unit file: %s/%s.conf (hosts %s and %s, port %u)\n", a->job.unit_dir, c->name,
	       c->hosts[0], c->hosts[1], c->port);
	fflush(stdout);
}

void ad_plan_free(struct adopt *a)
{
	ad_vm_close(&a->vm);
	tree_free(&a->job.tree);
	free(a->files.file);
	free(a->xml);
	free(a->changes);
}
