// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * When a network is repaired, two of Pacemaker's controllers may write down this host's state at
 * the same time. If the one that had it fenced is late, "expected to be down" stays in the CIB:
 * crm_mon shows the host as "pending", nothing is started on it, and nothing ever corrects that.
 * Its units have one copy then, or cannot take a VM over. So this file polls for such a record,
 * more often while a unit is not started here, and corrects one that persists. If the controller
 * happens to rewrite the record itself, it does not run the scheduler again, and has to be made to.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <stdio.h>

#include "cluster/master/jobs.h"
#include "cluster/master/membership/pending.h"
#include "cluster/master/units/unit.h"
#include "cluster/pacemaker/tools.h"

#define MASTER_PENDING_INTERVAL_MS 10000
#define MASTER_PENDING_SELDOM 6 /* intervals between polls while all units run */
/* polls that must find this host pending: longer than joining takes */
#define MASTER_PENDING_POLLS 3
/* failed corrections in a row, after which an error is logged */
#define MASTER_PENDING_FAILURES 2

static void schedule_next_poll(struct master *m);

/*
 * Queries or corrects the record of this host if it has joined, but is expected to be down. A host
 * that is being shut down does not match, because Pacemaker notes that in an attribute.
 */
static int run(struct master *m, bool correct, master_job_done done)
{
	char record[320], text[80];
	snprintf(record, sizeof record,
		 "//node_state[@id='%u'][@join='member'][@expected='down']"
		 "[not(transient_attributes//nvpair[@name='shutdown'][@value!='0'])]",
		 m->self_node);
	snprintf(text, sizeof text, "<node_state id=\"%u\" expected=\"member\"/>", m->self_node);
	const char *query[] = {CIBADMIN, "--query", "--xpath", record, NULL};
	const char *modify[] = {CIBADMIN, "--modify", "--xpath", record, "--xml-text", text, NULL};
	if (correct)
		return master_job_start(m, modify, MASTER_PUBLISH_TIMEOUT_MS, done, NULL);
	return master_job_ask(m, query, MASTER_PUBLISH_TIMEOUT_MS, done, NULL);
}

static void on_touched(struct master *m, void *, int result)
{
	if (result == 0) /* the attribute was created, or deleted again */
		m->pending_touch =
		    m->pending_touch == MASTER_TOUCH_MAKE ? MASTER_TOUCH_DELETE : MASTER_TOUCH_NONE;
	schedule_next_poll(m);
}

/*
 * Pacemaker runs its scheduler when a node's attribute changes, but not when the node's record
 * does. So an attribute is created for a moment. Returns false if there is nothing to do, or it
 * cannot be done now.
 */
static bool touch(struct master *m)
{
	bool make = m->pending_touch == MASTER_TOUCH_MAKE;
	const char *argv[] = {ATTRD_UPDATER,
			      "--name=vmtwin-pending",
			      make ? "--update=corrected" : "--delete",
			      "--node",
			      m->self_name,
			      NULL};
	return m->pending_touch != MASTER_TOUCH_NONE &&
	       master_job_start(m, argv, MASTER_PUBLISH_TIMEOUT_MS, on_touched, NULL) == 0;
}

static void on_corrected(struct master *m, void *, int result)
{
	m->pending_polls = result == 0 ? 0 : 1; /* the next poll shows if it is gone */
	if (result == 0) {
		vt_log(VT_WARN, NULL,
		       "Pacemaker kept this host in the state 'pending' after the network was "
		       "repaired, and would start nothing here. Its record is corrected; what is "
		       "due starts by itself");
		m->pending_touch = MASTER_TOUCH_MAKE;
		if (touch(m))
			return;
	} else if (++m->pending_failures % MASTER_PENDING_FAILURES == 0) {
		/* not at once: Pacemaker may have corrected it in the meantime */
		vt_log(VT_ERR, NULL,
		       "Pacemaker keeps this host in the state 'pending' and starts nothing here. "
		       "Correcting that failed (%s, result %d). Run `systemctl restart pacemaker` "
		       "on this host",
		       CIBADMIN, result);
	}
	schedule_next_poll(m);
}

static void on_polled(struct master *m, void *, int result)
{
	if (result != 0 && m->pending_polls > 0) {
		vt_log(VT_NOTICE, NULL,
		       "Pacemaker had this host in the state 'pending' for a while; it is asked to "
		       "start what is due here");
		m->pending_touch = MASTER_TOUCH_MAKE;
	}
	m->pending_polls = result == 0 ? m->pending_polls + 1 : 0;
	if (result != 0)
		m->pending_failures = 0;
	if (m->pending_polls < MASTER_PENDING_POLLS || run(m, true, on_corrected) < 0)
		schedule_next_poll(m);
}

static bool a_unit_is_down(const struct master *m)
{
	for (const struct master_unit *unit = m->units; unit; unit = unit->next)
		if (unit->state == MASTER_DOWN)
			return true;
	return false;
}

/*
 * Mirrors that have survived a fencing by lease give no sign of the problem, so it is polled for
 * even while all units run.
 */
static bool poll_is_due(struct master *m)
{
	return m->units && (a_unit_is_down(m) || m->pending_polls > 0 ||
			    ++m->pending_intervals % MASTER_PENDING_SELDOM == 0);
}

static void on_due(void *data)
{
	struct master *m = data;
	m->pending_timer = 0;
	if (touch(m))
		return;
	/* alone in the cluster, this host is its only controller */
	if (!m->ready || !m->quorate || m->member_nodes < 2 || !poll_is_due(m)) {
		m->pending_polls = 0;
		schedule_next_poll(m);
	} else if (run(m, false, on_polled) < 0) {
		schedule_next_poll(m);
	}
}

static void schedule_next_poll(struct master *m)
{
	master_timer(m, &m->pending_timer, MASTER_PENDING_INTERVAL_MS, m, on_due);
}

void master_pending_start(struct master *m)
{
	schedule_next_poll(m);
}
