// SPDX-License-Identifier: GPL-2.0-or-later
/* Which files belong to a VM that is adopted, and what changes in its definition. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include "commands/steps/adopt/adopt.h"
#include "base/process/spawn.h"
#include "tests/unit/unit.h"

#define VARS "/var/lib/libvirt/qemu/nvram/vm1_VARS.fd"

#define DISK(type, source, more)                                                              \
	"<disk type='" type                                                                   \
	"' device='disk'><driver name='qemu' type='qcow2' cache='writeback'/><source " source \
	"/><target dev='vda'/>" more "</disk>"
#define DOMAIN(os, devices) \
	"<domain type='kvm'><name>vm1</name><os" os "</os><devices>" devices "</devices></domain>"

static int sources(const char *xml, struct adopt_sources *s, struct vt_fail *fail)
{
	*fail = (struct vt_fail){.code = 0};
	return adopt_xml_sources(NULL, xml, "vm1", s, fail);
}

/* Into /b. names: pairs of a path and its new name. */
static char *rewrite(const char *xml, const char *const names[])
{
	struct adopt_files files = {.count = 0};
	for (; *names; names += 2)
		assert_int_equal(adopt_files_add(&files, names[0], names[1]), 0);
	char *fresh =
	    adopt_xml_rewrite(xml, &(struct adopt_rewrite){.files = &files, .directory = "/b"});
	free(files.file);
	assert_non_null(fresh);
	return fresh;
}

static void takes_what_is_written_to(void **)
{
	struct adopt_sources s;
	struct vt_fail fail;
	assert_int_equal(sources(DOMAIN(">", DISK("file", "file='/a/1'",
						  "") "<disk type='file' device='cdrom'><source "
						      "file='/a/iso'/></disk>" DISK("file",
										    "file='/a/ro'",
										    "<readonly/>")),
				 &s, &fail),
			 0);
	assert_int_equal(s.count, 1);
	assert_string_equal(s.source[0].path, "/a/1");
	assert_string_equal(s.source[0].what, "vda");
}

static void finds_the_nvram(void **)
{
	struct adopt_sources s;
	struct vt_fail fail;
	assert_int_equal(sources(DOMAIN("><nvram template='/t'>/n/vars</nvram>",
					DISK("file", "file='/a/1'", "")),
				 &s, &fail),
			 0);
	assert_string_equal(s.source[1].path, "/n/vars");
	assert_int_equal(sources(DOMAIN(" firmware='efi'>", DISK("file", "file='/a/1'", "")), &s,
				 &fail),
			 0);
	assert_string_equal(s.source[1].path, "/var/lib/libvirt/qemu/nvram/vm1_VARS.fd");
	assert_int_equal(sources(DOMAIN("><nvram type='block'><source dev='/dev/x'/></nvram>",
					DISK("file", "file='/a/1'", "")),
				 &s, &fail),
			 -ENOTSUP);
}

/* libvirt refuses a definition that has both such a loader and an NVRAM. */
static void gives_a_stateless_loader_no_nvram(void **)
{
	static const char *const os[] = {
	    " firmware='efi'><loader stateless='yes'/>",
	    "><loader readonly='yes' type='pflash' stateless='yes'>/f</loader>",
	    " firmware='efi'><loader type='rom'>/f</loader>",
	};
	for (size_t i = 0; i < sizeof os / sizeof os[0]; i++) {
		char xml[512];
		struct adopt_sources s;
		struct vt_fail fail;
		snprintf(xml, sizeof xml, DOMAIN("%s", DISK("file", "file='/a/1'", "")), os[i]);
		assert_int_equal(sources(xml, &s, &fail), 0);
		assert_int_equal(s.count, 1);
		char *fresh = rewrite(xml, ARGV("/a/1", "1", VARS, "vars"));
		assert_null(strstr(fresh, "nvram"));
		free(fresh);
	}
}

/* The guest's variables are in the firmware's own file then. */
static void takes_a_loader_that_is_written_to(void **)
{
	const char *xml = DOMAIN("><loader readonly='no' type='pflash'>/a/f</loader>",
				 DISK("file", "file='/a/1'", ""));
	struct adopt_sources s;
	struct vt_fail fail;
	assert_int_equal(sources(xml, &s, &fail), 0);
	assert_int_equal(s.count, 2);
	assert_string_equal(s.source[1].path, "/a/f");
	char *fresh = rewrite(xml, ARGV("/a/1", "1", "/a/f", "f", VARS, "vars"));
	assert_null(strstr(fresh, "nvram"));
	assert_non_null(strstr(fresh, ">/b/f</loader>"));
	free(fresh);
}

static void refuses_what_cannot_be_mirrored(void **)
{
	struct adopt_sources s;
	struct vt_fail fail;
	assert_int_equal(sources(DOMAIN(">", "<disk type='block' device='lun'><source "
					     "dev='/dev/x'/></disk>"),
				 &s, &fail),
			 -ENOTSUP);
	assert_int_equal(sources(DOMAIN(">", "<disk type='network'><source protocol='nbd'><host "
					     "socket='/s'/></source></disk>"),
				 &s, &fail),
			 -ENOTSUP);
	assert_int_equal(sources(DOMAIN(">", DISK("volume", "pool='lost' volume='v'", "")), &s,
				 &fail),
			 -ENOENT);
	assert_int_equal(sources(DOMAIN(">", DISK("file", "file='a/1'", "")), &s, &fail), -EINVAL);
	assert_int_equal(sources(DOMAIN(">", ""), &s, &fail), -ENOENT);
	assert_int_equal(sources("<network/>", &s, &fail), -EINVAL);
	assert_int_equal(sources("", &s, &fail), -EINVAL);
}

static void rewrites_paths_and_cache(void **)
{
	const char *xml =
	    DOMAIN(" firmware='efi'>",
		   DISK("file", "file='/a/1'",
			"") "<disk type='file' device='cdrom'><source file='/a/iso'/></disk>");
	struct adopt_sources s;
	struct vt_fail fail;
	assert_int_equal(sources(xml, &s, &fail), 0);
	char *fresh = rewrite(xml, ARGV("/a/1", "1", VARS, "vars"));
	assert_non_null(fresh);
	assert_non_null(strstr(fresh, "<source file=\"/b/1\"/>"));
	assert_non_null(strstr(fresh, "<source file=\"/a/iso\"/>"));
	assert_non_null(strstr(fresh, "cache=\"none\""));
	assert_non_null(strstr(fresh, "<nvram>/b/vars</nvram>"));
	free(fresh);
}

static void takes_a_varstore_as_the_nvram(void **)
{
	static const char *const xml[] =
	    {DOMAIN("><loader type='rom'>/l</loader><varstore template='/t' path='/v.json'/>",
		    DISK("file", "file='/a/1'", "")),
	     DOMAIN(" firmware='efi'><varstore/>", DISK("file", "file='/a/1'", ""))};
	static const char *const path[] = {"/v.json", "/var/lib/libvirt/qemu/varstore/vm1.json"};
	struct adopt_sources s;
	struct vt_fail fail;
	for (int i = 0; i < 2; i++) {
		assert_int_equal(sources(xml[i], &s, &fail), 0);
		assert_int_equal(s.count, 2);
		assert_string_equal(s.source[1].path, path[i]);
		char *fresh = rewrite(xml[i], ARGV("/a/1", "1", path[i], "vars"));
		assert_non_null(strstr(fresh, " path=\"/b/vars\"/>"));
		assert_null(strstr(fresh, "nvram"));
		free(fresh);
	}
}

static void takes_a_device_and_leaves_what_is_shared(void **)
{
	struct adopt_sources s;
	struct vt_fail fail;
	assert_int_equal(sources(DOMAIN(">", DISK("block", "dev='/dev/lun'", "<shareable/>")
						 DISK("network", "protocol='rbd'", "")
						     DISK("block", "dev='/dev/x'", "")),
				 &s, &fail),
			 0);
	assert_int_equal(s.count, 1);
	assert_string_equal(s.source[0].path, "/dev/x");
}

static void rewrites_a_snapshot(void **)
{
	char *fresh = rewrite("<domainsnapshot><memory snapshot='external' "
			      "file='/a/memory'/><disks><disk name='vda' type='file'><driver "
			      "type='qcow2'/><source file='/a/top'/></disk></disks>" DOMAIN(
				  " firmware='efi'>",
				  DISK("file", "file='/a/1'",
				       "<backingStore type='block'><source "
				       "dev='/a/lv'/></backingStore>")) "</domainsnapshot>",
			      ARGV("/a/memory", "memory", "/a/top", "top", "/a/1", "1", "/a/lv",
				   "lv", VARS, "vars"));
	assert_null(strstr(fresh, "/a/"));
	assert_non_null(strstr(fresh, "<driver type=\"qcow2\"/><source file=\"/b/top\"/>"));
	assert_non_null(strstr(fresh, "<backingStore type=\"file\"><source file=\"/b/lv\"/>"));
	assert_non_null(strstr(fresh, "<nvram>/b/vars</nvram>"));
	free(fresh);
}

static void keep_note(void *ctx, const char *text)
{
	char *all = ctx;
	strcat(strcat(all, text), "\n");
}

static void names_what_is_left_behind(void **)
{
	char notes[1000] = "";
	adopt_xml_left_behind(
	    NULL,
	    DOMAIN(">",
		   DISK("file", "file='/a/1'", "") DISK("file", "file='/b/ro'", "<readonly/>")
		       DISK("file", "file='/vm/ro'",
			    "<readonly/>") "<disk type='file' device='cdrom'><source "
					   "file='/vm1/iso'/></disk><disk type='file' "
					   "device='cdrom'><source file='/vm/iso'/></disk><disk "
					   "type='file' device='cdrom'/><disk type='block' "
					   "device='cdrom'><source dev='/dev/sr0'/></disk>"),
	    "/vm", keep_note, notes);
	assert_string_equal(notes,
			    "/b/ro; put it on the other host too, or take the disk out of the VM\n"
			    "/vm1/iso; put it on the other host too, or eject it\n"
			    "/dev/sr0; put it on the other host too, or eject it\n");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(takes_what_is_written_to),
	    cmocka_unit_test(finds_the_nvram),
	    cmocka_unit_test(takes_a_varstore_as_the_nvram),
	    cmocka_unit_test(gives_a_stateless_loader_no_nvram),
	    cmocka_unit_test(takes_a_loader_that_is_written_to),
	    cmocka_unit_test(refuses_what_cannot_be_mirrored),
	    cmocka_unit_test(rewrites_paths_and_cache),
	    cmocka_unit_test(takes_a_device_and_leaves_what_is_shared),
	    cmocka_unit_test(rewrites_a_snapshot),
	    cmocka_unit_test(names_what_is_left_behind),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
