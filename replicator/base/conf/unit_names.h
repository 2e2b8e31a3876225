/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Maps the names of VMs to the names of units. A VM may have any name, but its unit's name becomes
 * part of paths and of the cluster's ids.
 */
#ifndef VMTWIN_BASE_CONF_UNIT_NAMES_H
#define VMTWIN_BASE_CONF_UNIT_NAMES_H

#include "base/conf/unitconf.h"

struct vt_unit_name {
	char text[VT_UNIT_NAME_MAX + 1];
};

/* Returns true if the name is reserved for fence devices: "twin", "power-..." or "power2-...". */
bool vt_unit_name_is_reserved(const char *name);
/* Returns true if id is one that the unit's other cluster resources may have, as UNIT-mirror. */
bool vt_unit_has_resource(const char *unit, const char *id);
/* Returns true if the two unit names are equal, or one could be the id of the other's resource. */
bool vt_unit_names_clash(const char *a, const char *b);

/* Returns the name of the unit in dir that has this VM. Its text is "" if there is none. */
struct vt_unit_name vt_unit_of_vm(const char *dir, const char *vm);
/*
 * Returns the name of the unit in dir that has this VM, or else a name for a new unit. That is the
 * VM's name in lower case, as console/actions.js suggests it. It gets a number if it clashes with a
 * unit in dir or if is_taken, which may be NULL, returns true for it.
 */
struct vt_unit_name vt_unit_name_for(const char *dir, const char *vm,
				     bool (*is_taken)(void *ctx, const char *name), void *ctx);
/* Replaces a list of units and VMs, as people type it, by the names of those units in dir: sorted,
 * with blanks between them. A VM's name may contain blanks. Unknown names are left out. */
void vt_units_named(const char *dir, char *list, size_t cap);

#endif
