/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The statistics that a worker collects for people. Their names are keys of its reply to `figures`,
 * and of state.json (docs/reference/STATE.md).
 */
#ifndef VMTWIN_BASE_REPORT_FIGURES_H
#define VMTWIN_BASE_REPORT_FIGURES_H

enum vt_figure {
	VT_READS,
	VT_READ_BYTES,
	VT_READ_US,
	VT_WRITES,
	VT_WRITE_BYTES,
	VT_WRITE_US,
	VT_FLUSHES,
	VT_FLUSH_US,
	VT_FROZEN_MS,
	VT_FREE_BYTES,
	VT_SIZE_BYTES,
	VT_FORK,
	VT_VERIFY_TIME, /* when this worker's last comparison ended; 0: none has */
	VT_VERIFY_FOUND,
	/* When the last pause that the guest survived began, or 0 if there was none. */
	VT_PAUSE_TIME,
	VT_PAUSE_MS,
	VT_DISK_REQUESTS, /* of this host's disk, in any role */
	VT_DISK_BUSY_US,
	VT_EARLY_FLUSHES,
	VT_FIGURES
};

extern const char *const vt_figure_name[VT_FIGURES];

#endif
