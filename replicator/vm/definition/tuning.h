/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The settings with which a disk's writes reach the mirror side by side.
 *
 * QEMU's default, io='threads', writes synchronously, and the kernel's FUSE then lets only one
 * write of an image run at a time: always in kernels without FOPEN_PARALLEL_DIRECT_WRITES, and in
 * all of them while QEMU zeroes new clusters. io='native' avoids that. But its submitting thread
 * waits for a flush of the same image, which lasts for seconds while the other host is being
 * fenced. So native is set only together with an I/O thread, which keeps that wait away from the
 * guest's processors and other devices. Only virtio disks and virtio-scsi controllers can have one.
 *
 * A QEMU before 9.0 aborts when an NBD client disconnects from a disk with an I/O thread, as backup
 * tools do. So on such a host disks keep io='threads'.
 */
#ifndef VMTWIN_VM_DEFINITION_TUNING_H
#define VMTWIN_VM_DEFINITION_TUNING_H

#include "vm/definition/definition.h"

#define VM_QEMU_FOR_IOTHREADS 9 /* the first major version with which they are safe */

/*
 * Returns the major version of QEMU that both hosts have, as far as this host knows. Returns 0 if
 * conn is NULL or does not report it, and while the hosts run different releases of their system.
 */
unsigned vm_common_qemu_major(virConnectPtr conn);
/* Returns true if the disk, or its controller, has an I/O thread. */
bool vm_disk_has_iothread(const struct def_vm *def, const struct def_disk *disk);
/* Returns true if the disk can have io='native' and an I/O thread, and its `io` is not set. */
bool vm_disk_is_untuned(const struct def_vm *def, const struct def_disk *disk);
/*
 * Gives an untuned disk io='native' and an I/O thread in def's XML, if qemu_major is at least
 * VM_QEMU_FOR_IOTHREADS. Returns true if it has done so.
 */
bool vm_disk_tune(const struct def_vm *def, const struct def_disk *disk, unsigned qemu_major);
/* Returns an id that is higher than those of all I/O threads of the domain. */
unsigned vm_next_iothread(const struct def_vm *def);

#endif
