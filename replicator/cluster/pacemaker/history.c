// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/pacemaker/history.h"

#include "base/os/clock.h"
#include "base/text/shell.h"
#include "cluster/pacemaker/tools.h"

#define EXIT_NO_MATCH 105

/* Parts of XPath expressions. Call ids give the order of one host's operations. */
#define OPERATIONS "//lrm_resource[@id='%s']/lrm_rsc_op"
#define SENT "[@operation='migrate_to'][@rc-code=0]"
#define NOT_RECEIVED "[@operation='migrate_from'][@rc-code!=0][@call-id>0]"
#define STARTS_OR_STOPS                                             \
	"../lrm_rsc_op[@operation='start' or @operation='stop' or " \
	"@operation='migrate_from'][@rc-code=0]"
#define OVER "[" STARTS_OR_STOPS "/@call-id>@call-id]"

/*
 * Without its migrate_to, a failed migrate_from is dated by the hosts' clocks, in whole seconds.
 * Unless these show that the source has stopped the resource since, Pacemaker would assume that it
 * is still active there. Such a record goes too.
 */
static void remove_finished(const char *rsc, int limit_ms)
{
	const char *sent = VT_WORD(OPERATIONS SENT OVER, rsc);
	const char *undated =
	    VT_WORD(OPERATIONS NOT_RECEIVED OVER "[%s][not(%s/" STARTS_OR_STOPS
						 "/@last-rc-change>@last-rc-change)]",
		    rsc, sent, sent);
	const struct pacemaker_call call = {.argv =
						ARGV(CIBADMIN, "--delete-all", "--force", "--xpath",
						     VT_WORD("%s|%s", sent, undated)),
					    .limit_ms = limit_ms,
					    .once = true};
	pacemaker_run(&call, NULL);
}

bool pacemaker_forget_migrations(const char *rsc, int limit_ms)
{
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	const struct pacemaker_call finds_none = {.argv = ARGV(CIBADMIN, "--query", "--xpath",
							       VT_WORD(OPERATIONS SENT, rsc)),
						  .limit_ms = limit_ms,
						  .once = true,
						  .success = EXIT_NO_MATCH};
	int rc = pacemaker_run(&finds_none, NULL);
	if (rc == PACEMAKER_REFUSED)
		remove_finished(rsc, vt_ms_until(end_ns));
	return rc == 0;
}
