// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * `vmtwin backup --repair` and `--delete-damaged`. Both first read the whole repository, because
 * the damage that an earlier check has found may be gone.
 */
#include <errno.h>
#include <unistd.h>

#include "backup/repository/repair.h"
#include "backup/repository/rescue.h"
#include "commands/backups/care/care.h"

#define NOT_REPAIRED "the repository was not repaired: "

/* ---- --repair -------------------------------------------------------------------------------- */

/* The engine's own advice for damage is --check, which would lead back here. */
static enum exit_code engine_failed(const struct vt_fail *fail)
{
	if (fail->code == -EUCLEAN)
		return vt_error(EX_FAILED,
				NOT_REPAIRED "the damage stops the repair too. " BACKUP_BEGIN_ANEW);
	return vt_error(EX_FAILED, NOT_REPAIRED "%s", fail->text);
}

static enum exit_code need_owners(const struct backup_repository *r,
				  const struct backup_consent *consent, size_t *foreign_archives)
{
	struct vt_fail fail = {};
	if (backup_count_foreign(r, foreign_archives, &fail) < 0)
		return engine_failed(&fail);
	if (*foreign_archives > 0 && !consent->shared)
		return vt_error(EX_FAILED,
				NOT_REPAIRED
				"it has archives that this pair has not made (%zu), and the repair "
				"may take data from them too. Ask their owners, and then run "
				"`vmtwin backup --repair --shared`",
				*foreign_archives);
	return EX_DONE;
}

static enum exit_code confirm(const struct backup_repository *r,
			      const struct backup_consent *consent)
{
	struct vt_fail fail = {};
	if (backup_confirm("repository", r->conf.shown, consent->yes) != EX_DONE)
		return EX_FAILED;
	/* The turn may have ended while the person was thinking. */
	if (r->tick && r->tick->on_tick(r->tick->ctx, &fail) < 0)
		return vt_error(EX_FAILED, NOT_REPAIRED "%s", fail.text);
	return EX_DONE;
}

static void print_rescue(const struct backup_repository *r, const struct rescue *plan)
{
	printf("\nThe disk of %s cannot read these files:\n", r->conf.shown);
	for (size_t i = 0; i < plan->count; i++)
		printf("- %s %s.\n", plan->file[i],
		       rescue_kind_of(r->conf.engine, plan->file[i]) == RESCUE_BY_COPY
			   ? "would be replaced by a copy of its readable sectors"
			   : "would be taken out");
	printf("They are kept in %s. A disk with bad sectors should be replaced soon.\n\n",
	       plan->kept_at);
}

/* It also works without the list of points, in which case `listed` is false. */
static enum exit_code take_out_unreadable(struct backup *b, bool listed,
					  const struct backup_consent *consent)
{
	struct backup_repository *r = &b->repository;
	struct rescue plan;
	struct vt_fail fail = {};
	printf("searching %s for files that cannot be read\n", r->conf.shown);
	if (rescue_plan(r, listed, &plan, &fail) < 0)
		return vt_error(EX_FAILED, NOT_REPAIRED "%s", fail.text);
	if (plan.count == 0 && !listed)
		return vt_error(EX_FAILED,
				NOT_REPAIRED "its list of backups is lost. " BACKUP_BEGIN_ANEW);
	if (plan.count == 0)
		return EX_DONE;
	/* This keeps pruning away, also if the repair is interrupted. */
	if (b->reading.damage != VT_DAMAGE_INSIDE)
		backup_record_damage(b, "its disk cannot read some files", &fail);
	if (!listed && !consent->shared)
		return vt_error(
		    EX_FAILED, NOT_REPAIRED
		    "without its list, vmtwin cannot tell whether other machines use it "
		    "too. If they do, ask their owners. Then run `vmtwin backup --repair "
		    "--shared`");
	if (listed && need_owners(r, consent, &(size_t){0}) != EX_DONE)
		return EX_FAILED;
	print_rescue(r, &plan);
	if (confirm(r, consent) != EX_DONE)
		return EX_FAILED;
	if (rescue_files(r, &plan, &fail) < 0)
		return vt_error(EX_FAILED, NOT_REPAIRED "%s", fail.text);
	printf("the unreadable files are in %s; while they stay there, their sectors are not used "
	       "again\n",
	       plan.kept_at);
	if (backup_list(r, &fail) < 0)
		return engine_failed(&fail);
	return EX_DONE;
}

static bool keeps_nothing(const struct backup_repository *r, const struct backup_repair *plan)
{
	return !plan->kept_at[0] && (plan->bad_files > 0 || r->conf.engine == BACKUP_BORG);
}

static void print_plan(const struct backup_repository *r, const struct backup_repair *plan)
{
	printf("\nThe repair would change %s:\n", r->conf.shown);
	if (plan->takes_whole_files)
		printf("- Damaged files are taken out: %zu. This restic cannot save their sound "
		       "parts, so all backups that use these files lack data afterwards.\n",
		       plan->bad_files);
	else if (plan->bad_files > 0)
		printf("- Damaged files lose the data that cannot be read: %zu. The backups that "
		       "use this data lack it afterwards.\n",
		       plan->bad_files);
	if (plan->missing_files > 0)
		printf("- Missing files are forgotten: %zu. If a disk is away, bring it back "
		       "instead.\n",
		       plan->missing_files);
	else
		printf("- The index is made anew from the files that are there. If a disk is away, "
		       "bring it back first.\n");
	if (plan->foreign_archives > 0)
		printf("- Archives of other machines may lose data too: there are %zu.\n",
		       plan->foreign_archives);
	if (plan->bad_files > 0 && plan->kept_at[0])
		printf("- The files that are replaced are kept in %s.\n", plan->kept_at);
	else if (keeps_nothing(r, plan))
		printf("- The files that are replaced CANNOT be kept from here.\n");
	printf("No backup is deleted. The next backups store again what the VMs still have.\n\n");
}

static enum exit_code repair(struct backup *b, const struct backup_consent *consent)
{
	struct backup_repository *r = &b->repository;
	struct backup_repair plan = {.bad_files = 0};
	struct vt_fail fail = {};
	if (r->unreadable)
		return vt_error(EX_FAILED,
				NOT_REPAIRED
				"%s stops at a file that it cannot read. " BACKUP_BEGIN_ANEW,
				backup_engine_names[r->conf.engine]);
	if (need_owners(r, consent, &plan.foreign_archives) != EX_DONE)
		return EX_FAILED;
	printf("reading all of it a second time, to be sure\n");
	if (backup_plan_repair(r, &b->reading, &plan, &fail) < 0)
		return engine_failed(&fail);
	print_plan(r, &plan);
	if (keeps_nothing(r, &plan) && !consent->copied)
		return vt_error(EX_FAILED,
				NOT_REPAIRED "that could not be undone. Copy the repository on its "
					     "machine, and then add --copied to this command");
	if (confirm(r, consent) != EX_DONE)
		return EX_FAILED;
	if (backup_repair(r, &plan, &fail) < 0)
		return engine_failed(&fail);
	printf("the damaged data is taken out\n");
	if (plan.kept_at[0] && access(plan.kept_at, F_OK) == 0)
		printf("the replaced files are in %s; delete them when all is well\n",
		       plan.kept_at);
	if (!backup_assess_and_report(b))
		return EX_FAILED;
	return EX_DONE;
}

/* Files that were absent during an earlier repair may be back. */
static enum exit_code reindex(struct backup *b)
{
	struct vt_fail fail = {};
	if (backup_reindex(&b->repository, &fail) < 0)
		return engine_failed(&fail);
	return EX_DONE;
}

static enum exit_code repair_damage(struct backup *b, const struct backup_consent *consent)
{
	if (!backup_read_back_and_report(b, true))
		return EX_FAILED;
	if (b->reading.damage == VT_DAMAGE_INSIDE)
		return repair(b, consent);
	printf("no data has to be taken out\n");
	if (b->reading.damage != VT_DAMAGE_LACKING)
		return EX_DONE;
	if (reindex(b) != EX_DONE || !backup_assess_and_report(b))
		return EX_FAILED;
	return EX_DONE;
}

static enum exit_code list_and_repair(struct backup *b, const struct backup_consent *consent)
{
	struct vt_fail fail = {};
	int rc = rescue_finish(&b->repository, &fail);
	if (rc == 0)
		rc = backup_take_stock(b, &fail);
	if (rc < 0 && rc != -EUCLEAN)
		return vt_error(EX_FAILED, "%s", fail.text);
	if (take_out_unreadable(b, rc == 0, consent) != EX_DONE)
		return EX_FAILED;
	return repair_damage(b, consent);
}

enum exit_code backup_check_and_repair(struct backup *b, const struct backup_consent *consent)
{
	enum exit_code code = backup_begin_care(b);
	if (code != EX_DONE)
		return code;
	return backup_end_care(b, list_and_repair(b, consent));
}

/* ---- --delete-damaged ------------------------------------------------------------------------ */

/* Another pair's backups are not deleted, because its own later backups may still heal them. */
static int delete_point(struct backup_repository *r, const struct backup_point *p,
			struct vt_fail *fail)
{
	const char *by_name = VT_SHELL("vmtwin", "backup", "--delete", p->name);
	if (!p->own) {
		printf("%s stays, because another pair has made it; to delete it: %s\n", p->name,
		       by_name);
		return 0;
	}
	backup_identify(r, &(struct backup_vm){.unit = p->unit});
	if (backup_has_no_good_successor(&r->points, p)) {
		printf("%s stays, because its VM has no later backup that is whole; run `vmtwin "
		       "backup` first. If that VM is gone, run `%s`\n",
		       p->name, by_name);
		return 0;
	}
	int rc = backup_read_point(r, p, fail);
	if (rc == 0)
		printf("%s stays, because all of it can be read\n", p->name);
	if (rc != -EUCLEAN)
		return rc;
	rc = backup_delete(r, p, fail);
	if (rc == 0)
		printf("%s is deleted\n", p->name);
	return rc;
}

static int delete_points(struct backup *b, struct vt_fail *fail)
{
	struct backup_repository *r = &b->repository;
	int rc = backup_assess(r, &b->reading, fail);
	for (size_t i = 0; i < r->points.count && rc == 0; i++)
		if (r->points.point[i].good && r->points.point[i].damaged)
			rc = delete_point(r, &r->points.point[i], fail);
	if (rc < 0)
		return rc;
	return backup_delete_incomplete(r, NULL, fail);
}

static enum exit_code delete_damaged(struct backup *b)
{
	struct vt_fail fail = {};
	if (b->reading.damage <= VT_DAMAGE_HEALED)
		return vt_error(EX_FAILED, "no backup is known to lack data, so none was deleted; "
					   "run `vmtwin backup --check`");
	if (!backup_read_back_and_report(b, true))
		return EX_FAILED;
	if (b->reading.damage == VT_DAMAGE_INSIDE)
		return vt_error(EX_FAILED, "no backup was deleted, because a repair may heal some; "
					   "run `vmtwin backup --repair` first");
	if (b->reading.damage != VT_DAMAGE_LACKING) {
		printf("no backup lacks data, so none was deleted\n");
		return EX_DONE;
	}
	if (reindex(b) != EX_DONE)
		return EX_FAILED;
	if (delete_points(b, &fail) < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	if (!backup_assess_and_report(b))
		return EX_FAILED;
	return EX_DONE;
}

enum exit_code backup_delete_damaged(struct backup *b)
{
	return backup_care(b, delete_damaged);
}
