// SPDX-License-Identifier: GPL-2.0-or-later
/* The order in which VMs are moved and waited for. The agent and Pacemaker are played. */
#include <sys/mman.h>

#include "commands/job/gate.h"
#include "commands/job/may_stop.h"
#include "commands/job/mover.h"
#include "commands/job/phase.h"
#include "cluster/pacemaker/change.h"
#include "tests/unit/unit.h"

#define STEPS_MAX 512

static char *steps; /* shared with the process that sets the constraints */

static enum exit_code note(const char *step, const char *name)
{
	size_t len = strlen(steps);
	snprintf(steps + len, STEPS_MAX - len, "%s%s %s", len ? ", " : "", step, name);
	return EX_DONE;
}

const struct status_unit *job_overview(struct status_overview *glance, const char *unit)
{
	(void)glance, (void)unit;
	return NULL;
}

bool job_await(struct job *, struct job_waiting *w)
{
	note("wait", w->unit);
	return true;
}

/* The VM x turns out not to move live. */
enum exit_code job_live_move(struct job *job, const char *rsc, const char *host)
{
	(void)rsc, (void)host;
	if (job->subject[0] == 'x')
		return EX_NOT_LIVE;
	return note("live", job->subject);
}

enum exit_code job_live_step(struct job *job, const char *step, const char *unit, const char *host)
{
	(void)job, (void)host;
	return note(step, unit);
}

enum exit_code job_may_stop(struct job *, const struct job_stop *stop)
{
	return note("check", stop->unit);
}

bool job_live_is_interrupted(void)
{
	return false;
}

void gate_enter_move(struct job *job, const char *unit, [[maybe_unused]] const char *host)
{
	job->unit = unit;
}

enum exit_code job_phase(struct job *job, enum vt_job_phase phase)
{
	return note(vt_phases[phase].name, job->unit);
}

void job_end_record(struct job *job, [[maybe_unused]] enum exit_code code)
{
	note("end", job->unit);
}

int pacemaker_run(const struct pacemaker_call *call, struct vt_fail *)
{
	note(call->argv[5], call->argv[2]);
	return 0;
}

/* Each letter is a VM. */
static const char *steps_for(const char *vms)
{
	static struct job job;
	static struct mover m;
	m = (struct mover){.job = &job, .from = "h1", .to = "h2"};
	for (; vms[m.count]; m.count++)
		m.vm[m.count].unit[0] = m.vm[m.count].clone[0] = vms[m.count];
	steps = mmap(NULL, STEPS_MAX, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	assert_true(steps != MAP_FAILED);
	assert_int_equal(mover_run(&m), EX_DONE);
	return steps;
}

static void test_four_are_ahead_at_most(void **)
{
	assert_string_equal(steps_for("abcde"), "live a, live b, live c, live d, wait a, live e, "
						"wait b, wait c, wait d, wait e");
}

static void test_none_is_ahead_during_a_shutdown(void **)
{
	assert_string_equal(steps_for("axb"), "live a, check x, wait a, pulling x, --move x, wait "
					      "x, --clear x, end x, live b, wait b");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(test_four_are_ahead_at_most),
	    cmocka_unit_test(test_none_is_ahead_during_a_shutdown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
