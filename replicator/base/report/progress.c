// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/report/progress.h"

#include <stdio.h>
#include <time.h>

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

bool vt_progress_is_worth_publishing(const struct vt_progress *p, const struct vt_progress *shown,
				     uint64_t age_ns)
{
	return p->percent / STEP != shown->percent / STEP || (p->eta_s >= 0 && shown->eta_s < 0) ||
	       age_ns >= STALE_NS;
}

const char *vt_size_text(uint64_t bytes, char out[VT_SIZE_TEXT])
{
	static const char *const units[] = {"MiB", "GiB", "TiB"};
	double number = (double)bytes / (1 << 20);
	size_t unit = 0;
	for (; number >= 1024 && unit + 1 < sizeof units / sizeof *units; unit++)
		number /= 1024;
	snprintf(out, VT_SIZE_TEXT, "%.1f %s", number, units[unit]);
	return out;
}

const char *vt_past_text(int64_t time, int64_t now, char out[VT_PAST_TEXT])
{
	const int64_t day_s = 86400;
	char age[VT_DURATION_TEXT];
	struct tm local = {};
	localtime_r(&(time_t){time}, &local);
	size_t len = strftime(out, VT_PAST_TEXT, "%F %R", &local);
	if (now - time >= 2 * day_s)
		snprintf(out + len, VT_PAST_TEXT - len, " (%lld days ago)",
			 (long long)((now - time) / day_s));
	else if (now >= time)
		snprintf(out + len, VT_PAST_TEXT - len, " (%s ago)",
			 vt_duration_text((long)(now - time), age));
	return out;
}
