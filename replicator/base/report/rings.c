// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/report/rings.h"

#include <string.h>
#include <sys/param.h>

static int64_t unanswered(const struct vt_ring_sample *sample)
{
	return (int64_t)(sample->pings - sample->pongs);
}

static bool is_within(int64_t time_s, int64_t now_s, int64_t span_s)
{
	return time_s != 0 && now_s - time_s < span_s;
}

static bool is_steady(const struct vt_ring_sample *last, const struct vt_ring_sample *now)
{
	return last->connected && now->connected && now->outages == last->outages &&
	       now->pings >= last->pings;
}

/*
 * A ping may still be on its way, so it counts as lost only if the next sample lacks its answer
 * too.
 */
static void follow_losses(struct vt_ring *ring, const struct vt_ring_sample *now, int64_t now_s)
{
	const struct vt_ring_sample *last = &ring->last;
	bool steady = is_steady(last, now);
	int64_t lost = steady ? MIN(unanswered(last), unanswered(now)) : unanswered(now);
	if (steady && lost > ring->lost_pings) {
		memmove(ring->loss_s + 1, ring->loss_s, sizeof ring->loss_s - sizeof *ring->loss_s);
		ring->loss_s[0] = now_s;
	}
	/* Late answers take nothing back, or a busy host would seem to lose them again. */
	ring->lost_pings = steady ? MAX(lost, ring->lost_pings) : lost;
	if (is_within(ring->loss_s[VT_RING_LOSSES - 1], now_s, VT_RING_LOSS_S))
		ring->lossy = true;
	if (!is_within(ring->loss_s[0], now_s, VT_RING_LOSS_S))
		ring->lossy = false;
}

static void follow_outages(struct vt_ring *ring, const struct vt_ring_sample *now, int64_t now_s)
{
	if (ring->last.exists && now->outages > ring->last.outages) {
		ring->outage_s[1] =
		    now->outages - ring->last.outages > 1 ? now_s : ring->outage_s[0];
		ring->outage_s[0] = now_s;
	}
	if (is_within(ring->outage_s[1], now_s, VT_RING_FLAP_S))
		ring->flaps = true;
	if (!is_within(ring->outage_s[0], now_s, VT_RING_FLAP_S))
		ring->flaps = false;
	if (now->connected)
		ring->down_s = 0;
	else if (ring->down_s == 0)
		ring->down_s = now_s;
}

/* After a boot the rings connect one after the other, so one sample proves nothing. */
static enum vt_ring_state state_of(const struct vt_ring *ring, int64_t now_s)
{
	int64_t down_for_s = ring->down_s ? now_s - ring->down_s : 0;
	if (down_for_s >= (ring->flaps ? VT_RING_LONG_S : 1))
		return VT_RING_DOWN;
	if (ring->flaps)
		return VT_RING_FLAPS;
	return ring->lossy ? VT_RING_LOSSY : VT_RING_HEALTHY;
}

void vt_cable_follow(struct vt_ring *cable, const struct vt_ring_sample *sample, int64_t now_s)
{
	follow_losses(cable, sample, now_s);
	follow_outages(cable, sample, now_s);
	cable->last = *sample;
	cable->state = state_of(cable, now_s);
}

/*
 * Discounts the losses and outages that the other host's absence has caused. The faults that the
 * ring had before stay.
 */
static void excuse(struct vt_ring *ring, const struct vt_ring_sample *sample)
{
	ring->last = *sample;
	ring->lost_pings = unanswered(sample);
	if (!ring->lossy)
		memset(ring->loss_s, 0, sizeof ring->loss_s);
	if (ring->state != VT_RING_DOWN)
		ring->down_s = 0;
}

bool vt_rings_follow(struct vt_ring *rings, const struct vt_ring_sample *samples, unsigned count,
		     int64_t now_s)
{
	bool reached = false, reached_throughout = false;
	for (unsigned i = 0; i < count; i++) {
		reached |= samples[i].connected;
		reached_throughout |= is_steady(&rings[i].last, &samples[i]);
	}
	for (unsigned i = 0; i < count; i++) {
		if (!samples[i].exists) {
			rings[i] = (struct vt_ring){.state = VT_RING_HEALTHY};
			continue;
		}
		if (!reached_throughout)
			excuse(&rings[i], &samples[i]);
		if (reached)
			vt_cable_follow(&rings[i], &samples[i], now_s);
	}
	return reached;
}

const char *vt_ring_words(enum vt_ring_state state)
{
	static const char *const words[] = {[VT_RING_HEALTHY] = "",
					    [VT_RING_LOSSY] = "loses packets",
					    [VT_RING_FLAPS] = "keeps failing",
					    [VT_RING_DOWN] = "is down"};
	return words[state];
}
