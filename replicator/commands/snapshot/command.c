// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin snapshot: parses the options, and lists snapshots. */
#include <fnmatch.h>

#include "base/os/dir.h"
#include "commands/job/ask.h"
#include "commands/snapshot/snapshot.h"
#include "monitoring/status/snapshots.h"
#include "vm/running/domain.h"

enum exit_code snapshot_check_no_libvirt_snapshots(const struct job *job,
						   const struct vt_unitconf *conf,
						   const char *files)
{
	VT_DIR_EACH (entry, VT_WORD("%s/snapshots", files))
		if (fnmatch("*.xml", entry.name, FNM_PERIOD) == 0)
			return job_fail(job,
					"the VM has snapshots of libvirt, which this could make "
					"unusable. `%s` on the VM's host shows them; delete them "
					"first",
					VT_SHELL("virsh", "snapshot-list",
						 VM_DOMAIN_OF_UNIT(conf)));
	return EX_DONE;
}

static enum exit_code list(const struct vt_call *call)
{
	struct vt_fail fail = {};
	const char *unit = call->unit ? call->unit : "";
	static struct status_sample seen; /* large */
	if (call->unit)
		job_refresh_status(unit, true);
	int rc = status_inspect_mirrors(&seen, unit, &fail);
	if (rc < 0)
		return vt_error(ask_exit_code(rc), "%s", fail.text);
	if (call->unit && seen.list.count == 0)
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on this host; `vmtwin status` lists the units", unit);
	if (status_print_snapshots(stdout, &seen.list) == 0)
		printf("%s has no snapshot\n", call->unit ? unit : "this site");
	return EX_DONE;
}

enum exit_code snapshot_command(const struct vt_call *call)
{
	bool deletes = vt_given(call, "delete"), unfrozen = vt_given(call, "no-freeze");
	if (deletes && vt_given(call, "list"))
		return vt_error(EX_BAD_USAGE, "give --list or --delete, not both");
	if (unfrozen && (deletes || vt_given(call, "list")))
		return vt_error(EX_BAD_USAGE,
				"--no-freeze is only for making a snapshot; leave it out");
	if (vt_given(call, "list"))
		return list(call);
	if (!call->unit)
		return vt_error(EX_BAD_USAGE,
				"name a unit, or add --list; see `vmtwin snapshot --help`");
	if (deletes)
		return disks_run(call, VT_JOB_MERGE, &(struct disks){.change = snapshot_delete});
	return disks_run(call, VT_JOB_SNAPSHOT,
			 &(struct disks){.change =
					     unfrozen ? snapshot_take_unfrozen : snapshot_take});
}

const char snapshot_help[] =
    "Usage: vmtwin snapshot UNIT [--no-freeze | --delete]\n"
    "       vmtwin snapshot [UNIT] --list\n\n"
    "Keeps the disks, the definition, the NVRAM and the TPM of the running VM as they are now,\n"
    "but not its memory. If the guest has an agent, its file systems are frozen for that\n"
    "moment. `vmtwin revert` goes back to the snapshot. A VM can have one. It grows on both\n"
    "hosts with each write, and it is no backup, so delete it soon.\n\n"
    "  --no-freeze   do not freeze; the snapshot is then what a power cut would leave\n"
    "  --delete      give the snapshot up; the VM goes on running, and keeps its present state\n"
    "  --list        show the age and the size of each snapshot\n\n" DISKS_EXIT_CODES;
