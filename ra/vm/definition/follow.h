/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Keeps the unit's copy of the domain up to date with libvirt on the host that runs the VM: its
 * definition and inventory (ra/vm/definition/definition.h), its snapshots and checkpoints
 * (ra/vm/history/history.h), the state of its TPM and its NVRAM (ra/vm/storage/states.h). The
 * caller talks to libvirt, and a child process writes the files, because that may hang.
 */
#ifndef VMTWIN_RA_VM_DEFINITION_FOLLOW_H
#define VMTWIN_RA_VM_DEFINITION_FOLLOW_H

#include "ra/vm/vm.h"

/* A message for Pacemaker's log from the child that writes the files. */
struct vm_report {
	const char *level; /* NULL: nothing */
	char text[800];
};
/* Stores a message and its log level in r, replacing the previous one. */
void vm_report(struct vm_report *r, const char *level, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

/*
 * Saves the files that are missing, damaged or out of date, each atomically and durably, and starts
 * the saver process if there is none. It sets vm->followed, vm->unmirrored and vm->states. Changes
 * and failures go to Pacemaker's log, and do not fail the action. It takes at most limit_ms if the
 * file system hangs.
 */
void vm_follow(struct vm *vm, virDomainPtr dom, int limit_ms);
/*
 * Sends text with its terminating NUL over the socket fd, to the child that writes the files.
 * Returns false if that fails or text is NULL.
 */
bool vm_send_text(int fd, const char *text);

#endif
