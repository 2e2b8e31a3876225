// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin status: both hosts' state of each unit, in the words operators of mirror clusters know. */
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/unitconf.h"
#include "ipc/client.h"
#include "ctl/ask.h"
#include "ctl/cmd.h"
#include "ctl/hosts.h"
#include "ctl/status_alone.h"
#include "ctl/status_view.h"
#include "pacemaker/ask.h"
#include "pacemaker/verdict.h"

#define ANSWER_MS 5000
#define PAGES_MAX VT_UNITS_MAX
#define WATCH_S 2

/* Nobody else to ask: the workers know at least this host's part. */
static void show_without(const char *unit, bool json)
{
	struct vt_kv reply;
	static struct sv_list list; /* large */
	list.count = 0;
	if (sa_ask_workers(&reply, unit) == 0 || sv_add_page(&list, &reply, 0, unit) == 0)
		return;
	if (json) {
		sv_print_json(stdout, &list);
		return;
	}
	puts("vmtwind does not answer. This is what the units' workers on this host report:");
	sv_print_table(stdout, &list, isatty(STDOUT_FILENO));
}

static int ask(const struct vt_command *cmd, const char *unit, long from, struct vt_kv *reply)
{
	struct vt_kv request;
	struct vt_fail fail = {0};
	vt_kv_init(&request);
	vt_kv_add(&request, "cmd", "status");
	if (unit[0])
		vt_kv_add(&request, "unit", "%s", unit);
	if (from > 0)
		vt_kv_add(&request, "from", "%ld", from);
	int rc = vt_ctl_call(&request, reply, ANSWER_MS, &fail);
	if (rc < 0)
		return vt_command_error(cmd, rc == -ECONNREFUSED ? EX_NO_DAEMON : EX_NO_ANSWER,
					"%s", fail.text);
	if (vt_kv_long(reply, "rc", 0) != 0) {
		const char *text = vt_kv_get(reply, "text");
		return vt_command_error(cmd, EX_NO_ANSWER, "%s", text ? text : DAEMON_NO_REASON);
	}
	return EX_DONE;
}

/* The replies that a list points into; freed by run_status. */
struct pages {
	unsigned count;
	struct vt_kv *page[PAGES_MAX];
};

static int ask_all(const struct vt_command *cmd, const char *unit, struct pages *pages,
		   struct sv_list *list)
{
	long from = 0;
	while (pages->count < PAGES_MAX) {
		struct vt_kv *reply = malloc(sizeof *reply);
		if (!reply)
			return vt_command_error(cmd, EX_NO_ANSWER, "out of memory");
		pages->page[pages->count++] = reply;
		int rc = ask(cmd, unit, from, reply);
		if (rc != EX_DONE)
			return rc;
		sv_add_page(list, reply, (unsigned)from, unit);
		long next = vt_kv_long(reply, "next", 0);
		if (next <= from)
			return EX_DONE;
		from = next;
	}
	return EX_DONE;
}

/* A host on which the unit does not run judges nothing; Pacemaker may know why. While the VM does
 * not run, its own cause comes first. */
static void judge_stopped(const struct pacemaker_view *view, struct sv_unit *unit)
{
	struct vm_cause cause;
	for (struct sv_host *h = unit->host; h < unit->host + 2; h++)
		if ((strcmp(h->state, "STOP") == 0 || strcmp(h->state, "unknown") == 0) &&
		    h->name[0] && !h->text[0] && !unit->vm.text[0] &&
		    vm_mirror_cause(view, unit->name, h->name, &cause))
			vt_ready_note(&h->ready, VT_READY_NO, VT_READY_PLACE, cause.command, "%s",
				      cause.text);
}

/* The VMs' part, as Pacemaker on this host says it. The verdicts are pointed into; to be freed. */
static struct vm_verdict *judge_vms(struct sv_list *list)
{
	struct pacemaker_view *view = list->count > 0 ? pacemaker_ask() : NULL;
	struct vm_verdict *verdicts = calloc(list->count + 1, sizeof *verdicts);
	for (unsigned i = 0; verdicts && i < list->count; i++) {
		struct sv_unit *unit = &list->unit[i];
		struct vm_verdict *v = &verdicts[i];
		if (view)
			vm_judge(view, unit->name, unit->domain, v);
		else if (!vm_judge_alone(unit->host[0].state, unit->domain, v))
			continue;
		sv_take_vm(unit, &(struct sv_vm){.word = v->word,
						 .host = v->host,
						 .text = v->cause.text,
						 .command = v->cause.command,
						 .colour = v->colour});
		if (view)
			judge_stopped(view, unit);
	}
	free(view);
	return verdicts;
}

/* Without corosync vmtwind doesn't know its own host's name, and so not which one the other is. The
 * names are pointed into; to be freed. */
static struct ch_names *name_hosts(struct sv_list *list)
{
	struct ch_names *names = calloc(list->count + 1, sizeof *names);
	for (unsigned i = 0; names && i < list->count; i++) {
		struct sv_unit *unit = &list->unit[i];
		if (unit->host[0].name[0])
			continue;
		ch_find(unit->name, "", &names[i]);
		unit->host[0].name = names[i].own;
		if (names[i].peer[0])
			unit->host[1].name = names[i].peer;
	}
	return names;
}

static int show(const struct vt_command *cmd, const char *unit, const struct sv_list *list,
		bool json)
{
	if (unit[0] && list->count == 0)
		return vt_command_error(cmd, EX_NO_ANSWER,
					"no unit '%s' on this host; to list its units, run `vmtwin "
					"status`",
					unit);
	if (json)
		sv_print_json(stdout, list);
	else if (list->count > 0)
		sv_print_table(stdout, list, isatty(STDOUT_FILENO));
	else
		puts("no units on this host; to make one, see `vmtwin protect --help`");
	return sv_exit_code(list);
}

static int look(const struct vt_command *cmd, const char *unit, bool json)
{
	static struct sv_list list; /* large */
	struct pages pages = {0};
	list.count = 0;
	int rc = ask_all(cmd, unit, &pages, &list);
	struct vm_verdict *verdicts = rc == EX_DONE ? judge_vms(&list) : NULL;
	struct ch_names *names = rc == EX_DONE ? name_hosts(&list) : NULL;
	if (rc == EX_DONE)
		rc = show(cmd, unit, &list, json);
	else if (list.count == 0 && pages.count > 0 && pages.page[0]->len == 0)
		show_without(unit, json);
	free(verdicts);
	free(names);
	for (unsigned i = 0; i < pages.count; i++)
		free(pages.page[i]);
	return rc;
}

/* Until Ctrl-C, or until nobody reads it any more. */
static int watch(const struct vt_command *cmd, const char *unit, bool json)
{
	bool terminal = isatty(STDOUT_FILENO) == 1;
	for (;;) {
		if (terminal) /* from the top, and nothing of before below */
			fputs("\033[H\033[J", stdout);
		int rc = look(cmd, unit, json);
		if (fflush(stdout) != 0)
			return rc;
		sleep(WATCH_S);
	}
}

static int run_status(const struct vt_command *cmd, int argc, char **argv)
{
	static const struct option longs[] = {{"json", no_argument, NULL, 'j'},
					      {"watch", no_argument, NULL, 'w'},
					      {"help", no_argument, NULL, 'h'},
					      {0}};
	bool json = false, again = false;
	int c;
	while ((c = vt_option(cmd, argc, argv, ":jwh", longs)) != VT_OPTION_END) {
		if (c < 0)
			return c == VT_OPTION_HELP ? EX_DONE : EX_BAD_USAGE;
		json = json || c == 'j';
		again = again || c == 'w';
	}
	const char *unit = command_unit_argument(cmd, argc, argv, 1);
	if (!unit)
		return EX_BAD_USAGE;
	return again ? watch(cmd, unit, json) : look(cmd, unit, json);
}

const struct vt_command ctl_status = {
    .name = "status",
    .summary = "show the state of all units, or of one, on both hosts",
    .help =
	"Usage: vmtwin status [UNIT] [--json] [--watch]\n\n"
	"  -j, --json   for programs\n"
	"  -w, --watch  show it every 2 s, until Ctrl-C\n\n"
	"States: PRIM    has the VM and mirrors it     ALONE  has the VM, without a mirror\n"
	"        SECOND  receives the mirror           WAIT   has no VM and receives no mirror\n"
	"        STOP    the unit does not run here\n"
	"Colours: green on both hosts: if one fails now, the VM runs on with all its data;\n"
	"orange: in transition, for example while it copies data, or not ready to run the VM,\n"
	"with the cause and the command that helps; red: out of service.\n"
	"VM: running, starting, stopping, paused or off, with the reason and the command that\n"
	"helps. If a VM should run but does not, its host is red.\n"
	"To see why, run 'vmtwin explain UNIT'.\n"
	"If vmtwind does not answer within 5 s, the units' workers on this host are asked "
	"instead.\n\n"
	"Exit codes: 0 all hosts green and all VMs running, 1 a host is orange or unknown, or a\n"
	"VM is switched off or paused, 2 a host is red, 3 vmtwind does not run, 4 no such unit\n"
	"or no answer, 64 wrong usage.\n",
    .run = run_status,
};
