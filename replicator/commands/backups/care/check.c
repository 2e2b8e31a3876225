// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides when the repository is read back, and prints and records the result. */
#include <errno.h>
#include <string.h>
#include <sys/param.h>

#include "base/conf/digest.h"
#include "commands/backups/care/care.h"

#define READINGS_MAX 3 /* of one VM's backups, in the search for one that is whole */

/*
 * Loads the newest result, because the other host may have read the repository back since this
 * host's last turn. Only a digest of the address is recorded, because not every account may see the
 * address.
 */
static void load_reading(struct backup *b)
{
	char source[VT_HASH_MAX];
	struct vt_outcome last = backup_newest_outcome(b, VT_READ_BACK);
	vt_digest_text(b->repository.conf.shown, source);
	if (strcmp(last.source, source) == 0 && last.order > b->reading.order)
		b->reading = last;
	snprintf(b->reading.source, sizeof b->reading.source, "%s", source);
}

void backup_print_known_damage(struct backup *b)
{
	load_reading(b);
	if (b->reading.damage > VT_DAMAGE_HEALED)
		vt_error(EX_DONE, "%s", b->reading.text);
}

/*
 * While the damaged data is still there, the engines' checks may not say which backups use it. Then
 * a backup counts only if it can be read.
 */
static const struct backup_point *find_last_whole(struct backup *b, const struct backup_vm *vm,
						  time_t until)
{
	for (int tries = 0; tries < READINGS_MAX; tries++) {
		struct backup_point *point = backup_last_whole(&b->repository.points, vm, until);
		if (!point)
			return NULL;
		if (b->reading.damage != VT_DAMAGE_INSIDE ||
		    !backup_is_spoilt(backup_read_point(&b->repository, point, NULL)))
			return point;
		point->damaged = true;
	}
	return NULL;
}

static void correct_last_good(struct backup *b, const char *unit, const char *why)
{
	const struct backup_vm vm = backup_vm_of(unit);
	time_t recorded = backup_last_good(unit), now = time(NULL);
	backup_identify(&b->repository, &vm);
	const struct backup_point *whole = find_last_whole(b, &vm, MAX(recorded, now));
	if ((whole ? whole->moment : 0) == recorded)
		return;
	struct vt_outcome none = {.time = recorded};
	g_strlcpy(none.text, why, sizeof none.text);
	if (whole)
		backup_record(b, unit, VT_GOOD_BACKUP, backup_outcome_of(whole));
	else
		backup_record(b, unit, VT_DAMAGED_BACKUP, none);
}

void backup_correct_last_good(struct backup *b, const char *why)
{
	for (int i = 0; i < b->unit_count; i++)
		correct_last_good(b, b->units[i], why);
}

static void record_reading(struct backup *b)
{
	enum vt_damage before = backup_newest_outcome(b, VT_READ_BACK).damage;
	backup_record_for_all(b, VT_READ_BACK, &b->reading);
	if (MAX(before, b->reading.damage) > VT_DAMAGE_HEALED)
		backup_correct_last_good(b, "");
}

static bool report(struct backup *b, int rc, const struct vt_fail *fail)
{
	const struct backup_points *points = &b->repository.points;
	if (rc < 0) {
		struct vt_outcome failure = {.time = time(NULL)};
		snprintf(failure.text, sizeof failure.text, "%s", fail->text);
		if (rc != -EINTR)
			backup_record_for_all(b, VT_FAILED_READ_BACK, &failure);
		vt_error(EX_FAILED, "the repository was not read back: %s", fail->text);
		return false;
	}
	record_reading(b);
	if (b->reading.damage)
		printf("%s\n", b->reading.text);
	for (size_t i = 0; i < points->count; i++)
		if (points->point[i].good && points->point[i].damaged)
			printf("  damaged: %s\n", points->point[i].name);
	const struct backup_foreign_archives *strangers = &b->repository.damaged_foreign;
	if (strangers->count > 0)
		printf("Archives of other machines lack data: %zu, such as %s. Tell their owners\n",
		       strangers->count, strangers->first);
	return true;
}

bool backup_read_back_and_report(struct backup *b, bool all)
{
	char took[VT_DURATION_TEXT];
	struct vt_fail fail = {};
	b->began_ns = vt_boottime_ns();
	printf("reading back what is saved in %s\n", b->repository.conf.shown);
	int rc = backup_read_back(&b->repository, &b->reading, all, &fail);
	b->reading.seconds = backup_took_s(b);
	if (rc == 0 && !b->reading.damage && b->repository.damaged_foreign.count == 0)
		printf("what was read is sound; that took %s\n",
		       vt_duration_text(b->reading.seconds, took));
	return report(b, rc, &fail);
}

bool backup_assess_and_report(struct backup *b)
{
	struct vt_fail fail = {};
	return report(b, backup_assess(&b->repository, &b->reading, &fail), &fail);
}

bool backup_reassess(struct backup *b)
{
	load_reading(b);
	return b->reading.damage != VT_DAMAGE_LACKING || backup_assess_and_report(b);
}

int backup_record_damage(struct backup *b, const char *what, struct vt_fail *fail)
{
	vt_fail(fail, -EUCLEAN,
		"the repository is damaged: %s. Check its disks and cables, and then run `vmtwin "
		"backup --repair`. If that does not help, begin a new repository; "
		"see " BACKUP_SECTION_DAMAGE,
		what);
	b->reading.time = time(NULL);
	b->reading.damage = VT_DAMAGE_INSIDE;
	snprintf(b->reading.text, sizeof b->reading.text, "%s", fail->text);
	record_reading(b);
	return fail->code;
}

int backup_take_stock(struct backup *b, struct vt_fail *fail)
{
	int rc = backup_list(&b->repository, fail);
	if (rc == 0 && b->repository.old_tags)
		printf(
		    "Some backups have a tag from an older borg, which this borg rejects. vmtwin "
		    "can use them, but 'borg check --repair' would DELETE them. "
		    "See " BACKUP_SECTION_OLD_TAGS "\n");
	if (rc == 0)
		backup_call_roll(b);
	if (rc != -EUCLEAN)
		return rc;
	return backup_record_damage(b,
				    "its list of backups cannot be read, so none can be restored",
				    fail);
}

static void check_tonight(struct backup *b)
{
	struct vt_fail fail = {};
	if (backup_read_back_and_report(b, false) && !b->reading.damage &&
	    backup_tag_confirmed(&b->repository, &fail) < 0)
		job_print(&b->job, "backups with a receipt have not got their tag: %s", fail.text);
}

/* The check comes before the night's backups, so that they do not build on damaged data. */
int backup_list_and_check_if_due(struct backup *b, struct vt_fail *fail)
{
	struct backup_repository *r = &b->repository;
	if (r->conf.engine == BACKUP_COMMAND)
		return 0;
	load_reading(b);
	if (b->frequent)
		return backup_list_names(r, fail);
	if (b->has_read) {
		if (backup_list_names(r, fail) < 0)
			return fail->code;
		backup_call_roll(b);
		return 0;
	}
	int rc = backup_take_stock(b, fail);
	if (rc < 0)
		return rc;
	b->has_read = true;
	bool is_due = !backup_is_fresh(&r->conf, b->reading.time, time(NULL)) ||
		      (!b->if_due && backup_is_small(&r->points));
	if (is_due && backup_be_alone(b))
		check_tonight(b);
	backup_allow_company(b);
	return 0;
}

enum exit_code backup_begin_care(struct backup *b)
{
	struct vt_fail fail = {};
	if (backup_take_turn(b, b->unit_count > 0 ? b->units[0] : "", &fail) < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	load_reading(b);
	return EX_DONE;
}

enum exit_code backup_end_care(struct backup *b, enum exit_code code)
{
	backup_exchange_rolls(b);
	backup_end_turn(b);
	return b->reading.damage <= VT_DAMAGE_HEALED && !b->misses_points ? code : EX_FAILED;
}

enum exit_code backup_care(struct backup *b, enum exit_code (*step)(struct backup *b))
{
	struct vt_fail fail = {};
	enum exit_code code = backup_begin_care(b);
	if (code != EX_DONE)
		return code;
	if (backup_take_stock(b, &fail) < 0)
		code = vt_error(EX_FAILED, "%s", fail.text);
	else
		code = step(b);
	return backup_end_care(b, code);
}

/* Returns false if the newest point of one of the VMs cannot be read, or is misnamed. */
static bool compare_newest_with_names(struct backup *b)
{
	bool are_sound = true;
	for (int i = 0; i < b->unit_count && !b->reading.damage && !backup_is_interrupted(); i++) {
		struct vt_fail fail = {};
		const struct backup_vm vm = backup_vm_of(b->units[i]);
		const struct backup_point *point =
		    backup_last_whole(&b->repository.points, &vm, time(NULL));
		if (!point || point->format != BACKUP_FORMAT ||
		    backup_read_point(&b->repository, point, &fail) == 0)
			continue;
		are_sound = false;
		if (fail.code == -EBADMSG)
			backup_record_misnamed(b, b->units[i], fail.text);
		else if (fail.code == -EUCLEAN)
			backup_record_damage(b, VT_WORD("%s cannot be read", point->name), &fail);
		if (fail.code != -EBADMSG)
			vt_error(EX_FAILED, "%s", fail.text);
	}
	return are_sound;
}

static enum exit_code check_all(struct backup *b)
{
	if (!backup_read_back_and_report(b, true) || !compare_newest_with_names(b))
		return EX_FAILED;
	return EX_DONE;
}

enum exit_code backup_check(struct backup *b)
{
	return backup_care(b, check_all);
}
