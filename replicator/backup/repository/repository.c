// SPDX-License-Identifier: GPL-2.0-or-later
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backup/repository/internal.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/text/shell.h"

static int list(struct backup_repository *r, bool notes, struct vt_fail *fail)
{
	const struct backup_conf *conf = &r->conf;
	char site[BACKUP_SITE_TEXT], *json = NULL, *errors = NULL;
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
	free(errors);
	free(json);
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
			"%s: %s is doubtful: its disks may lack some writes. See \"Doubtful "
			"backups\" in " BACKUP_GUIDE "\n",
			unit, found->name);
	free(r->points.point);
	r->points = (struct backup_points){.count = 0};
	return rc;
}

static int until_probe_ends(void *end_ns, struct vt_fail *fail)
{
	if (vt_boottime_ns() >= *(uint64_t *)end_ns)
		return vt_fail(fail, -ETIMEDOUT,
			       "%s has had no answer from the repository for %d s; try `vmtwin "
			       "backup --list` there",
			       backup_host_name(), BACKUP_PROBE_S);
	return 0;
}

static int probe_mount(const struct backup_repository *r, struct vt_fail *fail)
{
	char *info = NULL;
	if (r->conf.engine == BACKUP_BORG)
		engine_run(&(struct engine_call){.repository = r,
						 .words = ARGV("debug", "info"),
						 .stdout_text = &info},
			   NULL);
	const char *package = info && strstr(info, "fuse: None") ? "python3-pyfuse3" : NULL;
	/* restic knows the program only by its old name. */
	if (r->conf.engine == BACKUP_RESTIC && access("/bin/fusermount", X_OK) < 0)
		package = "fuse3";
	free(info);
	if (package)
		return output_explain_cannot_mount(backup_host_name(), package, fail);
	return 0;
}

int backup_probe(struct backup_repository *r, struct vt_fail *fail)
{
	char program[VT_PATH_MAX];
	uint64_t end_ns = vt_boottime_in_ms(BACKUP_PROBE_S * 1000L);
	if (r->conf.unknown_unit[0])
		return vt_fail(fail, -ENOENT,
			       "'every' in " VT_BACKUP_CONF
			       " names %s, which is no unit or VM; `vmtwin status` lists them",
			       r->conf.unknown_unit);
	if (r->conf.engine == BACKUP_COMMAND)
		return backup_conf_check_host(&r->conf, program, fail);
	struct engine_call call = {.repository = r,
				   .poll = &(struct backup_tick){until_probe_ends, &end_ns}};
	call.words = r->conf.engine == BACKUP_BORG ? ARGV("list", "--bypass-lock", "--short")
						   : ARGV("cat", RESTIC_READS, "config");
	int rc = engine_run(&call, fail);
	if (rc == 0 && backup_is_local(&r->conf) && access(r->conf.target, W_OK) < 0)
		return vt_fail(fail, -errno,
			       "%s cannot write to %s: %s; check how it is mounted there",
			       backup_host_name(), r->conf.shown, strerror(errno));
	if (rc < 0)
		return rc;
	return probe_mount(r, fail);
}
