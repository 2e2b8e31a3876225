// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin status: prints each unit's state on both hosts, in the usual terms of mirror clusters. */
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "commands/inspect/nagios.h"
#include "cluster/pacemaker/ask.h"
#include "monitoring/status/hardware.h"
#include "monitoring/status/jobs.h"
#include "monitoring/status/sample.h"
#include "commands/command.h"
#include "monitoring/status/spares.h"
#include "monitoring/status/versions.h"
#include "monitoring/unitless/jobs.h"

#define WATCH_S 2

/* Without vmtwind, this asks the workers, which know at least this host's part. */
static void show_without(struct status_sample *site, const char *unit, bool json)
{
	status_inspect_workers(site, unit);
	if (site->list.count == 0)
		return;
	status_inspect_watch(site);
	if (json) {
		status_print_json(stdout, &site->list);
		return;
	}
	puts("vmtwind does not answer. This is what the units' workers on this host report:");
	status_print_table(stdout, &site->list, isatty(STDOUT_FILENO));
}

static enum exit_code show(const char *unit, const struct status_list *list, bool json)
{
	if (unit[0] && list->count == 0) {
		status_print_unitless_jobs(stderr, list);
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on this host; to list its units, run `vmtwin status`",
				unit);
	}
	if (json)
		status_print_json(stdout, list);
	else if (list->count > 0)
		status_print_table(stdout, list, isatty(STDOUT_FILENO));
	else
		puts("no units on this host; to make one, see `vmtwin protect --help`");
	if (!json && unit[0])
		status_print_hardware(stdout, &list->unit[0]);
	if (!json) {
		status_print_unitless_jobs(stdout, list);
		status_print_versions(stdout, list);
	}
	if (!json && !unit[0]) {
		status_print_tiebreakers(stdout, list);
		status_print_unprotected(stdout, list);
	}
	enum exit_code code = status_exit_code(list);
	bool lacks = (!unit[0] && status_lacks_spare(list)) || status_has_unitless_half_done(list);
	return code == EX_DONE && lacks ? EX_ORANGE : code;
}

static enum exit_code show_status(const char *unit, bool json)
{
	static struct status_sample seen;
	struct vt_fail fail = {};
	seen.is_shown = true;
	int rc = status_inspect_mirrors(&seen, unit, &fail);
	if (rc < 0) {
		vt_error(EX_DONE, "%s", fail.text);
		if (rc != -EREMOTEIO && rc != -EACCES)
			show_without(&seen, unit, json);
		return rc == -ECONNREFUSED ? EX_NO_DAEMON : EX_NO_ANSWER;
	}
	struct pacemaker_state *crm = NULL;
	if (seen.list.count > 0)
		crm = pacemaker_ask(PACEMAKER_STATUS_TIMEOUT_MS, NULL);
	status_inspect_vms(&seen, crm);
	free(crm);
	status_inspect_watch(&seen);
	unitless_find_jobs(&seen.list, unit);
	return show(unit, &seen.list, json);
}

/* Prints the status repeatedly, until Ctrl-C is pressed or the output is closed. */
static enum exit_code watch(const char *unit, bool json)
{
	bool terminal = isatty(STDOUT_FILENO) == 1;
	for (;;) {
		if (terminal) /* clear the screen */
			fputs("\033[H\033[J", stdout);
		enum exit_code rc = show_status(unit, json);
		if (fflush(stdout) != 0)
			return rc;
		sleep(WATCH_S);
	}
}

enum exit_code status_command(const struct vt_call *call)
{
	bool json = vt_given(call, "json"), again = vt_given(call, "watch");
	const char *unit = call->unit ? call->unit : "";
	if (vt_given(call, "nagios")) {
		if (call->wrong || json || again)
			return nagios_bad_usage();
		return nagios_check(unit);
	}
	if (call->wrong)
		return EX_BAD_USAGE;
	if (again)
		return watch(unit, json);
	return show_status(unit, json);
}

const char status_help[] =
    "Usage: vmtwin status [UNIT] [--json] [--watch]\n"
    "       vmtwin status [UNIT] --nagios\n\n"
    "  -j, --json   for programs\n"
    "  -w, --watch  show it every 2 s, until Ctrl-C\n"
    "  --nagios     as a monitoring plug-in, for any account: one line, and exit code\n"
    "               0 OK, 1 WARNING, 2 CRITICAL or 3 UNKNOWN\n\n"
    "States: PRIM    has the VM and mirrors it     ALONE  has the VM, without a mirror\n"
    "        SECOND  receives the mirror           WAIT   has no VM and receives no mirror\n"
    "        STOP    the unit does not run here\n"
    "Colours: green on both hosts: if one fails now, the VM runs on with all its data\n"
    "(in mode async without its last writes, in mode flush without those not yet flushed);\n"
    "orange: in transition, for example while it copies data, or not ready to run the VM,\n"
    "with the cause and the command that helps; red: out of service.\n"
    "VM: running, starting, stopping, paused or off, with the reason and the command that\n"
    "helps. If a VM should run but does not, its host is red.\n"
    "To see why, run 'vmtwin explain UNIT'.\n"
    "Below the table are each unit's last backup and drill, which change no colour, the\n"
    "running VMs that belong to no unit, and what it costs if the hosts' versions differ.\n"
    "With UNIT, it also shows the VM's memory, processors, disks and CD drives.\n"
    "If vmtwind does not answer within 5 s, the units' workers on this host are asked "
    "instead.\n\n"
    "Exit codes: 0 all hosts green and all VMs running, 1 a host is orange or unknown, or a\n"
    "VM is switched off or paused, or (without UNIT) a spare network or fence device has\n"
    "failed, 2 a host is red, 3 vmtwind does not run, 4 no such unit or no answer, 64 wrong\n"
    "usage.\n";
