// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin destroy: the way back, on one host: the VM's files return to its directory. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/mount.h"
#include "base/paths.h"
#include "domain/tpm.h"
#include "base/unitconf.h"
#include "ctl/apparmor.h"
#include "ctl/cmd.h"
#include "ctl/destroy.h"
#include "domain/spare.h"
#include "store/metafile.h"

#define XML_MAX (1u << 20)

/* S8: nobody gets stale files under the VM's name without having asked for it. */
static int check_standing(const struct cx_job *j, const struct vc_durable *d, struct vt_fail *fail)
{
	if (j->force || d->standing == VC_SOLO || d->standing == VC_PAIRED ||
	    cd_kind(j->data) != CD_FILLED)
		return 0;
	const char *older =
	    j->two ? ", which gives back those from before the resynchronisation" : "";
	return vt_fail(fail, -ESTALE,
		       "the files on this host are %s; run this command on the other host; if "
		       "only these files are left, add --force%s; nothing was changed",
		       d->standing == VC_SYNCING
			   ? "an incomplete copy, which cannot be used"
			   : "old, because the other host continued without this one",
		       older);
}

static int check(struct cx_job *j, struct vt_fail *fail)
{
	struct vc_durable d = {.standing = 0};
	int damaged = 0;
	const char *dir = j->conf.directory;
	int rc = cd_join(j->meta, j->conf.store, "meta");
	if (rc == 0)
		rc = cd_join(j->data, j->conf.store, "data");
	if (rc < 0)
		return vt_fail(fail, rc, "the path of the store %s is too long", j->conf.store);
	int mounted = vt_mount_at(dir, NULL, 0, NULL);
	if (mounted != 0)
		return vt_fail(fail, mounted < 0 ? mounted : -EBUSY,
			       "%s is mounted, because the unit runs on this host; first take it "
			       "out of the cluster: `vmtwin-config remove %s`; nothing was changed",
			       dir, j->conf.name);
	if (cd_kind(j->data) == CD_FILLED && cd_kind(dir) == CD_FILLED)
		return vt_fail(fail, -ENOTEMPTY,
			       "%s contains files, although the VM's files are in %s; move them "
			       "away first; nothing was changed",
			       dir, j->data);
	strcpy(j->files, cd_kind(j->data) == CD_ABSENT ? dir : j->data);
	if (cd_kind(j->meta) == CD_ABSENT)
		return 0; /* an earlier run got further */
	rc = mf_file_open(&j->lock, j->meta, &d, &damaged, fail);
	if (rc == -EBADMSG && j->force)
		rc =
		    0; /* damaged metadata is no reason to keep the files from a user who insists */
	if (rc < 0)
		return rc;
	cx_look_for_copies(j, &d, damaged);
	rc = check_standing(j, &d, fail);
	return rc < 0 ? rc : cx_choose_copy(j, fail);
}

/* What libvirt has deleted since the VM's last start: no agent will restore it any more. */
static int restore_states(const struct cx_job *j, const char *xml, const char *files,
			  struct vt_fail *fail)
{
	struct vm_states states;
	char path[VM_SPARE_PATH];
	const char *directory = j->conf.directory;
	vm_spare_list(xml, directory, &states);
	for (unsigned i = 0; i < states.count; i++) {
		bool inside = vt_path_inside(states.path[i], directory);
		snprintf(path, sizeof path, "%s%s", inside ? files : "",
			 states.path[i] + (inside ? strlen(directory) : 0));
		int rc = vm_spare_is_missing(path) ? vm_spare_restore(files, path) : 0;
		if (rc < 0)
			return vt_fail(fail, rc, "cannot restore %s from %s/" VM_SPARE_DIR ": %s",
				       path, files, strerror(-rc));
	}
	return 0;
}

/* libvirt looks for the state of an emulated TPM by the domain's uuid. */
static int give_back_tpm(const struct cx_job *j, struct vt_fail *fail)
{
	static const char element[] = "<uuid>";
	const char *files = cd_kind(j->data) == CD_ABSENT ? j->conf.directory : j->data;
	char path[CD_PATH_MAX + sizeof j->conf.domain + 8], uuid[37] = "",
							    *xml = calloc(1, XML_MAX);
	if (!xml)
		return vt_fail(fail, -ENOMEM, "out of memory");
	snprintf(path, sizeof path, "%s/%s.xml", files, j->conf.domain);
	const char *at = vt_conf_read(path, xml, XML_MAX, NULL) == 0 ? strstr(xml, element) : NULL;
	if (at)
		snprintf(uuid, sizeof uuid, "%s", at + sizeof element - 1);
	int rc = restore_states(j, xml, files, fail);
	free(xml);
	return rc < 0 ? rc : vt_tpm_release(j->conf.domain, uuid, files, fail);
}

static int give_back(const struct cx_job *j, struct vt_fail *fail)
{
	const char *dir = j->conf.directory;
	if (cd_kind(j->data) == CD_ABSENT)
		return 0;
	int rc = cd_immutable(dir, false);
	if (rc == 0 || rc == -ENOENT || rc == -EOPNOTSUPP)
		rc = cd_move(j->data, dir, true);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot rename %s to %s: %s; the VM's files are in %s",
			       j->data, dir, strerror(-rc), j->data);
	return 0;
}

static int keep_meta(struct cx_job *j, struct vt_fail *fail)
{
	if (cd_kind(j->meta) == CD_ABSENT)
		return 0;
	int rc = cx_keep_as(j, j->meta, "meta", j->old);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot rename %s: %s; the VM's files are in %s again",
			       j->meta, strerror(-rc), j->conf.directory);
	return 0;
}

static int remove_unit_file(const struct cx_job *j, struct vt_fail *fail)
{
	int rc = unlink(j->file) < 0 ? -errno : cd_sync(j->unit_dir);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot remove %s: %s; the VM's files are in %s again",
			       j->file, strerror(-rc), j->conf.directory);
	return 0;
}

int cx_destroy(struct cx_job *j, const char *unit, struct vt_fail *fail)
{
	int rc = vt_unitconf_load(&j->conf, j->unit_dir, unit, fail);
	if (rc < 0)
		return rc;
	j->lock = (struct mf_file){.fd = {-1, -1}, .lock_fd = -1};
	snprintf(j->file, sizeof j->file, "%s/%s.conf", j->unit_dir, unit);
	rc = check(j, fail);
	if (rc == 0 && j->before)
		rc = j->before(j, fail);
	if (rc == 0)
		rc = cx_take_copy(j, fail);
	if (rc == 0)
		rc = give_back_tpm(j, fail);
	if (rc == 0)
		rc = give_back(j, fail);
	if (rc == 0)
		rc = cx_keep_other_copy(j, fail);
	if (rc == 0)
		rc = keep_meta(j, fail);
	if (rc == 0)
		rc = remove_unit_file(j, fail);
	mf_file_close(&j->lock);
	return rc;
}

static int run_destroy(const struct vt_command *cmd, int argc, char **argv)
{
	struct cx_job j = {.unit_dir = VT_UNIT_DIR};
	struct vt_fail fail = {0};
	bool keep = false;
	const struct vt_option_into options[] = {{"keep-data", NULL, &keep},
						 {"force", NULL, &j.force},
						 {"copy", &j.copy, NULL},
						 {"unit-dir", &j.unit_dir, NULL},
						 {0}};
	int c = vt_options(cmd, argc, argv, options);
	if (c != VT_OPTION_END)
		return c == VT_OPTION_HELP ? EX_DONE : EX_BAD_USAGE;
	const char *unit = ctl_unit_argument(cmd, argc, argv, 0);
	if (!unit)
		return EX_BAD_USAGE;
	if (!keep)
		return vt_command_error(cmd, EX_BAD_USAGE,
					"add --keep-data, which means that the VM's files are "
					"moved back to its directory; vmtwin never deletes them");
	if (geteuid() != 0)
		return vt_command_error(cmd, EX_FAILED, "%s: run this as root; nothing was changed",
					unit);
	if (cx_destroy(&j, unit, &fail) < 0)
		return vt_command_error(cmd, EX_FAILED, "%s: %s", unit, fail.text);
	bool files = cd_kind(j.conf.directory) ==
		     CD_FILLED; /* else none had arrived, or the disk is a new one */
	printf("unit %s was removed from this host; %s%s%s%s\n", unit,
	       files ? "the VM's files are in " : "it had no files of the VM",
	       files ? j.conf.directory : "", j.old[0] ? ", and its metadata is kept as " : "",
	       j.old);
	cx_print_copies(&j);
	if (strcmp(j.unit_dir, VT_UNIT_DIR) == 0 && ca_allow(unit, NULL, &fail) < 0)
		printf("  note: %s\n", fail.text);
	return EX_DONE;
}

const struct vt_command ctl_destroy = {
    .name = "destroy",
    .summary = "remove a unit from this host and give the VM's files back",
    .help =
	"Usage: vmtwin destroy UNIT --keep-data [--force] [--copy older|incomplete]\n\n"
	"Removes the unit from this host. First take the VM out of the cluster with\n"
	"'vmtwin-config remove UNIT'. The VM's files are moved back to its directory, where\n"
	"libvirt finds them as before. The metadata is kept in the store under another name.\n\n"
	"  --keep-data      required: confirms that you know that the files are kept\n"
	"  --force          proceed even if this host's files are old or incomplete\n"
	"  --copy WHICH     with --force, if this host was being resynchronised: 'older' gives\n"
	"                   back the files from before (default), 'incomplete' those of now\n"
	"  --unit-dir DIR   directory of the unit files (default: " VT_UNIT_DIR ")\n\n"
	"Exit codes: 0 done, 1 refused or failed, 64 wrong usage.\n",
    .run = run_destroy,
};
