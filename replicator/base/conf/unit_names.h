/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM may have any name. That of its unit becomes part of paths and of the cluster's ids. */
#ifndef VMTWIN_BASE_CONF_UNIT_NAMES_H
#define VMTWIN_BASE_CONF_UNIT_NAMES_H

#include "base/conf/unitconf.h"

struct vt_unit_name {
	char text[VT_UNIT_NAME_MAX + 1];
};

/* Fence devices have names like this. */
bool vt_unit_name_is_reserved(const char *name);
/* One of the unit's further resources in the cluster may have this id. */
bool vt_unit_has_resource(const char *unit, const char *id);
bool vt_unit_names_clash(const char *a, const char *b);

/* Of the units in dir, the one that has this VM. "": none has. */
struct vt_unit_name vt_unit_of_vm(const char *dir, const char *vm);
/*
 * That unit, or else a name for a new one: the VM's in small letters, as console/actions.js
 * suggests it, and with a number if it clashes with a unit in dir or is_taken, which may be NULL.
 */
struct vt_unit_name vt_unit_name_for(const char *dir, const char *vm,
				     bool (*is_taken)(void *ctx, const char *name), void *ctx);
/* Replaces a list of units and VMs, as people type it, by the names of those units in dir: sorted,
 * with blanks between them. A VM's name may contain blanks. Unknown names are left out. */
void vt_units_named(const char *dir, char *list, size_t cap);

#endif
