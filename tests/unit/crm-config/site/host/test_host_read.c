// SPDX-License-Identifier: GPL-2.0-or-later
/* What the check reads: the other host's facts, digests of configuration, texts of programs,
 * libvirt's XML. */
#include "tests/unit/crm-config/site/host/healthy_host.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/sysmacros.h>

static void test_facts_round(void **)
{
	struct vt_fail fail = {.code = 0};
	char *told = NULL, *again = NULL;
	size_t size = 0;
	static struct host_facts back;
	good_facts(&other, "host2");
	FILE *out = open_memstream(&told, &size);
	assert_int_equal(host_facts_print(&other, out), 0);
	fclose(out);
	assert_int_equal(host_facts_parse(&back, told, "f", &fail), 0);
	out = open_memstream(&again, &size);
	assert_int_equal(host_facts_print(&back, out), 0);
	fclose(out);
	assert_string_equal(told, again);
	assert_memory_equal(&back, &other, sizeof back);
	free(told);
	free(again);
}

static void test_facts_bad(void **)
{
	static const struct {
		const char *text, *words;
	} cases[] = {{"", "f: empty"},
		     {"host = a\n", "f:1: this is not the output of"},
		     {"facts = 2\n", "f:1: facts of another version"},
		     {"facts = 1\n", "the line 'host = NAME' is missing"},
		     {"facts = 1\nrubbish\n", "not of the form"},
		     {"facts = 1\nhost = a\nhost = b\n", "f:3: given twice: 'host'"},
		     {"facts = 1\nhost =\n", "the value is empty"},
		     {"facts = 1\nclock = soon\n", "must be a whole number: 'clock'"},
		     {"facts = 1\nclock = 1\nclock = 1\n", "given twice: 'clock'"},
		     {"facts = 1\nclock = 1111111111111111111\n", "must be a whole number"},
		     {"facts = 1\nsynchronised = perhaps\n", "must be yes or no"},
		     {"facts = 1\nunit.../x = a:1\n", "not a valid unit name"},
		     {"facts = 1\ndata.vm1 = 1\ndata.vm1 = 1\n", "given twice"},
		     {"facts = 1\nmachine.vm1 = "
		      "0123456789012345678901234567890123456789012345678901234567890123\n",
		      "too long"}};
	static struct host_facts f;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct vt_fail fail = {.code = 0};
		assert_int_equal(host_facts_parse(&f, cases[i].text, "f", &fail), -EINVAL);
		if (!strstr(fail.text, cases[i].words))
			fail_msg("'%s', not '%s'", fail.text, cases[i].words);
	}
	struct vt_fail fail = {.code = 0};
	assert_int_equal(host_facts_parse(&f, "facts = 1\nfrom.the = future\nhost = a\n", "f",
					  &fail),
			 0);
	assert_string_equal(f.host, "a");
}

static void test_facts_full(void **)
{
	static struct host_facts f;
	static char told[HOST_FACTS_BYTES_MAX];
	struct vt_fail fail = {.code = 0};
	size_t len = 0;
	len += (size_t)snprintf(told, sizeof told, "facts = 1\nhost = a\n");
	for (int i = 0; i < VT_UNITS_MAX; i++)
		len += (size_t)snprintf(told + len, sizeof told - len, "unit.vm%d = a:1\n", i);
	assert_int_equal(host_facts_parse(&f, told, "f", &fail), 0);
	assert_int_equal(f.units, VT_UNITS_MAX);
	snprintf(told + len, sizeof told - len, "unit.one-more = a:1\n");
	assert_int_equal(host_facts_parse(&f, told, "f", &fail), -EINVAL);
}

static void test_digest(void **)
{
	char a[VT_DIGEST_MAX], b[VT_DIGEST_MAX], keys[64], hash[VT_HASH_MAX], again[VT_HASH_MAX];
	struct vt_fail fail = {.code = 0};
	assert_int_equal(vt_digest_conf("port = 1\nlease_ms = 2\nstore = /a\nfence.host1 = "
					"secret\n",
					"f", a, &fail),
			 0);
	assert_null(strstr(a, "store"));
	assert_null(strstr(a, "fence"));
	assert_int_equal(vt_digest_conf("# a comment\n  lease_ms=2\n\nport =  1  \nstore = /b\n",
					"f", b, &fail),
			 0);
	assert_int_equal(vt_digest_differ(a, b, keys, sizeof keys), 0);
	assert_int_equal(vt_digest_conf("port = 2\nmode = sync\n", "f", b, &fail), 0);
	assert_int_equal(vt_digest_differ(a, b, keys, sizeof keys), 3);
	assert_string_equal(keys, "port, lease_ms, mode");
	assert_int_equal(vt_digest_conf("a:b = 1\n", "f", b, &fail), -EINVAL);
	vt_digest_text("totem {\n  token: 1\n}\n", hash);
	vt_digest_text("# new\n\ntotem {\ntoken: 1  \r\n}", again);
	assert_string_equal(hash, again);
	vt_digest_text("totem {\n  token: 2\n}\n", again);
	assert_string_not_equal(hash, again);
}

static void test_texts(void **)
{
	char version[HOST_VERSION_MAX];
	uint32_t values[] = {5, 1, 9};
	host_version_of("Pacemaker 2.1.5-4+deb12u1\nWritten by\n", version);
	assert_string_equal(version, "2.1.5-4+deb12u1");
	host_version_of("Corosync Cluster Engine, version '3.1.7'\nCopyright (c) 2006-2021",
			version);
	assert_string_equal(version, "3.1.7");
	host_version_of("none", version);
	assert_string_equal(version, "");
	assert_true(host_version_at_least("10.0", 9, 5) &&
		    host_version_at_least("6.1.0-18-amd64", 5, 10) &&
		    host_version_at_least("?", 1, 0));
	assert_false(host_version_at_least("5.9", 5, 10));
	assert_int_equal(host_median(values, 3), 5);
	assert_int_equal(host_median(values, 0), 0);
}

static void test_mounts(void **)
{
	char type[HOST_TYPE_MAX];
	bool no_barrier;
	char lines[] = "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n"
		       "2 1 8:2 / /var/lib rw,nobarrier - xfs /dev/sda2 rw\n"
		       "rubbish\n"
		       "3 1 8:3 / /srv rw - ext4 /dev/sda3 rw,barrier=0\n"
		       "4 1 0:4 / /srv rw - tmpfs tmpfs rw\n"
		       "5 1 253:4 / /srv/a\\040b rw - ext4 /dev/dm-4 rw,barrier=0\n"
		       "6 1 8:4 / /home rw - ext4 /dev/sda4 rw,barrier=1\n";
	g_autoptr(vt_mount_table) mounts = mnt_new_table();
	assert_false(host_mount_of(mounts, "/", type, &no_barrier));
	assert_false(host_mount_of(NULL, "/", type, &no_barrier));
	FILE *in = fmemopen(lines, strlen(lines), "r");
	assert_int_equal(mnt_table_parse_stream(mounts, in, "f"), 0);
	fclose(in);
	assert_true(host_mount_of(mounts, "/var/lib/x", type, &no_barrier) && no_barrier);
	assert_string_equal(type, "xfs");
	assert_true(host_mount_of(mounts, "/var/library", type, &no_barrier) && !no_barrier);
	assert_string_equal(type, "ext4");
	assert_true(host_mount_of(mounts, "/srv", type, &no_barrier) && !no_barrier);
	assert_string_equal(type, "tmpfs");
	assert_true(host_mount_of(mounts, "/srv/a b/c", type, &no_barrier) && no_barrier);
	assert_true(host_mount_of(mounts, "/home", type, &no_barrier) && !no_barrier);
	assert_string_equal(host_mounted_at(mounts, makedev(253, 4)), "/srv/a b");
	assert_null(host_mounted_at(mounts, makedev(253, 5)));
}

/* The listings are from nft 1.0.6, and are the fuzzer's seeds too. */
static void test_filters(void **)
{
	static const struct {
		const char *listing;
		bool filters;
	} cases[] = {
	    {"empty", false},
	    {"policy-drop", true},
	    {"policy-accept", false},
	    /* what libvirt makes: rejects what is forwarded, accepts what comes in */
	    {"libvirt", false},
	    {"iptables-reject", true},
	    {"iptables-drop", true},
	    /* the chains are in an order that needs more than one look */
	    {"two-jumps", true},
	    {"other-table", false},
	    {"vmap-drop", true},
	    {"vmap-accept", false},
	    {"named-vmap", true},
	    {"unnamed-chain", true},
	    /* in the manner of firewalld: a map chooses the chain of the interface's zone */
	    {"zones", true},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		g_autofree char *path =
		    g_strconcat("tests/fuzz/corpus/facts/nft-", cases[i].listing, NULL);
		g_autofree char *text = NULL;
		assert_true(g_file_get_contents(path, &text, NULL, NULL));
		if (host_nft_filters(text) != cases[i].filters)
			fail_msg("%s is misjudged", path);
		text[strlen(text) / 2] = '\0';
		assert_true(host_nft_filters(text));
	}
}

static void test_domain_xml(void **)
{
	static struct host_domain d;
	struct vt_fail fail = {.code = 0};
	assert_int_equal(
	    host_domain_parse(&d,
			      "<domain><os><type machine='pc-q35-7.2'>hvm</type></os><cpu "
			      "mode='host-passthrough'/><devices><disk type='file' "
			      "device='disk'><driver name='qemu' cache='none'/><source "
			      "file='/a/b'/><target dev='vda'/></disk><disk type='file' "
			      "device='cdrom'><target dev='sda'/><readonly/></disk><disk "
			      "type='block' device='disk'><source dev='/dev/sdb'/><target "
			      "dev='vdb'/></disk></devices></domain>",
			      &fail),
	    0);
	assert_string_equal(d.machine, "pc-q35-7.2");
	assert_string_equal(d.cpu_mode, "host-passthrough");
	assert_int_equal(d.disks, 3);
	assert_string_equal(d.disk[0].cache, "none");
	assert_string_equal(d.disk[0].source, "/a/b");
	assert_true(d.disk[0].writable && d.disk[1].file && !d.disk[1].writable && !d.disk[2].file);
	/* the agent starts the VM without a CD, but not without a disk */
	assert_int_equal(host_domain_parse(&d, "<network/>", &fail), -EINVAL);
	assert_string_equal(fail.text, "it is not the XML of a domain: it begins with <network>");
	assert_int_equal(host_domain_parse(&d, "<domain>", &fail), -EINVAL);
	assert_int_equal(host_domain_parse(&d, "<domain>\n<title>B\xfcro</title></domain>", &fail),
			 -EINVAL);
	assert_non_null(strstr(fail.text, "line 2: Input is not proper UTF-8"));
	assert_non_null(strstr(fail.text, "; save the file as UTF-8"));
	for (const char *empty = " \n"; empty; empty = *empty ? empty + 1 : NULL) {
		assert_int_equal(host_domain_parse(&d, empty, &fail), -EINVAL);
		assert_non_null(strstr(fail.text, "the file is empty"));
	}
	/* libvirt takes no other encoding, whatever the file says of itself */
	assert_int_equal(host_domain_parse(&d,
					   "<?xml version='1.0' "
					   "encoding='ISO-8859-1'?>\n<domain><title>B\xfcro</"
					   "title></"
					   "domain>",
					   &fail),
			 -EINVAL);
	assert_int_equal(host_domain_parse(&d, "<domain>\n<name\xc2\xa0x='1'/></domain>", &fail),
			 -EINVAL);
	assert_non_null(strstr(fail.text, "line 2: "));
	assert_non_null(strstr(fail.text, "the line contains \\xc2\\xa0"));
	assert_int_equal(host_domain_parse(&d, "<!DOCTYPE domain SYSTEM 'x'><domain/>", &fail),
			 -EINVAL);
}

static void test_capabilities_xml(void **)
{
	static struct host_facts f;
	assert_int_equal(host_capabilities_parse(
			     &f,
			     "<capabilities><host><cpu><arch>x86_64</arch><model>EPYC</"
			     "model><vendor>AMD</vendor></cpu></host><guest><arch "
			     "name='i686'><machine>isapc</machine></arch></guest><guest><arch "
			     "name='x86_64'><machine>pc-q35-7.2</machine><machine "
			     "canonical='pc-q35-7.2'>q35</machine><machine>q35</machine></"
			     "arch></guest></capabilities>",
			     "x86_64"),
			 0);
	assert_string_equal(f.cpu, "AMD EPYC");
	assert_string_equal(f.machines, "pc-q35-7.2 q35");
	assert_int_equal(host_capabilities_parse(&f, "<domain/>", "x86_64"), -EINVAL);
	char *xml = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&xml, &size);
	fprintf(out, "<capabilities><guest><arch name='x86_64'>");
	for (int i = 0; i < 1000; i++)
		fprintf(out, "<machine>machine-%d</machine>", i);
	fprintf(out, "</arch></guest></capabilities>");
	fclose(out);
	assert_int_equal(host_capabilities_parse(&f, xml, "x86_64"), 0);
	assert_non_null(strstr(f.machines, " ..."));
	free(xml);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    cmocka_unit_test(test_facts_round),
	    cmocka_unit_test(test_facts_bad),
	    cmocka_unit_test(test_facts_full),
	    cmocka_unit_test(test_digest),
	    cmocka_unit_test(test_texts),
	    cmocka_unit_test(test_mounts),
	    cmocka_unit_test(test_filters),
	    cmocka_unit_test(test_domain_xml),
	    cmocka_unit_test(test_capabilities_xml),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
