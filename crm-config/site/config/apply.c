// SPDX-License-Identifier: GPL-2.0-or-later
/* The command vmtwin-config apply. */
#include <stdlib.h>

#include "base/paths.h"
#include "crm-config/site/change/apply.h"
#include "crm-config/site/config/cmd.h"

/* clang-format off */
static const char help[] =
    "Usage: vmtwin-config apply [--dry-run] [--force] [--live] [--unit-dir DIR]\n"
    "                           [--corosync-conf FILE] [--host-conf FILE]\n"
    "                           [--site-conf FILE] [--site | UNIT...]\n\n"
    "Changes the running cluster's resources, constraints, fencing and properties to\n"
    "match the unit files (vmtwin-unit(5)). Settings that match already, and all that\n"
    "does not belong to vmtwin, stay unchanged. The command first shows what it\n"
    "changes, then what Pacemaker will do. With UNIT: only the resources of these\n"
    "units. It can be repeated at any time.\n\n"
    "A configuration that `vmtwin-config check` finds unsafe is refused. So is a new\n"
    "require_ping or witness that does not answer, and a change that would leave a\n"
    "running VM off, or for which Pacemaker's plan is unknown.\n\n"
    "  --dry-run             show the changes, but make none\n"
    "  --force               also if the other host has applied a newer unit file\n"
    "  --live                let VMs move live that are configured to move by a\n"
    "                        restart; they keep running. Name the unit, or this\n"
    "                        includes all whose live moves you have switched off\n"
    "  --site                only fencing and properties, and no unit's resources\n"
    "  --unit-dir DIR        default " VT_UNIT_DIR "\n"
    "  --site-conf FILE      default " VT_SITE_CONF "; with --unit-dir: none\n"
    "  --corosync-conf FILE  for the check; default " VT_COROSYNC_CONF "\n"
    "  --host-conf FILE      for the check; default " VT_HOST_CONF "\n\n"
    "Exit codes: 0 done, or nothing to do; 1 refused, nothing was changed; 2 wrong\n"
    "usage, or an input can't be read.\n";
/* clang-format on */

static enum exit_code run_apply(const struct vt_call *call)
{
	struct config_apply job = {.out = stdout, .errors = stderr};
	struct vt_fail fail = {};
	job.dry_run = vt_given(call, "dry-run");
	job.force = vt_given(call, "force");
	job.live = vt_given(call, "live");
	job.unit_dir = vt_value(call, "unit-dir", NULL);
	job.corosync_conf = vt_value(call, "corosync-conf", NULL);
	job.site_only = vt_given(call, "site");
	job.site_conf = vt_value(call, "site-conf", NULL);
	job.host_conf = vt_value(call, "host-conf", NULL);
	if (job.site_only && call->arguments > 0)
		return vt_error(EX_BAD_INPUT, "give --site or units, not both");
	job.units = call->argument;
	enum exit_code code = config_apply(&job, &fail);
	free(job.plan);
	if (code == EX_DONE)
		return code;
	return vt_error(code, "%s%s", fail.text, job.changed ? "" : "; nothing was changed");
}

const struct vt_command config_cmd_apply = {
    .name = "apply",
    .summary = "changes the running cluster to match the unit files",
    .arguments = "[ANY_UNIT...]",
    .options =
	"dry-run force live unit-dir=DIR corosync-conf=FILE site site-conf=FILE host-conf=FILE",
    .help = help,
    .function = run_apply,
};
