// SPDX-License-Identifier: GPL-2.0-or-later
/* What is found out of a VM's hardware, and what of it arrives at the other host. */
#include "tests/unit/unit.h"

#include <glib.h>

#include "vm/disks/hardware.h"

#define VM(machine, devices) "<domain>" machine "<devices>" devices "</devices></domain>"
#define DISK(name) "<disk type='file' device='disk'><target dev='" name "'/></disk>"
#define DRIVE(name, source) \
	"<disk type='file' device='cdrom'>" source "<target dev='" name "'/></disk>"

static struct vt_hardware found;

static void inspect(const char *live, const char *next)
{
	vm_hardware_inspect(live, next, (struct vt_disks){.directory = "", .at = ""}, &found);
}

static struct vt_hardware sent(const struct vt_hardware *h, size_t max_bytes)
{
	struct vt_kv kv;
	struct vt_hardware taken;
	vt_kv_init(&kv);
	vt_hardware_put(h, max_bytes, &kv);
	assert_true(kv.len <= max_bytes);
	vt_hardware_take(&taken, &kv, "");
	return taken;
}

static void the_present_amounts_count_and_not_their_limits(void **)
{
	inspect(VM("<memory unit='GiB'>4</memory><currentMemory unit='GiB'>2</currentMemory>"
		   "<vcpu current='2'>8</vcpu>",
		   ""),
		VM("<memory unit='GiB'>2</memory><vcpu>3</vcpu>", ""));
	assert_true(found.live);
	assert_memory_equal(&found.memory_mib, &((struct vt_amount){2048, 4096, 2048}),
			    sizeof found.memory_mib);
	assert_memory_equal(&found.processors, &((struct vt_amount){2, 8, 3}),
			    sizeof found.processors);
}

static void memory_that_libvirt_has_rounded_is_no_change(void **)
{
	inspect(VM("<memory>1000448</memory>", ""), VM("<memory>1000000</memory>", ""));
	assert_int_equal(found.memory_mib.now, found.memory_mib.next);
}

static void devices_come_and_go(void **)
{
	inspect(VM("", DISK("vda") DISK("vdb") DRIVE("sda", "<source file='/iso/a b.iso'/>")),
		VM("", DISK("vda") DISK("vdc") DRIVE("sda", "") DRIVE("sdb", "") "<controller/>"));
	const struct vt_hardware h = sent(&found, VT_KV_MAX);
	assert_true(vt_hardware_same(&h, &found));
	assert_int_equal(h.disks, 3);
	assert_int_equal(h.disk[0].change, VT_DEVICE_STAYS);
	assert_int_equal(h.disk[1].change, VT_DEVICE_GOES);
	assert_int_equal(h.disk[2].change, VT_DEVICE_COMES);
	assert_string_equal(h.disk[2].name, "vdc");
	assert_string_equal(h.drive[0].medium, "/iso/a b.iso");
	assert_string_equal(h.drive[1].medium, "");
	assert_int_equal(h.drive[1].change, VT_DEVICE_COMES);
	assert_false(h.other_changes);
	inspect(VM("", ""), VM("", "<interface/>"));
	assert_true(found.other_changes);
}

static void a_vm_that_is_off_has_its_definition(void **)
{
	inspect(NULL, VM("<vcpu>2</vcpu>", DISK("vda") "<interface/>"));
	assert_true(found.known && !found.live && !found.other_changes);
	assert_int_equal(found.processors.now, 2);
	assert_int_equal(found.disk[0].change, VT_DEVICE_STAYS);
	inspect(NULL, "no XML");
	assert_false(sent(&found, VT_KV_MAX).known);
}

static void what_has_no_room_is_counted(void **)
{
	g_autoptr(GString) xml = g_string_new("<domain><devices>");
	for (unsigned i = 0; i < 30; i++)
		g_string_append_printf(xml, DISK("vd%u"), i);
	g_string_append(xml, DRIVE("sda", "") "</devices></domain>");
	inspect(NULL, xml->str);
	for (size_t room = 0; room < 1000; room++) {
		const struct vt_hardware h = sent(&found, room);
		assert_int_equal(h.disks + h.drives + h.unlisted, h.known ? 31 : 0);
	}
	assert_int_equal(sent(&found, 1000).disks, VT_HARDWARE_DISKS);
}

static void a_bad_report_names_no_device(void **)
{
	struct vt_kv kv;
	vt_kv_init(&kv);
	vt_kv_add(&kv, "hw", "1 0 0 1 1 1 1 1 1");
	vt_kv_add(&kv, "hw-disk0", "vda 3 1 1");
	vt_kv_add(&kv, "hw-drive0", "a-name-that-is-far-too-long 0 x");
	vt_hardware_take(&found, &kv, "");
	assert_true(found.known && found.disks == 0 && found.drives == 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_present_amounts_count_and_not_their_limits),
	    cmocka_unit_test(memory_that_libvirt_has_rounded_is_no_change),
	    cmocka_unit_test(devices_come_and_go),
	    cmocka_unit_test(a_vm_that_is_off_has_its_definition),
	    cmocka_unit_test(what_has_no_room_is_counted),
	    cmocka_unit_test(a_bad_report_names_no_device),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
