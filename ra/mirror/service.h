/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks systemd why vmtwind is not running, and starts it if it was left stopped. */
#ifndef VMTWIN_RA_MIRROR_SERVICE_H
#define VMTWIN_RA_MIRROR_SERVICE_H

#include "ra/ocf/ocf.h"

enum service_state {
	SERVICE_UNKNOWN, /* this host runs no systemd, or systemd does not answer */
	/*
	 * The service runs, or is starting or stopping: it will come up, or a later call shows why
	 * not.
	 */
	SERVICE_COMING,
	/* The service is enabled, but was stopped or had failed. It is being started now. */
	SERVICE_WOKEN,
	/* The service is masked, disabled or not installed, so waiting is useless. */
	SERVICE_OFF,
};

/*
 * Returns the state of vmtwind.service. If that is enabled but stopped or failed, it starts the
 * service and logs that. Unless the result is SERVICE_UNKNOWN, fail describes the state and the
 * remedy, as the exit reason for an action that needs vmtwind.
 */
enum service_state service_wake(const struct ocf_run *run, struct vt_fail *fail);

#endif
