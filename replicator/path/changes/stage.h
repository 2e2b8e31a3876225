/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Stages of a resync, so that an interrupted one goes on where it was (core/stage.h; the rules are
 * in docs/PROTOCOL.md). stage.c has what both hosts remember, stage_source.c the steps of a stage.
 */
#ifndef VMTWIN_PATH_CHANGES_STAGE_H
#define VMTWIN_PATH_CHANGES_STAGE_H

#include "core/stage.h"
#include "path/pipeline.h"

/* Beside the map of changes, and as long as it. */
struct vd_stages {
	/* For so many more stages it counts as crashed (struct vc_stage_note): one after a crash,
	 * two after it had no memory to name something. */
	unsigned forgets;
	bool receives; /* this host is the target */
	/* What it was sent since the last stage, and before that since the one before. In memory
	 * only. NULL: nothing. */
	struct vs_map *received[2];
};

/* ---- stage.c ---- */

/* The map has a new base: its file says from now on that a resync runs. */
void vd_stages_begin(struct vd_path *path, bool source);
/* The stream has ended: the source's map names all that was sent. */
void vd_stages_rest(struct vd_path *path);
/* The worker ends in order: so does the target's. */
void vd_stages_close(struct vd_path *path);
void vd_stages_free(struct vd_stages *stages);
/* Target: this is about to be changed. file 0: every one. */
void vd_stage_receives(struct vd_path *path, uint64_t file, uint64_t start, uint64_t end);
/* Target: the flush of a stage is done. It is acknowledged when the stage is recorded, or with
 * -ESTALE if there is no space for that. */
void vd_stage_record(struct vd_op *flush);
/* Target: adds what it has received to its map. The result is the `file` of VF_NAMED. */
uint64_t vd_stage_note(struct vd_path *path);

/* ---- stage_source.c ---- */

enum vd_stage_step {
	VD_STAGE_NONE,
	VD_STAGE_NAMES,	 /* the disk gets what is left, and all that was written */
	VD_STAGE_OFFERS, /* and then the new id beside the old one */
	VD_STAGE_ASKS,	 /* the target flushes, and records it */
	VD_STAGE_RECORDS /* the old id leaves the disk; then the old names do */
};

struct vd_stage {
	enum vd_stage_step step;
	bool flushes;
	bool complete; /* all that is left is named anew */
	uint64_t theirs, id;
	uint64_t ticket; /* of the map's round that is waited for */
	uint64_t began_ns, due_ns;
};

/* The target's note has come: everything is named if the two maps do not belong together. */
void vd_stage_exchange(struct vd_path *path, uint64_t note);
/* While contents are compared: begins a stage if one is due, or goes on with it. */
void vd_stage_step(struct vd_path *path);

#endif
