// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The answer to `explain`: the sentences of core/advice.h for people, the facts below them, and the
 * same as keys for `vmtwin force-primary` and `vmtwin discard-fork` (docs/internals/CONTROL.md).
 */
#include "mirror/worker/worker.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "protocol/core/advice.h"

#define SENTENCE 640

static const char *const answer_names[] =
    {[CORE_NO] = "no", [CORE_YES] = "yes", [CORE_LATER] = "not yet"};

static const char *members_text(const struct worker *w, const struct core_era *e)
{
	if (e->members == 3)
		return "pair";
	return e->members == 1u << w->core.config.slot ? "this host alone" : "peer alone";
}

/* Describes the unit's last eras, the newest last. */
static void era_words(const struct worker *w, char *out, size_t cap)
{
	const struct core_eralog *log = &w->core.d.log;
	size_t n = 0;
	for (uint32_t i = log->count > 5 ? log->count - 5 : 0; i < log->count && n < cap; i++) {
		const struct core_era *e = &log->era[i];
		n += (size_t)snprintf(out + n, cap - n, "%s#%llu %s%s%s", n ? ", " : "",
				      (unsigned long long)e->number, members_text(w, e),
				      e->flags & CORE_ERA_FORCED ? " (forced)" : "",
				      e->flags & CORE_ERA_TAIL
					  ? " (the last writes before it may be missing)"
					  : "");
	}
	if (n == 0)
		snprintf(out, cap, "none");
}

/* Formats when the current metadata record was written: the slot's mtime, in UTC. */
static void recorded_text(const struct worker *w, char *out, size_t cap)
{
	struct stat st;
	struct tm tm;
	if (w->meta.fd[w->meta.current] < 0 || fstat(w->meta.fd[w->meta.current], &st) < 0 ||
	    !gmtime_r(&st.st_mtim.tv_sec, &tm) ||
	    strftime(out, cap, "at %Y-%m-%dT%H:%M:%SZ", &tm) == 0)
		snprintf(out, cap, "at a time not known");
}

/* The core is a pure function, so a copy of it shows what it would answer to a force now. */
int worker_dry_run_force(struct worker *w, uint64_t now, enum core_reason *why)
{
	struct core_state copy = w->core;
	struct core_event e = {.type = CORE_EVENT_FORCE, .now_ns = now, .rnd = 1};
	core_step(&copy, &e, &w->dry_run);
	for (unsigned i = 0; i < w->dry_run.count; i++) {
		const struct core_action *a = &w->dry_run.action[i];
		if (a->type != CORE_ACTION_REPLY || a->u.reply.request != CORE_EVENT_FORCE)
			continue;
		*why = a->u.reply.reason;
		return a->u.reply.rc;
	}
	return 0; /* the core would proceed, and answer later */
}

static void link_words(const struct worker *w, char *out, size_t cap)
{
	int ring = link_ring(w->link);
	if (!w->core.link_up)
		snprintf(out, cap, "down");
	else if (ring < 0)
		snprintf(out, cap, "up");
	else
		snprintf(out, cap, "up on ring %d (%s)", ring, w->who.at.peer[ring]);
}

static long seconds_left(uint64_t end_ns, uint64_t now)
{
	return end_ns > now ? (long)((end_ns - now) / 1000000000u) : 0;
}

static const char *token_text(const struct core_state *s)
{
	if (s->certain)
		return "held";
	return s->d.standing == CORE_SOLO ? "not needed" : "none";
}

/* Writes the facts that follow the verdict, in their established wording. */
static void fact_words(struct worker *w, const struct core_summary *v, uint64_t now, char *out,
		       size_t cap)
{
	char text[400], eras[512], link[WMSG_ADDR_MAX + 64];
	const struct core_state *s = &w->core;
	struct path_progress p;
	worker_reason_text(w, v->reason, text, sizeof text);
	era_words(w, eras, sizeof eras);
	link_words(w, link, sizeof link);
	data_path_progress(w->path, &p);
	uint64_t oldest_ms = p.oldest_ns ? (now - p.oldest_ns) / VT_NS_PER_MS : 0;
	uint64_t answered = p.writes + p.flushes;
	char promise[80] = "";
	if (s->promise_end_ns > now)
		snprintf(promise, sizeof promise, ", the other host's promise for %ld s",
			 seconds_left(s->promise_end_ns, now));
	snprintf(out, cap,
		 "may be promoted: %s%s%s\nstanding on disk: %s, last eras: %s\n"
		 "connection: %s, data link %s%s%s\ntoken: %s, proof of quorum good for %ld s%s\n"
		 "quorum: %s, %s: %s, %s\nfencing: %s%s\n"
		 "guest's changes under way: %llu, the oldest for %llu ms; answered so far: %llu",
		 v->score >= 0 ? "yes" : "no", text[0] ? "; " : "", text,
		 core_machine_state_name(CORE_OF_STANDING, s->d.standing), eras,
		 core_machine_state_name(CORE_OF_PHASE, s->phase), link,
		 !s->link_up && w->link_note[0] ? ": " : "", s->link_up ? "" : w->link_note,
		 token_text(s), seconds_left(s->lease_end_ns, now), promise,
		 s->quorate ? "yes" : "no", w->who.peer_name,
		 s->peer_member ? "member" : "not a member",
		 s->peer_master ? "vmtwind there" : "no vmtwind",
		 s->fence.known ? "known" : "not known", s->fence.pending ? ", pending" : "",
		 (unsigned long long)p.held, (unsigned long long)oldest_ms,
		 (unsigned long long)answered);
}

bool worker_knows_fork(const struct worker *w)
{
	const struct core_state *s = &w->core;
	return s->d.fork || s->verdict == CORE_REASON_DIVERGED ||
	       s->verdict == CORE_REASON_UNRELATED || s->verdict == CORE_REASON_ROLLED_BACK;
}

/* Adds the keys for programs. Their values are short words, except those that are shown again. */
static void add_keys(struct worker *w, struct vt_kv *kv, const struct core_summary *v,
		     const struct core_advice *a, uint64_t now)
{
	const struct core_state *s = &w->core;
	enum core_reason why = CORE_REASON_NONE;
	char text[400];
	int rc = worker_dry_run_force(w, now, &why);
	worker_reason_text(w, why, text, sizeof text);
	vt_kv_add(kv, "host", "%s", w->who.self_name);
	vt_kv_add(kv, "peer", "%s", w->who.peer_name);
	vt_kv_add(kv, "peer-member", "%d", s->peer_member);
	vt_kv_add(kv, "role", "%s", worker_role_name(w));
	vt_kv_add(kv, "state", "%s", vt_mirror_names[v->show]);
	vt_kv_add(kv, "usable", "%s", answer_names[a->answer]);
	vt_kv_add(kv, "rule", "%s", a->name);
	vt_kv_add(kv, "reason", "%s", core_reason_name(v->reason));
	vt_kv_add(kv, "standing", "%s", core_machine_state_name(CORE_OF_STANDING, s->d.standing));
	vt_kv_add(kv, "since", "%s", w->since_text);
	vt_kv_add(kv, "token", "%d", s->certain);
	vt_kv_add(kv, "fork", "%d", worker_knows_fork(w));
	vt_kv_add(kv, "force-rc", "%d", rc);
	if (rc != 0)
		vt_kv_add(kv, "force-text", "%s", text);
}

/* Explains why the peer's copy does not become complete, and what helps. */
static void hindrance_words(const struct worker *w, char *out, size_t cap)
{
	struct path_progress p;
	char pause[400];
	data_path_progress(w->path, &p);
	worker_backoff_describe(w, pause, sizeof pause);
	snprintf(out, cap, "%s%s", pause, pause[0] ? "\n" : "");
	if (w->core.phase == CORE_SOURCE && p.unread[0])
		snprintf(out, cap,
			 "the copy on %s cannot become complete: %s. The VM goes on. Check the "
			 "disk of %s. What the VM writes there anew can be read again: restore the "
			 "file that it has there, or, if nothing uses the place, run `fstrim -a` "
			 "in the VM. vmtwin tries again every 10 minutes\n",
			 w->who.peer_name, p.unread, w->who.self_name);
}

/* Writes only the facts that point to a fault. Each begins with a line break. */
static void fault_words(struct worker *w, const struct core_summary *v, char *out, size_t cap)
{
	const struct core_state *s = &w->core;
	const char *note = s->link_up ? "" : w->link_note;
	char reason[400];
	const char *peer_fault = "";
	if (!s->peer_member)
		peer_fault = "\nthe other host is not in the cluster";
	else if (!s->peer_master)
		peer_fault = "\nvmtwind does not run on the other host";
	worker_reason_text(w, v->reason, reason, sizeof reason);
	snprintf(out, cap, "%s%s%s%s%s%s%s%s", reason[0] ? "\nnow: " : "", reason,
		 s->link_up ? "" : "\nthe data link is down", note[0] ? ": " : "", note,
		 s->quorate ? "" : "\nthis host has no quorum", peer_fault,
		 s->fence.pending ? "\na fencing is pending" : "");
}

/* What the whole text and the brief one share. */
struct sentences {
	char because[SENTENCE], changes[SENTENCE], loses[SENTENCE];
	char hindrance[900], lag[480]; /* whole lines, or empty */
};

/* Adds the brief text for a terminal: the verdict, and what needs doing. */
static void add_brief(struct worker *w, struct vt_kv *kv, const struct core_summary *v,
		      const struct core_advice *a, const struct sentences *sentences)
{
	char faults[1024];
	bool settled = a->rule == CORE_RULE_USED || a->rule == CORE_RULE_PAIR;
	bool loses = a->loss != CORE_LOSS_NONE;
	fault_words(w, v, faults, sizeof faults);
	vt_kv_add(kv, "brief",
		  "state: %s %s, %s, since %s%s\n"
		  "%s%sMay this host's data be used: %s, because %s%s%s%s%s",
		  vt_mirror_names[v->show], vt_colour_names[v->colour],
		  v->uptodate ? "uptodate" : "not uptodate", w->since_text, faults,
		  sentences->hindrance, sentences->lag, answer_names[a->answer], sentences->because,
		  settled ? "" : "\nwhat changes it: ", settled ? "" : sentences->changes,
		  loses ? "\nforce-primary here would lose: " : "", loses ? sentences->loses : "");
}

static void answer(struct worker *w, uint32_t id)
{
	uint64_t now = vt_boottime_ns();
	struct core_summary v = core_summarize(&w->core, now);
	struct core_advice a = core_advise(&w->core, now);
	struct sentences sentences;
	char recorded[48], facts[2048];
	const char *peer = w->who.peer_name;
	recorded_text(w, recorded, sizeof recorded);
	core_expand(sentences.because, sizeof sentences.because, a.because, peer, recorded);
	core_expand(sentences.changes, sizeof sentences.changes, a.changes, peer, recorded);
	core_expand(sentences.loses, sizeof sentences.loses, a.loses, peer, recorded);
	worker_undo_refresh(w);
	worker_undo_describe(w, sentences.changes, sentences.loses, SENTENCE);
	fact_words(w, &v, now, facts, sizeof facts);
	hindrance_words(w, sentences.hindrance, sizeof sentences.hindrance);
	worker_describe_lag(w, sentences.lag, sizeof sentences.lag);
	struct vt_kv *kv = worker_begin_reply(w, id, 0);
	vt_kv_add(kv, "text",
		  "state: %s %s, %s\n"
		  "May this host's data be used: %s, because %s (rule: %s)\n"
		  "since %s\n"
		  "what changes it: %s\n"
		  "force-primary here would lose: %s\n"
		  "%s%s%s",
		  vt_mirror_names[v.show], vt_colour_names[v.colour],
		  v.uptodate ? "uptodate" : "not uptodate", answer_names[a.answer],
		  sentences.because, a.name, w->since_text, sentences.changes, sentences.loses,
		  sentences.hindrance, sentences.lag, facts);
	vt_kv_add(kv, "loses", "%s", sentences.loses);
	add_keys(w, kv, &v, &a, now);
	add_brief(w, kv, &v, &a, &sentences);
	worker_send_reply(w);
}

static void postpone(struct worker *w, uint32_t id)
{
	for (unsigned i = 0; i < WORKER_POSTPONED; i++) {
		if (w->explain_ids[i] == 0) {
			w->explain_ids[i] = id;
			return;
		}
	}
	worker_reply(w, id, -EAGAIN, "the unit's worker was blocked and is catching up; try again");
}

void worker_answer_explain(struct worker *w, uint32_t id)
{
	if (worker_is_behind(w))
		postpone(w, id);
	else
		answer(w, id);
}

void worker_answer_postponed(struct worker *w)
{
	for (unsigned i = 0; i < WORKER_POSTPONED; i++) {
		uint32_t id = w->explain_ids[i];
		w->explain_ids[i] = 0;
		if (id != 0)
			answer(w, id);
	}
}
