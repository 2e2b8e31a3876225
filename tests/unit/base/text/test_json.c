// SPDX-License-Identifier: GPL-2.0-or-later
/* File names and messages may hold any bytes; what is printed is JSON all the same. */
#include "base/text/json.h"

#include <stdlib.h>

#include "tests/unit/unit.h"

#define BAD "\xef\xbf\xbd"

static void prints(struct json_object *document, const char *expected)
{
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);
	assert_non_null(out);
	vt_json_end(document, out);
	fclose(out);
	assert_string_equal(text, expected);
	free(text);
}

static void members_keep_their_order(void **)
{
	struct json_object *document = vt_json_begin();
	vt_json_number(document, "z", UINT64_MAX);
	vt_json_bool(vt_json_element(vt_json_array(document, "a")), "yes", true);
	vt_json_null(vt_json_object(document, "m"), "none");
	prints(document, "{ \"z\": 18446744073709551615, \"a\": [ { \"yes\": true } ], "
			 "\"m\": { \"none\": null } }\n");
}

static void any_bytes_give_one_line_of_utf8(void **)
{
	static const char *const cases[][2] = {
	    {"/a \"b\" \\", "/a \\\"b\\\" \\\\"},
	    {"\n\x01\x1b", "\\n\\u0001\\u001b"},
	    {"\xc3\xa4\xf0\x9f\x98\x80", "\xc3\xa4\xf0\x9f\x98\x80"},
	    {"\xff\xfe", BAD BAD},
	    {"x\xe2\x82", "x" BAD BAD},	   /* cut short */
	    {"\xc0\xaf", BAD BAD},	   /* overlong */
	    {"\xed\xa0\x80", BAD BAD BAD}, /* a surrogate */
	};
	char expected[128];
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct json_object *document = vt_json_begin();
		vt_json_text(document, cases[i][0], cases[i][0]);
		snprintf(expected, sizeof expected, "{ \"%s\": \"%s\" }\n", cases[i][1],
			 cases[i][1]);
		prints(document, expected);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(members_keep_their_order),
	    cmocka_unit_test(any_bytes_give_one_line_of_utf8),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
