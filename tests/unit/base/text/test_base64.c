// SPDX-License-Identifier: GPL-2.0-or-later
/* The other side may be base64(1): the quorum device's machine, or a host with release 0.2.0. */
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

#include "base/text/base64.h"

static void converts(bool (*convert)(FILE *, FILE *), char *from, const char *to)
{
	char made[256] = "";
	FILE *in = fmemopen(from, strlen(from), "r"), *out = fmemopen(made, sizeof made, "w");
	assert_int_equal(convert(in, out), to != NULL);
	fclose(in);
	fclose(out);
	assert_string_equal(made, to ? to : "");
}

static void like_the_program(void **)
{
	char bytes[] = "This is longer than the 57 bytes that go into one line of text\xff.";
	char lines[] =
	    "VGhpcyBpcyBsb25nZXIgdGhhbiB0aGUgNTcgYnl0ZXMgdGhhdCBnbyBpbnRvIG9uZSBsaW5lIG9m\n"
	    "IHRleHT/Lg==\n";
	converts(vt_base64_encode, bytes, lines);
	converts(vt_base64_decode, lines, bytes);
	converts(vt_base64_decode, (char[]){"YW\nJj\n\n"}, "abc");
	converts(vt_base64_decode, bytes, NULL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(like_the_program)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
