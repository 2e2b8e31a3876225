/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The lower layers that a definition names. libvirt believes them rather than the heads of the
 * images, so they must follow the merge of an overlay that is not the top.
 */
#ifndef VMTWIN_VM_INVENTORY_CHAIN_H
#define VMTWIN_VM_INVENTORY_CHAIN_H

#include "vm/inventory/records.h"

/* Returns the layer below the disk's top that the XML names with this path, or NULL. */
const struct def_image *records_named_below(const struct records *r, const struct def_disk *disk,
					    const char *path);
/*
 * Makes a <disk> whose top image is `image` name no overlay that is merged, and each layer down to
 * the base of one that is being merged. Returns true if it has changed the XML; the values of
 * `disk` are then outdated.
 */
bool records_align_chain(const struct records *r, const struct def_disk *disk, const char *image);

#endif
