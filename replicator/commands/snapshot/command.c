// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin snapshot: parses the options, and lists snapshots. */
#include "base/text/text.h"
#include "commands/job/ask.h"
#include "commands/snapshot/snapshot.h"
#include "monitoring/status/snapshots.h"
#include "vm/running/domain.h"

enum exit_code snapshot_need_line(const struct job *job, struct snapshot_line *line)
{
	struct vt_fail fail = {};
	RECORDS_AUTO struct records *r =
	    records_of_unit(&job->conf, job->conf.directory, job->conn);
	if (snapshot_read_line(r, line, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	return EX_DONE;
}

enum exit_code snapshot_check_no_libvirt_snapshots(const struct job *job,
						   const struct vt_snapshots *line)
{
	if (line->libvirts == 0)
		return EX_DONE;
	return job_fail(job,
			"the VM has snapshots of libvirt, which this could make unusable. `%s` on "
			"the VM's host shows them; delete them first",
			VT_SHELL("virsh", "snapshot-list", VM_DOMAIN_OF_UNIT(&job->conf)));
}

enum exit_code snapshot_check_name(const char *name)
{
	if (!name || vt_snapshot_name_ok(name))
		return EX_DONE;
	if (vt_word_in("delete list", name))
		return vt_error(EX_BAD_USAGE, "'%s' is no name for a snapshot; do you mean --%s?",
				name, name);
	return vt_error(EX_BAD_USAGE,
			"'%s' is no name for a snapshot. A name has at most %d letters (a to z), "
			"digits, dots, dashes and underscores, and begins with a letter or a digit",
			name, VT_SNAPSHOT_NAME);
}

/* ---- the list -------------------------------------------------------------------------------- */

/* Returns true if a unit has some. */
static bool list_libvirts(const struct status_list *list)
{
	bool found = false;
	for (const struct status_unit *unit = list->unit; unit < list->unit + list->count; unit++) {
		unsigned count = status_snapshots_of(unit)->libvirts;
		if (count == 0)
			continue;
		printf("%s has %u snapshot%s of libvirt; see `%s` on the VM's host\n", unit->name,
		       count, count == 1 ? "" : "s",
		       VT_SHELL("virsh", "snapshot-list", VT_DOMAIN_HERE(unit->domain)));
		found = true;
	}
	return found;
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
	unsigned own = status_print_snapshots(stdout, &seen.list);
	if (!list_libvirts(&seen.list) && own == 0)
		printf("%s has no snapshot\n", call->unit ? unit : "this site");
	return EX_DONE;
}

/* ---- the jobs -------------------------------------------------------------------------------- */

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
		return list(call);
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
