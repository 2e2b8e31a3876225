/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state that a unit's guard (vmtwin-vmguard) shares with the other programs of its host.
 * Nothing here blocks. run_dir is VT_RUN_DIR, except in tests.
 */
#ifndef VMTWIN_BASE_REPORT_VMGUARD_H
#define VMTWIN_BASE_REPORT_VMGUARD_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

/* Maps the moment at which the host's newest proof of quorum was sent, or 0 if there was none. The
 * master writes it, and the guards read it. Returns NULL and sets errno on failure. */
_Atomic uint64_t *vt_proof_map(const char *run_dir);

/* Opens the file by whose lock the guard shows that it has paused the guest. Returns a descriptor
 * or a negative errno. */
int vt_vmguard_open(const char *run_dir, const char *unit);
/* Takes the lock on the file from vt_vmguard_open() if holds is true, and else releases it. */
void vt_vmguard_show_hold(int fd, bool holds);
/* Returns true if the unit's guard has paused the guest. */
bool vt_vmguard_holds(const char *run_dir, const char *unit);

#endif
