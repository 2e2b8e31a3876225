/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Converts a SafeKit module (userconfig.xml, and cluster.xml for the hosts' names and addresses)
 * into the text of a unit file (vmtwin-unit(5)), and a report with a line for each element and
 * attribute. Does no I/O. The guide for administrators is docs/guide/MIGRATING.md.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_SAFEKIT_MAP_H
#define VMTWIN_CRM_CONFIG_PLAN_SAFEKIT_MAP_H

#include "base/conf/unitconf.h"
#include "crm-config/plan/safekit/safekit.h"

/* The administrator's options for the import. */
struct safekit_options {
	const char *unit;  /* the unit's name, NULL: from VM_NAME */
	const char *hosts; /* "A,B", NULL: from cluster.xml */
	const char *port;  /* of the data link, NULL: 7790 */
};

struct safekit_result {
	char name[VT_UNIT_NAME_MAX + 1];
	char *conf; /* the unit's file */
	/*
	 * "FILE:LINE: taken over: ... as ...", "... changed: ... because ...", "... not taken over:
	 * ...: ... instead"
	 */
	char *report;
	unsigned taken, changed, left;
	/* lines of conf that the administrator has to complete, marked TO COMPLETE */
	unsigned to_complete;
};

/*
 * Converts module into a unit file and a report in out. module and cluster, which may be NULL, come
 * from safekit_read() and safekit_macros(). vt_unitconf_parse() and config_model_add() accept
 * out->conf, apart from the lines that are left to complete.
 *
 * Returns 0, -ENOMEM, or -EINVAL if the module cannot become a unit or has an invalid value. On
 * error, fail has the reason, and conf and report are NULL. Call safekit_result_free() in either
 * case.
 */
int safekit_map(const struct safekit_doc *module, const struct safekit_doc *cluster,
		const struct safekit_options *want, struct safekit_result *out,
		struct vt_fail *fail);
/* Frees r->conf and r->report, and sets them to NULL. */
void safekit_result_free(struct safekit_result *r);

#endif
