/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Mirrors libvirt's snapshots and checkpoints in the unit. snapshots/NAME.xml and
 * checkpoints/NAME.xml hold libvirt's XML of each, and the file "current" beside them names the
 * current one. As for the definition, libvirt on the host that runs the VM is the source of truth.
 * Files that a person put there become known to libvirt at the next start.
 */
#ifndef VMTWIN_RA_VM_HISTORY_HISTORY_H
#define VMTWIN_RA_VM_HISTORY_HISTORY_H

#include <limits.h>

#include "ra/vm/definition/follow.h"

#define VM_KINDS 2
#define VM_HISTORY_CURRENT "current"
#define VM_HISTORY_PATH (VT_PATH_MAX + 160 + sizeof "checkpoints" + NAME_MAX + 2)

/* The libvirt operations for one kind of object: snapshots or checkpoints. */
struct vm_kind {
	const char *directory, *one; /* one is the singular: "snapshot" */
	/*
	 * Sends the current one's name, then each one's name and XML, and an empty text that ends
	 * the list. Returns false on failure.
	 */
	bool (*send)(virDomainPtr dom, int fd);
	bool (*may_redefine)(virDomainPtr dom); /* while the domain is off; NULL: always */
	bool (*redefine)(virDomainPtr dom, const char *xml, bool current);
	void (*forget_all)(struct vm *vm, virDomainPtr dom); /* calls vm_history_forget for each */
};
extern const struct vm_kind vm_snapshots, vm_checkpoints, *const vm_kinds[VM_KINDS];

struct dirent;

/* Sends libvirt's snapshots and checkpoints over the socket fd, for vm_history_save(). */
void vm_history_send(virDomainPtr dom, int fd);
/*
 * Updates the unit's files from the output of vm_history_send(), which lies between texts and end.
 * Returns false if that output is incomplete. Changes and write errors go to reports.
 */
bool vm_history_save(const struct vm *vm, const char *texts, const char *end,
		     struct vm_report reports[VM_KINDS]);

/*
 * Redefines the unit's snapshots and checkpoints in libvirt, before the VM starts. Set stale if the
 * VM has been on another host since this libvirt knew it: libvirt's own are then replaced.
 */
void vm_history_restore(struct vm *vm, virDomainPtr dom, bool stale);
/*
 * Redefines the snapshots and checkpoints that libvirt did not accept before the VM ran. Those that
 * it still refuses are named in the unit's log.
 */
void vm_history_finish(struct vm *vm, virDomainPtr dom);
/*
 * Deletes the running VM's checkpoints that have no valid bitmaps, as after an unclean shutdown.
 * The next backup is then a full one instead of an error.
 */
void vm_checkpoints_verify(struct vm *vm, virDomainPtr dom);

/*
 * Saves the XML of a snapshot or checkpoint that libvirt is about to forget as NAME.xml.forgotten,
 * unless the unit has NAME.xml. Frees xml. Returns true if either file now exists; else it logs a
 * warning and returns false.
 */
bool vm_history_forget(const struct vm *vm, const char *directory, const char *name, char *xml);
/* Writes the path of a file in the unit's directory "snapshots" or "checkpoints" to path. */
void vm_history_path(const struct vm *vm, const char *directory, const char *file,
		     char path[VM_HISTORY_PATH]);
/*
 * Lists the files *.xml in the unit's directory "snapshots" or "checkpoints", sorted by name.
 * Returns their number, or -1 with errno set. The caller frees each entry and *names, as with
 * scandir(3).
 */
int vm_history_files(const struct vm *vm, const char *directory, struct dirent ***names);
/* Returns the length of a file's name without its suffix ".xml", which it must have. */
size_t vm_history_name_len(const char *file);
/*
 * Returns the XML in a file that vmtwin saved on this host; the caller frees it. This libvirt knew
 * the object then, so if it does not now, the object was deleted. Returns NULL if the file is
 * missing, was written by the other host or a person, or others than root could have written it.
 */
char *vm_history_saved(const struct vm *vm, const char *directory, const char *file);

#endif
