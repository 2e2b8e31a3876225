// SPDX-License-Identifier: GPL-2.0-or-later
/* What prevents a snapshot. */
#include <unistd.h>

#include "commands/job/room.h"
#include "commands/snapshot/snapshot.h"
#include "vm/disks/spare.h"
#include "vm/files/tpm.h"
#include "vm/running/domain.h"

#define FIRST_BYTES (64u << 20) /* for the overlays' tables, and the guest's first writes */

unsigned snapshot_count_whole(const struct vt_snapshots *line)
{
	unsigned whole = 0;
	for (unsigned i = 0; i < line->count; i++)
		whole += line->item[i].time != 0;
	return whole;
}

/* A script that makes and deletes one without a name must not pile them up. */
enum exit_code snapshot_check_line(const struct job *job, const struct vt_snapshots *line,
				   const char *name)
{
	char text[VT_SNAPSHOT_TEXT], deletion[VT_SNAPSHOT_TEXT];
	const struct vt_snapshot *same = name ? vt_snapshots_find(line, name) : NULL;
	unsigned whole = snapshot_count_whole(line);
	if (same && same->time)
		return job_fail(job,
				"it has a snapshot %s already (%s). Choose another name, or first "
				"run "
				"`%s`",
				name, vt_snapshot_text(line, same, job->unit, time(NULL), text),
				vt_snapshot_deletion(line, same, job->unit, deletion));
	if (!name && whole > 0)
		return job_fail(job,
				"it has a snapshot already (%s), so a further one needs a name. "
				"Add that "
				"after the unit's, or first run `%s`",
				vt_snapshots_names(line, 0, text),
				vt_snapshot_deletion(line, line->item, job->unit, deletion));
	if (whole >= VT_SNAPSHOTS_MAX)
		return job_fail(job,
				"it has %u snapshots, and a VM can have %d. First delete one, such "
				"as "
				"the oldest with `%s`",
				whole, VT_SNAPSHOTS_MAX,
				vt_snapshot_deletion(line, line->item, job->unit, deletion));
	return snapshot_check_no_libvirt_snapshots(job, line);
}

static enum exit_code check_disk(const struct disks *d, const struct vt_layer *top)
{
	const struct def_disk *disk = top->disk, *defined = def_disk(&d->defined, top->target);
	bool is_plain = !disk->encrypted && !disk->image.sliced && disk->image.file[0];
	if (top->place == VT_SHARED)
		return job_fail(&d->job,
				"disk %s is on shared storage, so a snapshot could not take it "
				"back",
				top->target);
	if (top->place != VT_IN_UNIT)
		return job_fail(&d->job, "disk %s is not in the unit; run `%s`", top->target,
				VT_SHELL("vmtwin", "import-disk", d->job.conf.name, top->target));
	if (disk->image.pool[0])
		return job_fail(&d->job,
				"disk %s is named as a volume of a pool; name it as the file %s "
				"(`%s`), "
				"and restart the VM",
				top->target, top->path,
				VT_SHELL("virsh", "edit", VM_DOMAIN_OF_UNIT(&d->job.conf)));
	if (!is_plain || (strcmp(top->format, "raw") != 0 && strcmp(top->format, "qcow2") != 0))
		return job_fail(&d->job,
				"disk %s is not a raw or qcow2 file, or libvirt encrypts it",
				top->target);
	if (disk->mirror.node)
		return job_fail(&d->job, "a block job is copying disk %s; wait for its end",
				top->target);
	if (!defined || strcmp(defined->image.file, disk->image.file) != 0)
		return job_fail(&d->job,
				"the VM runs with another disk %s than its definition has; see "
				"`vmtwin status`",
				top->target);
	return EX_DONE;
}

/* A revert obeys the persistent definition, which may be newer than the running VM's. */
bool snapshot_is_covered(const struct disks *d, const struct def_disk *live)
{
	const struct def_disk *defined = def_disk(&d->defined, live->target);
	return live->lasting && snapshot_covers(defined ? defined : live);
}

/* libvirt makes them at the first start. */
static enum exit_code check_states(const struct disks *d)
{
	struct vm_states states;
	vm_spare_list(&d->defined, d->job.conf.directory, &states);
	for (unsigned i = 0; i < states.count; i++)
		if (vm_spare_is_lost(d->job.conf.directory, states.path[i]))
			return job_fail(&d->job,
					"its TPM or NVRAM %s does not exist yet; first run `%s`",
					states.path[i], VT_SHELL("vmtwin", "start", d->job.unit));
	return EX_DONE;
}

static enum exit_code check_off_vm(struct disks *d)
{
	struct vt_fail fail = {};
	RECORDS_AUTO struct records *r = snapshot_look(d, &fail);
	if (!r)
		return job_fail(&d->job, "%s", fail.text);
	return check_states(d);
}

enum exit_code snapshot_check_vm(struct disks *d)
{
	if (!d->dom && check_off_vm(d) != EX_DONE)
		return EX_FAILED;
	char link[VT_HOST_NAME_MAX];
	struct vt_walk walk = disks_walk(d, &d->live);
	bool covers_any = false;
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		if (!vt_layer_is_top(l) || !snapshot_is_covered(d, l->disk))
			continue;
		if (check_disk(d, l) != EX_DONE)
			return EX_FAILED;
		covers_any = true;
	}
	if (!covers_any)
		return job_fail(&d->job, "its definition leaves all disks out of snapshots (`%s`)",
				VT_SHELL("virsh", "edit", VM_DOMAIN_OF_UNIT(&d->job.conf)));
	const char *restart = VT_SHELL("vmtwin", "restart", d->job.conf.name);
	for (const struct def_disk *disk = d->defined.disks; disk; disk = disk->next)
		if (disk->lasting && !def_disk(&d->live, disk->target))
			return job_fail(&d->job,
					"the VM gets its disk %s only at its next start; run `%s`",
					disk->target, restart);
	bool has_copied_tpm =
	    readlink(VT_WORD("%s/" VT_TPM_DIR "/" VT_TPM_COPY, d->job.conf.directory), link,
		     sizeof link) > 0;
	bool same_states = d->live.tpm.emulated == d->defined.tpm.emulated &&
			   strcmp(d->live.nvram.file, d->defined.nvram.file) == 0;
	if (has_copied_tpm || !same_states)
		return job_fail(&d->job,
				"the VM would have another TPM or NVRAM at its next start; run "
				"`%s`",
				restart);
	return room_check(&d->job, &(struct room_need){&d->job.conf, "a snapshot", FIRST_BYTES,
						       FIRST_BYTES});
}
