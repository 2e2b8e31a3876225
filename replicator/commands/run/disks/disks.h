/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The shared parts of the commands that change a VM's disks or its definition. They run on the
 * unit's primary. Functions that return an exit code have printed the error.
 */
#ifndef VMTWIN_COMMANDS_RUN_DISKS_DISKS_H
#define VMTWIN_COMMANDS_RUN_DISKS_DISKS_H

#include "base/conf/quantity.h"
#include "vm/disks/layers.h"
#include "commands/job/copy_disk.h"
#include "commands/job/phase.h"

#define DISKS_EXIT_CODES                                                                    \
	"Exit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 4 no such unit, " \
	"64\nwrong usage.\n"

struct disks {
	struct job job;	      /* its subject is the unit */
	const char *argument; /* the disk that the command names, if it does */
	char size[VT_QUANTITY_TEXT];
	uint64_t size_mib;
	enum exit_code (*change)(struct disks *d);
	enum exit_code (*ask)(void *d); /* as in struct job_plan */
	bool dry_run;
	/* If the VM is off, `live` is not valid; nor are the others before definition_open(). */
	virDomainPtr dom;
	struct def_vm live, defined; /* as they were last read */
	int tending;		     /* the lock of vm/running/tending.h, if this is above 0 */
};

/* Runs the whole job, of which d->change has the steps. Returns the exit code. */
enum exit_code disks_run(const struct vt_call *call, enum vt_job_kind kind, struct disks *d);
/*
 * Parses a disk's size as it was typed, such as "1.5G", into d->size_mib and d->size. Returns
 * EX_DONE, or EX_BAD_USAGE after printing why.
 */
enum exit_code disks_read_size(struct disks *d, const char *text);
/* Reads d->live and d->defined from libvirt again. Returns an exit code. */
enum exit_code disks_refresh(struct disks *d);
/* Returns an iterator for vt_layers_next() over the images of def, d->live or d->defined. */
struct vt_walk disks_walk(const struct disks *d, const struct def_vm *def);
/*
 * Defines the domain in libvirt from d->defined, as the caller has changed it. Returns an exit
 * code.
 */
enum exit_code disks_define(struct disks *d);
/* Does the same from a text. */
enum exit_code disks_define_as(struct disks *d, const char *xml);
/* Returns true if a disk or drive of d->live or d->defined has this file, in any layer. */
bool disks_uses(const struct disks *d, const char *path);
/* Moves a file of the unit to the leftovers, and says so. Returns an exit code. */
enum exit_code disks_set_aside(const struct disks *d, const char *path);
/* Returns true if the file is among the unit's leftovers, which a restore does not bring back. */
bool disks_is_set_aside(const struct disks *d, const char *path);
/*
 * Moves such a file to `folder`, which is "" or a folder of the unit with a slash, and stores its
 * new path. Returns an exit code.
 */
enum exit_code disks_take_back(const struct disks *d, const char *kept, const char *folder,
			       char path[VT_PATH_MAX]);
/* Prints the error that def has no disk d->argument. Returns EX_FAILED. */
enum exit_code disks_refuse_unknown(const struct disks *d, const struct def_vm *def);
/* Prints the error "libvirt does not DOING", with libvirt's last error. Returns EX_FAILED. */
enum exit_code disks_fail(const struct disks *d, const char *doing);
/*
 * Stores in `path` an unused path in the unit's directory: `name`, or if that exists, `name` with
 * "-2", "-3" and so on before its extension. Creates no file. Returns an exit code.
 */
enum exit_code disks_new_path(const struct disks *d, const char *name, char path[VT_PATH_MAX]);

#endif
