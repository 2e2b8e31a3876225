/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Runs an action in a child of its own, so that a library call that hangs can't keep the action
 * from ending in time with a reason (S7).
 */
#ifndef VMTWIN_RA_OCF_GUARD_H
#define VMTWIN_RA_OCF_GUARD_H

#include "ra/ocf/ocf.h"

/* Memory that the child shares with its parent. text describes what the child is doing. */
struct guard_note {
	char text[200];
	_Atomic uint64_t answer_by_ns; /* CLOCK_BOOTTIME; 0: by the end of the action */
	_Atomic bool decided;
	_Atomic enum ocf_code code;	/* once it is decided */
	_Atomic enum ocf_code if_stuck; /* the result if the child does not end in time */
};

typedef enum ocf_code (*guard_fn)(struct ocf_run *run, struct guard_note *note, void *arg);

/* Records what the child is doing. The parent prints that if the child hangs or crashes. */
void guard_doing(struct guard_note *note, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/*
 * Promises that the child calls this again within limit_ms; 0 withdraws the promise. If it does
 * not, the parent treats it as hung, and does not wait for the end of a long action.
 */
void guard_alive(struct guard_note *note, int limit_ms);
/*
 * Makes code the action's result, even if the child hangs or crashes afterwards. The child then has
 * one second to exit.
 */
void guard_decided(struct guard_note *note, enum ocf_code code);
/*
 * Runs fn in a child process until `share` percent of the action's time limit, and returns fn's
 * result. If the child crashes, it prints the exit reason and returns OCF_ERR_GENERIC. If the child
 * does not end in time, it kills it, prints the exit reason and returns the note's if_stuck (by
 * default OCF_ERR_GENERIC).
 */
enum ocf_code guard_run(struct ocf_run *run, unsigned share, guard_fn fn, void *arg);

#endif
