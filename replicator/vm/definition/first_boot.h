/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The first boot of a new VM. virt-install makes two definitions: one with the installer's kernel
 * or CD, or with the seed of cloud-init, and the final one. The unit's definition is the final one
 * from the beginning. What differs at the first boot is kept apart, so that it still fits after the
 * definition was edited (docs/internals/DISK-FORMAT.md). The functions are pure.
 */
#ifndef VMTWIN_VM_DEFINITION_FIRST_BOOT_H
#define VMTWIN_VM_DEFINITION_FIRST_BOOT_H

#include <glib.h>
#include <stdbool.h>

#define FIRST_BOOT_DIR "vmtwin-install" /* in the unit's directory */
/* In that folder, the changes have one of these names: */
#define FIRST_BOOT_DUE "due.xml"
#define FIRST_BOOT_BEGUN "begun.xml"

/*
 * Returns the changes that make `first` of `final`, which the caller frees, or NULL if one is no
 * definition. Files in the directory `scratch` are expected in FIRST_BOOT_DIR from then on, and
 * their names are added to `made`, which frees them with g_free().
 */
char *first_boot_changes(const char *first, const char *final, const char *scratch,
			 GPtrArray *made);
/*
 * Returns the definition xml with the changes, whose own files are in `folder`. The caller frees
 * it. Returns NULL if either text cannot be used.
 */
char *first_boot_apply(const char *xml, const char *changes, const char *folder);
/* Returns true if QEMU ends when the guest reboots, and has to be started without the changes. */
bool first_boot_ends_at_reboot(const char *changes);

#endif
