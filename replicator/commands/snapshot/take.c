// SPDX-License-Identifier: GPL-2.0-or-later
/* Makes a snapshot of a VM that runs or is off. */
#include <errno.h>
#include <libvirt/virterror.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/marks/moving.h"
#include "base/logs/unit_log.h"
#include "base/unit_paths.h"
#include "commands/job/room.h"
#include "commands/snapshot/snapshot.h"
#include "vm/disks/disks.h"
#include "vm/disks/spare.h"
#include "vm/running/quiesce.h"
#include "vm/files/tpm.h"
#include "vm/running/guest_agent.h"
#include "vm/running/domain.h"

#define FIRST_BYTES (64u << 20) /* for the overlays' tables, and the guest's first writes */

struct taking {
	struct snapshot_label label;
	const struct records *records; /* while the disks are switched */
	char *request;		       /* libvirt's <domainsnapshot> */
	bool may_freeze, frozen;
};

/* ---- what prevents it ------------------------------------------------------------------------ */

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
static bool is_covered(const struct disks *d, const struct def_disk *live)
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

static enum exit_code check_vm(struct disks *d)
{
	if (!d->dom && check_off_vm(d) != EX_DONE)
		return EX_FAILED;
	char link[VT_HOST_NAME_MAX];
	struct vt_walk walk = disks_walk(d, &d->live);
	bool covers_any = false;
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		if (!vt_layer_is_top(l) || !is_covered(d, l->disk))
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

/* ---- while the guest still runs -------------------------------------------------------------- */

static void print_left_out(const struct disks *d, const struct def_disk *disk)
{
	if (disk->lasting)
		job_print(&d->job,
			  "the definition leaves disk %s out of snapshots, so a revert keeps its "
			  "data",
			  disk->target);
	else if (disk->written && !disk->own)
		job_print(&d->job,
			  "disk %s is shared with other VMs, so the snapshot does not have it",
			  disk->target);
}

/* Plans the overlays, and writes libvirt's <domainsnapshot> for them to request. */
static struct snapshot_overlay *plan_overlays(const struct disks *d, const struct records *r,
					      const struct snapshot_label *label, GString *request)
{
	struct snapshot_overlay *overlays = NULL;
	struct vt_walk walk = disks_walk(d, &d->live);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		if (!vt_layer_is_top(l))
			continue;
		if (!is_covered(d, l->disk)) {
			print_left_out(d, l->disk);
			g_string_append_printf(request, "<disk name='%s' snapshot='no'/>",
					       l->target);
			continue;
		}
		struct snapshot_overlay *overlay =
		    snapshot_plan_overlay(r, label, l->target, l->path, l->format);
		overlay->next = overlays;
		overlays = overlay;
		g_autofree char *disk =
		    g_markup_printf_escaped("<disk name='%s' snapshot='external' "
					    "type='file'><driver type='qcow2'/>"
					    "<source file='%s'/></disk>",
					    l->target, overlay->path);
		g_string_append(request, disk);
	}
	return overlays;
}

static int prepare(struct disks *d, struct taking *t, struct vt_fail *fail)
{
	RECORDS_AUTO struct records *r = snapshot_look(d, fail);
	if (!r)
		return fail->code;
	g_autofree char *xml = virDomainGetXMLDesc(d->dom, SNAPSHOT_DEFINITION_FLAGS);
	if (!xml)
		return vt_fail(fail, -EIO, "libvirt does not return the VM's definition: %s",
			       virGetLastErrorMessage());
	if (snapshot_begin_folder(r, &t->label, xml, fail) < 0)
		return fail->code;
	GString *request = g_string_new("<domainsnapshot><disks>");
	const struct snapshot_overlay *overlays = plan_overlays(d, r, &t->label, request);
	t->request = g_string_free(g_string_append(request, "</disks></domainsnapshot>"), false);
	return snapshot_make_overlays(r, overlays, t->label.number, xml, xml, fail);
}

/* ---- the moment ------------------------------------------------------------------------------ */

static int switch_to_overlays(struct disks *d, void *ctx, struct vt_fail *fail)
{
	const struct taking *t = ctx;
	const unsigned flags =
	    VIR_DOMAIN_SNAPSHOT_CREATE_DISK_ONLY | VIR_DOMAIN_SNAPSHOT_CREATE_ATOMIC |
	    VIR_DOMAIN_SNAPSHOT_CREATE_NO_METADATA | VIR_DOMAIN_SNAPSHOT_CREATE_REUSE_EXT;
	if (snapshot_save_states(t->records, &d->live,
				 SNAPSHOT_FOLDER(d->job.conf.directory, &t->label), fail) < 0)
		return fail->code;
	virDomainSnapshotPtr made = virDomainSnapshotCreateXML(d->dom, t->request, flags);
	if (!made)
		return vt_fail(fail, -EIO, "libvirt does not make the snapshot: %s",
			       virGetLastErrorMessage());
	virDomainSnapshotFree(made);
	return 0;
}

static int switch_disks(struct disks *d, struct taking *t, struct vt_fail *fail)
{
	RECORDS_AUTO struct records *r = snapshot_look(d, fail);
	if (!r)
		return fail->code;
	t->records = r;
	return snapshot_switch_images(d, r, switch_to_overlays, t, fail);
}

/* Without a freeze the snapshot is still worth having: it is what a power cut would leave. */
static int switch_frozen(struct disks *d, struct taking *t, int handle, struct vt_fail *fail)
{
	struct vt_fail why = {};
	int frozen = vm_agent_freeze(d->dom, &why);
	t->frozen = frozen > 0;
	if (frozen == 0)
		job_print(&d->job, "the guest's agent has found no file system to freeze");
	if (frozen < 0)
		job_print(&d->job, "the guest's freeze has failed, or taken more than %d s: %s",
			  VM_AGENT_FREEZE_S, why.text);
	int rc = switch_disks(d, t, fail);
	int thawed = vm_quiesce_thaw(handle, d->job.conf.name, d->dom, &why);
	if (thawed < 0)
		job_print(&d->job, "%s", why.text);
	if (thawed == 0) /* Windows thaws by itself after ten seconds */
		t->frozen = false;
	return rc;
}

static int switch_unfrozen(struct disks *d, struct taking *t, struct vt_fail *fail)
{
	if (vt_moving_is_locked(d->job.conf.name, NULL))
		return vt_fail(fail, -EBUSY, "the VM is moving; try again when it has arrived");
	return switch_disks(d, t, fail);
}

static int switch_images(struct disks *d, struct taking *t, struct vt_fail *fail)
{
	const char *unit = d->job.conf.name;
	if (!t->may_freeze || !d->live.agent_connected)
		return switch_unfrozen(d, t, fail);
	int handle = vm_quiesce_mark(unit);
	if (handle < 0)
		return vt_fail(fail, handle,
			       "an earlier freeze of the guest has not ended; try again in a "
			       "minute, or do without a freeze: `%s`",
			       VT_WORD("%s " SNAPSHOT_NO_FREEZE, d->job.record.job.command));
	/* A move that begins later sees the mark. */
	if (!vt_moving_is_locked(unit, NULL) && vm_agent_check_thawed(d->dom, NULL) == 0)
		return switch_frozen(d, t, handle, fail);
	vm_quiesce_unmark(handle, unit);
	return switch_unfrozen(d, t, fail);
}

/* ---- a VM that is off ------------------------------------------------------------------------ */

/* The records stay locked, so the VM starts either on all of the overlays or on none. */
static int take_while_off(struct disks *d, struct taking *t, struct vt_fail *fail)
{
	RECORDS_AUTO struct records *r = snapshot_look(d, fail);
	if (!r || snapshot_save(d, r, fail) < 0)
		return fail->code;
	g_autofree char *xml = g_strdup(r->xml);
	g_autoptr(GString) unused = g_string_new("");
	if (snapshot_begin_folder(r, &t->label, xml, fail) < 0)
		return fail->code;
	const struct snapshot_overlay *overlay = plan_overlays(d, r, &t->label, unused);
	if (snapshot_make_overlays(r, overlay, t->label.number, xml, xml, fail) < 0 ||
	    snapshot_save_states(r, &d->defined, SNAPSHOT_FOLDER(d->job.conf.directory, &t->label),
				 fail) < 0)
		return fail->code;
	for (; overlay; overlay = overlay->next)
		vm_disks_add_overlay(def_disk(&d->defined, overlay->target)->image.node,
				     overlay->path);
	return snapshot_save(d, r, fail);
}

/* ---- the whole ------------------------------------------------------------------------------- */

static int take(struct disks *d, struct taking *t, struct vt_fail *fail)
{
	if (!d->dom && take_while_off(d, t, fail) < 0)
		return fail->code;
	if (d->dom && (prepare(d, t, fail) < 0 || switch_images(d, t, fail) < 0))
		return fail->code;
	return snapshot_finish_folder(SNAPSHOT_FOLDER(d->job.conf.directory, &t->label), fail);
}

static unsigned count_whole(const struct vt_snapshots *line)
{
	unsigned whole = 0;
	for (unsigned i = 0; i < line->count; i++)
		whole += line->item[i].time != 0;
	return whole;
}

/* A script that makes and deletes one without a name must not pile them up. */
static enum exit_code check_line(const struct job *job, const struct vt_snapshots *line,
				 const char *name)
{
	char text[VT_SNAPSHOT_TEXT], deletion[VT_SNAPSHOT_TEXT];
	const struct vt_snapshot *same = name ? vt_snapshots_find(line, name) : NULL;
	unsigned whole = count_whole(line);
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

static void report(const struct disks *d, const struct taking *t)
{
	char title[VT_SNAPSHOT_TEXT], deletion[VT_SNAPSHOT_TEXT];
	const struct job *job = &d->job;
	const struct vt_snapshot *made = &t->label.shown;
	const struct vt_snapshots line = snapshots_of(&job->conf, job->conf.directory);
	const char *kind =
	    "as after a power cut, because no guest agent has frozen the file systems";
	if (t->frozen)
		kind = "with frozen file systems";
	if (!d->dom)
		kind = "while the VM is off";
	vt_snapshot_title(&line, made, title);
	vt_unit_log_add_unless_repeated(VT_UNIT_LOG(job->unit),
					VT_WORD("a %s is made, %s", title, kind));
	job_print(job,
		  "the %s is made, %s. It grows on both hosts until you delete it.\n  to go back "
		  "to "
		  "it: %s\n  to delete it:     %s",
		  title, kind,
		  VT_SHELL("vmtwin", "revert", job->unit,
			   job->record.job.snapshot[0] ? made->name : NULL),
		  vt_snapshot_deletion(&line, made, job->unit, deletion));
}

/* Returns true if the run that this one finishes was interrupted after its last step. */
static bool is_made(const struct job *job, const struct vt_snapshots *line, const char *name)
{
	const struct vt_snapshot *made = vt_snapshots_find(line, name);
	return job_resumed_phase(job) && made && made->time &&
	       strcmp(job->earlier.job.snapshot, job->record.job.snapshot) == 0;
}

static enum exit_code tidy(struct disks *d)
{
	if (d->dom && disks_refresh(d) != EX_DONE)
		return EX_FAILED;
	return snapshot_tidy(d);
}

enum exit_code snapshot_take(struct disks *d, const struct snapshot_order *order)
{
	char title[VT_SNAPSHOT_TEXT];
	struct job *job = &d->job;
	struct vt_fail fail = {};
	struct snapshot_line line;
	struct taking t = {.may_freeze = order->may_freeze};
	struct vt_snapshot *wanted = &t.label.shown;
	g_strlcpy(wanted->name, order->name ? order->name : VT_SNAPSHOT_UNNAMED,
		  sizeof wanted->name);
	g_strlcpy(wanted->note, order->note, sizeof wanted->note);
	if (order->name)
		g_strlcpy(job->record.job.snapshot, order->name, sizeof job->record.job.snapshot);
	if (snapshot_need_line(job, &line) != EX_DONE)
		return EX_FAILED;
	if (is_made(job, &line.shown, wanted->name)) {
		job_print(job, "the %s is made", vt_snapshot_title(&line.shown, wanted, title));
		return EX_DONE;
	}
	if (check_line(job, &line.shown, order->name) != EX_DONE)
		return EX_FAILED;
	if (count_whole(&line.shown) < line.shown.count) {
		job_print(job, "removing what an interrupted command has left of a snapshot");
		if (tidy(d) != EX_DONE)
			return EX_FAILED;
	}
	job->changed = false;
	if (check_vm(d) != EX_DONE || job_phase(job, VT_SNAPSHOT_TAKING) != EX_DONE)
		return EX_FAILED;
	int rc = take(d, &t, &fail);
	free(t.request);
	if (rc < 0) {
		job->changed = tidy(d) != EX_DONE;
		return job_fail(job, "%s", fail.text);
	}
	report(d, &t);
	return EX_DONE;
}
