/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds libvirt's storage pools and volumes. It lists the pools instead of looking one up, because
 * a failed lookup leaves an error in libvirtd's log.
 */
#ifndef VMTWIN_VM_DISKS_VOLUME_H
#define VMTWIN_VM_DISKS_VOLUME_H

#include <libvirt/libvirt.h>

#include "vm/disks/layers.h"

/*
 * Returns the pool of that name, to be freed with virStoragePoolFree, or NULL. *known is true if
 * libvirt has answered, so that NULL means that there is no such pool.
 */
virStoragePoolPtr vt_pool_find(virConnectPtr conn, const char *name, bool *known);
/*
 * Writes a volume's path to out, or "TYPE:VOLUME" for a network pool. Returns false if that is
 * unknown. A pool that is a directory need not be active or know the volume. libvirt is a
 * virConnectPtr or NULL. This is the callback for struct vt_disks.
 */
bool vt_volume_path(void *libvirt, const char *pool, const char *volume, char out[VT_PATH_MAX]);
/* Returns a struct vt_disks for vt_layers_of() that also resolves volumes, through conn. */
struct vt_disks vt_disks_with_volumes(virConnectPtr conn, const char *directory, const char *at);

#endif
