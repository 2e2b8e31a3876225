/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The worker's side of a guest's pause (core/pause.c). vmtwin-vmpause holds the guest. */
#ifndef VMTWIN_MIRROR_WORKER_VMPAUSE_H
#define VMTWIN_MIRROR_WORKER_VMPAUSE_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

struct worker;

struct worker_vmpause {
	pid_t pid; /* of the helper, until it is collected; 0: none */
	/* The socket to the helper, until the guest runs again or is ended; 0: none. */
	int fd;
	uint64_t since_ns; /* 0: the guest is not being held */
	uint64_t resumed_ns;
};

/*
 * Returns true if this host is a paired primary whose lease has expired, and its guest can be
 * paused and is not paused yet. For core_use.may_pause.
 */
bool worker_may_pause(const struct worker *w);
/*
 * Orders the helper to pause the guest, starting it if needed, and does not wait. A failure reaches
 * the core as CORE_EVENT_PAUSE_FAILED.
 */
void worker_vm_pause(struct worker *w);
/* Orders the helper to resume the guest. Ends the domain if the helper cannot be reached. */
void worker_vm_resume(struct worker *w);
/*
 * Returns true if the guest is being resumed, so that libvirt may still show the pause. This lasts
 * a minute at most, so that the monitor reports a pause that stays.
 */
bool worker_vm_is_resuming(const struct worker *w);
/*
 * Disconnects from the helper, because the guest is to be ended. Returns true if the guest was
 * paused, so that only SIGKILL reaches it.
 */
bool worker_vm_pause_end(struct worker *w);
/*
 * Polls the helper: reaps it, handles its messages, and sends CORE_EVENT_PAUSE_FAILED to the core
 * if it ends during a pause. Call it at each tick.
 */
void worker_vm_pause_follow(struct worker *w);

#endif
