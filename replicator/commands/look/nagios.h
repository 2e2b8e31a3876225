/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vmtwin status --nagios: one line and an exit code, by the rules for monitoring plug-ins. */
#ifndef VMTWIN_COMMANDS_LOOK_NAGIOS_H
#define VMTWIN_COMMANDS_LOOK_NAGIOS_H

enum { NAGIOS_OK, NAGIOS_WARNING, NAGIOS_CRITICAL, NAGIOS_UNKNOWN };

/* Of one unit, or ("") of all. It needs no privileges. */
int nagios_check(const char *unit);
/* For an error that has been told on standard error. */
int nagios_bad_usage(void);

#endif
