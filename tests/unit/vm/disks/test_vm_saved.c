// SPDX-License-Identifier: GPL-2.0-or-later
/* The saved definition: libvirt's XML and what vmtwin adds to it. */
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/text/xml.h"
#include "vm/disks/saved.h"

#define XML "<domain>\n  <name>vm1</name>\n</domain>\n"

static struct vm_saved saved, found;

static int teardown(void **)
{
	vm_saved_free(&saved);
	vm_saved_free(&found);
	return 0;
}

static void parse(const char *text)
{
	vm_saved_free(&found);
	vm_saved_parse(text, &found);
}

static char *print(void)
{
	vm_saved_free(&saved);
	saved = (struct vm_saved){.host = "xn--host-1",
				  .off = true,
				  .former = "b--",
				  .former_sum = UINT64_MAX};
	*vm_saved_add_disk(&saved, "vda") =
	    (struct vm_disk){.target = "vda", .outside = "/a b/%--"};
	*vm_saved_add_disk(&saved, "vdb") =
	    (struct vm_disk){.target = "vdb", .image = "%", .format = "raw"};
	vm_states_add(&saved.states, "/a/-->");
	*vm_saved_add(&saved) = (struct vm_unused){.path = "/a/vm 1--s%",
						   .written = {.tv_sec = 1766009999, .tv_nsec = 42},
						   .size = 196616};
	*vm_saved_add(&saved) = (struct vm_unused){.path = "/a/-->\n<x>",
						   .written = {.tv_sec = -1, .tv_nsec = 999999999},
						   .size = UINT64_MAX,
						   .writer = VM_WRITER_UNKNOWN};
	*vm_saved_add(&saved) = (struct vm_unused){.path = "/a/backup", .writer = VM_WRITER_OTHER};
	char *text = vm_saved_format(XML, &saved);
	assert_non_null(text);
	return text;
}

static void test_round(void **)
{
	char *text = print();
	parse(text);
	assert_true(found.intact);
	assert_string_equal(found.host, "xn--host-1");
	assert_int_equal(found.xml_len, strlen(XML));
	assert_int_equal(found.unused_count, 3);
	for (int i = 0; i < 3; i++) {
		assert_string_equal(found.unused[i].path, saved.unused[i].path);
		assert_int_equal(found.unused[i].written.tv_sec, saved.unused[i].written.tv_sec);
		assert_int_equal(found.unused[i].written.tv_nsec, saved.unused[i].written.tv_nsec);
		assert_int_equal(found.unused[i].size, saved.unused[i].size);
		assert_int_equal(found.unused[i].writer, saved.unused[i].writer);
	}
	assert_true(found.off);
	assert_string_equal(found.former, "b--");
	assert_int_equal(found.former_sum, UINT64_MAX);
	assert_int_equal(found.sum, vm_saved_sum(XML));
	assert_true(vm_states_have(&found.states, "/a/-->"));
	assert_int_equal(found.disk_count, 2);
	assert_memory_equal(found.disk, saved.disk, 2 * sizeof *found.disk);
	/* libvirt takes the file as it is */
	xmlDoc *doc = vt_xml_read(text);
	assert_non_null(doc);
	assert_true(vt_xml_is(xmlDocGetRootElement(doc), "domain"));
	xmlFreeDoc(doc);
	free(text);
}

/* Whatever a person does to it, it is that person's from then on. */
static void test_edited(void **)
{
	static const char *const none[] = {"", XML, "<!-- Saved by vmtwin on ",
					   XML "<!-- Saved by vmtwin on host1 (zz).\n-->\n"};
	char *text = print();
	*strchr(text, '1') = '2';
	parse(text);
	assert_false(found.intact);
	assert_int_equal(found.xml_len, strlen(XML));
	assert_int_equal(found.unused_count, 3);
	free(text);
	text = print();
	text[strlen(text) - 1] = '\0'; /* cut short */
	parse(text);
	assert_false(found.intact);
	free(text);
	for (size_t i = 0; i < sizeof none / sizeof none[0]; i++) {
		parse(none[i]);
		assert_false(found.intact);
		assert_int_equal(found.xml_len, strlen(none[i]));
		assert_string_equal(found.host, "");
	}
}

/* libvirt keeps no comments, but a person may have pasted a saved file into a definition: the last
 * comment is vmtwin's. */
static void test_saved_twice(void **)
{
	char *inner = print(), *text = vm_saved_format(inner, &saved);
	parse(text);
	assert_true(found.intact);
	assert_int_equal(found.xml_len, strlen(inner));
	free(text);
	free(inner);
}

/* There is no limit that a VM's old snapshots could reach. */
static void test_many(void **)
{
	char path[32];
	vm_saved_free(&saved);
	for (int i = 0; i < 5000; i++)
		snprintf(vm_saved_add(&saved)->path, VT_PATH_MAX, "/a/vm1.s%d", i);
	char *text = vm_saved_format(XML, &saved);
	parse(text);
	assert_true(found.intact);
	for (int i = 0; i < 5000; i += 499) {
		snprintf(path, sizeof path, "/a/vm1.s%d", i);
		assert_string_equal(found.unused[i].path, path);
	}
	free(text);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    cmocka_unit_test(test_round),
	    cmocka_unit_test(test_edited),
	    cmocka_unit_test(test_saved_twice),
	    cmocka_unit_test(test_many),
	};
	return cmocka_run_group_tests(tests, NULL, teardown);
}
