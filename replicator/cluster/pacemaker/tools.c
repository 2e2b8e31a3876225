// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/pacemaker/tools.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/ready/versions.h"

#define OUTPUT_MAX (16 << 20)
#define RECONNECT_MS 3000

/* These exit codes are listed by `crm_error --exit --list`. */
enum { EXIT_NOT_CONNECTED = 102, EXIT_TIMEOUT = 124 };

struct result {
	int code; /* the exit code, or negative errno */
	char *output, *errors;
};

static struct result run_once(const char *const *argv, int limit_ms)
{
	struct vt_captured_output captured = {NULL};
	const struct vt_run how = {VT_CAPTURE, VT_CAPTURE_SEPARATELY, .whole = &captured,
				   .cap = OUTPUT_MAX};
	int code = vt_run_with(argv, limit_ms, &how);
	return (struct result){code >= 0 && !captured.output ? -EFBIG : code, captured.output,
			       captured.errors};
}

static void forget(struct result r)
{
	free(r.output);
	free(r.errors);
}

/* A tool can't connect either while pacemakerd starts one of its daemons again. */
static bool pacemakerd_runs(void)
{
	struct result r = run_once(ARGV(CRMADMIN, "--pacemakerd"), PACEMAKER_STATUS_TIMEOUT_MS);
	forget(r);
	return r.code == 0 || r.code == -ETIMEDOUT;
}

static struct result run_connected(const struct pacemaker_call *call)
{
	uint64_t end_ns = vt_boottime_in_ms(call->limit_ms);
	for (;;) {
		struct result r = run_once(call->argv, vt_ms_until(end_ns));
		if (r.code != EXIT_NOT_CONNECTED || !pacemakerd_runs())
			return r;
		forget(r);
		if (call->once || vt_ms_until(end_ns) <= RECONNECT_MS)
			return (struct result){.code = -ETIMEDOUT};
		poll(NULL, 0, RECONNECT_MS);
	}
}

static int explain(const char *tool, struct result r, struct vt_fail *fail)
{
	const char *errors = r.errors ? r.errors : "";
	if (r.code == -ETIMEDOUT || r.code == EXIT_TIMEOUT)
		return vt_fail(fail, PACEMAKER_LATE,
			       "Pacemaker answers late on this host, which may be overloaded");
	if (r.code == EXIT_NOT_CONNECTED && geteuid() != 0)
		return vt_fail(fail, -EACCES,
			       "Pacemaker does not answer this account; run this command as root");
	if (r.code == EXIT_NOT_CONNECTED && vt_host_is_too_old(true))
		return vt_fail(fail, PACEMAKER_DOWN, VT_TOO_OLD("this host"));
	if (r.code == EXIT_NOT_CONNECTED)
		return vt_fail(fail, PACEMAKER_DOWN,
			       "the cluster does not run on this host; run `pcs cluster start`");
	if (r.code < 0)
		return vt_fail(fail, -EIO, "%s has failed: %s", tool,
			       r.code == -ECHILD ? "it was killed" : strerror(-r.code));
	return vt_fail(fail, PACEMAKER_REFUSED, "%s has ended with exit code %d%s%.*s", tool,
		       r.code, errors[0] ? ": " : "", (int)strcspn(errors, "\n"), errors);
}

int pacemaker_run(const struct pacemaker_call *call, struct vt_fail *fail)
{
	struct result r = run_connected(call);
	int rc = 0;
	if (r.code != call->success)
		rc = explain(basename(call->argv[0]), r, fail);
	if (call->output && rc == 0) {
		*call->output = r.output;
		r.output = NULL;
	}
	if (call->errors) {
		*call->errors = r.errors;
		r.errors = NULL;
	}
	forget(r);
	return rc;
}
