/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The record of a unit's job (S19, docs/internals/DISK-FORMAT.md). It is durable before the job's
 * first change, and goes at its end. So a record without a claim is that of an interrupted job.
 *
 * It is in the unit's directory, and so survives a power cut in order with the files that it
 * describes. Each host keeps that of a job with VT_JOB_OF_HOSTS by itself. Below, `files` is the
 * unit's directory, its store's data, or a copy.
 */
#ifndef VMTWIN_VM_JOB_RECORD_H
#define VMTWIN_VM_JOB_RECORD_H

#include "base/job/report.h"
#include "base/os/domain_files.h"
#include "base/paths.h"

#define JOB_RECORD ".job.json"
#define JOB_RECORDS_DIR VT_EVENTS_DIR "/jobs" /* UNIT.json, for a job with VT_JOB_OF_HOSTS */
#define JOB_WORDS 4096
#define JOB_FETCH_DIR ".vmtwin-restoring-%s" /* beside the directory of a new unit of that name */

struct job_record {
	struct vt_job job;		   /* its phase is VT_PHASE_NONE if there is no record */
	char words[JOB_WORDS];		   /* the arguments of vmtwin, one on each line */
	bool starts;			   /* the VM is to run afterwards */
	char image[VT_PATH_MAX];	   /* the file or directory that the job makes */
	char uuid[VT_UUID_TEXT], disk[64]; /* the VM and its disk of which that is a copy */
	int64_t snapshot;		   /* the time of the one that is deleted */
	struct job_tie {
		char host[VT_HOST_NAME_MAX + 1];
		char resource[256]; /* of the VM, if not only its mirror is tied */
	} tie;
	char keeper[VT_HOST_NAME_MAX + 1];   /* unprotect has found the newest copy there */
	char new_unit[VT_UNIT_NAME_MAX + 1]; /* the name that rename gives it */
	char passed[JOB_WORDS]; /* virt-install's working directory and options, one on each line */
	char made[JOB_WORDS];	/* the images that it makes, one on each line */
	bool locked;		/* a clone has BitLocker, and not the TPM that belongs to it */
	struct job_backup {
		char source[VT_PATH_MAX];	 /* a point's name, or a directory */
		char unit[VT_UNIT_NAME_MAX + 1]; /* whose backup it is */
		char domain[128];
		int64_t replaced; /* the time in the name of VM_RESTORE_KEPT */
	} backup;
};

/* Sets the words, and the command that is shown. Returns false if they do not fit into lines. */
bool job_record_set_words(struct job_record *record, const char *const *words);

/* Returns the record as JSON, which the caller frees with g_free(). */
char *job_record_encode(const struct job_record *record);
/* Returns true if the text is a record. Otherwise *record is all zeros. */
bool job_record_decode(struct job_record *record, const char *text);

/* Reads the record among the unit's files. Returns true if there is one; else it is all zeros. */
bool job_record_read(struct job_record *record, const char *unit, const char *files);
/*
 * Does the same for this host's own record of the unit, and for `files`, unless it is NULL. If
 * there are two, this host's counts only if it bars other jobs.
 */
bool job_record_find(struct job_record *record, const char *unit, const char *files);
/* Returns the units of which this host keeps a record. The caller frees them with g_strfreev(). */
char **job_record_units(void);
/*
 * Finds this host's record of a copy that protect makes of a disk of the VM `uuid`, whichever name
 * its unit was to get. Returns true if there is one.
 */
bool job_record_find_copy(struct job_record *record, const char *uuid);
/* Returns true, with the job in *job, if the record among the files keeps the VM from starting. */
bool job_record_blocks_start(struct vt_job *job, const char *unit, const char *files);
/* Returns the same, for those who need neither the job nor its unit. */
bool job_record_has_mixed_files(const char *files);
/* Removes the record among the files, whatever it says. Returns 0 or a negative errno. */
int job_record_discard(const char *files);

/* These return 0 or a negative errno. Of unit and files, the job's kind says which one is used. */
int job_record_write(const struct job_record *record, const char *unit, const char *files);
/* Removes the record durably, and before it the files that go with it. */
int job_record_remove(enum vt_job_phase phase, const char *unit, const char *files);

#endif
