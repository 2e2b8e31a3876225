// SPDX-License-Identifier: GPL-2.0-or-later
/* backup.conf, when a backup is due, and which points are offered. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backup/repository/internal.h"
#include "backup/repository/rescue.h"

#define HOUR ((time_t)3600)
#define NOW ((time_t)1780000000) /* in May 2026 */
#define UUID "11111111-2222-4333-8444-555555555555"
#define OTHER_UUID "99999999-2222-4333-8444-555555555555"
#define OWN "vmtwin-0000000a-"
#define ID "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"

static struct backup_conf conf;
static struct vt_fail why;
static const struct backup_vm vm1 = {.unit = "vm1"};

static void parse(const char *text)
{
	assert_int_equal(backup_conf_parse(&conf, text, "f", &why), 0);
}

static void one_line_is_enough(void **)
{
	parse("borg = /nas/my vms\n");
	assert_string_equal(conf.target, "/nas/my vms");
	assert_true(conf.engine == BACKUP_BORG && conf.keep[BACKUP_DAYS] == 7 && conf.hour == 1 &&
		    !conf.freeze);
	parse("restic = /r\nkeep = 3m, 2d\nskip = vm10,a.vm1 db\nfreeze = yes\nrate_mib = "
	      "1G\npatience_s = 1h\n");
	assert_memory_equal(conf.keep, ((uint32_t[]){2, 0, 3, 0}), sizeof conf.keep);
	assert_true(conf.engine == BACKUP_RESTIC && conf.freeze && conf.rate_mib == 1024 &&
		    conf.patience_s == HOUR);
	assert_true(backup_conf_skips(&conf, "vm10") && backup_conf_skips(&conf, "db"));
	assert_false(backup_conf_skips(&conf, "vm1"));
	parse("borg = /r\nkeep = 7d 0w\nhour = Midnight\n");
	assert_true(conf.keep[BACKUP_DAYS] == 7 && conf.keep[BACKUP_WEEKS] == 0 && conf.hour == 0);
	parse("command = /bin/save --to x\nkeep = all\n");
	assert_memory_equal(conf.keep, (uint32_t[BACKUP_PERIODS]){0}, sizeof conf.keep);
}

static void typed_forms_mean_the_same(void **)
{
	static const char *const cases[][2] = {
	    {"Freeze = Yes", "freeze = yes"},
	    {"freeze = TRUE", "freeze = yes"},
	    {"keep = 7D 4W", "keep = 7d 4w"},
	    {"keep = 7 days, 1 Month and 2years", "keep = 7d 1m 2y"},
	    {"keep = All", "keep = all"},
	    {"hour = 02:00", "hour = 2"},
	    {"hour = 10 PM", "hour = 22"},
	    {"hour = 12:00am", "hour = 0"},
	    {"rate-mib = 50 MiB/s", "rate_mib = 50"},
	    {"alarm_after_s = 1 Week", "alarm_after_s = 7d"},
	};
	static struct backup_conf typed;
	char text[128];
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		snprintf(text, sizeof text, "BORG = /R\n%s", cases[i][0]);
		assert_int_equal(backup_conf_parse(&typed, text, "f", &why), 0);
		snprintf(text, sizeof text, "borg = /R\n%s", cases[i][1]);
		parse(text);
		assert_memory_equal(&typed, &conf, sizeof conf);
	}
}

static void mistakes_are_named(void **)
{
	static const char *const cases[][2] = {
	    {"# nothing", "f names no repository"},
	    {"restic = rest:https://me:a b@nas/", "write a blank in the login of restic as %20"},
	    {"borg =", "f:1: borg must be"},
	    {"borg = vms", "f:1: borg must be"},
	    {"command = save", "f:1: command must"},
	    {"borg = /a\nrestic = /b", "f:2: only one of"},
	    {"brog = /a", "did you mean 'borg'"},
	    {"hour = 1\nhour = 2", "f:2: 'hour' is already set in line 1"},
	    {"hour = 24", "from 0 to 23"},
	    {"hour = 02:30", "full hour"},
	    {"hour = 13pm", "full hour"},
	    {"hour = 1\nHOUR = 2", "already set"},
	    {"hour =", "needs a value"},
	    {"keep =", "f:1: keep must"},
	    {"keep = 7", "f:1: keep must"},
	    {"keep = 0d", "f:1: keep must"},
	    {"keep = 7 minutes", "f:1: keep must"},
	    {"keep = 7d 1d", "f:1: keep must"},
	    {"skip = /vm1", "names of units"},
	    {"environment = KEY", "NAME=VALUE"},
	    {"password_file = word", "full path"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		why = (struct vt_fail){.code = 0};
		if (backup_conf_parse(&conf, cases[i][0], "f", &why) != -EINVAL ||
		    !strstr(why.text, cases[i][1]))
			fail_msg("%s: %s", cases[i][0], why.text);
	}
}

static void secrets_are_not_shown(void **)
{
	char said[] = "GET https://me:p@ss@nas/x with longsecret: yes";
	parse("restic = rest:https://me:p@ss@nas:8000/\nenvironment = A=longsecret\nenvironment = "
	      "B=yes\n");
	assert_string_equal(conf.shown, "rest:https://me:****@nas:8000/");
	backup_conf_censor(&conf, said);
	assert_string_equal(said, "GET https://me:****@nas/x with **********: yes");
}

/* Each hour of a year the timer looks, in a place whose clocks change at that hour. */
static void one_backup_a_night(void **)
{
	const time_t new_year = 1767225600 + 12 * HOUR;
	time_t last = new_year;
	unsigned backups = 0;
	setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1);
	tzset();
	parse("borg = /r\nhour = 2\n");
	for (time_t now = new_year; now < new_year + HOUR * 24 * 365; now += HOUR)
		if (!backup_is_fresh(&conf, last, now)) {
			assert_in_range(localtime(&now)->tm_hour, 2, 3);
			last = now;
			backups++;
		}
	assert_int_equal(backups, 365);
	assert_true(backup_is_fresh(&conf, new_year + 5, new_year));
	assert_false(backup_is_fresh(&conf, new_year + HOUR * 48, new_year));
}

static struct backup_points decode(enum backup_engine engine, const char *json, const char *own)
{
	struct backup_points points;
	assert_int_equal(backup_points_decode(&points, engine, json, own), 0);
	return points;
}

static const char archives[] =
    "{\"archives\": ["
    "{\"name\": \"" OWN "vm1-20260102T010000Z\", \"comment\": \"bytes=42\"},"
    "{\"name\": \"" OWN "vm1-20260101T010000Z\"},"
    "{\"name\": \"incomplete-" OWN "vm1-20260105T010000Z\"},"
    "{\"name\": \"" OWN "vm1-20260106T010000Z.checkpoint\"},"
    "{\"name\": \"" OWN "vm10-20260107T010000Z\"},"
    "{\"name\": \"" OWN "vm1-20260231T010000Z\"},"
    "{\"name\": \"vmtwin-0000000b-vm1-20260103T010000Z\"}, {\"name\": \"private\"}, 7]}";

static void only_marked_points_are_good(void **)
{
	struct backup_points p = decode(BACKUP_BORG, archives, "0000000a");
	assert_int_equal(p.count, 5);
	assert_true(p.point[0].good && p.point[0].moment == 1767229200 &&
		    p.point[1].data_bytes == 42);
	assert_true(p.point[1].own && !p.point[2].own && !p.point[3].good);
	free(p.point);
	p = decode(BACKUP_RESTIC,
		   "[{\"id\": \"" ID "\", \"tags\": [\"" OWN "vm1-20260101T010000Z\", \"good\"]},"
		   "{\"id\": \"" ID "\", \"tags\": [\"" OWN "vm1-20260102T010000Z\", \"bytes=1\"]},"
		   "{\"id\": \"--all\", \"tags\": [\"" OWN "vm1-20260103T010000Z\", \"good\"]},"
		   "{\"id\": \"" ID "\", \"tags\": [\"good\"]}]",
		   "");
	assert_true(p.count == 2 && p.point[0].good && !p.point[1].good);
	free(p.point);
	assert_int_equal(backup_points_decode(&p, BACKUP_RESTIC, "[{", ""), -EBADMSG);
}

static void keys_go_only_where_borg_encrypts(void **)
{
	static const struct {
		const char *mode;
		bool encrypted;
	} cases[] = {{"repokey", true},
		     {"keyfile-blake2", true},
		     {"authenticated", false},
		     {"none", false},
		     {"", false}};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char json[128];
		snprintf(json, sizeof json,
			 "{\"archives\": [], \"encryption\": {\"mode\": \"%s\"}}", cases[i].mode);
		struct backup_points p = decode(BACKUP_BORG, json, "");
		assert_int_equal(p.encrypted, cases[i].encrypted);
		free(p.point);
	}
}

static void another_pairs_point_is_not_guessed(void **)
{
	struct backup_points p = decode(BACKUP_BORG, archives, "0000000a");
	assert_ptr_equal(backup_pick(&p, &vm1, NULL, NOW, &why), &p.point[1]);
	assert_ptr_equal(backup_pick(&p, &vm1, "20260103T010000Z", NOW, &why), &p.point[2]);
	assert_ptr_equal(backup_pick(&p, &vm1, OWN "vm1-20260101T010000Z", NOW, &why), &p.point[0]);
	assert_null(backup_pick(&p, &vm1, "20260105T010000Z", NOW, &why));
	assert_non_null(strstr(why.text, "the column POINT"));
	free(p.point);
	p = decode(BACKUP_BORG, archives, "0000000c");
	assert_null(backup_pick(&p, &vm1, NULL, NOW, &why));
	p.count = 2;
	assert_ptr_equal(backup_pick(&p, &vm1, NULL, NOW, &why), &p.point[1]);
	free(p.point);
}

#define ARCHIVE(name, notes) "{\"name\": \"" OWN name "T010000Z\", \"comment\": \"" notes "\"},"
#define ARCHIVES(all) decode(BACKUP_BORG, "{\"archives\": [" all "0]}", "0000000a")
#define OF_VM "format=2 uuid=" UUID
#define OF_OTHER_VM "format=2 uuid=" OTHER_UUID

static void a_wrong_clock_makes_no_newest_point(void **)
{
	struct backup_points p = ARCHIVES(ARCHIVE("vm1-20260101", "") ARCHIVE("vm1-20360101", ""));
	assert_ptr_equal(backup_pick(&p, &vm1, NULL, NOW, &why), &p.point[0]);
	assert_ptr_equal(backup_pick(&p, &vm1, "20360101T010000Z", NOW, &why), &p.point[1]);
	assert_ptr_equal(backup_pick(&p, &vm1, NULL, 0, &why), &p.point[1]); /* a host in 1970 */
	free(p.point);
}

static void a_renamed_vm_keeps_its_points(void **)
{
	const struct backup_vm erp = {"erp", UUID};
	struct backup_points p =
	    ARCHIVES(ARCHIVE("vm1-20260101", "bytes=1")
			 ARCHIVE("vm1-20260102", "bytes=2 format=2 uuid=" UUID)
			     ARCHIVE("db-20260103", "") ARCHIVE("web-20260104", "format=4"));
	assert_ptr_equal(backup_pick(&p, &erp, NULL, NOW, &why), &p.point[1]);
	assert_true(backup_had_name(&p, &erp, "vm1") && backup_had_name(&p, &erp, "erp"));
	assert_false(backup_had_name(&p, &erp, "db"));
	assert_string_equal(p.point[0].uuid, "");
	assert_null(backup_pick(&p, &erp, "20260103T010000Z", NOW, &why));
	assert_ptr_equal(backup_pick(&p, &erp, p.point[2].name, NOW, &why), &p.point[2]);
	assert_null(backup_pick(&p, &(struct backup_vm){.unit = "erp"}, NULL, NOW, &why));
	assert_null(backup_pick(&p, &erp, p.point[3].name, NOW, &why));
	assert_int_equal(why.code, -ENOTSUP);
	free(p.point);
}

static void a_namesake_has_no_claim_to_points(void **)
{
	const struct backup_vm vm = {"vm1", UUID};
	struct backup_points p =
	    ARCHIVES(ARCHIVE("vm1-20260101", OF_VM) ARCHIVE("vm1-20260102", OF_OTHER_VM));
	assert_ptr_equal(backup_pick(&p, &vm, NULL, NOW, &why), &p.point[0]);
	assert_ptr_equal(backup_pick(&p, &vm, "20260102T010000Z", NOW, &why), &p.point[1]);
	assert_ptr_equal(backup_pick(&p, &vm1, NULL, NOW, &why), &p.point[1]); /* both are gone */
	assert_int_equal(backup_count_namesakes(&p, &vm), 1);
	p.point[0].good = false;
	assert_null(backup_pick(&p, &vm, NULL, NOW, &why));
	assert_non_null(strstr(why.text, "only of another one"));
	free(p.point);
}

static void a_list_of_names_keeps_the_notes(void **)
{
	struct backup_points earlier = ARCHIVES(ARCHIVE("vm1-20260101", "bytes=7 " OF_VM));
	struct backup_points p = ARCHIVES(ARCHIVE("vm1-20260101", "") ARCHIVE("vm1-20260102", ""));
	backup_points_inherit(&p, &earlier);
	assert_string_equal(p.point[0].uuid, UUID);
	assert_int_equal(p.point[0].data_bytes, 7);
	assert_string_equal(p.point[1].uuid, "");
	free(earlier.point);
	free(p.point);
}

static void a_damaged_point_is_better_than_none(void **)
{
	struct backup_points p =
	    ARCHIVES(ARCHIVE("vm1-20260101", OF_VM) ARCHIVE("vm1-20260102", "")
			 ARCHIVE("erp-20260103", OF_VM) ARCHIVE("vm1-20260104", OF_OTHER_VM)
			     ARCHIVE("vm1-20260105", ""));
	assert_false(backup_has_no_good_successor(&p, &p.point[0]));
	p.point[2].damaged = true;
	assert_true(backup_has_no_good_successor(&p, &p.point[0]));
	assert_true(backup_has_no_good_successor(&p, &p.point[1]));
	p.point[1].unopened = true;
	assert_false(backup_has_no_good_successor(&p, &p.point[1]));
	free(p.point);
}

static void the_last_good_point_is_whole_and_this_vms(void **)
{
	const struct backup_vm vm = {"vm1", UUID};
	struct backup_points p =
	    ARCHIVES(ARCHIVE("vm1-20260101", OF_VM) ARCHIVE("vm1-20260102", OF_OTHER_VM)
			 ARCHIVE("vm1-20260103", OF_VM) ARCHIVE("vm1-20260104", OF_VM));
	time_t recorded = p.point[2].moment;
	assert_int_equal(backup_last_whole(&p, &vm, recorded)->moment, recorded);
	p.point[2].damaged = true;
	assert_ptr_equal(backup_last_whole(&p, &vm, recorded), &p.point[0]);
	p.point[0].unopened = true;
	assert_null(backup_last_whole(&p, &vm, recorded));
	free(p.point);
}

/* One letter for each point: x if it has expired. */
static void expires(struct backup_points *p, const char *settings, const char *expected)
{
	char found[16] = "";
	parse(settings);
	backup_mark_expired(p, &conf, &(struct backup_vm){"vm1", UUID}, NOW);
	for (size_t i = 0; i < p->count; i++)
		found[i] = p->point[i].expired ? 'x' : '.';
	assert_string_equal(found, expected);
}

static void only_points_of_this_vm_expire(void **)
{
	struct backup_points p =
	    ARCHIVES(ARCHIVE("vm1-20260101", "") ARCHIVE("vm1-20260102", OF_OTHER_VM)
			 ARCHIVE("old-20260103", OF_VM) ARCHIVE("vm1-20260104", OF_VM)
			     ARCHIVE("vm1-20260105", OF_VM) ARCHIVE("vm1-20260106", OF_OTHER_VM)
				 ARCHIVE("vm1-20360101", OF_VM));
	expires(&p, "restic = /r\nkeep = 1d", "..xx...");
	p.point[0].holds_no_vm = true;
	p.point[3].own = false;
	expires(&p, "restic = /r\nkeep = 1d", "x.x....");
	p.point[4].good = false;
	expires(&p, "restic = /r\nkeep = 1d", "x......");
	backup_mark_expired(&p, &conf, &vm1, NOW);
	assert_false(p.point[0].expired);
	free(p.point);
}

/* NOW is Thursday, 28 May. */
static void periods_count_as_in_the_engines(void **)
{
	struct backup_points p =
	    ARCHIVES(ARCHIVE("vm1-20251210", OF_VM) ARCHIVE("vm1-20251220", OF_VM)
			 ARCHIVE("vm1-20260410", OF_VM) ARCHIVE("vm1-20260420", OF_VM)
			     ARCHIVE("vm1-20260520", OF_VM) ARCHIVE("vm1-20260522", OF_VM)
				 ARCHIVE("vm1-20260527", OF_VM) ARCHIVE("vm1-20260528", OF_VM));
	expires(&p, "restic = /r\nkeep = 1d", "xxxxxx..");
	expires(&p, "borg = /r\nkeep = 1d", "xxxxx...");
	expires(&p, "restic = /r\nkeep = 3w", "xxx.x...");
	expires(&p, "restic = /r\nkeep = 3m", "x.x.xx..");
	expires(&p, "borg = /r\nkeep = 1w 1m 1y", "x.x.x...");
	expires(&p, "borg = /r\nkeep = 2y", "..xxxx..");
	free(p.point);
}

static void a_rescue_leaves_keys_and_kept_files_alone(void **)
{
	assert_int_equal(rescue_kind_of(BACKUP_BORG, "data/0/17"), RESCUE_BY_COPY);
	assert_int_equal(rescue_kind_of(BACKUP_BORG, "nonce"), RESCUE_IMPOSSIBLE);
	assert_int_equal(rescue_kind_of(BACKUP_BORG, "snapshots/a"), RESCUE_NEEDLESS);
	assert_int_equal(rescue_kind_of(BACKUP_RESTIC, "snapshots/a"), RESCUE_BY_MOVING);
	assert_int_equal(rescue_kind_of(BACKUP_RESTIC, "keys/a"), RESCUE_IMPOSSIBLE);
	assert_int_equal(rescue_kind_of(BACKUP_RESTIC, "unreadable-files/1/data-a1-a1"),
			 RESCUE_NEEDLESS);
}

static void a_second_names_one_backup_of_a_unit(void **)
{
	struct backup_points p = ARCHIVES(ARCHIVE("vm1-20260101", "") ARCHIVE("vm2-20260102", ""));
	time_t first = p.point[0].moment;
	assert_true(backup_has_moment(&p, "vm1", first));
	assert_false(backup_has_moment(&p, "vm1", first + 1));
	assert_false(backup_has_moment(&p, "vm2", first));
	free(p.point);
}

/* A TiB of VMs, and as much again in older points. */
static void all_is_read_in_about_a_month(void **)
{
	struct backup_points p = ARCHIVES(ARCHIVE("vm1-20260101", "bytes=1099511627776")
					      ARCHIVE("vm1-20260102", "bytes=1099511627776"));
	unsigned days = 0;
	assert_false(backup_is_small(&p));
	for (long mib_per_s = 12; mib_per_s < 200; mib_per_s *= 2) {
		unsigned nights = 0;
		for (long mib = 2 << 20; mib > 0; nights++)
			mib -= mib_per_s * backup_share_s(&p, nights);
		assert_in_range(nights, 7, 35);
	}
	for (int day = 0; day < BACKUP_SHARES; day++)
		days += backup_is_day_of("vm1", NOW + HOUR * 24 * day);
	assert_int_equal(days, 1);
	free(p.point);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    cmocka_unit_test(one_line_is_enough),
	    cmocka_unit_test(typed_forms_mean_the_same),
	    cmocka_unit_test(mistakes_are_named),
	    cmocka_unit_test(secrets_are_not_shown),
	    cmocka_unit_test(one_backup_a_night),
	    cmocka_unit_test(only_marked_points_are_good),
	    cmocka_unit_test(another_pairs_point_is_not_guessed),
	    cmocka_unit_test(keys_go_only_where_borg_encrypts),
	    cmocka_unit_test(a_wrong_clock_makes_no_newest_point),
	    cmocka_unit_test(a_renamed_vm_keeps_its_points),
	    cmocka_unit_test(a_namesake_has_no_claim_to_points),
	    cmocka_unit_test(a_list_of_names_keeps_the_notes),
	    cmocka_unit_test(a_damaged_point_is_better_than_none),
	    cmocka_unit_test(the_last_good_point_is_whole_and_this_vms),
	    cmocka_unit_test(only_points_of_this_vm_expire),
	    cmocka_unit_test(periods_count_as_in_the_engines),
	    cmocka_unit_test(a_rescue_leaves_keys_and_kept_files_alone),
	    cmocka_unit_test(a_second_names_one_backup_of_a_unit),
	    cmocka_unit_test(all_is_read_in_about_a_month),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
