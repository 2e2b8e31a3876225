/* SPDX-License-Identifier: GPL-2.0-or-later */
/* libvirt's storage pools. Asked by lists: a lookup that fails leaves an error in libvirtd's log.
 */
#ifndef VMTWIN_VM_DOMAIN_VOLUME_H
#define VMTWIN_VM_DOMAIN_VOLUME_H

#include <libvirt/libvirt.h>

#include "vm/domain/layers.h"

/* To be freed by virStoragePoolFree. NULL with *known set: there is none of that name. */
virStoragePoolPtr vt_pool_find(virConnectPtr conn, const char *name, bool *known);
/* For struct vt_disks; libvirt is a virConnectPtr or NULL. A pool that is a directory need not be
 * active or know the volume. */
bool vt_volume_path(void *libvirt, const char *pool, const char *volume, char out[VT_PATH_MAX]);
/* A walk that follows volumes too. For vt_layers_of(). */
struct vt_disks vt_volume_walk(virConnectPtr conn, const char *directory, const char *at);

#endif
