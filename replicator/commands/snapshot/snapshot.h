/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin snapshot and vmtwin revert; vm/snapshot/line.h describes the files. A file calls only
 * those below it here. Functions that return an exit code have printed the error. Those that return
 * int give 0, or a negative errno with fail.
 */
#ifndef VMTWIN_COMMANDS_SNAPSHOT_SNAPSHOT_H
#define VMTWIN_COMMANDS_SNAPSHOT_SNAPSHOT_H

#include "commands/run/disks/disks.h"
#include "vm/snapshot/files.h"
#include "vm/snapshot/overlays.h"

/* For the persistent definition, as the unit saves it. */
#define SNAPSHOT_DEFINITION_FLAGS (VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE)
#define SNAPSHOT_NO_FREEZE "--no-freeze"

/* What a person has asked of vmtwin snapshot. */
struct snapshot_order {
	const char *name; /* NULL: none was given */
	const char *note;
	bool may_freeze;
};

/* ---- list.c ---- */

enum exit_code snapshot_list(const struct vt_call *call);

/* ---- take.c and delete.c; the unit's primary is this host, and d->dom is NULL if the VM is off */

/* Makes a snapshot, and prints the result. */
enum exit_code snapshot_take(struct disks *d, const struct snapshot_order *order);
/*
 * Deletes a snapshot, or what an interrupted command has left of one, and prints the result. The VM
 * keeps its present state. It is no error if the VM has no snapshot, and none is named.
 */
enum exit_code snapshot_delete(struct disks *d, const struct snapshot_order *order);

/* ---- take_check.c ---- */

unsigned snapshot_count_whole(const struct vt_snapshots *line);
/* Checks that the line has room for a snapshot with this name, which may be NULL. */
enum exit_code snapshot_check_line(const struct job *job, const struct vt_snapshots *line,
				   const char *name);
/* Checks that a revert could take the VM back, and that both hosts have room. */
enum exit_code snapshot_check_vm(struct disks *d);
/* Returns true if this disk of d->live gets an overlay. */
bool snapshot_is_covered(const struct disks *d, const struct def_disk *live);

/* ---- spent.c ---- */

/* Gives up the line's snapshot `label`, unless that is NULL, and removes all that is not whole. */
enum exit_code snapshot_remove_spent(struct disks *d, struct snapshot_line *line,
				     const struct snapshot_label *label, enum vt_job_phase phase);
/* Removes all that belongs to no whole snapshot, as a part of the job that makes one. */
enum exit_code snapshot_tidy(struct disks *d);

/* ---- merge.c and merge_off.c ---- */

/* These merge and delete all spent overlays, of a VM that runs and of one that is off. */
enum exit_code snapshot_merge_running(struct disks *d);
enum exit_code snapshot_merge_off(struct disks *d);

/* ---- merge_check.c ---- */

/* Returns true if the VM runs, and a block job works on the disk. */
bool snapshot_has_block_job(const struct disks *d, const struct inventory_disk *disk);
/* Checks that the spent overlays of a disk can be merged. */
enum exit_code snapshot_check_merge(struct disks *d, const struct records *r,
				    const struct snapshot_line *line,
				    const struct inventory_disk *disk);
/*
 * Deletes the overlays that are merged, because the next one may need the room, and checks that
 * one. *overlay is NULL if none is left. r is from snapshot_look().
 */
enum exit_code snapshot_next_merge(struct disks *d, struct records *r, struct inventory_disk **disk,
				   struct inventory_layer **overlay);

/* ---- bitmaps.c ---- */

/* Checks that libvirt can keep the checkpoints when the running VM merges the overlay. */
enum exit_code snapshot_check_bitmaps(struct job *job, const struct inventory_disk *disk,
				      const struct inventory_layer *overlay);
/* Ends the checkpoints that a merge by qemu-img would falsify. The VM must be off. */
enum exit_code snapshot_end_bitmaps(struct job *job, const struct inventory_disk *disk,
				    const struct inventory_layer *overlay);

/* ---- switch.c ---- */

/*
 * Locks the unit's records, reads d->live and d->defined again, and lets the inventory follow them
 * in memory. For a VM that is off, both are the definition with which it would start. Returns the
 * records, or NULL with fail. The agent saves nothing until they are freed.
 */
struct records *snapshot_look(struct disks *d, struct vt_fail *fail);
/*
 * Follows the VM again, enters its images in libvirt's definition, and writes the records. A VM
 * that is off gets the images in the XML of d->defined, as the caller has changed it.
 */
int snapshot_save(struct disks *d, struct records *r, struct vt_fail *fail);
/*
 * Calls `change`, unless it is NULL, which gives the running VM other top images. The guest is
 * suspended from before that until the records name them, so that no takeover can start it from
 * images that lack one of its writes.
 */
int snapshot_switch_images(struct disks *d, struct records *r,
			   int (*change)(struct disks *d, void *ctx, struct vt_fail *fail),
			   void *ctx, struct vt_fail *fail);

/* ---- line.c ---- */

/* Reads the line of job->unit, whose primary is this host. */
enum exit_code snapshot_need_line(const struct job *job, struct snapshot_line *line);
/* Checks that the VM has none of libvirt's snapshots, whose data these commands would take away. */
enum exit_code snapshot_check_no_libvirt_snapshots(const struct job *job,
						   const struct vt_snapshots *line);
/* Checks a name as it was typed, which may be NULL. Returns EX_DONE or EX_BAD_USAGE. */
enum exit_code snapshot_check_name(const char *name);

#endif
