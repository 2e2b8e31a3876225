/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The thresholds at which a host's disk counts as faulty. docs/reference/ALARMS.md states them. */
#ifndef VMTWIN_BASE_REPORT_DISK_H
#define VMTWIN_BASE_REPORT_DISK_H

#define VT_DISK_STALL_S 5      /* a silence of that length is shown */
#define VT_DISK_MEMORY_S 86400 /* after so long without a bad sector, their count is reset */
#define VT_DISK_SLOW_US 100000 /* for a request; a healthy hard disk needs a tenth */
#define VT_DISK_FAILING 100    /* with so many bad sectors, the VMs leave it */

/*
 * The warning about ZFS. Before 2.2, ZFS refuses every flag of renameat2. Also, SEEK_DATA on a file
 * with recent writes locks the file until the pool's next commit (dmu_offset_next), and views and
 * resyncs use SEEK_DATA all the time.
 */
#define VT_ZFS_ADVICE                                                                             \
	"ZFS, which stalls a guest during backups and resynchronisations, or cannot hold a unit " \
	"at all; use XFS or ext4, on a zvol if you want to keep the pool"

#endif
