/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds the CDs and floppy disks to start a VM without, so that none of them prevents a takeover.
 */
#ifndef VMTWIN_VM_DISKS_MEDIA_H
#define VMTWIN_VM_DISKS_MEDIA_H

#include "vm/disks/layers.h"

#define VM_MEDIA_MAX 8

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

#endif
