// SPDX-License-Identifier: GPL-2.0-or-later
/* Checks that a view has all that its VM needs, notes what it lacks, and adds the VM's secrets. */
#include <errno.h>
#include <string.h>

#include "base/files/replace.h"
#include "cluster/errand/secret.h"
#include "commands/backups/save/internal.h"
#include "vm/disks/lacks.h"
#include "vm/inventory/next_start.h"
#include "vm/running/secrets.h"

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
				     "borg or restic; keep it elsewhere, as " VT_MANUAL
				     "guide/BACKUP.md says",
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
int backup_check_contents(struct backup *b, const struct vt_unitconf *unit, struct vt_fail *fail)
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
