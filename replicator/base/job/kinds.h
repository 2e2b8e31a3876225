/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * All jobs, as data: where each runs, what it needs, its phases, and what may happen to a unit
 * while it is in one of them (S19). commands/job/gate.h acts on this. Pure.
 */
#ifndef VMTWIN_BASE_JOB_KINDS_H
#define VMTWIN_BASE_JOB_KINDS_H

#include <stdbool.h>
#include <stdint.h>

enum vt_job_kind {
	VT_JOB_NONE,
	VT_JOB_START,
	VT_JOB_STOP,
	VT_JOB_RESTART,
	VT_JOB_MOVE,
	VT_JOB_MOVE_BY_RESTART,
	VT_JOB_SET,
	VT_JOB_SET_MACHINE,
	VT_JOB_EDIT,
	VT_JOB_RENAME,
	VT_JOB_ADD_DISK,
	VT_JOB_REMOVE_DISK,
	VT_JOB_GROW_DISK,
	VT_JOB_IMPORT_DISK,
	VT_JOB_TUNE_DISKS,
	VT_JOB_REPAIR_DISKS,
	VT_JOB_UNDO_REPAIR,
	VT_JOB_SNAPSHOT,
	VT_JOB_MERGE,
	VT_JOB_REVERT,
	VT_JOB_RESTORE,
	VT_JOB_RESTORE_NEW,
	VT_JOB_NEW,
	VT_JOB_CLONE,
	VT_JOB_PROTECT,
	VT_JOB_UNPROTECT,
	VT_JOB_DELETE,
	VT_JOB_BACKUP,
	VT_JOB_DISCARD_FORK,
	VT_JOB_STANDBY,
	VT_JOB_UNSTANDBY,
	VT_JOB_UPDATE,
	VT_JOB_SHUTDOWN,
	VT_JOB_KINDS
};

/* What a job claims on both hosts, so that no other one runs beside it. */
enum vt_job_scope {
	VT_CLAIMS_NOTHING,
	VT_CLAIMS_UNIT,
	VT_CLAIMS_HOSTS, /* this conflicts only with a claim of the site */
	VT_CLAIMS_SITE,
};

enum vt_job_place {
	VT_AT_TERMINAL, /* the host on which it was typed */
	VT_AT_PRIMARY,
	VT_AT_PRIMARY_IF_ANY,
};

/* The gate checks these in this order. */
enum vt_job_need {
	VT_NEEDS_VM = 1 << 0,	       /* the cluster has and manages the unit's VM */
	VT_NEEDS_MIRROR = 1 << 1,      /* the unit is not on DRBD */
	VT_NEEDS_RUNNING = 1 << 2,     /* the VM runs */
	VT_NEEDS_REST = 1 << 3,	       /* a start that is under way has ended */
	VT_NEEDS_PEER = 1 << 4,	       /* the other host is online */
	VT_NEEDS_RELEASE = 1 << 5,     /* the other host reads records of jobs, unless it is away */
	VT_NEEDS_LIBVIRT = 1 << 6,     /* libvirt answers, and the job gets a connection */
	VT_NEEDS_ALL_FILES = 1 << 7,   /* QEMU holds no only copy of a file */
	VT_NEEDS_NO_FORK = 1 << 8,     /* one host's copy has all that the other has */
	VT_NEEDS_NO_FOLLOWER = 1 << 9, /* no other unit starts after this one */
	VT_NEEDS_NO_USERS = 1 << 10,   /* only the VM has the unit's files open */
	VT_NEEDS_SHUTDOWN = 1 << 11,   /* the guest can be shut down, and that loses no data */
	VT_NEEDS_RESTART = 1 << 12,    /* the same, and it would start again */
};

enum vt_job_trait {
	VT_JOB_QUEUES = 1 << 0,	  /* it waits for a job on its host, instead of being refused */
	VT_JOB_SETTINGS = 1 << 1, /* it waits for all jobs that change unit files on its host */
	VT_JOB_JOINS = 1 << 2,	  /* typed again while it runs, it follows that run */
	VT_JOB_BRIEF = 1 << 3,	  /* it is one order to the cluster, and so is not detached */
	/* It makes, removes or moves the unit's directory, so each host keeps its record outside.
	 */
	VT_JOB_OF_HOSTS = 1 << 4,
	VT_JOB_MUST_RUN = 1 << 5, /* it goes on if its record cannot be written */
	VT_JOB_APART = 1 << 6,	  /* it neither minds nor ends the record of another job */
	VT_JOB_EXACT = 1 << 7,	  /* only the same arguments finish it */
};

struct vt_job_row {
	const char *name;	      /* in records and JSON */
	const char *command, *option; /* of vmtwin; the option may be NULL */
	const char *noun;	      /* as in "its revert is half done" */
	enum vt_job_scope scope;
	enum vt_job_place place;
	unsigned needs, traits;
	const char *instead; /* what to do if the unit is on DRBD or has no primary; may be NULL */
};

extern const struct vt_job_row vt_jobs[VT_JOB_KINDS];

/* A job has a record from its first phase on. The phases of one job are in their order. */
enum vt_job_phase {
	VT_PHASE_NONE,
	VT_RESTART_STOPPING,
	VT_RESTART_STARTING,
	VT_MOVE_PULLING,
	VT_SET_APPLYING,
	VT_RENAME_STOPPING,
	VT_RENAME_VM,
	VT_RENAME_UNIT,
	VT_RENAME_RETURNING,
	VT_ADD_DISK_ADDING,
	VT_REMOVE_DISK_REMOVING,
	VT_IMPORT_DISK_COPYING,
	VT_IMPORT_DISK_SWITCHING,
	VT_REPAIR_DISKS_REPAIRING,
	VT_SNAPSHOT_TAKING,
	VT_MERGE_MERGING,
	VT_MERGE_MERGING_OFF, /* qemu-img has the images, so a start would fail */
	VT_REVERT_STOPPING,
	VT_REVERT_REPLACING,
	VT_REVERT_STARTING,
	VT_RESTORE_FETCHING,
	VT_RESTORE_STOPPING,
	VT_RESTORE_REFETCHING, /* the unit has a mixture of files from an earlier job */
	VT_RESTORE_REPLACING,
	VT_RESTORE_STARTING,
	VT_RESTORE_NEW_FETCHING,
	VT_RESTORE_NEW_PROTECTING,
	VT_NEW_MAKING,
	VT_NEW_PROTECTING,
	VT_CLONE_COPYING,
	VT_CLONE_PROTECTING,
	VT_PROTECT_COPYING,
	VT_PROTECT_SWITCHING, /* the original of the copied disk may be outdated */
	VT_PROTECT_ADOPTING,
	VT_UNPROTECT_LEAVING,
	VT_UNPROTECT_RELEASING,
	VT_DELETE_LEAVING,
	VT_DELETE_DELETING,
	VT_DISCARD_FORK_EXCHANGING,
	VT_JOB_PHASES
};

enum vt_phase_trait {
	VT_PHASE_BLOCKS_START = 1 << 0,	   /* a start of the VM would harm its data */
	VT_PHASE_CANCELS = 1 << 1,	   /* Ctrl-C ends the job */
	VT_PHASE_BY_ITSELF = 1 << 2,	   /* finishing needs no decision, so vmtwin does that */
	VT_PHASE_ENDS_AT_START = 1 << 3,   /* the record goes when the VM starts */
	VT_PHASE_ENDS_AT_FAILURE = 1 << 4, /* a run that fails leaves nothing to finish */
	VT_PHASE_HAS_FETCHED = 1 << 5,	   /* fetched or copied files go with the record */
	/* Constraints tie the VM to a host. They go with the record, which vmtwin ends at once. */
	VT_PHASE_TIES_VM = 1 << 6,
	/* The record names a disk's copy, which goes with it unless the VM may have written to it.
	 */
	VT_PHASE_COPIES_DISK = 1 << 7,
	VT_PHASE_ENDS_ALONE = 1 << 8, /* a host can finish its part while the other one is away */
	VT_PHASE_ADOPTS = 1 << 9,     /* the VM may still be an ordinary one on the job's host */
};

struct vt_phase_row {
	enum vt_job_kind kind;
	const char *name;
	unsigned traits;
	/* Sets of kinds. Any other job may run beside the record, and leaves it alone. */
	uint64_t ended_by, bars;
	enum vt_job_kind undo; /* takes the job back; VT_JOB_NONE if nothing does */
};

extern const struct vt_phase_row vt_phases[VT_JOB_PHASES];

/* These return the NONE value for a name that this release does not know. */
enum vt_job_kind vt_job_kind_of(const char *name);
enum vt_job_phase vt_job_phase_of(enum vt_job_kind kind, const char *name);
bool vt_job_has(enum vt_job_kind kind, enum vt_job_trait trait);
bool vt_phase_has(enum vt_job_phase phase, enum vt_phase_trait trait);

enum vt_gate_verdict {
	VT_GATE_FREE,	  /* the unit has no record */
	VT_GATE_RESUMES,  /* the record is of this kind of job, which finishes it */
	VT_GATE_REPLACES, /* the record goes when this job makes its first change */
	VT_GATE_BESIDE,	  /* the record stays, and this job writes none */
	VT_GATE_BUSY,	  /* refused: the other job still runs */
	VT_GATE_BARRED,	  /* refused: the other job must be finished first */
};

/*
 * Decides whether a job may begin on a unit whose record is in `phase`. `runs` says that another
 * job has claimed the unit.
 */
enum vt_gate_verdict vt_gate_decide(enum vt_job_kind kind, enum vt_job_phase phase, bool runs);

#endif
