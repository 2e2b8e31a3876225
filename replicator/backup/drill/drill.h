/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs a drill: a test boot of a copy of a VM, from read-only files and without a network. */
#ifndef VMTWIN_BACKUP_DRILL_DRILL_H
#define VMTWIN_BACKUP_DRILL_DRILL_H

#include "base/marks/outcome.h"

#define DRILL_KEEP_S (24 * 3600)

enum drill_event {
	DRILL_LEAVES_OUT, /* the disk that `text` names is left out of the drill */
	DRILL_RUNS,
	DRILL_HAS_RESULT, /* the result is known; reported only if the guest is kept */
};

struct drill {
	/* Set by the caller: */
	const char *unit;
	const struct vt_unitconf *conf; /* says where the definition expects the files */
	const char *files;		/* the directory that really holds the files */
	int end_fd;			/* becomes readable when the files are gone; or -1 */
	long limit_s;			/* time limit for the boot; 0 selects the default */
	uint64_t limit_bytes;		/* limit for the size of the overlays */
	/* keep the guest running after the result, until it is ended or DRILL_KEEP_S is over */
	bool keep;
	void (*on_event)(const struct drill *d, enum drill_event event,
			 const char *text); /* reports progress; called in a child process */
	void *ctx;
	/* Set by drill_run(): */
	bool judged;
	/*
	 * The result; valid only if `judged` is set. If outcome.picture is set, DRILL_PICTURE
	 * exists until drill_clean_up().
	 */
	struct vt_outcome outcome;
	struct vt_fail end; /* why the drill ended early; code is 0 if it did not */
};

/*
 * Runs the drill, waits for its end, and sets d->judged, d->outcome and d->end. The guest is gone
 * when it returns. The caller must hold the unit's VT_TASK_DRILL, and have called
 * drill_place_make(). SIGINT, SIGTERM and SIGHUP end the drill early; d->end.code is then -EINTR.
 */
void drill_run(struct drill *d);

#endif
