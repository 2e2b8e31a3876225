/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A drill: a copy of a VM boots from files that nobody changes, without a network. */
#ifndef VMTWIN_BACKUP_DRILL_DRILL_H
#define VMTWIN_BACKUP_DRILL_DRILL_H

#include "base/report/outcome.h"

#define DRILL_KEEP_S (24 * 3600)

enum drill_news {
	DRILL_LEAVES_OUT, /* the disk that text names */
	DRILL_RUNS,
	DRILL_HAS_RESULT, /* only if it is kept */
};

struct drill {
	/* Given: */
	const char *unit;
	const struct vt_unitconf *conf; /* says where the definition expects the files */
	const char *files;		/* where they are */
	int end_fd;			/* readable when they are gone; or -1 */
	long limit_s;			/* for the boot; 0: the default */
	uint64_t limit_bytes;		/* of the overlays */
	bool keep;			/* until it is ended, or for DRILL_KEEP_S */
	void (*tell)(const struct drill *d, enum drill_news news,
		     const char *text); /* in a child */
	void *ctx;
	/* Found: */
	bool judged;
	struct vt_outcome outcome; /* with picture, DRILL_PICTURE is there until drill_tidy() */
	struct vt_fail end;	   /* why it has ended early; code 0: it has not */
};

/* For the holder of the unit's VT_TASK_DRILL, after drill_place_make(). The guest is gone when it
 * returns. SIGINT, SIGTERM and SIGHUP end it early: end.code is then -EINTR. */
void drill_run(struct drill *d);

#endif
