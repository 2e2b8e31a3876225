// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/steps/adopt/plan.h"

#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/files/space.h"
#include "base/text/shell.h"
#include "vm/disks/layers.h"
#include "vm/files/tpm.h"
#include "vm/running/domain.h"

#define IMAGES_DIR "/var/lib/libvirt/images"

/* ---- where ----------------------------------------------------------------------------------- */

/* Finds the directory of the first disk that is a file. A VM on devices gets libvirt's default. */
static int find_parent(const struct adopt *a, char parent[DIR_PATH_MAX], struct vt_fail *fail)
{
	char image[VT_PATH_MAX];
	struct stat st;
	g_autofree struct adopt_sources *all = g_new(struct adopt_sources, 1);
	int rc = adopt_xml_sources(a->vm.conn, a->vm.xml, virDomainGetName(a->vm.dom), all, fail);
	vm_real_path(IMAGES_DIR, parent);
	for (const struct adopt_source *s = all->source; rc == 0 && s < all->source + all->count;
	     s++) {
		if (strcmp(s->what, ADOPT_NVRAM) == 0 || strcmp(s->what, ADOPT_LOADER) == 0)
			break;
		if (stat(s->path, &st) < 0) {
			rc = vt_fail(fail, -errno, "disk %s: %s: %s", s->what, s->path,
				     strerror(errno));
		} else if (S_ISREG(st.st_mode)) {
			vm_real_path(s->path, image);
			dir_parent(parent, image);
			break;
		}
	}
	return rc;
}

int adopt_plan_directory(const struct adopt *a, const struct adopt_options *options,
			 char out[VT_PATH_MAX], struct vt_fail *fail)
{
	const char *given = options->directory, *unit = options->unit;
	char parent[DIR_PATH_MAX];
	int rc = find_parent(a, parent, fail);
	if (rc < 0)
		return rc;
	const char *last = strrchr(parent, '/') + 1;
	bool own = strcmp(last, unit) == 0 || strcmp(last, virDomainGetName(a->vm.dom)) == 0;
	size_t n = given ? strlen(given) : 0;
	while (n > 1 && given[n - 1] == '/')
		n--;
	if (!given && !own)
		return adopt_default_directory(options, parent, out, fail);
	int len;
	if (given)
		len = snprintf(out, VT_PATH_MAX, "%.*s", (int)n, given);
	else
		len = snprintf(out, VT_PATH_MAX, "%s", parent);
	if (len >= VT_PATH_MAX)
		return vt_fail(fail, -ENAMETOOLONG, "the path of its directory is too long");
	return 0;
}

int adopt_plan_paths(struct adopt *a)
{
	const char *store = a->job.conf.store;
	dir_parent(a->job.parent, a->job.conf.directory);
	dir_parent(a->job.base, store);
	return dir_join(a->job.meta, store, "meta") | dir_join(a->job.meta_new, store, "meta.new") |
	       dir_join(a->job.data, store, "data") | dir_join(a->scratch, store, "adopting.data") |
	       dir_join(a->list, store, "adopting") | dir_join(a->ahead, store, ADOPT_AHEAD);
}

/* ---- what is in the way ---------------------------------------------------------------------- */

/* libvirt refuses to redefine a snapshot of a domain that is off and has a checkpoint. */
static int check_checkpoints(const struct adopt *a, struct vt_fail *fail)
{
	if (!adopt_files_any_outside(&a->files, a->job.conf.directory) ||
	    virDomainSnapshotNum(a->vm.dom, 0) <= 0 ||
	    virDomainListAllCheckpoints(a->vm.dom, NULL, 0) <= 0)
		return 0;
	return vt_fail(fail, -ENOTSUP,
		       "the VM has snapshots, and libvirt does not accept new paths in them while "
		       "it has backup checkpoints too; list these with %s, and delete each while "
		       "the VM runs: %s. The next backup is then a full one",
		       VT_SHELL("virsh", "checkpoint-list", VM_DOMAIN(a->vm.dom)),
		       VT_SHELL("virsh", "checkpoint-delete", VM_DOMAIN(a->vm.dom), "CHECKPOINT"));
}

static int check_space(const struct adopt *a, struct vt_fail *fail)
{
	struct vt_space space;
	uint64_t need = adopt_bytes_to_copy(a);
	if (!vt_space_at(a->job.parent, &space) || vt_space_fits(&space, need))
		return 0;
	return vt_fail(fail, -ENOSPC,
		       "%llu MiB have to be copied to %s, where %llu MiB are free and %llu MiB "
		       "must stay free; make room, or choose another place with --directory",
		       (unsigned long long)(need >> 20), a->job.parent,
		       (unsigned long long)(space.free_bytes >> 20),
		       (unsigned long long)(space.spare_bytes >> 20));
}

static void note_change(void *ctx, const char *text)
{
	fprintf(ctx, "  definition: %s\n", text);
}

static void note_left_behind(void *ctx, const char *text)
{
	fprintf(ctx, "  not mirrored: %s\n", text);
}

/*
 * A process that has a file open would keep writing to it, bypassing the mirror. This is checked
 * before hours of copying.
 */
static int check_in_use(const struct adopt *a, struct vt_fail *fail)
{
	const struct adopt_files *all = &a->files;
	struct stat st;
	int rc = 0;
	for (unsigned i = 0; i < all->count && rc == 0; i++) {
		const char *path = all->file[i].from;
		if (all->file[i].base || all->file[i].absent ||
		    vt_path_inside(path, a->job.conf.directory))
			continue;
		uint64_t inode = 0;
		if (lstat(path, &st) == 0)
			inode = st.st_ino;
		const struct tree one = {.inode = &inode,
					 .count = 1,
					 .dev_major = major(st.st_dev),
					 .dev_minor = minor(st.st_dev)};
		if (inode)
			rc = tree_check_unused(&one, path, fail);
		else
			rc = vt_fail(fail, -errno, "%s: %s", path, strerror(errno));
	}
	if (rc < 0 || a->job.directory_kind != DIR_FILLED)
		return rc;
	return tree_check_unused(&a->job.tree, a->job.conf.directory, fail);
}

int adopt_plan(struct adopt *a, struct vt_fail *fail)
{
	size_t len = 0;
	int rc = create_check(&a->job, fail);
	if (rc == 0)
		rc = adopt_gather(a, fail);
	if (rc == 0)
		rc = adopt_vm_check_files_unshared(&a->vm, &a->files, fail);
	if (rc == 0)
		rc = check_checkpoints(a, fail);
	if (rc == 0 && !a->vm.only_planned)
		rc = check_in_use(a, fail);
	if (rc == 0)
		rc = check_space(a, fail);
	if (rc < 0)
		return rc;
	FILE *out = open_memstream(&a->changes, &len);
	if (out) {
		const char *directory = a->job.conf.directory;
		const struct adopt_rewrite how = {a->vm.conn, &a->files, directory, note_change,
						  out};
		a->xml = adopt_xml_rewrite(a->vm.xml, &how);
		adopt_xml_left_behind(a->vm.conn, a->vm.xml, directory, note_left_behind, out);
		fclose(out);
	}
	if (!a->xml)
		return vt_fail(fail, -ENOMEM, "out of memory");
	return 0;
}

void adopt_plan_outline(const struct adopt *a, struct adopt_outline *out)
{
	*out = (struct adopt_outline){.conf = a->job.conf, .copied_bytes = adopt_bytes_to_copy(a)};
	for (unsigned i = 0; i < a->files.count; i++) {
		out->all_bytes += a->files.file[i].bytes;
		out->has_bases |= a->files.file[i].base && !a->files.file[i].device;
	}
	for (unsigned i = 0; i < a->sources.count; i++) {
		const struct adopt_file *f = adopt_files_find(&a->files, a->sources.source[i].path);
		if (!f || !f->copy || !f->visited)
			continue;
		struct adopt_disk *disk = &out->disk[out->disks++];
		memcpy(disk->target, a->sources.source[i].what, sizeof disk->target);
		memcpy(disk->path, f->from, sizeof disk->path);
		disk->bytes = f->bytes;
	}
}

static void print_tpm(const struct adopted_vm *vm)
{
	char uuid[VIR_UUID_STRING_BUFLEN] = "", place[VT_PATH_MAX];
	if (virDomainGetUUIDString(vm->dom, uuid) == 0 && vt_tpm_place(place, uuid) == 0 &&
	    access(place, F_OK) == 0)
		printf("  to be copied: %s, the state of the VM's TPM, which stays there as well\n",
		       place);
}

void adopt_plan_print(const struct adopt *a)
{
	const struct vt_unitconf *c = &a->job.conf;
	if (!a->xml)
		return; /* an earlier run's plan is being finished */
	printf("%s becomes the unit %s, in the directory %s:\n", c->domain, c->name, c->directory);
	for (unsigned i = 0; i < a->files.count; i++) {
		const struct adopt_file *f = &a->files.file[i];
		if (f->absent)
			continue;
		if (f->base)
			printf("  to be copied: %s, which a disk or a snapshot is based on, and "
			       "which "
			       "stays there as well\n",
			       f->from);
		else if (f->device)
			printf("  to be copied: %s, a device, which stays as it is; the VM then "
			       "uses "
			       "only the copy\n",
			       f->from);
		else if (f->firmware)
			printf("  to be copied: %s, the firmware that the VM writes to, which "
			       "stays "
			       "there "
			       "as well\n",
			       f->from);
		else if (f->copy)
			printf("  to be copied: %s, which is on another file system and stays "
			       "there; "
			       "delete it when the VM runs\n",
			       f->from);
		else if (!vt_path_inside(f->from, c->directory))
			printf("  to be moved: %s\n", f->from);
		else if (strcmp(f->from + strlen(c->directory) + 1, f->to) != 0)
			printf("  to be renamed: %s, to %s\n", f->from, f->to);
	}
	print_tpm(&a->vm);
	if (virDomainSnapshotNum(a->vm.dom, 0) > 0)
		printf("  snapshots: kept, with the new paths\n");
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

void adopt_plan_free(struct adopt *a)
{
	adopt_vm_close(&a->vm);
	tree_free(&a->job.tree);
	free(a->files.file);
	free(a->xml);
	free(a->changes);
}
