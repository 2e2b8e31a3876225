// SPDX-License-Identifier: GPL-2.0-or-later
/* The guards that look at other definitions see every way of naming a disk. With libvirt's test
 * driver, and images that qemu-img has made. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <stdlib.h>

#include "commands/steps/adopt/adopt.h"
#include "base/text/xml.h"
#include "vm/disks/disks.h"
#include "vm/disks/same_vm.h"
#include "vm/disks/volume.h"
#include "tests/unit/scratch.h"

#define VM(type, source, more)                                                                  \
	"<domain type='test'><name>web</name><uuid>7b5f0e7c-8c52-4b8e-9d5a-3f2a1c6d7e81</uuid>" \
	"<memory>1024</memory><os><type>hvm</type></os><devices><disk type='" type "'>"         \
	"<driver type='qcow2'/><source " source "/><target dev='vda'/>" more                    \
	"</disk></devices></domain>"
#define ON_FILE(name) VM("file", "file='@/" name "'", "")
#define ON_VOLUME(pool, name) VM("volume", "pool='" pool "' volume='" name "'", "")
#define POOL(name) \
	"<pool type='dir'><name>" name "</name><target><path>@/" name "</path></target></pool>"

static struct adopted_vm template;
static struct adopt_files files;
static virDomainPtr web;
static struct vt_fail why;
static char unit[64];

static int setup(void **)
{
	scratch_make("mkdir pool unit; cd pool; $c base 1M; $c own 1M; $c ../unit/own 1M; "
		     "$c -b base -F qcow2 clone; $c -b clone -F qcow2 snapshot; "
		     "$c -o data_file=@/pool/raw split 1M; ln base second-name");
	snprintf(unit, sizeof unit, "%s", expand("@/unit"));
	template.conn = virConnectOpen("test:///default");
	template.dom = virDomainLookupByName(template.conn, "test");
	return virStoragePoolFree(
		   virStoragePoolDefineXML(template.conn, expand(POOL("pool")), 0)) ||
	       virStoragePoolFree(
		   virStoragePoolDefineXML(template.conn, expand(POOL("unit")), 0)) ||
	       adopt_files_add(&files, expand("@/pool/base"), "base") ||
	       adopt_files_add(&files, expand("@/pool/raw"), "raw");
}

static int teardown(void **state)
{
	virDomainFree(web);
	adopt_vm_close(&template);
	free(files.file);
	return scratch_remove(state);
}

static void define(const char *xml)
{
	if (web)
		virDomainFree(web);
	web = virDomainDefineXML(template.conn, expand(xml));
	assert_non_null(web);
}

static int alone_beside(const char *xml)
{
	define(xml);
	return adopt_vm_check_files_unshared(&template, &files, &why);
}

static void a_template_is_in_use(void **)
{
	static const char *const users[] = {
	    ON_FILE("pool/base"),
	    ON_FILE("pool/second-name"),
	    ON_FILE("pool/split"),
	    VM("block", "dev='@/pool/clone'", ""),
	    VM("file", "file='@/pool/own'",
	       "<backingStore type='file'><format type='qcow2'/><source "
	       "file='@/pool/base'/></backingStore>"),
	    ON_VOLUME("pool", "base"),
	    ON_VOLUME("pool", "snapshot"),
	};
	for (size_t i = 0; i < sizeof users / sizeof users[0]; i++)
		if (alone_beside(users[i]) != -EBUSY)
			fail_msg("not seen: %s", users[i]);
	assert_non_null(strstr(why.text, expand("convert -O qcow2 @/pool/snapshot FILE")));
	assert_int_equal(alone_beside(ON_VOLUME("pool", "own")), 0);
}

static void what_a_clone_runs_with_counts(void **)
{
	define(ON_FILE("pool/clone"));
	assert_int_equal(virDomainCreate(web), 0);
	assert_int_equal(alone_beside(ON_FILE("pool/own")), -EBUSY);
	assert_int_equal(virDomainDestroy(web), 0);
	assert_int_equal(alone_beside(ON_FILE("pool/own")), 0);
}

static bool is_same(const char *theirs, const char *ours)
{
	define(theirs);
	DEF_AUTO struct def_vm def = def_read(expand(ours));
	return vm_is_same(web, &def, unit, unit);
}

static void a_namesake_is_known_by_its_images(void **)
{
	assert_true(is_same(ON_VOLUME("unit", "older"), ON_FILE("unit/own")));
	assert_true(is_same(ON_VOLUME("pool", "own"), ON_FILE("pool/own")));
	assert_true(is_same(ON_VOLUME("gone", "own"), ON_VOLUME("gone", "own")));
	assert_false(is_same(ON_VOLUME("pool", "own"), ON_VOLUME("unit", "own")));
	assert_false(is_same(ON_VOLUME("gone", "own"), ON_VOLUME("lost", "own")));
	assert_false(is_same(ON_FILE("pool/clone"), ON_FILE("pool/base")));
}

static void volumes_are_images_of_the_unit(void **)
{
	const struct vt_disks walk = vt_disks_with_volumes(template.conn, unit, unit);
	assert_int_equal(vm_disks_in_unit(expand(ON_VOLUME("unit", "own")), walk), 1);
	assert_int_equal(vm_disks_in_unit(expand(ON_VOLUME("unit", "gone")), walk), -1);
	assert_int_equal(vm_disks_in_unit(expand(ON_VOLUME("pool", "own")), walk), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_template_is_in_use),
	    cmocka_unit_test(what_a_clone_runs_with_counts),
	    cmocka_unit_test(a_namesake_is_known_by_its_images),
	    cmocka_unit_test(volumes_are_images_of_the_unit),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
