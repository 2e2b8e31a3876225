// SPDX-License-Identifier: GPL-2.0-or-later
/* Does and undoes the steps of `vmtwin adopt`. adopt.h explains their order. */
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/text/shell.h"
#include "base/unit_paths.h"
#include "vm/files/tpm.h"
#include "commands/steps/adopt/adopt.h"
#include "vm/disks/disks.h"
#include "vm/files/file.h"
#include "vm/inventory/records.h"

/* Writes a file atomically and durably. Only root can read it. */
static int write_file(const char *path, const char *text, struct vt_fail *fail)
{
	int rc = vt_write_file(path, (struct vt_new_file){text, strlen(text), .mode = 0600});
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write %s: %s", path, strerror(-rc));
	return 0;
}

static int below(char out[DIR_PATH_MAX], const char *dir, const struct adopt_file *f)
{
	return dir_join(out, dir, f->to);
}

/* ---- 1: the files ---------------------------------------------------------------------------- */

static int put(const struct adopt *a, const struct adopt_file *f, struct vt_fail *fail)
{
	char to[DIR_PATH_MAX];
	int rc = below(to, a->scratch, f);
	if (f->absent)
		return 0;
	if (rc == 0 && f->copy)
		return adopt_copy(a, f, to, fail);
	if (rc == 0 && f->directory) {
		rc = dir_make(to, 0700);
		if (rc == 0)
			rc = dir_copy_owner(to, f->from);
	} else if (rc == 0 && link(f->from, to) < 0) {
		rc = -errno;
	}
	if (rc < 0)
		return vt_fail(fail, rc, "cannot put %s into the unit: %s", f->from, strerror(-rc));
	return 0;
}

static int drop_scratch(const struct adopt *a, struct vt_fail *fail)
{
	if (dir_kind(a->scratch) == DIR_ABSENT)
		return 0;
	return dir_remove_tree(a->scratch, fail);
}

static int put_together(const struct adopt *a, struct vt_fail *fail)
{
	char xml[DIR_PATH_MAX + sizeof a->job.conf.domain + 8];
	int rc = drop_scratch(a, fail);
	if (rc < 0)
		return rc;
	rc = dir_make(a->scratch, 0711);
	if (rc == 0 && dir_kind(a->job.conf.directory) != DIR_ABSENT)
		rc = dir_copy_owner(a->scratch, a->job.conf.directory);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot make %s: %s", a->scratch, strerror(-rc));
	for (unsigned i = 0; i < a->files.count && rc == 0; i++)
		rc = put(a, &a->files.file[i], fail);
	if (rc == 0)
		rc = adopt_drop_copies(a, fail);
	snprintf(xml, sizeof xml, "%s/%s.xml", a->scratch, a->job.conf.domain);
	if (rc == 0)
		rc = write_file(xml, a->xml, fail);
	if (rc != 0)
		return rc;
	int fd = open(a->scratch, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0 || syncfs(fd) < 0)
		rc = vt_fail(fail, -errno, "cannot write %s to the disk: %s", a->scratch,
			     strerror(errno));
	if (fd >= 0)
		close(fd);
	return rc;
}

/* ---- 2: the list of old names ---------------------------------------------------------------- */

static const char *kind_of(const struct adopt_file *f)
{
	if (f->device)
		return "device";
	if (f->copy)
		return "copy";
	if (f->absent)
		return "absent";
	return f->directory ? "directory" : "link";
}

static int write_list(const struct adopt *a, struct vt_fail *fail)
{
	g_autoptr(GString) text = g_string_new("");
	g_string_append_printf(text, "autostart\t%d\n", a->vm.autostart);
	for (unsigned i = 0; i < a->files.count; i++) {
		const struct adopt_file *f = &a->files.file[i];
		g_string_append_printf(text, "%s\t%s\t%s\n", kind_of(f),
				       f->device ? f->called : f->from, f->to);
	}
	for (unsigned i = 0; i < a->files.count; i++) {
		const struct adopt_file *f = &a->files.file[i];
		if (f->below)
			g_string_append_printf(text, "base\t%u\t%u\t%s\n", i, f->below - 1,
					       a->files.file[f->below - 1].format);
	}
	return write_file(a->list, text->str, fail);
}

/* Parses a "base" line, which names an image and its base by their indexes in the list. */
static int take_base(struct adopt_files *all, const char *image, char *rest)
{
	const char *base = strsep(&rest, "\t");
	unsigned long above = strtoul(image, NULL, 10), below = rest ? strtoul(base, NULL, 10) : 0;
	if (!rest || above >= all->count || below >= all->count)
		return -EINVAL;
	all->file[above].below = 1 + (unsigned)below;
	snprintf(all->file[below].format, sizeof all->file[below].format, "%s", rest);
	return 0;
}

static int take_line(struct adopt *a, char *line)
{
	char *kind = strsep(&line, "\t"), *from = strsep(&line, "\t");
	if (!from)
		return -EINVAL;
	if (strcmp(kind, "autostart") == 0) {
		a->vm.autostart = strcmp(from, "1") == 0;
		return 0;
	}
	if (strcmp(kind, "base") == 0)
		return take_base(&a->files, from, line);
	if (!line)
		return -EINVAL;
	int rc = adopt_files_add(&a->files, from, line);
	if (rc < 0)
		return rc;
	struct adopt_file *f = &a->files.file[a->files.count - 1];
	f->device = strcmp(kind, "device") == 0;
	f->copy = f->device || strcmp(kind, "copy") == 0;
	f->absent = strcmp(kind, "absent") == 0;
	f->directory = strcmp(kind, "directory") == 0;
	if (f->device) {
		memcpy(f->called, f->from, sizeof f->called);
		vm_real_path(f->called, f->from);
	}
	return 0;
}

static int read_list(struct adopt *a, struct vt_fail *fail)
{
	g_autofree char *line = NULL;
	size_t cap = 0;
	ssize_t n;
	int rc = 0;
	FILE *in = fopen(a->list, "re");
	if (!in)
		return vt_fail(fail, -errno, "cannot read %s: %s", a->list, strerror(errno));
	a->files.count = 0;
	while (rc == 0 && (n = getline(&line, &cap, in)) > 0) {
		line[n - 1] = '\0';
		rc = take_line(a, line);
	}
	fclose(in);
	if (rc < 0)
		return vt_fail(fail, rc, "%s is damaged: %s", a->list, strerror(-rc));
	return 0;
}

/* ---- back ------------------------------------------------------------------------------------ */

static bool same_file(const char *a, const char *b)
{
	struct stat x, y;
	return lstat(a, &x) == 0 && lstat(b, &y) == 0 && x.st_dev == y.st_dev &&
	       x.st_ino == y.st_ino;
}

/* The unit's files may be deleted only if each of them still exists under its old name. */
static int check_originals(const struct adopt *a, struct vt_fail *fail)
{
	char in_unit[DIR_PATH_MAX];
	for (unsigned i = 0; i < a->files.count; i++) {
		const struct adopt_file *f = &a->files.file[i];
		bool there = below(in_unit, a->job.data, f) == 0 &&
			     (f->copy ? access(f->from, F_OK) == 0
				      : f->directory || f->absent || same_file(f->from, in_unit));
		if (!there)
			return vt_fail(fail, -ENOENT,
				       "an earlier adoption was interrupted, and %s has been "
				       "changed since then; the VM's files are in %s. To finish, "
				       "run 'vmtwin create' with the same --directory and this "
				       "host as --good-host",
				       f->from, a->job.data);
	}
	return 0;
}

/* Undoes steps 3, 2 and 1. Returns 0, or a negative errno with the failed step in `fail`. */
static int take_back(struct adopt *a, struct vt_fail *fail)
{
	int rc = 0;
	if (dir_kind(a->job.data) != DIR_ABSENT)
		rc = check_originals(a, fail);
	if (rc == 0 && a->vm.autostart && adopt_vm_set_autostart(&a->vm, true, fail) < 0)
		rc = fail->code;
	if (rc == 0 && dir_kind(a->job.data) != DIR_ABSENT) {
		rc = drop_scratch(a, fail);
		if (rc == 0) {
			rc = dir_move(a->job.data, a->scratch, false);
			if (rc < 0)
				vt_fail(fail, rc, "cannot rename %s: %s", a->job.data,
					strerror(-rc));
		}
	}
	if (rc == 0)
		rc = drop_scratch(a, fail);
	if (rc == 0)
		rc = adopt_drop_copies(a, fail);
	if (rc < 0)
		return rc;
	unlink(a->list);
	create_undo(&a->job);
	return 0;
}

/* ---- 5 to 7: after the unit's file ----------------------------------------------------------- */

/* That of an earlier unit has not followed the VM since. That of a restore is still right. */
static void drop_old_inventory(const struct adopt *a)
{
	RECORDS_AUTO struct records *r = records_of_unit(&a->job.conf, a->job.data, NULL);
	unlink(VT_WORD("%s/" RECORDS_INVENTORY, a->job.conf.directory));
	if (strcmp(r->inventory->host, VM_SAVED_BY_NO_HOST) != 0)
		unlink(VT_WORD("%s/" RECORDS_INVENTORY, a->job.data));
}

/*
 * Saves the records as the agent would. So the definition does not appear changed at the first
 * start, a later change in libvirt is recognised as newer, and overlays that the VM had stopped
 * using do not prevent that start.
 */
static int save_definition(struct adopt *a, struct vt_fail *fail)
{
	char host[VT_HOST_NAME_MAX + 1];
	g_autofree char *xml =
	    virDomainGetXMLDesc(a->vm.dom, VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE);
	if (!xml)
		return vt_fail(fail, -EIO, "libvirt does not return the new definition");
	DEF_AUTO struct def_vm def = def_read(xml);
	drop_old_inventory(a);
	RECORDS_AUTO struct records *r = records_of_unit(&a->job.conf, a->job.data, a->vm.conn);
	if (images_scan(r->images, fail) < 0)
		return fail->code;
	vm_saved_host(host);
	r->inventory->host = inventory_text(r->inventory, host);
	r->comment.intact = true; /* the file is adopt's own draft, which need not be kept */
	records_follow_end(r, &def);
	int rc = records_write(r, xml, xml);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write %s: %s", r->definition, strerror(-rc));
	return 0;
}

static int remove_old_names(const struct adopt *a, struct vt_fail *fail)
{
	char in_unit[DIR_PATH_MAX];
	for (unsigned i = a->files.count; i-- > 0;) {
		const struct adopt_file *f = &a->files.file[i];
		int rc = 0;
		if (f->directory) {
			if (rmdir(f->from) < 0 && errno != ENOENT)
				rc = -errno;
		} else if (!f->copy && below(in_unit, a->job.data, f) == 0 &&
			   same_file(f->from, in_unit)) {
			if (unlink(f->from) < 0)
				rc = -errno;
		}
		if (rc < 0)
			return vt_fail(fail, rc, "cannot remove the old name %s: %s", f->from,
				       strerror(-rc));
	}
	return 0;
}

/*
 * Copies libvirt's state of the emulated TPM, which is the newest because the VM is off. The
 * original stays.
 */
static int take_tpm(const struct adopt *a, struct vt_fail *fail)
{
	char uuid[VIR_UUID_STRING_BUFLEN] = "", place[VT_PATH_MAX], to[DIR_PATH_MAX];
	if (virDomainGetUUIDString(a->vm.dom, uuid) < 0 || vt_tpm_place(place, uuid) < 0 ||
	    dir_join(to, a->job.data, VT_TPM_DIR) < 0)
		return vt_fail(fail, -EIO, "libvirt does not return the VM's uuid");
	int rc = vt_tpm_copy(place, to, VT_TPM_KEPT, fail);
	return rc < 0 ? rc : 0;
}

/* Returns 0 when the adoption is complete. After a failure the next run continues here. */
static int finish(struct adopt *a, struct vt_fail *fail)
{
	const struct adopt_rewrite how = {.conn = a->vm.conn,
					  .files = &a->files,
					  .directory = a->job.conf.directory};
	int rc = adopt_name_bases(a, fail);
	if (rc == 0 && adopt_files_any_outside(&a->files, how.directory))
		rc = adopt_snapshots_rewrite(&a->vm, &how, fail);
	if (rc == 0)
		rc = save_definition(a, fail);
	if (rc == 0)
		rc = remove_old_names(a, fail);
	if (rc == 0)
		rc = take_tpm(a, fail);
	if (rc == 0)
		rc = create_make_directory(&a->job, &a->immutable, fail);
	if (rc == 0)
		adopt_vm_refresh_pools(&a->vm);
	if (rc == 0 && unlink(a->list) < 0)
		rc = vt_fail(fail, -errno, "cannot remove %s: %s", a->list, strerror(errno));
	size_t n = strlen(fail->text);
	if (rc < 0) {
		snprintf(fail->text + n, sizeof fail->text - n,
			 "; the VM is adopted already: correct this, and run the same command "
			 "again to finish");
		return rc;
	}
	rc = dir_flush(a->job.conf.store);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot flush %s: %s", a->job.conf.store, strerror(-rc));
	return 0;
}

/* ---- all ------------------------------------------------------------------------------------- */

/* Checks that nobody has started the VM, or opened or changed a file, since the first check. */
static int check_unused(struct adopt *a, struct vt_fail *fail)
{
	struct tree tree = {};
	int rc = adopt_vm_check_off(&a->vm, fail);
	if (rc == 0)
		rc = tree_scan_linked(&tree, a->job.data, fail);
	if (rc == 0)
		rc = tree_check_unused(&tree, a->job.conf.directory, fail);
	tree_free(&tree);
	for (unsigned i = 0; i < a->files.count && rc == 0; i++)
		if (a->files.file[i].copy)
			rc = adopt_check_unchanged(&a->files.file[i], a->files.file[i].stamp, fail);
	return rc;
}

static int prepare(struct adopt *a, struct vt_fail *fail)
{
	for (unsigned i = 0; i < a->files.count; i++)
		if (a->files.file[i].copy)
			a->files.file[i].stamp = adopt_stamp_of(&a->files.file[i]);
	int rc = create_make_store(&a->job, fail);
	if (rc == 0)
		rc = put_together(a, fail);
	if (rc == 0)
		rc = write_list(a, fail);
	if (rc == 0)
		rc = create_make_meta(&a->job, fail);
	if (rc == 0) {
		rc = dir_move(a->scratch, a->job.data, false);
		if (rc < 0)
			vt_fail(fail, rc, "cannot rename %s to %s: %s", a->scratch, a->job.data,
				strerror(-rc));
	}
	if (rc == 0)
		rc = adopt_vm_set_autostart(&a->vm, false, fail);
	if (rc != 0)
		return rc;
	return check_unused(a, fail);
}

int adopt_make(struct adopt *a, struct vt_fail *fail)
{
	struct vt_fail why = {};
	int rc = prepare(a, fail);
	if (rc == 0)
		rc = vt_unitconf_save(&a->job.conf, NULL, a->job.unit_dir, fail);
	if (rc == 0) {
		rc = adopt_vm_define(&a->vm, a->xml, fail);
		if (rc == 0)
			return finish(a, fail);
		const char *file = VT_UNIT_FILE(a->job.unit_dir, a->job.conf.name);
		if (unlink(file) < 0 || dir_flush(a->job.unit_dir) < 0)
			return rc;
	}
	int back = take_back(a, &why);
	size_t n = strlen(fail->text);
	if (back == 0)
		snprintf(fail->text + n, sizeof fail->text - n, "; nothing was changed");
	else
		snprintf(fail->text + n, sizeof fail->text - n,
			 "; the steps that were already done can't be undone: %s", why.text);
	return rc;
}

int adopt_recover(struct adopt *a, struct vt_fail *fail)
{
	char xml_path[DIR_PATH_MAX + sizeof a->job.conf.domain + 8];
	struct vm_saved saved = {.intact = false};
	const char *file = VT_UNIT_FILE(a->job.unit_dir, a->job.conf.name);
	bool adopted = access(file, F_OK) == 0;
	if (access(a->list, F_OK) != 0) {
		if (adopted)
			return 0;
		return drop_scratch(a, fail);
	}
	int autostart = a->vm.autostart;
	int rc = read_list(a, fail);
	if (rc == 0 && !adopted) {
		a->vm.autostart |= autostart;
		rc = take_back(a, fail);
		a->files.count = 0;
		return rc;
	}
	if (rc == 0)
		rc = adopt_check_copies(a, fail);
	snprintf(xml_path, sizeof xml_path, "%s/%s.xml", a->job.data, a->job.conf.domain);
	g_autofree char *xml = NULL;
	if (rc == 0) {
		xml = g_malloc(VM_FILE_MAX);
		rc = vt_read_file(xml_path, xml, VM_FILE_MAX, fail);
	}
	if (rc == 0)
		vm_saved_parse(xml, &saved);
	/* If the saved form is intact, libvirt has the definition, perhaps with newer changes. */
	if (rc == 0 && !saved.intact)
		rc = adopt_vm_define(&a->vm, xml, fail);
	vm_saved_free(&saved);
	if (rc == 0)
		rc = finish(a, fail);
	return rc < 0 ? rc : 1;
}
