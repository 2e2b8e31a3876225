// SPDX-License-Identifier: GPL-2.0-or-later
/* When the repository is read back, and what is said and kept of the result. */
#include <errno.h>
#include <string.h>

#include "base/conf/digest.h"
#include "commands/backups/backup.h"

void backup_record(const struct backup *b, const char *unit, enum vt_outcome_kind kind,
		   struct vt_outcome outcome)
{
	int rc = vt_outcome_record(unit, kind, &outcome, NULL);
	if (rc < 0)
		job_say(&b->job,
			"the status will not show this result, which cannot be recorded: %s",
			strerror(-rc));
}

static void record_for_all(const struct backup *b, enum vt_outcome_kind kind,
			   const struct vt_outcome *outcome)
{
	for (int i = 0; i < b->unit_count; i++)
		backup_record(b, b->units[i], kind, *outcome);
}

static struct vt_outcome newest(const struct backup *b, enum vt_outcome_kind kind)
{
	struct vt_outcome found = {.order = 0}, one;
	for (int i = 0; i < b->unit_count; i++)
		if (vt_outcome_load(b->units[i], kind, &one) && one.order > found.order)
			found = one;
	return found;
}

/* The other host may have read since this one's last turn. The address is not for every account. */
static void load_reading(struct backup *b)
{
	char source[VT_HASH_MAX];
	struct vt_outcome last = newest(b, VT_READ_BACK);
	vt_digest_text(b->repository.conf.shown, source);
	if (strcmp(last.source, source) == 0 && last.order > b->reading.order)
		b->reading = last;
	snprintf(b->reading.source, sizeof b->reading.source, "%s", source);
}

static bool report(struct backup *b, int rc, const struct vt_fail *fail)
{
	const struct backup_points *points = &b->repository.points;
	if (rc < 0) {
		struct vt_outcome failure = {.time = time(NULL)};
		snprintf(failure.text, sizeof failure.text, "%s", fail->text);
		if (rc != -EINTR)
			record_for_all(b, VT_FAILED_READ_BACK, &failure);
		vt_error(EX_FAILED, "the repository was not read back: %s", fail->text);
		return false;
	}
	record_for_all(b, VT_READ_BACK, &b->reading);
	if (b->reading.damage)
		printf("%s\n", b->reading.text);
	for (size_t i = 0; i < points->count; i++)
		if (points->point[i].good && points->point[i].damaged)
			printf("  damaged: %s\n", points->point[i].name);
	return true;
}

bool backup_read(struct backup *b, bool all)
{
	char took[VT_DURATION_TEXT];
	struct vt_fail fail = {0};
	b->began_ns = vt_boottime_ns();
	printf("reading back what is saved in %s\n", b->repository.conf.shown);
	int rc = backup_read_back(&b->repository, &b->reading, all, &fail);
	if (rc == 1) {
		record_for_all(b, VT_READ_BACK, &b->reading);
		rc = backup_read_back(&b->repository, &b->reading, all, &fail);
	}
	b->reading.seconds = backup_took_s(b);
	if (rc == 0 && !b->reading.damage)
		printf("what was read is sound; that took %s\n",
		       vt_duration_text(b->reading.seconds, took));
	return report(b, rc, &fail);
}

bool backup_reassess(struct backup *b)
{
	struct vt_fail fail = {0};
	load_reading(b);
	return b->reading.damage != VT_DAMAGE_LACKING ||
	       report(b, backup_assess(&b->repository, &b->reading, &fail), &fail);
}

int backup_record_damage(struct backup *b, const char *what, struct vt_fail *fail)
{
	vt_fail(fail, -EUCLEAN, "the repository is damaged: %s; see \"Damage\" in " BACKUP_GUIDE,
		what);
	b->reading.time = time(NULL);
	b->reading.damage = VT_DAMAGE_INSIDE;
	snprintf(b->reading.text, sizeof b->reading.text, "%s", fail->text);
	record_for_all(b, VT_READ_BACK, &b->reading);
	return fail->code;
}

static int list(struct backup *b, struct vt_fail *fail)
{
	int rc = backup_list(&b->repository, fail);
	if (rc == 0 && b->repository.old_tags)
		printf("Some points have a tag from an older borg, which this borg rejects. vmtwin "
		       "can use them, but 'borg check --repair' would DELETE them. See \"Old "
		       "tags\" in " BACKUP_GUIDE "\n");
	if (rc != -EUCLEAN)
		return rc;
	return backup_record_damage(b, "its list of points cannot be read, so none can be restored",
				    fail);
}

/* It comes before the night's backups, so that these do not build on what it finds damaged. */
int backup_look_at_repository(struct backup *b, struct vt_fail *fail)
{
	struct backup_repository *r = &b->repository;
	if (r->conf.engine == BACKUP_COMMAND)
		return 0;
	load_reading(b);
	if (b->has_read)
		return backup_list_names(r, fail);
	int rc = list(b, fail);
	if (rc < 0)
		return rc;
	b->has_read = true;
	if (!backup_is_fresh(&r->conf, b->reading.time, time(NULL)) ||
	    (!b->if_due && backup_is_small(&r->points)))
		backup_read(b, false);
	return 0;
}

/* Another pair's points stay: its own backups may still heal them. */
static int delete_damaged(struct backup *b, struct vt_fail *fail)
{
	struct backup_repository *r = &b->repository;
	if (b->reading.damage != VT_DAMAGE_LACKING)
		return vt_fail(fail, -EINVAL,
			       "no point is known to lack data, so none was deleted; run `vmtwin "
			       "backup --check`");
	int rc = backup_assess(r, &b->reading, fail);
	for (size_t i = 0; i < r->points.count && rc == 0; i++) {
		const struct backup_point *p = &r->points.point[i];
		if (!p->good || !p->damaged)
			continue;
		if (!p->own)
			printf("%s stays, because another pair has made it; delete it with %s "
			       "itself\n",
			       p->name, backup_engine_names[r->conf.engine]);
		else if (backup_is_last_hope(&r->points, p))
			printf("%s stays, because %s has no later point that is whole; run `%s` "
			       "first. If that VM is gone, delete it with %s itself\n",
			       p->name, p->unit, VT_SHELL("vmtwin", "backup", p->unit),
			       backup_engine_names[r->conf.engine]);
		else if ((rc = backup_delete(r, p, fail)) == 0)
			printf("%s is deleted\n", p->name);
	}
	return rc < 0 ? rc : backup_delete_incomplete(r, NULL, fail);
}

int backup_check(struct backup *b, bool deletes)
{
	struct vt_fail fail = {0};
	if (backup_take_turn(b, b->unit_count > 0 ? b->units[0] : "", &fail) < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	load_reading(b);
	int rc = list(b, &fail);
	if (rc == 0 && deletes)
		rc = delete_damaged(b, &fail);
	bool done = rc == 0 &&
		    (deletes ? report(b, backup_assess(&b->repository, &b->reading, &fail), &fail)
			     : backup_read(b, true));
	backup_end_turn(b);
	if (rc < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	return done && b->reading.damage <= VT_DAMAGE_HEALED ? EX_DONE : EX_FAILED;
}
