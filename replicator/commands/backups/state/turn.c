// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Lets only one host at a time use the repository. The right to do so is called the turn. While an
 * engine runs, this file checks that the host still has it, and shows the progress.
 */
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>

#include "base/marks/task.h"
#include "commands/backups/state/backup.h"
#include "commands/job/ask.h"

#define TURN_MS (24L * 3600 * 1000)
/* A host that has lost its turn stops its engine within this time. */
#define LOST_TURN_MS 15000
#define ALONE_MS (30 * 60 * 1000) /* for so long the night waits for frequent backups to end */
/* Whoever waits for frequent backups keeps new ones from beginning, for a part of each round. */
#define PRECEDENCE_MS (2 * 60 * 1000)
#define PRECEDENCE_ROUND_MS (10 * 60 * 1000)
#define MAX_UNREPORTED_POLLS 5 /* vmtwind may be busy, or be restarted */

static volatile sig_atomic_t interrupted;

static void on_signal(int number)
{
	interrupted = number;
}

bool backup_is_interrupted(void)
{
	return interrupted != 0;
}

void backup_begin_progress(struct backup *b, const char *doing)
{
	job_bar_end(&b->bar);
	b->bar = (struct job_bar){.doing = doing};
	b->bar_ns = b->shown_ns = vt_boottime_ns();
}

void backup_show_progress(struct backup *b, uint64_t read, uint64_t total)
{
	b->shown_ns = vt_boottime_ns();
	uint64_t ms = (b->shown_ns - b->bar_ns) / VT_NS_PER_MS + 1;
	struct vt_progress p = {.total_bytes = total,
				.done_bytes = read < total ? read : total,
				.bytes_per_s = read * 1000 / ms};
	p.percent = read < total ? (long)(read * 100 / total) : 99;
	/* While the engine starts, it has read too few bytes for a meaningful rate. */
	p.eta_s =
	    read >= 1 << 20 && p.bytes_per_s ? (long)((total - p.done_bytes) / p.bytes_per_s) : -1;
	vt_task_show(b->task, &p);
	job_bar_show(&b->bar, b->job.subject, &p);
}

/*
 * When corosync stops or the cluster splits, the other host can get a turn too. The repository's
 * lock does not keep that host out.
 */
static bool has_turn(struct backup *b, const struct status_unit *unit)
{
	b->paired |= unit && !unit->host[1].gone;
	if (unit && b->paired && unit->host[1].gone)
		return false;
	return claim_is_held(b->frequent ? CLAIM_OF_FREQUENT : CLAIM_OF_BACKUP, b->holder);
}

int backup_check_may_continue(struct backup *b, bool saves, struct vt_fail *fail)
{
	struct status_overview overview;
	const struct status_unit *unit = job_overview(&overview, b->unit);
	const char *host = unit ? viewing_host(unit) : NULL;
	b->unreported_polls = unit ? 0 : b->unreported_polls + 1;
	if (interrupted)
		return vt_fail(fail, -EINTR, "it was interrupted");
	if (b->viewing && poll(&(struct pollfd){.fd = b->view.end_fd, .events = POLLIN}, 1, 0) > 0)
		return vt_fail(fail, -ESTALE, "the view has ended");
	if (!has_turn(b, unit))
		return vt_fail(fail, -ESTALE, "a host has left the cluster meanwhile");
	if (saves && (b->unreported_polls > MAX_UNREPORTED_POLLS ||
		      (unit && (!host || strcmp(host, b->job.self) != 0))))
		return vt_fail(fail, -ESTALE, "the mirror's state has changed meanwhile; see `%s`",
			       VT_SHELL("vmtwin", "log", b->job.subject));
	return 0;
}

static int on_tick(void *ctx, struct vt_fail *fail)
{
	struct backup *b = ctx;
	int rc = backup_check_may_continue(b, b->viewing, fail);
	if (rc == 0 && b->splitting)
		backup_show_progress(b, b->split.shared->passed_bytes, b->split.total_bytes);
	else if (rc == 0 && b->viewing)
		backup_show_progress(b, view_bytes_read(&b->view), b->view.data_bytes);
	return rc;
}

/* Signals are caught only during a turn, because only a running engine needs cleaning up. */
static void on_signals(void (*handler)(int))
{
	signal(SIGINT, handler);
	signal(SIGTERM, handler);
	signal(SIGHUP, handler);
}

static bool shares(const struct backup *b)
{
	return b->repository.conf.engine == BACKUP_RESTIC;
}

static int take_claim(struct backup *b, enum claim_kind kind, struct vt_fail *fail)
{
	if (kind == CLAIM_OF_BACKUP)
		return claim_take_backup(&b->job.claim, b->holder, fail);
	const char *unit = b->frequent && shares(b) ? b->unit : "";
	return claim_take_frequent(&b->among_frequent, unit, b->holder, fail);
}

/*
 * Without precedence, backups that overlap would leave no gap. With precedence all the time, one
 * long backup would hold up the others.
 */
static void claim_precedence(const struct backup *b, struct errand_group *waiter,
			     uint64_t waited_ms)
{
	if (waited_ms % PRECEDENCE_ROUND_MS >= PRECEDENCE_MS)
		errand_group_leave(waiter);
	else if (!waiter->cpg)
		claim_mark_waiter(waiter, b->holder);
}

/* Returns 1 if it has had to wait for the claim, 0 if not, or a negative errno. */
static int await(struct backup *b, enum claim_kind kind, uint64_t limit_ms, struct vt_fail *fail)
{
	char other[CLAIM_NAME_MAX];
	struct errand_group waiter = {.cpg = NULL};
	const uint64_t began_ns = vt_boottime_ns();
	for (bool waited = false;; waited = true) {
		struct vt_fail why = {};
		int rc = take_claim(b, kind, &why);
		uint64_t waited_ms = (vt_boottime_ns() - began_ns) / VT_NS_PER_MS;
		if (rc != -EBUSY || waited_ms >= limit_ms || interrupted) {
			errand_group_leave(&waiter);
			if (rc < 0)
				return vt_fail(fail, rc, "%s", why.text);
			return waited;
		}
		if (kind == CLAIM_OF_FREQUENT && !b->frequent)
			claim_precedence(b, &waiter, waited_ms);
		if (!waited && claim_find(kind, "", other) == 1)
			job_print(&b->job, "waiting for %s", other);
		poll(NULL, 0, JOB_POLL_MS);
	}
}

static int take_turn(struct backup *b, const char *name, bool alone, struct vt_fail *fail)
{
	struct status_overview overview;
	on_signals(SIG_DFL);
	b->unit = name;
	b->unreported_polls = 0;
	b->tick = (struct backup_tick){on_tick, b};
	b->repository.tick = &b->tick;
	vt_message(b->holder, sizeof b->holder, "the %sbackup of %.32s on %.32s",
		   b->frequent ? "frequent " : "", b->job.subject, b->job.self);
	int waited = await(b, b->frequent ? CLAIM_OF_FREQUENT : CLAIM_OF_BACKUP, TURN_MS, fail);
	if (waited < 0)
		return waited;
	if (alone && !b->frequent && await(b, CLAIM_OF_FREQUENT, TURN_MS, fail) < 0) {
		errand_group_leave(&b->job.claim);
		return fail->code;
	}
	b->is_alone = alone;
	/* The other host may have lost its turn, and not given it up. */
	const struct status_unit *unit = job_overview(&overview, b->unit);
	b->paired = unit && !unit->host[1].gone;
	if (waited || !b->paired)
		poll(NULL, 0, LOST_TURN_MS);
	on_signals(on_signal);
	b->began_ns = vt_boottime_ns();
	return 0;
}

int backup_take_turn(struct backup *b, const char *name, struct vt_fail *fail)
{
	return take_turn(b, name, true, fail);
}

int backup_take_turn_to_save(struct backup *b, const char *name, struct vt_fail *fail)
{
	return take_turn(b, name, !shares(b), fail);
}

bool backup_be_alone(struct backup *b)
{
	uint64_t limit_ms = b->if_due ? ALONE_MS : PRECEDENCE_MS;
	if (b->is_alone || b->frequent)
		return b->is_alone;
	b->is_alone = await(b, CLAIM_OF_FREQUENT, b->has_waited_in_vain ? 0 : limit_ms, NULL) >= 0;
	b->has_waited_in_vain = !b->is_alone;
	if (!b->is_alone)
		job_print(&b->job, "a long frequent backup still runs, so checking and pruning are "
				   "left to the next night");
	return b->is_alone;
}

void backup_allow_company(struct backup *b)
{
	if (!shares(b) || b->frequent)
		return;
	errand_group_leave(&b->among_frequent);
	b->is_alone = false;
}

bool backup_has_company(void *ctx)
{
	const struct backup *b = ctx;
	return !b->is_alone && (claim_has_company(CLAIM_OF_FREQUENT, b->holder) ||
				claim_has_company(CLAIM_OF_BACKUP, b->holder));
}

enum exit_code backup_confirm(const char *kind, const char *name, bool yes)
{
	backup_flush_cache();
	on_signals(SIG_DFL);
	enum exit_code code = ask_for_name(kind, name, yes);
	on_signals(on_signal);
	return code;
}

void backup_end_turn(struct backup *b)
{
	on_signals(SIG_DFL);
	backup_flush_cache();
	errand_group_leave(&b->among_frequent);
	errand_group_leave(&b->job.claim);
	b->is_alone = false;
}
