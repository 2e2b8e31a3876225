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

#include "base/marks/update.h"
#include "commands/job/job.h"

#define UPDATE_PROGRAM VT_CONF_DIR "/update"
#define UPDATE_POLL_MS 2000

/* ---- site.c; job->other is set ---- */

/* Returns the name of the pair's host that is not `host`: job->other or job->self. */
const char *update_peer_of(const struct job *job, const char *host);
/* Returns true if job->crm has the host online. */
bool update_is_online(const struct job *job, const char *host);
/*
 * Stores the update's state `u` in Pacemaker, as a node attribute of the peer of u->host. Returns
 * 0, or a negative errno with `fail` set.
 */
int update_store(const struct job *job, const struct vt_update *u, struct vt_fail *fail);
/*
 * Deletes the update's state from the node attributes of waiting_host, the peer of the host that it
 * is about. Returns 0, or a negative errno with `fail` set.
 */
int update_forget(const char *waiting_host, struct vt_fail *fail);
/* Adds an event of the update to the log of all jobs. */
void update_log(const char *event);
/*
 * Checks, by the last job_survey(), that either host may be taken out of service now. With
 * `restart`, VMs that are unprotected or cannot move live are no obstacle. Returns 0 if so, or a
 * negative errno with `fail` set.
 */
int update_check_site(const struct job *job, bool restart, struct vt_fail *fail);
/* Returns true if the unit's VM is up on `host`. */
bool update_runs_on(const struct status_unit *unit, const char *host);
/* Returns true if the key `prefer` in the unit's file names `host`. */
bool update_prefers(const struct status_unit *unit, const char *host);
/* Returns the estimated seconds for the live moves of all VMs that are up on `host`. */
long update_moves_s(const struct job *job, const char *host);

/* ---- system.c ---- */

/*
 * Returns 1 if this host updates itself with UPDATE_PROGRAM, or 0 if it uses apt-get. Returns a
 * negative errno with `fail` set if it has neither, or the program is untrusted or not executable.
 */
int update_has_program(struct vt_fail *fail);

/*
 * `waits` is called repeatedly during a wait for another apt, and once more when the wait ends. If
 * it returns a negative errno, the step fails.
 */
struct update_observer {
	int (*waits)(void *ctx, bool waiting, struct vt_fail *fail);
	void *ctx;
};
/*
 * Refreshes apt's lists and refuses a new release of the system. Unless in_standby, it then makes
 * room in /boot and downloads the upgrades. Does nothing on a host with UPDATE_PROGRAM. Returns 0,
 * or a negative errno with `fail` set.
 */
int update_download(bool in_standby, const struct update_observer *observer, struct vt_fail *fail);
/*
 * Runs UPDATE_PROGRAM if this host has it. Otherwise it finishes an interrupted run of dpkg and
 * installs the upgrades. Returns 0, or a negative errno with `fail` set.
 */
int update_install(const struct update_observer *observer, struct vt_fail *fail);
/*
 * Removes old kernels and apt's downloads. Does nothing on a host with UPDATE_PROGRAM. Returns 0,
 * or a negative errno with `fail` set.
 */
int update_clean_up(const struct update_observer *observer, struct vt_fail *fail);
/* Prints the packages that were kept back, and the configuration files whose new version was not
 * installed. */
void update_print_remarks(const char *host);

/* ---- reboot.c ---- */

/*
 * Checks that /boot has room for another initial RAM disk, and for a kernel if kernel_comes.
 * Returns 0, or -ENOSPC with `fail` set.
 */
int update_check_boot_space(bool kernel_comes, struct vt_fail *fail);
/* Returns true if that line of /proc/PID/maps is code whose file a package has replaced. */
bool update_is_replaced_code(const char *mapping);
/*
 * Returns true if this host needs a reboot: /run/reboot-required exists, a kernel or an initial RAM
 * disk has changed since the boot, or a daemon still runs replaced code (which it prints).
 */
bool update_needs_reboot(void);
/* Returns an id of the current boot. It differs from boot to boot, and is never 0. */
uint64_t update_boot_id(void);

#endif
