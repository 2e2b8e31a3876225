/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A watchdog device (Linux watchdog API: hardware, or the kernel's softdog): once open, it resets
 * the machine unless it is fed in time, whatever has become of its owner.
 */
#ifndef VMTWIN_PROTOCOL_SYSTEM_WATCHDOG_H
#define VMTWIN_PROTOCOL_SYSTEM_WATCHDOG_H

#include <stdbool.h>
#include <stdint.h>

#include "base/log.h"

/*
 * Opens the watchdog device at `path` and starts it, with timeout_ms rounded down to whole seconds.
 * Returns its descriptor, or a negative errno with a message in `fail`: -EBUSY if another program
 * has it open, and -ERANGE if it supports only longer timeouts, in which case it is disarmed.
 */
int vt_watchdog_open(const char *path, uint32_t timeout_ms, struct vt_fail *fail);
/* Restarts the watchdog's timeout. Returns false if the device refuses that. */
bool vt_watchdog_feed(int fd);
/*
 * Closes the watchdog. If `disarm` is true, it is stopped first, provided that the device allows
 * that. Otherwise it resets the machine when its timeout expires.
 */
void vt_watchdog_close(int fd, bool disarm);

#endif
