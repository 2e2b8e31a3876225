/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files of this host against which a CIB is checked. */
#ifndef VMTWIN_CRM_CONFIG_SITE_CHANGE_FILES_H
#define VMTWIN_CRM_CONFIG_SITE_CHANGE_FILES_H

#include "crm-config/plan/cluster/check.h"
#include "crm-config/plan/model/model.h"

/* Large: on the heap, zeroed, with the paths set. */
struct cf_files {
	const char *corosync_path, *host_path, *unit_dir,
	    *site_path; /* only the last may be NULL */
	struct cf_corosync corosync;
	struct vt_hostconf host;
	struct vt_unitconf unit[VT_UNITS_MAX];
	struct vt_unitconf site; /* what a new unit would have */
	unsigned units, named;	 /* the named ones come first */
	struct cf_model model;
	bool has_model;
	char model_trouble[sizeof((struct vt_fail *)0)->text]; /* "": there is none */
};

/* Reads all of them. names: the units whose own findings are wanted; none: all. */
int cf_files_read(struct cf_files *in, int count, char **names, struct vt_fail *fail);
/* Leaves out those that are missing: hosts are also compared before there is a cluster. */
int cf_files_read_present(struct cf_files *in, struct vt_fail *fail);
struct cf_facts cf_files_facts(const struct cf_files *in, const struct cf_cib *cib);
/* A cluster without units is judged as it would be for its first one. */
void cf_files_check(const struct cf_files *in, const struct cf_cib *cib, struct cf_findings *out);

#endif
