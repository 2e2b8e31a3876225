/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The programs of this host that alerts are handed to, and what keeps them from sending. */
#ifndef VMTWIN_BASE_OS_SENDERS_H
#define VMTWIN_BASE_OS_SENDERS_H

#include "base/conf/alertconf.h"

#define VT_SENDMAIL "/usr/sbin/sendmail"

/* Its path; NULL: it is not installed. */
const char *vt_apprise(void);
/*
 * 0: nothing is known that keeps this host from sending there. Else negative errno, and fail says
 * why and what helps. Sends nothing. A mail server is asked about its routes, for which it may need
 * root's rights. One that asks the DNS may need more than the limit, but then it has a route.
 */
int vt_sender_check(enum vt_target_kind kind, const char *to, int limit_ms, struct vt_fail *fail);

#endif
