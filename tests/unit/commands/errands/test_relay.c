// SPDX-License-Identifier: GPL-2.0-or-later
/* A job for the other host: its output and its errors arrive apart, whatever they say. */
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "commands/errands/relay.h"
#include "protocol/wire/errand.h"

static void errors_come_with_the_exit_code(void **)
{
	static struct relays all;
	const struct relay_request job = {
	    .argv = {(char *)"/bin/sh", (char *)"-c",
		     (char *)"echo vmtwin a; echo b >&2; echo c; exit 5"}};
	char said[64] = "", request[64], *streams;
	FILE *out = fmemopen(said, sizeof said, "w");
	assert_int_equal(relay_begin(&all, &job, out), 0);
	fclose(out);
	unsigned long long id = strtoull(said, &streams, 10);
	assert_string_equal(streams, " 2\n");

	out = fmemopen(said, sizeof said, "w");
	long offset = 0;
	enum exit_code code = ERRAND_GOES_ON;
	for (; code == ERRAND_GOES_ON; poll(NULL, 0, 1)) {
		offset = ftell(out);
		snprintf(request, sizeof request, "%llu %ld", id, offset);
		code = relay_follow(&all, request, out);
	}
	fclose(out);
	assert_int_equal(code, 5);
	assert_string_equal(said, "vmtwin a\nc\nb\n");
	assert_string_equal(said + offset, "b\n");
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(errors_come_with_the_exit_code)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
