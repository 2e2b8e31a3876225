// SPDX-License-Identifier: GPL-2.0-or-later
/* One unit's turn on this host: its backup, a second attempt, and the record of it. */
#include <errno.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "base/marks/task.h"
#include "commands/backups/care/care.h"
#include "commands/backups/save/internal.h"

#define NAME_POLL_MS 50

static struct vt_outcome outcome_of(const struct backup *b, time_t when, const char *why)
{
	struct vt_outcome o = {.time = when, .seconds = backup_took_s(b)};
	g_strlcpy(o.text, why, sizeof o.text);
	return o;
}

/* The last good backup of a unit may be a frequent one. */
bool backup_is_done_tonight(const struct backup *b)
{
	const struct backup_conf *conf = &b->repository.conf;
	struct vt_outcome nightly;
	time_t last = backup_last_good(b->job.subject);
	if (vt_outcome_load(b->job.subject, VT_NIGHTLY_BACKUP, &nightly))
		last = MIN(last, nightly.time);
	return backup_is_fresh(conf, last, time(NULL));
}

/* Before the first frequent backup, the last good one was the nightly one, or that was due. */
static void record_good(struct backup *b, struct vt_outcome good)
{
	struct vt_outcome nightly;
	if (!b->frequent) {
		backup_record(b, b->unit, VT_NIGHTLY_BACKUP, good);
	} else if (!vt_outcome_load(b->unit, VT_NIGHTLY_BACKUP, &nightly)) {
		nightly.time = backup_last_good(b->unit);
		if (!nightly.time)
			nightly.time = backup_night_began(&b->repository.conf, good.time) - 1;
		backup_record(b, b->unit, VT_NIGHTLY_BACKUP, nightly);
	}
	backup_record(b, b->unit, VT_GOOD_BACKUP, good);
}

/*
 * Returns true if the unit has a backup of this night, other than a frequent one. The repository is
 * searched too, because the host that made the backup may have died before it could record it. In a
 * repository that is damaged or unchecked, that host may not have read it back either, so there it
 * does not count.
 */
static bool has_fresh_point(struct backup *b)
{
	const struct backup_points *points = &b->repository.points;
	const struct backup_vm vm = backup_vm_of(b->unit);
	bool trusted = !b->reading.damage && !backup_is_unchecked(b);
	const struct backup_point *fresh = NULL;
	backup_identify(&b->repository, &vm);
	for (size_t i = 0; i < points->count; i++) {
		const struct backup_point *p = &points->point[i];
		if (p->own && p->good && !p->frequent && trusted && backup_is_of(p, &vm) &&
		    backup_is_fresh(&b->repository.conf, p->moment, time(NULL)))
			fresh = p;
	}
	if (fresh && !backup_is_done_tonight(b))
		record_good(b, backup_outcome_of(fresh));
	return fresh || backup_is_done_tonight(b);
}

enum exit_code backup_failed(const struct backup *b, const char *why)
{
	return vt_error(EX_FAILED, "%s: no backup was made: %s", b->job.subject, why);
}

/* Tries to remove the cause of `error`. Returns true if a second attempt may succeed. */
static bool clear_the_way(struct backup *b, int error)
{
	if (b->frequent || (error != -EUCLEAN && error != -ENOSPC) || !backup_be_alone(b))
		return false;
	if (error == -EUCLEAN && b->reading.damage != VT_DAMAGE_INSIDE)
		return backup_read_back_and_report(b, true);
	return error == -ENOSPC && backup_relieve_full(b);
}

/* A backup is named by the second at which it begins, and can take less than one. */
static bool is_name_taken(const struct backup *b, time_t now)
{
	return now == b->save.point.moment || now == backup_last_good(b->unit) ||
	       backup_has_moment(&b->repository.points, b->unit, now);
}

static int attempt(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail)
{
	int rc = backup_stage_await(b, fail);
	if (rc < 0)
		return rc;
	while (is_name_taken(b, time(NULL)))
		poll(NULL, 0, NAME_POLL_MS);
	backup_allow_company(b);
	rc = backup_make_point(b, unit, fail);
	backup_stage_leave(b);
	return rc;
}

static int save(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail)
{
	struct vt_fail first = {};
	b->rereads = false;
	int rc = attempt(b, unit, &first);
	if (rc == -EBADMSG)
		backup_record_misnamed(b, b->unit, first.text);
	b->rereads = rc == -EBADMSG || rc == -EILSEQ;
	if (rc < 0 && (b->rereads || clear_the_way(b, rc)))
		rc = attempt(b, unit, fail);
	else if (rc < 0)
		*fail = first;
	if (rc == -EUCLEAN && b->reading.damage != VT_DAMAGE_INSIDE && !b->frequent)
		backup_record_damage(b,
				     VT_WORD("no whole backup of %s can be made, and its older "
					     "ones may be affected",
					     b->unit),
				     fail);
	if (rc == -ENOSPC && b->reading.damage > VT_DAMAGE_HEALED)
		vt_fail(fail, rc,
			"the repository has no free space, and is not pruned while it is damaged; "
			"make room on its disk, or begin a new one as " BACKUP_SECTION_DAMAGE
			" describes");
	return rc;
}

/* The timers do this on both hosts by themselves. */
static void have_other_host_hash(struct backup *b)
{
	struct job *job = &b->job;
	if (b->repository.conf.engine != BACKUP_COMMAND && job_is_online(job, job_other_node(job)))
		job_relay_and_forget(job, job->other, ARGV("backup", "--hash", b->unit));
}

static void print_saved(const struct backup *b)
{
	char took[VT_DURATION_TEXT];
	g_autofree char *read = g_format_size_full(b->read_bytes, G_FORMAT_SIZE_IEC_UNITS);
	job_print(&b->job, "saved as %s, in %s; %s were read", b->save.point.name,
		  vt_duration_text(backup_took_s(b), took), read);
}

static enum exit_code use_turn(struct backup *b, const struct vt_unitconf *unit)
{
	struct vt_fail fail = {};
	const struct backup_vm vm = backup_vm_of(b->unit);
	int rc = backup_list_and_check_if_due(b, &fail);
	if (rc == 0 && b->if_due && has_fresh_point(b))
		return EX_DONE;
	/*
	 * The VM may have moved during the wait for the turn. That does not count as a failed
	 * attempt.
	 */
	if (rc == 0 && backup_check_may_continue(b, true, &fail) < 0)
		return backup_failed(b, fail.text);
	if (rc == 0 && !b->if_due && !b->frequent)
		have_other_host_hash(b);
	if (rc == 0)
		rc = save(b, unit, &fail);
	/* The VM may have been deleted meanwhile, and another one may get its name. */
	bool is_still_there = strcmp(backup_vm_of(b->unit).uuid, vm.uuid) == 0;
	if (is_still_there && rc == 0)
		record_good(b, outcome_of(b, b->save.point.moment, b->lack));
	else if (is_still_there)
		backup_record(b, b->unit, VT_FAILED_BACKUP, outcome_of(b, time(NULL), fail.text));
	if (rc < 0)
		return backup_failed(b, fail.text);
	print_saved(b);
	b->has_saved = !b->frequent;
	if (!b->frequent)
		backup_tidy(b);
	return EX_DONE;
}

enum exit_code backup_save_here(struct backup *b, const struct vt_unitconf *unit)
{
	struct vt_fail fail = {};
	if (backup_take_turn_to_save(b, b->job.subject, &fail) < 0)
		return backup_failed(b, fail.text);
	b->task = vt_task_begin(unit->name, VT_TASK_BACKUP);
	enum exit_code code = use_turn(b, unit);
	if (b->task >= 0)
		close(b->task);
	backup_end_turn(b);
	return code;
}
