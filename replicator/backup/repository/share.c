// SPDX-License-Identifier: GPL-2.0-or-later
/* How much of a repository is read back in one night. */
#include <string.h>
#include <sys/param.h>

#include "backup/repository/save.h"
#include "base/files/stamp.h"

#define DAY_S 86400
#define SMALL_BYTES (4ULL << 30)
/* The assumed rate, counted in the VMs' data. It is low because the older backups take time too. */
#define SLOW_BYTES_PER_S (25 << 20)
#define SHARE_MIN_S 60
#define SHARE_MAX_S (4 * 3600)
/* After this many shares the estimate was too low, so it doubles every other night. */
#define LATE_SHARES 20

bool backup_is_small(const struct backup_points *points)
{
	uint64_t bytes = 0;
	for (size_t i = 0; i < points->count && bytes <= SMALL_BYTES; i++)
		bytes += points->point[i].data_bytes;
	return bytes <= SMALL_BYTES;
}

static double nightly_bytes(const struct backup_point *p)
{
	return p->frequent ? 0 : (double)p->data_bytes;
}

/*
 * The backups of one night contain each VM once. The largest night is used, so that a night in
 * which some have failed does not count.
 */
static double bytes_of_largest_night(const struct backup_points *points)
{
	double bytes = 0, max_bytes = 0;
	for (size_t first = 0, last = 0; last < points->count; last++) {
		bytes += nightly_bytes(&points->point[last]);
		while (points->point[last].moment - points->point[first].moment > DAY_S * 3 / 4)
			bytes -= nightly_bytes(&points->point[first++]);
		max_bytes = MAX(max_bytes, bytes);
	}
	return max_bytes;
}

uint32_t backup_share_s(const struct backup_points *points, unsigned done)
{
	double seconds = bytes_of_largest_night(points) / BACKUP_SHARES / SLOW_BYTES_PER_S;
	seconds = MAX(seconds, SHARE_MIN_S);
	for (unsigned night = LATE_SHARES; night <= done && seconds < SHARE_MAX_S; night += 2)
		seconds *= 2;
	return (uint32_t)MIN(seconds, SHARE_MAX_S);
}

bool backup_is_day_of(const char *unit, time_t now)
{
	return vt_stamp(0, unit, strlen(unit)) % BACKUP_SHARES ==
	       (uint64_t)now / DAY_S % BACKUP_SHARES;
}
