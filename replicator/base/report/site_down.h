/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `vmtwin shutdown --site` is under way on this host: it holds a lock, so a kill ends the news. */
#ifndef VMTWIN_BASE_REPORT_SITE_DOWN_H
#define VMTWIN_BASE_REPORT_SITE_DOWN_H

#include <stdbool.h>

/* Until this process ends. */
void vt_site_down_begin(void);
bool vt_site_goes_down(void);

#endif
