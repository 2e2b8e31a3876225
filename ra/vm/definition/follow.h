/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the unit keeps of the domain follows what libvirt knows on the host that runs the VM: its
 * definition (ra/vm/definition/definition.h), its snapshots and checkpoints
 * (ra/vm/history/history.h), the state of its TPM and its NVRAM (ra/vm/storage/states.h).
 */
#ifndef VMTWIN_RA_VM_DEFINITION_FOLLOW_H
#define VMTWIN_RA_VM_DEFINITION_FOLLOW_H

#include "ra/vm/vm.h"

/* What the files' side has to say in Pacemaker's log. */
struct vm_report {
	const char *level; /* NULL: nothing */
	char text[800];
};
void vm_report(struct vm_report *r, const char *level, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

/*
 * Saves what is missing, damaged or has changed: each file complete or not at all, and durable.
 * Reports what it did or could not do in Pacemaker's log; it changes nothing for the caller and
 * takes limit_ms at the most if the file system hangs.
 */
void vm_follow(struct vm *vm, virDomainPtr dom, int limit_ms);
/* To the files' side, with the text's end. */
bool vm_send_text(int fd, const char *text);

#endif
