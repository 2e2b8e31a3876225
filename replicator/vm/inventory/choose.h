/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides on which images a VM starts (S18): those that have all that its guest has flushed, unless
 * a person has gone back to older ones. Pure.
 */
#ifndef VMTWIN_VM_INVENTORY_CHOOSE_H
#define VMTWIN_VM_INVENTORY_CHOOSE_H

#include "vm/inventory/inventory.h"

struct inventory_circumstances {
	/*
	 * The definition descends from the one that was saved with the inventory. A file that was
	 * put in its place may be of any age, and so is no decision to go back.
	 */
	bool edited;
	bool ran_here;	/* the definition is that of the libvirt which had the VM last */
	bool shut_down; /* the guest has just shut down because the cluster asked for that */
	/*
	 * The VM may still run, so the inventory is taken at its word. Otherwise it is checked for
	 * what QEMU has changed since, which needs images_scan() if inventory_needs_scan() says so.
	 */
	bool forecast;
};

/* Two images, either of which may have the newest data of a disk. */
struct inventory_doubt {
	const char *target;
	const char *lower, *upper; /* upper is based on lower, or neither is based on the other */
	const char *why; /* a clause to follow "LOWER is below UPPER, "; NULL for two branches */
};

/* Returns true if the VM may have got overlays that the inventory does not know. */
bool inventory_needs_scan(const struct inventory *inventory);
/*
 * Fills in the result of each want. Returns false, with *doubt filled in, if no start is safe. The
 * texts last as long as the inventory and the images.
 */
bool inventory_choose(const struct inventory *inventory, struct images *images,
		      struct inventory_circumstances how, struct inventory_want *wants,
		      struct inventory_doubt *doubt);

#endif
