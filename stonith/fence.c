// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The fence agent's actions off and reboot. vmtwind keeps the state of a fencing that has begun, so
 * the agent holds nothing and may be killed at any time.
 */
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/utsname.h>

#include "base/log.h"
#include "stonith/actions.h"
#include "stonith/ask.h"
#include "stonith/log.h"

#define ASK_EVERY_MS 500
#define ASK_TIMEOUT_MS 2000
#define ASK_MIN_MS 100 /* with less time than that no answer is expected */
/* longer than a restart of vmtwind takes; then the fencer may ask somebody else */
#define ABSENT_MS 20000

struct fencing {
	const char *node, *action;
	uint64_t id; /* the same in all requests of this run */
	uint64_t begun_ns;
	uint64_t end_ns;   /* 0: no limit */
	uint64_t heard_ns; /* when vmtwind last answered */
	bool self_known;
	char logged_text[768]; /* the last text that was logged; "": none yet */
	enum fence_state logged_state;
};

static uint64_t ms_since(uint64_t then_ns)
{
	return (vt_boottime_ns() - then_ns) / VT_NS_PER_MS;
}

static void sleep_ms(uint64_t ms)
{
	for (uint64_t begun_ns = vt_boottime_ns(), gone = 0; gone < ms; gone = ms_since(begun_ns))
		poll(NULL, 0, (int)(ms - gone));
}

/* Returns the milliseconds until wait_timeout is over, but at most limit_ms. */
static int ms_left(const struct fencing *f, int limit_ms)
{
	if (f->end_ns == 0)
		return limit_ms;
	int left_ms = vt_ms_until(f->end_ns);
	return left_ms < limit_ms ? left_ms : limit_ms;
}

/* Compares two texts without their digits, so that a countdown is not logged as news. */
static bool same_but_numbers(const char *a, const char *b)
{
	for (;;) {
		a += strspn(a, "0123456789");
		b += strspn(b, "0123456789");
		if (*a != *b)
			return false;
		if (!*a)
			return true;
		a++;
		b++;
	}
}

static void log_answer(struct fencing *f, const struct fence_answer *a)
{
	bool first = !f->logged_text[0];
	bool changed =
	    first || a->state != f->logged_state || !same_but_numbers(a->text, f->logged_text);
	char about[64] = "";
	if (a->left_ms > 0 && (changed || strcmp(a->text, f->logged_text) != 0))
		snprintf(about, sizeof about, "; about %llu s left",
			 (unsigned long long)(a->left_ms + 999) / 1000);
	if (first)
		fence_log(FENCE_INFO, "%s of %s has started: %s%s", f->action, f->node, a->text,
			  about);
	else if (changed || strcmp(a->text, f->logged_text) != 0)
		fence_log(changed ? FENCE_INFO : FENCE_DEBUG, "%s of %s: %s%s", f->action, f->node,
			  a->text, about);
	snprintf(f->logged_text, sizeof f->logged_text, "%s", a->text);
	f->logged_state = a->state;
	if (first && f->end_ns && a->left_ms > (uint64_t)ms_left(f, FENCE_SECONDS_MAX * 1000))
		fence_log(FENCE_ERROR,
			  "wait_timeout is too short for this, so fencing can't succeed; set it to "
			  "more than %llu s",
			  (unsigned long long)(a->left_ms + 999) / 1000);
}

/*
 * vmtwind knows this host's name. Until it answers (it may hang or be down), the kernel's name
 * counts: the fencer may have chosen the target itself to run the fencing, and the other host waits
 * for that attempt to fail.
 */
static bool is_this_host(struct fencing *f)
{
	struct fence_ready ready;
	struct utsname kernel;
	int timeout_ms = ms_left(f, ASK_TIMEOUT_MS);
	if (f->self_known || timeout_ms < ASK_MIN_MS)
		return false;
	fence_ask_ready(timeout_ms, &ready);
	f->self_known = ready.answered && ready.self[0];
	if (f->self_known)
		return strcmp(ready.self, f->node) == 0;
	return uname(&kernel) == 0 && strcmp(kernel.nodename, f->node) == 0;
}

static int end(const struct fencing *f, const struct fence_answer *a)
{
	double s = (double)ms_since(f->begun_ns) / 1000;
	if (a->state == FENCE_DONE)
		fence_log(FENCE_INFO, "%s of %s is confirmed after %.1f s: %s", f->action, f->node,
			  s, a->text);
	else
		fence_log(FENCE_ERROR, "%s of %s failed after %.1f s: %s", f->action, f->node, s,
			  a->text);
	return a->state == FENCE_DONE ? FENCE_EXIT_OK : FENCE_EXIT_FAILED;
}

static int gave_up(const struct fencing *f, unsigned wait_timeout_s)
{
	fence_log(FENCE_ERROR, "%s of %s is not confirmed within %u s (wait_timeout): %s",
		  f->action, f->node, wait_timeout_s,
		  f->logged_text[0] ? f->logged_text : "vmtwind did not answer");
	return FENCE_EXIT_FAILED;
}

static int nobody_answers(const struct fencing *f)
{
	fence_log(FENCE_ERROR, "%s of %s failed: no answer from vmtwind on this host for %u s: %s",
		  f->action, f->node, ABSENT_MS / 1000, f->logged_text);
	return FENCE_EXIT_FAILED;
}

static int ask_until(struct fencing *f, unsigned wait_timeout_s)
{
	struct fence_answer a;
	for (;;) {
		uint64_t round_ns = vt_boottime_ns();
		if (is_this_host(f)) {
			fence_log(FENCE_ERROR,
				  "%s of %s is refused: that is this host, and no host can confirm "
				  "its own fencing; run this on the other host",
				  f->action, f->node);
			return FENCE_EXIT_FAILED;
		}
		int timeout_ms = ms_left(f, ASK_TIMEOUT_MS);
		if (timeout_ms < ASK_MIN_MS)
			return gave_up(f, wait_timeout_s);
		fence_ask_fence(f->node, f->action, f->id, timeout_ms, &a);
		if (a.state != FENCE_WAITING && a.state != FENCE_ABSENT)
			return end(f, &a);
		log_answer(f, &a);
		if (a.state == FENCE_WAITING)
			f->heard_ns = vt_boottime_ns();
		else if (ms_since(f->heard_ns) >= ABSENT_MS)
			return nobody_answers(f);
		uint64_t gone_ms = ms_since(round_ns);
		if (gone_ms < ASK_EVERY_MS)
			sleep_ms((uint64_t)ms_left(f, (int)(ASK_EVERY_MS - gone_ms)));
	}
}

int fence_node(const struct fence_options *o)
{
	struct fencing f = {.node = fence_options_node(o), .action = fence_action_name(o->action)};
	if (is_this_host(&f) || o->delay_s == 0) {
		f.self_known = false; /* ask_until() checks again and logs the refusal */
	} else {
		fence_log(FENCE_INFO, "%s of %s starts in %u s (delay)", f.action, f.node,
			  o->delay_s);
		sleep_ms((uint64_t)o->delay_s * 1000);
	}
	f.id = vt_random_u64() >> 1 | 1;
	f.begun_ns = f.heard_ns = vt_boottime_ns();
	if (o->wait_timeout_s > 0)
		f.end_ns = f.begun_ns + o->wait_timeout_s * 1000 * VT_NS_PER_MS;
	return ask_until(&f, o->wait_timeout_s);
}
