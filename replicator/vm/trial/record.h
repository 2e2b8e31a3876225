/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What this host knows of libvirt's last attempt to start a unit's VM, or a copy of it: the file
 * VT_RUN_DIR/UNIT.trial. It also says when the next trial is due. Nothing here blocks.
 */
#ifndef VMTWIN_VM_TRIAL_RECORD_H
#define VMTWIN_VM_TRIAL_RECORD_H

#include <stdbool.h>
#include <stdint.h>

#include "base/paths.h"

#define TRIAL_SUFFIX ".trial"
#define TRIAL_REASON 560
/* Of the errand "trial". With this text it does nothing if trial_is_proven(). */
#define TRIAL_IF_CHANGED "if-changed"
#define TRIAL_EXIT_FAILED 5
#define TRIAL_EXIT_UNSURE 6

enum trial_failure {
	TRIAL_NO_FAILURE,
	TRIAL_COPY_FAILED,
	TRIAL_START_FAILED, /* of the VM itself, as is the next one */
	TRIAL_MOVE_FAILED,
};

/* Hashes of what a result depends on. 0: no change of that makes a trial due. */
struct trial_basis {
	long host, definition;
};

/* Zeroed, a trial is due. Times are of CLOCK_BOOTTIME. */
struct trial_record {
	enum trial_failure failure;
	char reason[TRIAL_REASON];
	struct trial_basis basis;
	long since_ms; /* the first of the trials in a row that did not pass; 0: the last one did */
	long due_ms;
};

enum trial_outcome {
	TRIAL_UNSURE, /* libvirt or the mirror went away, so nothing was learnt */
	TRIAL_FAILED,
	TRIAL_PARTLY, /* it started, but without a disk that a later trial may be able to open */
	TRIAL_PASSED,
};

struct trial_result {
	enum trial_outcome outcome;
	char reason[TRIAL_REASON]; /* unless it started */
	long took_ms;
};

/* These four are pure. */
/* Returns true if the VM or its copy has started on this host as it is now (trial_host_basis()). */
bool trial_is_proven(const struct trial_record *r, long host_basis);
bool trial_is_due(const struct trial_record *r, struct trial_basis basis, long now_ms);
void trial_conclude(struct trial_record *r, const struct trial_result *result,
		    struct trial_basis basis, long now_ms);
/* As one line. One that is too long loses its middle: QEMU's warnings come before its error. */
void trial_reason(char out[TRIAL_REASON], const char *said);

long trial_now_ms(void);
/* Changes with libvirt's daemon, its hooks and objects, and the installed packages. */
long trial_host_basis(void);
long trial_file_basis(const char *path);

/* One that is missing or damaged is zeroed. */
void trial_load(struct trial_record *r, const char *unit);
void trial_save(const struct trial_record *r, const char *unit);

/* The VM itself has failed to start or arrive here, with libvirt's virErrorNumber and message. Or
 * it has started. unit may be NULL. */
void trial_note_failure(const char *unit, enum trial_failure failure, int code, const char *said);
void trial_note_success(const char *unit);

#endif
