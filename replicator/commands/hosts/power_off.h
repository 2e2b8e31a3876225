/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Powers this host off within a bounded time, at the end of `vmtwin shutdown`. */
#ifndef VMTWIN_COMMANDS_HOSTS_POWER_OFF_H
#define VMTWIN_COMMANDS_HOSTS_POWER_OFF_H

#include "commands/hosts/ups.h"

/* Returns the most milliseconds that power_off_now() takes with this UPS. */
int power_off_max_ms(const struct ups *ups);
/*
 * Switches this host off, without waiting for its services: systemd waits for minutes if one hangs,
 * also with --force. Returns only if the kernel refuses, with a negative errno.
 */
int power_off_now(const struct ups *ups);

#endif
