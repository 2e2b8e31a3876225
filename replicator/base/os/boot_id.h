/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The kernel's id of this boot. */
#ifndef VMTWIN_BASE_OS_BOOT_ID_H
#define VMTWIN_BASE_OS_BOOT_ID_H

#include "base/log.h"

#define VT_BOOT_ID_TEXT 64

/*
 * Copies the id to out as the kernel writes it, a UUID and a newline. Callers store, hash and send
 * this text, so its form must not change. Returns 0, or an error of vt_read_file(); out is then
 * empty. fail may be NULL.
 */
int vt_boot_id(char out[VT_BOOT_ID_TEXT], struct vt_fail *fail);

#endif
