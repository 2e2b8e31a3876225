// SPDX-License-Identifier: GPL-2.0-or-later
/* What a line of a configuration file may have in it; and addresses, of which one has many
 * spellings. */
#include "tests/unit/unit.h"

#include <stdlib.h>

#include <errno.h>

#include "base/os/address.h"
#include "base/text/text.h"

static void test_text(void **)
{
	static const struct {
		const char *text;
		enum vt_text is;
		size_t at;
	} cases[] = {
	    {"", VT_TEXT_OK, 0},
	    {"a\tb ~", VT_TEXT_OK, 0},
	    {"B\xc3\xbcro \xe2\x82\xac \xf0\x9f\x90\xa7 \xc2\xa0", VT_TEXT_OK, 0},
	    {"\xed\x9f\xbf\xee\x80\x80\xf4\x8f\xbf\xbd", VT_TEXT_OK, 0},
	    {"a\rb", VT_TEXT_CONTROL, 1},
	    {"\x1b[2J", VT_TEXT_CONTROL, 0},
	    {"ab\x7f", VT_TEXT_CONTROL, 2},
	    {"\xc2\x80", VT_TEXT_CONTROL, 0},
	    {"\xc3\xbc\xc2\x9f", VT_TEXT_CONTROL, 2},
	    {"\xef\xbf\xbe", VT_TEXT_CONTROL, 0},
	    {"\xef\xbf\xbf", VT_TEXT_CONTROL, 0},
	    {"B\xfcro", VT_TEXT_NOT_UTF8, 1},  /* Latin-1 */
	    {"\x80", VT_TEXT_NOT_UTF8, 0},     /* in the middle of one */
	    {"\xc0\xaf", VT_TEXT_NOT_UTF8, 0}, /* longer than need be */
	    {"\xe0\x9f\xbf", VT_TEXT_NOT_UTF8, 0},
	    {"\xf0\x8f\xbf\xbf", VT_TEXT_NOT_UTF8, 0},
	    {"\xed\xa0\x80", VT_TEXT_NOT_UTF8, 0}, /* half of a pair */
	    {"\xed\xbf\xbf", VT_TEXT_NOT_UTF8, 0},
	    {"\xf4\x90\x80\x80", VT_TEXT_NOT_UTF8, 0}, /* beyond Unicode */
	    {"\xf5\x80\x80\x80", VT_TEXT_NOT_UTF8, 0},
	    {"ab\xe2\x82", VT_TEXT_NOT_UTF8, 2}, /* cut off */
	    {"\xc3", VT_TEXT_NOT_UTF8, 0},
	    {"\xc3(", VT_TEXT_NOT_UTF8, 0},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		size_t at = 0;
		if (vt_text_find_invalid(cases[i].text, &at) != cases[i].is ||
		    (cases[i].is != VT_TEXT_OK && at != cases[i].at))
			fail_msg("case %zu: %d at %zu", i,
				 vt_text_find_invalid(cases[i].text, NULL), at);
		assert_int_equal(vt_text_bytes(cases[i].text + at) == 0,
				 cases[i].is == VT_TEXT_NOT_UTF8);
	}
	assert_int_equal(vt_text_bytes("\xe2\x82\xac!"), 3);
}

static void test_messages(void **)
{
	struct vt_fail fail = {};
	assert_int_equal(vt_text_check("a = b", "f", 1, &fail), 0);
	assert_int_equal(vt_text_check("a = \xfc", "f", 7, &fail), -EINVAL);
	assert_non_null(strstr(fail.text, "f:7: byte \\xfc is not UTF-8"));
	assert_int_equal(vt_text_check("a = \xc2\x85", "f", 8, &fail), -EINVAL);
	assert_non_null(strstr(fail.text, "f:8: control character \\xc2\\x85 in the line"));
	assert_int_equal(vt_text_check("a = b\xe2\x80\x8b", "f", 9, &fail), -EINVAL);
	assert_non_null(strstr(fail.text, "f:9: control character \\xe2\\x80\\x8b in the line"));
}

static void test_blanks(void **)
{
	static const struct {
		const char *text;
		size_t bytes;
	} cases[] =
	    {{" x", 1}, {"\t", 1}, {"\xc2\xa0x", 2}, {"\xe2\x80\xaf", 3}, {"\xe3\x80\x80", 3},
	     {"", 0},	{"x ", 0}, {"\xc2", 0},	     {"\xa0", 0},	  {"\xe2\x80\x8b", 0},
	     {"\n", 0}};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
		assert_int_equal(vt_text_blank(cases[i].text), cases[i].bytes);
}

static void test_escapes(void **)
{
	static const char text[] = "a b\n<c\xc2\xa0 d>\n\xfc=\xe2\x80\x9c";
	char out[VT_ESCAPED_MAX];
	struct vt_fail fail = {};
	assert_string_equal(vt_text_beyond_ascii(out, text, 1, 1), "");
	assert_string_equal(vt_text_beyond_ascii(out, text, 2, 0), "\\xc2\\xa0");
	assert_string_equal(vt_text_beyond_ascii(out, text, 2, 99), "");
	assert_string_equal(vt_text_beyond_ascii(out, text, 3, 1), "\\xfc");
	assert_string_equal(vt_text_beyond_ascii(out, text, 3, 2), "\\xe2\\x80\\x9c");
	/* libxml2 counts a column for each character */
	assert_string_equal(vt_text_beyond_ascii(out, "'\u65e5\u672c'\u00a0", 1, 5), "\\xc2\\xa0");
	assert_string_equal(vt_text_escape_first(out, "\xf0\x9f\x90\xa7!"), "\\xf0\\x9f\\x90\\xa7");
	memset(fail.text, 0xfc, sizeof fail.text - 1);
	vt_text_escape_message(&fail);
	assert_int_equal(strlen(fail.text), sizeof fail.text - 4);
}

static void test_same_address(void **)
{
	assert_true(vt_address_same("fd00::1", "fd00:0::1"));
	assert_true(vt_address_same("FD00::1", "fd00:0:0:0:0:0:0:0001"));
	assert_true(vt_address_same("::ffff:10.0.0.1", "10.0.0.1"));
	assert_true(vt_address_same("::ffff:a00:1", "10.0.0.1"));
	assert_true(vt_address_same("10.0.0.1", "10.0.0.1"));
	assert_false(vt_address_same("fd00::1", "fd00::2"));
	assert_false(vt_address_same("10.0.0.1", "10.0.0.10"));
	assert_false(vt_address_same("::10.0.0.1", "10.0.0.1"));
	/* names are compared as such */
	assert_true(vt_address_same("Host1", "host1"));
	assert_false(vt_address_same("host1", "10.0.0.1"));
	assert_false(vt_address_same("", ""));
}

static void test_address_faults(void **)
{
	static const struct {
		const char *text, *fault;
	} cases[] = {
	    {"10.0.0.1", NULL},
	    {"fd00::1", NULL},
	    {"2001:db8::1", NULL},
	    {"host1", NULL},
	    {"127.0.0.1", "host itself"},
	    {"127.8.8.8", "host itself"},
	    {"0.0.0.0", "host itself"},
	    {"224.0.0.1", "multicast"},
	    {"255.255.255.255", "broadcast"},
	    {"240.0.0.1", "reserved"},
	    {"::", "host itself"},
	    {"0:0::1", "host itself"},
	    {"ff02::1", "multicast"},
	    {"fe80::1", "can't be reached as it is written"},
	    {"::ffff:10.0.0.1", "as it is written"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		const char *fault = vt_address_fault(cases[i].text);
		if (!fault != !cases[i].fault || (fault && !strstr(fault, cases[i].fault)))
			fail_msg("%s: %s", cases[i].text, fault ? fault : "none");
	}
}

/* A name that clears the screen, and the same with a control character of Unicode. */
static void test_plain(void **)
{
	struct vt_fail fail;
	vt_fail(&fail, -EINVAL, "%s is bad",
		"a\x1b[2Jb\x7f\tc\xc2\x9b"
		"d \xc3\xa4\nnext\xc2");
	assert_string_equal(fail.text, "a?[2Jb?\tc??d \xc3\xa4\nnext\xc2 is bad");
}

static void test_names(void **)
{
	char *text = vt_with_names("the UNIT is out of date: run `vmtwin force-primary UNIT`, then "
				   "`pcs resource ban vm1-UNITED HOST`",
				   "vm1", "host2");
	assert_string_equal(text, "the UNIT is out of date: run `vmtwin force-primary vm1`, then "
				  "`pcs resource ban vm1-UNITED host2`");
	free(text);
	text = vt_with_names("`UNIT HOST`", "", "HOST");
	assert_string_equal(text, "`UNIT HOST`");
	free(text);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    cmocka_unit_test(test_names),	 cmocka_unit_test(test_text),
	    cmocka_unit_test(test_plain),	 cmocka_unit_test(test_blanks),
	    cmocka_unit_test(test_escapes),	 cmocka_unit_test(test_messages),
	    cmocka_unit_test(test_same_address), cmocka_unit_test(test_address_faults),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
