/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tells Pacemaker what to do. Each function returns 0 when Pacemaker has accepted the order, not
 * when it has carried it out, or fails as tools.h says. Without a limit it waits as a job does. */
#ifndef VMTWIN_CLUSTER_PACEMAKER_CHANGE_H
#define VMTWIN_CLUSTER_PACEMAKER_CHANGE_H

#include "cluster/pacemaker/tools.h"

/* Sets the resource's target role. */
int pacemaker_enable(const char *rsc, bool enabled, struct vt_fail *fail);
int pacemaker_set_parameter(const char *rsc, const char *name, const char *value,
			    struct vt_fail *fail);
/* Forgets the resource's failures. */
int pacemaker_cleanup(const char *rsc, struct vt_fail *fail);
/* The same on one host. It must not run there, or it may be restarted. */
int pacemaker_cleanup_on(const char *rsc, const char *host, struct vt_fail *fail);
/* Forgets all, and has Pacemaker look on each host whether the resource runs. */
int pacemaker_probe(const char *rsc, struct vt_fail *fail);
/* Ties the resource, or a clone's promoted instance, to the host for a time such as "PT10M". */
int pacemaker_move(const char *rsc, bool promoted, const char *host, const char *lifetime,
		   struct vt_fail *fail);
int pacemaker_ban(const char *rsc, const char *host, struct vt_fail *fail);
/* Takes a move or a ban back. */
int pacemaker_clear(const char *rsc, const char *host, struct vt_fail *fail);
/* Gives the mirror on that host the promotion score of a copy that is up to date, or none. */
int pacemaker_allow_promotion(const char *mirror, const char *host, bool allowed,
			      struct vt_fail *fail);
/* A permanent attribute of a node. value NULL: it is deleted. */
int pacemaker_set_attribute(const char *host, const char *name, const char *value,
			    struct vt_fail *fail);
/* lifetime: "reboot" or "forever". They are two attributes, and either puts the host in standby. */
int pacemaker_standby(const char *host, const char *lifetime, bool on, struct vt_fail *fail);
/* Until their reboot, and in one update, so that no VM begins to move between them. */
int pacemaker_standby_together(const char *const *hosts, int limit_ms, struct vt_fail *fail);
/* Has the host rebooted by its fence devices, and waits for the result. */
int pacemaker_fence(const char *host, int limit_ms, struct vt_fail *fail);
/* An operator has made sure that the host is off. */
int pacemaker_confirm_fenced(const char *host, struct vt_fail *fail);
/* Waits until Pacemaker has nothing more to do; PACEMAKER_LATE: it still has. This runs the
 * scheduler every two seconds. */
int pacemaker_wait_idle(int limit_s, struct vt_fail *fail);

#endif
