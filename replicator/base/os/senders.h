/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the programs that deliver this host's alerts, and checks that they can send. */
#ifndef VMTWIN_BASE_OS_SENDERS_H
#define VMTWIN_BASE_OS_SENDERS_H

#include "base/conf/alertconf.h"

#define VT_SENDMAIL "/usr/sbin/sendmail"

/* Returns the path of the program apprise, as a static string, or NULL if it is not installed. */
const char *vt_apprise(void);
/*
 * Checks whether this host can send alerts of this kind to the recipient `to`, without sending any.
 * Returns 0 if no obstacle is known, or a negative errno with the reason and the remedy in fail.
 *
 * The mail server is queried for its routes, which may need root. A server that queries the DNS may
 * take longer than limit_ms, but then it has a route.
 */
int vt_sender_check(enum vt_target_kind kind, const char *to, int limit_ms, struct vt_fail *fail);

#endif
