/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks the files of a backup, and makes them ready to be a VM's directory. */
#ifndef VMTWIN_COMMANDS_BACKUPS_RESTORE_PREPARE_H
#define VMTWIN_COMMANDS_BACKUPS_RESTORE_PREPARE_H

#include "base/conf/unitconf.h"

struct restore_files {
	const char *at;	       /* where they are now; nobody but root reaches that */
	const char *directory; /* where they will be */
	bool new_vm;	  /* they become a new VM, which must not write outside its directory */
	const char *copy; /* the name of a VM with an identity of its own, or NULL */
	/* For a restore in place: the UUID that the backup must have, whatever its name. May be
	 * NULL. */
	const char *uuid;
	unsigned qemu_major; /* of this host, as vm_disk_tune() takes it */
	char domain[128];    /* the name that is expected; afterwards the one that the VM has */
};

/*
 * Checks the files in files->at, adapts them to files->directory, and sets files->domain. Prints
 * what it leaves out. The result is durable. Returns 0, or a negative errno with `fail` set.
 */
int restore_prepare(struct restore_files *files, struct vt_fail *fail);

#endif
