/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin update has no coordinator. Each host updates itself in a service of systemd, and only the
 * last step of the first host starts the second one. So any trouble stops the update by itself.
 *
 *   command.c  the plan, the question, and the progress
 *   site.c     what must hold before a standby
 *   host.c     the service: one step after the other
 *   system.c   packages and the reboot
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
int update_download(bool in_standby, struct vt_fail *fail);
int update_install(struct vt_fail *fail);
bool update_needs_reboot(void);
/* Differs from boot to boot, and is never 0. */
uint64_t update_boot(void);

#endif
