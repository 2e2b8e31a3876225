/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef VMTWIN_JOBS_POWER_OFF_H
#define VMTWIN_JOBS_POWER_OFF_H

#define POWER_OFF_MS 10000

/*
 * Switches this host off within that time, without waiting for its services: systemd waits for
 * minutes if one hangs, also with --force. Returns only if the kernel refuses, with negative errno.
 */
int power_off_now(void);

#endif
