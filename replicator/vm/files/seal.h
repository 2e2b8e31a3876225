/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a repair records in an image's extended attributes (docs/internals/DISK-FORMAT.md). They are
 * mirrored, so the other host finishes what a power cut has interrupted.
 *
 * A sealed image has no write permissions, and the mount does not let QEMU open it for writing. A
 * held time is the image's modification time from before the repair: that changes no data, and the
 * time tells a snapshot's image from one that the guest has written to since.
 *
 * The functions that return int give 0 or a negative errno. What they have changed is durable.
 */
#ifndef VMTWIN_VM_FILES_SEAL_H
#define VMTWIN_VM_FILES_SEAL_H

#include <stdbool.h>
#include <sys/stat.h>

/* Returns true if the file has a seal, or a part of one. */
bool vm_is_sealed(const char *path);
/* Records the file's permissions, unless that is done, and takes those for writing away. */
int vm_seal(int fd);
/* Gives the file its held time and its permissions back, if it has a seal. */
int vm_unseal(int fd);

/* Records the modification time of a sealed file, unless one is held already. */
int vm_seal_hold_time(int fd);
/* Gives the file its held time back, if it has one. */
int vm_seal_release_time(int fd);

/* Works like stat(2), but returns the permissions and the time that a repair will give back. */
int vm_stat_unsealed(const char *path, struct stat *st);

#endif
