/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the unit's directory keeps of the domain: small files with libvirt's XML. */
#ifndef VMTWIN_VM_DOMAIN_FILE_H
#define VMTWIN_VM_DOMAIN_FILE_H

#include <stdbool.h>

#include "base/log.h"

/* The definition names all images that the VM has done with. */
#define VM_FILE_MAX (16 * 1024 * 1024)

/* Reads a file of less than VM_FILE_MAX bytes: the text (free it), or NULL with fail. doubt as of
 * vt_trust_open: then root must not act on it. */
char *vm_read_file(const char *path, struct vt_fail *doubt, struct vt_fail *fail);
const char *vm_file_name(const char *path); /* without its directory */
/* The unit's directory is here, and not just the empty place where it is mounted. */
bool vm_directory_is_here(const char *directory);
int vm_open_directory(const char *path); /* that a file is in. The descriptor or negative errno */

#endif
