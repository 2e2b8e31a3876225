/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Keeps a clone from claiming what its original has on the same host. Pure. */
#ifndef VMTWIN_COMMANDS_BIRTH_APART_H
#define VMTWIN_COMMANDS_BIRTH_APART_H

#include "vm/definition/definition.h"

/*
 * Changes the XML of def for the clone `name`. Logs and sockets that QEMU makes outside of
 * `directory` get that name in front of their own. libvirt chooses the screen's ports, the vsock
 * address, and the names and switch ports of the network interfaces.
 */
void birth_set_apart(const struct def_vm *def, const char *directory, const char *name);

#endif
