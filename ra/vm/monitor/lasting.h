/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Measures how long a state of the VM has lasted, across monitors, by files in VT_RUN_DIR. */
#ifndef VMTWIN_RA_VM_MONITOR_LASTING_H
#define VMTWIN_RA_VM_MONITOR_LASTING_H

#include "ra/vm/vm.h"

/* Most jobs for which libvirt pauses a VM take less time than this. */
#define VM_IN_JOB_MAX_MS (5 * 60 * 1000)

/*
 * Records whether libvirt holds the VM paused (VM_IN_JOB); call it at each poll. Returns true if
 * in_job has been true at every call for longer than VM_IN_JOB_MAX_MS, so that the VM cannot be
 * expected to resume by itself.
 */
bool vm_track_job_overdue(const struct vm *vm, bool in_job);
/*
 * Records whether the named state holds now. Returns the milliseconds for which `is` has been true
 * at every call, or 0 if it is false. The first 8 bytes of state become part of a file's name.
 */
uint64_t vm_track_duration_ms(const struct vm *vm, const char *state, bool is);
/* Returns true if the last call of vm_track_duration_ms() recorded that the state holds. */
bool vm_is_marked(const struct vm *vm, const char *state);

#endif
