/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Turns a definition into the one with which the VM starts: with the images of the inventory. */
#ifndef VMTWIN_VM_INVENTORY_NEXT_START_H
#define VMTWIN_VM_INVENTORY_NEXT_START_H

#include "vm/inventory/records.h"

enum records_occasion {
	RECORDS_START,		/* the VM is off, however it has ended */
	RECORDS_SHUT_DOWN,	/* its guest has just shut down, as the cluster asked it to */
	RECORDS_TAKEOVER_AHEAD, /* it may still run, and its host is to fail */
	RECORDS_RESTART_AHEAD,	/* it may still run, and is to shut down */
};

/*
 * Returns xml with the images on which the VM starts, which the caller frees; r->wants has them
 * too. A text that is no domain's is returned as it is, for libvirt to refuse.
 *
 * Returns NULL with the reason in fail if the VM must not be started: -EUCLEAN if two images may be
 * the right one, which r->unclear names; -EINVAL if the definition has no disk; or the error of a
 * file.
 */
char *records_choose(struct records *r, const char *xml, enum records_occasion occasion,
		     struct vt_fail *fail);
/* Makes a <disk> of def use this image, and keeps all that belongs to the source that it had. */
void records_enter_image(const struct records *r, const struct def_disk *disk, const char *image,
			 const char *format);
/*
 * Returns xml with each volume of the unit as a file, for programs that have no libvirt. The caller
 * frees it.
 */
char *records_as_files(const struct records *r, const char *xml);
/*
 * Returns the definition with which the VM would start from these records on any host, with volumes
 * as files. The caller frees it. Returns NULL with the reason in fail if no VM would be started;
 * the code is -EPERM if others than root could have written the definition.
 */
char *records_next_definition(struct records *r, struct vt_fail *fail);

#endif
