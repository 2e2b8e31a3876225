/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Has virt-install print a new VM's definitions, instead of starting it. It then still makes the
 * disks, and fetches or builds the files of the first boot. The functions return an exit code, and
 * have printed the error.
 */
#ifndef VMTWIN_COMMANDS_BIRTH_VIRT_INSTALL_H
#define VMTWIN_COMMANDS_BIRTH_VIRT_INSTALL_H

#include "commands/job/job.h"

#define VIRT_INSTALL_SCRATCH "/var/lib/libvirt/boot" /* where it puts those files */

struct virt_install {
	char *final; /* the definition */
	char *first; /* the one for the first boot; NULL if that is the same */
	GHashTable
	    *files; /* by their names: descriptors of what it has made in its scratch folder */
};

/* Returns the first of the options that does not fit `vmtwin new`, with the reason, or NULL. */
const char *virt_install_refuses(const char *const *options, const char **why);
/*
 * Runs it for the VM job->unit. `typed` has a line with its working directory, and one for each
 * option. A dry run makes no disks, and keeps no files. Free *v also after a failure.
 */
enum exit_code virt_install_run(struct job *job, const char *typed, bool dry_run,
				struct virt_install *v);
/* Copies the file `name`, which virt-install has made and deleted again, into `folder`. */
enum exit_code virt_install_save(struct job *job, const struct virt_install *v, const char *name,
				 const char *folder);
void virt_install_free(struct virt_install *v);

#endif
