/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What libvirt knows of the VM's past, in the unit: snapshots/NAME.xml and checkpoints/NAME.xml are
 * its XML of each, current history_dir them names the current one. As for the definition, libvirt
 * on the host that runs the VM is the source of truth. Files that a person put there become known
 * to libvirt at the next start.
 */
#ifndef VMTWIN_RA_VM_HISTORY_HISTORY_H
#define VMTWIN_RA_VM_HISTORY_HISTORY_H

#include <limits.h>

#include "ra/vm/definition/follow.h"

#define VM_KINDS 2
#define VM_HISTORY_CURRENT "current"
#define VM_HISTORY_PATH (VT_PATH_MAX + 160 + sizeof "checkpoints" + NAME_MAX + 2)

/* libvirt's calls for one kind. */
struct vm_kind {
	const char *directory, *one; /* what a single one is called */
	/* The current one's name, each one's name and XML, and an empty text, which tells that
	 * these are all. False: it failed. */
	bool (*send)(virDomainPtr dom, int fd);
	bool (*may_redefine)(virDomainPtr dom); /* while it is off; NULL: always */
	bool (*redefine)(virDomainPtr dom, const char *xml, bool current);
	void (*forget_all)(struct vm *vm, virDomainPtr dom); /* calls vm_history_forget for each */
};
extern const struct vm_kind vm_snapshots, vm_checkpoints, *const vm_kinds[VM_KINDS];

struct dirent;

/* libvirt's side of saving. */
void vm_history_send(virDomainPtr dom, int fd);
/* The files' side: what was sent lies between texts and end. False: it was not all. */
bool vm_history_save(const struct vm *vm, const char *texts, const char *end,
		     struct vm_report reports[VM_KINDS]);

/*
 * Before the VM is started: libvirt learns what the unit has. stale: the VM was on another host
 * since libvirt here knew it, so what it has is replaced.
 */
void vm_history_restore(struct vm *vm, virDomainPtr dom, bool stale);
/* Once the VM runs: libvirt learns what it did not take before. The unit's log names the rest. */
void vm_history_finish(struct vm *vm, virDomainPtr dom);
/*
 * Once the VM runs: its images have no valid bitmaps for checkpoints if it did not end in order.
 * These checkpoints are deleted, so that the next backup is a full one instead of an error.
 */
void vm_checkpoints_verify(struct vm *vm, virDomainPtr dom);

/* Keeps the XML of what libvirt is to forget as NAME.xml.forgotten, unless the unit has a file of
 * it. False: it can't, and says so. */
bool vm_history_forget(const struct vm *vm, const char *directory, const char *name, char *xml);
void vm_history_path(const struct vm *vm, const char *directory, const char *file,
		     char path[VM_HISTORY_PATH]);
/* As scandir(3). */
int vm_history_files(const struct vm *vm, const char *directory, struct dirent ***names);
/* How much of a file's name is that of the snapshot or checkpoint. */
size_t vm_history_name_len(const char *file);
/*
 * The XML in a file that vmtwin saved on this host: libvirt here knew it then, and if it doesn't
 * now, it was deleted. To be freed. NULL: the file is not there, or the other host's, or a
 * person's, or others than root could have written it.
 */
char *vm_history_saved(const struct vm *vm, const char *directory, const char *file);

#endif
