// SPDX-License-Identifier: GPL-2.0-or-later
/* Which records of moves are taken out of Pacemaker's history. The real cibadmin edits a file. */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "cluster/pacemaker/history.h"
#include "tests/unit/unit.h"

#define LIMIT_MS 60000
#define OP(name, call, rc, time)                                                              \
	"<lrm_rsc_op id='op" #call "' operation='" name "' call-id='" #call "' rc-code='" #rc \
	"' last-rc-change='" #time "'/>"
#define HOST                                                                               \
	"<node_state id='%d'><lrm><lrm_resources><lrm_resource id='vm1'>%s</lrm_resource>" \
	"</lrm_resources></lrm></node_state>"

static char path[] = "/tmp/vmtwin-history.XXXXXX";

static void put_history(const char *source, const char *destination)
{
	FILE *out = fopen(path, "w");
	assert_non_null(out);
	fprintf(out,
		"<cib validate-with='pacemaker-3.0' epoch='1' num_updates='0' admin_epoch='0'>"
		"<configuration><crm_config/><nodes/><resources/><constraints/></configuration>"
		"<status>" HOST HOST "</status></cib>",
		1, source, 2, destination);
	int closed = fclose(out);
	assert_int_equal(closed, 0);
}

static bool has(const char *text)
{
	char cib[4096];
	assert_int_equal(vt_read_file(path, cib, sizeof cib, NULL), 0);
	return strstr(cib, text) != NULL;
}

static void a_finished_move_is_forgotten(void **)
{
	put_history(OP("migrate_to", 9, 0, 100) OP("stop", 10, 0, 101),
		    OP("migrate_from", 5, 0, 101));
	assert_true(pacemaker_forget_migrations("vm2", LIMIT_MS));
	assert_true(has("migrate_to"));
	assert_false(pacemaker_forget_migrations("vm1", LIMIT_MS));
	assert_true(!has("migrate_to") && has("migrate_from") && has("stop"));
	assert_true(pacemaker_forget_migrations("vm1", LIMIT_MS));
}

static void an_unfinished_or_failed_departure_stays(void **)
{
	put_history(OP("start", 8, 0, 90) OP("migrate_to", 9, 0, 100),
		    OP("migrate_from", 50, 0, 101));
	assert_false(pacemaker_forget_migrations("vm1", LIMIT_MS));
	assert_true(has("migrate_to"));
	put_history(OP("migrate_to", 9, 1, 100) OP("start", 11, 0, 102), "");
	assert_true(pacemaker_forget_migrations("vm1", LIMIT_MS));
	assert_true(has("migrate_to"));
}

static void a_failed_arrival_stays_if_the_clocks_date_it(void **)
{
	const char *restarted = OP("migrate_from", 5, 1, 101) OP("start", 7, 0, 105);
	put_history(OP("migrate_to", 9, 0, 100) OP("stop", 10, 0, 102), restarted);
	pacemaker_forget_migrations("vm1", LIMIT_MS);
	assert_true(!has("migrate_to") && has("migrate_from"));
	put_history(OP("migrate_to", 9, 0, 100) OP("stop", 10, 0, 101), restarted);
	pacemaker_forget_migrations("vm1", LIMIT_MS);
	assert_true(!has("migrate_to") && !has("migrate_from") && has("start"));
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_finished_move_is_forgotten),
	    cmocka_unit_test(an_unfinished_or_failed_departure_stays),
	    cmocka_unit_test(a_failed_arrival_stays_if_the_clocks_date_it),
	};
	close(mkstemp(path));
	setenv("CIB_file", path, 1);
	int failed = cmocka_run_group_tests(tests, NULL, NULL);
	unlink(path);
	return failed;
}
