// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "base/text/progress_line.h"

static uint64_t seconds_ago(unsigned seconds)
{
	return vt_boottime_ns() - seconds * VT_NS_PER_S;
}

static void a_long_wait_is_shown_on_a_terminal(void **)
{
	char seen[100] = "";
	bool shown = false;
	int screen = posix_openpt(O_RDWR | O_NOCTTY);
	assert_int_equal(unlockpt(screen), 0);
	FILE *terminal = fdopen(open(ptsname(screen), O_WRONLY | O_NOCTTY), "w");
	progress_line_wait(terminal, &shown, seconds_ago(0));
	assert_false(shown);
	progress_line_wait(terminal, &shown, seconds_ago(7));
	assert_true(shown);
	progress_line_wait(terminal, &shown, seconds_ago(0));
	assert_false(shown);
	fclose(terminal);
	FILE *from = fdopen(screen, "r");
	assert_true(fread(seen, 1, sizeof seen - 1, from) > 0);
	assert_non_null(strstr(seen, " s so far\r\033[K"));
	fclose(from);
}

static void a_file_gets_none(void **)
{
	bool shown = false;
	FILE *log = tmpfile();
	progress_line_wait(log, &shown, seconds_ago(7));
	assert_int_equal(ftell(log), 0);
	fclose(log);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_long_wait_is_shown_on_a_terminal),
	    cmocka_unit_test(a_file_gets_none),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
