/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A VM's CDs and floppy disks: how they are changed, and which ones to start the VM without, so
 * that none of them prevents a takeover.
 */
#ifndef VMTWIN_VM_DISKS_MEDIA_H
#define VMTWIN_VM_DISKS_MEDIA_H

#include "vm/disks/layers.h"

#define VM_MEDIA_MAX 8
#define VM_MEDIA_DIR "vmtwin-cd" /* in the unit's directory: the CDs that were copied there */

struct vm_media {
	unsigned count; /* further ones are left out too, but not listed */
	struct vm_medium {
		char drive[64], path[VT_PATH_MAX];
		bool hangs; /* otherwise it is missing */
	} medium[VM_MEDIA_MAX];
};

/*
 * Returns the XML with empty drives in the place of the media that are missing on this host or do
 * not answer, and lists those in left_out. The caller frees it. Returns NULL if all are there. A
 * medium with startupPolicy='mandatory' always stays.
 */
char *vm_without_media(const char *xml, struct vt_disks where, struct vm_media *left_out);

/*
 * These return a drive's XML with the image at path, or without a medium if that is "". The caller
 * frees it with g_free(). A new drive is on the bus that def's machine has by itself.
 */
char *vm_media_drive_with(const struct def_disk *drive, const char *path);
char *vm_media_new_drive(const struct def_vm *def, const char *path);

#endif
