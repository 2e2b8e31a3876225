// SPDX-License-Identifier: GPL-2.0-or-later
/* Makes a snapshot of a VM that runs or is off. */
#include <errno.h>
#include <libvirt/virterror.h>
#include <stdlib.h>

#include "base/marks/moving.h"
#include "base/logs/unit_log.h"
#include "base/unit_paths.h"
#include "commands/snapshot/snapshot.h"
#include "vm/disks/disks.h"
#include "vm/running/quiesce.h"
#include "vm/running/guest_agent.h"

struct taking {
	struct snapshot_label label;
	const struct records *records; /* while the disks are switched */
	char *request;		       /* libvirt's <domainsnapshot> */
	bool may_freeze, frozen;
};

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
		if (!snapshot_is_covered(d, l->disk)) {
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
	if (snapshot_check_line(job, &line.shown, order->name) != EX_DONE)
		return EX_FAILED;
	if (snapshot_count_whole(&line.shown) < line.shown.count) {
		job_print(job, "removing what an interrupted command has left of a snapshot");
		if (tidy(d) != EX_DONE)
			return EX_FAILED;
	}
	job->changed = false;
	if (snapshot_check_vm(d) != EX_DONE || job_phase(job, VT_SNAPSHOT_TAKING) != EX_DONE)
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
