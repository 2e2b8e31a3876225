/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parts of the reader of definition.h that collect a domain's needs. Private to this folder. */
#ifndef VMTWIN_VM_DEFINITION_DEFINITION_PARTS_H
#define VMTWIN_VM_DEFINITION_DEFINITION_PARTS_H

#include "base/conf/unitconf.h"
#include "vm/definition/definition.h"

/* definition_needs.c */
/* Collects all needs but the doubts of kinds.h. */
void def_take_needs(struct def_vm *def);
/*
 * Appends a need and returns it. Returns NULL, and adds nothing, if the name is "" or memory runs
 * out.
 */
struct def_need *def_need_add(struct def_vm *def, enum def_need_kind kind, const char *name);
/* Appends the directory in which QEMU is to create that file or socket. */
void def_directory_add(struct def_vm *def, const char *path);
/* Appends a DEF_DOUBT. The reason is a literal that can follow "which". */
void def_doubt_add(struct def_vm *def, const char *name, const char *reason);

/* Appends to def the needs of one child of <devices> (definition_devices.c). */
void def_take_device(struct def_vm *def, const xmlNode *device);

/* Appends to def the needs of an <interface> (definition_network.c, like all below). */
void def_take_interface(struct def_vm *def, const xmlNode *interface);
/* Appends to def the ports, addresses, networks and directories that a <graphics> needs. */
void def_take_graphics(struct def_vm *def, const xmlNode *graphics);
/*
 * Appends the needs of a serial line, or of any element with a character device's type and sources.
 */
void def_take_line(struct def_vm *def, const xmlNode *line);
/* Appends the needs of the <source> of any layer of a disk: servers, modules and files. */
void def_take_disk_source(struct def_vm *def, const xmlNode *source);
/* Returns the servers that such a <source> names, as in a DEF_SERVER. source may be NULL. */
const char *def_servers_of(struct def_vm *def, const xmlNode *source);

#endif
