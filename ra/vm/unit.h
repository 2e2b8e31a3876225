/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the VM's agent takes from the unit's file. People edit that file while the VM runs, and no
 * typing error may keep the VM from being looked at, stopped, or started on the other host: so an
 * error in it is passed over as far as the rest can be understood, and what a VM was started with
 * is kept on its host, in /run/vmtwin/UNIT.vm.
 */
#ifndef VMTWIN_RA_VM_UNIT_H
#define VMTWIN_RA_VM_UNIT_H

#include "ra/ocf/ocf.h"

struct vm_unit {
	char domain[128];
	char directory[VT_PATH_MAX];
	char store[VT_PATH_MAX]; /* "": not known, or none */
	char fault[512];	 /* of the file, with its line; "": none */
};

/*
 * The unit's file. OCF_SUCCESS also if it has a fault but names a directory; else the code of
 * ocf_load_unit(), with fail.
 */
enum ocf_code vm_unit_read(const char *unit, struct vm_unit *out, struct vt_fail *fail);
/* The same from its text, as far as it can be understood: lines that are none are passed over, and
 * of a key that is there twice the first one counts. "": not there. */
void vm_unit_understand(const char *text, struct vm_unit *out);

/* What is kept since this host started. False: nothing. */
bool vm_unit_recall(const char *unit, struct vm_unit *out);
/* Keeps it. 0 or negative errno. */
int vm_unit_keep(const char *unit, const struct vm_unit *u);

#endif
