// SPDX-License-Identifier: GPL-2.0-or-later
/* A live move from host1 to host2: its deadlines, and what the cluster manager sees of it. */
#include "tests/unit/protocol/core/story.h"

static const struct core_move *move_of(unsigned h)
{
	return &w.host[h].core.move;
}

static void begin(void)
{
	world_event_type(&w, 0, CORE_EVENT_MOVE);
	settle(200);
	assert_int_equal(w.host[1].vm, SIM_VM_RECEIVES);
}

static void closes(unsigned h, enum sim_vm then)
{
	sim_vm_becomes(&w.host[h], then);
	world_event(&w, h,
		    &(struct core_event){.type = CORE_EVENT_CLOSED,
					 .u.changes = w.host[h].changes});
}

static void opens(unsigned h)
{
	w.host[h].vm = SIM_VM_OPENING;
	world_event_type(&w, h, CORE_EVENT_OPEN);
	settle(500);
}

static void hand_over(void)
{
	begin();
	closes(0, SIM_VM_PAUSED);
	opens(1);
	assert_int_equal(w.host[1].vm, SIM_VM_RUNS);
}

static void end(void)
{
	world_event_type(&w, 0, CORE_EVENT_MOVE_END);
	settle(200);
}

static void the_scores_change_when_it_is_over(void **)
{
	int before[] = {look(0).score, look(1).score};
	hand_over();
	assert_int_equal(look(0).score, before[0]);
	assert_int_equal(look(1).score, before[1]);
	end();
	assert_true(core_has_left(&w.host[0].core));
	assert_true(look(1).score > 5 * before[0]);
	world_event_type(&w, 0, CORE_EVENT_DEMOTE);
	assert_int_equal(promote(1, 200), 0);
	assert_false(core_has_left(&w.host[0].core));
	assert_int_equal(look(0).score, before[1]);
	assert_int_equal(look(1).score, before[0]);
}

static bool takes_one_step(void)
{
	for (unsigned h = 0; h < 2; h++)
		if (world_disk_done(&w, h) || world_deliver_group(&w, h) ||
		    world_deliver_link(&w, h))
			return true;
	return false;
}

/* Each change of a score makes the cluster manager plan anew. */
static void the_destinations_score_does_not_flicker(void **)
{
	int before = look(1).score;
	begin();
	closes(0, SIM_VM_PAUSED);
	w.host[1].vm = SIM_VM_OPENING;
	world_event_type(&w, 1, CORE_EVENT_OPEN);
	for (int i = 0; i < 500 && w.host[1].vm != SIM_VM_RUNS && takes_one_step(); i++)
		assert_int_equal(look(1).score, before);
	assert_int_equal(w.host[1].vm, SIM_VM_RUNS);
}

static void the_way_back_is_open_until_the_guest_writes(void **)
{
	hand_over();
	closes(1, SIM_VM_GONE);
	opens(0);
	assert_int_equal(w.host[0].vm, SIM_VM_RUNS);
	end();
	assert_false(core_has_left(&w.host[0].core));

	hand_over();
	world_guest_write(&w, 1);
	settle(100);
	closes(1, SIM_VM_GONE);
	opens(0);
	assert_int_equal(w.host[0].vm, SIM_VM_GONE);
	assert_int_equal(look(1).show, VT_MIRROR_PRIM);
}

static void an_open_fails_at_its_deadline_and_is_forgotten(void **)
{
	begin();
	opens(1); /* another program keeps a file open on host1 */
	settle(CORE_HAND_OVER_MS - 1000);
	assert_int_equal(w.host[1].vm, SIM_VM_OPENING);
	settle(1000);
	assert_int_equal(w.host[1].vm, SIM_VM_GONE);
	closes(0, SIM_VM_PAUSED);
	settle(500);
	assert_int_equal(look(0).show, VT_MIRROR_PRIM);
}

static void it_ends_when_its_agent_is_silent(void **)
{
	begin();
	settle(CORE_MOVE_MS - 1000);
	world_event(&w, 0, &(struct core_event){.type = CORE_EVENT_MOVE, .u.move = move_of(0)->id});
	settle(CORE_MOVE_MS - 1000);
	assert_int_not_equal(move_of(1)->stage, CORE_MOVE_NONE);
	settle(2000);
	assert_int_equal(move_of(0)->stage, CORE_MOVE_NONE);
	assert_int_equal(move_of(1)->stage, CORE_MOVE_NONE);
}

static void a_promotion_takes_back_only_a_role_that_a_move_has_left_unused(void **)
{
	closes(0, SIM_VM_GONE);
	assert_int_not_equal(promote(1, 500), 0);
	assert_int_equal(look(0).show, VT_MIRROR_PRIM);
	world_event_type(&w, 1, CORE_EVENT_DEMOTE);
	sim_vm_becomes(&w.host[0], SIM_VM_RUNS);

	hand_over();
	end();
	assert_int_not_equal(promote(0, 500), 0);
	assert_int_equal(look(1).show, VT_MIRROR_PRIM);
	closes(1, SIM_VM_GONE);
	promote(0, 500);
	assert_int_equal(promote(0, 500), 0);
}

static void hears(unsigned h, enum core_msg_type type, uint64_t id)
{
	struct core_event e = {.type = CORE_EVENT_LINK_MSG};
	e.u.msg.msg =
	    (struct core_msg){.type = type, .pairing = w.host[h].core.pairing, .request = id};
	world_event(&w, h, &e);
}

static void only_this_moves_answer_counts(void **)
{
	opens(1);
	assert_int_equal(w.host[1].vm, SIM_VM_GONE);
	begin();
	opens(1);
	hears(1, CORE_MSG_GIVE, move_of(1)->id + 1);
	assert_int_equal(w.host[1].core.role, CORE_SECONDARY);
	hears(1, CORE_MSG_GIVE, move_of(1)->id);
	assert_int_equal(w.host[1].core.role, CORE_PROMOTING);
}

static void nothing_is_given_while_the_peer_lacks_a_write(void **)
{
	begin();
	closes(0, SIM_VM_PAUSED);
	w.host[0].early_count = 1;
	hears(0, CORE_MSG_WANT, move_of(0)->id);
	assert_int_equal(w.host[0].core.role, CORE_PRIMARY);
	w.host[0].early_count = 0;
	world_event_type(&w, 0, CORE_EVENT_TICK);
	assert_int_not_equal(w.host[0].core.role, CORE_PRIMARY);
}

static void a_promotion_ends_it(void **)
{
	begin();
	promote(1, 500);
	assert_int_equal(move_of(0)->stage, CORE_MOVE_NONE);
}

static void if_both_wait_the_source_does_not_give_way(void **)
{
	hand_over();
	opens(0);
	hears(0, CORE_MSG_WANT, move_of(0)->id);
	assert_int_equal(w.host[0].vm, SIM_VM_OPENING);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    STORY(the_scores_change_when_it_is_over),
	    STORY(the_destinations_score_does_not_flicker),
	    STORY(the_way_back_is_open_until_the_guest_writes),
	    STORY(an_open_fails_at_its_deadline_and_is_forgotten),
	    STORY(it_ends_when_its_agent_is_silent),
	    STORY(only_this_moves_answer_counts),
	    STORY(nothing_is_given_while_the_peer_lacks_a_write),
	    STORY(a_promotion_ends_it),
	    STORY(if_both_wait_the_source_does_not_give_way),
	    STORY(a_promotion_takes_back_only_a_role_that_a_move_has_left_unused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
