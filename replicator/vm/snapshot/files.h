/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The files of a VM's snapshot (docs/internals/DISK-FORMAT.md). A VM has at most one.
 *
 * From the moment of the snapshot on, the guest writes to an overlay on each disk's image, so the
 * image itself keeps that moment. A folder has the definition, the NVRAM and the TPM's state of the
 * same moment. It has the name SNAPSHOT_DIR only while all of that is whole: it gets that name
 * last, and loses it before an image is written to again.
 */
#ifndef VMTWIN_VM_SNAPSHOT_FILES_H
#define VMTWIN_VM_SNAPSHOT_FILES_H

#include "base/report/snapshot.h"
#include "vm/disks/layers.h"

#define SNAPSHOT_DIR "vmtwin-snapshot"
#define SNAPSHOT_UNFINISHED_DIR SNAPSHOT_DIR ".unfinished"
/* In that folder: */
#define SNAPSHOT_DEFINITION "definition.xml"
#define SNAPSHOT_TIME "time"

/*
 * Returns the time and size of the unit's snapshot, or that it is unfinished; all zero if there is
 * none. files is the unit's directory or its store's data.
 */
struct vt_snapshot snapshot_inspect(const char *files);
/* Returns true if the path names one of the overlays that are made here. One that `virsh blockpull`
 * has filled with its base's data is an ordinary image. */
bool snapshot_is_overlay(const char *path);

/*
 * Makes an empty overlay on a disk's top image, which must be a raw or qcow2 file in the directory.
 * The guest may continue to write to that image. Returns 0, or negative errno with fail.
 */
int snapshot_make_overlay(const char *directory, const struct vt_layer *image,
			  char overlay[VT_PATH_MAX], struct vt_fail *fail);
/* Finds the real path of the image that an overlay is based on. Returns false if it cannot be read.
 */
bool snapshot_base_of(const char *overlay, char base[VT_PATH_MAX]);

/* Copies the VM's NVRAM and its TPM's state into a folder. Returns 0, or negative errno with fail.
 */
int snapshot_save_states(const struct def_vm *def, const char *directory, const char *folder,
			 struct vt_fail *fail);
/*
 * Checks that SNAPSHOT_DIR has the NVRAM and the TPM's state that def names. Returns 0, or a
 * negative errno with the reason in fail.
 */
int snapshot_check_states(const struct def_vm *def, const char *directory, struct vt_fail *fail);
/*
 * Restores the NVRAM and the TPM's state from SNAPSHOT_DIR. The VM must be off. Returns 0, or a
 * negative errno with the reason in fail.
 */
int snapshot_restore_states(const struct def_vm *def, const char *directory, struct vt_fail *fail);

#endif
