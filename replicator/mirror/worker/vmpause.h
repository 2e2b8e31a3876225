/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The worker's side of a guest's pause (core/pause.c). vmtwin-vmpause holds the guest. */
#ifndef VMTWIN_MIRROR_WORKER_VMPAUSE_H
#define VMTWIN_MIRROR_WORKER_VMPAUSE_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

struct worker;

struct wk_vmpause {
	pid_t pid;	   /* of the helper, until it is collected; 0: none */
	int fd;		   /* to it, until the guest runs again or is ended; 0: none */
	uint64_t since_ns; /* 0: the guest is not being held */
	uint64_t resumed_ns;
};

/* For vc_use.may_pause. */
bool wk_may_pause(const struct worker *w);
void wk_vm_pause(struct worker *w);
void wk_vm_resume(struct worker *w);
/* libvirt may still show the pause. Not for long, so that the monitor reports one that stays. */
bool wk_vm_is_resuming(const struct worker *w);
/* The guest is to be ended. True: it was paused, so only SIGKILL reaches it. */
bool wk_vm_pause_end(struct worker *w);
/* Now and then. */
void wk_vm_pause_follow(struct worker *w);

#endif
