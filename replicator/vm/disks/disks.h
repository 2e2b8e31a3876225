/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Edits the <disk> elements of a definition, and compares them. */
#ifndef VMTWIN_VM_DISKS_DISKS_H
#define VMTWIN_VM_DISKS_DISKS_H

#include <glib.h>

#include "base/log.h"
#include "vm/disks/layers.h"

/* Makes a <disk> use this image file, and drops its recorded backing and data files. */
void vm_disks_set_image(xmlNode *disk, const char *image, const char *format);
/* Gives a <disk> the new path of its file, and keeps all else that its source says. */
void vm_disks_move_image(xmlNode *disk, const char *path);
/* Makes a <disk> or <backingStore> name the image that it is based on. Returns that element. */
xmlNode *vm_disks_set_base(xmlNode *disk, const char *image, const char *format);
/* Takes a <backingStore> out of its chain. The layers below it stay. */
void vm_disks_drop_base(xmlNode *base);
/*
 * Puts a qcow2 overlay on a <disk>. As in libvirt's snapshots, the old source moves into a
 * <backingStore> with all that belongs to it, such as its labels and its encryption.
 */
void vm_disks_add_overlay(xmlNode *disk, const char *overlay);
/* Undoes that: `base`, one of the disk's <backingStore> elements with a file, becomes its top. */
void vm_disks_drop_overlays(xmlNode *disk, xmlNode *base);
/* Sets cache='none' on a <disk>, unless it bypasses the cache already. */
void vm_disks_bypass_cache(xmlNode *disk);
#define VM_TARGET_TEXT 4
/* Finds a name on the bus that neither definition has. Returns false if all 26 are taken. */
bool vm_disks_free_target(const struct def_vm *def, const struct def_vm *other, const char *bus,
			  char target[VM_TARGET_TEXT]);
/* Sets the name of the domain in a definition. */
void vm_disks_set_domain(xmlDoc *doc, const char *name);
/* Returns the document as text, which the caller frees, or NULL if out of memory. */
char *vm_disks_format_xml(xmlDoc *doc);
/* Does the same for one element, such as a <disk>. The caller frees the text with g_free(). */
char *vm_disks_format_device(xmlNode *device);

/*
 * QEMU locks an image that it writes to. Returns 0, or -EBUSY with the reason in fail if another
 * disk of def has that image in any layer, so that the VM cannot start.
 */
int vm_disks_check_apart(const struct def_vm *def, struct vt_disks where, struct vt_fail *fail);
/* Returns true if the disks of both texts have the same top images. It reads no file. */
bool vm_disks_same_images(const char *xml, const char *other_xml);
/*
 * Returns how many disks of a domain's XML, not counting drives, have their top image in the unit's
 * directory, or -1 if one of these images is missing or unreadable.
 */
int vm_disks_in_unit(const char *xml, struct vt_disks where);
/*
 * Returns the paths of the files in the unit that a backup job writes to. xml is the output of
 * `virsh backup-dumpxml`, or NULL or "" if there is no job.
 */
GPtrArray *vm_disks_backup_files(const char *xml, struct vt_disks where);

#endif
