// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Writes the attributes that are only for people into the CIB, where crm_mon reads them. The
 * attribute manager would write each one separately, and each write aborts Pacemaker's transition.
 * So the manager is given a delay (attrd.c), and this file writes them all in one change when
 * Pacemaker is idle. They get the manager's own ids, so its later writes change nothing. Those
 * writes also make up for any failure here.
 */
#include "cluster/master/master.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/master/reports/attrd.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/reports/display.h"
#include "cluster/master/jobs.h"
#include "cluster/master/reports/publish.h"
#include "cluster/master/runfile.h"
#include "cluster/master/units/unit.h"
#include "cluster/pacemaker/tools.h"

enum {
	POLL_MS = 500,
	/* Pacemaker is not asked for this long after a new score, or after it was found busy. */
	BUSY_MS = 2000,
	LATEST_MS = 30000, /* after this, values are written although Pacemaker is busy */
};

static void on_due(void *data);

static void schedule_poll(struct master *m, unsigned ms)
{
	master_timer(m, &m->display.timer, ms, m, on_due);
}

/*
 * Prints the unwritten values as XML elements, or the deleted ones as XPath conditions. Returns
 * false if there are none.
 */
static bool take_unwritten(struct master *m, bool deleted, FILE *out)
{
	char name[MASTER_ATTRIBUTE_MAX];
	bool any = false;
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		for (struct master_published *p = unit->published;
		     p < unit->published + MASTER_KINDS; p++) {
			if (!p->unwritten || deleted != !p->sent[0])
				continue;
			master_attrd_name(p, name);
			if (deleted)
				fprintf(out, "%s@name='%s'", any ? " or " : "", name);
			else
				fprintf(out,
					"<nvpair id=\"status-%u-%s\" name=\"%s\" value=\"%s\"/>",
					m->self_node, name, name, p->sent);
			p->unwritten = false;
			any = true;
		}
	return any;
}

static void on_written(struct master *, void *, int result)
{
	vt_log(VT_DEBUG, NULL, "%s has written node attributes, with result %d", CIBADMIN, result);
}

static void write_together(struct master *m, bool deleted)
{
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);
	if (!out)
		return;
	if (deleted)
		fprintf(out, "//instance_attributes[@id='status-%u']/nvpair[", m->self_node);
	else
		fprintf(out,
			"<node_state id=\"%u\"><transient_attributes id=\"%u\">"
			"<instance_attributes id=\"status-%u\">",
			m->self_node, m->self_node, m->self_node);
	bool any = take_unwritten(m, deleted, out);
	fputs(deleted ? "]" : "</instance_attributes></transient_attributes></node_state>", out);
	if (fclose(out) == 0 && any) {
		const char *modify[] = {CIBADMIN,     "--modify", "--scope=status",
					"--xml-text", text,	  NULL};
		const char *erase[] = {CIBADMIN, "--delete-all", "--force", "--xpath", text, NULL};
		master_job_ask(m, (deleted ? erase : modify), MASTER_PUBLISH_TIMEOUT_MS, on_written,
			       NULL);
	}
	free(text);
}

static void write_all(struct master *m)
{
	m->display.latest_ns = 0;
	write_together(m, false);
	write_together(m, true);
	master_publish_deferred(m);
}

/* Only the DC knows whether Pacemaker is idle. It is found by asking the nodes in turn. */
static void on_controller(struct master *m, void *, int result)
{
	char state[1024] = "";
	if (result == 0)
		master_run_read(m, "rest", state, sizeof state);
	master_run_remove(m, "rest");
	bool other = strstr(state, "S_NOT_DC");
	m->display.turn += other || result != 0;
	if (strstr(state, "S_IDLE"))
		write_all(m);
	else
		schedule_poll(m, other ? POLL_MS : BUSY_MS);
}

/* Asks a node's controller for its state. Returns false if none can be asked now. */
static bool ask_controller(struct master *m)
{
	char output[VT_PATH_MAX];
	snprintf(output, sizeof output, "--output-to=%s/vmtwind.rest", m->run_dir);
	for (unsigned i = 0; i < m->nodes.count; i++, m->display.turn++) {
		const struct vt_node *node = &m->nodes.node[m->display.turn % m->nodes.count];
		const char *argv[] = {CRMADMIN, "--status", node->name, output, NULL};
		if (master_is_member(m, node->id))
			return master_job_ask(m, argv, BUSY_MS, on_controller, NULL) == 0;
	}
	return false;
}

static void on_due(void *data)
{
	struct master *m = data;
	bool busy = m->attrd.commands > 0 || vt_boottime_ns() < m->display.busy_ns;
	m->display.timer = 0;
	if (vt_boottime_ns() >= m->display.latest_ns)
		write_all(m);
	else if (busy || !ask_controller(m))
		schedule_poll(m, POLL_MS);
}

void master_display_await_idle(struct master *m)
{
	if (m->display.latest_ns)
		return;
	m->display.latest_ns = vt_boottime_in_ms(LATEST_MS);
	schedule_poll(m, POLL_MS);
}

void master_display_follow(struct master_published *p)
{
	if (p->kind == MASTER_SCORE) {
		p->unit->m->display.busy_ns = vt_boottime_in_ms(BUSY_MS);
		return;
	}
	p->unwritten = true;
	master_display_await_idle(p->unit->m);
}
