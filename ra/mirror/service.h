/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks systemd why vmtwind is not running, and starts it if it was left stopped. */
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
 * Returns the state of vmtwind.service. If that is enabled but stopped or failed, it starts the
 * service and logs that. Unless the result is SERVICE_UNKNOWN, fail describes the state and the
 * remedy, as the exit reason for an action that needs vmtwind.
 */
enum service_state service_wake(const struct ocf_run *run, struct vt_fail *fail);

#endif
