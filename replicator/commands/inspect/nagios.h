/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vmtwin status --nagios: one line and an exit code, by the rules for monitoring plug-ins. */
#ifndef VMTWIN_COMMANDS_INSPECT_NAGIOS_H
#define VMTWIN_COMMANDS_INSPECT_NAGIOS_H

#include "base/command.h"

enum nagios_state { NAGIOS_OK, NAGIOS_WARNING, NAGIOS_CRITICAL, NAGIOS_UNKNOWN };

/*
 * Prints the plug-in's line for `unit`, or for all units if it is "". It needs no privileges.
 * Returns the exit code, one of NAGIOS_*.
 */
enum exit_code nagios_check(const char *unit);
/*
 * Prints the plug-in's line for a usage error, whose details the caller has printed on standard
 * error. Returns NAGIOS_UNKNOWN.
 */
enum exit_code nagios_bad_usage(void);

#endif
