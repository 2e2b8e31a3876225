// SPDX-License-Identifier: GPL-2.0-or-later
/* The differences of two configurations, as people see them. */
#include "tests/unit/unit.h"

#include <glib.h>
#include <libxml/parser.h>

#include "crm-config/plan/cib/normal.h"

#define PAIR(name, value) "<nvpair name='" name "' value='" value "'/>"
#define HEAD "<resources><primitive id='f'><instance_attributes>"
#define TAIL "</instance_attributes></primitive></resources>"
#define DEVICE(ip, password) HEAD PAIR("ip", ip) PAIR("password", password) TAIL

static struct config_lines lines_of(const char *xml)
{
	xmlDoc *doc = xmlParseDoc((const xmlChar *)xml);
	struct config_lines lines = config_normal_of(xmlDocGetRootElement(doc)->children);
	xmlFreeDoc(doc);
	return lines;
}

static void a_secret_is_compared_but_not_shown(void **)
{
	char text[512] = "";
	struct config_lines before = lines_of(DEVICE("a", "x")), after = lines_of(DEVICE("b", "y"));
	FILE *out = fmemopen(text, sizeof text, "w");
	config_lines_diff(out, &before, &after);
	fclose(out);
	assert_string_equal(text, "- primitive f: param ip=a\n"
				  "+ primitive f: param ip=b\n"
				  "- primitive f: param password=(not shown)\n"
				  "+ primitive f: param password=(not shown)\n");
	config_lines_free(&before);
	config_lines_free(&after);
}

static void long_values_are_compared_to_their_end(void **)
{
	g_autofree char *one = g_strdup_printf(DEVICE("%04000d", "x"), 1);
	g_autofree char *two = g_strdup_printf(DEVICE("%04000d", "x"), 2);
	struct config_lines before = lines_of(one), after = lines_of(two);
	assert_false(config_lines_same(&before, &after));
	config_lines_free(&before);
	config_lines_free(&after);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(a_secret_is_compared_but_not_shown),
					   cmocka_unit_test(long_values_are_compared_to_their_end)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
