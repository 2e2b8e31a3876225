/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What protect, unprotect, set and the disk commands decide: functions without input or output. */
#ifndef VMTWIN_COMMANDS_JOB_RULES_H
#define VMTWIN_COMMANDS_JOB_RULES_H

#include "base/conf/unitconf.h"
#include "cluster/pacemaker/forecast.h"

struct protect_facts {
	bool is_unit, drbd;
	bool here; /* this host has the unit's files, or else libvirt's VM */
	bool cluster_has_vm, cluster_has_mirror;
	bool asked; /* by the other host, which does not have it */
};
enum protect_step {
	PROTECT_MAKE,
	PROTECT_COMPLETE, /* after an interrupted run, adopt or create */
	PROTECT_APPLY,
	PROTECT_NOTHING,
	PROTECT_RELAY,
	PROTECT_NOWHERE,
};
enum protect_step protect_decide(const struct protect_facts *facts);

/* What has become of a copy of a running VM's disk, for which protect has left a mark. */
struct protect_copy_facts {
	bool exists;
	bool switching;	      /* the VM may have been told to use it */
	bool defined, in_use; /* by the next start; by the running VM */
	bool being_made;
};
enum protect_copy_step {
	COPY_FORGET,
	COPY_DEFINE,
	COPY_GO_ON,
	COPY_REMOVE,
	COPY_ASK, /* the copy or the original may be the newer one */
};
enum protect_copy_step protect_copy_decide(const struct protect_copy_facts *facts);

/* What a host's store holds, by the answer to the errand "copy". */
enum unprotect_copy { COPY_MAY_BE_NEWEST, COPY_OLD, COPY_NOTHING };
enum unprotect_copy unprotect_copy_of(const char *answer);
/* Only one host still has the unit. True: it may be ended without giving its VM back to libvirt. */
bool unprotect_is_leftover(enum unprotect_copy copy, bool other_has_files);

/* The first action that takes something down; NULL: there is none. plan may be NULL. */
const struct forecast_action *set_interruption(const struct forecast *plan,
					       bool (*moves_live)(const char *unit));

/* By its length, a qcow2 image for a disk of this size has its header, its tables and no data. */
bool add_disk_is_untouched(uint64_t file_bytes, uint64_t disk_mib);
/* add-disk gives its images such paths. */
bool add_disk_has_made(const struct vt_unitconf *conf, const char *path);

/* What one of the VM's definitions says of a disk. */
struct import_disk {
	const char *target;
	bool found, lasting;
	bool outside, outside_below; /* its top image is; any other of its files is */
	bool has_backing;
	char source[VT_PATH_MAX], format[16];
	char copy[VT_PATH_MAX]; /* in the unit, that an interrupted run is still making */
};
struct import_plan {
	enum { IMPORT_POSSIBLE, IMPORT_NO_DISK, IMPORT_NOT_LASTING, IMPORT_AMBIGUOUS } verdict;
	bool copies;
	bool shallow;	   /* only its top image */
	bool defines_copy; /* the next start uses the copy too */
	/* The guest writes to an image in the unit, and the definition names another one. */
	bool defines_source;
};
struct import_plan import_decide(const struct import_disk *live, const struct import_disk *defined);

/* By a host's answer to "may-stop" or "may-start" (negative: none). A VM that is to stay off can be
 * stopped without one, because that may be needed in an emergency. */
bool stop_is_refused(int answer, bool starts);

#endif
