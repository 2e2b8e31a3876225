// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include <errno.h>
#include <sys/stat.h>

#include "protocol/wire/compare.h"

static const struct compare_entry file = {.name = "disk.raw",
					  .file = 0x1122334455667788,
					  .mode = S_IFREG | 0640,
					  .uid = 64055,
					  .gid = 7,
					  .size = 1ull << 40,
					  .xattrs = 5,
					  .target = 6};

/* The layout is what the peer of another release sees. */
static void layout(void **)
{
	static const uint8_t expected[COMPARE_HEAD] = {1, 0,	0,    0,    0,	  0, 0,
						       0, 0xfb, 0xff, 0xff, 0xff, 2, 1};
	struct compare_msg in = {.token = 1, .error = -5, .value = 0x102}, out;
	uint8_t bytes[COMPARE_HEAD + 3] = {};
	struct vt_wbuf w;
	vt_wbuf_init(&w, bytes, sizeof bytes);
	compare_put_head(&w, &in);
	assert_int_equal(w.len, COMPARE_HEAD);
	assert_memory_equal(bytes, expected, COMPARE_HEAD);
	assert_int_equal(compare_get(&out, bytes, sizeof bytes), 0);
	assert_true(out.token == 1 && out.error == -5 && out.value == 0x102);
	assert_true(out.rest == bytes + COMPARE_HEAD && out.rest_len == 3);
	for (size_t len = 0; len < COMPARE_HEAD; len++)
		assert_int_equal(compare_get(&out, bytes, len), -EBADMSG);
}

static size_t encode(const struct compare_entry *e, uint8_t *out)
{
	struct vt_wbuf w;
	vt_wbuf_init(&w, out, COMPARE_ENTRY_MAX);
	compare_put_entry(&w, e);
	assert_false(w.failed);
	return w.len;
}

static void entries(void **)
{
	uint8_t bytes[COMPARE_ENTRY_MAX];
	struct compare_entry out, longest = file;
	struct vt_rbuf r;
	size_t len = encode(&file, bytes);
	vt_rbuf_init(&r, bytes, len);
	assert_int_equal(compare_get_entry(&out, &r), 0);
	assert_true(vt_rbuf_done(&r));
	assert_string_equal(out.name, file.name);
	assert_int_equal(compare_differs(&out, &file), 0);
	for (size_t cut = 0; cut < len; cut++) {
		vt_rbuf_init(&r, bytes, cut);
		assert_int_equal(compare_get_entry(&out, &r), -EBADMSG);
	}
	memset(longest.name, 'x', METAOP_NAME_MAX);
	assert_int_equal(encode(&longest, bytes), COMPARE_ENTRY_MAX);
}

/* A name is looked up in the store: nothing may lead out of its directory. */
static void bad_names(void **)
{
	static const char *const names[] = {"", "..", "a/b", "/"};
	uint8_t bytes[COMPARE_ENTRY_MAX];
	struct compare_entry e = file;
	struct vt_rbuf r;
	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
		strcpy(e.name, names[i]);
		vt_rbuf_init(&r, bytes, encode(&e, bytes));
		assert_int_equal(compare_get_entry(&e, &r), -EBADMSG);
	}
	strcpy(e.name, "."); /* the directory itself */
	vt_rbuf_init(&r, bytes, encode(&e, bytes));
	assert_int_equal(compare_get_entry(&e, &r), 0);
}

static void differences(void **)
{
	struct compare_entry e = file;
	e.mode = S_IFREG | 0600;
	e.gid = 8;
	e.size--;
	e.xattrs++;
	assert_int_equal(compare_differs(&e, &file),
			 COMPARE_MODE | COMPARE_OWNER | COMPARE_SIZE | COMPARE_XATTRS);
	e = file;
	e.file++;
	assert_int_equal(compare_differs(&e, &file), COMPARE_OTHER);
	e = file;
	e.mode = S_IFLNK | 0640;
	assert_int_equal(compare_differs(&e, &file), COMPARE_OTHER);
	struct compare_entry link = e;
	link.mode = S_IFLNK | 0777;
	link.target++;
	assert_int_equal(compare_differs(&e, &link), COMPARE_TARGET);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(layout),
	    cmocka_unit_test(entries),
	    cmocka_unit_test(bad_names),
	    cmocka_unit_test(differences),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
