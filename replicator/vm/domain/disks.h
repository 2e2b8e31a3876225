/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sees to it that a domain is started from the images that hold its newest data, and from all of
 * them. */
#ifndef VMTWIN_VM_DOMAIN_DISKS_H
#define VMTWIN_VM_DOMAIN_DISKS_H

#include "vm/domain/layers.h"
#include "vm/domain/saved.h"

#define VM_CHANGES_MAX 16

struct vm_change {
	char disk[64]; /* its target: vda */
	char from[VT_PATH_MAX], to[VT_PATH_MAX];
};

struct vm_changes {
	unsigned count; /* those beyond VM_CHANGES_MAX are made, but not listed */
	struct vm_change change[VM_CHANGES_MAX];
	struct vm_change revert; /* a person's: to an image below the one that the VM used last */
};

struct vm_refusal {
	char disk[64];		   /* "": the whole definition is meant */
	char overlay[VT_PATH_MAX]; /* the image that is in the way; "": none */
	struct vt_fail why;
};

/*
 * Looks at the disks of a domain's XML that are files of the unit's directory. at: where that is
 * read, see vm_files_at. saved: which overlays don't count. The XML to start it from, to be freed:
 * the same, or one with other images, which are listed in changes. NULL: it must not be started, as
 * refusal tells. What is no XML of a domain is returned as it is, for libvirt to refuse.
 */
char *vm_disks_fit(const char *xml, const char *directory, const char *at,
		   const struct vm_saved *saved, struct vm_changes *changes,
		   struct vm_refusal *refusal);

/* The disk has this image instead, a file. */
void vm_disks_set_image(xmlNode *disk, const char *image, const char *format);
/* Makes a <disk> name the image that its top image is based on. */
void vm_disks_set_base(xmlNode *disk, const char *image, const char *format);
/* The disk gets cache='none', unless it bypasses the cache already. */
void vm_disks_bypass_cache(xmlNode *disk);
char *vm_disks_print(xmlDoc *doc); /* to be freed; NULL: no memory */

#define VM_SOURCES_MAX 256

/* Images that a domain's XML names for writing, without symbolic links; also those that a block job
 * copies to. */
struct vm_sources {
	unsigned count; /* more than VM_SOURCES_MAX: the rest is not listed */
	char path[VM_SOURCES_MAX][VT_PATH_MAX];
};
/* Adds them. */
void vm_disks_sources(const struct def_vm *def, struct vm_sources *out);
/* Adds the files in the directory that a backup job writes to. xml: virsh backup-dumpxml; "": there
 * is none. */
void vm_disks_backup(const char *xml, const char *directory, struct vm_sources *out);
/* Marks the disks of a running VM whose image its definition does not name. */
void vm_disks_mark_undefined(const struct def_vm *defined, struct vm_saved *saved);
/* Takes these over from the record before, for a VM that has ended without an orderly stop. */
void vm_disks_keep_undefined(const struct vm_saved *before, struct vm_saved *saved);
/* Adds their images. */
void vm_disks_undefined_sources(const struct vm_saved *saved, struct vm_sources *out);
/* Returns true if the disks of both texts have the same top images. It reads no file. */
bool vm_disks_same_images(const char *xml, const char *other_xml);
/* How many images it names in the unit's directory; -1: one of them is not there. */
int vm_disks_in_unit(const char *xml, struct vt_disks where);
/*
 * The overlays of the used images that are none of these themselves: the VM has done with them, or
 * they are others'. Into saved; sorted by path. backup: as vm_disks_backup finds them; before: what
 * was saved last.
 */
void vm_disks_unused(const struct vm_sources *used, const struct vm_sources *backup,
		     const struct vm_images *all, const struct vm_saved *before,
		     struct vm_saved *saved);

#endif
