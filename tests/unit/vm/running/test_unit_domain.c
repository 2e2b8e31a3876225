// SPDX-License-Identifier: GPL-2.0-or-later
/* Which domain of libvirt's test driver is a unit's VM. That driver's own domain has the id 1. */
#include "tests/unit/scratch.h"

#include <errno.h>

#include "base/files/replace.h"
#include "base/text/shell.h"
#include "vm/running/connect.h"
#include "vm/running/domain.h"

#define OURS "0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11"
#define OTHER "0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a99"
#define XML(uuid, image)                                                                          \
	"<domain type='test'><name>1</name><uuid>" uuid "</uuid><memory>1024</memory><os><type>"  \
	"hvm</type></os><devices><disk type='file'><source file='" image "'/><target dev='vda'/>" \
	"</disk></devices></domain>"

static struct vt_unitconf unit = {.name = "1", .domain = "1"};
static struct vt_fail why;

static int make_unit(void **)
{
	scratch_make("mkdir -p store/data; $c store/data/disk 1M; $c other 1M");
	strcpy(unit.directory, expand("@/vm"));
	strcpy(unit.store, expand("@/store"));
	return vt_put_file(VT_WORD("%s/data", unit.store), "1.xml", expand(XML(OURS, "@/vm/disk")),
			   0600);
}

/* Returns the word for the unit's domain while libvirt has this definition, or "" for none. */
static const char *found_with(const char *xml)
{
	static char word[VT_UUID_TEXT];
	virConnectPtr conn = vm_libvirt_open("test:///default");
	virDomainPtr defined = virDomainDefineXML(conn, expand(xml));
	assert_non_null(defined);
	virDomainPtr dom = vm_domain_of_unit(conn, &unit, &why);
	word[0] = '\0';
	if (dom) {
		strcpy(word, VM_DOMAIN(dom));
		virDomainFree(dom);
	}
	virDomainUndefine(defined);
	virDomainFree(defined);
	virConnectClose(conn);
	return word;
}

static void the_vm_has_its_uuid_or_its_disks(void **)
{
	assert_string_equal(VM_DOMAIN_OF_UNIT(&unit), OURS);
	assert_string_equal(found_with(XML(OURS, "@/other")), OURS);
	assert_string_equal(found_with(XML(OTHER, "@/vm/disk")), OTHER);
}

static void another_vm_of_its_name_is_refused(void **)
{
	assert_string_equal(found_with(XML(OTHER, "@/other")), "");
	assert_int_equal(why.code, -EEXIST);
	assert_non_null(strstr(why.text, "`virsh domrename " OTHER " 1-old`"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_vm_has_its_uuid_or_its_disks),
	    cmocka_unit_test(another_vm_of_its_name_is_refused),
	};
	return cmocka_run_group_tests(tests, make_unit, scratch_remove);
}
