/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The VM agent's tolerant reader of the unit's file. People edit that file while the VM runs, and
 * no typing error may keep the VM from being monitored, stopped, or started on the other host. So
 * errors are ignored as far as the rest can be understood, and the values with which a VM was
 * started are kept on its host, in /run/vmtwin/UNIT.vm.
 */
#ifndef VMTWIN_RA_VM_UNIT_H
#define VMTWIN_RA_VM_UNIT_H

#include "ra/ocf/ocf.h"

struct vm_unit {
	char domain[128];
	char directory[VT_PATH_MAX];
	char store[VT_PATH_MAX]; /* "": not known, or none */
	char fault[512];	 /* the file's error, with its line; "" if it has none */
};

/*
 * Reads the unit's file into out. Returns OCF_SUCCESS, also if the file has an error but names a
 * directory. Else it returns the code of ocf_load_unit(), with fail filled.
 */
enum ocf_code vm_unit_read(const char *unit, struct vm_unit *out, struct vt_fail *fail);
/*
 * Extracts the domain and the directory from the text of a unit's file. Invalid lines are ignored,
 * and the first of duplicate keys counts. A value that is not found is "".
 */
void vm_unit_understand(const char *text, struct vm_unit *out);

/*
 * Reads what vm_unit_keep() has stored since this host booted. Returns false if there is nothing.
 */
bool vm_unit_recall(const char *unit, struct vm_unit *out);
/*
 * Stores u's domain, directory and fault until this host reboots. Returns 0, or a negative errno.
 */
int vm_unit_keep(const char *unit, const struct vm_unit *u);

#endif
