// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * One attempt to back up a unit: opens its view, checks that the files are complete, and saves
 * them.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/unit_paths.h"
#include "vm/files/file.h"
#include "vm/running/secrets.h"
#include "vm/disks/lacks.h"
#include "commands/backups/backup.h"
#include "vm/inventory/next_start.h"
#include "vm/job/record.h"
#include "cluster/errand/secret.h"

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
 * Checks that the unit has every file that the VM needs. A CD image outside the unit is no part of
 * a backup, and a shared disk is left out on purpose.
 */
static int check_layers(const struct backup *b, struct def_vm *def, const struct vt_unitconf *unit,
			const struct vm_states *had, struct vt_fail *fail)
{
	const struct vt_disks where = {.directory = unit->directory, .at = b->view.directory};
	const char *status = VT_SHELL("vmtwin", "status", unit->name);
	for (const struct vm_missing_file *l = vm_find_missing_files(def, where, had); l;
	     l = l->next)
		if (l->place == VT_IN_UNIT && !(l->disk && l->disk->drive))
			return vt_fail(fail, -ENODATA, "%s is missing, and %s needs it; see `%s`",
				       l->name, l->of, status);
	struct vt_walk walk = vt_layers_of(def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (l->disk->lasting && l->place == VT_LOCAL && l->path[0] &&
		    (l->error == 0 || l->error == ETIMEDOUT) && !l->copy)
			return vt_fail(fail, -ENODATA, "%s of disk %s is not in the unit; see `%s`",
				       l->name, l->target, status);
	return 0;
}

static void note_lack(struct backup *b, const char *text)
{
	job_print(&b->job, "the backup is partial: %s", text);
	b->save.point.partial = true;
	g_strlcpy(b->lack, text, sizeof b->lack);
}

static void note_outside_disks(struct backup *b, const struct def_vm *def,
			       const struct vt_unitconf *unit)
{
	const struct vt_disks where = {.directory = unit->directory, .at = b->view.directory};
	struct vt_walk walk = vt_layers_of(def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vt_layer_is_top(l) && l->disk->written && !l->disk->transient &&
		    l->place != VT_IN_UNIT &&
		    !backup_conf_skips_disk(&b->repository.conf, unit->name, l->target))
			note_lack(b,
				  VT_WORD("disk %s is not in the unit. If it is saved otherwise, "
					  "add the line skip_disks = %s/%s to " VT_BACKUP_CONF,
					  l->target, unit->name, l->target));
}

/* The two hosts' keys may differ, and that of the VM's host has opened the disk. */
static char *secrets_of_primary(const struct backup *b)
{
	struct job where = {.unit = b->unit};
	g_autofree char *encrypted = NULL;
	job_find_primary(&where);
	if (!where.primary[0] || errand_ask(ERRAND(where.primary, "show-secrets", b->unit),
					    &encrypted, &(struct vt_fail){}) != 0)
		return NULL;
	return errand_decrypt(VT_AUTHKEY, encrypted);
}

/* Beside its disk a key would be no secret, so only an encrypted repository gets it. */
static int stage_secrets(struct backup *b, const struct def_vm *def, struct vt_fail *fail)
{
	const struct def_secret *lacking = NULL;
	if (!def->secrets)
		return 0;
	if (!b->repository.points.encrypted) {
		note_lack(b, VT_WORD("the secret of %s is saved only to an encrypted repository of "
				     "borg or restic; keep it elsewhere, as " BACKUP_GUIDE " says",
				     def->secrets->of));
		return 0;
	}
	g_autofree char *text = secrets_of_primary(b);
	if (!text)
		text = vm_secrets_export(def, &lacking);
	if (lacking)
		note_lack(b, VT_WORD("%s cannot read libvirt's secret %.100s of %s; see `virsh "
				     "secret-list` there",
				     b->job.self, lacking->name, lacking->of));
	int rc = vt_put_file(b->source, BACKUP_SECRETS, text, 0600);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write to %s: %s", b->source, strerror(-rc));
	b->save.has_secrets = true;
	return 0;
}

/* A backup that lacks one of the VM's files would displace older backups that have it (S14). */
static int check_vm(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail)
{
	struct vt_fail why = {.code = 0};
	RECORDS_AUTO struct records *records = records_of_unit(unit, b->view.directory, NULL);
	g_autofree char *chosen = NULL;
	g_autofree char *xml = NULL;
	if (records->xml)
		chosen = records_choose(records, records->xml, RECORDS_TAKEOVER_AHEAD, &why);
	if (chosen)
		xml = records_as_files(records, chosen);
	DEF_AUTO struct def_vm def = def_read(xml);
	int rc;
	if (def.valid)
		rc = check_layers(b, &def, unit, &records->inventory->states, fail);
	else if (why.code != 0)
		rc = vt_fail(fail, -ENODATA, "the VM would not start: %s", why.text);
	else
		rc = vt_fail(fail, -ENODATA, "the VM's definition %s/%s.xml is missing or damaged",
			     unit->directory, unit->domain);
	snprintf(b->save.point.uuid, sizeof b->save.point.uuid, "%.*s",
		 (int)strspn(def.uuid, "0123456789abcdef-"), def.uuid);
	if (rc == 0) {
		note_outside_disks(b, &def, unit);
		rc = stage_secrets(b, &def, fail);
	}
	return rc;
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
		rc = check_vm(b, unit, fail);
	if (rc == 0 && conf->engine == BACKUP_COMMAND)
		rc = backup_save(&b->save, b->source, fail);
	else if (rc == 0)
		rc = save_segments(b, unit, fail);
	unlink(VT_WORD("%s/" BACKUP_SECRETS, b->source));
	if (b->viewing && close_view(b, &ended) < 0 && rc != -EINTR)
		return vt_fail(fail, ended.code, "%s", ended.text);
	return rc;
}
