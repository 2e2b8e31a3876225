// SPDX-License-Identifier: GPL-2.0-or-later
/* What fence_vmtwin is told: every rule, and that one second before its time nothing is said. */
#include "tests/unit/unit.h"

#include "base/conf/timing.h"
#include "protocol/core/verdict.h"

#define S(n) ((uint64_t)(n)*1000000000u)

/* host2 is cut off since 100 s; this side has the vote since 90 s. */
static struct core_fence_facts cut_off(void)
{
	return (struct core_fence_facts){
	    .third_vote = true,
	    .lease_known = true,
	    .wait_ms = 40000,
	    .quorate_ns = S(90),
	    .is_node = true,
	    .silent_ns = S(100),
	    .begun_ns = S(101),
	    .away = true,
	};
}

/* A healthy member that has been one for long. */
static struct core_fence_facts healthy(void)
{
	struct core_fence_facts f = cut_off();
	f.silent_ns = 0;
	f.away = false;
	f.member = f.daemon = true;
	f.member_ns = S(10);
	return f;
}

static void expect(const struct core_fence_facts *f, uint64_t now, enum core_fence_state state,
		   enum core_fence_why why)
{
	struct core_fence_verdict v = core_fence_verdict(f, now);
	if (v.state != state || v.why != why)
		fail_msg("state %d why %d, not %d %d", v.state, v.why, state, why);
}

static void silence_and_own_vote(void **)
{
	struct core_fence_facts f = cut_off();
	expect(&f, S(139), CORE_FENCE_WAITING, CORE_WHY_SILENCE);
	assert_true(core_fence_verdict(&f, S(139)).left_ns == S(1));
	expect(&f, S(140), CORE_FENCE_DONE, CORE_WHY_SILENT);
	f.quorate_ns = S(120); /* the vote came later: the other side may have had it until then */
	expect(&f, S(159), CORE_FENCE_WAITING, CORE_WHY_SILENCE);
	expect(&f, S(160), CORE_FENCE_DONE, CORE_WHY_SILENT);
	f.quorate_ns = 0;
	expect(&f, S(1000), CORE_FENCE_WAITING, CORE_WHY_NO_QUORUM);
}

static void witness_without_a_break(void **)
{
	struct core_fence_facts f = cut_off();
	f.third_vote = false;
	expect(&f, S(1000), CORE_FENCE_REFUSED, CORE_WHY_NO_WITNESS); /* TRAPS 16 */
	f.witness = true;
	expect(&f, S(1000), CORE_FENCE_WAITING, CORE_WHY_NOT_REACHED);
	f.witness_ns = S(130);
	expect(&f, S(169), CORE_FENCE_WAITING, CORE_WHY_SILENCE);
	expect(&f, S(170), CORE_FENCE_DONE, CORE_WHY_SILENT);
	f.third_vote = true; /* both are configured: both are needed */
	f.witness_ns = 0;
	expect(&f, S(1000), CORE_FENCE_WAITING, CORE_WHY_NOT_REACHED);
}

static void setup(void **)
{
	struct core_fence_facts f = cut_off();
	f.third_vote = false;
	f.allow_unfenced = true;
	expect(&f, S(139), CORE_FENCE_WAITING, CORE_WHY_SILENCE);
	expect(&f, S(140), CORE_FENCE_DONE, CORE_WHY_SILENT);
	f.lease_known = false;
	expect(&f, S(1000), CORE_FENCE_REFUSED, CORE_WHY_LEASE_UNKNOWN);
	assert_int_equal(core_fence_setup(&f), CORE_WHY_LEASE_UNKNOWN);
	f = cut_off();
	assert_int_equal(core_fence_setup(&f), CORE_WHYS);
	f.is_self = true;
	expect(&f, S(1000), CORE_FENCE_REFUSED, CORE_WHY_SELF);
	f.is_node = false;
	expect(&f, S(1000), CORE_FENCE_REFUSED, CORE_WHY_UNKNOWN_NODE);
}

static void member_is_ordered(void **)
{
	struct core_fence_facts f = healthy();
	expect(&f, S(200), CORE_FENCE_ORDER, CORE_WHY_ORDERED);
	f.order = CORE_ORDER_SENT;
	f.order_ns = S(200);
	expect(&f, S(201), CORE_FENCE_WAITING, CORE_WHY_ORDERED);
	f.silent_ns = S(205); /* it hangs: its leases run out as those of any other */
	expect(&f, S(244), CORE_FENCE_WAITING, CORE_WHY_HANGS);
	expect(&f, S(245), CORE_FENCE_DONE, CORE_WHY_SILENT);
	f.order = CORE_ORDER_NONE;
	expect(&f, S(245), CORE_FENCE_ORDER, CORE_WHY_ORDERED);
	f.silent_ns = 0;
	f.order = CORE_ORDER_OBEYED;
	expect(&f, S(201), CORE_FENCE_WAITING, CORE_WHY_LEAVING);
	f.daemon = false;
	f.silent_ns = S(201);
	expect(&f, S(201), CORE_FENCE_WAITING, CORE_WHY_HANGS); /* its node is still there */
	f.member = false;
	f.ended_ns = S(201);
	expect(&f, S(201), CORE_FENCE_DONE, CORE_WHY_OBEYED);
	f.member = f.daemon = true; /* back already */
	expect(&f, S(203), CORE_FENCE_DONE, CORE_WHY_OBEYED);
	f.begun_ns = S(202); /* what it obeyed was another request */
	expect(&f, S(203), CORE_FENCE_WAITING, CORE_WHY_LEAVING);
	f.begun_ns = S(199);
	f.member = f.daemon = false;
	f.order = CORE_ORDER_SENT; /* gone without a word: it may only have been cut off */
	expect(&f, S(202), CORE_FENCE_WAITING, CORE_WHY_SILENCE);
	expect(&f, S(241), CORE_FENCE_DONE, CORE_WHY_SILENT);
	f = healthy();
	f.order = CORE_ORDER_FAILED;
	expect(&f, S(201), CORE_FENCE_REFUSED, CORE_WHY_ORDER_FAILED);
	f.order = CORE_ORDER_OBEYED;
	f.order_ns = S(200);
	expect(&f, S(231), CORE_FENCE_REFUSED, CORE_WHY_ORDER_FAILED);
	f.order = CORE_ORDER_NONE;
	f.quorate_ns = 0; /* without quorum nobody is shot */
	expect(&f, S(201), CORE_FENCE_WAITING, CORE_WHY_NO_QUORUM);
}

static void who_came_back_lives(void **)
{
	struct core_fence_facts f = healthy();
	f.away = true;
	expect(&f, S(200), CORE_FENCE_REFUSED, CORE_WHY_CAME_BACK);
	f.away = false;
	f.member_ns = S(181);
	f.begun_ns = S(198);
	expect(&f, S(199), CORE_FENCE_WAITING, CORE_WHY_JUST_BACK);
	expect(&f, S(200), CORE_FENCE_REFUSED, CORE_WHY_JUST_BACK);
	expect(&f, S(201), CORE_FENCE_ORDER, CORE_WHY_ORDERED);
}

/* They were apart from 100 to 160. What is delivered right after that was sent before. */
static void order_from_before_the_break(void **)
{
	struct core_seen seen = {};
	core_seen_member(&seen, true, S(10));
	assert_false(core_order_is_late(&seen, S(11))); /* this host's vmtwind has just begun */
	core_seen_member(&seen, false, S(100));
	assert_true(core_order_is_late(&seen, S(101)));
	core_seen_member(&seen, true, S(160));
	assert_true(core_order_is_late(&seen, S(161)));
	assert_false(core_order_is_late(&seen, S(180)));
}

static void member_without_daemon(void **)
{
	struct core_fence_facts f = healthy();
	f.daemon = false;
	f.silent_ns = S(150);
	expect(&f, S(189), CORE_FENCE_WAITING, CORE_WHY_HANGS);
	expect(&f, S(190), CORE_FENCE_DONE, CORE_WHY_SILENT);
	f.witness = true; /* not asked for while it is a member */
	expect(&f, S(190), CORE_FENCE_DONE, CORE_WHY_SILENT);
	f.silent_ns = 0;
	expect(&f, S(1000), CORE_FENCE_WAITING, CORE_WHY_SILENCE);
}

/* Its vmtwind ends at 20; its node is cut off at 50 and may start another one there. */
static void silence_begins_anew(void **)
{
	struct core_seen s = {};
	uint64_t since = 0;
	core_seen_member(&s, true, S(10));
	core_seen_daemon(&s, true, S(11));
	assert_true(s.member_ns == S(10) && s.silent_ns == 0);
	core_seen_daemon(&s, false, S(20));
	core_seen_member(&s, true, S(30));
	assert_true(s.member_ns == S(10) && s.silent_ns == S(20));
	core_seen_member(&s, false, S(50));
	core_seen_member(&s, false, S(60));
	assert_true(s.member_ns == 0 && s.silent_ns == S(50) && s.left_ns == S(50));
	core_seen_member(&s, true, S(70));
	assert_true(s.silent_ns == S(50)); /* that its node is back says nothing of its vmtwind */
	core_seen_daemon(&s, true, S(71));
	assert_true(s.silent_ns == 0 && s.left_ns == S(50));
	core_seen_left(&s, S(80));
	core_seen_daemon(&s, true, S(81)); /* the group tells its return before quorum does */
	assert_true(s.member_ns == S(81) && s.left_ns == S(80) && s.silent_ns == 0);
	core_seen_since(&since, true, S(1));
	core_seen_since(&since, true, S(2));
	assert_true(since == S(1));
	core_seen_since(&since, false, S(3));
	core_seen_since(&since, true, S(4));
	assert_true(since == S(4));
}

/* Told since 10 s, proved every second since 12 s, votes known. */
static struct core_vote with_vote(void)
{
	struct core_vote v = {};
	core_vote_read(&v, true, S(9));
	core_vote_on_quorum(&v, true, S(10));
	for (uint64_t t = 12; t <= 60; t++)
		core_vote_proof(&v, S(t));
	core_vote_read(&v, false, S(60));
	return v;
}

static void the_vote_without_a_break(void **)
{
	struct core_vote v = with_vote();
	assert_true(core_vote_since(&v, S(60)) == S(12)); /* the later of both */
	v.proof_since_ns = S(5);
	assert_true(core_vote_since(&v, S(60)) == S(10));
	v = with_vote();
	assert_true(core_vote_since(&v, S(62)) == S(12));
	/* told, and not proved any more: this host hangs, or its cluster */
	assert_true(core_vote_since(&v, S(63)) == 0);
	core_vote_proof(&v, S(63));
	core_vote_read(&v, false, S(63));
	assert_true(core_vote_since(&v, S(64)) == S(63)); /* proved again: from then on */
	core_vote_on_quorum(&v, false, S(64));
	assert_true(core_vote_since(&v, S(64)) == 0);
	core_vote_on_quorum(&v, true, S(65));
	assert_true(core_vote_since(&v, S(65)) == S(65));
}

static void votes_that_change(void **)
{
	struct core_vote v = with_vote();
	/* a device was removed: until now the other side may have had its vote */
	core_vote_read(&v, true, S(60));
	assert_true(core_vote_since(&v, S(61)) == S(60));
	v = with_vote();
	for (uint64_t t = 61; t < 75; t++)
		core_vote_proof(&v, S(t));
	assert_true(core_vote_since(&v, S(74)) == S(12));
	core_vote_proof(&v, S(75));
	assert_true(core_vote_since(&v, S(75)) == 0); /* corosync has not told them for 15 s */
	v = with_vote();
	v.votes_ns = 0;
	assert_true(core_vote_since(&v, S(60)) == 0); /* never told */
}

static void who_hangs_is_silent(void **)
{
	struct core_seen s = {.member_ns = S(1)};
	assert_true(core_silent_since(&s, S(50), S(54)) == 0);
	assert_true(core_silent_since(&s, S(50), S(55)) == S(50));
	assert_true(core_silent_since(&s, 0, S(55)) == 0); /* it has not spoken yet */
	s.silent_ns = S(40);
	assert_true(core_silent_since(&s, S(50), S(51)) == S(40));
}

static void who_was_ordered_off_stays_so(void **)
{
	struct core_seen s = {.member_ns = S(1)};
	core_seen_left(&s, S(50));
	assert_true(core_seen_stays_ended(&s, CORE_ORDER_OBEYED, S(50)));
	assert_false(core_seen_stays_ended(&s, CORE_ORDER_SENT, S(50)));
	assert_false(core_seen_stays_ended(&s, CORE_ORDER_OBEYED, 0));
	core_seen_daemon(&s, true, S(60)); /* back */
	assert_false(core_seen_stays_ended(&s, CORE_ORDER_OBEYED, S(50)));
	core_seen_left(&s, S(70)); /* and cut off: it may run */
	assert_false(core_seen_stays_ended(&s, CORE_ORDER_OBEYED, S(50)));
}

static void the_sums(void **)
{
	struct vt_cluster_timing t = {.token_ms = 3000,
				      .consensus_ms = 3600,
				      .device_timeout_ms = 10000,
				      .device_sync_ms = 30000};
	assert_int_equal(vt_timing_notice_ms(&t), 6600);
	assert_int_equal(vt_timing_margin_ms(&t, 30000), 6600 + 60 + 1000);
	assert_int_equal(vt_timing_fence_ms(&t, 30000), 37660);
	t.device = true;
	assert_int_equal(vt_timing_fence_ms(&t, 30000), 67660);
	t.device_timeout_ms = 40000;
	assert_int_equal(vt_timing_fence_ms(&t, 30000), 77660);
	assert_int_equal(vt_timing_own_ms(30000), 27000);
}

static void a_lease_is_the_longest_unless_it_is_known(void **)
{
	assert_int_equal(core_fence_lease_ms(8000, false), 8000);
	assert_int_equal(core_fence_lease_ms(0, true), 30000);
	assert_int_equal(core_fence_lease_ms(0, false), 600000);
}

static void a_shorter_lease_counts_when_the_longer_one_is_over(void **)
{
	const uint64_t second = 1000000000u;
	struct core_reported_lease l = {};
	core_lease_on_report(&l, 30000, 100 * second);
	core_lease_on_report(&l, 30000, 200 * second);
	core_lease_on_report(&l, 8000, 260 * second);
	assert_int_equal(l.ms, 30000);
	core_lease_on_report(&l, 8000, 261 * second);
	assert_int_equal(l.ms, 8000);
	core_lease_on_report(&l, UINT32_MAX, 262 * second);
	assert_int_equal(l.ms, 600000);
}

static void a_hiccup_switches_nobody_off(void **)
{
	struct core_fence_facts f = cut_off();
	assert_int_equal(core_power_verdict(&f, S(109)).state, CORE_FENCE_WAITING);
	assert_int_equal(core_power_verdict(&f, S(110)).why, CORE_WHY_STAYS_AWAY);
	f.witness = true;
	assert_int_equal(core_power_verdict(&f, S(500)).why, CORE_WHY_NOT_REACHED);
	f.quorate_ns = 0;
	assert_int_equal(core_power_verdict(&f, S(500)).why, CORE_WHY_NO_QUORUM);
	f.member_ns = S(108); /* by the group, before quorum tells it */
	assert_int_equal(core_power_verdict(&f, S(500)).why, CORE_WHY_CAME_BACK);
	f = healthy();
	assert_int_equal(core_power_verdict(&f, S(19)).state, CORE_FENCE_REFUSED);
	assert_int_equal(core_power_verdict(&f, S(20)).why, CORE_WHY_NO_GRACE_NEEDED);
	f = cut_off();
	f.lease_known = false;
	assert_int_equal(core_power_verdict(&f, S(101)).why, CORE_WHY_NO_GRACE_NEEDED);
	f = cut_off();
	f.third_vote = false;
	f.witness = true;
	assert_int_equal(core_power_verdict(&f, S(101)).why, CORE_WHY_NO_GRACE_NEEDED);
}

static void patience_after_an_outage_only(void **)
{
	struct core_fence_facts f = cut_off();
	struct core_outage outage = {};
	struct core_seen seen = {.left_ns = S(100)};
	core_outage_proof(&outage, S(101), 7200);
	core_outage_proof(&outage, S(108), 7200);
	assert_int_equal(core_outage_of(&outage, &seen), 0);
	core_outage_proof(&outage, S(120), 7200);
	f.outage_ns = core_outage_of(&outage, &seen);
	expect(&f, S(179), CORE_FENCE_WAITING, CORE_WHY_GRACE_PERIOD);
	expect(&f, S(180), CORE_FENCE_DONE, CORE_WHY_SILENT);
	assert_int_equal(core_power_verdict(&f, S(179)).state, CORE_FENCE_WAITING);
	assert_int_equal(core_power_verdict(&f, S(180)).state, CORE_FENCE_DONE);
	core_seen_member(&seen, true, S(125));
	core_seen_left(&seen, S(130)); /* it was back, and has died */
	assert_int_equal(core_outage_of(&outage, &seen), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_hiccup_switches_nobody_off),
	    cmocka_unit_test(patience_after_an_outage_only),
	    cmocka_unit_test(a_lease_is_the_longest_unless_it_is_known),
	    cmocka_unit_test(a_shorter_lease_counts_when_the_longer_one_is_over),
	    cmocka_unit_test(silence_and_own_vote),
	    cmocka_unit_test(witness_without_a_break),
	    cmocka_unit_test(setup),
	    cmocka_unit_test(member_is_ordered),
	    cmocka_unit_test(who_came_back_lives),
	    cmocka_unit_test(member_without_daemon),
	    cmocka_unit_test(silence_begins_anew),
	    cmocka_unit_test(the_sums),
	    cmocka_unit_test(the_vote_without_a_break),
	    cmocka_unit_test(votes_that_change),
	    cmocka_unit_test(who_hangs_is_silent),
	    cmocka_unit_test(who_was_ordered_off_stays_so),
	    cmocka_unit_test(order_from_before_the_break),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
