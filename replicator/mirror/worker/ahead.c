// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Modes async and flush, in which the guest may be ahead of the peer: passes limits from the core
 * to the data path, and describes the lag for status.
 */
#include "mirror/worker/worker.h"

#include <stdio.h>

#include "protocol/core/eralog.h"
#include "mirror/path/ahead.h"

/*
 * Returns the longest lag in seconds. It is at most half the lease, because the peer's promise
 * queues behind the data in flight (core/promise.c), and the lease must not expire meanwhile.
 */
static unsigned limit_s(const struct worker *w)
{
	unsigned max_s = w->conf.lease_ms / 2000;
	return w->conf.lag_max_s < max_s ? w->conf.lag_max_s : max_s;
}

void worker_set_ahead(struct worker *w, enum vt_mode mode)
{
	path_limit_ahead(w->path, (size_t)w->conf.lag_max_mib << 20,
			 limit_s(w) * 1000u * VT_NS_PER_MS);
	path_set_ahead(w->path, mode);
}

void worker_trust_ahead(struct worker *w)
{
	path_trust_ahead(w->path, core_ahead_until(&w->core));
}

bool worker_is_ahead(const struct worker *w)
{
	struct path_ahead ahead;
	path_get_lag(w->path, &ahead);
	return ahead.writes > 0;
}

/* A short lag is only the travel time of frames and acknowledgements, and is not reported. */
void worker_lag(const struct worker *w, struct worker_lag *out)
{
	struct path_ahead ahead;
	*out = (struct worker_lag){};
	if (w->core.role == CORE_SECONDARY)
		return;
	path_get_lag(w->path, &ahead);
	if (ahead.ns < VT_NS_PER_MS * WORKER_REPORT_MS)
		return;
	out->s = (uint32_t)(ahead.ns / 1000000000u);
	out->bytes = ahead.bytes;
}

static bool lacks_tail(const struct worker *w)
{
	const struct core_era *last = core_eralog_last(&w->core.d.log);
	return w->core.d.standing == CORE_SOLO && last && (last->flags & CORE_ERA_TAIL);
}

void worker_describe_mode(const struct worker *w, enum vt_mode used, char *out, size_t cap)
{
	out[0] = '\0';
	if (lacks_tail(w))
		snprintf(out, cap,
			 "the last writes of %s may be missing here (mode async): at most %u MiB, "
			 "from %u s",
			 w->who.peer_name, w->conf.lag_max_mib, limit_s(w));
	else if (used < w->conf.mode && used != VT_ASYNC) /* a laxer one is about to end */
		worker_reason_text(w, core_stricter_reason(w->conf.mode), out, cap);
}

void worker_describe_loss(const struct worker *w, char *out, size_t cap)
{
	const struct core_era *last = core_eralog_last(&w->core.d.log);
	if (last && (last->flags & CORE_ERA_FORCED))
		snprintf(out, cap, "this copy is used by force: what only %s has is missing here",
			 w->who.peer_name);
	else if (lacks_tail(w))
		worker_describe_mode(w, VT_ASYNC, out, cap);
	else
		/*
		 * No mode can promise more, because QEMU keeps qcow2's tables in memory until a
		 * flush.
		 */
		snprintf(out, cap,
			 "nothing is lost: this copy has every write that the guest had flushed");
}

void worker_describe_lag(const struct worker *w, char *out, size_t cap)
{
	struct path_ahead ahead;
	const char *peer = w->who.peer_name;
	out[0] = '\0';
	if (lacks_tail(w)) {
		char text[400];
		worker_describe_mode(w, VT_ASYNC, text, sizeof text);
		snprintf(out, cap, "%s\n", text);
	} else if (core_may_lack(&w->core)) {
		snprintf(out, cap,
			 "mode async: if this host continues without %s, the last writes of %s may "
			 "be missing here: at most %u MiB, from %u s\n",
			 peer, peer, w->conf.lag_max_mib, limit_s(w));
	} else if (w->core.role != CORE_SECONDARY && w->core.d.standing == CORE_PAIRED &&
		   core_lags(w->core.pair_mode)) {
		path_get_lag(w->path, &ahead);
		snprintf(out, cap,
			 "mode %s: %u operations, %.1f MiB, are acknowledged and not "
			 "confirmed by %s, the oldest for %llu ms. At most %u MiB and %u s\n",
			 vt_mode_name(w->core.pair_mode), ahead.writes,
			 (double)ahead.bytes / (1 << 20), peer,
			 (unsigned long long)(ahead.ns / VT_NS_PER_MS), w->conf.lag_max_mib,
			 limit_s(w));
	}
}
