/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The comment of the saved definition (vm/disks/saved.h) has the inventory's main facts too.
 * Release 0.5.0 knows only that, and the names of a snapshot's files. They also stand in for an
 * inventory that is missing or damaged.
 */
#ifndef VMTWIN_VM_INVENTORY_COMMENT_H
#define VMTWIN_VM_INVENTORY_COMMENT_H

#include "vm/inventory/inventory.h"

/* Fills in the disks, overlays and states of a comment. */
void inventory_to_comment(const struct inventory *inventory, struct vm_saved *comment);
/*
 * Makes the inventory follow a comment that was not saved with it, if there is one, and adds the
 * overlays of a snapshot that it does not know. It is then marked as derived.
 */
void inventory_derive(struct inventory *inventory, struct images *images,
		      const struct vm_saved *comment);

#endif
