// SPDX-License-Identifier: GPL-2.0-or-later
/* Deletes and prunes backups, and frees their space. */
#include <errno.h>
#include <string.h>

#include "backup/repository/internal.h"
#include "backup/repository/save.h"
#include "base/os/spawn.h"
#include "base/text/shell.h"

/*
 * Recent backups are all kept, so that one that is made by hand after a mishap does not replace
 * last night's.
 */
#define KEEP_RECENT "--keep-within=2d"

/* With the second --force borg does not open the archive, and leaves its chunks as orphans. */
int backup_delete(const struct backup_repository *r, const struct backup_point *point,
		  struct vt_fail *fail)
{
	struct vt_fail why = {0};
	const char *archive = VT_WORD("::%s", point->id);
	int rc = ENGINE_WRITE(r, &why,
			      r->conf.engine == BACKUP_BORG ? ARGV("delete", "--force", archive)
							    : ARGV("forget", point->id));
	if (rc == -EUCLEAN && r->conf.engine == BACKUP_BORG)
		return ENGINE_WRITE(r, fail, ARGV("delete", "--force", "--force", archive));
	if (rc < 0)
		return vt_fail(fail, rc, "%s", why.text);
	return 0;
}

int backup_delete_incomplete(const struct backup_repository *r, const char *unit,
			     struct vt_fail *fail)
{
	char site[BACKUP_SITE_TEXT], series[BACKUP_NAME_TEXT];
	const char *words[ENGINE_WORDS_MAX + 1] = {"delete", "--force", "::"};
	bool borg = r->conf.engine == BACKUP_BORG;
	size_t first = borg ? 3 : 1, count = first;
	for (size_t i = 0; i < r->points.count && count < ENGINE_WORDS_MAX; i++) {
		const struct backup_point *p = &r->points.point[i];
		if (p->own && !p->good && (!unit || strcmp(p->unit, unit) == 0))
			words[count++] = p->id;
	}
	words[0] = borg ? "delete" : "forget";
	words[count] = NULL;
	int rc = 0;
	if (count > first)
		rc = ENGINE_WRITE(r, fail, words);
	if (rc < 0 || !borg)
		return rc;
	engine_site(site);
	backup_series(series, site, unit ? unit : "*");
	return ENGINE_WRITE(r, fail,
			    ARGV("delete", "--force", "--glob-archives",
				 VT_WORD("*%s-" ANY_TIME ".checkpoint*", series)));
}

bool backup_prunes(const struct backup_conf *conf)
{
	static const uint32_t all[BACKUP_PERIODS];
	return conf->engine != BACKUP_COMMAND && memcmp(conf->keep, all, sizeof all) != 0;
}

/* Each period's rule keeps the newest point, however old it is. */
int backup_prune(const struct backup_repository *r, const char *unit, struct vt_fail *fail)
{
	static const char *const periods[BACKUP_PERIODS] = {"daily", "weekly", "monthly", "yearly"};
	char site[BACKUP_SITE_TEXT], series[BACKUP_NAME_TEXT], keep[BACKUP_PERIODS][32];
	for (int i = 0; i < BACKUP_PERIODS; i++)
		snprintf(keep[i], sizeof keep[i], "--keep-%s=%u", periods[i], r->conf.keep[i]);
	engine_site(site);
	backup_series(series, site, unit);
	int rc = backup_delete_incomplete(r, unit, fail);
	if (rc < 0)
		return rc;
	if (r->conf.engine == BACKUP_BORG)
		return ENGINE_WRITE(r, fail,
				    ARGV("prune", "--glob-archives",
					 VT_WORD("%s-" ANY_TIME, series), KEEP_RECENT, keep[0],
					 keep[1], keep[2], keep[3]));
	return ENGINE_WRITE(r, fail,
			    ARGV("forget", "--host", series, "--tag", GOOD_TAG, "--group-by",
				 "host", KEEP_RECENT, keep[0], keep[1], keep[2], keep[3]));
}

int backup_compact(const struct backup_repository *r, struct vt_fail *fail)
{
	return ENGINE_WRITE(r, fail, ARGV(r->conf.engine == BACKUP_BORG ? "compact" : "prune"),
			    .silent_s = SERVER_WORKS_S);
}

int backup_make_room(struct backup_repository *r, char *const *units, int count,
		     struct vt_fail *fail)
{
	int rc = engine_unlock(r, fail);
	if (rc == 0)
		rc = backup_list_names(r, fail);
	for (int i = 0; i < count && rc == 0; i++)
		rc = backup_prune(r, units[i], fail);
	/*
	 * restic needs room for the packs that it rewrites, so the unused packs are deleted first.
	 */
	if (rc == 0 && r->conf.engine == BACKUP_RESTIC)
		rc = ENGINE_WRITE(r, fail, ARGV("prune", "--max-repack-size", "0"));
	if (rc == 0)
		rc = backup_compact(r, fail);
	if (rc < 0)
		return rc;
	return backup_list_names(r, fail);
}
