// SPDX-License-Identifier: GPL-2.0-or-later
/* Frequent backups: their setting, receipts and thinning; and the marks of doubtful ones. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <stdlib.h>

#include "backup/repository/internal.h"
#include "base/text/shell.h"

#define MINUTE ((time_t)60)
#define HOUR (60 * MINUTE)
#define DAY (24 * HOUR)
#define NOW (20000 * DAY + HOUR)
#define UUID "11111111-2222-4333-8444-555555555555"
#define NAME "vmtwin-0000000a-vm1-20260101T010000Z"
#define ID(digit) digit "123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
#define SNAPSHOT(digit, tags) "{\"id\": \"" ID(digit) "\", \"tags\": [\"" NAME "\"" tags "]},"

static struct backup_conf conf;
static struct vt_fail why;
static const struct backup_vm vm1 = {"vm1", UUID};

static int parse(const char *line)
{
	why = (struct vt_fail){};
	return backup_conf_parse(&conf, VT_WORD("restic = /r\n%s\n", line), "f", &why);
}

static void the_setting_is_read_as_it_is_typed(void **)
{
	static const struct {
		const char *line;
		uint32_t vm1_min, other_min;
	} cases[] = {{"", 0, 0},
		     {"every = 5", 5, 5},
		     {"Every = 15 Minutes", 15, 15},
		     {"every = 1h", 60, 60},
		     {"every = vm1/5min", 5, 0},
		     {"every = vm1 / 5 min", 5, 0},
		     {"every = 30 vm1/5", 5, 30},
		     {"every = vm1/Nightly, 10min", 0, 10},
		     {"every = vm1/5 min db/10 min", 5, 10},
		     {"every = 5min\nskip = db", 5, 0}};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		if (parse(cases[i].line) != 0 ||
		    backup_conf_every_s(&conf, "vm1") != cases[i].vm1_min * MINUTE ||
		    backup_conf_every_s(&conf, "db") != cases[i].other_min * MINUTE)
			fail_msg("%s: %s", cases[i].line, why.text);
	assert_int_equal(parse("every = \"Windows 10\"/5min, 1h"), 0);
	assert_string_equal(conf.rhythm[0].unit, "\"Windows 10\"");
	assert_int_equal(parse("every = vm1/5min, db/2h"), 0);
	assert_int_equal(backup_conf_max_age_s(&conf, "vm1"), HOUR);
	assert_int_equal(backup_conf_max_age_s(&conf, "db"), 6 * HOUR);
	assert_int_equal(backup_conf_max_age_s(&conf, "web"), 36 * HOUR);
}

static void a_wrong_setting_is_named(void **)
{
	static const char *const cases[][2] = {{"every = 4min", "f:2: every: a time must be"},
					       {"every = 330s", "whole minutes"},
					       {"every = 2d", "to 12h"},
					       {"every =", "as in '30min, vm1/5min'"},
					       {"every = vm1 5min", "as in '30min, vm1/5min'"},
					       {"every = 5min vm1", "as in '30min, vm1/5min'"},
					       {"every = 1h 30min", "two times for the site"},
					       {"every = vm1/5 vm1/6", "two times for one VM"}};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		if (parse(cases[i][0]) != -EINVAL || !strstr(why.text, cases[i][1]))
			fail_msg("%s: %s", cases[i][0], why.text);
}

/* For each snapshot, by its id: g if it is good, r if it is a receipt in use, and else a dot. */
static void lists(const char *snapshots, const char *expected)
{
	char found[8] = "";
	struct backup_points p;
	assert_int_equal(backup_points_decode(&p, BACKUP_RESTIC, VT_WORD("[%s 0]", snapshots),
					      "0000000a"),
			 0);
	for (size_t i = 0; i < p.count; i++) {
		char *letter = &found[p.point[i].id[0] - '0'];
		*letter = p.point[i].by_receipt ? 'r' : '.';
		if (p.point[i].good)
			*letter = 'g';
	}
	assert_string_equal(found, expected);
	free(p.point);
}

static void a_receipt_confirms_only_its_snapshot(void **)
{
	lists(SNAPSHOT("0", "") SNAPSHOT("1", "") SNAPSHOT("2", ", \"confirms=" ID("1") "\""),
	      ".gr");
	lists(SNAPSHOT("0", ", \"good\", \"confirms=" ID("1") "\""), ".");
	/* In an append-only repository, the tag makes a twin. */
	lists(SNAPSHOT("0", "") SNAPSHOT("1", ", \"confirms=" ID("0") "\"")
		  SNAPSHOT("2", ", \"good\""),
	      "..g");
}

static struct backup_point *add(struct backup_points *points, time_t moment, bool frequent)
{
	struct backup_point *p = &points->point[points->count++];
	*p = (struct backup_point){.unit = "vm1",
				   .uuid = UUID,
				   .own = true,
				   .good = true,
				   .moment = moment,
				   .frequent = frequent};
	return p;
}

static void prune(struct backup_points *points, time_t now)
{
	size_t count = 0;
	backup_mark_doubtful(points);
	backup_mark_expired(points, &conf, &vm1, now);
	for (size_t i = 0; i < points->count; i++) {
		points->point[i].doubtful = false;
		if (!points->point[i].expired)
			points->point[count++] = points->point[i];
	}
	points->count = count;
}

/* Two sites make the same backups at night and by hand, and one has frequent ones too. */
static void thinning_touches_only_frequent_backups(void **)
{
	static struct backup_point some[100], all[1000];
	struct backup_points plain = {.point = some}, often = {.point = all};
	assert_int_equal(parse("keep = 3d 2w 2m"), 0);
	for (time_t now = NOW; now < NOW + 70 * DAY; now += 5 * MINUTE) {
		add(&often, now - 1, true);
		bool is_night = (now - NOW) % DAY == 0;
		if (is_night || (now - NOW) % (37 * HOUR) == 0) {
			add(&plain, now, false);
			add(&often, now, false);
		}
		if (!is_night)
			continue;
		prune(&plain, now);
		prune(&often, now);
		size_t others = 0, young = 0, old = 0;
		for (const struct backup_point *p = all; p < all + often.count; p++) {
			if (!p->frequent)
				assert_int_equal(p->moment, some[others++].moment);
			young += p->frequent && p->moment > now - 6 * HOUR;
			old += p->frequent && p->moment <= now - 6 * HOUR;
		}
		assert_int_equal(others, plain.count);
		assert_true(now < NOW + 2 * DAY || (young == 72 && old >= 42 && old <= 43));
	}
}

static void the_newest_backup_stays_however_old(void **)
{
	struct backup_point point[3] = {};
	struct backup_points p = {.point = point};
	assert_int_equal(parse(""), 0);
	add(&p, NOW - 8 * DAY, false);
	add(&p, NOW - 8 * DAY + HOUR, true);
	add(&p, NOW - 8 * DAY + 2 * HOUR, true);
	prune(&p, NOW);
	assert_true(p.count == 2 && point[1].moment == NOW - 8 * DAY + 2 * HOUR);
}

static void a_day_without_a_nightly_backup_keeps_its_last(void **)
{
	struct backup_point point[6] = {};
	struct backup_points p = {.point = point};
	assert_int_equal(parse("keep = 3d"), 0);
	add(&p, NOW - 9 * DAY, false);
	add(&p, NOW - 6 * DAY, true);
	add(&p, NOW - 5 * DAY, true);
	add(&p, NOW - 4 * DAY, true);
	add(&p, NOW - 4 * DAY + HOUR, true);
	add(&p, NOW, false);
	prune(&p, NOW);
	assert_true(p.count == 4 && point[0].moment == NOW - 9 * DAY);
	assert_true(point[1].moment == NOW - 5 * DAY && point[2].moment == NOW - 4 * DAY + HOUR);
}

static void a_doubtful_backup_displaces_none_and_keeps_its_mark(void **)
{
	struct backup_point point[7] = {};
	struct backup_points p = {.point = point};
	assert_int_equal(parse("keep = 2d"), 0);
	add(&p, NOW - 7 * DAY, false);
	add(&p, NOW - 6 * DAY, false);
	add(&p, NOW - 5 * DAY, false);
	add(&p, NOW - 4 * DAY, false);
	add(&p, NOW - 4 * DAY + HOUR, true)->doubts =
	    (struct backup_doubt){NOW - 6 * DAY, NOW - 4 * DAY};
	add(&p, NOW - 4 * DAY + 2 * HOUR, true);
	add(&p, NOW, false);
	prune(&p, NOW);
	backup_mark_doubtful(&p);
	assert_int_equal(p.count, 5);
	assert_true(point[0].moment == NOW - 6 * DAY && !point[0].doubtful);
	assert_true(point[1].moment == NOW - 4 * DAY && point[1].doubtful);
}

static void a_doubtful_frequent_backup_takes_no_hour(void **)
{
	struct backup_point point[3] = {};
	struct backup_points p = {.point = point};
	const time_t hour = NOW / HOUR * HOUR - 10 * HOUR;
	assert_int_equal(parse(""), 0);
	add(&p, hour + 1, true);
	add(&p, hour + 2, true);
	add(&p, NOW, false)->doubts = (struct backup_doubt){hour + 1, hour + 2};
	prune(&p, NOW);
	assert_int_equal(p.count, 3);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_setting_is_read_as_it_is_typed),
	    cmocka_unit_test(a_wrong_setting_is_named),
	    cmocka_unit_test(a_receipt_confirms_only_its_snapshot),
	    cmocka_unit_test(thinning_touches_only_frequent_backups),
	    cmocka_unit_test(the_newest_backup_stays_however_old),
	    cmocka_unit_test(a_day_without_a_nightly_backup_keeps_its_last),
	    cmocka_unit_test(a_doubtful_frequent_backup_takes_no_hour),
	    cmocka_unit_test(a_doubtful_backup_displaces_none_and_keeps_its_mark),
	};
	setenv("TZ", "UTC", 1);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
