// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin drill: parses the options, and chooses the host on which the drill runs. */
#include "commands/backups/drill/drill.h"

#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/conf/quantity.h"
#include "base/files/dir.h"
#include "base/marks/task.h"
#include "base/text/shell.h"
#include "commands/failure/fork.h"
#include "backup/drill/drill.h"
#include "backup/drill/end.h"
#include "commands/backups/view/viewing.h"

#define SPACE "10G"
#define SPACE_MIB_MAX (1ull << 30)
#define FOLLOW_MS 500
#define END_MS 60000

static enum exit_code parse_options(const struct vt_call *call, struct drill_options *w)
{
	const char *timeout = vt_value(call, "timeout", NULL),
		   *space = vt_value(call, "space", SPACE);
	uint64_t ms = 0;
	*w = (struct drill_options){.backup = vt_given(call, "backup") || vt_given(call, "point"),
				    .point = vt_value(call, "point", NULL),
				    .from = vt_value(call, "from", NULL),
				    .branch = vt_value(call, "branch", NULL),
				    .side = vt_value(call, "side", NULL),
				    .keep = vt_given(call, "keep")};
	if (!call->unit == !vt_given(call, "all"))
		return vt_error(EX_BAD_USAGE,
				"name one unit, or give --all; see `vmtwin drill --help`");
	if (w->backup + !!w->from + !!w->branch + !!w->side > 1)
		return vt_error(EX_BAD_USAGE,
				"give only one of --backup, --from, --branch and --side");
	if (!call->unit &&
	    (w->point || w->from || w->branch || w->side || w->keep || vt_given(call, "end")))
		return vt_error(EX_BAD_USAGE, "these options need a unit instead of --all; see "
					      "`vmtwin drill --help`");
	if (timeout &&
	    (!vt_duration_parse(timeout, 1000, &ms) || ms < 1000 || ms / 1000 > DRILL_KEEP_S))
		return vt_error(EX_BAD_USAGE,
				"--timeout is '%s'; give a time from 1s to 24h, such as 20min",
				timeout);
	if (!vt_size_parse(space, 0, &w->limit_mib) || w->limit_mib == 0 ||
	    w->limit_mib > SPACE_MIB_MAX)
		return vt_error(EX_BAD_USAGE,
				"--space is '%s'; give a size with its unit, such as 50G", space);
	w->limit_s = (long)(ms / 1000);
	return EX_DONE;
}

/* ---- on the other host ----------------------------------------------------------------------- */

static volatile sig_atomic_t interrupted;

static void on_signal([[maybe_unused]] int number)
{
	interrupted = 1;
}

static void catch_signals(void (*handler)(int))
{
	signal(SIGINT, handler);
	signal(SIGTERM, handler);
	signal(SIGHUP, handler);
}

/* Runs the drill on the other host, with the same options. Ctrl-C ends it there too. */
static enum exit_code relay(struct job *job, const char *host, const struct vt_call *call)
{
	const char *words[2 * VT_GIVEN_MAX + 4] = {"drill", job->subject, "--here"},
					     **word = words + 3;
	char option[VT_GIVEN_MAX][sizeof call->option->name + 2];
	struct job_relay drill, end;
	for (int i = 0; i < call->options; i++) {
		if (strcmp(call->option[i].name, "all") == 0)
			continue;
		snprintf(option[i], sizeof option[i], "--%s", call->option[i].name);
		*word++ = option[i];
		if (call->option[i].value[0])
			*word++ = call->option[i].value;
	}
	if (!job_refresh(job))
		return job_fail(job, "%s. You can also type the command on %s", job->no_crm.text,
				host);
	if (job_relay_begin(job, &drill, host, words) != EX_DONE)
		return EX_FAILED;
	catch_signals(on_signal);
	for (; job_relay_follow(job, &drill, NULL); poll(NULL, 0, FOLLOW_MS)) {
		job_relay_show_wait(&drill);
		if (interrupted == 1) {
			interrupted = 2;
			catch_signals(SIG_DFL);
			errand_group_leave(&drill.group); /* a process joins it only once */
			job_relay_begin(job, &end, host,
					ARGV("drill", job->subject, "--here", "--end"));
		}
	}
	catch_signals(SIG_DFL);
	return drill.code;
}

/* ---- which host ------------------------------------------------------------------------------ */

static bool keeps_branch(const char *unit, const char *branch)
{
	char path[DIR_PATH_MAX];
	struct fork_job fork = {.unit_dir = VT_UNIT_DIR};
	return vt_unitconf_load(&fork.conf, VT_UNIT_DIR, unit, NULL) == 0 &&
	       fork_find_kept(&fork, branch, path, NULL) == 0;
}

/*
 * Returns the host for the drill, or NULL if none can boot the unit's copy now. If possible, a
 * backup is booted on the secondary, whose memory is free.
 */
static const char *choose_host(struct job *job, const struct drill_options *w,
			       struct status_overview *overview)
{
	if (w->from)
		return job->self;
	const struct status_unit *unit = job_overview(overview, job->subject);
	if (!unit)
		return job->self;
	if (w->side)
		return w->side;
	if (w->branch)
		return keeps_branch(job->subject, w->branch) ? job->self : unit->host[1].name;
	const char *host = viewing_host(unit);
	return host || !w->backup ? host : job->self;
}

static enum exit_code drill_unit(struct job *job, const struct vt_call *call,
				 const struct drill_options *w)
{
	struct status_overview overview;
	bool here = vt_given(call, "here");
	const char *host = job->self;
	if (!here || !call->unit)
		host = choose_host(job, w, &overview);
	if (!host)
		return job_fail(job, "no host has a whole and current copy to boot now; see `%s`",
				VT_SHELL("vmtwin", "status", job->subject));
	if (strcmp(host, job->self) == 0)
		return drill_here(job, w);
	if (!here)
		return relay(job, host, call);
	job_print(job, "its drill is left to %s", host);
	return EX_DONE;
}

/*
 * Drills each unit, and returns the worst exit code. Once this host was needed for a VM, the
 * remaining drills are skipped.
 */
static enum exit_code drill_all(struct job *job, const struct vt_call *call,
				const struct drill_options *w)
{
	char **names = NULL;
	uint64_t stamp = drill_ends_stamp();
	int count = vt_unit_files(VT_UNIT_DIR, &names);
	enum exit_code worst = EX_DONE, code = EX_DONE;
	for (int i = 0; i < count && code != EX_CUT_SHORT && !interrupted; i++) {
		struct vt_unitconf conf;
		job->subject = names[i];
		if (!vt_unit_name_ok(names[i]) ||
		    (vt_unitconf_load(&conf, VT_UNIT_DIR, names[i], NULL) == 0 && conf.drbd))
			continue;
		if (stamp == drill_ends_stamp())
			code = drill_unit(job, call, w);
		else
			code =
			    vt_error(EX_CUT_SHORT,
				     "%s and the rest are left out: this host was needed for a VM",
				     names[i]);
		if (code != EX_DONE &&
		    (code == EX_NOT_BOOTED || worst == EX_DONE || worst == EX_UNPROVEN))
			worst = code;
	}
	if (count <= 0)
		puts("this host has no units");
	if (count >= 0)
		vt_unit_files_free(names, count);
	return worst;
}

/* Ends the unit's drill. The unit may have one on each host. */
static enum exit_code end_drill(struct job *job, const struct vt_call *call)
{
	struct status_overview overview;
	bool ran = drill_end(job->subject, "it was ended by a command");
	for (uint64_t end_ns = vt_boottime_in_ms(END_MS);
	     vt_task_runs(job->subject, VT_TASK_DRILL, NULL); poll(NULL, 0, FOLLOW_MS))
		if (vt_boottime_ns() >= end_ns)
			return vt_error(EX_FAILED,
					"%s: the drill's guest is off, but its command does not "
					"end; `pgrep -a vmtwin` shows it",
					job->subject);
	job_print(job, "%s on %s", ran ? "the drill is ended" : "there is no drill",
		  job->self[0] ? job->self : "this host");
	if (vt_given(call, "here"))
		return EX_DONE;
	const struct status_unit *unit = job_overview(&overview, job->subject);
	if (unit && !unit->host[1].gone)
		return relay(job, unit->host[1].name, call);
	return EX_DONE;
}

enum exit_code drill_command(const struct vt_call *call)
{
	struct drill_options options;
	struct job job = {.cmd = call->cmd, .subject = call->unit ? call->unit : "all units"};
	enum exit_code code = parse_options(call, &options);
	if (code != EX_DONE)
		return code;
	if (job_is_relayed() && (!call->unit || options.from))
		return vt_error(EX_BAD_USAGE, "the other host may not ask for that");
	job_begin_without_cluster(&job);
	if (vt_given(call, "end"))
		code = end_drill(&job, call);
	else if (call->unit)
		code = drill_unit(&job, call, &options);
	else
		code = drill_all(&job, call, &options);
	return job_end(&job, code);
}

const char drill_help[] =
    "Usage: vmtwin drill UNIT [SOURCE] [--keep] [--timeout TIME] [--space SIZE] [--here]\n"
    "       vmtwin drill --all [--backup] [--timeout TIME] [--space SIZE] [--here]\n"
    "       vmtwin drill UNIT --end\n\n"
    "Boots a copy of the VM beside the real one, without a network, and throws away what it\n"
    "writes. It has booted when its guest agent answers. Type it on either host.\n\n"
    "The source is the secondary's copy, or one of these:\n"
    "  --backup         the newest backup\n"
    "  --point POINT    another one, as `vmtwin backup --list` names it\n"
    "  --from DIR       a directory on this host that has the unit's files\n"
    "  --branch BRANCH  a branch that discard-fork has kept\n"
    "  --side HOST      that host's side of a fork that waits for the decision\n\n"
    "  --keep           leave it running, to look inside, for a day at most\n"
    "  --end            end the unit's drill\n"
    "  --timeout TIME   for the boot (10min; 2min if the VM has no channel for an agent)\n"
    "  --space SIZE     that the guest may write (" SPACE ")\n"
    "  --here           on this host; with --all, only the units that are this host's to drill\n"
    "  --all            each unit, one after the other\n\n"
    "Exit codes: 0 booted, 2 failed, 5 unproven; without a result: 1 refused or an error,\n"
    "6 interrupted or ended for a VM; 64 wrong usage.\n";
