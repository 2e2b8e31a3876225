/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The trial starts that nobody asks for: one at a time, in a child, when the host is calm. */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_TRIALS_H
#define VMTWIN_CRM_CONFIG_SITE_READY_TRIALS_H

#include "crm-config/site/ready/judge.h"

struct rd_trials {
	uint64_t stamp; /* of all that the trials depend on */
	long changed_ms;
	unsigned next; /* the unit that is looked at first */
};

/* Called each second. round: changes with the units' states. host: the verdicts of that part; a
 * unit that it refuses gets no trial, because the rules give the better advice. */
void rd_trials_go_on(struct rd_trials *t, const struct rd_site *site, long round,
		     const struct vt_ready *host, int master_fd);

/* vmtwin-ready --try, for `vmtwin protect`: makes the unit's trial if it is due. The exit code is
 * 0, or one of trial/record.h, and then the reason is printed. */
int rd_try_unit(const char *name);

#endif
