// SPDX-License-Identifier: GPL-2.0-or-later
/* One attempt to back up a unit: opens its view, and has it checked, hashed and saved. */
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/unit_paths.h"
#include "commands/backups/save/internal.h"
#include "vm/job/record.h"

static int open_view(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail)
{
	char text[VT_CONF_FILE_MAX];
	const struct backup_conf *conf = &b->repository.conf;
	const struct view_options options = {.unit = unit,
					     .directory = VT_WORD("%s/" BACKUP_FILES, b->source),
					     .bytes_per_s = (uint64_t)conf->rate_mib << 20,
					     .hashes = conf->engine != BACKUP_COMMAND};
	int rc = vt_read_file(VT_UNIT_FILE(VT_UNIT_DIR, unit->name), text, sizeof text, NULL);
	if (rc == 0) {
		vt_unitconf_make_plain(text, text);
		rc = vt_put_file(b->source, BACKUP_UNIT_FILE, text, 0600);
	}
	if (rc < 0)
		return vt_fail(fail, rc, "cannot copy the unit's file to %s: %s", b->source,
			       strerror(-rc));
	rc = viewing_open(&b->job, &b->view, &options, b->repository.conf.freeze, fail);
	if (rc != -ENOTSUP || !b->repository.conf.freeze)
		return rc;
	job_print(&b->job, "%s. It is saved as a power cut would leave it", fail->text);
	return viewing_open(&b->job, &b->view, &options, false, fail);
}

/*
 * The message recommends no command, because the status still shows it later, when that command
 * would begin a new restore.
 */
static int check_restored(const char *files, struct vt_fail *fail)
{
	if (job_record_has_mixed_files(files))
		return vt_fail(fail, -EBUSY, "a restore was under way or half done");
	return 0;
}

/*
 * The engine's success is not enough: if the view has ended early, the engine may have saved only a
 * part of the unit. The split then fails too, but the view knows the cause.
 */
static int close_view(void *ctx, struct vt_fail *fail)
{
	struct backup *b = ctx;
	struct vt_fail of_split = {}, of_view = {};
	job_bar_end(&b->bar);
	if (b->splitting)
		split_close(&b->split, &of_split);
	hashing_close(&b->hashing);
	b->viewing = b->splitting = false;
	b->read_bytes = view_bytes_read(&b->view);
	if (view_close(&b->view, &of_view) < 0)
		return vt_fail(fail, -ESTALE, "%s", of_view.text);
	if (of_split.code)
		return vt_fail(fail, of_split.code, "%s", of_split.text);
	return 0;
}

/*
 * Returns true if the new backup is to be read back. The engines' nightly checks do not compare a
 * segment with its name, and borg's finds no lost file either.
 */
static bool reads_back(const struct backup *b)
{
	return b->reading.damage || b->save.unchecked ||
	       (!b->frequent && backup_is_day_of(b->unit, time(NULL)));
}

/* The repository learns of a doubt from the next point, and keeps it when both hosts are lost. */
static void pass_doubt_on(struct backup *b)
{
	const struct backup_points *points = &b->repository.points;
	struct backup_vm vm = {.unit = b->unit};
	struct vt_outcome recorded;
	memcpy(vm.uuid, b->save.point.uuid, sizeof vm.uuid);
	vt_outcome_load(b->unit, VT_DOUBT, &recorded);
	const struct backup_doubt doubt = {recorded.since,
					   MIN(recorded.until, b->save.point.moment - 1)};
	for (const struct backup_point *p = points->point; p < points->point + points->count; p++)
		if (p->own && p->good && !p->doubtful && backup_is_of(p, &vm) &&
		    backup_is_doubted(p, doubt))
			b->save.point.doubts = doubt;
}

static int save_segments(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail)
{
	const struct split_options options = {.source = b->source,
					      .at = b->split_at,
					      .hashing = &b->hashing,
					      .bytes_per_s = (uint64_t)b->repository.conf.rate_mib
							     << 20};
	if (backup_hash_view(b, unit, true, fail) < 0 || split_open(&b->split, &options, fail) < 0)
		return fail->code;
	b->splitting = true;
	b->save.point.data_bytes = b->hashing.data_bytes;
	pass_doubt_on(b);
	backup_begin_progress(b, NULL);
	return backup_save(&b->save, b->split_at, fail);
}

int backup_make_point(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail)
{
	const struct backup_conf *conf = &b->repository.conf;
	struct vt_fail ended = {};
	int rc = check_restored(VT_WORD("%s/data", unit->store), fail);
	if (rc == 0)
		rc = open_view(b, unit, fail);
	if (rc < 0)
		return rc;
	job_print(&b->job, "saving the copy on %s %s %s", b->job.self,
		  conf->engine == BACKUP_COMMAND ? "with" : "to", conf->shown);
	b->save = (struct backup_save){.repository = &b->repository,
				       .point = {.moment = b->view.moment, .frequent = b->frequent},
				       .source = b->source,
				       .damaged = b->reading.damage > VT_DAMAGE_HEALED,
				       .unchecked = backup_is_unchecked(b),
				       .confirm = close_view,
				       .has_company = backup_has_company,
				       .ctx = b};
	b->save.reads_back = reads_back(b);
	memcpy(b->save.point.unit, unit->name, sizeof unit->name);
	backup_begin_progress(b, NULL);
	b->began_ns = vt_boottime_ns();
	b->viewing = true;
	b->lack[0] = '\0';
	rc = check_restored(b->view.directory, fail);
	if (rc == 0)
		rc = backup_check_contents(b, unit, fail);
	if (rc == 0 && conf->engine == BACKUP_COMMAND)
		rc = backup_save(&b->save, b->source, fail);
	else if (rc == 0)
		rc = save_segments(b, unit, fail);
	unlink(VT_WORD("%s/" BACKUP_SECRETS, b->source));
	if (b->viewing && close_view(b, &ended) < 0 && rc != -EINTR)
		return vt_fail(fail, ended.code, "%s", ended.text);
	return rc;
}
