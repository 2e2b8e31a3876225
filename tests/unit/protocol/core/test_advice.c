// SPDX-License-Identifier: GPL-2.0-or-later
/* What explain tells agrees with what the core does, in every state that lives of hosts lead to. */
#include "tests/unit/unit.h"

#include <string.h>

#include "protocol/core/advice.h"
#include "tests/sim/world.h"

static struct world w;

static void look_at(unsigned h)
{
	const struct core_state *s = &w.host[h].core;
	struct core_summary v = core_summarize(s, w.now);
	struct core_advice a = core_advise(s, w.now);
	/* the promotion score and the answer must never contradict each other */
	if (v.score >= 0)
		assert_int_not_equal(a.answer, CORE_NO);
	else
		assert_int_equal(a.answer, CORE_NO);
	if (a.answer == CORE_YES)
		assert_int_equal(a.loss, CORE_LOSS_NONE);
	assert_true(a.name[0] && a.because[0] && a.changes[0] && a.loses[0]);
}

static void settle(unsigned ms)
{
	for (unsigned t = 0; t < ms; t += 100) {
		world_pass(&w, 100);
		world_settle(&w);
		look_at(0);
		look_at(1);
		world_resync_done(&w, 0);
		world_resync_done(&w, 1);
		world_settle(&w);
		look_at(0);
		look_at(1);
	}
}

static void promote(unsigned h, unsigned wait_ms)
{
	world_event_type(&w, h, CORE_EVENT_PROMOTE);
	settle(wait_ms);
}

static int prim_second(void **)
{
	world_init(&w, 42, NULL);
	settle(2000);
	promote(0, 500);
	return 0;
}

static enum core_rule rule(unsigned h)
{
	return core_advise(&w.host[h].core, w.now).rule;
}

static void in_step(void **)
{
	assert_int_equal(rule(0), CORE_RULE_USED);
	assert_int_equal(rule(1), CORE_RULE_PAIR);
}

static void the_gate(void **)
{
	world_power_off(&w, 0);
	settle(500);
	assert_int_equal(rule(1), CORE_RULE_GATE);
	assert_int_equal(core_advise(&w.host[1].core, w.now).answer, CORE_LATER);
	world_fence(&w, 1);
	settle(100);
	assert_int_equal(rule(1), CORE_RULE_GATE_3);
	promote(1, 300);
	assert_int_equal(rule(1), CORE_RULE_USED);
}

static void held_writes(void **)
{
	world_power_off(&w, 1);
	settle(500);
	assert_int_equal(rule(0), CORE_RULE_HELD);
	world_fence(&w, 0);
	settle(300);
	assert_int_equal(rule(0), CORE_RULE_USED);
}

static void both_off_one_back(void **)
{
	world_power_off(&w, 1);
	world_power_off(&w, 0);
	world_power_on(&w, 1);
	settle(1000);
	assert_int_equal(rule(1), CORE_RULE_UNCERTAIN);
	assert_int_equal(core_advise(&w.host[1].core, w.now).loss, CORE_LOSS_UNCERTAIN);
}

static void standings(void **)
{
	struct core_state *s = &w.host[1].core;
	s->role = CORE_SECONDARY;
	s->phase = CORE_APART;
	s->verdict = s->fork = CORE_REASON_NONE;
	s->d.fork = false;
	s->d.standing = CORE_OUTDATED;
	assert_int_equal(rule(1), CORE_RULE_OUTDATED);
	s->verdict = CORE_REASON_DIVERGED;
	assert_int_equal(rule(1), CORE_RULE_FORK);
	assert_int_equal(core_advise(s, w.now).loss, CORE_LOSS_OUTDATED);
	s->d.standing = CORE_SOLO;
	s->fork = CORE_REASON_DIVERGED;
	s->d.fork = true;
	assert_int_equal(rule(1), CORE_RULE_FORK);
	assert_int_equal(core_advise(s, w.now).loss, CORE_LOSS_FORK);
	look_at(1);
	s->d.log.era[s->d.log.count - 1].flags |= CORE_ERA_FORCED;
	assert_int_equal(rule(1), CORE_RULE_FORCED);
	look_at(1);
	s->fork = CORE_REASON_NONE;
	s->d.fork = false;
	assert_int_equal(rule(1), CORE_RULE_SOLO);
	look_at(1);
	s->verdict = CORE_REASON_NONE;
	s->d.standing = CORE_SYNCING;
	assert_int_equal(rule(1), CORE_RULE_SYNCING);
	assert_int_equal(core_advise(s, w.now).loss, CORE_LOSS_SYNCING);
	s->d.log.count = 0;
	assert_int_equal(rule(1), CORE_RULE_EMPTY);
	s->disk_failed = true;
	assert_int_equal(rule(1), CORE_RULE_DISK);
	look_at(1);
}

static void first_contact_and_cuts(void **)
{
	world_init(&w, 7, NULL);
	look_at(0);
	look_at(1);
	settle(100);
	promote(0, 2000);
	world_power_off(&w, 1);
	settle(20000);
	world_fence(&w, 0);
	settle(2000);
	world_power_on(&w, 1);
	settle(5000);
	assert_int_equal(rule(0), CORE_RULE_USED);
}

/* With failover = manual the fencing that has succeeded is not what the unit waits for. */
static void waits_for_its_operator(void **)
{
	struct core_state *s = &w.host[1].core;
	s->config.manual_failover = true;
	world_power_off(&w, 0);
	world_pass(&w, 500);
	world_settle(&w);
	assert_int_equal(core_summarize(s, w.now).reason, CORE_REASON_NO_EVIDENCE);
	world_fence(&w, 1);
	world_pass(&w, 100);
	world_settle(&w);
	struct core_summary v = core_summarize(s, w.now);
	struct core_advice a = core_advise(s, w.now);
	assert_true(v.score < 0);
	assert_int_equal(v.reason, CORE_REASON_MANUAL);
	assert_int_equal(a.rule, CORE_RULE_GATE_3);
	assert_string_equal(a.changes, core_reason_text(CORE_REASON_MANUAL));
	s->config.manual_failover = false;
	assert_int_equal(core_summarize(s, w.now).reason, CORE_REASON_NO_EVIDENCE);
	s->config.manual_failover = true;
	/* What it says to run makes Pacemaker promote it. */
	world_event_type(&w, 1, CORE_EVENT_FORCE);
	world_pass(&w, 100);
	world_settle(&w);
	assert_true(core_summarize(s, w.now).score > 0);
}

static void names_are_put_in(void **)
{
	char out[64], tiny[5];
	core_expand(out, sizeof out, "%P left %T; 5% %X%", "host2", "at noon");
	assert_string_equal(out, "host2 left at noon; 5% %X%");
	core_expand(tiny, sizeof tiny, "a%Pb", "host2", "");
	assert_string_equal(tiny, "ahos");
	core_expand(tiny, 1, "%P", "host2", "");
	assert_string_equal(tiny, "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup(in_step, prim_second),
	    cmocka_unit_test_setup(the_gate, prim_second),
	    cmocka_unit_test_setup(held_writes, prim_second),
	    cmocka_unit_test_setup(both_off_one_back, prim_second),
	    cmocka_unit_test_setup(standings, prim_second),
	    cmocka_unit_test(first_contact_and_cuts),
	    cmocka_unit_test_setup(waits_for_its_operator, prim_second),
	    cmocka_unit_test(names_are_put_in),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
