/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The parts of `vmtwin screen`. Each connection of a viewer gets a tunnel of its own to the host
 * that has the VM at that moment. Functions that return an int fail with a negative errno and fill
 * in fail.
 */
#ifndef VMTWIN_COMMANDS_SCREEN_SCREEN_H
#define VMTWIN_COMMANDS_SCREEN_SCREEN_H

#include "commands/job/job.h"
#include "commands/job/way.h"

enum screen_kind { SCREEN_GRAPHICS, SCREEN_SERIAL };
extern const char *const screen_kind_names[2];

#define SCREEN_DETAIL 64

/*
 * Checks that the VM runs on this host and has that kind of screen. `detail` gets "vnc" or "spice",
 * or for a serial console the VM's UUID. Returns 0.
 */
int screen_describe(const struct vt_unitconf *unit, enum screen_kind kind,
		    char detail[SCREEN_DETAIL], struct vt_fail *fail);
/* Returns a connection to QEMU's screen; or, for `virsh console`, one to libvirt. */
int screen_connect(const struct vt_unitconf *unit, enum screen_kind kind, struct vt_fail *fail);

#endif
