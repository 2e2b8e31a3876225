// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin snapshot: parses the options, and runs the job that they name. */
#include "base/text/text.h"
#include "commands/snapshot/snapshot.h"

struct run {
	struct disks d;
	struct snapshot_order order;
};

static enum exit_code change(struct disks *d)
{
	const struct snapshot_order *order = &((const struct run *)d)->order;
	d->job.awaits_status = true;
	if (!d->dom)
		d->job.record.starts = false; /* whatever an interrupted run has recorded */
	if (d->job.kind == VT_JOB_MERGE)
		return snapshot_delete(d, order);
	return snapshot_take(d, order);
}

static enum exit_code check_usage(const struct vt_call *call, const struct snapshot_order *order)
{
	bool deletes = vt_given(call, "delete"), lists = vt_given(call, "list");
	if (deletes && lists)
		return vt_error(EX_BAD_USAGE, "give --list or --delete, not both");
	for (const char *const *option = ARGV("no-freeze", "note"); *option; option++)
		if (vt_given(call, *option) && (deletes || lists))
			return vt_error(EX_BAD_USAGE,
					"--%s is only for making a snapshot; leave it out",
					*option);
	if (lists && order->name)
		return vt_error(EX_BAD_USAGE, "--list shows all snapshots; leave the name out");
	if (!lists && !call->unit)
		return vt_error(EX_BAD_USAGE,
				"name a unit, or add --list; see `vmtwin snapshot --help`");
	if (strlen(order->note) > VT_SNAPSHOT_NOTE || strchr(order->note, '\t') ||
	    vt_text_find_invalid(order->note, NULL) != VT_TEXT_OK)
		return vt_error(EX_BAD_USAGE, "a note is one line of at most %d bytes of UTF-8",
				VT_SNAPSHOT_NOTE);
	return snapshot_check_name(order->name);
}

enum exit_code snapshot_command(const struct vt_call *call)
{
	struct run run = {.d.change = change,
			  .order = {.name = call->arguments > 1 ? call->argument[1] : NULL,
				    .note = vt_value(call, "note", ""),
				    .may_freeze = !vt_given(call, "no-freeze")}};
	if (check_usage(call, &run.order) != EX_DONE)
		return EX_BAD_USAGE;
	if (vt_given(call, "list"))
		return snapshot_list(call);
	return disks_run(call, vt_given(call, "delete") ? VT_JOB_MERGE : VT_JOB_SNAPSHOT, &run.d);
}

const char snapshot_help[] =
    "Usage: vmtwin snapshot UNIT [NAME] [--note TEXT] [--no-freeze]\n"
    "       vmtwin snapshot UNIT [NAME] --delete\n"
    "       vmtwin snapshot [UNIT] --list\n\n"
    "Keeps the disks, the definition, the NVRAM and the TPM of the VM as they are now, but not\n"
    "its memory. The VM may run or be off. If the guest has an agent, its file systems are frozen\n"
    "for that moment. `vmtwin revert` goes back to a snapshot. A VM can have 8, and each but the\n"
    "first needs a name. Snapshots grow on both hosts, and are no backups, so delete them soon.\n\n"
    "  --note TEXT   keep a line of text with the snapshot\n"
    "  --no-freeze   do not freeze; the snapshot is then what a power cut would leave\n"
    "  --delete      give the snapshot up; the VM and its other snapshots stay as they are\n"
    "  --list        show the name, age, size and note of each snapshot\n\n" DISKS_EXIT_CODES;
_Static_assert(VT_SNAPSHOTS_MAX == 8, "the help names that number");
