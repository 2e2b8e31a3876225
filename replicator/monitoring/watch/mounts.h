/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The room in the file systems of this host's own system. */
#ifndef VMTWIN_MONITORING_WATCH_MOUNTS_H
#define VMTWIN_MONITORING_WATCH_MOUNTS_H

#include "monitoring/alarm/news.h"

void wa_measure_mounts(struct al_mount mount[AL_MOUNTS]);
/* The size of the largest kernel in that directory, with its initrd; 0: there is none. */
uint64_t wa_kernel_bytes(const char *dir);

#endif
