/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The names of the snapshots' files in the unit, and what a snapshot's folder says of it
 * (docs/internals/DISK-FORMAT.md).
 */
#ifndef VMTWIN_VM_FILES_SNAPSHOT_NAMES_H
#define VMTWIN_VM_FILES_SNAPSHOT_NAMES_H

#include "base/log.h"
#include "base/ready/snapshot.h"
#include "base/text/json_read.h"

/* The folder of a snapshot that was made when the VM had none. Any other has ".NUMBER" too. */
#define SNAPSHOT_DIR "vmtwin-snapshot"
#define SNAPSHOT_FOLDER_MAX 32
/* In a folder: */
#define SNAPSHOT_DEFINITION "definition.xml"
#define SNAPSHOT_LABEL "label.json"
#define SNAPSHOT_TIME "time"

struct snapshot_label {
	char folder[SNAPSHOT_FOLDER_MAX];
	/* As in the inventory. It is 0 if the folder does not say it, as those of 0.5.0. */
	unsigned number;
	struct vt_snapshot shown; /* without its size */
};

/* Returns true if an entry of the unit's directory has the name of a snapshot's folder. */
bool snapshot_is_folder(const char *name);
/*
 * The name of an overlay begins with that of its snapshot's folder and a dash. Returns true if the
 * file at path has such a name, and then writes the folder's name to out.
 */
bool snapshot_folder_of_overlay(const char *path, char out[SNAPSHOT_FOLDER_MAX]);

/* Replaces the name, note and number in *label by those that are valid in the untrusted json. */
void snapshot_take_label(struct snapshot_label *label, const struct json_object *json);
/*
 * Reads a folder in `files`, which need not exist. Returns 0, or a negative errno with the reason
 * in fail if it is unknown whether the snapshot is whole. *label is filled in either way.
 */
int snapshot_read_label(const char *files, const char *folder, struct snapshot_label *label,
			struct vt_fail *fail);
/* Writes the number, name and note durably. Returns 0, or a negative errno. */
int snapshot_write_label(const char *files, const struct snapshot_label *label);

#endif
