/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The definition of a copy that can start beside the VM and do no harm. It keeps only what is on a
 * list, so whatever libvirt learns in future is left out. It has no disks at first.
 */
#ifndef VMTWIN_TRIAL_COPY_H
#define VMTWIN_TRIAL_COPY_H

#include "base/text/xml.h"

struct trial_copy {
	const char *name;
	const char *directory; /* the unit's: libvirt must not relabel a file there */
	const char *nvram;     /* a copy of the VM's; NULL: there is none */
	bool selinux;	       /* libvirt labels files for it */
	/* That network of libvirt hands out devices of the host. */
	bool (*has_devices)(void *ctx, const char *network);
	void *ctx;
};

/* The file of the domain's UEFI variables; "": none. */
const char *trial_nvram_of(const xmlNode *domain);
/* Turns a <domain> into its copy. Pure. */
void trial_make_copy(xmlNode *domain, const struct trial_copy *how);
/* Adds a file as a read-only disk, with the cache and I/O modes of the <disk> `like`. One that is
 * the unit's keeps its owner and label, and is not locked against the VM. */
void trial_add_disk(xmlNode *domain, const struct trial_copy *how, const char *path,
		    const xmlNode *like, bool of_unit);
/* The domain's <seclabel> of that model, or NULL. */
const xmlNode *trial_label_of(const xmlNode *domain, const char *model);

#endif
