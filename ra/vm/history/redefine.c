// SPDX-License-Identifier: GPL-2.0-or-later
/* At a start, libvirt learns the snapshots and checkpoints that the unit has. */
#include <dirent.h>
#include <errno.h>
#include <libvirt/virterror.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/os/replace.h"
#include "base/text/xml.h"
#include "vm/files/file.h"
#include "ra/vm/history/history.h"

/* percent of the time limit of start, before the VM runs and after: what libvirt has not learned
 * until then it learns at the next one */
#define RESTORE_SHARE 40
#define FINISH_SHARE 60

/* The files of one kind that libvirt is to learn. */
struct redefine_batch {
	struct vm *vm;
	virDomainPtr dom;
	const struct vm_kind *kind;
	unsigned share;
	char *current;	       /* NULL: the unit has never had one of this kind */
	struct dirent **names; /* NULL in it: that one is done */
	int count;
};

static void done_with(struct redefine_batch *l, int i)
{
	free(l->names[i]);
	l->names[i] = NULL;
}

/* all: also what this libvirt has had all the time. It knows better whether that is still there. */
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
		char *xml = vm_history_saved(l->vm, l->kind->directory, l->names[i]->d_name);
		if (xml)
			done_with(l, i);
		free(xml);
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
	xmlDoc *doc = vt_xml_read(xml);
	const xmlNode *parent = vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "parent");
	const char *name = vt_xml_text(vt_xml_child(parent, "name"));
	bool waits = false;
	for (int i = 0; i < l->count && !waits; i++)
		waits = l->names[i] && is_file_of(l->names[i]->d_name, name);
	xmlFreeDoc(doc);
	return waits;
}

/* 0, or negative errno with the reason. */
static int redefine(const struct redefine_batch *l, const char *file, struct vt_fail *why)
{
	char path[VM_HISTORY_PATH];
	struct vt_fail doubt = {.code = 0};
	if (ocf_ms_late(l->vm->run, l->share) == 0)
		return vt_fail(why, -ETIME, "there was no time for it");
	vm_history_path(l->vm, l->kind->directory, file, path);
	guard_doing(l->vm->note, "redefining the %s %s", l->kind->one, path);
	*why = (struct vt_fail){.code = 0};
	char *xml = vm_read_file(path, &doubt, why);
	if (!xml)
		return why->code;
	if (doubt.code != 0)
		*why = doubt;
	else if (waits_for_parent(l, xml))
		vt_fail(why, -EAGAIN, "its parent was not either");
	else if (!l->kind->redefine(l->dom, xml, l->current && is_file_of(file, l->current)))
		vt_fail(why, -EINVAL, "%s", virGetLastErrorMessage());
	free(xml);
	return why->code;
}

/* A parent must be there before its child: passes go on as long as one brings something. */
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

/* A file that this host has saved counts as deleted if libvirt lacks it. So one that libvirt has
 * not learned becomes like a person's, which stays and is tried at each start. */
static void keep_unlearned(const struct redefine_batch *l, const char *file)
{
	char path[VM_HISTORY_PATH];
	char *xml = vm_history_saved(l->vm, l->kind->directory, file);
	vm_history_path(l->vm, l->kind->directory, file, path);
	int dir = -1;
	if (xml)
		dir = vm_open_directory(path);
	if (dir >= 0) {
		vt_replace_file(dir, file, xml, strlen(xml));
		close(dir);
	}
	free(xml);
}

void vm_history_restore(struct vm *vm, virDomainPtr dom, bool stale)
{
	struct redefine_batch lessons[VM_KINDS];
	/* What was deleted on the other host is not to come back. All of it goes first, because
	 * old checkpoints would keep the snapshots out. */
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
