/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The course of a job that makes a new, protected VM: `new`, `clone`, and the restore of a VM that
 * the pair lacks. The files are put together in a hidden directory, which gets its final name only
 * when it is complete. Only then is the VM defined in libvirt. From there on it is an ordinary VM,
 * and is protected like any other.
 *
 * Functions that return an exit code have printed the error.
 */
#ifndef VMTWIN_COMMANDS_PROTECT_BIRTH_H
#define VMTWIN_COMMANDS_PROTECT_BIRTH_H

#include "commands/protect/protect.h"

#define BIRTH_OLD_SETTINGS "unit.conf.old" /* in the new directory: the original's unit file */

struct birth;

/* What differs between these jobs. */
struct birth_kind {
	enum vt_job_kind job;
	enum vt_job_phase protecting; /* the phase from which on the files are complete */
	const char *rename;	      /* advice: "choose another name" */
	/* Returns true if the command means the job of this record, which is of the same kind. */
	bool (*means)(const struct birth *b, const struct job_record *earlier);
	/* Checks and asks before the gate, and changes nothing. It may set b->host. */
	enum exit_code (*choose)(struct birth *b);
	/* Makes b->conf.directory by way of b->work, and enters `protecting` just before that. */
	enum exit_code (*make)(struct birth *b);
	/* Tells the result, and does what is left, when both hosts are green. */
	enum exit_code (*finish)(struct birth *b);
};

struct birth {
	/* The caller fills these in. */
	const struct birth_kind *kind;
	void *ctx;
	struct protect *p;
	const char *name;	  /* of the new unit */
	const char *directory;	  /* as it was typed; NULL for the default */
	const char *after;	  /* the unit that it is a copy of, or NULL */
	const char *const *words; /* what logs and status show of the command; NULL for all of it */
	bool starts;		  /* the cluster starts the VM without waiting for the mirror */
	bool dry_run;

	struct job *job;
	const char *host;	     /* that has to run the job; NULL if this one can */
	struct job_record earlier;   /* of the same job; its phase is VT_PHASE_NONE without one */
	struct vt_unitconf original; /* of `after`; its name is "" if this host has none */
	struct vt_unitconf conf;
	char work[VT_PATH_MAX];
	bool has_old_settings; /* b->p->settings is NULL in `finish` if they were refused */
};

/* Returns EX_DONE if a new unit may have this name, or else EX_BAD_USAGE. */
enum exit_code birth_check_usage(const char *name);
/* Runs the whole job, or the rest of an interrupted one. Returns the command's exit code. */
enum exit_code birth_run(struct birth *b, const struct vt_call *call);

/* Makes the default directory one in `parent`. Returns an exit code. */
enum exit_code birth_place_in(struct birth *b, const char *parent);
/*
 * Is the `make` of a job whose files `fill` puts into the empty directory `at`, during the phase
 * `making`. After a failure they are removed. Returns an exit code.
 */
enum exit_code birth_make_directory(struct birth *b, enum vt_job_phase making,
				    enum exit_code (*fill)(struct birth *b, const char *at));

#endif
