/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Makes the inventory follow the VM, whoever has changed its disks. Pure. */
#ifndef VMTWIN_VM_INVENTORY_FOLLOW_H
#define VMTWIN_VM_INVENTORY_FOLLOW_H

#include "vm/inventory/inventory.h"

/* What is seen of a VM at one moment. */
struct inventory_sighting {
	const char *host;
	/*
	 * The disks that QEMU has, or is about to get, each with its target, job and layers. They
	 * are from inventory_new_disk(), and become the inventory's.
	 */
	struct inventory_disk *disks;
	const struct inventory_want *wants; /* of the definition */
	const GPtrArray *backup_files;	    /* that a backup job writes to; may be NULL */
	bool job_runs;			    /* a block job that may write to any lower layer */
	bool live;			    /* QEMU itself reports this */
	/* The VM is off. The disks are then those that inventory_choose() has found. */
	bool ended;
};

/*
 * Records the sighting. If images_scan() has run, it must have done so before the sighting: an
 * overlay that existed before, and is not in use afterwards, has no data that the VM still needs.
 */
void inventory_follow(struct inventory *inventory, struct images *images,
		      const struct inventory_sighting *seen);

#endif
