/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the commands share that change a VM's disks. They run where the VM does, and its agent saves
 * what they change in the definition. */
#ifndef VMTWIN_COMMANDS_RUN_DISKS_H
#define VMTWIN_COMMANDS_RUN_DISKS_H

#include "base/conf/quantity.h"
#include "vm/domain/layers.h"
#include "commands/job/copy_disk.h"

#define DISKS_EXIT_CODES                                                                    \
	"Exit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 4 no such unit, " \
	"64\nwrong usage.\n"

struct disks {
	struct job job; /* its subject is the unit */
	/* The command's words beside the unit, which the other host gets too. NULL or "": none. */
	const char *option, *argument;
	char size[VT_QUANTITY_TEXT];
	uint64_t size_mib;
	bool also_when_off; /* then dom is NULL, and live and defined are not valid */
	struct vt_unitconf conf;
	virConnectPtr conn;
	virDomainPtr dom;
	struct def_vm live, defined; /* as they were last read */
};

/* The whole command: `vmtwin NAME UNIT ARGUMENT`. d has the argument. */
int disks_run(const struct vt_call *call, struct disks d, int (*change)(struct disks *d));
/* Takes a disk's size as it was typed. Returns EX_DONE, or EX_BAD_USAGE after saying why. */
int disks_read_size(struct disks *d, const char *text);
/* Reads the VM's definitions again. */
int disks_look(struct disks *d);
/* Begins a walk over the images of one of these definitions. */
struct vt_walk disks_walk(const struct disks *d, const struct def_vm *def);
/* Gives libvirt the XML of d->defined, which the caller has changed. */
int disks_define(struct disks *d);
/* Says what was being done, and libvirt's last error. */
int disks_fail(const struct disks *d, const char *doing);
/* A path in the unit's directory that no file has, as near to this name as possible. */
int disks_new_path(const struct disks *d, const char *name, char path[VT_PATH_MAX]);

#endif
