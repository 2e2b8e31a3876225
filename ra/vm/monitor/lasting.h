/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef VMTWIN_RA_VM_MONITOR_LASTING_H
#define VMTWIN_RA_VM_MONITOR_LASTING_H

#include "ra/vm/vm.h"

/* What libvirt pauses a VM for takes less, mostly. */
#define VM_IN_JOB_MAX_MS (5 * 60 * 1000)

/*
 * To be told each time whether libvirt holds the VM paused (VM_IN_JOB). True: it has done so at
 * each call for longer than VM_IN_JOB_MAX_MS, so nobody can rely on its going on by itself.
 */
bool vm_in_job_long(const struct vm *vm, bool in_job);
/* The same for any state, whose name is that of a file: milliseconds since it was first told. */
uint64_t vm_lasted_ms(const struct vm *vm, const char *state, bool is);
/* Returns true if vm_lasted_ms() was told last that the state holds. */
bool vm_is_marked(const struct vm *vm, const char *state);

#endif
