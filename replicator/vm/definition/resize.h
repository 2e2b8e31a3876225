/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Gives a definition another size. A maximum above the present size is somebody's room for a live
 * change, and stays. Pure.
 */
#ifndef VMTWIN_VM_DEFINITION_RESIZE_H
#define VMTWIN_VM_DEFINITION_RESIZE_H

#include "vm/definition/definition.h"

/* Returns false, and changes nothing, if NUMA cells or memory modules say how large the VM is. */
bool vm_resize_memory(const struct def_vm *def, uint64_t kib);
/* Returns false, and changes nothing, if NUMA cells list the processors. */
bool vm_resize_processors(const struct def_vm *def, unsigned count);

#endif
