// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/worker/undo.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "base/text/advice.h"
#include "protocol/core/eralog.h"
#include "mirror/worker/worker.h"
#include "mirror/path/resync/older_copy.h"
#include "mirror/path/verify/verify.h"
#include "mirror/store/clone.h"
#include "mirror/store/room.h"

/*
 * The interval for polling the helper process. The source waits for it, and it mostly takes a few
 * milliseconds. So the interval starts short, and grows with the elapsed time.
 */
#define POLL_MIN_NS 1000000u
#define POLL_ELAPSED_DIVISOR 16
#define POLL_MAX_NS 20000000u
#define SECOND_NS 1000000000u
#define AGAIN_NS 60000000000u	      /* between attempts, with undo = required */
#define DELETE_AGAIN_NS 600000000000u /* between attempts to delete */

static struct worker *worker_of(struct ring_timer *t)
{
	return (struct worker *)((char *)t - offsetof(struct worker, undo.timer));
}

bool worker_undo_usable(const struct worker *w)
{
	return w->undo.there && w->core.d.standing == CORE_SYNCING && w->core.d.undo != 0 &&
	       w->core.d.undo == w->undo.older.era;
}

/* Arms the timer only if there is work to follow, which is seldom. */
static void schedule_poll(struct worker *w)
{
	struct worker_undo *u = &w->undo;
	uint64_t now = vt_boottime_ns(),
		 soon = POLL_MIN_NS + (now - u->begun_ns) / POLL_ELAPSED_DIVISOR;
	if (u->busy)
		ring_timer_arm(w->ring, &u->timer, now + (soon < POLL_MAX_NS ? soon : POLL_MAX_NS));
	else if (u->go_waits || u->there || u->rest)
		ring_timer_arm(w->ring, &u->timer, now + SECOND_NS);
}

/* ---- the process that does it ---------------------------------------------------------------- */

static int start_job(struct worker *w, const char *what)
{
	struct worker_undo *u = &w->undo;
	const struct core_era *last = core_eralog_last(&w->core.d.log);
	char self[16], era[24];
	snprintf(self, sizeof self, "%d", (int)getpid());
	snprintf(era, sizeof era, "%llu", last ? (unsigned long long)last->number : 0ull);
	const char *argv[] = {"/proc/self/exe",
			      WORKER_JOB_OPTION,
			      self,
			      w->conf.name,
			      what,
			      w->conf.store,
			      u->job == WORKER_KEEPS ? era : NULL,
			      NULL};
	pid_t pid = vt_spawn(argv, -1, VT_SPAWN_DETACHED);
	u->pid = pid > 0 ? pid : 0;
	u->busy = pid > 0;
	u->begun_ns = vt_boottime_ns();
	if (pid < 0)
		vt_log(VT_WARN, w->conf.name,
		       "cannot start a process for the older copy of the data: %s", strerror(-pid));
	return pid < 0 ? pid : 0;
}

/* Kills a helper that is deleting, because that can wait. */
static void stop_deleting(const struct worker_undo *u)
{
	if (u->pid && u->job == WORKER_DELETES)
		kill(u->pid, SIGKILL);
}

/* ---- space ---------------------------------------------------------------------------------- */

/* Returns true if space is short and the unit's file does not require an older copy. */
static bool needs_the_space(const struct worker *w)
{
	struct path_progress p;
	struct statvfs fs;
	data_path_progress(w->path, &p);
	return w->conf.undo != VT_UNDO_REQUIRED &&
	       (p.no_space || (statvfs(w->conf.store, &fs) == 0 && store_room_lacks(&fs)));
}

/*
 * Gives up the older copy if space is short. Overwritten data is still saved until the copy is
 * durably marked as invalid.
 */
static void make_room(struct worker *w)
{
	struct worker_undo *u = &w->undo;
	struct vt_fail fail = {};
	if (!worker_undo_usable(w) || !needs_the_space(w))
		return;
	if (store_older_give_up(w->conf.store, &fail) < 0)
		worker_die(w, "unit %s: the older copy in %s cannot be deleted: %s. Check the disk",
			   w->conf.name, w->conf.store, fail.text);
	older_copy_end(w->path);
	u->there = false;
	u->rest = true;
	u->cleanup_ns = 0;
	snprintf(u->why, sizeof u->why,
		 "the older copy was deleted during this resynchronisation, because the disk is "
		 "nearly full");
	w->shown_valid = false;
	vt_log(VT_WARN, w->conf.name, "%s: %s", u->why, w->conf.store);
}

/* ---- before the first overwrite -------------------------------------------------------------- */

/*
 * Returns true if the data is unchanged since the copy was begun. A write would have begun an era.
 */
static bool is_as_it_was(const struct worker *w)
{
	const struct core_era *last = core_eralog_last(&w->core.d.log);
	return last && last->id == w->undo.era_id && w->core.d.standing != CORE_SYNCING &&
	       w->core.role == CORE_SECONDARY;
}

/* Passes the held GO to the core, unless an older copy is required and there is none. */
static void go_on(struct worker *w)
{
	struct worker_undo *u = &w->undo;
	if (!u->go_waits)
		return;
	if (!u->there && w->conf.undo == VT_UNDO_REQUIRED) {
		u->again_ns = vt_boottime_ns() + AGAIN_NS;
		return;
	}
	u->go_waits = false;
	w->core.config.keeps_undo = u->there;
	worker_event(w, &u->go);
}

static void none_kept(struct worker *w, const char *why)
{
	struct worker_undo *u = &w->undo;
	bool required = w->conf.undo == VT_UNDO_REQUIRED;
	snprintf(u->why, sizeof u->why, "%s%s",
		 required ? "the unit's file says undo = required, but no older copy can be kept: "
			  : "no older copy is kept during this resynchronisation: ",
		 why);
	w->shown_valid = false;
	vt_log(VT_WARN, w->conf.name, "%s%s", u->why, required ? "; trying again each minute" : "");
	go_on(w);
}

static bool had_no_space(int status)
{
	return WIFEXITED(status) && WEXITSTATUS(status) == WORKER_JOB_NO_SPACE;
}

static bool took_too_long(int status)
{
	return WIFSIGNALED(status) && WTERMSIG(status) == SIGALRM;
}

/* Returns why the helper has made no usable copy, given its wait status. */
static const char *reason_of(int status)
{
	if (status == 0)
		return "the store has changed while it was made";
	if (took_too_long(status))
		return "it took too long";
	return had_no_space(status) ? "the disk is full" : "the log has the reason";
}

static bool shares(const struct worker_undo *u)
{
	return u->can && !u->use_links;
}

/*
 * Returns true if the next attempt (maintain_older_copy) is to use hard links. Reflinks take time
 * for each extent, and an image may have millions. A file system may also refuse them for single
 * files, with all kinds of errors. Links have neither problem. If links fail too, they are no
 * longer preferred.
 */
static bool turns_to_links(struct worker *w, int status)
{
	if (status == 0 || had_no_space(status))
		return false;
	w->undo.use_links = shares(&w->undo);
	if (!w->undo.use_links)
		return false;
	vt_log(VT_NOTICE, w->conf.name,
	       "no reflinks for the older copy of the data: %s. Trying a file instead",
	       reason_of(status));
	return true;
}

static void copied(struct worker *w, int status)
{
	struct worker_undo *u = &w->undo;
	u->there = status == 0 && is_as_it_was(w) &&
		   store_older_find(w->conf.store, &u->older, NULL) == STORE_OLDER_KEPT;
	u->rest = true; /* an earlier copy, or this one, may be left to delete */
	u->foreign = false;
	u->cleanup_ns = 0;
	if (!u->there) {
		if (!turns_to_links(w, status))
			none_kept(w, reason_of(status));
		return;
	}
	u->why[0] = '\0';
	vt_log(VT_NOTICE, w->conf.name,
	       "the data as it is now is kept until the resynchronisation has ended");
	go_on(w);
}

/* The copy is made after a flush, because it must include all that was received. */
static void on_flushed(void *ctx, int res)
{
	struct worker *w = ctx;
	w->undo.busy = false;
	if (w->ending || !w->undo.go_waits)
		return;
	if (res < 0 || stream_lacks(w->path) || !is_as_it_was(w))
		none_kept(w, "this host's copy is incomplete");
	else if (needs_the_space(w))
		none_kept(w, "the disk is nearly full");
	else if (start_job(w, shares(&w->undo) ? "keep" : "link") < 0)
		none_kept(w, "the log has the reason");
}

static void begin(struct worker *w)
{
	struct worker_undo *u = &w->undo;
	const struct core_era *last = core_eralog_last(&w->core.d.log);
	older_copy_end(w->path); /* of the last resync, if that copy could not be deleted yet */
	u->there = false;
	u->job = WORKER_KEEPS;
	u->busy = true;
	u->begun_ns = vt_boottime_ns();
	u->era_id = last ? last->id : 0;
	path_flush(w->path, on_flushed, w);
}

bool worker_undo_intercept_go(struct worker *w, const struct core_event *e)
{
	struct worker_undo *u = &w->undo;
	const struct core_state *s = &w->core;
	if (e->u.msg.msg.type != CORE_MSG_GO)
		return false;
	w->core.config.keeps_undo = false;
	u->why[0] = '\0';
	make_room(w);
	/* A VM that runs on this copy is ended at once. A copy that is incomplete already is not
	 * worth it; the older one stays. */
	if (s->role != CORE_SECONDARY || s->d.standing == CORE_SYNCING || s->d.log.count == 0 ||
	    w->conf.undo == VT_UNDO_OFF)
		return false;
	u->go = *e;
	u->go_waits = true;
	w->shown_valid = false;
	u->again_ns = 0;
	stop_deleting(u);
	if (!u->busy)
		begin(w);
	schedule_poll(w);
	return true;
}

/* ---- until it is not needed any more --------------------------------------------------------- */

/* Starts deleting the leftovers and, if all is set, the older copy too. */
static void discard(struct worker *w, bool all)
{
	struct worker_undo *u = &w->undo;
	u->job = WORKER_DELETES;
	u->there &= !all;
	u->rest = start_job(w, all ? "drop" : "tidy") < 0;
	u->cleanup_ns = vt_boottime_ns() + DELETE_AGAIN_NS;
}

/* Stops the ring so that main() does the exchange: a callback cannot close the data path. */
static void exchange_soon(struct worker *w)
{
	w->undo.returns = false;
	w->undo.back = true;
	ring_stop(w->ring);
}

/*
 * Ends the worker, because the core is in the middle of a step. The operator first gets the reason.
 */
static void not_restored(struct worker *w, int status)
{
	char text[512 + 3 * VT_PATH_MAX];
	const char *store = w->conf.store;
	bool damaged = WIFEXITED(status) && WEXITSTATUS(status) == WORKER_JOB_DAMAGED;
	vt_message(text, sizeof text,
		   "unit %s: the older copy %s; the unit's log has the details. This host was not "
		   "forced. %s To give the older copy up and use the incomplete one, run `%s`, "
		   "then force-primary again",
		   w->conf.name,
		   damaged ? "is damaged, so no file was changed" : "cannot be restored",
		   damaged ? "If you can, start the other host instead."
			   : "Correct the cause, then run the command again.",
		   VT_SHELL("mv", VT_WORD("%s/before", store),
			    VT_WORD("%s/before.damaged", store)));
	if (w->force_id)
		worker_reply(w, w->force_id, -EIO, text);
	worker_die(w, "%s", text);
}

static void job_ended(struct worker *w, int status)
{
	struct worker_undo *u = &w->undo;
	u->pid = 0;
	u->busy = false;
	/*
	 * A killed helper cannot log the reason. Its own alarm and stop_deleting are expected
	 * causes.
	 */
	if (WIFSIGNALED(status) && !took_too_long(status) && u->job != WORKER_DELETES)
		vt_log(VT_WARN, w->conf.name,
		       "the process for the older copy in %s was ended by signal %d (%s)",
		       w->conf.store, WTERMSIG(status), strsignal(WTERMSIG(status)));
	if (u->job == WORKER_KEEPS)
		copied(w, status);
	else if (u->job == WORKER_DELETES)
		u->rest |= status != 0;
	else if (status == 0)
		exchange_soon(w);
	else
		not_restored(w, status);
}

/* What was overwritten is put back first, which may take as long as the disk needs. */
static void restore(struct worker *w)
{
	struct worker_undo *u = &w->undo;
	w->actions.since_ns = vt_boottime_ns();
	stop_deleting(u);
	if (u->busy)
		return;
	vt_log(VT_NOTICE, w->conf.name, "putting back what the resynchronisation has overwritten");
	u->job = WORKER_RESTORES;
	if (start_job(w, "restore") < 0)
		job_ended(w, -1);
}

static void maintain_older_copy(struct worker *w, uint64_t now)
{
	const struct worker_undo *u = &w->undo;
	/* During a decision of the core, the older copy may be about to become valid. */
	if (!w->opened || w->ending || w->actions.waiting || w->event_count > 0)
		return;
	if (w->core.phase == CORE_TARGET)
		make_room(w); /* also while something else is deleted, which may take long */
	if (!worker_undo_usable(w))
		/* Likewise, no write should wait or fail for an unusable copy. */
		older_copy_end(w->path);
	if (u->busy)
		return;
	if (u->go_waits && w->core.phase != CORE_LINKING) {
		w->undo.go_waits = false; /* the source is gone, or this host is to have the VM */
	} else if (u->go_waits) {
		if (now >= u->again_ns)
			begin(w);
	} else if (u->there && !worker_undo_usable(w)) {
		vt_log(VT_NOTICE, w->conf.name,
		       "the older copy of the data is not needed any more, and is deleted");
		discard(w, true);
	} else if (u->rest && now >= u->cleanup_ns && !u->foreign) {
		discard(w, !u->there);
	}
}

static void on_timer(struct ring_timer *t)
{
	struct worker *w = worker_of(t);
	int status;
	if (w->undo.pid && waitpid(w->undo.pid, &status, WNOHANG) == w->undo.pid)
		job_ended(w, status);
	if (w->undo.returns)
		restore(w);
	else
		maintain_older_copy(w, vt_boottime_ns());
	schedule_poll(w);
}

/* ---- the way back ---------------------------------------------------------------------------- */

static void exchange(struct worker *w)
{
	struct vt_fail fail = {};
	if (store_older_exchange(w->conf.store, &fail) < 0)
		worker_die(w, "unit %s: the older copy in %s: %s. Check the disk", w->conf.name,
			   w->conf.store, fail.text);
}

void worker_undo_start(struct worker *w, bool damaged)
{
	struct worker_undo *u = &w->undo;
	struct vt_fail fail = {};
	bool leads_back = w->first.standing == CORE_SYNCING && w->first.undo != 0;
	int dir = open(w->conf.store, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	u->can = dir >= 0 && w->conf.undo != VT_UNDO_OFF && store_can_clone(dir);
	if (dir >= 0)
		close(dir);
	int place = store_older_find(w->conf.store, &u->older, &fail);
	/*
	 * The resync would overwrite the copy's files without saving anything. A later worker that
	 * can read the copy would then return to that damaged state.
	 */
	if (leads_back && place < 0 && place != -ESTALE && place != -EBADMSG)
		worker_die(w,
			   "unit %s: the older copy in %s cannot be read: %s. Check the disk. To "
			   "give it up, run `%s`",
			   w->conf.name, w->conf.store, fail.text,
			   VT_SHELL("mv", VT_WORD("%s/before", w->conf.store),
				    VT_WORD("%s/before.damaged", w->conf.store)));
	if (place < 0)
		vt_log(VT_WARN, w->conf.name, "the older copy in %s is not used: %s", w->conf.store,
		       fail.text);
	/* The exchange was not recorded, and the operator got no answer, so it is reverted. */
	if (place == STORE_OLDER_IN_USE && leads_back)
		exchange(w);
	/*
	 * The lost record may have stated that `data` is being overwritten. Only a later era would
	 * prove that this has ended.
	 */
	const struct core_era *last = core_eralog_last(&w->first.log);
	if (damaged && place == STORE_OLDER_KEPT && last && last->number == u->older.era) {
		w->first.standing = CORE_SYNCING;
		w->first.undo = u->older.era;
	}
	u->there = place > STORE_OLDER_NONE;
	u->foreign = place < 0;
	u->rest = store_older_leftovers(w->conf.store);
	u->timer.fire = on_timer;
	schedule_poll(w);
}

void worker_undo_refresh(struct worker *w)
{
	struct store_older older;
	if (worker_undo_usable(w) &&
	    store_older_find(w->conf.store, &older, NULL) == STORE_OLDER_NONE) {
		w->undo.there = false;
		w->shown_valid = false;
	}
}

enum core_event_type worker_undo_request(struct worker *w)
{
	enum core_reason why;
	bool back = worker_undo_usable(w) && worker_dry_run_force(w, vt_boottime_ns(), &why) == 0;
	return back ? CORE_EVENT_UNDO : CORE_EVENT_FORCE;
}

void worker_undo_target(struct worker *w)
{
	if (!worker_undo_usable(w))
		older_copy_end(w->path);
	else if (w->undo.older.linked)
		older_copy_begin(w->path, w->conf.store);
}

void worker_undo_back(struct worker *w)
{
	w->undo.returns = w->undo.older.linked;
	if (w->undo.returns)
		schedule_poll(w);
	else
		exchange_soon(w);
}

bool worker_undo_exchange(struct worker *w)
{
	struct worker_undo *u = &w->undo;
	if (!u->back)
		return false;
	u->back = false;
	verify_stop(w->verify, "the unit returns to its older copy");
	older_copy_end(w->path);
	data_path_close(w->path);
	verify_free(w->verify);
	w->verify = NULL;
	w->path = NULL;
	exchange(w);
	worker_open_path(w);
	w->incomplete = false;
	worker_action_done(w);
	return true;
}

/* ---- what is said of it ---------------------------------------------------------------------- */

const char *worker_undo_why(const struct worker *w)
{
	bool waits = w->undo.go_waits && w->core.phase == CORE_LINKING;
	return waits || w->core.phase == CORE_TARGET ? w->undo.why : "";
}

void worker_undo_describe(const struct worker *w, char *changes, char *loses, size_t cap)
{
	char when[32] = "a time not known";
	struct tm tm;
	time_t at = w->undo.older.last_write_s;
	if (!worker_undo_usable(w))
		return;
	if (gmtime_r(&at, &tm))
		strftime(when, sizeof when, "%Y-%m-%dT%H:%M:%SZ", &tm);
	long minutes = (long)(time(NULL) - at) / 60;
	snprintf(changes, cap,
		 "the end of the resynchronisation, which continues by itself when %s is "
		 "available. If %s is lost for good, run `vmtwin lost %s`: it returns to the copy "
		 "from before the resynchronisation",
		 w->who.peer_name, w->who.peer_name, w->who.peer_name);
	snprintf(loses, cap,
		 "all that the VM has written since %s, %ld h %ld min ago. This host's copy is "
		 "incomplete, so it returns to the one from before the resynchronisation, which is "
		 "consistent",
		 when, minutes / 60, minutes % 60);
}
