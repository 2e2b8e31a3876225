// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/ready/conditions.h"

#include <stdio.h>
#include <string.h>

#include "base/marks/run_file.h"
#include "base/text/text.h"

#define SUFFIX ".conditions"

const char *const vt_condition_names[] = {"no-space",	"crashed", "unsaved",
					  "paused",	"asleep",  "unwatched",
					  "unmirrored", "dirty",   "dirty-manual"};

void vt_condition_set(struct vt_conditions *c, enum vt_condition which, const char *detail)
{
	vt_text_line(c->detail[which], sizeof c->detail[which], detail ? detail : "");
}

void vt_conditions_put(const struct vt_conditions *c, struct vt_kv *kv)
{
	char key[64];
	for (unsigned i = 0; i < VT_CONDITIONS; i++) {
		snprintf(key, sizeof key, "vm-%s", vt_condition_names[i]);
		if (c->detail[i][0])
			vt_kv_add(kv, key, "%s", c->detail[i]);
	}
}

void vt_conditions_take(struct vt_conditions *c, const struct vt_kv *kv, const char *prefix)
{
	char key[64];
	memset(c, 0, sizeof *c);
	for (unsigned i = 0; i < VT_CONDITIONS; i++) {
		snprintf(key, sizeof key, "%svm-%s", prefix, vt_condition_names[i]);
		vt_condition_set(c, i, vt_kv_get(kv, key));
	}
}

void vt_conditions_save(const struct vt_conditions *c, const char *unit)
{
	struct vt_kv kv;
	vt_kv_init(&kv);
	vt_conditions_put(c, &kv);
	vt_run_file_save(&kv, unit, SUFFIX);
}

void vt_conditions_load(struct vt_conditions *c, const char *unit)
{
	struct vt_kv kv;
	vt_run_file_load(&kv, unit, SUFFIX);
	vt_conditions_take(c, &kv, "");
}
