// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of a write's life: all that it allows, under any sequence of policies. */
#include "tests/unit/unit.h"

#include <signal.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "mirror/path/write_life.h"

#define LIVES_MAX 1024

static struct write_life lives[LIVES_MAX]; /* that can be reached; the first is a new write's */
static unsigned life_count = 1;

struct step {
	struct write_life from, to;
	enum write_transition transition;
	enum path_policy policy;
};

static void each_step(void (*check)(const struct step *step))
{
	for (unsigned i = 0; i < life_count; i++)
		for (unsigned t = 0; t < WRITE_TRANSITION_COUNT; t++)
			for (unsigned policy = PATH_READONLY; policy <= PATH_FAILED; policy++) {
				struct step step = {lives[i], lives[i], t, policy};
				if (step.from.local == LOCAL_ENDED ||
				    !write_allows(&step.from, t, policy))
					continue;
				write_take(&step.to, t, policy);
				check(&step);
			}
}

static unsigned index_of(const struct write_life *life)
{
	unsigned i = 0;
	while (i < life_count && memcmp(lives[i].part, life->part, sizeof life->part) != 0)
		i++;
	return i;
}

static bool taken[WRITE_TRANSITION_COUNT];

static void reach(const struct step *step)
{
	taken[step->transition] = true;
	if (index_of(&step->to) < life_count)
		return;
	assert_true(life_count < LIVES_MAX);
	lives[life_count++] = step->to;
}

static int explore(void **)
{
	each_step(reach);
	return 0;
}

static void each_row_can_be_taken(void **)
{
	for (unsigned t = 0; t < WRITE_TRANSITION_COUNT; t++)
		if (!taken[t])
			fail_msg("%s is never allowed", write_rows[t].name);
}

static void check_answer(const struct step *step)
{
	const struct write_life *life = &step->from;
	if (step->to.guest == life->guest || step->to.guest == GUEST_WAITING)
		return;
	assert_int_equal(life->guest, GUEST_WAITING); /* once */
	if (step->to.guest == GUEST_GIVEN_UP)
		return;
	assert_int_equal(life->local, LOCAL_DONE);
	if (step->policy == PATH_SOLO)
		return;
	assert_int_equal(step->policy, PATH_PAIR);
	assert_int_not_equal(life->peer, PEER_LOST);
	if (life->peer != PEER_SENT && life->peer != PEER_FAILED)
		return;
	assert_true(life->owed == OWED_YES || life->ahead == AHEAD_ALLOWED);
	assert_int_equal(step->to.guest, GUEST_ANSWERED_EARLY);
}

/* S1: in a pair, only modes semi and async answer what was sent before the peer has written it. */
static void no_answer_on_a_guess(void **)
{
	each_step(check_answer);
}

static void check_local(const struct step *step)
{
	if (step->to.local == step->from.local)
		return;
	assert_true(step->to.local > step->from.local);
	if (step->to.local == LOCAL_RUNNING)
		assert_true(step->policy == PATH_PAIR || step->policy == PATH_SOLO);
	if (step->to.local != LOCAL_ENDED)
		return;
	assert_int_not_equal(step->from.local, LOCAL_RUNNING); /* the kernel has its buffer */
	assert_true(step->from.guest != GUEST_WAITING && step->from.guest != GUEST_NONE);
}

static void starts_when_allowed_and_ends_answered(void **)
{
	each_step(check_local);
}

static void illegal_transition_ends_the_process(void **)
{
	struct write_life life = {.guest = GUEST_WAITING, .local = LOCAL_DONE, .peer = PEER_SENT};
	int status;
	pid_t child = fork();
	assert_true(child >= 0);
	if (child == 0) {
		setrlimit(RLIMIT_CORE, &(struct rlimit){});
		write_take(&life, WRITE_ANSWERED_BY_BOTH, PATH_PAIR);
		_exit(0);
	}
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_true(WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_row_can_be_taken),
	    cmocka_unit_test(no_answer_on_a_guess),
	    cmocka_unit_test(starts_when_allowed_and_ends_answered),
	    cmocka_unit_test(illegal_transition_ends_the_process),
	};
	return cmocka_run_group_tests(tests, explore, NULL);
}
