// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/mirror/score.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/process/spawn.h"
#include "base/conf/unitconf.h"
#include "cluster/pacemaker/tools.h"

#define CALL_MS 2000  /* Pacemaker may be ending just now */
#define CALL_SHARE 95 /* percent of the action's time limit: nothing is asked after that */

static int call(const struct ocf_run *run, const char *const argv[], char *out, size_t cap)
{
	int left_ms = ocf_ms_left(run, CALL_SHARE);
	if (left_ms == 0)
		return -ETIMEDOUT;
	return vt_run(argv, left_ms < CALL_MS ? left_ms : CALL_MS, out, cap);
}

static int crm_attribute(const struct ocf_run *run, const char *node, const char *what, char *out,
			 size_t cap)
{
	char promotion[sizeof run->instance + 16];
	snprintf(promotion, sizeof promotion, "--promotion=%s", run->instance);
	/* Without --node, the tool uses this node. */
	const char *argv[] = {CRM_ATTRIBUTE, "--quiet",
			      promotion,     "--lifetime=reboot",
			      what,	     node ? "--node" : NULL,
			      node,	     NULL};
	return call(run, argv, out, cap);
}

/* Returns Pacemaker's name for this node, or NULL if the agent was called by hand. */
static const char *this_node(void)
{
	const char *name = getenv("OCF_RESKEY_CRM_meta_on_node");
	return name && *name ? name : NULL;
}

bool score_withdraw(const struct ocf_run *run)
{
	return crm_attribute(run, this_node(), "--delete", NULL, 0) == 0;
}

bool score_allows_promotion(const struct ocf_run *run, const char *node)
{
	char text[32] = "", *end = text;
	if (crm_attribute(run, node, "--query", text, sizeof text) != 0)
		return false;
	long score = strtol(text, &end, 10);
	return end != text && score >= 0;
}

bool score_vm_may_migrate(const struct ocf_run *run)
{
	char text[32] = "";
	/* The environment is of no use here: a recurring monitor keeps that of its first run. */
	const char *argv[] = {CRM_RESOURCE, "--quiet",	       "--resource", run->instance,
			      "--meta",	    "--get-parameter", "clone-min",  NULL};
	return call(run, argv, text, sizeof text) == 0 && text[0] == '1';
}

void score_report_stopped(const struct ocf_run *run, const char *unit)
{
	char name[VT_UNIT_NAME_MAX + 16];
	const char *node = this_node();
	snprintf(name, sizeof name, "--name=vmtwin-%s", unit);
	const char *argv[] =
	    {ATTRD_UPDATER, name, "--update-both=STOP red", "--delay=0", node ? "--node" : NULL,
	     node,	    NULL};
	score_withdraw(run);
	call(run, argv, NULL, 0);
}
