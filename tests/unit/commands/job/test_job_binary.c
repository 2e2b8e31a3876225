// SPDX-License-Identifier: GPL-2.0-or-later
/* The other host may have the previous release, whose lines are those of base64(1). */
#include "tests/unit/unit.h"

#include <string.h>

#include "commands/job/binary.h"

#define FULL_LINE "This is longer than the 57 bytes that go into one line of"
#define FULL_LETTERS \
	"VGhpcyBpcyBsb25nZXIgdGhhbiB0aGUgNTcgYnl0ZXMgdGhhdCBnbyBpbnRvIG9uZSBsaW5lIG9m\n"

static void encodes(const char *bytes, const char *text)
{
	char made[256] = "";
	FILE *out = fmemopen(made, sizeof made, "w");
	assert_true(binary_encode(out, bytes, strlen(bytes)));
	fclose(out);
	assert_string_equal(made, text);
}

/* `bytes` is NULL for a text that must be refused. */
static void decodes(const char *text, size_t length, const char *bytes)
{
	char made[256] = "";
	FILE *out = fmemopen(made, sizeof made, "w");
	assert_int_equal(binary_decode(out, text, length), bytes != NULL);
	fclose(out);
	assert_string_equal(made, bytes ? bytes : "");
}
#define DECODES(text, bytes) decodes(text, sizeof(text) - 1, bytes)

static void lines_are_those_of_the_program(void **)
{
	encodes("", "");
	encodes(FULL_LINE, FULL_LETTERS);
	encodes(FULL_LINE " text\xff.", FULL_LETTERS "IHRleHT/Lg==\n");
	DECODES("", "");
	DECODES(FULL_LETTERS "IHRleHT/Lg==\n", FULL_LINE " text\xff.");
	DECODES("YW\nJj\n\n", "abc");
}

static void damage_is_refused(void **)
{
	DECODES("vmtwin: no such unit\n" FULL_LETTERS, NULL);
	DECODES(FULL_LETTERS "IHR", NULL);
	DECODES("YW*Jj\n", NULL);
	DECODES("YWJj\0YWJj\n", NULL);
	DECODES("YQ==YWJj\n", NULL);
	DECODES("====", NULL);
}

static void a_full_disk_is_noticed(void **)
{
	FILE *out = fopen("/dev/full", "we");
	assert_non_null(out);
	assert_false(binary_encode(out, "abc", 3));
	clearerr(out);
	assert_false(binary_decode(out, "YWJj", 4));
	fclose(out);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(lines_are_those_of_the_program),
	    cmocka_unit_test(damage_is_refused),
	    cmocka_unit_test(a_full_disk_is_noticed),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
