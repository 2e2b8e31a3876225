// SPDX-License-Identifier: GPL-2.0-or-later
/* When a live move is given up, against a model of QEMU 7.2's and QEMU 10's figures. */
#include "tests/unit/unit.h"

#include <stdbool.h>
#include <sys/param.h>

#include "ra/vm/move/progress.h"

#define MIB (1ull << 20)
#define GIB (1ull << 30)
#define STEP_MS 200

struct scene {
	uint64_t memory, hot;	 /* the guest keeps changing `hot` bytes of it */
	uint64_t link, dirtying; /* bytes a second; the second while the guest is not slowed down */
	uint64_t busy_s;	 /* then the guest rests */
	bool timer;		 /* QEMU 10 also begins a round every five seconds */
};

struct qemu {
	struct vm_figures f;
	uint64_t changed, sent_then, round_ms;
	unsigned bad_rounds;
};

static void begin_round(struct qemu *q, const struct scene *s, uint64_t ms)
{
	if (q->changed > (q->f.sent - q->sent_then) / 2 && ++q->bad_rounds % 2 == 0)
		q->f.throttle = q->f.throttle ? MIN(q->f.throttle + 20, 99) : 30;
	q->f.left = MIN(q->f.left + q->changed, s->hot);
	q->f.round++;
	q->changed = 0;
	q->sent_then = q->f.sent;
	q->round_ms = ms;
}

/* VM_GOES_ON: it has arrived. */
static enum vm_course move(const struct scene *s, uint64_t *took_s)
{
	struct vm_progress p;
	struct qemu q = {.f = {.total = s->memory, .left = s->memory, .round = 1}};
	enum vm_course course = VM_GOES_ON;
	uint64_t ms = 1000;
	vm_progress_begin(&p, s->memory, ms);
	for (; course == VM_GOES_ON; ms += STEP_MS) {
		uint64_t n = MIN(q.f.left, s->link * STEP_MS / 1000);
		uint64_t dirtying = ms / 1000 < s->busy_s ? s->dirtying : 0;
		q.f.left -= n;
		q.f.sent += n;
		q.changed += dirtying * (uint64_t)(100 - q.f.throttle) / 100 * STEP_MS / 1000;
		if (q.f.left + MIN(q.changed, s->hot) <= s->link * 3 / 10)
			break;
		if (q.f.left == 0 || (s->timer && q.f.round > 1 && ms - q.round_ms >= 5000))
			begin_round(&q, s, ms);
		course = vm_progress_judge(&p, &q.f, ms);
		assert_true(ms < 24 * 3600 * 1000);
	}
	*took_s = ms / 1000;
	return course;
}

static void a_guest_that_comes_to_rest_arrives_however_slow_the_link(void **)
{
	uint64_t took_s;
	for (int timer = 0; timer < 2; timer++) {
		struct scene s = {64 * GIB, 60 * GIB, 110 * MIB, GIB, 300, timer};
		assert_int_equal(move(&s, &took_s), VM_GOES_ON);
		assert_in_range(took_s, 1100, 1200);
		s = (struct scene){256 * MIB, 220 * MIB, MIB, GIB, 30, timer};
		assert_int_equal(move(&s, &took_s), VM_GOES_ON);
	}
}

static void slowing_it_down_gets_its_time(void **)
{
	uint64_t took_s;
	for (int timer = 0; timer < 2; timer++) {
		const struct scene s = {64 * GIB, 8 * GIB, 110 * MIB, 4 * GIB, UINT64_MAX, timer};
		assert_int_equal(move(&s, &took_s), VM_GOES_ON);
	}
}

static void one_that_never_converges_is_given_up(void **)
{
	uint64_t took_s;
	for (int timer = 0; timer < 2; timer++) {
		struct scene s = {64 * GIB, 8 * GIB, 110 * MIB, 20 * GIB, UINT64_MAX, timer};
		assert_int_equal(move(&s, &took_s), VM_DIVERGES);
		assert_in_range(took_s, 800, 2000);
		s = (struct scene){256 * MIB, 8 * MIB, 10 * MIB, 20 * GIB, UINT64_MAX, timer};
		assert_int_equal(move(&s, &took_s), VM_DIVERGES);
		assert_in_range(took_s, 25 + VM_PROGRESS_TIMEOUT_S, 100);
	}
}

static enum vm_course after_two_looks(struct vm_progress *p, const struct vm_figures *f,
				      uint64_t ms)
{
	vm_progress_judge(p, f, ms);
	return vm_progress_judge(p, f, ms + STEP_MS);
}

static void the_start_has_more_time_than_a_stall(void **)
{
	struct vm_progress p;
	const struct vm_figures f = {.total = 256 * GIB,
				     .left = 255 * GIB,
				     .sent = GIB,
				     .round = 1};
	vm_progress_begin(&p, GIB, 0);
	assert_int_equal(after_two_looks(&p, NULL, 60000), VM_GOES_ON);
	assert_int_equal(after_two_looks(&p, NULL, 140000), VM_NOT_BEGUN);
	vm_progress_begin(&p, 256 * GIB, 0);
	assert_int_equal(after_two_looks(&p, NULL, 140000), VM_GOES_ON);
	assert_int_equal(after_two_looks(&p, &f, 141000), VM_GOES_ON);
	assert_int_equal(after_two_looks(&p, &f, 170000), VM_GOES_ON);
	assert_int_equal(vm_progress_judge(&p, &f, 220000), VM_GOES_ON); /* a late answer */
	assert_int_equal(vm_progress_judge(&p, NULL, 220200), VM_STALLS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_guest_that_comes_to_rest_arrives_however_slow_the_link),
	    cmocka_unit_test(slowing_it_down_gets_its_time),
	    cmocka_unit_test(one_that_never_converges_is_given_up),
	    cmocka_unit_test(the_start_has_more_time_than_a_stall),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
