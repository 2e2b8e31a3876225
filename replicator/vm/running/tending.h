/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The agent prepares a VM's files and definition for a start. While the cluster does not run the
 * VM, vmtwin-ready tends them. The lock VT_RUN_DIR/UNIT.tending keeps the two apart.
 */
#ifndef VMTWIN_VM_RUNNING_TENDING_H
#define VMTWIN_VM_RUNNING_TENDING_H

/*
 * Waits up to limit_ms for the unit's lock. Returns a descriptor that holds it until it is closed,
 * or a negative errno.
 */
int vm_tending_lock(const char *unit, int limit_ms);

#endif
