// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/history/history.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/files/replace.h"
#include "base/conf/trust.h"
#include "vm/files/file.h"
#include "vm/definition/portable.h"
#include "vm/disks/saved.h"

#define SUFFIX ".xml"
#define FORGOTTEN ".forgotten"

const struct vm_kind *const vm_kinds[VM_KINDS] = {&vm_snapshots, &vm_checkpoints};

size_t vm_history_name_len(const char *file)
{
	return strlen(file) - strlen(SUFFIX);
}

static int is_xml(const struct dirent *d)
{
	size_t n = strlen(d->d_name), suffix = strlen(SUFFIX);
	return n > suffix && d->d_name[0] != '.' && strcmp(d->d_name + n - suffix, SUFFIX) == 0;
}

void vm_history_path(const struct vm *vm, const char *directory, const char *file,
		     char path[VM_HISTORY_PATH])
{
	snprintf(path, VM_HISTORY_PATH, "%s/%s/%s", vm->history_dir, directory, file);
}

int vm_history_files(const struct vm *vm, const char *directory, struct dirent ***names)
{
	char path[VM_HISTORY_PATH];
	*names = NULL;
	vm_history_path(vm, directory, "", path);
	return scandir(path, names, is_xml, alphasort);
}

char *vm_history_saved(const struct vm *vm, const char *directory, const char *file)
{
	char path[VM_HISTORY_PATH], host[VT_HOST_NAME_MAX + 1];
	struct vt_fail doubt = {}, fail;
	struct vm_saved saved;
	vm_saved_host(host);
	vm_history_path(vm, directory, file, path);
	g_autofree char *text = vm_read_file(path, &doubt, &fail);
	if (!text)
		return NULL;
	vm_saved_parse(text, &saved);
	vm_saved_free(&saved); /* only its lists */
	if (!saved.intact || strcmp(saved.host, host) != 0 || doubt.code != 0)
		return NULL;
	return g_strndup(text, saved.xml_len);
}

static const char *next_text(const char *text)
{
	return text + strlen(text) + 1;
}

/*
 * Returns what follows the end of the list, or NULL if that end is missing. Each text before `end`
 * is terminated (follow.c).
 */
static const char *after_list(const char *texts, const char *end)
{
	const char *name = texts < end ? next_text(texts) : end;
	while (name < end && *name) {
		const char *xml = next_text(name);
		name = xml < end ? next_text(xml) : end;
	}
	return name < end ? next_text(name) : NULL;
}

static bool is_listed(const char *texts, const char *file)
{
	size_t len = vm_history_name_len(file);
	for (const char *name = next_text(texts); *name; name = next_text(next_text(name)))
		if (strlen(name) == len && memcmp(name, file, len) == 0)
			return true;
	return false;
}

/* Returns 1 if the file was written, 0 if it was up to date, or a negative errno. */
static int save_one(const struct vm *vm, const char *directory, int dir, const char *name,
		    const char *xml)
{
	char file[NAME_MAX + 1];
	if (snprintf(file, sizeof file, "%s" SUFFIX, name) >= (int)sizeof file)
		return -ENAMETOOLONG;
	g_autofree char *old = vm_history_saved(vm, directory, file);
	g_autofree char *portable = vm_portable(xml);
	if (old && strcmp(old, portable) == 0)
		return 0;
	struct vm_saved saved = {};
	vm_saved_host(saved.host);
	g_autofree char *text = vm_saved_format(xml, &saved);
	if (!text)
		return -ENOMEM;
	int rc = vt_replace_file(dir, file, text, strlen(text));
	return rc == 0 ? 1 : rc;
}

/*
 * Deletes the files that vmtwin saved for objects which libvirt no longer has. Returns their
 * number.
 */
static int remove_deleted(const struct vm *vm, const char *directory, int dir, const char *texts)
{
	struct dirent **names;
	int removed = 0, n = vm_history_files(vm, directory, &names);
	for (int i = 0; i < n; i++) {
		g_autofree char *xml = NULL;
		if (!is_listed(texts, names[i]->d_name))
			xml = vm_history_saved(vm, directory, names[i]->d_name);
		if (xml && unlinkat(dir, names[i]->d_name, 0) == 0) {
			vm_unit_log(vm, "%s/%s is deleted, because it was deleted in libvirt",
				    directory, names[i]->d_name);
			removed++;
		}
		free(names[i]);
	}
	free(names);
	return removed;
}

/*
 * The file "current" exists as soon as any other one has. It shows that the directory lists all
 * objects of its kind.
 */
static int save_current(const struct vm *vm, const char *directory, int dir, const char *current)
{
	char path[VM_HISTORY_PATH];
	struct vt_fail doubt = {}, fail;
	vm_history_path(vm, directory, VM_HISTORY_CURRENT, path);
	g_autofree char *old = vm_read_file(path, &doubt, &fail);
	if (old && strcmp(old, current) == 0)
		return 0;
	return vt_replace_file(dir, VM_HISTORY_CURRENT, current, strlen(current));
}

/* A new directory is made durable before anything is saved in it. */
static int make_directory(const struct vm *vm, const char *path)
{
	if (mkdir(path, 0755) != 0)
		return errno == EEXIST ? 0 : -errno;
	return dir_flush(vm->history_dir);
}

/* Saves the objects of one kind. texts must be a complete list. */
static void save(const struct vm *vm, const char *directory, const char *texts,
		 struct vm_report *report)
{
	char path[VM_HISTORY_PATH];
	int saved = 0, rc = 0;
	bool any = *next_text(texts);
	vm_history_path(vm, directory, "", path);
	if (any)
		rc = make_directory(vm, path);
	int dir = -1;
	if (rc == 0)
		dir = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (dir < 0 && rc == 0 && (any || errno != ENOENT))
		rc = -errno;
	if (dir >= 0 && any)
		rc = vt_trust_take(dir);
	for (const char *name = next_text(texts); dir >= 0 && rc >= 0 && *name;
	     name = next_text(next_text(name))) {
		rc = save_one(vm, directory, dir, name, next_text(name));
		saved += rc > 0;
	}
	int removed = 0;
	if (dir >= 0 && rc >= 0)
		removed = remove_deleted(vm, directory, dir, texts);
	if (removed > 0 && fsync(dir) < 0)
		rc = -errno;
	if (dir >= 0 && rc >= 0 && (any || removed > 0))
		rc = save_current(vm, directory, dir, texts);
	if (rc < 0)
		vm_unit_log(vm,
			    "can't save the VM's %s in %s: %s; after a failover libvirt would not "
			    "know them",
			    directory, path, strerror(-rc));
	if (rc < 0)
		vm_report(report, "warning",
			  "can't save the %s of domain %s in %s: %s; after a failover libvirt "
			  "would not know them",
			  directory, vm->domain, path, strerror(-rc));
	else if (saved + removed > 0)
		vm_report(report, "info", "%s of domain %s: %d saved in %s, %d deleted there",
			  directory, vm->domain, saved, path, removed);
	if (dir >= 0)
		close(dir);
}

void vm_history_send(virDomainPtr dom, int fd)
{
	for (int i = 0; i < VM_KINDS && vm_kinds[i]->send(dom, fd); i++)
		;
}

bool vm_history_save(const struct vm *vm, const char *texts, const char *end,
		     struct vm_report reports[VM_KINDS])
{
	for (int i = 0; i < VM_KINDS && texts; i++) {
		const char *next = after_list(texts, end);
		if (next)
			save(vm, vm_kinds[i]->directory, texts, &reports[i]);
		texts = next;
	}
	return texts != NULL;
}

bool vm_history_forget(const struct vm *vm, const char *directory, const char *name, char *xml)
{
	char path[VM_HISTORY_PATH], file[NAME_MAX + 1];
	snprintf(file, sizeof file, "%s" SUFFIX, name);
	vm_history_path(vm, directory, file, path);
	bool kept = access(path, F_OK) == 0;
	int dir = -1;
	if (xml && !kept)
		dir = vm_open_directory(path);
	snprintf(file, sizeof file, "%s" SUFFIX FORGOTTEN, name);
	if (dir >= 0) {
		kept = vt_replace_file(dir, file, xml, strlen(xml)) == 0;
		close(dir);
	}
	free(xml);
	if (dir >= 0 && kept)
		vm_unit_log(vm,
			    "%s of domain %s: libvirt on this host forgets %s, which the unit does "
			    "not have; its XML is kept as %s" FORGOTTEN,
			    directory, vm->domain, name, path);
	if (!kept)
		vm_log_to_both(vm, "warning",
			       "%s of domain %s: libvirt keeps its old %s, because its XML can't "
			       "be saved as %s" FORGOTTEN,
			       directory, vm->domain, name, path);
	return kept;
}
