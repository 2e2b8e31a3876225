// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/pacemaker/allowance.h"

#include <libxml/xpath.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/conf/duration.h"
#include "base/report/move_time.h"

#define STOP_S 900
#define ESCALATION_S 1200 /* Pacemaker's default; then it ends, whatever still runs */
#define SYSTEMD_S 1800	  /* for pacemaker.service to stop, and for a reboot as a whole */
#define LAST_STOP_S 30	  /* for each guest, also when that time is over */
#define CLEANUP_S 60	  /* for the mirrors to stop after the last VM */

/* Returns the value at an XPath, which the caller frees with xmlFree(), or NULL. */
static __attribute__((format(printf, 2, 3))) xmlChar *value_at(xmlDoc *cib, const char *fmt, ...)
{
	char path[1024];
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(path, sizeof path, fmt, ap);
	va_end(ap);
	if (!cib)
		return NULL;
	xmlXPathContext *context = xmlXPathNewContext(cib);
	if (!context)
		return NULL;
	xmlXPathObject *found = xmlXPathEval((const xmlChar *)path, context);
	xmlChar *value = NULL;
	if (found)
		value = xmlXPathCastToString(found);
	xmlXPathFreeObject(found);
	xmlXPathFreeContext(context);
	return value;
}

static long seconds_or(xmlChar *text, long fallback)
{
	uint32_t ms = 0;
	bool given = text && vt_time_parse((const char *)text, &ms) && ms >= 1000;
	xmlFree(text);
	return given ? ms / 1000 : fallback;
}

static xmlChar *timeout_of(xmlDoc *cib, const char *rsc, const char *op)
{
	return value_at(cib, "/cib/configuration//primitive[@id='%s']/*/op[@name='%s']/@timeout",
			rsc, op);
}

struct pacemaker_allowance pacemaker_allowance_of(xmlDoc *cib, const char *rsc, const char *node)
{
	struct pacemaker_allowance a = {.stop_s = seconds_or(timeout_of(cib, rsc, "stop"), STOP_S)};
	a.migrate_s = seconds_or(timeout_of(cib, rsc, "migrate_to"), a.stop_s + VT_MOVE_CLUSTER_S);
	a.shutdown_s = seconds_or(value_at(cib, "/cib/configuration/crm_config/*/"
						"*[@name='shutdown-escalation']/@value"),
				  ESCALATION_S);
	a.shutdown_s = MIN(a.shutdown_s, SYSTEMD_S);
	xmlChar *at =
	    value_at(cib,
		     "/cib/status/*[@uname='%s']/transient_attributes/*/*[@name='shutdown']/@value",
		     node);
	a.shutdown_at = at ? (time_t)strtoul((const char *)at, NULL, 10) : 0;
	xmlFree(at);
	return a;
}

/* The last quarter is for the guests that have not moved by then. */
long pacemaker_live_in_shutdown_s(const struct pacemaker_allowance *a)
{
	return a->shutdown_s * 3 / 4;
}

struct pacemaker_shares pacemaker_share_out(const struct pacemaker_allowance *a, time_t now)
{
	/* A timeout that is not much longer than the stop's is halved. */
	long live_s = MAX(a->migrate_s - a->stop_s, MIN(a->migrate_s / 2, 600));
	struct pacemaker_shares s = {.live_s = live_s, .stop_s = a->migrate_s - live_s};
	if (a->shutdown_at <= 0)
		return s;
	s.shuts_down = true;
	long past_s = MAX(now - a->shutdown_at, 0);
	s.live_s = MIN(s.live_s, MAX(pacemaker_live_in_shutdown_s(a) - past_s, 0));
	/* The VMs leave one by one. */
	long kept_s = CLEANUP_S + MIN(a->others * LAST_STOP_S, a->shutdown_s / 4);
	s.stop_s = MIN(s.stop_s, MAX(a->shutdown_s - kept_s - past_s, LAST_STOP_S));
	return s;
}
