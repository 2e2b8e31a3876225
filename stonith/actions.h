/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The agent's actions. Each returns the agent's exit code (FenceAgentAPI). */
#ifndef VMTWIN_STONITH_ACTIONS_H
#define VMTWIN_STONITH_ACTIONS_H

#include "stonith/options.h"

enum fence_exit {
	FENCE_EXIT_OK = 0,
	FENCE_EXIT_FAILED = 1,
	FENCE_EXIT_OFF = 2 /* of status alone */
};

/*
 * Runs off or reboot: polls vmtwind until it confirms that the host has stopped its VMs, or
 * refuses, or wait_timeout is over. Returns FENCE_EXIT_OK if it was confirmed, else
 * FENCE_EXIT_FAILED.
 */
int fence_node(const struct fence_options *o);
/*
 * Runs off or reboot with the option "before", which fences nothing and only delays that power
 * device. Returns FENCE_EXIT_OK to let Pacemaker use the device, or FENCE_EXIT_FAILED, as when the
 * host has returned or the device does not answer.
 */
int fence_delay_power_device(const struct fence_options *o);
/* Returns FENCE_EXIT_OK if the host is already on, else FENCE_EXIT_FAILED: it cannot switch a host
 * on. */
int fence_on(const struct fence_options *o);
/*
 * Prints the host's power state. Returns FENCE_EXIT_OK if it is on, FENCE_EXIT_OFF if it is off, or
 * FENCE_EXIT_FAILED if that is unknown.
 */
int fence_status(const struct fence_options *o);
/*
 * Returns FENCE_EXIT_OK if vmtwind is ready to fence within a few seconds, and wait_timeout is long
 * enough; else FENCE_EXIT_FAILED.
 */
int fence_monitor(const struct fence_options *o);
/*
 * Prints a line for each host, with its power state if with_status is set. Returns FENCE_EXIT_OK,
 * or FENCE_EXIT_FAILED if vmtwind is not ready or lists no hosts.
 */
int fence_list(const struct fence_options *o, bool with_status);
/*
 * Returns FENCE_EXIT_FAILED if vmtwind answers and needs more time than wait_timeout allows; else
 * FENCE_EXIT_OK.
 */
int fence_validate(const struct fence_options *o);

#endif
