/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Accepting a copy that was brought by hand. In the store there may be meanwhile
 *
 *   seed.part    being copied; begun anew by the next run
 *   seed.new     the whole brought copy; or, empty, what it was exchanged for
 *   seed.empty   empty; or, filled, the incomplete copy that was there before
 *   data.old-DATE-TIME   that one under its name, until somebody deletes it
 *
 *   1. the copy becomes seed.new   2. the worker stopped   3. an incomplete copy put aside
 *   4. seed.new, which nobody uses, and the empty data directory exchanged   5. the worker started
 *
 * `data` is there at every moment, and each state tells the next run where to go on. The unit's
 * record says "syncing" all the time: the next resync compares everything.
 */
#ifndef VMTWIN_COMMANDS_STEPS_SEED_H
#define VMTWIN_COMMANDS_STEPS_SEED_H

#include <stdbool.h>
#include <stdint.h>

#include "base/conf/unitconf.h"
#include "vm/unit/dirs.h"
#include "vm/unit/tree.h"
#include "mirror/store/metafile.h"

struct cs_job {
	struct vt_unitconf conf;
	const char *unit_dir;
	bool move;		 /* the operator gives the directory up */
	char from[DIR_PATH_MAX]; /* the brought copy, without links in its path */
	char data[DIR_PATH_MAX], meta[DIR_PATH_MAX];
	char part[DIR_PATH_MAX], fresh[DIR_PATH_MAX], empty[DIR_PATH_MAX];
	char old[DIR_PATH_MAX]; /* "": nothing was put aside */
	bool started;		/* vmtwind runs the unit here */
	bool resumed;		/* an earlier run had got as far as seed.new */
	bool finished;		/* ... and had exchanged it */
	bool copies;		/* unless it is given up, can be renamed and is no kept copy */
	bool undefined;		/* the VM's definition is not among the files */
	struct tree tree;
};

/* Looks at all; changes nothing. 0 or negative errno. */
int cs_check(struct cs_job *job, struct vt_fail *fail);
/* Step 1. */
int cs_bring(struct cs_job *job, struct vt_fail *fail);
/* Steps 3 and 4, with the unit's metadata locked: no worker runs, none can start. */
int cs_accept(struct cs_job *job, struct vt_fail *fail);

#endif
