/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Sends commands to Pacemaker. Each function returns 0 when Pacemaker has accepted the command, not
 * when it has carried it out, or else an error of tools.h. Functions without a time limit as a
 * parameter wait up to PACEMAKER_JOB_TIMEOUT_MS.
 */
#ifndef VMTWIN_CLUSTER_PACEMAKER_CHANGE_H
#define VMTWIN_CLUSTER_PACEMAKER_CHANGE_H

#include "cluster/pacemaker/tools.h"

/* Sets the resource's target role to Started or Stopped. Returns 0, or an error of tools.h. */
int pacemaker_enable(const char *rsc, bool enabled, struct vt_fail *fail);
/* Sets a parameter of the resource's agent in the CIB. Returns 0, or an error of tools.h. */
int pacemaker_set_parameter(const char *rsc, const char *name, const char *value,
			    struct vt_fail *fail);
/* Clears the resource's failures on all hosts. Returns 0, or an error of tools.h. */
int pacemaker_cleanup(const char *rsc, struct vt_fail *fail);
/*
 * Clears the resource's failures on one host. The resource must not be running there, or it may be
 * restarted. Returns 0, or an error of tools.h.
 */
int pacemaker_cleanup_on(const char *rsc, const char *host, struct vt_fail *fail);
/*
 * Clears the resource's whole history, so that Pacemaker probes on each host whether it runs.
 * Returns 0, or an error of tools.h.
 */
int pacemaker_probe(const char *rsc, struct vt_fail *fail);
/*
 * Ties the resource to the host for a lifetime such as "PT10M". If promoted is true, this applies
 * to a clone's promoted instance. Returns 0, or an error of tools.h.
 */
int pacemaker_move(const char *rsc, bool promoted, const char *host, const char *lifetime,
		   struct vt_fail *fail);
/* Bans the resource from the host until pacemaker_clear(). Returns 0, or an error of tools.h. */
int pacemaker_ban(const char *rsc, const char *host, struct vt_fail *fail);
/*
 * Removes the constraints that a move or a ban has left for the resource and that host. Returns 0,
 * or an error of tools.h.
 */
int pacemaker_clear(const char *rsc, const char *host, struct vt_fail *fail);
/*
 * Gives the mirror on that host the promotion score of an up-to-date copy, or deletes its score if
 * allowed is false. Returns 0, or an error of tools.h.
 */
int pacemaker_allow_promotion(const char *mirror, const char *host, bool allowed,
			      struct vt_fail *fail);
/*
 * Sets a permanent attribute of a node, or deletes it if value is NULL. Returns 0, or an error of
 * tools.h.
 */
int pacemaker_set_attribute(const char *host, const char *name, const char *value,
			    struct vt_fail *fail);
/*
 * Sets or deletes the host's standby attribute with the lifetime "reboot" or "forever". These are
 * two attributes, and either puts the host in standby. Returns 0, or an error of tools.h.
 */
int pacemaker_standby(const char *host, const char *lifetime, bool on, struct vt_fail *fail);
/*
 * Puts the hosts of a NULL-terminated list in standby until they reboot. This is one update, so
 * that no VM begins to move between them. Returns 0, or the last error (tools.h).
 */
int pacemaker_standby_together(const char *const *hosts, int limit_ms, struct vt_fail *fail);
/*
 * Reboots the host through its fence devices, and waits for the result. Returns 0 if it was fenced,
 * or an error of tools.h.
 */
int pacemaker_fence(const char *host, int limit_ms, struct vt_fail *fail);
/*
 * Declares the host fenced, after an operator has made sure that it is off. Returns 0, or an error
 * of tools.h.
 */
int pacemaker_confirm_fenced(const char *host, struct vt_fail *fail);
/*
 * Waits up to limit_s until Pacemaker has nothing more to do. This runs the scheduler every two
 * seconds. Returns 0, PACEMAKER_LATE if it is still busy, or another error of tools.h.
 */
int pacemaker_wait_idle(int limit_s, struct vt_fail *fail);

#endif
