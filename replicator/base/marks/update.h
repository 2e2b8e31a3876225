/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The progress record of `vmtwin update`. It is a permanent attribute of the node that waits,
 * because Pacemaker shows no attributes of a node that reboots. docs/internals/DISK-FORMAT.md has
 * its format. Only the last two functions do I/O.
 */
#ifndef VMTWIN_BASE_MARKS_UPDATE_H
#define VMTWIN_BASE_MARKS_UPDATE_H

#include "base/conf/unitconf.h"

#define VT_UPDATE_ATTRIBUTE "vmtwin_update" /* vmtwin-NAME belongs to a unit */
#define VT_UPDATE_TEXT 900

/* The steps of updating one host, in their order. */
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
	bool waits_for_apt;   /* another apt holds a lock */
	long boot_s;	      /* the time that a reboot may take */
	long due;	      /* when the step is overdue, in seconds since 1970 */
	/* Identifies the host's boot in which the step began, or is 0 if it has not begun. */
	uint64_t boot;
	/* Why the update has stopped, or "" if it has not. */
	char why[600];
};

/*
 * Returns the record parsed from the attribute's value. Its step is VT_UPDATE_NONE if the value is
 * not understood.
 */
struct vt_update vt_update_read(const char *value);
/* Writes the record as the attribute's value to out, and returns out. */
const char *vt_update_value(const struct vt_update *u, char out[VT_UPDATE_TEXT]);
/*
 * Returns true if the update has stopped or its step is overdue, so that it will not continue with
 * the other host without a person. now is in seconds since 1970.
 */
bool vt_update_is_stuck(const struct vt_update *u, long now);
/*
 * Returns true if the update is installing packages on host or rebooting it, so that its standby
 * must not be ended.
 */
bool vt_update_works_on(const struct vt_update *u, const char *host);
/* Describes the update's state for people in out, and returns out. */
const char *vt_update_text(const struct vt_update *u, long now, char out[VT_UPDATE_TEXT]);
/*
 * Sets u to this step, which is due after its usual time plus more_s seconds from now. Sets u->late
 * if the previous step was overdue.
 */
void vt_update_enter(struct vt_update *u, enum vt_update_step step, long now, long more_s);
/*
 * Resets a stuck update so that it continues: at VT_UPDATE_RETURN if the host is past its reboot
 * and not in standby, otherwise at VT_UPDATE_BEGIN.
 */
void vt_update_resume(struct vt_update *u, bool in_standby, long now);

/*
 * Marks this host as installing an update, until the caller closes the returned descriptor. Returns
 * -1 on failure.
 */
int vt_installing_begin(void);
/*
 * Returns true while a process on this host holds the descriptor of vt_installing_begin(), even if
 * the update has been cancelled.
 */
bool vt_is_installing(void);
#define VT_INSTALLING_EXIT 2 /* of the errand that asks for this, if it is true */

#endif
