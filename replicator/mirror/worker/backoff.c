// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/worker/backoff.h"

#include <stdio.h>

#include "mirror/worker/worker.h"

#define SECOND_NS 1000000000ull
#define AT_ONCE_NS (5 * SECOND_NS)
#define LONGEST_S 60u

/* Returns the pause after this many failures. The first may be chance, and causes no pause. */
static unsigned pause_s(unsigned failures)
{
	unsigned s = failures < 2 ? 0 : 1;
	for (unsigned i = 2; i < failures && s < LONGEST_S; i++)
		s *= 2;
	return s < LONGEST_S ? s : LONGEST_S;
}

/*
 * An attempt that merely lost its link, and not at once, has probably made progress, so it does not
 * count as a failure.
 */
static void count_last_attempt(struct worker_backoff *p, uint64_t now)
{
	bool failed = p->why[0] || now - p->began_ns < AT_ONCE_NS;
	p->failures = failed ? p->failures + 1 : 0;
	p->until_ns = now + pause_s(p->failures) * SECOND_NS;
	p->began_ns = 0;
}

static void attempt_begins(struct worker_backoff *p, uint64_t now)
{
	p->began_ns = now;
	p->why[0] = '\0';
}

bool worker_backoff_intercept_go(struct worker *w, const struct core_msg *msg, uint64_t now)
{
	struct worker_backoff *p = &w->backoff;
	char words[400];
	if (msg->type == CORE_MSG_PAIR || p->peer != w->core.pair_incarnation)
		*p = (struct worker_backoff){.peer = w->core.pair_incarnation};
	if (msg->type != CORE_MSG_GO)
		return false;
	if (p->began_ns)
		count_last_attempt(p, now);
	p->holds = now < p->until_ns && w->core.d.standing == CORE_SOLO;
	if (!p->holds) {
		attempt_begins(p, now);
		return false;
	}
	p->go = *msg;
	w->shown_valid = false;
	worker_backoff_describe(w, words, sizeof words);
	vt_log(VT_WARN, w->conf.name, "%s", words);
	return true;
}

/* Returns true if the held GO is still needed. A later pairing has a GO of its own. */
static bool is_awaited(const struct worker *w)
{
	return w->backoff.holds && w->core.phase == CORE_SRC_WAIT &&
	       w->core.pairing == w->backoff.go.pairing;
}

const struct core_msg *worker_backoff_poll(struct worker *w, uint64_t now)
{
	struct worker_backoff *p = &w->backoff;
	bool awaited = is_awaited(w);
	if (!p->holds || (awaited && now < p->until_ns))
		return NULL;
	p->holds = false;
	w->shown_valid = false;
	if (!awaited)
		return NULL;
	attempt_begins(p, now);
	return &p->go;
}

void worker_backoff_on_failure(struct worker *w, const char *why)
{
	snprintf(w->backoff.why, sizeof w->backoff.why, "%s", why);
}

void worker_backoff_describe(const struct worker *w, char *out, size_t cap)
{
	const struct worker_backoff *p = &w->backoff;
	out[0] = '\0';
	if (is_awaited(w))
		snprintf(out, cap,
			 "the resynchronisation of %s has failed %u times: %s. Correct the cause; "
			 "it is tried again by itself, after a pause of %u s",
			 w->who.peer_name, p->failures,
			 p->why[0] ? p->why
				   : "its data link was closed; the logs of both hosts say why",
			 pause_s(p->failures));
}
