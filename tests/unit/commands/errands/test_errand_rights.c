// SPDX-License-Identifier: GPL-2.0-or-later
/* Who may ask for an errand: the seal, tickets, and the unit's two hosts. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "commands/errands/errands.h"
#include "cluster/errand/seal.h"

static void a_seal_needs_the_key_and_binds_each_bit(void **)
{
	uint8_t key[ERRAND_KEY_BYTES] = {1}, other[ERRAND_KEY_BYTES] = {2};
	uint8_t packet[8 + ERRAND_SEAL_BYTES] = "request";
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

static void a_ticket_counts_once(void **)
{
	struct errand_tickets tickets = {.next = 0};
	uint64_t first = errand_ticket_issue(&tickets), second = errand_ticket_issue(&tickets);
	assert_false(errand_ticket_redeem(&tickets, 0));
	assert_false(errand_ticket_redeem(&tickets, first + 1));
	assert_true(errand_ticket_redeem(&tickets, first));
	assert_false(errand_ticket_redeem(&tickets, first));
	assert_true(errand_ticket_redeem(&tickets, second));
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
	enum exit_code code = errands_run(&self, sender, &request, out);
	bool read = fseek(out, 0, SEEK_SET) == 0 && fgets(said, sizeof said, out);
	fclose(out);
	return code != EX_DONE && read && strstr(said, why);
}

static void only_the_pair_and_only_the_list(void **)
{
	assert_true(is_refused(3, "try-create", "a b", "two hosts"));
	assert_true(is_refused(2, "try-create", "b c", "two hosts"));
	assert_false(is_refused(2, "try-create", "a b", "two hosts"));
	assert_true(is_refused(2, "sh", "a b", "cannot do this"));
}

/* No program is really started. */
pid_t fork(void)
{
	errno = EAGAIN;
	return -1;
}

static bool is_begun(uint32_t sender, const char *words)
{
	return is_refused(sender, "begin", words, "cannot be started");
}

#define PATH_BYTES (sizeof unit_dir + 32)

static void add_unit(char path[PATH_BYTES], const char *name, const char *hosts)
{
	snprintf(path, PATH_BYTES, "%s/%s.conf", unit_dir, name);
	FILE *file = fopen(path, "we");
	assert_non_null(file);
	fprintf(file, "directory = /no/such/directory\nhosts = %s\n", hosts);
	fclose(file);
}

static void a_job_is_begun_only_for_the_pair_and_from_the_list(void **)
{
	char path[PATH_BYTES];
	assert_true(is_refused(3, "begin", "shutdown\n--help", "two hosts"));
	assert_true(is_begun(3, "protect\n--unit\nvm1\n--to\nc\n--\nvm1"));
	add_unit(path, "vm1", "a b");
	bool third = is_refused(3, "try-create", "a c", "two hosts") &&
		     is_refused(3, "begin", "", "two hosts") &&
		     is_refused(3, "room", "/", "two hosts") &&
		     is_refused(3, "settings", "", "two hosts") &&
		     is_refused(3, "secrets", "", "two hosts") &&
		     is_refused(3, "may-stop", "", "two hosts") &&
		     is_refused(3, "history", "/\n/", "two hosts") &&
		     is_refused(3, "keep-record", "{}", "two hosts") &&
		     is_refused(3, "drop-record", "{}", "two hosts") &&
		     is_refused(3, "interrupt", "1", "two hosts") &&
		     is_refused(3, "follow", "1 0", "two hosts");
	bool peer = is_refused(2, "begin", "force-primary\n--help", "cannot do this") &&
		    is_refused(2, "room", "no path", "not known") &&
		    !is_refused(2, "room", "/tmp/no/such/store", "") &&
		    is_refused(2, "follow", "1 0", "not known");
	unlink(path);
	assert_true(third);
	assert_true(peer);
}

static void only_the_pair_ends_a_vm_or_sees_its_screen(void **)
{
	char path[PATH_BYTES];
	add_unit(path, "no-such-unit", "a b");
	bool third = is_refused(3, "switch-off", "", "two hosts") &&
		     is_refused(3, "send-file", "/etc/hostname", "two hosts") &&
		     is_refused(3, "screen", "screen", "two hosts");
	bool peer = is_refused(2, "screen", "", "cannot do this") &&
		    is_refused(2, "screen", "screen\n0123456789abcdef", "cannot do this") &&
		    is_refused(2, "begin", "screen-here\nno-such-unit\nserial", "cannot do this");
	unlink(path);
	assert_true(third);
	assert_true(peer);
}

/* The words are those that release 0.2.0 sends. */
static void a_job_is_begun_only_for_the_hosts_of_its_unit(void **)
{
	static const char *const jobs[] = {
	    "on\na\nforce-primary\nvm1\n--yes",
	    "on\na\nexplain\nvm1",
	    "verify\nvm1\n--json",
	    "force-start\nvm1\n--dry-run",
	    "set\n--restart\nvm1\nmode=semi\nrestarts=",
	    "add-disk\n--\nvm1\n1G",
	    "remove-disk\n--yes\n--\nvm1\nvdb",
	    "edit\n--\nvm1\n--edit\n--boot\nhd",
	    "rename-here\n--\nunit\nvm1\nerp\nERP",
	    "import-disk\n--\nvm1\nvdb",
	    "tune-disks\n--\nvm1",
	    "repair-disks\n--\nvm1",
	    "grow-disk\n--\nvm1\nvda\n1G",
	    "snapshot\n--delete\n--\nvm1",
	    "revert\n--yes\n--\nvm1",
	    "delete-here\n--yes\n--\nvm1",
	    "live\nmove\nvm1\na\nvm1",
	    "peer-archive\nvm1",
	    "protect\n--dry-run\n--unit\nvm1\n--to\nb\n--\nVM 1",
	};
	char with_b[PATH_BYTES], with_c[PATH_BYTES];
	add_unit(with_b, "vm1", "a b");
	add_unit(with_c, "vm2", "a c");
	for (size_t i = 0; i < sizeof jobs / sizeof jobs[0]; i++) {
		assert_true(is_begun(2, jobs[i]));
		assert_true(is_refused(3, "begin", jobs[i], "two hosts"));
	}
	assert_true(is_begun(3, "protect\n--unit\nvm3\n--\nvm3"));
	assert_true(is_begun(3, "shutdown\n--site\n--within\n50s\n--dry-run"));
	assert_true(is_refused(3, "begin", "protect\n--all", "cannot do this"));
	assert_true(is_refused(2, "begin", "set\nvm1\nmode=semi\n--later", "cannot do this"));
	unlink(with_b);
	unlink(with_c);
}

static void setup_is_answered_only_for_the_sites_hosts(void **)
{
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
	    cmocka_unit_test(a_job_is_begun_only_for_the_hosts_of_its_unit),
	    cmocka_unit_test(only_the_pair_ends_a_vm_or_sees_its_screen),
	    cmocka_unit_test(setup_is_answered_only_for_the_sites_hosts),
	};
	int failed = 1;
	if (mkdtemp(unit_dir))
		failed = cmocka_run_group_tests(tests, NULL, NULL);
	rmdir(unit_dir);
	return failed;
}
