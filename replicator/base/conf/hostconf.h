/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The host's file, vmtwind.conf(5): witnesses, and how the host ends itself. */
#ifndef VMTWIN_BASE_CONF_HOSTCONF_H
#define VMTWIN_BASE_CONF_HOSTCONF_H

#include <stdbool.h>
#include <stdint.h>

#include "base/log.h"
#include "base/conf/witness.h"

#define VT_WATCHDOG_PATH_MAX 128
#define VT_WATCHDOG_MIN_S 3
#define VT_WATCHDOG_MAX_S 60
#define VT_START_ALONE_S 180
#define VT_START_ALONE_MIN_S 10
#define VT_START_ALONE_MAX_S 1800

struct vt_hostconf {
	struct vt_witness_conf witness;
	/* the host resets itself when its proofs have run out */
	bool self_fence;
	char watchdog[VT_WATCHDOG_PATH_MAX]; /* device that does it if the host hangs; "": none */
	uint32_t watchdog_ms;		     /* fed for the last time so long ago, it bites */
	uint32_t start_alone_s;		     /* core/survivor.h; 0: never */
	bool no_trials;			     /* trial/start.h */
};

/* Unknown and repeated keys, bad values: -EINVAL, fail says file, line and what is wrong, and conf
 * is empty. */
int vt_hostconf_parse(struct vt_hostconf *conf, const char *text, const char *path,
		      struct vt_fail *fail);
/* No file: 0, and an empty one. */
int vt_hostconf_load(struct vt_hostconf *conf, const char *path, struct vt_fail *fail);

#endif
