/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A trial start: libvirt starts a transient, paused copy of a VM, and ends it at once. */
#ifndef VMTWIN_VM_TRIAL_START_H
#define VMTWIN_VM_TRIAL_START_H

#include "base/conf/unitconf.h"
#include "vm/trial/record.h"

#define TRIAL_LIMIT_S 50

/*
 * Takes the lock that allows one trial at a time on a host (the turn), waiting up to limit_ms.
 * Returns a descriptor, which the caller closes to release it, or -1 on a timeout or error.
 */
int trial_lock(int limit_ms);
/*
 * Runs a trial start of the definition xml, for up to TRIAL_LIMIT_S, and puts the result in *out.
 * The caller holds the turn. xml must be a definition that root may act on. The unit need not exist
 * yet.
 */
void trial_start(const struct vt_unitconf *unit, const char *xml, struct trial_result *out);
/*
 * Kills the QEMU left by a trial during which libvirt's daemon was restarted. The caller holds the
 * turn.
 */
void trial_clean_up(const char *unit);

#endif
