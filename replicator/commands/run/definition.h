/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A job changes a VM's definition in libvirt, as a person would, whether the VM runs or is off.
 * These steps go before and after that. They return an exit code, and have printed the error.
 */
#ifndef VMTWIN_COMMANDS_RUN_DEFINITION_H
#define VMTWIN_COMMANDS_RUN_DEFINITION_H

#include "commands/run/disks.h"

/*
 * Sets d->dom and d->defined also if the VM is off: libvirt then gets the unit's definition, and a
 * start that begins meanwhile waits a moment.
 */
enum exit_code definition_open(struct disks *d);
/* Is that part of it. It prints no error, but returns 0, or a negative errno with fail. */
int definition_give_to_libvirt(const struct job *job, struct vt_fail *fail);
/* Saves libvirt's definition in the unit, so that a takeover has the change. */
enum exit_code definition_save(struct disks *d);
/* Returns libvirt's flags for a change that the guest gets at once if it runs. */
unsigned definition_now_and_later(const struct disks *d);

#endif
