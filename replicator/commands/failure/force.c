// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin force-primary: the operator decides that this host's data is to be used, although it may
 * not be the newest (S8). The command first shows what may be lost. The decision core records a
 * forced era.
 */
#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/conf/unitconf.h"
#include "base/text/text.h"
#include "commands/job/ask.h"
#include "monitoring/status/site.h"

#define ANSWER_MS 10000
#define FORCE_MS 40000

static enum exit_code not_started(const char *unit, const struct vt_fail *fail)
{
	return vt_error(EX_NO_ANSWER,
			"%s, and must be started first; to see why it is not, and the command that "
			"helps, run `vmtwin explain %s`; nothing was changed",
			fail->text, unit);
}

/* Prints why the core refuses. If possible, this comes before the operator is asked to confirm. */
static enum exit_code refused(const char *unit, long rc, const char *why, const struct vt_kv *facts)
{
	bool primary = strcmp(daemon_word(facts, "role"), "primary") == 0 &&
		       strcmp(daemon_word(facts, "usable"), "yes") == 0;
	if (rc == -EALREADY || primary)
		return vt_error(EX_FAILED,
				"%s: not needed: this host's data may be used (rule: %s); if the "
				"VM does not start here, run `vmtwin explain %s` to see why; "
				"nothing was changed",
				unit, daemon_word(facts, "rule"), unit);
	if (rc == -ENOSYS)
		return vt_error(EX_FAILED,
				"%s: the vmtwind that runs is older than this command and does not "
				"know this request; run `systemctl restart vmtwind`, then `pcs "
				"resource restart %s-mirror-clone`, which restarts the VM; nothing "
				"was changed",
				unit, unit);
	int error = rc < 0 && rc > -4096 ? (int)-rc : EIO;
	g_autofree char *named = vt_with_names(why, unit, daemon_word(facts, "host"));
	return vt_error(EX_FAILED, "%s: refused: %s; nothing was changed", unit,
			named && *named ? named : strerror(error));
}

static void print_possible_loss(const char *unit, const struct vt_kv *facts)
{
	const char *peer = daemon_word(facts, "peer");
	printf("unit %s: use the copy on %s from now on, whatever %s has\n\n"
	       "This may lose: %s.\n",
	       unit, daemon_word(facts, "host"), peer, daemon_word(facts, "loses"));
	if (vt_kv_long(facts, "peer-member", 0) == 0)
		printf("%s is not in the cluster. If it still runs the VM, both hosts will write: "
		       "make sure that it is off.\n",
		       peer);
	printf("The copy on %s, if there is one, is not changed. If the VM ran there in the "
	       "meantime, that will be\n"
	       "reported as a fork.\n\n",
	       peer);
}

static void print_next_steps(const char *unit, const struct vt_kv *facts)
{
	const char *host = daemon_word(facts, "host"), *peer = daemon_word(facts, "peer");
	printf("unit %s: the copy on %s may be used from now on; Pacemaker promotes it and starts "
	       "the VM by itself\n",
	       unit, host);
	if (vt_kv_long(facts, "peer-member", 0) == 0)
		printf("  if it does not, Pacemaker waits for the fencing of %s (`pcs status` "
		       "shows it as UNCLEAN). If %s is lost for good, make sure that it is really "
		       "off, then run `vmtwin lost %s`\n",
		       peer, peer, peer);
	printf("  if `vmtwin explain %s` reports a fork when %s is back, run `vmtwin discard-fork "
	       "%s` on %s\n",
	       unit, peer, unit, peer);
}

static enum exit_code force(const char *unit, bool yes)
{
	struct vt_kv facts, reply;
	struct vt_fail fail = {};
	int rc = daemon_ask("explain", unit, NULL, 0, ANSWER_MS, &facts, &fail);
	if (rc == -ENOENT)
		return not_started(unit, &fail);
	if (rc != 0)
		return vt_error(ask_exit_code(rc), "%s: %s; nothing was changed", unit, fail.text);
	if (!vt_kv_get(&facts, "loses"))
		return refused(unit, -ENOSYS, "", &facts);
	long would = vt_kv_long(&facts, "force-rc", 0);
	if (would != 0)
		return refused(unit, would, daemon_word(&facts, "force-text"), &facts);
	print_possible_loss(unit, &facts);
	enum exit_code code = ask_confirmation(unit, yes);
	if (code != EX_DONE)
		return code;
	rc = daemon_ask("force", unit, NULL, 0, FORCE_MS, &reply, &fail);
	if (rc == -ETIMEDOUT)
		return vt_error(EX_NO_ANSWER,
				"%s: %s; to see whether it was done, run `vmtwin explain %s`", unit,
				fail.text, unit);
	/* The state has changed since the first request. */
	if (rc == -EALREADY || rc == -EBUSY || rc == -ENOSYS)
		return refused(unit, rc, fail.text, &facts);
	if (rc != 0)
		return vt_error(EX_FAILED, "%s: refused: %s", unit, fail.text);
	print_next_steps(unit, &facts);
	return EX_DONE;
}

enum exit_code force_primary_command(const struct vt_call *call)
{
	return force(call->unit, vt_given(call, "yes"));
}

const char force_primary_help[] =
    "Usage: vmtwin force-primary UNIT [--yes]\n\n"
    "Run it on the host whose data you want to use, if the other host is lost or the\n"
    "cluster cannot decide. It shows what may be lost, and asks for the unit's name. The\n"
    "host then runs the unit alone and is marked as forced. Pacemaker promotes it and\n"
    "starts the VM. Nothing is changed on the other host. If the VM ran there in the\n"
    "meantime, a fork will be reported.\n\n"
    "  --yes   do not ask; for scripts\n\n"
    "Exit codes: 0 done, 1 refused, not confirmed or not needed, 3 vmtwind does not run, 4\n"
    "unit not started or no answer, 64 wrong usage.\n";
