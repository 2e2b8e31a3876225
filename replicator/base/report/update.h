/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How far `vmtwin update` has come. The record is a permanent attribute of the node that waits:
 * Pacemaker shows none of a node that reboots. docs/internals/DISK-FORMAT.md has its form. Pure.
 */
#ifndef VMTWIN_BASE_REPORT_UPDATE_H
#define VMTWIN_BASE_REPORT_UPDATE_H

#include "base/conf/unitconf.h"

#define VT_UPDATE_ATTRIBUTE "vmtwin_update" /* vmtwin-NAME belongs to a unit */
#define VT_UPDATE_TEXT 900

/* Of one host, in their order. */
enum vt_update_step {
	VT_UPDATE_NONE,
	VT_UPDATE_BEGIN,
	VT_UPDATE_DOWNLOAD,
	VT_UPDATE_STANDBY,
	VT_UPDATE_INSTALL,
	VT_UPDATE_REBOOT,
	VT_UPDATE_RETURN,
	VT_UPDATE_TRIAL,
	VT_UPDATE_STEPS
};
extern const char *const vt_update_step_names[VT_UPDATE_STEPS];

struct vt_update {
	enum vt_update_step step;
	char host[VT_HOST_NAME_MAX + 1];
	bool second;	      /* the other host is done */
	bool restart, reboot; /* the options */
	bool late;	      /* an earlier step was overdue */
	bool waits_for_apt;   /* another one holds a lock */
	long boot_s;	      /* the time that a reboot may take */
	long due;	      /* when the step is overdue, in seconds since 1970 */
	uint64_t boot; /* stands for the host's boot in which the step began; 0: it has not */
	char why[600]; /* it has stopped; "": it has not */
};

/* A value that is not understood is no update. */
struct vt_update vt_update_read(const char *value);
const char *vt_update_value(const struct vt_update *u, char out[VT_UPDATE_TEXT]);
/* It will not go on to the other host without a person. */
bool vt_update_is_stuck(const struct vt_update *u, long now);
/* That host installs packages or reboots, so its standby must not be ended. */
bool vt_update_works_on(const struct vt_update *u, const char *host);
/* For people. Returns out. */
const char *vt_update_text(const struct vt_update *u, long now, char out[VT_UPDATE_TEXT]);
/* Begins the step, whose time runs from now. more_s: what it needs beyond the usual. */
void vt_update_enter(struct vt_update *u, enum vt_update_step step, long now, long more_s);
/* Takes a stuck update up again. */
void vt_update_resume(struct vt_update *u, bool in_standby, long now);

/* Shows that this host installs an update, until the descriptor is closed. Returns that, or -1. */
int vt_installing_begin(void);
/* Returns true while a process on this host has that descriptor. It outlasts a cancellation. */
bool vt_is_installing(void);
#define VT_INSTALLING_EXIT 2 /* of the errand that asks for this, if it is true */

#endif
