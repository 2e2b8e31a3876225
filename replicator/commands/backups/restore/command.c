// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin restore: parses the options, and chooses between a restore in place and a new VM. */
#include <stdlib.h>

#include "base/paths.h"
#include "commands/backups/restore/restore.h"

/* An existing unit is restored in place, unless its restore as a new VM has not reached its end. */
static bool is_in_place(const struct restore *r)
{
	struct vt_unitconf conf;
	struct job_record record;
	if (r->as || !protect_is_unit(r->unit))
		return false;
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, r->unit, NULL) < 0 ||
	    !job_record_find(&record, r->unit, VT_WORD("%s/data", conf.store)) ||
	    record.job.kind != VT_JOB_RESTORE_NEW || !restore_is_same(r, &record.backup))
		return true;
	/* From then on the guest may have run, so that a person means a new restore. */
	g_autofree struct pacemaker_state *crm = pacemaker_ask(PACEMAKER_JOB_TIMEOUT_MS, NULL);
	return crm && vm_find(crm, r->unit, conf.domain);
}

enum exit_code restore_command(const struct vt_call *call)
{
	static struct protect p; /* large */
	static struct restore r;
	const char *from = vt_value(call, "from", NULL);
	r = (struct restore){.job = &p.job,
			     .unit = call->unit,
			     .point_name = call->argument[1],
			     .as = vt_value(call, "as", NULL),
			     .directory = vt_value(call, "directory", NULL),
			     .backup = &p.job.record.backup,
			     .yes = vt_given(call, "yes"),
			     .task = -1};
	if (from && r.point_name)
		return vt_error(EX_BAD_USAGE, "give either a backup or --from");
	if (r.as && birth_check_usage(r.as) != EX_DONE)
		return EX_BAD_USAGE;
	if (from && (!realpath(from, r.from) || dir_kind(r.from) != DIR_FILLED))
		return vt_error(EX_FAILED,
				"%s: %s is not a directory with files; nothing was changed", r.unit,
				from);
	if (!is_in_place(&r))
		return restore_new_vm(call, &r, &p);
	if (r.directory)
		return vt_error(EX_FAILED,
				"%s: --directory is only for a new VM; add --as NAME; nothing was "
				"changed",
				r.unit);
	return restore_in_place(call, &r);
}

const char restore_help[] =
    "Usage: vmtwin restore UNIT [POINT] [--from DIR] [--yes]\n"
    "       vmtwin restore UNIT [POINT] [--from DIR] --as NAME [--directory DIR]\n\n"
    "Fetches the VM's newest backup, or the POINT that `vmtwin backup --list` shows. Then it\n"
    "shuts the VM down, moves its files aside, and starts it from the backup's. A pair that\n"
    "lacks the unit gets the VM as it was.\n\n"
    "  --from DIR        take the files from this directory, not from the repository\n"
    "  --as NAME         make a new VM with its own UUID and MAC addresses, and leave it off\n"
    "  --directory DIR   a new VM's directory (default: beside the original's)\n"
    "  --yes             do not ask; for scripts\n\n"
    "Exit codes: 0 done, 1 refused, not confirmed or failed, 3 vmtwind does not run, 64 wrong\n"
    "usage.\n";
