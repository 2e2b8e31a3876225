// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin verify: the worker on the host that has the VM compares both copies; this command begins
 * it, shows how far it is, and ends it if it is ended itself. Differences are read at the end, when
 * it is known what became of them.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/paths.h"
#include "ctl/ask.h"
#include "ctl/verify.h"
#include "ctl/work.h"

#define ANSWER_MS 10000
#define LOOK_MS 500
#define AWAY_S 50	   /* vmtwind may be restarted meanwhile; the worker waits for a minute */
#define NO_LIST 1000000000 /* more than there can be differences */

/* ---- while it runs ---- */

static void show_progress(struct cw_work *work, const struct vt_kv *r)
{
	uint64_t done = strtoull(daemon_word(r, "done"), NULL, 10);
	work->total = strtoull(daemon_word(r, "bytes"), NULL, 10);
	if (done > work->done)
		cw_add(work, done - work->done);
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

/* Until it has ended, here or there. 0: reply says how. */
static int wait_for_end(const char *unit, struct vt_kv *reply, struct vt_fail *fail)
{
	time_t heard = time(NULL);
	struct cw_work work;
	bool stopped = false;
	cw_begin(&work, "comparing", 0);
	for (;;) {
		int rc = daemon_ask("verify-look", unit, "from", NO_LIST, ANSWER_MS, reply, fail);
		if (rc == 0)
			heard = time(NULL);
		else if (!is_away(rc) || time(NULL) - heard > AWAY_S) {
			cw_clear(&work);
			return rc;
		}
		if (rc == 0 && strcmp(daemon_word(reply, "state"), "running") != 0)
			break;
		if (rc == 0)
			show_progress(&work, reply);
		if (cw_stopped() && !stopped) {
			struct vt_kv ignored;
			stopped = daemon_ask("verify-stop", unit, NULL, 0, ANSWER_MS, &ignored,
					     fail) == 0;
			continue;
		}
		pause_ms(LOOK_MS);
	}
	cw_clear(&work);
	return 0;
}

/* ---- the report ---- */

static int report(const char *unit, const struct vt_kv *end, bool json)
{
	struct vt_fail fail = {0};
	struct cv_report out;
	struct vt_kv *page = malloc(sizeof *page);
	long from = 0, listed = vt_kv_long(end, "listed", 0);
	int rc = page ? 0 : -ENOMEM;
	cv_begin(&out, unit, end, json);
	while (rc == 0 && from < listed) {
		rc = daemon_ask("verify-look", unit, "from", from, ANSWER_MS, page, &fail);
		long next = vt_kv_long(page, "next", 0);
		for (long i = from; rc == 0 && i < next; i++)
			cv_difference(&out, page, i);
		if (rc == 0 && next <= from)
			rc = -EBADMSG;
		from = next;
	}
	cv_end(&out, unit, end);
	fflush(stdout); /* what is wrong comes last */
	free(page);
	if (rc != 0)
		return vt_error(EX_FAILED, "%s: the list is incomplete: %s", unit,
				fail.text[0] ? fail.text : strerror(-rc));
	if (strcmp(daemon_word(end, "state"), "done") != 0)
		return vt_error(EX_FAILED, "%s: not all was compared: %s; run the command again",
				unit,
				daemon_word(end, "why")[0] ? daemon_word(end, "why")
							   : "the worker was restarted");
	return strcmp(daemon_word(end, "found"), "0") == 0 ? EX_DONE : EX_DIFFERENT;
}

static int verify(const char *unit, bool repair, bool json)
{
	struct vt_kv reply;
	struct vt_fail fail = {0};
	int rc = daemon_ask("verify", unit, "repair", repair, ANSWER_MS, &reply, &fail);
	if (rc == -ENOSYS)
		return vt_error(EX_FAILED,
				"%s: the unit's worker on this host was started by an older "
				"release and cannot compare; nothing was changed. Restart the unit "
				"to replace it; this restarts the VM",
				unit);
	if (rc != 0)
		return vt_error(rc == -EREMOTE ? EX_ELSEWHERE : ask_exit_code(rc),
				"%s; nothing was changed", fail.text);
	rc = wait_for_end(unit, &reply, &fail);
	if (rc != 0)
		return vt_error(ask_exit_code(rc),
				"%s: not all was compared: %s; run the command again", unit,
				fail.text);
	return report(unit, &reply, json);
}

int verify_command(const struct vt_call *call)
{
	struct cv_kept kept = {0};
	bool repair = vt_given(call, "repair");
	bool json = vt_given(call, "json");
	bool list = vt_given(call, "list");
	kept.name = vt_value(call, "delete", NULL);
	bool yes = vt_given(call, "yes");
	kept.unit_dir = vt_value(call, "unit-dir", VT_UNIT_DIR);
	const char *unit = call->unit;
	if (repair + list + (kept.name != NULL) > 1 || (json && (list || kept.name)))
		return vt_error(EX_BAD_USAGE, "--repair, --list and --delete exclude each other, "
					      "and --json goes with a comparison only");
	if (list)
		return cv_list(unit, &kept);
	if (kept.name)
		return cv_delete(unit, &kept, yes);
	return verify(unit, repair, json);
}

const char verify_help[] =
    "Usage: vmtwin verify UNIT [--repair] [--json]\n"
    "       vmtwin verify UNIT --list | --delete NAME\n\n"
    "Run it on the host that has the VM. It compares names, attributes and content, and\n"
    "names each file and range that differs. The other copy is repaired from this host's,\n"
    "which is what the VM reads, and cannot take over until then. What is replaced is kept.\n"
    "The VM's own reads and writes come first. To stop it, press Ctrl-C.\n\n"
    "  --repair         needed only while a worker older than 0.2.0 runs\n"
    "  --json           for programs\n"
    "  --list           show the replaced bytes that are kept\n"
    "  --delete NAME    delete those of one repair permanently\n"
    "  --yes            do not ask; for scripts\n"
    "  --unit-dir DIR   directory of the unit files (default: " VT_UNIT_DIR ")\n\n"
    "Exit codes: 0 both copies are the same, 1 refused, or not all was compared, 2 there are\n"
    "or were differences, 3 vmtwind does not run, 4 unit not started or no answer, 5 this\n"
    "host does not have the VM, 64 wrong usage.\n";
