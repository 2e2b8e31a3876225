/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What makes a paused VM a danger or a hindrance to its successor on the other host. */
#ifndef VMTWIN_VM_DOMAIN_PAUSE_H
#define VMTWIN_VM_DOMAIN_PAUSE_H

/* status: as vm_status_read() gives it, or NULL. directory: the unit's. "it uses ..."; NULL:
 * nothing. */
const char *vm_pause_obstacle(const char *status, const char *directory);

#endif
