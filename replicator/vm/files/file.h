/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Helpers for the small files with libvirt's XML that the unit's directory keeps, and for paths. */
#ifndef VMTWIN_VM_FILES_FILE_H
#define VMTWIN_VM_FILES_FILE_H

#include <stdbool.h>

#include "base/log.h"

/*
 * The limit is large because the saved definition names all images that the VM has finished with.
 */
#define VM_FILE_MAX (16 * 1024 * 1024)

/*
 * Reads a file of less than VM_FILE_MAX bytes. Returns the text, which the caller frees, or NULL
 * with the reason in fail. doubt is set as by vt_trust_open: if its code is not 0, root must not
 * act on the text.
 */
char *vm_read_file(const char *path, struct vt_fail *doubt, struct vt_fail *fail);
/* Returns the part of path after its last '/', as a pointer into path. */
const char *vm_file_name(const char *path);
/*
 * Returns true if the unit's directory is a FUSE mount or has entries, and so is not just the empty
 * mount point.
 */
bool vm_directory_is_here(const char *directory);
/*
 * Opens the directory that contains the file path. Returns a descriptor, which the caller closes,
 * or a negative errno.
 */
int vm_open_directory(const char *path);

#endif
