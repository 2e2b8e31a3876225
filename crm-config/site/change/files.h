/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Loads this host's configuration files, against which a CIB is checked. */
#ifndef VMTWIN_CRM_CONFIG_SITE_CHANGE_FILES_H
#define VMTWIN_CRM_CONFIG_SITE_CHANGE_FILES_H

#include "crm-config/plan/cluster/check.h"
#include "crm-config/plan/model/model.h"

/* The files' content. It is large: allocate it zeroed on the heap, and then set the paths. */
struct config_files {
	const char *corosync_path, *host_path, *unit_dir,
	    *site_path; /* only the last may be NULL */
	struct config_corosync corosync;
	struct vt_hostconf host;
	struct vt_unitconf unit[VT_UNITS_MAX];
	struct vt_unitconf site; /* what a new unit would have */
	unsigned units, named;	 /* the named ones come first */
	struct config_model model;
	bool has_model;
	char model_error[sizeof((struct vt_fail *)0)->text]; /* "": there is none */
};

/*
 * Reads corosync.conf, vmtwind.conf, the site file and all unit files into `in`. names lists the
 * count units whose own findings are wanted; a count of 0 means all. Returns 0, or a negative errno
 * with the reason in fail.
 */
int config_files_read(struct config_files *in, int count, char **names, struct vt_fail *fail);
/*
 * Reads the files like config_files_read() for all units, but missing files are no error, because
 * hosts are also compared before a cluster exists. Returns 0, or a negative errno with fail.
 */
int config_files_read_present(struct config_files *in, struct vt_fail *fail);
/* Returns the facts for config_check(). They point into `in` and cib, which must outlive them. */
struct config_facts config_files_facts(const struct config_files *in, const struct config_cib *cib);
/*
 * Checks cib against the files, and replaces the content of out with the findings. A cluster
 * without units is checked as it would be for its first unit.
 */
void config_files_check(const struct config_files *in, const struct config_cib *cib,
			struct findings *out);

#endif
