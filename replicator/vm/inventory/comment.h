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

enum inventory_order {
	INVENTORY_IS_CURRENT,	/* they were saved together, or there is no comment */
	INVENTORY_IS_OLDER,	/* the power failed between the two, or 0.5.0 has had the VM */
	INVENTORY_IS_NEWER,	/* a person has put an old copy of the definition back */
	INVENTORY_MAY_BE_NEWER, /* 0.5.0 has saved the comment, and no image has changed since */
};
enum inventory_order inventory_order_of(const struct inventory *inventory, struct images *images,
					const struct vm_saved *comment);
/*
 * Makes the inventory follow a comment that was not saved with it, if there is one, and adds the
 * overlays of a snapshot that it does not know. It is then marked as derived.
 */
void inventory_derive(struct inventory *inventory, struct images *images,
		      const struct vm_saved *comment);

#endif
