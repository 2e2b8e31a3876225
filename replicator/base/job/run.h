/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The files of a detached job: its output, its errors and its state. They have no names at first.
 * Once the job has passed the gate they are the unit's, in VT_JOB_RUN_DIR, until its next job on
 * this host. The job holds a lock on its state, which the kernel releases however it ends.
 */
#ifndef VMTWIN_BASE_JOB_RUN_H
#define VMTWIN_BASE_JOB_RUN_H

#include <sys/types.h>

#include "base/job/report.h"
#include "base/paths.h"

#define VT_JOB_RUN_DIR VT_RUN_DIR "/jobs"

enum { VT_RUN_OUTPUT, VT_RUN_ERRORS, VT_RUN_STATE, VT_RUN_FILES };

struct vt_job_files {
	int fd[VT_RUN_FILES];
};

struct vt_job_run {
	struct vt_job job;  /* it runs if it has its lock, and no exit code yet */
	int code;	    /* -1 until it has ended; then it was killed if this stays */
	bool cancels;	    /* SIGINT ends it, or what it is at */
	char progress[200]; /* a line for a terminal, or "" */
};

/* These return 0, or a negative errno. They then leave no file open. */
int vt_job_files_make(struct vt_job_files *files);
/* Opens those of the unit's last job for reading. The unit "" stands for the site. */
int vt_job_files_open(struct vt_job_files *files, const char *unit);
void vt_job_files_close(const struct vt_job_files *files);

/* In the job's own process: takes the lock. */
void vt_job_files_hold(const struct vt_job_files *files);
/* Makes them the unit's files. */
void vt_job_files_publish(const struct vt_job_files *files, const char *unit);
void vt_job_run_write(const struct vt_job_files *files, const struct vt_job_run *run);
struct vt_job_run vt_job_run_read(const struct vt_job_files *files);
/* Returns the state of the unit's last job on this host. Its kind is VT_JOB_NONE without one. */
struct vt_job_run vt_job_last_run(const char *unit);

/* Notes on the VM's host that a person has stopped the VM, so that no job starts it again. */
void vt_job_note_stop(const char *unit);
void vt_job_forget_stop(const char *unit);
bool vt_job_has_seen_stop(const char *unit);

#endif
