// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/mirror/service.h"

#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/process/spawn.h"

#define SERVICE "vmtwind.service"
#define SYSTEMCTL_MS 3000

/* Returns true if the output of `systemctl show` contains the line NAME=VALUE. */
static bool shows(const char *text, const char *line)
{
	size_t n = strlen(line);
	for (const char *at = text; at && *at; at = strchr(at, '\n') ? strchr(at, '\n') + 1 : NULL)
		if (strncmp(at, line, n) == 0 && (at[n] == '\n' || at[n] == '\0'))
			return true;
	return false;
}

static int systemctl(const char *const argv[], char *out, size_t cap)
{
	return vt_run(argv, SYSTEMCTL_MS, out, cap);
}

/*
 * A pending stop, as in a restart or a shutdown, is not undone: systemd then refuses the start, and
 * continues with the stop.
 */
static enum service_state start(const struct ocf_run *run, struct vt_fail *fail)
{
	static const char *const argv[] = {VT_SYSTEMCTL, "--quiet", "--no-block", "--job-mode=fail",
					   "start",	 SERVICE,   NULL};
	if (systemctl(argv, NULL, 0) != 0) {
		vt_fail(fail, -ECONNREFUSED,
			"vmtwind is stopped, and systemd can't start it now; to see why: systemctl "
			"status vmtwind");
		return SERVICE_COMING;
	}
	ocf_log(run, "warning",
		"vmtwind was stopped or had failed, though its service is enabled: starting it");
	vt_fail(fail, -ECONNREFUSED,
		"vmtwind was stopped and is being started again; to see its state: systemctl "
		"status vmtwind");
	return SERVICE_WOKEN;
}

enum service_state service_wake(const struct ocf_run *run, struct vt_fail *fail)
{
	static const char *const argv[] = {VT_SYSTEMCTL, "show",
					   "--property=LoadState,UnitFileState,ActiveState",
					   SERVICE, NULL};
	char text[512] = "";
	if (access(VT_SYSTEMD_RUNS, F_OK) != 0 || systemctl(argv, text, sizeof text) != 0)
		return SERVICE_UNKNOWN;
	bool stopped = shows(text, "ActiveState=inactive") || shows(text, "ActiveState=failed");
	if (!stopped) {
		vt_fail(fail, -ECONNREFUSED,
			"vmtwind is not ready yet; to see its state: systemctl status vmtwind");
		return SERVICE_COMING;
	}
	if (shows(text, "LoadState=masked")) {
		vt_fail(fail, -ECONNREFUSED,
			"vmtwind is masked on this host: systemctl unmask vmtwind; systemctl "
			"enable --now vmtwind");
		return SERVICE_OFF;
	}
	if (shows(text, "LoadState=not-found")) {
		vt_fail(fail, -ECONNREFUSED,
			"vmtwind has no service on this host: install vmtwin again");
		return SERVICE_OFF;
	}
	if (!shows(text, "UnitFileState=enabled") &&
	    !shows(text, "UnitFileState=enabled-runtime")) {
		vt_fail(fail, -ECONNREFUSED,
			"vmtwind is stopped and not enabled on this host: systemctl enable --now "
			"vmtwind");
		return SERVICE_OFF;
	}
	return start(run, fail);
}
