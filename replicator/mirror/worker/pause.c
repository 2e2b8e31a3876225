// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/worker/pause.h"

#include <stdio.h>

#include "mirror/worker/worker.h"

#define SECOND_NS 1000000000ull
#define AT_ONCE_NS (5 * SECOND_NS)
#define LONGEST_S 60u

/* One failure may be chance. */
static unsigned pause_s(unsigned failures)
{
	unsigned s = failures < 2 ? 0 : 1;
	for (unsigned i = 2; i < failures && s < LONGEST_S; i++)
		s *= 2;
	return s < LONGEST_S ? s : LONGEST_S;
}

/* If it only lost its link, and not at once, it has probably copied something. */
static void count_last_attempt(struct wk_pause *p, uint64_t now)
{
	bool failed = p->why[0] || now - p->began_ns < AT_ONCE_NS;
	p->failures = failed ? p->failures + 1 : 0;
	p->until_ns = now + pause_s(p->failures) * SECOND_NS;
	p->began_ns = 0;
}

static void attempt_begins(struct wk_pause *p, uint64_t now)
{
	p->began_ns = now;
	p->why[0] = '\0';
}

bool wk_pause_holds(struct worker *w, const struct vc_msg *msg, uint64_t now)
{
	struct wk_pause *p = &w->pause;
	char words[400];
	if (msg->type == VC_M_PAIR || p->peer != w->core.pair_incarnation)
		*p = (struct wk_pause){.peer = w->core.pair_incarnation};
	if (msg->type != VC_M_GO)
		return false;
	if (p->began_ns)
		count_last_attempt(p, now);
	p->holds = now < p->until_ns && w->core.d.standing == VC_SOLO;
	if (!p->holds) {
		attempt_begins(p, now);
		return false;
	}
	p->go = *msg;
	w->shown_valid = false;
	wk_pause_words(w, words, sizeof words);
	vt_log(VT_WARN, w->conf.name, "%s", words);
	return true;
}

/* Else the pairing has ended meanwhile, and the next one has its own GO. */
static bool is_awaited(const struct worker *w)
{
	return w->pause.holds && w->core.phase == VC_SRC_WAIT &&
	       w->core.pairing == w->pause.go.pairing;
}

const struct vc_msg *wk_pause_ends(struct worker *w, uint64_t now)
{
	struct wk_pause *p = &w->pause;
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

void wk_pause_broken(struct worker *w, const char *why)
{
	snprintf(w->pause.why, sizeof w->pause.why, "%s", why);
}

void wk_pause_words(const struct worker *w, char *out, size_t cap)
{
	const struct wk_pause *p = &w->pause;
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
