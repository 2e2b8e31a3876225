/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Parses the host's file, vmtwind.conf(5): witnesses, self-fencing and the watchdog. */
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
	/* The host resets itself when its proofs of quorum have expired. */
	bool self_fence;
	/* The device that resets the host if it hangs, or "" for none. */
	char watchdog[VT_WATCHDOG_PATH_MAX];
	/* The watchdog resets the host this long after it was last fed. */
	uint32_t watchdog_ms;
	uint32_t start_alone_s; /* core/survivor.h; 0: never */
	bool no_trials;		/* trial/start.h */
};

/*
 * Parses text into *conf; path is only for messages. Returns 0, or -EINVAL for an unknown or
 * repeated key or a bad value. fail then has the file, the line and the error, and *conf has the
 * defaults.
 */
int vt_hostconf_parse(struct vt_hostconf *conf, const char *text, const char *path,
		      struct vt_fail *fail);
/*
 * Reads and parses the file at path into *conf. A missing file yields the defaults, but a dangling
 * link is an error. Returns 0, or a negative errno with a message in fail.
 */
int vt_hostconf_load(struct vt_hostconf *conf, const char *path, struct vt_fail *fail);

#endif
