// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin explain: prints why the unit is in its state, as its worker reports it. If no worker
 * answers, it prints what the unit's metadata on disk records.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/conf/unitconf.h"
#include "base/paths.h"
#include "base/ready/pause.h"
#include "base/text/advice.h"
#include "base/text/json.h"
#include "base/text/text.h"
#include "commands/job/ask.h"
#include "vm/running/live.h"
#include "vm/running/pause.h"
#include "protocol/ipc/ask_worker.h"
#include "protocol/ipc/client.h"
#include "commands/job/job.h"
#include "cluster/pacemaker/ask.h"
#include "cluster/pacemaker/verdict.h"
#include "monitoring/status/hosts.h"
#include "monitoring/status/live.h"
#include "monitoring/status/sample.h"
#include "monitoring/status/outlook.h"
#include "monitoring/status/site.h"
#include "monitoring/status/versions.h"
#include "commands/command.h"
#include "vm/unit/record.h"

#define ANSWER_MS 5000
#define WORKER_MS 3000

/* Prints the stored metadata of this host's copy, for when no worker can be asked. */
static void print_stored_record(FILE *out, const char *unit)
{
	struct vt_unitconf conf;
	struct meta_record rec;
	time_t when;
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, unit, NULL) == 0 &&
	    record_read(conf.store, &rec, &when) == 0) {
		fputs("stored on this host: ", out);
		record_print_line(out, &rec, when);
	}
}

/* Returns the explanation in the reply, or NULL if there is none. Only a worker has a brief one. */
static const char *worker_text(const struct vt_kv *reply, bool brief)
{
	const char *text = brief ? vt_kv_get(reply, "brief") : NULL;
	return text ? text : vt_kv_get(reply, "text");
}

/* Prints the worker's text, with the names of the unit and the host filled into its commands. */
static void print_worker_text(FILE *out, const char *unit, const struct vt_kv *reply,
			      const char *text)
{
	const char *host = vt_kv_get(reply, "host");
	g_autofree char *named = vt_with_names(text, unit, host ? host : "");
	fprintf(out, "%s\n", named ? named : text);
}

/*
 * Asks the worker directly, if there is one, because vmtwind does not answer. The worker's facts
 * are then all that is known, so the text is never the brief one.
 */
static void print_without_daemon(FILE *out, const char *unit)
{
	struct vt_kv reply;
	struct vt_fail fail = {};
	const char *text = NULL;
	if (worker_ask(unit, "explain", WORKER_MS, &reply, &fail) == 0)
		text = vt_kv_get(&reply, "text");
	if (text)
		print_worker_text(out, unit, &reply, text);
	else
		print_stored_record(out, unit);
}

static void print_live_move(FILE *out, const struct vt_move_time *t, bool brief)
{
	char text[VT_DURATION_TEXT];
	long s = vt_move_time_s(t);
	fputs("a move: live, the guest keeps running\n", out);
	if (s > 0 && (!brief || s > t->cluster_s || s > t->shutdown_s))
		fprintf(out,
			"its time: about %s, for %ld MiB of memory at %.1f MiB/s; longer if the "
			"guest "
			"is busy\n",
			vt_duration_text(s, text), t->mib, (double)t->kib_per_s / 1024);
	if (s > t->cluster_s)
		fprintf(out, "too long for a move by Pacemaker: " STATUS_TOO_LONG_FOR_CLUSTER "\n",
			vt_duration_text(t->cluster_s, text));
	if (s > t->shutdown_s)
		fprintf(out,
			"too long for a reboot of its host: " STATUS_TOO_LONG_FOR_SHUTDOWN "\n",
			vt_duration_text(t->shutdown_s, text));
}

/* Prints what would happen if the operator asked to move the VM now. */
static void print_move(FILE *out, const struct pacemaker_state *crm, const struct status_unit *u,
		       bool brief)
{
	char mirror[VT_UNIT_NAME_MAX + 16], host[PACEMAKER_NAME_MAX];
	const char *unit = u->name;
	if (status_moves(u)) {
		fprintf(out,
			"the VM: running, and moving live to the other host; to see the progress, "
			"run `vmtwin status %s`\n",
			unit);
		return;
	}
	snprintf(mirror, sizeof mirror, "%s-mirror-clone", unit);
	for (const char *const *rsc = (const char *const[]){unit, mirror, NULL}; *rsc; rsc++) {
		bool expires = false; /* the constraint of a vmtwin command expires */
		if (!pacemaker_ask_move_constraint(*rsc, host, &expires) ||
		    (expires && !job_is_unit_unclaimed(unit)))
			continue;
		fprintf(out,
			"the VM: running; an earlier move ties it to %s, so that it goes back "
			"there "
			"whenever that host can have it; run `pcs resource clear %s`\n",
			host, *rsc);
		return;
	}
	const char *to = u->host[strcmp(u->vm.host, u->host[0].name) == 0].name;
	const struct pacemaker_node *node = pacemaker_node(crm, to);
	if (node && node->standby) {
		fprintf(out, "the VM: running; it cannot move while %s is in standby\n", to);
		return;
	}
	char why[STATUS_LIVE_TEXT] = "";
	enum status_live live = status_live(u, why);
	vt_replace_control_chars(why);
	fprintf(out, "the VM: running; to move it to the other host, run `vmtwin move %s`\n", unit);
	if (live == STATUS_LIVE_YES)
		print_live_move(out, status_move_time(u), brief);
	else if (live == STATUS_LIVE_NO)
		fprintf(out, "a move: by a shutdown and a start, because %s\n", why);
}

/*
 * Returns the unit's state as `vmtwin status` shows it, or NULL if vmtwind does not report it. crm
 * is NULL if Pacemaker does not answer.
 */
static struct status_sample *query_site(const struct pacemaker_state *crm, const char *unit)
{
	static struct status_sample site; /* large */
	if (status_inspect_mirrors(&site, unit, NULL) != 0 || site.list.count == 0)
		return NULL;
	status_inspect_vms(&site, crm);
	return &site;
}

static void print_stalled_disks(FILE *out, const struct status_sample *site)
{
	for (int i = 0; site && i < 2; i++) {
		const struct status_host *h = &site->list.unit->host[i];
		if (h->disk_wait_s > 0)
			fprintf(out, "the disk of %s: no answer for %ld s\n", h->name,
				h->disk_wait_s);
	}
}

static void print_vm(FILE *out, const struct pacemaker_state *crm, const struct status_sample *site,
		     bool brief)
{
	if (!site)
		return;
	const struct status_unit *u = site->list.unit;
	/* In this case the advice would be to run `vmtwin explain`, so it is left out. */
	bool circular = site->verdict->cause.wait == VM_WAIT_PROMOTION && !u->vm.wait;
	for (unsigned i = 0; i < u->vm.conditions; i++) {
		const struct status_condition *c = &u->vm.condition[i];
		if (i == 0)
			fprintf(out, "the VM: %s%s%s", u->vm.state == VT_VM_UNKNOWN ? "state " : "",
				status_vm_word(u),
				u->vm.wait && u->host[0].held >= 0 ? ", but its writes wait" : "");
		fprintf(out, "%s: %s\n", i ? "also" : "",
			VT_ADVICE(.text = c->text, .command = circular ? "" : c->command,
				  .host = c->host));
	}
	if (!u->vm.conditions && crm && u->vm.state == VT_VM_RUNNING && !u->host[1].gone)
		print_move(out, crm, u, brief);
}

/* Prints Pacemaker's reason why the unit's mirror is not started on this host. */
static enum exit_code print_not_started(FILE *out, const struct pacemaker_state *crm,
					const struct vt_fail *unseen, const char *unit,
					const char *text)
{
	struct status_names names;
	struct vm_cause cause;
	struct vt_unitconf conf;
	print_stored_record(out, unit);
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, unit, NULL) == -ENOENT)
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on this host; to list its units, run `vmtwin status`",
				unit);
	if (!crm)
		return vt_error(EX_NO_ANSWER, "%s; %s", text, unseen->text);
	const struct status_sample *site = query_site(crm, unit);
	status_find_names(unit, site ? site->list.host[0].name : "", &names);
	vm_mirror_cause(crm, unit, names.own, &cause);
	print_vm(out, crm, site, false);
	return vt_error(EX_NO_ANSWER, "%s: %s", text,
			VT_ADVICE(.text = cause.text, .command = cause.command));
}

/* Prints what happens if each host fails. The primary comes first, because it matters most. */
static void print_outlook(FILE *out, const struct status_sample *site)
{
	if (!site)
		return;
	int first = status_is_primary(&site->list.unit->host[1]);
	status_print_failure_outlook(out, site->list.unit, first);
	status_print_failure_outlook(out, site->list.unit, !first);
	status_print_bmc_note(out, &site->list);
	status_print_versions(out, &site->list);
}

/*
 * Prints whether the VM is paused or ended if this host loses quorum. That depends on the VM's
 * devices, which only its own host knows.
 */
static void print_outage(FILE *out, const struct status_sample *site)
{
	const struct status_unit *u = site ? site->list.unit : NULL;
	struct vt_unitconf conf;
	struct vt_kv room;
	if (!u || u->host[0].vm_runs != 1 || u->host[0].state != VT_MIRROR_PRIM ||
	    vt_unitconf_load(&conf, VT_UNIT_DIR, u->name, NULL) != 0)
		return;
	g_autofree char *status = vm_status_read(conf.domain);
	const char *obstacle = vt_pause_obstacle(u->name, &room);
	if (!obstacle)
		obstacle = vm_pause_obstacle(status, conf.directory);
	fprintf(out, "if this host loses quorum or its lease: the VM is %s%s\n",
		obstacle ? "ended, because "
			 : "paused, and goes on unless the other host has taken it over",
		obstacle ? obstacle : "");
}

/* Prints the answer of vmtwind, or of the worker that vmtwind has asked. */
static enum exit_code print_answer(FILE *out, const char *unit, const struct vt_kv *reply,
				   bool brief)
{
	const char *text = worker_text(reply, brief);
	long refused = vt_kv_long(reply, "rc", -EBADMSG);
	if (refused != 0 && refused != -ENOENT)
		return vt_error(EX_NO_ANSWER, "%s: %s", unit, text ? text : DAEMON_NO_REASON);
	struct vt_fail unseen = {};
	g_autofree struct pacemaker_state *crm =
	    pacemaker_ask(PACEMAKER_STATUS_TIMEOUT_MS, &unseen);
	enum exit_code rc = EX_DONE;
	if (refused == -ENOENT) {
		rc = print_not_started(out, crm, &unseen, unit, text ? text : unit);
	} else {
		struct status_sample *site = query_site(crm, unit);
		print_outlook(out, site);
		print_worker_text(out, unit, reply,
				  text && *text ? text : "vmtwind gave no explanation");
		print_outage(out, site);
		print_stalled_disks(out, site);
		print_vm(out, crm, site, brief);
		if (brief)
			fputs("(--verbose shows the details)\n", out);
	}
	return rc;
}

static enum exit_code explain(FILE *out, const char *unit, struct vt_kv *reply, bool brief)
{
	struct vt_kv request;
	struct vt_fail fail = {};
	vt_kv_init(&request);
	vt_kv_add(&request, "cmd", "explain");
	vt_kv_add(&request, "unit", "%s", unit);
	int rc = vt_ctl_call(&request, reply, ANSWER_MS, &fail);
	if (rc == 0)
		return print_answer(out, unit, reply, brief);
	vt_kv_init(reply);
	print_without_daemon(out, unit);
	return vt_error(rc == -ECONNREFUSED ? EX_NO_DAEMON : EX_NO_ANSWER, "%s: %s", unit,
			fail.text);
}

/* Prints the explanation and the worker's facts behind it as JSON (docs/internals/CONTROL.md). */
static enum exit_code explain_as_json(const char *unit)
{
	static const char *const facts[] = {"host", "peer",   "role",	  "state", "usable",
					    "rule", "reason", "standing", "since", "loses"};
	struct vt_kv reply;
	g_autofree char *text = NULL;
	size_t len;
	FILE *out = open_memstream(&text, &len);
	if (!out)
		return vt_error(EX_NO_ANSWER, "out of memory");
	enum exit_code code = explain(out, unit, &reply, false);
	fclose(out);
	struct json_object *document = vt_json_begin();
	vt_json_text(document, "unit", unit);
	for (size_t i = 0; i < sizeof facts / sizeof facts[0]; i++) {
		const char *value = daemon_word(&reply, facts[i]);
		g_autofree char *named = vt_with_names(value, unit, daemon_word(&reply, "host"));
		vt_json_text_or_null(document, facts[i], named ? named : value);
	}
	vt_json_bool(document, "fork", vt_kv_long(&reply, "fork", 0) == 1);
	vt_json_text(document, "text", text ? text : "");
	vt_json_end(document, stdout);
	return code;
}

enum exit_code explain_command(const struct vt_call *call)
{
	bool json = vt_given(call, "json");
	bool brief = isatty(STDOUT_FILENO) && !vt_given(call, "verbose");
	struct vt_kv reply;
	const char *unit = call->unit;
	if (json)
		return explain_as_json(unit);
	return explain(stdout, unit, &reply, brief);
}

const char explain_help[] =
    "Usage: vmtwin explain UNIT [--verbose] [--json]\n\n"
    "First says, for each host, what becomes of the VM if that host fails now. Then it\n"
    "shows whether this host's data may be used, and why. If something is wrong, it also\n"
    "shows since when, what would change it, and what force-primary on this host would\n"
    "lose. If the unit or its VM does not run, it shows why the cluster does not start it,\n"
    "and the command that helps.\n\n"
    "  --verbose   also the rule that decides, the facts behind it, and how long a move\n"
    "              takes; a pipe or a file always gets these\n"
    "  --json      for programs\n\n"
    "Exit codes: 0 printed, 3 vmtwind does not run, 4 unit not started or no answer, 64\n"
    "wrong usage.\n";
