// SPDX-License-Identifier: GPL-2.0-or-later
/* Durations and sizes, alone and as the values of keys. */
#include "tests/unit/unit.h"

#include <string.h>

#include "base/conf/alertconf.h"
#include "base/conf/digest.h"
#include "base/conf/duration.h"
#include "base/conf/hostconf.h"
#include "base/conf/quantity.h"
#include "base/conf/unitconf.h"
#include "base/conf/unitfile.h"

#define UNIT "directory = /srv/vm1\nhosts = a b\n"
#define REFUSED UINT64_MAX

static uint64_t ms_of(const char *text)
{
	uint64_t ms;
	if (vt_duration_parse(text, 1000, &ms))
		return ms;
	return REFUSED;
}

static uint64_t mib_of(const char *text)
{
	uint64_t mib;
	if (vt_size_parse(text, 0, &mib))
		return mib;
	return REFUSED;
}

static void durations(void **)
{
	static const char *const bad[] = {"",
					  "s",
					  "-1s",
					  "1,5h",
					  "1.2.3s",
					  "0.5ms",
					  "1e3",
					  "1 2",
					  "1h 30",
					  "5 parsecs",
					  "1in",
					  "18446744073709551617",
					  "213503982335d",
					  "213503982334d 1d"};
	assert_int_equal(ms_of("90"), 90000);
	assert_int_equal(ms_of("2.5min"), 150000);
	assert_int_equal(ms_of("0.5h"), 1800000);
	assert_int_equal(ms_of(" 1.001 Seconds "), 1001);
	assert_int_equal(ms_of("1d 1h30m"), 91800000);
	for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
		assert_int_equal(ms_of(bad[i]), REFUSED);
}

static void sizes(void **)
{
	static const char *const bad[] = {"",	  "100", "1.5M",	   "1.1G",
					  "1G1M", "1Gi", "17592186044417T"};
	assert_int_equal(mib_of("1.5T"), 1536 * 1024);
	assert_int_equal(mib_of("100 G"), 102400);
	assert_int_equal(mib_of("500mb"), 500);
	for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
		assert_int_equal(mib_of(bad[i]), REFUSED);
}

static void pacemaker_reads_less(void **)
{
	uint32_t ms;
	assert_true(vt_time_parse("2.5min", &ms));
	assert_int_equal(ms, 120000);
	assert_false(vt_time_parse("1d", &ms));
	assert_false(vt_time_parse("1h 30min", &ms));
	assert_false(vt_time_parse("1.5.5s", &ms));
}

static void keys_take_units(void **)
{
	struct vt_unitconf unit;
	struct vt_hostconf host;
	struct vt_alertconf alert;
	assert_int_equal(vt_unitconf_parse(&unit, "vm1",
					   UNIT "lease_ms = 0.75 min # long\nlag_max_mib = 0.25G",
					   "f", NULL),
			 0);
	assert_int_equal(unit.lease_ms, 45000);
	assert_int_equal(unit.lag_max_mib, 256);
	assert_true(vt_unitconf_parse(&unit, "vm1", UNIT "lag_max_s = 2.5s", "f", NULL) < 0);
	assert_int_equal(vt_hostconf_parse(&host, "start_alone_after_s = 5m", "f", NULL), 0);
	assert_int_equal(host.start_alone_s, 300);
	assert_int_equal(vt_alertconf_parse(&alert, "patience_s = 1h", "f", NULL), 0);
	assert_int_equal(alert.patience_s, 3600);
}

static void written_for_every_release(void **)
{
	static const char *const cases[][2] = {
	    {"guest_timeout=5m", "guest_timeout = 300\n"},
	    {"token_ms = 8 s", "token_ms = 8000\n"},
	    {"restart_window=1.5h", "restart_window = 90min\n"},
	    {"restart_window=2.0h", "restart_window = 2h\n"},
	    {"restart_window=7d", "restart_window = 168h\n"},
	    {"restart_window=60min", "restart_window = 60min\n"},
	    {"cluster=5m", "cluster = 5m\n"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		char text[VT_CONF_FILE_MAX] = UNIT, of_typed[VT_DIGEST_MAX], of_file[VT_DIGEST_MAX];
		assert_int_equal(vt_unitfile_edit(text, "vm1", "f", cases[i][0], NULL), 0);
		assert_string_equal(text + strlen(UNIT), cases[i][1]);
		assert_int_equal(vt_digest_conf(cases[i][0], "f", of_typed, NULL), 0);
		assert_int_equal(vt_digest_conf(cases[i][1], "f", of_file, NULL), 0);
		assert_string_equal(of_typed, of_file);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(durations),
	    cmocka_unit_test(sizes),
	    cmocka_unit_test(pacemaker_reads_less),
	    cmocka_unit_test(keys_take_units),
	    cmocka_unit_test(written_for_every_release),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
