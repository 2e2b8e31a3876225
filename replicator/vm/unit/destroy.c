// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/unit/destroy.h"

#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/marks/outcome.h"
#include "base/mounts/mount.h"
#include "vm/files/tpm.h"
#include "base/conf/unitconf.h"
#include "base/files/read_file.h"
#include "vm/disks/spare.h"
#include "mirror/store/metafile.h"
#include "vm/unit/former.h"

#define XML_MAX (1u << 20)

/* S8: nobody gets stale files under the VM's name without having asked for it. */
static int check_standing(const struct destroy_job *j, const struct core_durable *d,
			  struct vt_fail *fail)
{
	if (j->force || d->standing == CORE_SOLO || d->standing == CORE_PAIRED ||
	    dir_kind(j->data) != DIR_FILLED)
		return 0;
	const char *older =
	    j->two ? ", which gives back those from before the resynchronisation" : "";
	return vt_fail(fail, -ESTALE,
		       "the files on this host are %s; run this command on the other host; if only "
		       "these files are left, add --force%s; nothing was changed",
		       d->standing == CORE_SYNCING
			   ? "an incomplete copy, which cannot be used"
			   : "old, because the other host continued without this one",
		       older);
}

static int check(struct destroy_job *j, struct vt_fail *fail)
{
	struct core_durable d = {.standing = 0};
	int damaged = 0;
	const char *dir = j->conf.directory;
	int rc = dir_join(j->meta, j->conf.store, "meta");
	if (rc == 0)
		rc = dir_join(j->data, j->conf.store, "data");
	if (rc < 0)
		return vt_fail(fail, rc, "the path of the store %s is too long", j->conf.store);
	int mounted = vt_mount_at(dir, NULL, 0, NULL);
	if (mounted != 0)
		return vt_fail(fail, mounted < 0 ? mounted : -EBUSY,
			       "%s is mounted, because the unit runs on this host; first take it "
			       "out of the cluster: `vmtwin-config remove %s`; nothing was changed",
			       dir, j->conf.name);
	if (dir_kind(j->data) == DIR_FILLED && dir_kind(dir) == DIR_FILLED)
		return vt_fail(fail, -ENOTEMPTY,
			       "%s contains files, although the VM's files are in %s; move them "
			       "away first; nothing was changed",
			       dir, j->data);
	bool has_data = dir_kind(j->data) != DIR_ABSENT;
	strcpy(j->files, has_data ? j->data : dir);
	if (dir_kind(j->meta) == DIR_ABSENT)
		return 0; /* an earlier run got further */
	rc = metafile_open(&j->lock, j->meta, &d, &damaged, fail);
	if (rc == -EBADMSG && j->force)
		/* Damaged metadata is no reason to keep the files from a user who insists. */
		rc = 0;
	if (rc < 0)
		return rc;
	destroy_find_copies(j, &d, damaged);
	rc = check_standing(j, &d, fail);
	if (rc < 0)
		return rc;
	return destroy_choose_copy(j, fail);
}

/*
 * Restores the states that libvirt has deleted since the VM's last start, because no agent will do
 * that any more.
 */
static int restore_states(const struct destroy_job *j, const char *xml, const char *files,
			  struct vt_fail *fail)
{
	struct vm_states states;
	char path[VM_SPARE_PATH];
	const char *directory = j->conf.directory;
	DEF_AUTO struct def_vm def = def_read(xml);
	vm_spare_list(&def, directory, &states);
	for (unsigned i = 0; i < states.count; i++) {
		bool inside = vt_path_inside(states.path[i], directory);
		snprintf(path, sizeof path, "%s%s", inside ? files : "",
			 states.path[i] + (inside ? strlen(directory) : 0));
		if (!vm_spare_is_missing(path))
			continue;
		int rc = vm_spare_restore(files, path);
		if (rc < 0)
			return vt_fail(fail, rc, "cannot restore %s from %s/" VM_SPARE_DIR ": %s",
				       path, files, strerror(-rc));
	}
	return 0;
}

/* libvirt finds the state of an emulated TPM by the domain's uuid. */
static int give_back_tpm(const struct destroy_job *j, struct vt_fail *fail)
{
	static const char element[] = "<uuid>";
	bool has_data = dir_kind(j->data) != DIR_ABSENT;
	const char *files = has_data ? j->data : j->conf.directory;
	char path[DIR_PATH_MAX + sizeof j->conf.domain + 8], uuid[37] = "";
	g_autofree char *xml = g_malloc0(XML_MAX);
	snprintf(path, sizeof path, "%s/%s.xml", files, j->conf.domain);
	const char *at = NULL;
	if (vt_read_file(path, xml, XML_MAX, NULL) == 0)
		at = strstr(xml, element);
	if (at)
		snprintf(uuid, sizeof uuid, "%s", at + sizeof element - 1);
	int rc = restore_states(j, xml, files, fail);
	if (rc < 0)
		return rc;
	return vt_tpm_release(j->conf.domain, uuid, files, fail);
}

static int give_back(const struct destroy_job *j, struct vt_fail *fail)
{
	const char *dir = j->conf.directory;
	if (dir_kind(j->data) == DIR_ABSENT)
		return 0;
	int rc = dir_immutable(dir, false);
	if (rc == 0 || rc == -ENOENT || rc == -EOPNOTSUPP)
		rc = dir_move(j->data, dir, true);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot rename %s to %s: %s; the VM's files are in %s",
			       j->data, dir, strerror(-rc), j->data);
	return 0;
}

static int keep_meta(struct destroy_job *j, struct vt_fail *fail)
{
	if (dir_kind(j->meta) == DIR_ABSENT)
		return 0;
	int rc = destroy_keep_as(j, j->meta, "meta", j->old);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot rename %s: %s; the VM's files are in %s again",
			       j->meta, strerror(-rc), j->conf.directory);
	return 0;
}

int destroy_remove_unit_file(const struct destroy_job *j, struct vt_fail *fail)
{
	int rc;
	if (unlink(j->file) < 0)
		rc = -errno;
	else
		rc = dir_flush(j->unit_dir);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot remove %s: %s; the VM's files are in %s again",
			       j->file, strerror(-rc), j->conf.directory);
	if (strcmp(j->unit_dir, VT_UNIT_DIR) == 0)
		vt_outcome_forget(j->conf.name);
	return 0;
}

int destroy_unit(struct destroy_job *j, const char *unit, struct vt_fail *fail)
{
	int rc = vt_unitconf_load(&j->conf, j->unit_dir, unit, fail);
	if (rc < 0)
		return rc;
	j->lock = (struct metafile){.fd = {-1, -1}, .lock_fd = -1};
	snprintf(j->file, sizeof j->file, "%s/%s.conf", j->unit_dir, unit);
	rc = check(j, fail);
	if (rc == 0 && j->before)
		rc = j->before(j, fail);
	if (rc == 0)
		rc = destroy_take_copy(j, fail);
	if (rc == 0)
		rc = give_back_tpm(j, fail);
	if (rc == 0)
		rc = give_back(j, fail);
	if (rc == 0)
		rc = destroy_keep_other_copy(j, fail);
	if (rc == 0)
		rc = keep_meta(j, fail);
	if (rc == 0 && strcmp(j->unit_dir, VT_UNIT_DIR) == 0)
		former_record(&j->conf, false);
	if (rc == 0)
		rc = destroy_remove_unit_file(j, fail);
	metafile_close(&j->lock);
	return rc;
}
