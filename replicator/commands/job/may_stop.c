// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/may_stop.h"

#include <stdlib.h>
#include <string.h>

#include "base/os/domain_files.h"
#include "base/paths.h"
#include "vm/running/connect.h"
#include "vm/running/only_copy.h"
#include "commands/job/rules.h"

/*
 * Finds the host that runs the VM. The mirror learns of a live move, and of `virsh start`, before
 * Pacemaker does. Returns false if the VM is off, or its host is not online.
 */
static bool find_host(const struct job *job, const char *name, char host[VT_HOST_NAME_MAX + 1])
{
	struct status_overview overview;
	const struct status_unit *unit = job_overview(&overview, name);
	const struct pacemaker_resource *vm = vm_find(job->crm, name, unit ? unit->domain : name);
	const char *found = vm ? vm->node : "";
	for (int i = 0; unit && i < 2; i++)
		if (job_role_is_on(unit, unit->host[i].name) &&
		    (found[0] || unit->host[i].vm_runs == 1))
			found = unit->host[i].name;
	snprintf(host, VT_HOST_NAME_MAX + 1, "%s", found);
	return job_is_online(job, host);
}

/* Runs an errand, and returns what errand_ask() would. job->output gets the reason. */
static int ask(struct job *job, const struct errand *errand)
{
	int code = errand_ask_into(errand, job->output, JOB_OUTPUT_MAX);
	size_t len = strlen(job->output);
	if (len > 0 && job->output[len - 1] == '\n')
		job->output[len - 1] = '\0';
	return code;
}

/* Asks the host whether the VM could start there. Returns an answer for stop_is_refused(). */
static int ask_start(struct job *job, const struct job_stop *stop, const char *host)
{
	int answer = ask(job, ERRAND(host, "may-start", stop->unit, NULL, stop->backup));
	if (answer < 0 && stop->judged)
		return 0;
	/* The host answers EX_FAILED if its unit file has an error. */
	return answer == EX_FAILED ? VT_READY_EXIT_NO : answer;
}

bool job_could_start(struct job *job, const char *unit, const char *host, const char *xml)
{
	return !stop_is_refused(ask_start(job, &(struct job_stop){unit, .backup = xml}, host),
				true);
}

static enum exit_code refuse(struct job *job, const struct job_stop *stop, const char *what)
{
	return job_fail(job, "%s: %s. To stop it in spite of that, %s", what, job->output,
			stop->has_force
			    ? "add --force"
			    : VT_WORD("first run `%s`",
				      VT_SHELL("vmtwin", "stop", stop->unit, "--force")));
}

enum exit_code job_may_stop(struct job *job, const struct job_stop *stop)
{
	char host[VT_HOST_NAME_MAX + 1];
	if (!find_host(job, stop->unit, host))
		return EX_DONE;
	int answer = 0;
	if (!stop->backup)
		answer = ask(job, ERRAND(host, "may-stop", stop->unit));
	/* Without libvirt, the guest would be ended without a shutdown. */
	if (stop_is_refused(answer, !stop->judged && (stop->starts || answer >= 0)))
		return refuse(job, stop,
			      answer == VT_READY_EXIT_NO ? "a stop of the VM would lose data"
							 : "the VM cannot be checked");
	if (stop_is_refused(answer, !stop->judged))
		job_print(job, "it is not known whether all files of %s still exist: %s",
			  stop->unit, job->output);
	answer = 0;
	if (stop->starts)
		answer = ask_start(job, stop, stop->to ? stop->to : host);
	if (stop_is_refused(answer, true))
		return refuse(job, stop,
			      answer == VT_READY_EXIT_NO ? "the VM would not start again"
							 : "the VM cannot be checked");
	return EX_DONE;
}

enum exit_code job_may_stop_plain(struct job *job, const char *domain)
{
	struct vt_unitconf vm = {.directory = ""};
	struct vm_only_copy only;
	snprintf(vm.domain, sizeof vm.domain, "%s", domain);
	virConnectPtr conn = vm_libvirt_open(VT_LIBVIRT_URI);
	bool loses =
	    vm_only_copy_query(conn, &vm, &only) || vm_overlay_is_given_up(conn, &vm, &only);
	if (conn)
		virConnectClose(conn);
	if (loses)
		return job_fail(job, "%s. To stop it in spite of that, first run `%s`",
				VT_ADVICE(.text = only.text, .command = only.command,
					  .host = job->self),
				VT_SHELL("virsh", "shutdown", VT_DOMAIN_HERE(domain)));
	return EX_DONE;
}

/* This host is asked without the cluster, which may be away when the UPS runs out. */
bool job_warn_of_data_loss(struct job *job, const char *host, const char *unit)
{
	const char *const judge = VT_READY_PATH;
	int limit_ms = unit[0] ? ERRAND_STOP_MS : ERRAND_STOP_ALL_MS;
	int code;
	if (strcmp(host, job->self) == 0)
		code = job_try(job, limit_ms, ARGV(judge, "--may-stop", host, unit));
	else
		code = ask(job, ERRAND(host, "may-stop", unit, NULL, NULL, limit_ms));
	for (char *rest = job->output; code == VT_READY_EXIT_NO && rest && *rest;)
		job_print(job, "WARNING: this loses data: %s", strsep(&rest, "\n"));
	return code == VT_READY_EXIT_NO;
}
