// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include <errno.h>
#include <string.h>

#include "base/data/buf.h"
#include "protocol/wire/removals.h"
#include "protocol/wire/renames.h"

static size_t encode(uint8_t *payload, size_t room)
{
	struct vt_wbuf w;
	vt_wbuf_init(&w, payload, room);
	vt_put_u8(&w, REMOVALS_LETTER);
	vt_put_u64(&w, removals_entry(REMOVAL_GONE, "tpm/old", strlen("tpm/old")));
	vt_put_u64(&w, removals_entry(REMOVAL_REPLACED, "vm1.xml", strlen("vm1.xml")));
	return w.len;
}

static void covers_a_name_and_all_below_it(void **)
{
	uint8_t payload[32];
	struct removals list;
	assert_int_equal(removals_decode(&list, payload, encode(payload, sizeof payload)), 0);
	assert_true(removals_cover(&list, REMOVAL_GONE, "tpm/old"));
	assert_true(removals_cover(&list, REMOVAL_GONE, "tpm/old/state"));
	assert_false(removals_cover(&list, REMOVAL_GONE, "tpm/older"));
	assert_false(removals_cover(&list, REMOVAL_GONE, "tpm"));
	assert_true(removals_cover(&list, REMOVAL_REPLACED, "vm1.xml"));
	assert_false(removals_cover(&list, REMOVAL_GONE, "vm1.xml"));
	removals_free(&list);
	assert_false(removals_cover(&list, REMOVAL_GONE, "tpm/old"));
}

static void a_torn_entry_covers_nothing(void **)
{
	uint8_t payload[32];
	struct removals list;
	assert_int_equal(removals_decode(&list, payload, encode(payload, sizeof payload) - 1), 0);
	assert_true(removals_cover(&list, REMOVAL_GONE, "tpm/old"));
	assert_false(removals_cover(&list, REMOVAL_REPLACED, "vm1.xml"));
	removals_free(&list);
	assert_int_equal(removals_decode(&list, payload, 0), -EBADMSG);
}

/* The same frame carries lists of renames. */
static void is_no_rename(void **)
{
	uint8_t payload[32];
	struct rename_note note;
	struct vt_rbuf r;
	vt_rbuf_init(&r, payload, encode(payload, sizeof payload));
	assert_int_not_equal(renames_get(&note, &r), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(covers_a_name_and_all_below_it),
	    cmocka_unit_test(a_torn_entry_covers_nothing),
	    cmocka_unit_test(is_no_rename),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
