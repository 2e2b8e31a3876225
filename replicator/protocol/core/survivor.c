// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/survivor.h"

bool core_is_newest(const struct core_durable *d)
{
	return d->standing == CORE_SOLO && !d->fork;
}

long core_survivor_left_s(const struct core_survivor *s)
{
	if (s->after_s == 0 || !s->newest || s->cut_off || s->struck)
		return -1;
	return s->waited_s < s->after_s ? (long)(s->after_s - s->waited_s) : 0;
}
