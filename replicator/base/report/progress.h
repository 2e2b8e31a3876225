/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How far a resync is, in the words of `vmtwin status` and of the node attribute. */
#ifndef VMTWIN_BASE_REPORT_PROGRESS_H
#define VMTWIN_BASE_REPORT_PROGRESS_H

#include <stdbool.h>
#include <stdint.h>

struct vt_progress {
	long percent; /* -1: not told */
	long eta_s;   /* seconds left, -1: not told */
	/* bytes to be compared, those that were, and how fast; 0: not told */
	uint64_t total_bytes, done_bytes, bytes_per_s;
};

#define VT_PROGRESS_NONE ((struct vt_progress){.percent = -1, .eta_s = -1})
#define VT_PROGRESS_TEXT 128
#define VT_DURATION_TEXT 32

bool vt_progress_runs(const struct vt_progress *p);
/* "43%, ETA 12 s, 4.3 of 10.0 GiB, 478.1 MiB/s", as far as it is told. Returns out. */
const char *vt_progress_text(const struct vt_progress *p, char out[VT_PROGRESS_TEXT]);
/* For where each change costs something: it is worth replacing what was shown so long ago. */
bool vt_progress_is_news(const struct vt_progress *p, const struct vt_progress *shown,
			 uint64_t age_ns);

/* "12 s", "5 min" or "2 h 5 min". Returns out. */
const char *vt_duration_text(long s, char out[VT_DURATION_TEXT]);

#define VT_SIZE_TEXT 24
/* Writes a size in its best unit, as in "1.5 GiB". Returns out. */
const char *vt_size_text(uint64_t bytes, char out[VT_SIZE_TEXT]);
#define VT_PAST_TEXT 96
/* Writes a local time with its age, as in "2026-03-01 01:00 (9 h 12 min ago)". Returns out. */
const char *vt_past_text(int64_t time, int64_t now, char out[VT_PAST_TEXT]);

#endif
