// SPDX-License-Identifier: GPL-2.0-or-later
/* Deletes and prunes backups, and frees their space. */
#include <errno.h>
#include <string.h>

#include "backup/repository/internal.h"
#include "backup/repository/roll.h"
#include "backup/repository/save.h"
#include "base/process/spawn.h"
#include "base/text/shell.h"

/* With the second --force borg does not open the archive, and leaves its chunks as orphans. */
int backup_delete(const struct backup_repository *r, const struct backup_point *point,
		  struct vt_fail *fail)
{
	struct vt_fail why = {};
	const char *archive = VT_WORD("::%s", point->id);
	if (point->good && backup_roll_strike(r, point->name, fail) < 0)
		return fail->code;
	int rc = ENGINE_WRITE(r, &why,
			      r->conf.engine == BACKUP_BORG ? ARGV("delete", "--force", archive)
							    : ARGV("forget", point->id));
	if (rc == -EUCLEAN && r->conf.engine == BACKUP_BORG)
		return ENGINE_WRITE(r, fail, ARGV("delete", "--force", "--force", archive));
	if (rc < 0)
		return vt_fail(fail, rc, "%s", why.text);
	return 0;
}

static bool is_incomplete(const struct backup_point *p, const struct backup_vm *vm)
{
	return p->own && !p->good && !p->by_receipt && (!vm || backup_is_of(p, vm));
}

static bool is_expired(const struct backup_point *p, const struct backup_vm *)
{
	return p->expired;
}

/* Deletes from *next on, as many points as fit into one call. */
static int delete_some(const struct backup_repository *r, const struct backup_vm *vm,
		       bool (*is_meant)(const struct backup_point *, const struct backup_vm *),
		       size_t *next, struct vt_fail *fail)
{
	const char *words[ENGINE_WORDS_MAX + 1] = {"delete", "--force", "::"};
	bool borg = r->conf.engine == BACKUP_BORG;
	size_t first = borg ? 3 : 1, count = first;
	while (*next < r->points.count && count < ENGINE_WORDS_MAX) {
		const struct backup_point *p = &r->points.point[(*next)++];
		if (!is_meant(p, vm))
			continue;
		if (p->good && backup_roll_strike(r, p->name, fail) < 0)
			return fail->code;
		words[count++] = p->id;
	}
	words[0] = borg ? "delete" : "forget";
	words[count] = NULL;
	if (count == first)
		return 0;
	return ENGINE_WRITE(r, fail, words);
}

static int delete_each(const struct backup_repository *r, const struct backup_vm *vm,
		       bool (*is_meant)(const struct backup_point *, const struct backup_vm *),
		       struct vt_fail *fail)
{
	int rc = 0;
	for (size_t next = 0; rc == 0 && next < r->points.count;)
		rc = delete_some(r, vm, is_meant, &next, fail);
	return rc;
}

int backup_delete_incomplete(const struct backup_repository *r, const struct backup_vm *vm,
			     struct vt_fail *fail)
{
	char site[BACKUP_SITE_TEXT], series[BACKUP_NAME_TEXT];
	int rc = delete_each(r, vm, is_incomplete, fail);
	if (rc < 0 || r->conf.engine != BACKUP_BORG)
		return rc;
	engine_site(site);
	backup_series(series, site, vm ? vm->unit : "*");
	return ENGINE_WRITE(r, fail,
			    ARGV("delete", "--force", "--glob-archives",
				 VT_WORD("*%s-" ANY_TIME ".checkpoint*", series)));
}

bool backup_prunes(const struct backup_conf *conf)
{
	static const uint32_t all[BACKUP_PERIODS];
	return conf->engine != BACKUP_COMMAND && memcmp(conf->keep, all, sizeof all) != 0;
}

static int prune_listed(struct backup_repository *r, const struct backup_vm *vm,
			struct vt_fail *fail)
{
	int rc = backup_delete_incomplete(r, vm, fail);
	if (rc < 0)
		return rc;
	backup_identify(r, vm);
	backup_mark_expired(&r->points, &r->conf, vm, time(NULL));
	return delete_each(r, vm, is_expired, fail);
}

int backup_prune(struct backup_repository *r, const struct backup_vm *vm, struct vt_fail *fail)
{
	int rc = backup_list_names(r, fail);
	if (rc < 0)
		return rc;
	return prune_listed(r, vm, fail);
}

static int check_none_missing(struct backup_repository *r, struct vt_fail *fail)
{
	if (r->conf.engine != BACKUP_RESTIC)
		return 0;
	if (backup_list_names(r, fail) < 0)
		return fail->code;
	return backup_roll_call(r, fail);
}

int backup_compact(struct backup_repository *r, struct vt_fail *fail)
{
	if (check_none_missing(r, fail) < 0)
		return fail->code;
	return ENGINE_WRITE(r, fail, ARGV(r->conf.engine == BACKUP_BORG ? "compact" : "prune"),
			    .silent_s = SERVER_WORKS_S);
}

int backup_make_room(struct backup_repository *r, char *const *units, int count,
		     struct vt_fail *fail)
{
	int rc = backup_list_names(r, fail);
	for (int i = 0; i < count && rc == 0; i++) {
		const struct backup_vm vm = backup_vm_of(units[i]);
		rc = prune_listed(r, &vm, fail);
	}
	if (rc == 0)
		rc = check_none_missing(r, fail);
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
