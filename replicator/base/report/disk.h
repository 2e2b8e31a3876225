/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a host's disk counts as sick. docs/reference/ALARMS.md states these. */
#ifndef VMTWIN_BASE_REPORT_DISK_H
#define VMTWIN_BASE_REPORT_DISK_H

#define VT_DISK_STALL_S 5      /* a silence of that length is shown */
#define VT_DISK_MEMORY_S 86400 /* after so long without a bad sector, their count begins anew */
#define VT_DISK_SLOW_US 100000 /* for a request; a healthy hard disk needs a tenth */
#define VT_DISK_FAILING 100    /* with so many bad sectors, the VMs leave it */

/* Before 2.2 it refuses each flag of renameat2. And SEEK_DATA on a file with recent writes locks
 * the file until the pool's next commit (dmu_offset_next), which views and resyncs ask all the
 * time. */
#define VT_ZFS_ADVICE                                                                             \
	"ZFS, which stalls a guest during backups and resynchronisations, or cannot hold a unit " \
	"at all; use XFS or ext4, on a zvol if you want to keep the pool"

#endif
