/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Formats the progress of a resync for `vmtwin status` and the node attribute, and formats
 * durations, sizes and times.
 */
#ifndef VMTWIN_BASE_REPORT_PROGRESS_H
#define VMTWIN_BASE_REPORT_PROGRESS_H

#include <stdbool.h>
#include <stdint.h>

struct vt_progress {
	/* The percentage done, or -1 if unknown. */
	long percent;
	/* The seconds left, or -1 if unknown. */
	long eta_s;
	/* The bytes to compare, those already compared, and the rate. Each is 0 if unknown. */
	uint64_t total_bytes, done_bytes, bytes_per_s;
};

#define VT_PROGRESS_NONE ((struct vt_progress){.percent = -1, .eta_s = -1})
#define VT_PROGRESS_TEXT 128
#define VT_DURATION_TEXT 32

/* Returns true if the percentage is known and below 100. */
bool vt_progress_runs(const struct vt_progress *p);
/* Writes "43%, ETA 12 s, 4.3 of 10.0 GiB, 478.1 MiB/s", without unknown parts. Returns out. */
const char *vt_progress_text(const struct vt_progress *p, char out[VT_PROGRESS_TEXT]);
/*
 * Returns true if p is worth publishing in place of shown, which is age_ns old: it is in another
 * step of 10%, it has the first ETA, or five minutes have passed. This is for places where each
 * update has a cost.
 */
bool vt_progress_is_worth_publishing(const struct vt_progress *p, const struct vt_progress *shown,
				     uint64_t age_ns);

/* Writes s seconds as "12 s", "5 min" or "2 h 5 min". Returns out. */
const char *vt_duration_text(long s, char out[VT_DURATION_TEXT]);

#define VT_SIZE_TEXT 24
/* Writes a size in its best unit, as in "1.5 GiB". Returns out. */
const char *vt_size_text(uint64_t bytes, char out[VT_SIZE_TEXT]);
#define VT_PAST_TEXT 96
/* Writes a local time with its age, as in "2026-03-01 01:00 (9 h 12 min ago)". Returns out. */
const char *vt_past_text(int64_t time, int64_t now, char out[VT_PAST_TEXT]);

#endif
