// SPDX-License-Identifier: GPL-2.0-or-later
/* `vmtwin backup --delete`: deletes the backups that a person names. */
#include "backup/repository/roll.h"
#include "commands/backups/care/care.h"

#define UUID_SHOWN 8 /* characters in the list */

static bool is_named(const struct backup_point *p, const char *what)
{
	return strcmp(p->name, what) == 0 ||
	       (strlen(what) >= UUID_SHOWN && g_str_has_prefix(p->uuid, what));
}

/* For a person, a backup and its receipt are one. */
static bool is_receipt_of_another(const struct backup_points *points, const struct backup_point *p)
{
	for (size_t i = 0; p->confirms[0] && i < points->count; i++)
		if (strcmp(points->point[i].id, p->confirms) == 0)
			return true;
	return false;
}

static enum exit_code give_up_missing(struct backup *b, bool yes)
{
	struct vt_fail fail = {};
	if (!b->misses_points) {
		puts("no backup is missing");
		return EX_DONE;
	}
	puts("The next pruning would free the data of the missing backups for good.");
	if (backup_confirm("repository", b->repository.conf.shown, yes) != EX_DONE)
		return EX_FAILED;
	if (backup_check_may_continue(b, false, &fail) < 0 ||
	    backup_roll_strike(&b->repository, NULL, &fail) < 0)
		return vt_error(EX_FAILED, "%s; nothing was changed", fail.text);
	puts("the missing backups are given up");
	return EX_DONE;
}

/* Returns the unit of the last one, or NULL if there is none. */
static const char *print_named(const struct backup_points *points, const char *what)
{
	const char *unit = NULL;
	for (const struct backup_point *p = points->point; p < points->point + points->count; p++) {
		if (!is_named(p, what) || is_receipt_of_another(points, p))
			continue;
		if (!unit)
			puts("These backups would be deleted for good:");
		printf("  %s%s\n", p->name, p->own ? "" : ", which another pair has made");
		unit = p->unit;
	}
	return unit;
}

/* Returns true if the named backups are all that the unit's present VM has. */
static bool leaves_none(const struct backup_points *points, const char *what, const char *unit)
{
	const struct backup_vm vm = backup_vm_of(unit);
	size_t named = 0, others = 0;
	for (const struct backup_point *p = points->point; p < points->point + points->count; p++) {
		if (!vm.uuid[0] || !p->good || !backup_is_of(p, &vm))
			continue;
		named += is_named(p, what);
		others += !is_named(p, what);
	}
	return named > 0 && others == 0;
}

static enum exit_code delete_named(struct backup *b, const char *what, bool yes)
{
	struct vt_fail fail = {};
	struct backup_repository *r = &b->repository;
	if (strcmp(what, "missing") == 0)
		return give_up_missing(b, yes);
	const char *unit = print_named(&r->points, what);
	if (!unit)
		return vt_error(EX_FAILED,
				"no backup has the name or the UUID '%s'; see `vmtwin backup "
				"--list`; nothing was changed",
				what);
	if (leaves_none(&r->points, what, unit))
		printf("%s still exists, and would have no backup left.\n", unit);
	if (backup_confirm("unit", unit, yes) != EX_DONE)
		return EX_FAILED;
	char reader[CLAIM_NAME_MAX];
	if (claim_find(CLAIM_OF_READER, "", reader) == 1)
		return vt_error(EX_FAILED,
				"%s is reading the repository; wait until it has ended; nothing "
				"was changed",
				reader);
	for (size_t i = 0; i < r->points.count; i++) {
		const struct backup_point *p = &r->points.point[i];
		if (!is_named(p, what))
			continue;
		if (backup_check_may_continue(b, false, &fail) < 0 ||
		    backup_delete(r, p, &fail) < 0)
			return vt_error(EX_FAILED, "%s was not deleted: %s", p->name, fail.text);
		if (!is_receipt_of_another(&r->points, p))
			printf("%s is deleted\n", p->name);
	}
	if (b->reading.damage > VT_DAMAGE_HEALED || r->unopened)
		puts("the space is freed when the repository is no longer damaged");
	else if (r->conf.engine == BACKUP_RESTIC && !backup_prunes(&r->conf))
		puts("with keep = all, the space is freed by your own `restic prune`");
	else if (backup_compact(r, &fail) < 0)
		printf("the space is not freed yet: %s\n", fail.text);
	return EX_DONE;
}

enum exit_code backup_list_and_delete(struct backup *b, const char *what, bool yes)
{
	struct vt_fail fail = {};
	enum exit_code code = backup_begin_care(b);
	if (code != EX_DONE)
		return code;
	if (backup_take_stock(b, &fail) < 0)
		code = vt_error(EX_FAILED, "%s", fail.text);
	else
		code = delete_named(b, what, yes);
	if (code == EX_DONE && backup_take_stock(b, &fail) == 0 && backup_reassess(b))
		backup_correct_last_good(b, "the last one was deleted");
	backup_end_care(b, code);
	return code;
}
