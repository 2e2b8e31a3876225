// SPDX-License-Identifier: GPL-2.0-or-later
/* Lists a repository's points, and finds the one that a person asks for. */
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "backup/repository/internal.h"
#include "base/process/spawn.h"
#include "base/text/shell.h"

static int list(struct backup_repository *r, bool notes, struct vt_fail *fail)
{
	const struct backup_conf *conf = &r->conf;
	char site[BACKUP_SITE_TEXT];
	g_autofree char *json = NULL;
	g_autofree char *errors = NULL;
	const struct backup_points earlier = r->points;
	if (conf->engine == BACKUP_COMMAND)
		return vt_fail(fail, -ENOTSUP,
			       "the backups are made by %s, and vmtwin cannot read them; it reads "
			       "borg's and restic's",
			       conf->shown);
	bool is_cached = r->is_hurried && conf->engine == BACKUP_RESTIC;
	const char *no_cache = is_cached ? NULL : "--no-cache";
	const char *format = notes ? "--format={comment}" : NULL;
	struct engine_call call = {.repository = r, .stdout_text = &json, .stderr_text = &errors};
	call.words = conf->engine == BACKUP_BORG
			 ? ARGV("list", "--bypass-lock", "--json", "--glob-archives",
				("*vmtwin-*-" ANY_TIME), format)
			 : ARGV("snapshots", "--no-lock", "--json", no_cache);
	int rc;
	if (is_cached)
		rc = engine_write(&call, fail);
	else
		rc = engine_run(&call, fail);
	engine_site(site);
	r->points = (struct backup_points){.count = 0};
	if (rc == 0 && (!json || backup_points_decode(&r->points, conf->engine, json, site) < 0))
		rc = vt_fail(fail, -EBADMSG, "cannot read the list that %s has printed",
			     backup_engine_names[conf->engine]);
	if (conf->engine == BACKUP_RESTIC)
		r->unopened = errors && output_reports_skipped_snapshot(errors);
	backup_points_inherit(&r->points, &earlier);
	backup_mark_doubtful(&r->points);
	free(earlier.point);
	return rc;
}

int backup_list_names(struct backup_repository *r, struct vt_fail *fail)
{
	return list(r, false, fail);
}

/* To list the notes, borg opens each archive. A damaged archive must not hide the others. */
int backup_list(struct backup_repository *r, struct vt_fail *fail)
{
	struct vt_fail why = {};
	int rc = list(r, true, &why);
	if (rc == -EKEYREJECTED) {
		r->old_tags = true;
		rc = list(r, true, &why);
	}
	if (r->conf.engine == BACKUP_BORG) {
		r->unopened = rc == -EUCLEAN;
		if (r->unopened)
			rc = list(r, false, &why);
	}
	if (rc < 0)
		return vt_fail(fail, rc, "%s", why.text);
	return 0;
}

/* Says why `found`, which the user has not named, may not be the point that is wanted. */
static void print_doubts(const struct backup_repository *r, const struct backup_vm *vm,
			 const struct backup_point *found)
{
	const struct backup_point *last = backup_pick(&r->points, vm, NULL, LONG_MAX, NULL);
	struct backup_vm owner = {.unit = vm->unit};
	memcpy(owner.uuid, found->uuid, sizeof owner.uuid);
	if (last && last != found)
		printf("%s: %s lies in the future, and is taken only if you name it. A clock was "
		       "wrong then, or that of %s is now\n",
		       vm->unit, last->name, backup_host_name());
	if (!vm->uuid[0] && backup_count_namesakes(&r->points, &owner) > 0)
		printf("%s: several VMs have had this name, and %s is the newest backup of any of "
		       "them. `vmtwin backup --list` shows the others\n",
		       vm->unit, found->name);
	if (r->unopened && r->conf.engine == BACKUP_RESTIC)
		printf("%s: a damaged backup cannot be listed, and may be newer than %s; run "
		       "`vmtwin backup --check`\n",
		       vm->unit, found->name);
}

int backup_find(struct backup_repository *r, const char *unit, const char *requested,
		struct backup_point *point, struct vt_fail *fail)
{
	if (backup_list(r, fail) < 0)
		return fail->code;
	const struct backup_vm vm = backup_vm_of(unit);
	backup_identify(r, &vm);
	backup_mark_recorded_doubts(&r->points);
	const struct backup_point *found =
	    backup_pick(&r->points, &vm, requested, time(NULL), fail);
	int rc = found ? 0 : fail->code;
	if (found)
		*point = *found;
	if (found && !requested)
		print_doubts(r, &vm, found);
	if (found && found->doubtful)
		fprintf(stderr,
			"%s: %s is doubtful: its disks may lack some writes. "
			"See " BACKUP_SECTION_DOUBT "\n",
			unit, found->name);
	free(r->points.point);
	r->points = (struct backup_points){.count = 0};
	return rc;
}
