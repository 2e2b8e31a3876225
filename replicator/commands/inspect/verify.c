// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin verify: the worker on the VM's host compares both copies. This command starts the
 * comparison, shows its progress, and stops it if the command is interrupted. The differences are
 * fetched at the end, when it is known whether they were repaired.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/report/state.h"
#include "base/report/states.h"
#include "base/text/shell.h"
#include "commands/job/ask.h"
#include "commands/job/elsewhere.h"
#include "commands/job/job.h"
#include "commands/inspect/verify.h"
#include "commands/job/work.h"

#define ANSWER_MS 10000
#define POLL_MS 500
#define DUE_S (30 * 86400)
#define AWAY_S 50	   /* vmtwind may be restarted meanwhile; the worker waits for a minute */
#define NO_LIST 1000000000 /* more than there can be differences */

/* ---- while it runs ---- */

static void show_progress(struct work *work, const struct vt_kv *r)
{
	uint64_t done = strtoull(daemon_word(r, "done"), NULL, 10);
	work->total = strtoull(daemon_word(r, "bytes"), NULL, 10);
	if (done > work->done)
		work_add(work, done - work->done);
}

static void pause_ms(long ms)
{
	const struct timespec wait = {.tv_sec = ms / 1000, .tv_nsec = ms % 1000 * 1000000};
	nanosleep(&wait, NULL);
}

static bool is_away(int rc)
{
	return rc == -ECONNREFUSED || rc == -ETIMEDOUT || rc == -EPIPE;
}

/*
 * Polls the worker until the comparison has ended, and asks it to stop after a signal. Returns 0
 * with the result in `reply`, or a negative errno with `fail` set.
 */
static int wait_for_end(const char *unit, struct vt_kv *reply, struct vt_fail *fail)
{
	time_t heard = time(NULL);
	struct work work;
	bool stopped = false;
	work_begin(&work, "comparing", 0);
	for (;;) {
		int rc = daemon_ask("verify-look", unit, "from", NO_LIST, ANSWER_MS, reply, fail);
		if (rc == 0)
			heard = time(NULL);
		else if (!is_away(rc) || time(NULL) - heard > AWAY_S) {
			work_clear(&work);
			return rc;
		}
		if (rc == 0 && strcmp(daemon_word(reply, "state"), "running") != 0)
			break;
		if (rc == 0)
			show_progress(&work, reply);
		if (work_stopped() && !stopped) {
			struct vt_kv ignored;
			stopped = daemon_ask("verify-stop", unit, NULL, 0, ANSWER_MS, &ignored,
					     fail) == 0;
			continue;
		}
		pause_ms(POLL_MS);
	}
	work_clear(&work);
	return 0;
}

/* ---- the report ---- */

static enum exit_code report(const char *unit, const struct vt_kv *end, bool json, time_t begun)
{
	struct vt_fail fail = {};
	struct verification_report out;
	struct vt_kv page;
	long from = 0, listed = vt_kv_long(end, "listed", 0);
	int rc = 0;
	verification_begin(&out, unit, end, json, begun);
	while (rc == 0 && from < listed) {
		rc = daemon_ask("verify-look", unit, "from", from, ANSWER_MS, &page, &fail);
		long next = vt_kv_long(&page, "next", 0);
		for (long i = from; rc == 0 && i < next; i++)
			verification_difference(&out, &page, i);
		if (rc == 0 && next <= from)
			rc = -EBADMSG;
		from = next;
	}
	verification_end(&out, unit, end);
	fflush(stdout); /* so that errors appear after the report */
	if (rc != 0)
		return vt_error(EX_FAILED, "%s: the list is incomplete: %s", unit,
				fail.text[0] ? fail.text : strerror(-rc));
	if (strcmp(daemon_word(end, "state"), "done") != 0)
		return vt_error(EX_FAILED, "%s: not all was compared: %s; run the command again",
				unit,
				daemon_word(end, "why")[0] ? daemon_word(end, "why")
							   : "the worker was restarted");
	bool are_equal = strcmp(daemon_word(end, "found"), "0") == 0;
	if (verification_settle_doubt(unit, begun, !are_equal && !out.seen.decayed))
		vt_error(EX_DONE,
			 "%s: its latest backups may have the bytes that were replaced. Run `%s`, "
			 "which also marks them as doubtful",
			 unit, VT_SHELL("vmtwin", "backup", unit));
	return are_equal ? EX_DONE : EX_DIFFERENT;
}

static enum exit_code verify(const char *unit, bool gentle, bool json)
{
	struct vt_kv reply;
	struct vt_fail fail = {};
	time_t begun = time(NULL);
	int rc = daemon_ask("verify", unit, "gentle", gentle, ANSWER_MS, &reply, &fail);
	if (rc != 0) {
		enum exit_code code = ask_exit_code(rc);
		if (rc == -EREMOTE)
			code = EX_ELSEWHERE;
		return vt_error(code, "%s; nothing was changed", fail.text);
	}
	rc = wait_for_end(unit, &reply, &fail);
	if (rc != 0)
		return vt_error(ask_exit_code(rc),
				"%s: not all was compared: %s; run the command again", unit,
				fail.text);
	return report(unit, &reply, json, begun);
}

static enum exit_code verify_at_primary(const struct vt_call *call, bool json)
{
	if (!elsewhere_is_primary(call))
		return verify(call->unit, false, json);
	if (isatty(STDERR_FILENO) == 1)
		fprintf(stderr, "comparing on the other host, which has the VM (Ctrl-C ends it)\n");
	return elsewhere_run(call, ARGV("verify", call->unit, json ? "--json" : NULL));
}

/* ---- for the timer ---- */

/*
 * The history includes the comparisons of both hosts. A time in the future comes from a wrong
 * clock.
 */
static bool is_due(const struct json_object *unit)
{
	const char *state = vt_json_get_text(vt_json_at(vt_json_get(unit, "hosts"), 0), "state");
	return vt_mirror_of(state) == VT_MIRROR_PRIM && vt_json_get_number(unit, "copies") == 2 &&
	       llabs(time(NULL) - vt_json_get_number(unit, "last_verify")) >= DUE_S;
}

/*
 * Returns true if only this host's disk is sick. If both are, a move does not help, and it is all
 * the more important to find their bad sectors.
 */
static bool is_the_sick_one(const struct json_object *hosts)
{
	return vt_json_get(vt_json_at(hosts, 0), "disk") &&
	       !vt_json_get(vt_json_at(hosts, 1), "disk");
}

/*
 * Compares the unit with this index if it is due. The state is read again for each unit, because a
 * comparison takes hours. Returns false if no unit is left, or after a signal.
 */
static bool verify_if_due(size_t index, enum exit_code *code)
{
	struct vt_fail fail = {};
	struct json_object *state = vt_state_load(&fail);
	bool known = state && vt_state_is_fresh(state, &fail);
	const struct json_object *unit =
	    known ? vt_json_at(vt_json_get(state, "units"), index) : NULL;
	const char *name = vt_json_get_text(unit, "unit");
	enum exit_code own = EX_DONE;
	if (!known)
		own = vt_error(EX_FAILED, "what is due is not known: %s", fail.text);
	else if (is_due(unit) && is_the_sick_one(vt_json_get(state, "hosts")))
		own = vt_error(EX_FAILED,
			       "%s: it is not compared, because this host's disk is sick and its "
			       "bytes would win; run `vmtwin move %s`",
			       name, name);
	else if (is_due(unit))
		own = verify(name, true, false);
	if (own != EX_DONE && own != EX_ELSEWHERE)
		*code = own;
	bool more = unit && !work_stopped();
	json_object_put(state);
	return more;
}

static enum exit_code verify_due(void)
{
	enum exit_code code = EX_DONE;
	for (size_t index = 0; verify_if_due(index, &code); index++)
		;
	return code;
}

enum exit_code verify_command(const struct vt_call *call)
{
	bool repair = vt_given(call, "repair"), json = vt_given(call, "json"),
	     list = vt_given(call, "list"), due = vt_given(call, "due"),
	     yes = vt_given(call, "yes");
	const char *drop = vt_value(call, "delete", NULL), *undo = vt_value(call, "undo", NULL);
	const struct verification_kept kept = {.unit_dir = vt_value(call, "unit-dir", VT_UNIT_DIR),
					       .name = undo ? undo : drop};
	int others = due + list + (drop != NULL) + (undo != NULL);
	if (others + (repair || json) > 1)
		return vt_error(EX_BAD_USAGE,
				"--repair, --due, --list, --delete and --undo exclude each other, "
				"and --json goes with a comparison only");
	if (due == (call->unit != NULL))
		return vt_error(EX_BAD_USAGE, "%s See `vmtwin verify --help`",
				due ? "--due takes no unit." : "which unit?");
	if (job_is_relayed() && (due || drop || vt_given(call, "unit-dir")))
		return vt_error(EX_BAD_USAGE, "the other host may not ask for this");
	if (due)
		return verify_due();
	if (list)
		return verification_list(call->unit, &kept);
	if (undo)
		return verification_undo(call, &kept, yes);
	if (drop)
		return verification_delete(call->unit, &kept, yes);
	return verify_at_primary(call, json);
}

const char verify_help[] =
    "Usage: vmtwin verify UNIT [--repair] [--json]\n"
    "       vmtwin verify UNIT --list | --undo NAME | --delete NAME\n"
    "       vmtwin verify --due\n\n"
    "Type it on either host. It compares names, attributes and content, and names each file\n"
    "and range that differs. The secondary's copy is repaired from the one that the VM reads,\n"
    "and cannot take over until then. What is replaced is kept.\n"
    "What one disk cannot read is taken from the other.\n"
    "The VM's own reads and writes come first. To stop it, press Ctrl-C.\n\n"
    "  --repair         has no effect: differences are always repaired\n"
    "  --json           for programs\n"
    "  --due            gently compare this host's units that were not compared for 30 days\n"
    "  --list           show the replaced bytes that are kept\n"
    "  --undo NAME      put those of one repair back, on both hosts; the VM must be stopped\n"
    "  --delete NAME    delete those of one repair permanently\n"
    "  --yes            do not ask; for scripts\n"
    "  --unit-dir DIR   directory of the unit files (default: " VT_UNIT_DIR ")\n\n"
    "Exit codes: 0 both copies are the same, 1 refused, or not all was compared, 2 there are\n"
    "or were differences, 3 vmtwind does not run, 4 unit not started or no answer, 5 no host\n"
    "that can be asked has the VM, 64 wrong usage.\n";
