/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Measures the free space in this host's /, /var and /boot. */
#ifndef VMTWIN_MONITORING_WATCH_MOUNTS_H
#define VMTWIN_MONITORING_WATCH_MOUNTS_H

#include "monitoring/alarm/host_report.h"

/*
 * Fills mount with the sizes of the file systems in alarm_mount_path. An entry is all zero if that
 * path is not a separate file system, is read-only, or cannot be measured.
 */
void watch_measure_mounts(struct alarm_mount mount[ALARM_MOUNTS]);
/* Returns the bytes of the largest kernel plus the largest initrd in dir, or 0 if it has none. */
uint64_t watch_kernel_bytes(const char *dir);

#endif
