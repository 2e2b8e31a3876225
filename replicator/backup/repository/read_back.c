// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Verifies a repository with the engines' own checks. Nothing here changes it, because a check
 * cannot distinguish a bad disk from a bad cable, and the repository may be the last copy. repair.c
 * changes it, after a person has examined the damage.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "backup/repository/internal.h"
#include "backup/repository/save.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "base/text/advice.h"

/*
 * A result older than this is not trusted, because the other host may have removed data unnoticed.
 */
#define KNOWN_S (36 * 3600)
#define SEE_GUIDE "see " BACKUP_SECTION_DAMAGE

struct reading {
	struct backup_repository *r;
	struct vt_fail *fail;
	char *output; /* the messages of the last check */
	bool round_ends;
	enum vt_damage found;
};

static int check(struct reading *g, const char *const *words, uint32_t silent_s)
{
	g_clear_pointer(&g->output, free);
	int rc =
	    ENGINE_WRITE(g->r, g->fail, words, .stderr_text = &g->output, .silent_s = silent_s);
	g->r->unreadable = rc == -EUCLEAN && g->output && output_reports_unreadable(g->output);
	if (g->output || (rc < 0 && rc != -EUCLEAN))
		return rc;
	return vt_fail(g->fail, -E2BIG, "the check has printed too much; " SEE_GUIDE);
}

/* ---- borg ------------------------------------------------------------------------------------ */

/*
 * borg does not report which archives use a damaged segment, so in a small repository each archive
 * is read.
 */
static void mark_unreadable(struct backup_repository *r)
{
	if (!backup_is_small(&r->points))
		return;
	for (size_t i = 0; i < r->points.count; i++) {
		struct backup_point *point = &r->points.point[i];
		point->damaged = point->good && backup_is_spoilt(backup_read_point(r, point, NULL));
	}
}

static int read_borg(struct reading *g, bool all, unsigned done)
{
	uint32_t seconds = backup_share_s(&g->r->points, done);
	int rc;
	if (all)
		rc = check(g, ARGV("check", "--repository-only"), SERVER_WORKS_S);
	else
		rc = check(g,
			   ARGV("check", "--repository-only", "--info",
				VT_WORD("--max-duration=%u", seconds)),
			   seconds);
	g->round_ends = all || rc != 0 || !strstr(g->output, "last segment checked is");
	if (rc != -EUCLEAN)
		return rc;
	g->found = VT_DAMAGE_INSIDE;
	output_parse_bad_entries(g->output, &g->r->findings->bad);
	mark_unreadable(g->r);
	return 0;
}

/* Returns -EUCLEAN if an archive lacks data. */
static int assess_borg(struct reading *g)
{
	int rc = check(g, ARGV("check", "--archives-only", "--info"), 0);
	if ((rc != 0 && rc != -EUCLEAN) || !strstr(g->output, "consistency check complete"))
		return rc;
	output_parse_damaged_foreign(g->output, &g->r->damaged_foreign);
	if (output_mark_damaged_archives(g->output, &g->r->points))
		return -EUCLEAN;
	return 0;
}

/* ---- restic ---------------------------------------------------------------------------------- */

static void mark_users(struct reading *g, const char *option, const struct object_ids *ids)
{
	g_autofree char *found = NULL;
	struct engine_call call = {.repository = g->r,
				   .stdout_text = &found,
				   .words = WITH_IDS(ids, "find", RESTIC_READS, option)};
	if (ids->count > 0)
		engine_run(&call, NULL);
	output_mark_found_snapshots(found ? found : "", &g->r->points);
}

static void mark_users_of_unreadable(struct reading *g)
{
	struct object_ids packs = {.count = 0};
	bool all = output_reports_unreadable_index(g->output);
	for (size_t i = 0; i < g->r->points.count && all; i++)
		g->r->points.point[i].damaged = true;
	output_parse_ids(g->output, OUTPUT_UNREADABLE_PACK, &packs);
	if (!all)
		mark_users(g, "--pack", &packs);
}

static int read_restic(struct reading *g, bool all, unsigned done)
{
	struct backup_findings *findings = g->r->findings;
	unsigned share = done % BACKUP_SHARES + 1;
	int rc =
	    check(g,
		  ARGV("check", all ? "--read-data"
				    : VT_WORD("--read-data-subset=%u/%d", share, BACKUP_SHARES)),
		  0);
	g->round_ends = all || share == BACKUP_SHARES;
	if (rc != -EUCLEAN)
		return rc;
	if (g->r->unreadable) {
		g->found = VT_DAMAGE_INSIDE;
		mark_users_of_unreadable(g);
		return 0;
	}
	output_parse_ids(g->output, OUTPUT_BAD_PACK, &findings->bad);
	output_parse_ids(g->output, OUTPUT_MISSING_PACK, &findings->missing);
	bool names_packs = findings->bad.count > 0 || findings->missing.count > 0;
	if (!names_packs && strstr(g->output, "download"))
		return vt_fail(g->fail, -EIO,
			       "restic could not fetch some of the data; check the repository's "
			       "disks and the network");
	g->found = names_packs || output_reports_bad_index(g->output) ? VT_DAMAGE_INSIDE
								      : VT_DAMAGE_LACKING;
	mark_users(g, "--pack", &findings->bad);
	mark_users(g, "--pack", &findings->missing);
	return 0;
}

static int assess_restic(struct reading *g)
{
	struct object_ids trees = {.count = 0};
	int rc = check(g, ARGV("check"), 0);
	if (rc == -EUCLEAN)
		output_parse_ids(g->output, OUTPUT_BAD_TREE, &trees);
	mark_users(g, "--tree", &trees);
	return rc;
}

/* ---- the result ------------------------------------------------------------------------------ */

/* Writes to `out` which backups are damaged. Returns false if none is known to be. */
static bool name_damaged(const struct backup_points *points, char *out, size_t cap)
{
	const char *first = NULL, *last = NULL;
	size_t count = 0;
	for (size_t i = 0; i < points->count; i++)
		if (points->point[i].good && points->point[i].damaged) {
			last = points->point[i].name;
			if (count == 0)
				first = last;
			count++;
		}
	if (count > 1)
		vt_message(out, cap, "%zu backups cannot be restored, from %s to %s", count, first,
			   last);
	else
		vt_message(out, cap, "%s",
			   count ? VT_WORD("%s cannot be restored", first)
				 : "any backup may be affected");
	return count > 0;
}

static void conclude(const struct reading *g, struct vt_outcome *state)
{
	char points[3 * BACKUP_NAME_TEXT];
	bool named = name_damaged(&g->r->points, points, sizeof points);
	state->damage = g->found;
	state->text[0] = '\0';
	if (g->found == VT_DAMAGE_HEALED)
		vt_message(state->text, sizeof state->text,
			   "the repository was damaged, and all its backups are whole again. Check "
			   "its disks and cables, and then run `vmtwin backup --check`");
	else if (g->r->unreadable && !backup_is_local(&g->r->conf))
		vt_message(state->text, sizeof state->text,
			   "the repository is damaged, and its server cannot read a file: "
			   "%s. " BACKUP_BEGIN_ANEW,
			   points);
	else if (g->found == VT_DAMAGE_INSIDE)
		vt_message(state->text, sizeof state->text,
			   "the repository is damaged: %s. Nothing was changed, and new backups "
			   "may fail. Check its disks and cables, and then run `vmtwin backup "
			   "--repair`",
			   points);
	else if (g->found == VT_DAMAGE_LACKING)
		vt_message(state->text, sizeof state->text,
			   "the repository is damaged: %s. Check its disks. `vmtwin backup` stores "
			   "again what the VMs still have, and `vmtwin backup --delete-damaged` "
			   "gives up the rest%s",
			   points, named ? "" : "; " SEE_GUIDE);
}

/* Checks which backups lack data. If the check itself fails, the earlier findings stay valid. */
static int assess(struct reading *g)
{
	int rc;
	if (g->r->conf.engine == BACKUP_BORG)
		rc = assess_borg(g);
	else
		rc = assess_restic(g);
	if (rc == -EUCLEAN)
		g->found = g->r->unreadable ? VT_DAMAGE_INSIDE : VT_DAMAGE_LACKING;
	else if (rc == 0 && g->found == VT_DAMAGE_LACKING)
		g->found = VT_DAMAGE_HEALED;
	return rc == -EUCLEAN ? 0 : rc;
}

int backup_assess(struct backup_repository *r, struct vt_outcome *state, struct vt_fail *fail)
{
	struct reading g = {.r = r, .fail = fail, .found = VT_DAMAGE_LACKING};
	int rc = backup_list(r, fail);
	if (rc == 0)
		rc = assess(&g);
	if (rc == 0)
		conclude(&g, state);
	free(g.output);
	return rc;
}

static void forget_findings(struct backup_repository *r)
{
	for (size_t i = 0; i < r->points.count; i++)
		r->points.point[i].damaged = false;
	g_free(r->findings);
	r->findings = g_new0(struct backup_findings, 1);
}

int backup_read_back(struct backup_repository *r, struct vt_outcome *state, bool all,
		     struct vt_fail *fail)
{
	struct reading g = {.r = r, .fail = fail};
	bool borg = r->conf.engine == BACKUP_BORG;
	bool was_inside = state->damage == VT_DAMAGE_INSIDE;
	all |= was_inside || backup_is_small(&r->points);
	forget_findings(r);
	int rc = 0;
	if (borg)
		rc = key_keep_copy(r, fail);
	if (rc == 0 && borg)
		rc = read_borg(&g, all, state->shares);
	else if (rc == 0)
		rc = read_restic(&g, all, state->shares);
	/* Either a person has removed the damaged data, or the fault is intermittent. */
	if (was_inside && !g.found)
		g.found = VT_DAMAGE_LACKING;
	/*
	 * restic's check has covered the backups too. borg needs another check, which reads each
	 * backup's list of chunks.
	 */
	bool due = borg && (g.round_ends || time(NULL) - state->time > KNOWN_S || state->damage);
	if (rc == 0 && g.found == VT_DAMAGE_LACKING)
		assess(&g);
	else if (rc == 0 && !g.found && due)
		rc = assess(&g);
	free(g.output);
	if (rc < 0)
		return rc;
	conclude(&g, state);
	state->time = time(NULL);
	state->shares = g.round_ends ? 0 : state->shares + 1;
	state->round_time = g.round_ends ? state->time : state->round_time;
	return 0;
}
