/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The inventory as a text (docs/internals/DISK-FORMAT.md). Paths in the unit's directory are stored
 * relative to it, so that the text stays right in a copy of that directory.
 */
#ifndef VMTWIN_VM_INVENTORY_JSON_H
#define VMTWIN_VM_INVENTORY_JSON_H

#include "vm/inventory/inventory.h"

/* Returns the text, which the caller frees. */
char *inventory_to_json(const struct inventory *inventory, const char *directory);
/* Accepts any text. Returns NULL if it is damaged, or has another format. */
struct inventory *inventory_from_json(const char *text, const char *directory);

#endif
