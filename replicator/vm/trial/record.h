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
/* An argument of the errand "trial": with it, the errand does nothing if trial_is_proven(). */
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
/*
 * Returns true if the VM or its copy has started on this host as it is now (trial_host_basis()).
 * Pure.
 */
bool trial_is_proven(const struct trial_record *r, long host_basis);
/* Returns true if a trial is due: its time has come, or the basis has changed. Pure. */
bool trial_is_due(const struct trial_record *r, struct trial_basis basis, long now_ms);
/*
 * Enters a trial's result into r, and sets when the next one is due: in an hour after a pass,
 * otherwise after a delay that grows from 10 s to an hour. Pure.
 */
void trial_conclude(struct trial_record *r, const struct trial_result *result,
		    struct trial_basis basis, long now_ms);
/*
 * Writes the error message `message` to out as one line, without QEMU's timestamps. One that is too
 * long loses its middle, because QEMU's warnings come before its error. Pure.
 */
void trial_reason(char out[TRIAL_REASON], const char *message);

/* Returns CLOCK_BOOTTIME in milliseconds. */
long trial_now_ms(void);
/*
 * Returns a hash, never 0, that changes with libvirt's daemon, its hooks and objects, and the
 * installed packages.
 */
long trial_host_basis(void);
/* Returns a hash, never 0, that changes when the file does. */
long trial_file_basis(const char *path);

/* Reads the unit's record into *r. If it is missing or damaged, *r is zeroed. */
void trial_load(struct trial_record *r, const char *unit);
/* Writes the unit's record. Errors are not reported. */
void trial_save(const struct trial_record *r, const char *unit);

/*
 * Records that the VM itself has failed to start or arrive here. code and message are libvirt's
 * virErrorNumber and message. unit may be NULL.
 */
void trial_note_failure(const char *unit, enum trial_failure failure, int code,
			const char *message);
/* Records that the VM itself has started here, which clears any failure. unit may be NULL. */
void trial_note_success(const char *unit);

#endif
