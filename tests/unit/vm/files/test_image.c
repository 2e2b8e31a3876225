// SPDX-License-Identifier: GPL-2.0-or-later
/* Paths of images, and the backing file that an image names. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "vm/files/image.h"

static void test_paths(void **)
{
	char out[VT_PATH_MAX];
	assert_true(vt_path_inside("/a/b", "/a") && !vt_path_inside("/ab", "/a") &&
		    !vt_path_inside("/a", "/a") && !vt_path_inside("/a/../b", "/a"));
	assert_true(vt_path_resolve_backing("/a/b/c", "d", out));
	assert_string_equal(out, "/a/b/d");
	assert_true(vt_path_resolve_backing("/a/b/c", "./../../../../d//e", out));
	assert_string_equal(out, "/d/e");
	assert_true(vt_path_resolve_backing("/a/b/c", "/x/./y", out));
	assert_string_equal(out, "/x/y");
	assert_false(vt_path_resolve_backing("/a/b", "nbd://host/x", out) ||
		     vt_path_resolve_backing("/a/b", "", out) ||
		     vt_path_resolve_backing("/a", "..", out));
}

static void test_json(void **)
{
	static const char *const none[] = {"json:{}", "json:{\"filename\":\"x\"}",
					   "json:{\"filename\":\"/x\\\"\"}",
					   "json:{\"filename\":\"/x", "json:{\"filename\""};
	char out[VT_PATH_MAX];
	assert_true(
	    vt_path_resolve_backing("/a/b",
				    "json:{\"driver\":\"qcow2\",\"file\":{\"driver\":\"file\","
				    "\"filename\": \"/c/d\"}}",
				    out));
	assert_string_equal(out, "/c/d");
	for (size_t i = 0; i < sizeof none / sizeof none[0]; i++)
		assert_false(vt_path_resolve_backing("/a/b", none[i], out));
}

static const uint8_t good[VT_IMAGE_HEAD] = {'Q', 'F', 'I', 0xfb, [7] = 3, [15] = 104, [19] = 4};

static void test_head(void **)
{
	uint8_t head[VT_IMAGE_HEAD];
	struct vt_image image;
	assert_true(vt_image_parse(good, &image));
	assert_true(image.offset == 104 && image.len == 4 && !image.data_file);
	memcpy(head, good, sizeof head);
	head[79] = 4;
	assert_true(vt_image_parse(head, &image) && image.data_file);
	head[7] = 2; /* which has no such field */
	assert_true(vt_image_parse(head, &image) && !image.data_file);
	head[18] = 4; /* a name of 1028 bytes */
	assert_true(vt_image_parse(head, &image) && image.len == 0);
	head[7] = 1;
	assert_false(vt_image_parse(head, &image));
	memset(head, 0, sizeof head);
	assert_false(vt_image_parse(head, &image));
}

static void read_file(const uint8_t *bytes, size_t len, int want, const char *name)
{
	char found[VT_PATH_MAX];
	struct vt_image image;
	FILE *file = tmpfile();
	assert_non_null(file);
	assert_int_equal(fwrite(bytes, 1, len, file), len);
	assert_int_equal(fflush(file), 0);
	assert_int_equal(vt_image_read(fileno(file), &image, found), want);
	assert_string_equal(found, name);
	fclose(file);
}

static void test_read(void **)
{
	static const uint8_t base[] = {'b', 'a', 's', 'e'};
	uint8_t bytes[108];
	char name[VT_PATH_MAX];
	struct vt_image image;
	memcpy(bytes, good, sizeof good);
	memcpy(bytes + 104, base, sizeof base);
	read_file(bytes, sizeof bytes, 1, "base");
	read_file(bytes, sizeof bytes - 1, 1, ""); /* cut in the name */
	read_file(bytes, 20, 1, "");
	read_file(bytes, 4, 0, "");
	read_file(bytes, 0, 0, "");
	int null = open("/dev/null", O_RDONLY);
	assert_int_equal(vt_image_read(null, &image, name), 0);
	close(null);
	assert_int_equal(vt_image_read(-1, &image, name), -EBADF);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    cmocka_unit_test(test_paths),
	    cmocka_unit_test(test_json),
	    cmocka_unit_test(test_head),
	    cmocka_unit_test(test_read),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
