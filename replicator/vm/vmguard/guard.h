/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The guard's loop: it follows the worker's permits and the master's proofs, and signals QEMU. */
#ifndef VMTWIN_VM_VMGUARD_GUARD_H
#define VMTWIN_VM_VMGUARD_GUARD_H

#include "base/log.h"

struct guard_config {
	int worker_fd; /* a SOCK_SEQPACKET socket */
	const char *run_dir, *unit, *domain, *directory;
};

/* Guards the domain until the worker has hung up and its guest has ended. Returns 0, or a negative
 * errno if it cannot begin. */
int guard_guest(const struct guard_config *config);

#endif
