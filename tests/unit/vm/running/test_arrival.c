// SPDX-License-Identifier: GPL-2.0-or-later
/* What a running VM needs of the host to which it moves. t_live_needs.sh has libvirt's part. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "base/text/xml.h"
#include "vm/running/arrival.h"
#include "vm/running/features.h"

static void has_features(const char *cpu, const char *of_model, const char *expected)
{
	xmlDoc *doc = vt_xml_read(cpu);
	char *used =
	    vm_features_of_guest(xmlDocGetRootElement(doc), "sse4 sse4.2 avx2 vmx-ept", of_model);
	assert_string_equal(used ? used : "unknown", expected);
	free(used);
	xmlFreeDoc(doc);
}

static void a_guest_has_what_its_host_offers_and_its_model_names(void **)
{
	has_features("<cpu mode='host-passthrough'/>", NULL, "sse4 sse4.2 avx2 vmx-ept");
	has_features("<cpu mode='maximum'><feature policy='disable' name='avx2'/>"
		     "<feature policy='require' name='sse4'/></cpu>",
		     NULL, "sse4 sse4.2 vmx-ept");
	has_features("<cpu mode='custom'/>", "svm sse4.2 vmx-ept", "sse4.2");
	has_features("<cpu mode='custom'/>", NULL, "unknown");
}

static void one_feature_is_missed_by_its_whole_name(void **)
{
	char *lacking = vm_features_lacking("fpu avx avx2 popcnt", "avx2 avx512f fpu");
	assert_string_equal(lacking, "avx popcnt");
	free(lacking);
	assert_null(vm_features_lacking("fpu", NULL));
}

static char *needs_of(const char *devices)
{
	char status[1024];
	snprintf(status, sizeof status,
		 "<domstatus><domain type='kvm'><name>my "
		 "vm</name><uuid>0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11</uuid><devices>%s</devices></"
		 "domain>"
		 "</domstatus>",
		 devices);
	char *needs = vm_arrival_needs(NULL, status, "/units/vm1");
	assert_non_null(needs);
	return needs;
}

/* Frees the needs. "": nothing is lacking. */
static const char *obstacle(char *needs)
{
	static struct vt_fail fail;
	int rc = vm_arrival_check(NULL, needs, "host2", &fail);
	free(needs);
	assert_true(rc == 0 || rc == -ENOTSUP);
	return rc == 0 ? "" : fail.text;
}

#define DISK(device, source) \
	"<disk type='file' device='" device "'><source " source "/><target dev='sda'/></disk>"

static void media_and_links_must_be_there(void **)
{
	assert_string_equal(obstacle(needs_of(DISK("cdrom", "file='/no/a&amp;b.iso'"))),
			    "its drive sda holds /no/a&b.iso, which is not on host2; copy it "
			    "there, or run `virsh "
			    "change-media 0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11 sda --eject` on the "
			    "VM's host");
	assert_string_equal(obstacle(needs_of(DISK("disk", "file='/units/vm10/a'"))),
			    "its disk sda is /units/vm10/a, which host2 lacks; provide it there");
	assert_string_equal(obstacle(needs_of(
				"<interface type='bridge'><source bridge='no0'/></interface>")),
			    "it is connected to no0, which is not on host2; create it there");
	assert_string_equal(
	    obstacle(needs_of(
		DISK("cdrom", "") DISK("cdrom", "file='/units/vm1/a.iso'")
		    DISK("cdrom",
			 "file='/no' startupPolicy='optional'") "<interface type='direct'><source "
								"dev='lo'/></interface>")),
	    "");
}

static void the_hosts_own_processor_never_passes_unseen(void **)
{
	struct vt_fail fail;
	char *needs = vm_arrival_needs(NULL,
				       "<domstatus><domain><os><type arch='x86_64'/></os>"
				       "<cpu mode='host-passthrough'/></domain></domstatus>",
				       "/u");
	assert_int_equal(vm_arrival_check(NULL, needs, "host2", &fail), -EIO);
	free(needs);
}

static void has_ht(const char *cpu, const char *expected)
{
	char *needs = vm_arrival_needs(NULL,
				       VT_WORD("<domstatus><domain><os><type "
					       "arch='x86_64'/></os>%s</domain></domstatus>",
					       cpu),
				       "/u");
	xmlDoc *doc = vt_xml_read(needs);
	assert_string_equal(vt_xml_attr(xmlDocGetRootElement(doc), "ht"), expected);
	xmlFreeDoc(doc);
	free(needs);
}

#define CHECKED(inside) "<cpu mode='custom' check='full'>" inside "</cpu>"
#define CORES "<topology sockets='1' cores='2' threads='1'/>"

static void several_cores_in_a_socket_are_told(void **)
{
	has_ht(CHECKED(CORES), "unlisted");
	has_ht(CHECKED("<topology sockets='2' cores='1' threads='2'/>"), "unlisted");
	has_ht(CHECKED(CORES "<feature policy='disable' name='ht'/>"), "unlisted");
	has_ht(CHECKED(CORES "<feature policy='require' name='ht'/>"), "listed");
	has_ht(CHECKED("<topology sockets='4' dies='1' cores='1' threads='1'/>"), "");
	has_ht(CHECKED(""), "");
	has_ht("<cpu mode='host-passthrough' check='none'>" CORES "</cpu>", "");
}

#define DEBIAN_12 7002022, 9000000
#define DEBIAN_13 10000013, 11003000

static void they_cannot_move_live_between_debian_12_and_13(void **)
{
	assert_true(vm_features_ht_is_refused("unlisted", DEBIAN_13, "fpu ht"));
	assert_true(vm_features_ht_is_refused("listed", DEBIAN_12, "fpu"));
	assert_false(vm_features_ht_is_refused("unlisted", DEBIAN_12, "fpu"));
	assert_false(vm_features_ht_is_refused("listed", DEBIAN_13, "fpu"));
	assert_false(vm_features_ht_is_refused("", DEBIAN_13, NULL));
	assert_false(vm_features_ht_is_refused("listed", 9001000, 10010000, "fpu ht"));
	assert_false(vm_features_ht_is_refused("unlisted", 10000013, 11010000, NULL));
}

static void too_many_devices_do_not_hide_the_processor(void **)
{
	static char status[4 * VM_NEEDS_MAX];
	struct vt_fail fail;
	char *at = stpcpy(status, "<domstatus><domain><os><type arch='x86_64'/></os>"
				  "<cpu mode='host-passthrough'/><devices>");
	while (at - status < 3 * VM_NEEDS_MAX)
		at = stpcpy(at, DISK("cdrom", "file='/no/a.iso'"));
	stpcpy(at, "</devices></domain></domstatus>");
	char *needs = vm_arrival_needs(NULL, status, "/u");
	assert_non_null(needs);
	assert_int_equal(vm_arrival_check(NULL, needs, "host2", &fail), -EIO);
	free(needs);
}

static void a_medium_must_have_its_size(void **)
{
	char disk[200];
	int fd = memfd_create("iso", 0);
	snprintf(disk, sizeof disk, DISK("cdrom", "file='/proc/self/fd/%d'"), fd);
	assert_string_equal(obstacle(needs_of(disk)), "");
	char *needs = needs_of(disk);
	assert_int_equal(ftruncate(fd, 2048), 0);
	assert_non_null(strstr(obstacle(needs), "is another file on host2"));
	close(fd);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_guest_has_what_its_host_offers_and_its_model_names),
	    cmocka_unit_test(one_feature_is_missed_by_its_whole_name),
	    cmocka_unit_test(media_and_links_must_be_there),
	    cmocka_unit_test(the_hosts_own_processor_never_passes_unseen),
	    cmocka_unit_test(too_many_devices_do_not_hide_the_processor),
	    cmocka_unit_test(several_cores_in_a_socket_are_told),
	    cmocka_unit_test(they_cannot_move_live_between_debian_12_and_13),
	    cmocka_unit_test(a_medium_must_have_its_size),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
