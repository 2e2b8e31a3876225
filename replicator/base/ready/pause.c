// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/ready/pause.h"

#include <string.h>

#include "base/marks/run_file.h"

#define SUFFIX ".pause"

/* An unchanged record is not written again, so that a full /run does not remove it. */
void vt_pause_note(const char *unit, const char *obstacle)
{
	struct vt_kv kv;
	const char *noted = vt_pause_obstacle(unit, &kv);
	if (strcmp(noted ? noted : "", obstacle ? obstacle : "") == 0)
		return;
	vt_kv_init(&kv);
	vt_kv_add(&kv, "obstacle", "%s", obstacle ? obstacle : "");
	vt_run_file_save(&kv, unit, SUFFIX);
}

const char *vt_pause_obstacle(const char *unit, struct vt_kv *room)
{
	vt_run_file_load(room, unit, SUFFIX);
	const char *obstacle = vt_kv_get(room, "obstacle");
	if (!obstacle)
		return "vmtwin has not checked the cluster's configuration yet";
	return obstacle[0] ? obstacle : NULL;
}
