// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/pacemaker/change.h"

#include <stdio.h>

#include "cluster/pacemaker/forecast.h"

static int order_within(int limit_ms, const char *const *argv, struct vt_fail *fail)
{
	return pacemaker_run(&(struct pacemaker_call){.argv = argv, .limit_ms = limit_ms}, fail);
}

static int order(const char *const *argv, struct vt_fail *fail)
{
	return order_within(PACEMAKER_JOB_TIMEOUT_MS, argv, fail);
}

int pacemaker_enable(const char *rsc, bool enabled, struct vt_fail *fail)
{
	return order(ARGV(CRM_RESOURCE, "--resource", rsc, "--meta", "--set-parameter",
			  "target-role", "--parameter-value", enabled ? "Started" : "Stopped"),
		     fail);
}

int pacemaker_set_parameter(const char *rsc, const char *name, const char *value,
			    struct vt_fail *fail)
{
	return order(ARGV(CRM_RESOURCE, "--resource", rsc, "--set-parameter", name,
			  "--parameter-value", value),
		     fail);
}

int pacemaker_cleanup(const char *rsc, struct vt_fail *fail)
{
	return order(ARGV(CRM_RESOURCE, "--cleanup", "--resource", rsc), fail);
}

int pacemaker_cleanup_on(const char *rsc, const char *host, struct vt_fail *fail)
{
	return order(ARGV(CRM_RESOURCE, "--cleanup", "--resource", rsc, "--node", host), fail);
}

int pacemaker_probe(const char *rsc, struct vt_fail *fail)
{
	return order(ARGV(CRM_RESOURCE, "--refresh", "--resource", rsc), fail);
}

int pacemaker_move(const char *rsc, bool promoted, const char *host, const char *lifetime,
		   struct vt_fail *fail)
{
	if (promoted)
		return order(ARGV(CRM_RESOURCE, "--resource", rsc, "--node", host, "--move",
				  "--promoted", "--lifetime", lifetime),
			     fail);
	return order(ARGV(CRM_RESOURCE, "--resource", rsc, "--node", host, "--move", "--lifetime",
			  lifetime),
		     fail);
}

int pacemaker_ban(const char *rsc, const char *host, struct vt_fail *fail)
{
	return order(ARGV(CRM_RESOURCE, "--resource", rsc, "--ban", "--node", host), fail);
}

int pacemaker_clear(const char *rsc, const char *host, struct vt_fail *fail)
{
	return order(ARGV(CRM_RESOURCE, "--resource", rsc, "--node", host, "--clear"), fail);
}

int pacemaker_allow_promotion(const char *mirror, const char *host, bool allowed,
			      struct vt_fail *fail)
{
	char promotion[PACEMAKER_NAME_MAX + 16];
	snprintf(promotion, sizeof promotion, "--promotion=%s", mirror);
	return order(ARGV(CRM_ATTRIBUTE, "--quiet", promotion, "--lifetime=reboot", "--node", host,
			  allowed ? "--update=" FORECAST_SCORE : "--delete"),
		     fail);
}

int pacemaker_set_attribute(const char *host, const char *name, const char *value,
			    struct vt_fail *fail)
{
	return order(ARGV(CRM_ATTRIBUTE, "--node", host, "--name", name, "--lifetime=forever",
			  value ? "--update" : "--delete", value),
		     fail);
}

int pacemaker_standby(const char *host, const char *lifetime, bool on, struct vt_fail *fail)
{
	return order(ARGV(CRM_ATTRIBUTE, "--node", host, "--name", "standby", "--lifetime",
			  lifetime, on ? "--update=on" : "--delete"),
		     fail);
}

int pacemaker_standby_together(const char *const *hosts, int limit_ms, struct vt_fail *fail)
{
	int rc = 0;
	order_within(limit_ms,
		     ARGV(ATTRD_UPDATER, "--name", "standby", "--update-delay", "--delay", "2"),
		     NULL);
	for (; *hosts; hosts++) {
		int one = order_within(limit_ms,
				       ARGV(ATTRD_UPDATER, "--name", "standby", "--update", "on",
					    "--node", *hosts),
				       fail);
		rc = one < 0 ? one : rc;
	}
	return rc;
}

/* The fencer may have acted before the connection broke, so neither of these is repeated. */
int pacemaker_fence(const char *host, int limit_ms, struct vt_fail *fail)
{
	const struct pacemaker_call call = {.argv = ARGV(STONITH_ADMIN, "--reboot", host),
					    .limit_ms = limit_ms,
					    .once = true};
	return pacemaker_run(&call, fail);
}

int pacemaker_confirm_fenced(const char *host, struct vt_fail *fail)
{
	const struct pacemaker_call call = {.argv = ARGV(STONITH_ADMIN, "--confirm", host),
					    .limit_ms = PACEMAKER_JOB_TIMEOUT_MS,
					    .once = true};
	return pacemaker_run(&call, fail);
}

int pacemaker_wait_idle(int limit_s, struct vt_fail *fail)
{
	char limit[16];
	snprintf(limit, sizeof limit, "%d", limit_s);
	return order_within(limit_s * 1000 + PACEMAKER_JOB_TIMEOUT_MS,
			    ARGV(CRM_RESOURCE, "--wait", "--timeout", limit), fail);
}
