/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The states that an operator is shown. Their names are released: they are never changed. */
#ifndef VMTWIN_BASE_REPORT_STATES_H
#define VMTWIN_BASE_REPORT_STATES_H

#include <stdbool.h>

/* The first three colours are ordered from best to worst. */
enum vt_colour { VT_GREEN, VT_ORANGE, VT_RED, VT_UNKNOWN };

enum vt_mirror_state {
	VT_MIRROR_UNREPORTED,
	VT_MIRROR_UNKNOWN, /* that host is not heard, or uses a word of a later release */
	VT_MIRROR_STOP,
	VT_MIRROR_WAIT,
	VT_MIRROR_PRIM,
	VT_MIRROR_SECOND,
	VT_MIRROR_ALONE,
};

enum vt_vm_state {
	VT_VM_UNASKED,
	VT_VM_UNKNOWN,
	VT_VM_RUNNING,
	VT_VM_STARTING,
	VT_VM_STOPPING,
	VT_VM_PAUSED,
	VT_VM_OFF,
};

/* Each list ends with NULL. */
extern const char *const vt_colour_names[], *const vt_mirror_names[], *const vt_vm_names[];

/*
 * Returns the index of word in the NULL-terminated list names, or unknown if it is not there. Here
 * and below, a NULL word counts as "".
 */
unsigned vt_name_index(const char *const *names, const char *word, unsigned unknown);
/* Returns the colour with this name, or VT_UNKNOWN. */
enum vt_colour vt_colour_of(const char *word);
/* Returns the state with this name: VT_MIRROR_UNREPORTED for "", VT_MIRROR_UNKNOWN if none has it.
 */
enum vt_mirror_state vt_mirror_of(const char *word);
/* Returns true for VT_MIRROR_PRIM and VT_MIRROR_ALONE. */
bool vt_mirror_is_primary(enum vt_mirror_state state);

#endif
