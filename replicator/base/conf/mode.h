/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When a guest's write is acknowledged. SYNC: both hosts have written it. SEMI: this host has
 * written it, and the peer has received it whole. ASYNC: this host has written it. FLUSH: as in
 * ASYNC if its guest will flush it; the flush waits for both hosts. core/ahead.h has the table.
 */
#ifndef VMTWIN_BASE_CONF_MODE_H
#define VMTWIN_BASE_CONF_MODE_H

/* These numbers are on the data link. */
enum vt_mode { VT_SYNC, VT_SEMI, VT_ASYNC, VT_FLUSH, VT_MODES };

#define VT_MODE_NAMES \
	[VT_SYNC] = "sync", [VT_SEMI] = "semi", [VT_ASYNC] = "async", [VT_FLUSH] = "flush"

/* Returns the mode's name in configuration files, such as "sync". mode must be below VT_MODES. */
static inline const char *vt_mode_name(enum vt_mode mode)
{
	static const char *const names[VT_MODES] = {VT_MODE_NAMES};
	return names[mode];
}

#endif
