/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Gives a new VM disks of its own. Each becomes a single image, whatever it was based on, and the
 * originals are only read. The functions return an exit code, and have printed the error.
 */
#ifndef VMTWIN_COMMANDS_BIRTH_DISKS_H
#define VMTWIN_COMMANDS_BIRTH_DISKS_H

#include "commands/protect/birth.h"

struct birth_disks {
	struct birth *birth;
	struct def_vm *def;    /* its XML gets the new images, but its values stay the old ones */
	struct vt_disks where; /* of the originals */
	const char *at;	       /* where the images are made */
	const char *directory; /* where the XML says that they are */
	/* Images that were made for this VM, and may be renamed. The list ends with NULL. */
	const char *const *spare;
};

/* Checks that both hosts have room, and copies all disks that the guest alone writes to. */
enum exit_code birth_copy_disks(const struct birth_disks *d);
/* Copies any other file with its holes, and makes the folders above `to`. */
enum exit_code birth_copy_file(struct job *job, const char *from, const char *to);

#endif
