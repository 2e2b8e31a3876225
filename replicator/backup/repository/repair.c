// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/repository/repair.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "backup/repository/files.h"
#include "backup/repository/internal.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/text/shell.h"

#define KEPT_PACKS "damaged-packs"
#define KEPT_SEGMENTS "damaged-segments"

/* ---- the plan -------------------------------------------------------------------------------- */

int backup_count_foreign(const struct backup_repository *r, size_t *count, struct vt_fail *fail)
{
	g_autofree char *json = NULL;
	struct engine_call call = {.repository = r, .stdout_text = &json};
	call.words = r->conf.engine == BACKUP_BORG ? ARGV("list", "--bypass-lock", "--json")
						   : ARGV("snapshots", RESTIC_READS, "--json");
	int rc = engine_run(&call, fail);
	long all = rc == 0 && json ? backup_archives_count(r->conf.engine, json) : -1;
	if (rc < 0)
		return rc;
	if (all < 0)
		return vt_fail(fail, -EBADMSG, "cannot read the list that %s has printed",
			       backup_engine_names[r->conf.engine]);
	size_t own = 0;
	for (size_t i = 0; i < r->points.count; i++)
		own += r->points.point[i].own;
	*count = (size_t)all > own ? (size_t)all - own : 0;
	return 0;
}

static bool same_ids(const struct object_ids *a, const struct object_ids *b)
{
	for (size_t i = 0; i < a->count; i++)
		if (!object_ids_contain(b, a->id[i]))
			return false;
	return a->count == b->count;
}

static int confirm_by_reading(struct backup_repository *r, struct vt_outcome *state,
			      struct vt_fail *fail)
{
	g_autofree struct backup_findings *first = g_steal_pointer(&r->findings);
	int rc = backup_read_back(r, state, true, fail);
	if (rc < 0)
		return rc;
	bool same = state->damage == VT_DAMAGE_INSIDE && same_ids(&first->bad, &r->findings->bad) &&
		    same_ids(&first->missing, &r->findings->missing);
	if (!same)
		return vt_fail(fail, -EAGAIN,
			       "two readings have different results" BACKUP_UNRELIABLE);
	return 0;
}

/* Two faulty readings may fail at the same place by chance, but not with the same bytes. */
static int confirm_file(const struct backup_repository *r, const char *id, struct vt_fail *fail)
{
	char path[FILES_PATH_MAX], first[FILES_SUM_TEXT], second[FILES_SUM_TEXT];
	if (r->conf.engine == BACKUP_RESTIC)
		files_pack_path(r->conf.target, id, path);
	else if (!files_find_segment(r->conf.target, strtoul(id, NULL, 10), path))
		return 0;
	if (files_sum(path, first) < 0 || files_sum(path, second) < 0)
		return 0; /* the disk itself cannot read it */
	if (strcmp(first, second) != 0)
		return vt_fail(fail, -EAGAIN, "%s reads differently each time" BACKUP_UNRELIABLE,
			       path);
	if (strcmp(first, id) == 0) /* a pack's name is the sum of its bytes */
		return vt_fail(fail, -EAGAIN,
			       "restic rejects %s, but that file is sound" BACKUP_UNRELIABLE, path);
	return 0;
}

static bool can_salvage_packs(const struct backup_repository *r)
{
	g_autofree char *help = NULL;
	struct engine_call call = {.repository = r,
				   .words = ARGV("repair", "packs", "--help"),
				   .stdout_text = &help};
	return engine_run(&call, NULL) == 0 && help && strstr(help, "repair packs") &&
	       !strcasestr(help, "experimental");
}

static void choose_kept_at(const struct backup_repository *r, struct backup_repair *plan)
{
	bool borg = r->conf.engine == BACKUP_BORG;
	/* restic copies the packs that it salvages to this host. */
	const char *parent = borg || plan->takes_whole_files ? r->conf.target : VT_EVENTS_DIR;
	if (parent[0] == '/')
		files_name_kept(parent, borg ? KEPT_SEGMENTS : KEPT_PACKS, plan->kept_at);
}

int backup_plan_repair(struct backup_repository *r, struct vt_outcome *state,
		       struct backup_repair *plan, struct vt_fail *fail)
{
	int rc = confirm_by_reading(r, state, fail);
	if (rc < 0)
		return rc;
	const struct object_ids *bad = &r->findings->bad;
	if (bad->count == OBJECT_IDS_MAX)
		return vt_fail(fail, -E2BIG,
			       "%d or more files are damaged, so the disk is "
			       "failing. " BACKUP_BEGIN_ANEW,
			       OBJECT_IDS_MAX);
	for (size_t i = 0; i < bad->count && backup_is_local(&r->conf); i++)
		if (confirm_file(r, bad->id[i], fail) < 0)
			return fail->code;
	plan->bad_files = bad->count;
	plan->missing_files = r->findings->missing.count;
	plan->takes_whole_files =
	    r->conf.engine == BACKUP_RESTIC && bad->count > 0 && !can_salvage_packs(r);
	if (plan->takes_whole_files && !backup_is_local(&r->conf))
		return vt_fail(fail, -ENOTSUP,
			       "this restic cannot take a damaged file out. On the repository's "
			       "machine, move data/%.2s/%s out of its folder, and then run `vmtwin "
			       "backup --repair` again",
			       bad->id[0], bad->id[0]);
	choose_kept_at(r, plan);
	return 0;
}

/* ---- the repair ------------------------------------------------------------------------------ */

/*
 * borg reads everything once more, and replaces each segment that fails in that reading. So all
 * segments are kept until it has ended. It drops only entries with a wrong checksum, and touches no
 * archive.
 */
static int repair_borg(const struct backup_repository *r, const struct backup_repair *plan,
		       struct vt_fail *fail)
{
	const char *kept_at = plan->kept_at;
	int rc = 0;
	if (kept_at[0])
		rc = files_keep_segments(r->conf.target, &r->findings->bad, kept_at);
	if (rc < 0) {
		files_drop_unchanged(r->conf.target, kept_at);
		return vt_fail(fail, rc,
			       "the damaged files cannot be kept in %s: %s. Make room there, or "
			       "check the rights",
			       kept_at, strerror(-rc));
	}
	g_autofree char *output = NULL;
	rc = ENGINE_WRITE(r, fail, ARGV("check", "--repository-only", "--repair"),
			  .variables = ARGV("BORG_CHECK_I_KNOW_WHAT_I_AM_DOING=YES"),
			  .stderr_text = &output, .silent_s = SERVER_WORKS_S);
	if (rc < 0 && output && strstr(output, "append-only"))
		vt_fail(fail, rc,
			"the repository is append-only. Copy it, run 'borg check --repository-only "
			"--repair' on its machine, and then run `vmtwin backup --check`");
	if (kept_at[0])
		files_drop_unchanged(r->conf.target, kept_at);
	return rc;
}

static int take_out_packs(const struct backup_repository *r, const struct backup_repair *plan,
			  struct vt_fail *fail)
{
	const struct object_ids *packs = &r->findings->bad;
	vt_events_dir_make();
	int rc = files_make_folder(plan->kept_at);
	/* restic copies each damaged pack into its working directory. */
	if (rc == 0 && !plan->takes_whole_files)
		return ENGINE_WRITE(r, fail, WITH_IDS(packs, "repair", "packs"),
				    .directory = plan->kept_at);
	if (rc == 0)
		rc = files_move_packs(r->conf.target, packs, plan->kept_at);
	if (rc < 0)
		return vt_fail(fail, rc, "the damaged files cannot be kept in %s: %s",
			       plan->kept_at, strerror(-rc));
	return 0;
}

int backup_repair(const struct backup_repository *r, const struct backup_repair *plan,
		  struct vt_fail *fail)
{
	if (r->conf.engine == BACKUP_BORG)
		return repair_borg(r, plan, fail);
	int rc = 0;
	if (plan->bad_files > 0)
		rc = take_out_packs(r, plan, fail);
	if (rc < 0)
		return rc;
	return backup_reindex(r, fail);
}

/*
 * borg needs nothing here: a file that its index lacks counts as VT_DAMAGE_INSIDE, and the repair
 * rebuilds the index.
 */
int backup_reindex(const struct backup_repository *r, struct vt_fail *fail)
{
	if (r->conf.engine == BACKUP_RESTIC)
		return ENGINE_WRITE(r, fail, ARGV("rebuild-index"));
	return 0;
}
