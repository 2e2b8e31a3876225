// SPDX-License-Identifier: GPL-2.0-or-later
/* Who may ask for an errand: the seal, tickets, and the unit's two hosts. */
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "daemon/errands/errands.h"
#include "errand/seal.h"

static void a_seal_needs_the_key_and_binds_each_bit(void **state)
{
	uint8_t key[ERRAND_KEY_BYTES] = {1}, other[ERRAND_KEY_BYTES] = {2};
	uint8_t packet[8 + ERRAND_SEAL_BYTES] = "request";
	(void)state;
	assert_true(errand_seal(key, 1, packet, 8));
	assert_true(errand_is_sealed(key, 1, packet, sizeof packet));
	assert_false(errand_is_sealed(other, 1, packet, sizeof packet));
	assert_false(errand_is_sealed(key, 2, packet, sizeof packet));
	for (size_t len = 0; len < sizeof packet; len++)
		assert_false(errand_is_sealed(key, 1, packet, len));
	for (size_t bit = 0; bit < 8 * sizeof packet; bit++) {
		packet[bit / 8] ^= 1u << bit % 8;
		assert_false(errand_is_sealed(key, 1, packet, sizeof packet));
		packet[bit / 8] ^= 1u << bit % 8;
	}
}

static void a_ticket_counts_once(void **state)
{
	struct errand_tickets tickets = {.next = 0};
	(void)state;
	uint64_t first = errand_ticket_give(&tickets), second = errand_ticket_give(&tickets);
	assert_false(errand_ticket_take(&tickets, 0));
	assert_false(errand_ticket_take(&tickets, first + 1));
	assert_true(errand_ticket_take(&tickets, first));
	assert_false(errand_ticket_take(&tickets, first));
	assert_true(errand_ticket_take(&tickets, second));
}

static char unit_dir[] = "/tmp/vmtwin-errands-XXXXXX";
static char site_conf[sizeof unit_dir + 16];

/* For an errand about the host, hosts is its text. */
static bool is_refused(uint32_t sender, const char *what, const char *hosts, const char *why)
{
	static struct errands_host self = {.name = "a",
					   .unit_dir = unit_dir,
					   .site_conf = site_conf,
					   .node = 1,
					   .nodes = {.count = 3,
						     .node = {{.id = 1, .name = "a"},
							      {.id = 2, .name = "b"},
							      {.id = 3, .name = "c"}}}};
	char file[128], said[512] = "";
	struct errand_msg request = {.unit = "no-such-unit", .file = file, .text = hosts};
	snprintf(file, sizeof file, "directory = /no/such/directory\nhosts = %s\n", hosts);
	snprintf(request.what, sizeof request.what, "%s", what);
	FILE *out = tmpfile();
	assert_non_null(out);
	int code = errands_run(&self, sender, &request, out);
	bool read = fseek(out, 0, SEEK_SET) == 0 && fgets(said, sizeof said, out);
	fclose(out);
	return code != 0 && read && strstr(said, why);
}

static void only_the_pair_and_only_the_list(void **state)
{
	(void)state;
	assert_true(is_refused(3, "try-create", "a b", "two hosts"));
	assert_true(is_refused(2, "try-create", "b c", "two hosts"));
	assert_false(is_refused(2, "try-create", "a b", "two hosts"));
	assert_true(is_refused(2, "sh", "a b", "cannot do this"));
}

static void a_job_is_begun_only_for_the_pair_and_from_the_list(void **state)
{
	char path[sizeof unit_dir + 16];
	(void)state;
	assert_true(is_refused(3, "begin", "shutdown\n--help", "two hosts"));
	snprintf(path, sizeof path, "%s/vm1.conf", unit_dir);
	FILE *file = fopen(path, "we");
	assert_non_null(file);
	fputs("directory = /no/such/directory\nhosts = a b\n", file);
	fclose(file);
	bool third = is_refused(3, "try-create", "a c", "two hosts") &&
		     is_refused(3, "begin", "", "two hosts") &&
		     is_refused(3, "follow", "1 0", "two hosts");
	bool peer = is_refused(2, "begin", "force-primary\n--help", "cannot do this") &&
		    is_refused(2, "follow", "1 0", "not known");
	unlink(path);
	assert_true(third);
	assert_true(peer);
}

static void setup_is_answered_only_for_the_sites_hosts(void **state)
{
	(void)state;
	snprintf(site_conf, sizeof site_conf, "%s/site", unit_dir);
	assert_true(is_refused(2, "setup-boot", "", "has not run"));
	FILE *file = fopen(site_conf, "we");
	assert_non_null(file);
	fputs("hosts = a b\n", file);
	fclose(file);
	bool third = is_refused(3, "setup-boot", "", "two hosts");
	bool peer = is_refused(2, "setup-boot", "", "two hosts");
	unlink(site_conf);
	assert_true(third);
	assert_false(peer);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_seal_needs_the_key_and_binds_each_bit),
	    cmocka_unit_test(a_ticket_counts_once),
	    cmocka_unit_test(only_the_pair_and_only_the_list),
	    cmocka_unit_test(a_job_is_begun_only_for_the_pair_and_from_the_list),
	    cmocka_unit_test(setup_is_answered_only_for_the_sites_hosts),
	};
	int failed = mkdtemp(unit_dir) ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
	rmdir(unit_dir);
	return failed;
}
