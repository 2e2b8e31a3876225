/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A site that is played second by second for the judge, as host2 sees it. */
#ifndef VMTWIN_TESTS_UNIT_MONITORING_ALARM_PLAY_H
#define VMTWIN_TESTS_UNIT_MONITORING_ALARM_PLAY_H

#include <stdio.h>
#include <string.h>

#include "monitoring/alarm/judge.h"

enum { HERE, THERE };

static struct alarm_site site;
static struct alarm_judge judge;
static struct alarm_history history;
static struct alarm_host_report news[2];
static struct status_list list;
static struct pacemaker_state crm;
static char names[VT_UNITS_MAX][16];

/* What the program that plays does after each second. */
static void deliver(void);

static void set_mirror(struct status_host *h, const char *state, int uptodate)
{
	bool well = uptodate == 1 && strcmp(state, "unknown") != 0;
	*h = (struct status_host){.name = h->name,
				  .fenced = h->fenced,
				  .state = vt_mirror_of(state),
				  .uptodate = uptodate,
				  .text = "",
				  .network = "",
				  .mode = VT_SYNC,
				  .colour = well ? VT_GREEN : VT_ORANGE,
				  .ready.state = well ? VT_READY_YES : VT_READY_UNREPORTED,
				  .resync = VT_PROGRESS_NONE,
				  .held = -1,
				  .vm_since = 1,
				  .silent_s = -1,
				  .stop_s = -1};
}

static void set_vm(struct status_unit *u, const char *word, int host, enum vt_colour colour)
{
	u->vm = (struct status_vm){.state = vt_name_index(vt_vm_names, word, VT_VM_UNASKED),
				   .host = u->host[host].name,
				   .text = "",
				   .command = "",
				   .colour = colour};
}

static void runs_on(struct status_unit *u, int host)
{
	set_mirror(&u->host[host], "PRIM", 1);
	set_mirror(&u->host[!host], "SECOND", 1);
	set_vm(u, "running", host, VT_GREEN);
}

static void pass(long seconds)
{
	for (; seconds > 0; seconds--) {
		site.now++;
		site.clock_s++;
		alarm_judge(&judge, &site, &history);
		deliver();
	}
}

/* All run on host1. */
static void play_begins(unsigned units)
{
	memset(&judge, 0, sizeof judge);
	memset(&crm, 0, sizeof crm);
	memset(news, 0, sizeof news);
	history.count = 0;
	site = (struct alarm_site){.now = 1800000000,
				   .clock_s = 1000,
				   .patience_s = VT_PATIENCE_S,
				   .host = {"host2", "host1"},
				   .report = {&news[HERE], &news[THERE]},
				   .list = &list,
				   .crm = &crm,
				   .joined = true,
				   .quorate = true,
				   .judges = true};
	list.count = crm.resources = units;
	for (int h = 0; h < 2; h++) {
		snprintf(news[h].host, sizeof news[h].host, "%s", site.host[h]);
		news[h].vmtwind = news[h].pacemaker = true;
		news[h].units = units;
	}
	for (unsigned i = 0; i < units; i++) {
		snprintf(names[i], sizeof names[i], "vm%u", i + 1);
		list.unit[i] = (struct status_unit){.name = names[i],
						    .domain = names[i],
						    .host = {{.name = "host2", .fenced = ""},
							     {.name = "host1", .fenced = ""}}};
		runs_on(&list.unit[i], THERE);
		crm.resource[i].kind = PACEMAKER_VM;
		strcpy(crm.resource[i].id, names[i]);
		for (int h = 0; h < 2; h++) {
			news[h].unit[i] = (struct alarm_figures){.value = {[VT_FREE_BYTES] = 50,
									   [VT_SIZE_BYTES] = 100},
								 .loss = "nothing is lost"};
			strcpy(news[h].unit[i].unit, names[i]);
		}
	}
	pass(10);
}

static void host1_is_gone(struct status_unit *u)
{
	set_mirror(&u->host[THERE], "unknown", -1);
	u->host[THERE].gone = true;
	u->host[THERE].silent_s = 6;
}

/* Until it is fenced. */
static inline void host1_dies(void)
{
	site.report[THERE] = NULL;
	for (struct status_unit *u = list.unit; u < list.unit + list.count; u++) {
		if (status_is_primary(&u->host[THERE]))
			set_vm(u, "?", THERE, VT_RED);
		host1_is_gone(u);
	}
	pass(4);
	for (struct status_unit *u = list.unit; u < list.unit + list.count; u++) {
		u->host[THERE].fenced = "f1";
		set_mirror(&u->host[HERE], "ALONE", 1);
		if (u->vm.colour == VT_RED)
			set_vm(u, "off", HERE, VT_RED);
	}
	pass(1);
}

#endif
