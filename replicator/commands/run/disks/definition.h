/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A job changes a VM's definition in libvirt, as a person would, whether the VM runs or is off.
 * These steps go before and after that. They return an exit code, and have printed the error.
 */
#ifndef VMTWIN_COMMANDS_RUN_DISKS_DEFINITION_H
#define VMTWIN_COMMANDS_RUN_DISKS_DEFINITION_H

#include "commands/run/disks/disks.h"
#include "vm/inventory/records.h"

/*
 * Sets d->dom and d->defined also if the VM is off: libvirt then gets the unit's definition, and a
 * start that begins meanwhile waits a moment.
 */
enum exit_code definition_open(struct disks *d);
/* Saves libvirt's definition in the unit, so that a takeover has the change. */
enum exit_code definition_save(struct disks *d);
/* Returns libvirt's flags for a change that the guest gets at once if it runs. */
unsigned definition_now_and_later(const struct disks *d);

/* ---- their parts, which print no error ---- */

/* Returns the unit's records, locked, or NULL with the reason in fail. */
struct records *definition_lock(const struct job *job, struct vt_fail *fail);
/* Keeps an edit in libvirt that does not count, and says so. Returns 0, or a negative errno. */
int definition_keep_aside(const struct job *job, const struct records *r, const char *libvirts);
/* Gives libvirt the definition of a VM that is off. Returns 0, or a negative errno with fail. */
int definition_give_to_libvirt(const struct job *job, struct vt_fail *fail);

#endif
