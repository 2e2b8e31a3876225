/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Makes sure that a domain starts with all of its disks, and from the images that hold its newest
 * data. Also edits <disk> elements, and finds which images are in use.
 */
#ifndef VMTWIN_VM_DISKS_DISKS_H
#define VMTWIN_VM_DISKS_DISKS_H

#include "vm/disks/layers.h"
#include "vm/disks/saved.h"

#define VM_CHANGES_MAX 16

struct vm_change {
	char disk[64]; /* its target: vda */
	char from[VT_PATH_MAX], to[VT_PATH_MAX];
};

struct vm_changes {
	unsigned count; /* those beyond VM_CHANGES_MAX are made, but not listed */
	struct vm_change change[VM_CHANGES_MAX];
	/* A person's change to an image below the one that the VM used last. */
	struct vm_change revert;
};

struct vm_refusal {
	char disk[64];		   /* "": the whole definition is meant */
	char overlay[VT_PATH_MAX]; /* the image that is in the way; "": none */
	struct vt_fail why;
};

/*
 * Checks the disks in a domain's XML that are files of the unit's directory, and chooses their
 * newest images. at is where the directory's files are read (see struct vt_disks); saved says which
 * overlays to ignore.
 *
 * Returns the XML to start the domain from, which the caller frees: unchanged, or with other
 * images, which are listed in changes. Returns NULL, with the reason in refusal, if it must not be
 * started. Text that is no domain's XML is returned unchanged, for libvirt to refuse.
 */
char *vm_disks_choose_images(const char *xml, const char *directory, const char *at,
			     const struct vm_saved *saved, struct vm_changes *changes,
			     struct vm_refusal *refusal);

/* Makes a <disk> use this image file, and drops its recorded backing and data files. */
void vm_disks_set_image(xmlNode *disk, const char *image, const char *format);
/* Makes a <disk> name the image that its top image is based on. */
void vm_disks_set_base(xmlNode *disk, const char *image, const char *format);
/* Sets cache='none' on a <disk>, unless it bypasses the cache already. */
void vm_disks_bypass_cache(xmlNode *disk);
/* Returns the document as text, which the caller frees, or NULL if out of memory. */
char *vm_disks_format_xml(xmlDoc *doc);

#define VM_SOURCES_MAX 256

/* Images that a domain's XML names for writing, without symbolic links; also those that a block job
 * copies to. */
struct vm_sources {
	unsigned count; /* more than VM_SOURCES_MAX: the rest is not listed */
	char path[VM_SOURCES_MAX][VT_PATH_MAX];
};
/* Adds to out the top image files of def's disks, except drives, and the targets of block jobs. */
void vm_disks_add_sources(const struct def_vm *def, struct vm_sources *out);
/*
 * Adds to out the files in the directory that a backup job writes to. xml is the output of `virsh
 * backup-dumpxml`, or "" if there is no job.
 */
void vm_disks_add_backup_targets(const char *xml, const char *directory, struct vm_sources *out);
/* Marks the disks of a running VM whose image its definition does not name. */
void vm_disks_mark_undefined(const struct def_vm *defined, struct vm_saved *saved);
/*
 * Copies the disks marked `undefined` from the previous record into saved. This is for a VM that
 * has ended without an orderly stop.
 */
void vm_disks_keep_undefined(const struct vm_saved *before, struct vm_saved *saved);
/* Adds to out the images of the disks that saved marks as `undefined`. */
void vm_disks_undefined_sources(const struct vm_saved *saved, struct vm_sources *out);
/* Returns true if the disks of both texts have the same top images. It reads no file. */
bool vm_disks_same_images(const char *xml, const char *other_xml);
/*
 * Returns how many disks of a domain's XML, not counting drives, have their top image in the unit's
 * directory, or -1 if one of these images is missing or unreadable.
 */
int vm_disks_in_unit(const char *xml, struct vt_disks where);
/*
 * Replaces saved's list of unused overlays, sorted by path. It lists the overlays in `all` that are
 * based on a used image but are not used themselves: the VM has finished with them, or they belong
 * to others. It also lists the files in backup, from vm_disks_add_backup_targets. before is the
 * record that was saved last.
 */
void vm_disks_record_unused(const struct vm_sources *used, const struct vm_sources *backup,
			    const struct vm_images *all, const struct vm_saved *before,
			    struct vm_saved *saved);

#endif
