/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin snapshot and vmtwin revert; vm/snapshot/files.h describes the files. Functions that return
 * int return an exit code, and have told what is wrong.
 */
#ifndef VMTWIN_COMMANDS_SNAPSHOT_SNAPSHOT_H
#define VMTWIN_COMMANDS_SNAPSHOT_SNAPSHOT_H

#include "commands/run/disks.h"
#include "vm/snapshot/files.h"

/* ---- take.c and merge.c; the VM runs on this host ---- */

/* Makes the snapshot. */
int snapshot_take(struct disks *d);
/* Deletes the snapshot, or what an interrupted command has left of one. The VM keeps its state. */
int snapshot_delete(struct disks *d);
/* The same without a word of the result. */
int snapshot_merge(struct disks *d);
/* Returns true if there is anything for snapshot_merge() to do. */
bool snapshot_has_traces(const struct disks *d);

/* ---- switch.c ---- */

/*
 * Calls `change`, which gives the running VM other top images. The guest is suspended from before
 * that until the unit's saved definition names them, so that no takeover can start it from images
 * that lack one of its writes. `change` returns 0, or negative errno with fail, and so does this.
 */
int snapshot_switch_images(struct disks *d,
			   int (*change)(struct disks *d, void *ctx, struct vt_fail *fail),
			   void *ctx, struct vt_fail *fail);

/* Waits until that definition names the VM's top images. Returns 0, or negative errno with fail. */
int snapshot_await_saved(const struct disks *d, struct vt_fail *fail);

/* ---- command.c ---- */

/* Refuses if the unit has snapshots of libvirt, whose images or contents these commands would take
 * away. files: the unit's directory, or its store's data. */
int snapshot_check_libvirts(const struct job *job, const struct vt_unitconf *conf,
			    const char *files);

#endif
