/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The definition of a copy that can start beside the VM and do no harm. It keeps only what is on a
 * list, so whatever libvirt learns in future is left out. It has no disks at first.
 */
#ifndef VMTWIN_VM_TRIAL_COPY_H
#define VMTWIN_VM_TRIAL_COPY_H

#include "vm/definition/definition.h"

#define TRIAL_UUID 40

struct trial_copy {
	const char *name;
	const char *directory; /* the unit's: libvirt must not relabel a file there */
	const char *nvram;     /* a copy of the VM's; NULL: there is none */
	bool runs;	       /* its guest runs, as in a drill; a trial start is paused */
	bool selinux;	       /* libvirt labels files for SELinux */
	/* Returns true if that network of libvirt hands out devices of the host. */
	bool (*has_devices)(void *ctx, const char *network);
	void *ctx;
};

/* Rewrites a <domain> in place into the definition of its harmless copy, without disks. Pure. */
void trial_make_copy(xmlNode *domain, const struct trial_copy *how);
/* Adds a file as a read-only disk, with the cache and I/O modes of the <disk> `like`. One that is
 * the unit's keeps its owner and label, and is not locked against the VM. */
void trial_add_disk(xmlNode *domain, const struct trial_copy *how, const char *path,
		    const xmlNode *like, bool of_unit);
/*
 * Adds a disk with the image at path, modelled on the VM's <disk> `like`. Returns the new element,
 * which names the image.
 */
xmlNode *trial_add_image(xmlNode *domain, const xmlNode *like, const char *path,
			 const char *format);
/* Puts a backing file below the image that this element names, and returns its element. libvirt
 * then ignores the names in the images, which lead to the VM's own files. */
xmlNode *trial_add_backing(xmlNode *image, const char *path, const char *format);
/* Marks the file that the element `image` names, so that libvirt keeps its owner and label. */
void trial_keep_labels(const xmlNode *domain, const struct trial_copy *how, xmlNode *image);
/*
 * Writes the uuid of the copy with this name to out, and returns out. It depends only on the name,
 * because libvirt and AppArmor keep files by uuid.
 */
const char *trial_uuid(const char *name, char out[TRIAL_UUID]);

#endif
