// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A checkpoint restarts the activity logs, so that what a resync has to compare stays bounded.
 * First both hosts flush, then the target stores its new log, and then the source does. In between
 * their ids differ, and after a crash everything is compared.
 */
#include <errno.h>

#include "mirror/path/changes/internal.h"
#include "mirror/path/changes/activity_log.h"
#include "protocol/wire/activity_block.h"

/*
 * The times between two checkpoints. A guest that touches more than an activity log holds marks
 * everything dirty meanwhile, and waits for nothing. So the next checkpoint comes late if the log
 * is soon long again.
 */
#define APART_NS 10000000000u
#define IN_VAIN_NS 600000000000u
#define BUSY_NS 60000000000u
#define UNFINISHED_NS 1000000000u

static bool is_current(const struct activity_log *l)
{
	return l->marks && l->checkpoint.gen == l->path->gen;
}

/* ---- the source ---- */

bool checkpoint_begin(struct data_path *path, uint64_t now_ns)
{
	struct activity_log *l = changes_activity_log(path);
	if (!l || !l->marks || l->flushing || l->next.id)
		return false;
	struct checkpoint *cp = &l->checkpoint;
	/* The guest writes everywhere, and would wait for each region again and again. */
	cp->in_vain |=
	    cp->began_ns && store_activity_is_long(l->regions) && now_ns - cp->began_ns < BUSY_NS;
	uint64_t apart_ns = APART_NS;
	if (cp->unfinished)
		apart_ns = UNFINISHED_NS;
	else if (cp->in_vain)
		apart_ns = IN_VAIN_NS;
	if (!(cp->unfinished || store_activity_is_long(l->regions)) ||
	    now_ns - cp->began_ns < apart_ns)
		return false;
	cp->began_ns = now_ns;
	cp->gen = path->gen;
	store_activity_mark(l->regions);
	changes_touch_all(path);
	return true;
}

bool checkpoint_counts(const struct data_path *path)
{
	return is_current(changes_activity_log(path));
}

void checkpoint_ask(struct data_path *path)
{
	changes_activity_log(path)->checkpoint.unfinished = true;
}

void checkpoint_answered(struct data_path *path, uint64_t id, int res)
{
	struct activity_log *l = changes_activity_log(path);
	if (res < 0) {
		activity_log_give_up(l, 0, "the other host keeps none");
		return;
	}
	l->next.base = store_activity_base(l->regions);
	l->next.id = id;
	activity_log_write(l);
}

/* ---- the target ---- */

/* Nothing else runs: a flush is a barrier. */
bool checkpoint_on_flush(struct path_op *op, void (*done)(struct path_op *op, int res))
{
	struct data_path *path = op->path;
	struct activity_log *l = changes_activity_log(path);
	if (op->offset == 0)
		return false;
	if (op->offset == FRAME_MARKS_LOG) {
		if (l && l->marks) {
			l->checkpoint.gen = op->gen;
			store_activity_mark(l->regions);
			changes_touch_all(path);
		}
		return false;
	}
	if (!l || !is_current(l) || op->gen != path->gen || path->disk_error ||
	    !activity_id_ok(op->offset)) {
		done(op, -ESTALE);
		return true;
	}
	op->rw_done = done;
	l->checkpoint.asked = op;
	l->checkpoint.unfinished = true; /* as far as this host knows */
	l->next.base = store_activity_base(l->regions);
	l->next.id = op->offset;
	activity_log_write(l);
	return true;
}

/* ---- both ---- */

void checkpoint_stored(struct activity_log *l, bool good)
{
	struct path_op *op = l->checkpoint.asked;
	l->checkpoint.asked = NULL;
	if (op)
		op->rw_done(op, good ? 0 : -ESTALE);
	else if (good)
		l->checkpoint.unfinished = false;
	l->checkpoint.in_vain = good && store_activity_is_long(l->regions);
}
