/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The decisions of protect, unprotect, set and the disk commands. They do no input or output. */
#ifndef VMTWIN_COMMANDS_JOB_RULES_H
#define VMTWIN_COMMANDS_JOB_RULES_H

#include "base/conf/unitconf.h"
#include "cluster/pacemaker/forecast.h"
#include "vm/unit/history.h"

struct protect_facts {
	bool is_unit, drbd;
	bool here; /* this host has the unit's files, or else libvirt's VM */
	bool cluster_has_vm, cluster_has_mirror;
	bool asked; /* the other host, which does not have the VM, has relayed the command */
};
enum protect_step {
	PROTECT_MAKE,	  /* make a new unit of the VM */
	PROTECT_COMPLETE, /* finish the unit of an interrupted run, of adopt or of create */
	PROTECT_APPLY,	  /* only add the DRBD unit to the cluster */
	PROTECT_NOTHING,  /* the cluster has the unit already */
	PROTECT_RELAY,	  /* run the command on the other host */
	PROTECT_NOWHERE,  /* neither host has the VM */
};
/* Returns what `vmtwin protect` has to do for a VM with these facts. */
enum protect_step protect_decide(const struct protect_facts *facts);

/* What has become of a copy of a running VM's disk, for which protect has left a mark. */
struct protect_copy_facts {
	bool exists;
	bool switching;	      /* the VM may have been told to use it */
	bool defined, in_use; /* the next start would use it; the running VM uses it */
	bool being_made;
};
enum protect_copy_step {
	COPY_FORGET, /* only remove the mark */
	COPY_DEFINE, /* enter the copy in the VM's definition */
	COPY_GO_ON,  /* continue copying */
	COPY_REMOVE, /* delete the partial copy */
	COPY_ASK,    /* ask the operator: the copy or the original may be the newer one */
};
/* Returns what has to be done with a disk's copy that an interrupted run has left. */
enum protect_copy_step protect_copy_decide(const struct protect_copy_facts *facts);

enum unprotect_keeper {
	KEEPER_HERE,
	KEEPER_THERE,
	KEEPER_NOBODY,	 /* the unit never got the VM's files */
	KEEPER_FORK,	 /* a person must decide */
	KEEPER_UNUSABLE, /* a store has files, but none is known to have all data */
};
/* Returns which host's copy `vmtwin unprotect` keeps. `slot` is this host's, as in the era log. */
enum unprotect_keeper unprotect_choose(const struct unit_history *here,
				       const struct unit_history *there, unsigned slot);

/*
 * Returns the first action of `plan` that interrupts a resource, or NULL if there is none or plan
 * is NULL. Moves of fence devices do not count, nor do migrations for which moves_live() is true.
 */
const struct forecast_action *set_find_interruption(const struct forecast *plan,
						    bool (*moves_live)(const char *unit));

/* Returns true if `path` begins with DIRECTORY/UNIT-, as the images that add-disk creates do. */
bool add_disk_has_made(const struct vt_unitconf *conf, const char *path);

/* What one of the VM's definitions says of a disk. */
struct import_disk {
	const char *target;
	bool found, lasting;
	/* Its top image is outside the unit; one of its other files is outside the unit. */
	bool outside, outside_below;
	bool has_backing;
	char source[VT_PATH_MAX], format[16];
	char copy[VT_PATH_MAX]; /* a copy in the unit that an interrupted run is still making */
};
struct import_plan {
	enum { IMPORT_POSSIBLE, IMPORT_NO_DISK, IMPORT_NOT_LASTING, IMPORT_AMBIGUOUS } verdict;
	bool copies;
	bool shallow;	   /* only the top image is copied */
	bool defines_copy; /* the next start uses the copy too */
	/* The guest writes to an image in the unit, and the definition names another one. */
	bool defines_source;
};
/*
 * Returns what import-disk has to do with a disk, given its state in the running VM (`live`) and in
 * the persistent definition (`defined`).
 */
struct import_plan import_decide(const struct import_disk *live, const struct import_disk *defined);

/*
 * Returns true if a host's answer to the errand "may-stop" or "may-start" forbids stopping the VM.
 * `answer` is the exit code, or negative if there was none. A missing or uncertain answer forbids
 * it only if the VM `starts` again, because a plain stop may be needed in an emergency.
 */
bool stop_is_refused(int answer, bool starts);

#endif
