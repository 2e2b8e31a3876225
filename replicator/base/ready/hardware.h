/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What status shows of a VM's virtual hardware, and what will differ at its next start. Readiness
 * finds it out (vm/disks/hardware.h). It is only shown: no decision depends on it.
 */
#ifndef VMTWIN_BASE_READY_HARDWARE_H
#define VMTWIN_BASE_READY_HARDWARE_H

#include <stdint.h>

#include "base/data/kv.h"

#define VT_HARDWARE_DISKS 24
#define VT_HARDWARE_DRIVES 4
#define VT_HARDWARE_NAME 16

/* What the next start does with a disk or a drive. */
enum vt_device_change { VT_DEVICE_STAYS, VT_DEVICE_COMES, VT_DEVICE_GOES };

/* A quantity that a running VM can raise up to `max`. */
struct vt_amount {
	uint64_t now, max;
	uint64_t next; /* after a restart; it is `now` if nothing waits */
};

struct vt_hardware_disk {
	char name[VT_HARDWARE_NAME]; /* "vda" */
	enum vt_device_change change;
	uint64_t size_bytes; /* as the guest sees it; 0: not known */
	uint64_t used_bytes; /* by all of its images in the unit, on one host */
};

struct vt_hardware_drive {
	char name[VT_HARDWARE_NAME];
	enum vt_device_change change;
	char medium[256]; /* its path; "": the drive is empty */
};

/* It is all zeros while nothing is known. */
struct vt_hardware {
	bool known;
	bool live;	    /* it describes a VM that runs on the host that reports it */
	bool other_changes; /* the next start adds or removes other devices */
	struct vt_amount memory_mib, processors;
	unsigned disks, drives;
	unsigned unlisted; /* further disks and drives, for which there was no room */
	struct vt_hardware_disk disk[VT_HARDWARE_DISKS];
	struct vt_hardware_drive drive[VT_HARDWARE_DRIVES];
};

/*
 * Adds *h, if it is known, to kv as the keys that begin with "hw" (docs/internals/CONTROL.md). It
 * lets kv grow to max_bytes at most, and counts the devices that do not fit as unlisted.
 */
void vt_hardware_put(const struct vt_hardware *h, size_t max_bytes, struct vt_kv *kv);
/* Fills in *h from the keys PREFIXhw and so on, which may have any values. */
void vt_hardware_take(struct vt_hardware *h, const struct vt_kv *kv, const char *prefix);
/* Returns true if a and b are reported alike. */
bool vt_hardware_same(const struct vt_hardware *a, const struct vt_hardware *b);

#endif
