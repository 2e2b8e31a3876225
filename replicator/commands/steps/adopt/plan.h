/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `vmtwin adopt` looks at before it changes anything, and what it will do. */
#ifndef VMTWIN_COMMANDS_STEPS_ADOPT_PLAN_H
#define VMTWIN_COMMANDS_STEPS_ADOPT_PLAN_H

#include "commands/steps/adopt/adopt.h"

/* The VM's directory: the given one, or that of its first image if it is named after the VM, or one
 * beside that image. */
int ad_plan_directory(const struct adopt *a, const char *given, const char *unit,
		      char out[VT_PATH_MAX], struct vt_fail *fail);
/* The paths in the store, of job.conf. 0 or -ENAMETOOLONG. */
int ad_plan_paths(struct adopt *a);
/* Looks at all that could be in the way; fills files and xml. 0 or negative errno, with the reason
 * and the way forward. */
int ad_plan(struct adopt *a, struct vt_fail *fail);
void ad_plan_outline(const struct adopt *a, struct adopt_outline *out);
void ad_plan_print(const struct adopt *a);
void ad_plan_free(struct adopt *a);

#endif
