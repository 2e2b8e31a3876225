/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The agent's actions. Each returns the agent's exit code (FenceAgentAPI). */
#ifndef VMTWIN_STONITH_ACTIONS_H
#define VMTWIN_STONITH_ACTIONS_H

#include "stonith/options.h"

enum fa_exit {
	FA_EXIT_OK = 0,
	FA_EXIT_FAILED = 1,
	FA_EXIT_OFF = 2 /* of status alone */
};

/*
 * Runs off or reboot: polls vmtwind until it confirms that the host has stopped its VMs, or
 * refuses, or wait_timeout is over. Returns FA_EXIT_OK if it was confirmed, else FA_EXIT_FAILED.
 */
int fa_fence(const struct fa_options *o);
/*
 * Runs off or reboot with the option "before", which fences nothing and only delays that power
 * device. Returns FA_EXIT_OK to let Pacemaker use the device, or FA_EXIT_FAILED, as when the host
 * has returned or the device does not answer.
 */
int fa_delay_power_device(const struct fa_options *o);
/* Returns FA_EXIT_OK if the host is already on, else FA_EXIT_FAILED: it cannot switch a host on. */
int fa_on(const struct fa_options *o);
/*
 * Prints the host's power state. Returns FA_EXIT_OK if it is on, FA_EXIT_OFF if it is off, or
 * FA_EXIT_FAILED if that is unknown.
 */
int fa_status(const struct fa_options *o);
/*
 * Returns FA_EXIT_OK if vmtwind is ready to fence within a few seconds, and wait_timeout is long
 * enough; else FA_EXIT_FAILED.
 */
int fa_monitor(const struct fa_options *o);
/*
 * Prints a line for each host, with its power state if with_status is set. Returns FA_EXIT_OK, or
 * FA_EXIT_FAILED if vmtwind is not ready or lists no hosts.
 */
int fa_list(const struct fa_options *o, bool with_status);
/*
 * Returns FA_EXIT_FAILED if vmtwind answers and needs more time than wait_timeout allows; else
 * FA_EXIT_OK.
 */
int fa_validate(const struct fa_options *o);

#endif
