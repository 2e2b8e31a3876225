/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The checks that `vmtwin adopt` makes before it changes anything, and the resulting plan. */
#ifndef VMTWIN_COMMANDS_STEPS_ADOPT_PLAN_H
#define VMTWIN_COMMANDS_STEPS_ADOPT_PLAN_H

#include "commands/steps/adopt/adopt.h"

/*
 * Stores the unit's directory in `out`. That is the one of the options; or else the directory of
 * the VM's first image if it is named after the VM or the unit; or else adopt_default_directory()
 * beside that image. Returns 0, or a negative errno with `fail` set.
 */
int adopt_plan_directory(const struct adopt *a, const struct adopt_options *options,
			 char out[VT_PATH_MAX], struct vt_fail *fail);
/* Fills in the paths in `a` that follow from a->job.conf. Returns 0, or -ENAMETOOLONG. */
int adopt_plan_paths(struct adopt *a);
/*
 * Checks for everything that could prevent the adoption, and fills a->files, a->xml and a->changes.
 * Returns 0, or a negative errno with the reason and the remedy in `fail`.
 */
int adopt_plan(struct adopt *a, struct vt_fail *fail);
/* Fills `out` with the summary of the plan that adopt_plan() has made. */
void adopt_plan_outline(const struct adopt *a, struct adopt_outline *out);
/* Prints the plan on standard output. Prints nothing if an earlier run is only being finished. */
void adopt_plan_print(const struct adopt *a);
/* Closes the connection to libvirt and frees what `a` holds, but not `a` itself. */
void adopt_plan_free(struct adopt *a);

#endif
