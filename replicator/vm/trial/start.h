/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A trial start: libvirt starts a transient, paused copy of a VM, and ends it at once. */
#ifndef VMTWIN_VM_TRIAL_START_H
#define VMTWIN_VM_TRIAL_START_H

#include "base/conf/unitconf.h"
#include "vm/trial/record.h"

#define TRIAL_LIMIT_S 50

/* A host makes one trial at a time. The turn is a descriptor, to be closed; -1: it has not come
 * within the time. */
int trial_take_turn(int limit_ms);
/* With the turn. xml: a definition that root may act on. The unit need not exist yet. */
void trial_start(const struct vt_unitconf *unit, const char *xml, struct trial_result *out);
/* With the turn. Ends the QEMU of a trial during which libvirt's daemon was restarted. */
void trial_tidy(const char *unit);

#endif
