/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin update has no coordinator. Each host updates itself in a service of systemd, and only the
 * last step of the first host starts the second one. So any trouble stops the update by itself.
 *
 *   command.c  the plan, the question, and the progress
 *   site.c     what must hold before a standby
 *   host.c     the service: one step after the other
 *   system.c   packages
 *   reboot.c   /boot, and whether a reboot is needed
 *
 * Functions with a vt_fail return 0, or a negative errno with it.
 */
#ifndef VMTWIN_COMMANDS_HOSTS_UPDATE_UPDATE_H
#define VMTWIN_COMMANDS_HOSTS_UPDATE_UPDATE_H

#include "base/report/update.h"
#include "commands/job/job.h"

#define UPDATE_PROGRAM VT_CONF_DIR "/update"
#define UPDATE_LOOK_MS 2000

/* ---- site.c; job->other is set ---- */

const char *update_peer_of(const struct job *job, const char *host);
bool update_is_online(const struct job *job, const char *host);
int update_store(const struct job *job, const struct vt_update *u, struct vt_fail *fail);
int update_forget(const char *waiting_host, struct vt_fail *fail);
/* By the last job_survey(): either host may be taken out of service now. */
int update_check_site(const struct job *job, bool restart, struct vt_fail *fail);
bool update_runs_on(const struct sv_unit *unit, const char *host);
bool update_prefers(const struct sv_unit *unit, const char *host);
/* For the live moves of the VMs on that host. */
long update_moves_s(const struct job *job, const char *host);

/* ---- system.c ---- */

/* 1: this host has UPDATE_PROGRAM; 0: apt-get is used. */
int update_has_program(struct vt_fail *fail);

/* Is called again and again during a wait for another apt, and at its end. A negative errno ends
 * the step. */
struct update_observer {
	int (*waits)(void *ctx, bool waiting, struct vt_fail *fail);
	void *ctx;
};
int update_download(bool in_standby, const struct update_observer *observer, struct vt_fail *fail);
int update_install(const struct update_observer *observer, struct vt_fail *fail);
/* Removes old kernels and apt's downloads. */
int update_tidy(const struct update_observer *observer, struct vt_fail *fail);
/* Prints the packages that were kept back, and the configuration files whose new version was not
 * installed. */
void update_tell_remarks(const char *host);

/* ---- reboot.c ---- */

/* Fails if /boot has no room for another initial RAM disk, and for a kernel if one comes. */
int update_check_boot(bool kernel_comes, struct vt_fail *fail);
/* Returns true if that line of /proc/PID/maps is code whose file a package has replaced. */
bool update_is_replaced_code(const char *mapping);
bool update_needs_reboot(void);
/* Differs from boot to boot, and is never 0. */
uint64_t update_boot(void);

#endif
