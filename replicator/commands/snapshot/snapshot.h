/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin snapshot and vmtwin revert; vm/snapshot/files.h describes the files. Functions that return
 * an exit code have printed the error.
 */
#ifndef VMTWIN_COMMANDS_SNAPSHOT_SNAPSHOT_H
#define VMTWIN_COMMANDS_SNAPSHOT_SNAPSHOT_H

#include "commands/run/disks.h"
#include "vm/snapshot/files.h"
#include "vm/snapshot/overlays.h"

/* For the persistent definition, as the unit saves it. */
#define SNAPSHOT_DEFINITION_FLAGS (VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE)

/* ---- take.c and merge.c; the VM runs on this host ---- */

/*
 * Makes the unit's snapshot, and prints the result. It refuses if the unit has one already. Returns
 * an exit code.
 */
enum exit_code snapshot_take(struct disks *d);
#define SNAPSHOT_NO_FREEZE "--no-freeze"
/* Does the same without asking the guest's agent for anything. */
enum exit_code snapshot_take_unfrozen(struct disks *d);
/*
 * Deletes the snapshot, or what an interrupted command has left of one, and prints the result. The
 * VM keeps its present state. Returns an exit code, which is EX_DONE also if there is no snapshot.
 */
enum exit_code snapshot_delete(struct disks *d);
/*
 * Merges the snapshot's overlays into their bases and removes its files, as snapshot_delete() does,
 * in this phase, but neither prints nor logs that the snapshot is deleted. Returns an exit code.
 */
enum exit_code snapshot_merge(struct disks *d, enum vt_job_phase phase);

/* ---- switch.c; the functions that return int give 0, or a negative errno with fail ---- */

/*
 * Locks the unit's records, reads d->live and d->defined again, and lets the inventory follow them
 * in memory. Returns the records, or NULL with fail. The agent saves nothing until they are freed.
 */
struct records *snapshot_look(struct disks *d, struct vt_fail *fail);
/* Follows the VM again, enters its images in libvirt's definition, and writes the records. */
int snapshot_save(struct disks *d, struct records *r, struct vt_fail *fail);
/*
 * Calls `change`, which gives the running VM other top images. The guest is suspended from before
 * that until the records name them, so that no takeover can start it from images that lack one of
 * its writes.
 */
int snapshot_switch_images(struct disks *d, struct records *r,
			   int (*change)(struct disks *d, void *ctx, struct vt_fail *fail),
			   void *ctx, struct vt_fail *fail);

/* ---- command.c ---- */

/*
 * Checks that the VM has none of libvirt's own snapshots, whose images or contents these commands
 * would take away. `files` is the unit's directory, or its store's data directory. Returns EX_DONE
 * if it has none, or EX_FAILED after printing the error.
 */
enum exit_code snapshot_check_no_libvirt_snapshots(const struct job *job,
						   const struct vt_unitconf *conf,
						   const char *files);

#endif
