/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin seed, which accepts a copy of a unit's files that was brought by hand. Meanwhile the store
 * may contain:
 *
 *   seed.part           the copy while it is being made; the next run starts it again
 *   seed.new            the whole brought copy; or, if empty, what it was exchanged for
 *   seed.empty          empty; or, if filled, the incomplete copy that was there before
 *   data.old-DATE-TIME  that incomplete copy under its final name, until somebody deletes it
 *
 * The steps are:
 *
 *   1. The copy becomes seed.new.
 *   2. The worker is stopped.
 *   3. An incomplete copy is put aside.
 *   4. seed.new, which nobody uses, is exchanged with the empty data directory.
 *   5. The worker is started.
 *
 * `data` exists at every moment, and each state shows the next run where to continue. The unit's
 * metadata says "syncing" all the time, so the next resync compares everything.
 */
#ifndef VMTWIN_COMMANDS_STEPS_SEED_H
#define VMTWIN_COMMANDS_STEPS_SEED_H

#include <stdbool.h>
#include <stdint.h>

#include "base/conf/unitconf.h"
#include "vm/unit/dirs.h"
#include "vm/unit/tree.h"
#include "mirror/store/metafile.h"

struct seed_job {
	struct vt_unitconf conf;
	const char *unit_dir;
	bool move;		 /* the operator gives the directory up */
	char from[DIR_PATH_MAX]; /* the brought copy, without links in its path */
	char data[DIR_PATH_MAX], meta[DIR_PATH_MAX];
	char part[DIR_PATH_MAX], fresh[DIR_PATH_MAX], empty[DIR_PATH_MAX];
	char old[DIR_PATH_MAX]; /* where the incomplete copy was put aside, or "" if none was */
	bool started;		/* vmtwind runs the unit here */
	bool resumed;		/* an earlier run had got as far as seed.new */
	bool finished;		/* an earlier run had also exchanged it */
	/*
	 * `from` is copied. It is renamed instead if it is given up, can be renamed, and is not a
	 * kept copy.
	 */
	bool copies;
	bool undefined; /* the VM's definition is not among the files */
	struct tree tree;
};

/*
 * Checks that this host's copy may be replaced and that job->from is usable, and fills in the rest
 * of `job`. Changes nothing on disk. Returns 0, or a negative errno with `fail` set.
 */
int seed_check(struct seed_job *job, struct vt_fail *fail);
/*
 * Copies or renames job->from to seed.new (step 1), unless an earlier run has done so. Returns 0,
 * or a negative errno with `fail` set.
 */
int seed_stage_copy(struct seed_job *job, struct vt_fail *fail);
/*
 * Puts an incomplete copy aside and makes seed.new the store's data (steps 3 and 4). It locks the
 * unit's metadata, so no worker may be running, and none can start. Returns 0, or a negative errno
 * with `fail` set.
 */
int seed_accept(struct seed_job *job, struct vt_fail *fail);

#endif
