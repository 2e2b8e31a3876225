// SPDX-License-Identifier: GPL-2.0-or-later
/* How memory and processors of a definition change. */
#include "tests/unit/unit.h"

#include "base/text/shell.h"
#include "vm/definition/resize.h"
#include "vm/disks/disks.h"

#define MEMORY(most, now)                                                             \
	"<memory unit=\"KiB\">" most "</memory><currentMemory unit=\"KiB\">" now "</" \
										 "currentMemory>"
#define TOPOLOGY(sockets, cores, threads)                                                        \
	"<cpu><topology sockets=\"" sockets "\" cores=\"" cores "\" threads=\"" threads "\"/></" \
											"cpu>"
#define CELLS "<cpu><numa><cell id=\"0\"/></numa></cpu>"

/* One of kib and count is 0. `after` is NULL if the change is to be refused. */
static void expect(const char *before, uint64_t kib, unsigned count, const char *after)
{
	DEF_AUTO struct def_vm def = def_read(VT_WORD("<domain>%s</domain>", before));
	assert_true(def.valid);
	bool is_done;
	if (kib)
		is_done = vm_resize_memory(&def, kib);
	else
		is_done = vm_resize_processors(&def, count);
	assert_int_equal(is_done, after != NULL);
	g_autofree char *xml = vm_disks_format_device(def.node);
	assert_string_equal(xml, VT_WORD("<domain>%s</domain>", after ? after : before));
}

static void memory_follows_with_its_maximum(void **)
{
	expect(MEMORY("2048", "2048"), 4096, 0, MEMORY("4096", "4096"));
	expect(MEMORY("2048", "2048"), 1024, 0, MEMORY("1024", "1024"));
}

static void room_for_a_live_change_stays(void **)
{
	expect(MEMORY("8192", "2048"), 4096, 0, MEMORY("8192", "4096"));
	expect(MEMORY("8192", "2048"), 9216, 0, MEMORY("9216", "9216"));
	expect("<vcpu current=\"1\">4</vcpu><vcpus/>", 0, 2, "<vcpu current=\"2\">4</vcpu>");
	expect("<vcpu current=\"1\">4</vcpu>", 0, 6, "<vcpu current=\"6\">6</vcpu>");
}

static void the_topology_gets_other_cores(void **)
{
	expect("<vcpu>4</vcpu>" TOPOLOGY("2", "1", "2"), 0, 8,
	       "<vcpu current=\"8\">8</vcpu>" TOPOLOGY("2", "2", "2"));
	expect("<vcpu>4</vcpu>" TOPOLOGY("2", "1", "2"), 0, 3,
	       "<vcpu current=\"3\">3</vcpu>" TOPOLOGY("1", "3", "1"));
}

/* libvirt would take the sum of the cells, and ignore <memory>. */
static void cells_and_modules_are_refused(void **)
{
	expect(MEMORY("2048", "2048") CELLS, 4096, 0, NULL);
	expect(MEMORY("2048", "2048") "<devices><memory model=\"dimm\"/></devices>", 4096, 0, NULL);
	expect("<vcpu>2</vcpu>" CELLS, 0, 4, NULL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(memory_follows_with_its_maximum),
	    cmocka_unit_test(room_for_a_live_change_stays),
	    cmocka_unit_test(the_topology_gets_other_cores),
	    cmocka_unit_test(cells_and_modules_are_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
