/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The marks of jobs that release 0.5.0 has left half done, read as a record. */
#ifndef VMTWIN_VM_JOB_OLD_MARKS_H
#define VMTWIN_VM_JOB_OLD_MARKS_H

#include "base/log.h"
#include "vm/job/record.h"

/* Returns true, with *record filled in, if the unit's files have that of a restore or revert. */
bool job_old_marks_read(struct job_record *record, const char *unit, const char *files);
/* Removes the marks durably. Returns 0 or a negative errno. */
int job_old_marks_remove(const char *files);

/* Returns true if the unit's files have the folder of a snapshot that is half made or deleted. */
bool job_old_snapshot_exists(const char *files);
int job_old_snapshot_remove(const char *files, struct vt_fail *fail);

/* These read and remove the link by which protect has marked its copy of a disk of the VM `uuid`.
 */
bool job_old_copy_read(struct job_record *record, const char *uuid);
int job_old_copy_remove(const char *uuid);

#endif
