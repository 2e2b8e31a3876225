/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Runs an action in a child of its own, so that a library call that hangs can't keep the action
 * from ending in time with a reason (S7).
 */
#ifndef VMTWIN_RA_OCF_GUARD_H
#define VMTWIN_RA_OCF_GUARD_H

#include "ra/ocf/ocf.h"

/* What the child is doing, for the parent's message: shared memory. */
struct guard_note {
	char text[200];
	_Atomic uint64_t answer_by_ns; /* CLOCK_BOOTTIME; 0: by the end of the action */
	_Atomic bool decided;
	_Atomic enum ocf_code code;	/* once it is decided */
	_Atomic enum ocf_code if_stuck; /* the result if the child does not end in time */
};

typedef enum ocf_code (*guard_fn)(struct ocf_run *run, struct guard_note *note, void *arg);

/* Sets the note. */
void guard_doing(struct guard_note *note, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/*
 * The child lives, and will call this again within limit_ms (0: no promise), or something hangs: a
 * long action is not to wait for that until its end.
 */
void guard_alive(struct guard_note *note, int limit_ms);
/* This is the action's result, even if what the child does from now on hangs or crashes. */
void guard_decided(struct guard_note *note, enum ocf_code code);
/*
 * Runs fn in a child until `share` percent of the action's time limit. Its code; or OCF_ERR_GENERIC
 * with the reason told if it crashed or did not end (it is killed, and may have set if_stuck).
 */
enum ocf_code guard_run(struct ocf_run *run, unsigned share, guard_fn fn, void *arg);

#endif
