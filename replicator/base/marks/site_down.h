/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Shows other processes that `vmtwin shutdown --site` is running on this host. The command holds a
 * lock, so the mark disappears even if it is killed.
 */
#ifndef VMTWIN_BASE_REPORT_SITE_DOWN_H
#define VMTWIN_BASE_REPORT_SITE_DOWN_H

#include <stdbool.h>

/* Marks the site as shutting down, until this process ends. Errors are ignored. */
void vt_site_down_begin(void);
/* Returns true while `vmtwin shutdown --site` is running on this host. */
bool vt_site_goes_down(void);

#endif
