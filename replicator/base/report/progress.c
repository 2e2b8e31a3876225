// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/report/progress.h"

#include <stdio.h>

#define STEP 10		       /* percent */
#define STALE_NS 300000000000u /* an estimate of a long resync must follow its speed */

bool vt_progress_runs(const struct vt_progress *p)
{
	return p->percent >= 0 && p->percent < 100;
}

const char *vt_duration_text(long s, char out[VT_DURATION_TEXT])
{
	if (s < 120)
		snprintf(out, VT_DURATION_TEXT, "%ld s", s);
	else if (s < 7200)
		snprintf(out, VT_DURATION_TEXT, "%ld min", s / 60);
	else
		snprintf(out, VT_DURATION_TEXT, "%ld h %ld min", s / 3600, s % 3600 / 60);
	return out;
}

/* ", 1.2 of 40.0 GiB" */
static void bytes_text(const struct vt_progress *p, char *out, size_t cap)
{
	static const char *const unit[] = {"KiB", "MiB", "GiB", "TiB"};
	unsigned i = 0;
	double size = 1024;
	while (i < 3 && (double)p->total_bytes >= size * 1024) {
		size *= 1024;
		i++;
	}
	snprintf(out, cap, ", %.1f of %.1f %s", (double)p->done_bytes / size,
		 (double)p->total_bytes / size, unit[i]);
}

const char *vt_progress_text(const struct vt_progress *p, char out[VT_PROGRESS_TEXT])
{
	char eta[VT_DURATION_TEXT] = "", bytes[40] = "", rate[28] = "";
	if (p->eta_s >= 0)
		vt_duration_text(p->eta_s, eta);
	if (p->total_bytes > 0)
		bytes_text(p, bytes, sizeof bytes);
	if (p->bytes_per_s > 0)
		snprintf(rate, sizeof rate, ", %.1f MiB/s", (double)p->bytes_per_s / (1 << 20));
	snprintf(out, VT_PROGRESS_TEXT, "%ld%%%s%s%s%s", p->percent, eta[0] ? ", ETA " : "", eta,
		 bytes, rate);
	return out;
}

bool vt_progress_is_news(const struct vt_progress *p, const struct vt_progress *shown,
			 uint64_t age_ns)
{
	return p->percent / STEP != shown->percent / STEP || (p->eta_s >= 0 && shown->eta_s < 0) ||
	       age_ns >= STALE_NS;
}
