// SPDX-License-Identifier: GPL-2.0-or-later
/* Redefines the unit's snapshots and checkpoints in libvirt when the VM starts. */
#include <dirent.h>
#include <errno.h>
#include <libvirt/virterror.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/files/replace.h"
#include "base/text/xml.h"
#include "vm/files/auto.h"
#include "vm/files/file.h"
#include "ra/vm/history/history.h"

/*
 * Percent of start's time limit, before the VM runs and after. What is not redefined by then is
 * redefined at the next start.
 */
#define RESTORE_SHARE 40
#define FINISH_SHARE 60

/* The files of one kind that are to be redefined in libvirt. */
struct redefine_batch {
	struct vm *vm;
	virDomainPtr dom;
	const struct vm_kind *kind;
	unsigned share;
	char *current;	       /* NULL: the unit has never had one of this kind */
	struct dirent **names; /* an entry is NULL once its file is done */
	int count;
};

static void done_with(struct redefine_batch *l, int i)
{
	free(l->names[i]);
	l->names[i] = NULL;
}

/*
 * Lists the files to redefine. Unless all is set, it skips those that this host has saved, because
 * this libvirt knows better whether their objects still exist.
 */
static void begin(struct redefine_batch *l, bool all)
{
	char path[VM_HISTORY_PATH];
	struct vt_fail doubt = {.code = 0}, why;
	vm_history_path(l->vm, l->kind->directory, VM_HISTORY_CURRENT, path);
	l->current = vm_read_file(path, &doubt, &why);
	if (l->current && doubt.code != 0)
		l->current[0] = '\0';
	l->count = vm_history_files(l->vm, l->kind->directory, &l->names);
	for (int i = 0; !all && i < l->count; i++) {
		g_autofree char *xml =
		    vm_history_saved(l->vm, l->kind->directory, l->names[i]->d_name);
		if (xml)
			done_with(l, i);
	}
}

static void end(struct redefine_batch *l)
{
	for (int i = 0; i < l->count; i++)
		free(l->names[i]);
	free(l->names);
	free(l->current);
}

static bool is_file_of(const char *file, const char *name)
{
	size_t len = vm_history_name_len(file);
	return strlen(name) == len && memcmp(name, file, len) == 0;
}

static bool waits_for_parent(const struct redefine_batch *l, const char *xml)
{
	g_autoptr(xmlDoc) doc = vt_xml_read(xml);
	const xmlNode *parent = vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "parent");
	const char *name = vt_xml_text(vt_xml_child(parent, "name"));
	bool waits = false;
	for (int i = 0; i < l->count && !waits; i++)
		waits = l->names[i] && is_file_of(l->names[i]->d_name, name);
	return waits;
}

/* Redefines the object in one file. Returns 0, or a negative errno with the reason in why. */
static int redefine(const struct redefine_batch *l, const char *file, struct vt_fail *why)
{
	char path[VM_HISTORY_PATH];
	struct vt_fail doubt = {.code = 0};
	if (ocf_ms_late(l->vm->run, l->share) == 0)
		return vt_fail(why, -ETIME, "there was no time for it");
	vm_history_path(l->vm, l->kind->directory, file, path);
	guard_doing(l->vm->note, "redefining the %s %s", l->kind->one, path);
	*why = (struct vt_fail){.code = 0};
	g_autofree char *xml = vm_read_file(path, &doubt, why);
	if (!xml)
		return why->code;
	if (doubt.code != 0)
		*why = doubt;
	else if (waits_for_parent(l, xml))
		vt_fail(why, -EAGAIN, "its parent was not either");
	else if (!l->kind->redefine(l->dom, xml, l->current && is_file_of(file, l->current)))
		vt_fail(why, -EINVAL, "%s", virGetLastErrorMessage());
	return why->code;
}

/* A parent must be defined before its child, so passes repeat as long as one makes progress. */
static void redefine_all(struct redefine_batch *l)
{
	struct vt_fail why;
	for (bool more = true; more;) {
		more = false;
		for (int i = 0; i < l->count; i++) {
			if (!l->names[i] || redefine(l, l->names[i]->d_name, &why) != 0)
				continue;
			done_with(l, i);
			more = true;
		}
	}
}

/*
 * A file that this host has saved counts as deleted if libvirt lacks its object. So a file that
 * libvirt has not accepted is rewritten to look like a person's, which stays and is tried at each
 * start.
 */
static void keep_unlearned(const struct redefine_batch *l, const char *file)
{
	char path[VM_HISTORY_PATH];
	g_autofree char *xml = vm_history_saved(l->vm, l->kind->directory, file);
	vm_history_path(l->vm, l->kind->directory, file, path);
	int dir = -1;
	if (xml)
		dir = vm_open_directory(path);
	if (dir >= 0) {
		vt_replace_file(dir, file, xml, strlen(xml));
		close(dir);
	}
}

void vm_history_restore(struct vm *vm, virDomainPtr dom, bool stale)
{
	struct redefine_batch lessons[VM_KINDS];
	/*
	 * Objects that were deleted on the other host must not come back. libvirt forgets both
	 * kinds first, because old checkpoints would keep it from accepting snapshots.
	 */
	for (int k = VM_KINDS - 1; k >= 0; k--) {
		lessons[k] = (struct redefine_batch){.vm = vm,
						     .dom = dom,
						     .kind = vm_kinds[k],
						     .share = RESTORE_SHARE};
		begin(&lessons[k], stale);
		if (stale && lessons[k].current)
			vm_kinds[k]->forget_all(vm, dom);
	}
	for (struct redefine_batch *l = lessons; l < lessons + VM_KINDS; l++) {
		if (!l->kind->may_redefine || l->kind->may_redefine(dom))
			redefine_all(l);
		for (int i = 0; i < l->count; i++)
			if (l->names[i])
				keep_unlearned(l, l->names[i]->d_name);
		end(l);
	}
}

void vm_history_finish(struct vm *vm, virDomainPtr dom)
{
	char path[VM_HISTORY_PATH];
	struct vt_fail why;
	for (int k = 0; k < VM_KINDS; k++) {
		struct redefine_batch l = {.vm = vm,
					   .dom = dom,
					   .kind = vm_kinds[k],
					   .share = FINISH_SHARE};
		begin(&l, false);
		redefine_all(&l);
		for (int i = 0; i < l.count; i++) {
			if (!l.names[i] || redefine(&l, l.names[i]->d_name, &why) == 0)
				continue;
			vm_history_path(vm, l.kind->directory, l.names[i]->d_name, path);
			vm_log_to_both(vm, "warning",
				       "%s %s was not made known to libvirt: %s; the file stays, "
				       "and is tried again at the next start",
				       l.kind->one, path, why.text);
		}
		end(&l);
	}
}
