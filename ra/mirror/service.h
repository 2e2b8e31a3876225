/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vmtwind as a service of this host, seen by the agents: why it is away, and starting it again
 * where somebody forgot to. */
#ifndef VMTWIN_RA_MIRROR_SERVICE_H
#define VMTWIN_RA_MIRROR_SERVICE_H

#include "ra/ocf/ocf.h"

enum service_state {
	SERVICE_UNKNOWN, /* this host runs no systemd, or systemd does not answer */
	/* it runs, or is being started or stopped: it will be there, or systemd says so later */
	SERVICE_COMING,
	/* it was stopped or had failed, though it is enabled: it is being started now */
	SERVICE_WOKEN,
	/* somebody does not want it to run here, or it is not installed: waiting is in vain */
	SERVICE_OFF,
};

/*
 * Looks at vmtwind.service, and starts it if it is enabled but was stopped or has failed; that is
 * logged. Unless it is SERVICE_UNKNOWN, fail says what is so and what helps, for the reason of an
 * action that can't go on without vmtwind.
 */
enum service_state service_wake(const struct ocf_run *run, struct vt_fail *fail);

#endif
