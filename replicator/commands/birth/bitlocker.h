/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds BitLocker on a disk, whose key may be in the VM's TPM. */
#ifndef VMTWIN_COMMANDS_BIRTH_BITLOCKER_H
#define VMTWIN_COMMANDS_BIRTH_BITLOCKER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Fills `bytes` from that offset of the guest's disk. Returns false if it cannot. */
typedef bool (*bitlocker_read)(void *ctx, uint64_t offset, void *bytes, size_t len);

/*
 * Returns true if a partition of the disk's GPT, or a primary one of its MBR, is a volume of
 * BitLocker. The guest has written all of that, so none of it is trusted.
 */
bool bitlocker_is_on(bitlocker_read read_at, void *ctx);
/* Does the same for an image without a backing file, which it reads by way of the file `scratch`.
 */
bool bitlocker_is_in_image(const char *image, const char *format, const char *scratch);

#endif
