// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/monitor/excuse.h"

#include <stdlib.h>
#include <string.h>

#include "base/process/spawn.h"
#include "base/marks/run_file.h"
#include "base/text/shell.h"
#include "cluster/pacemaker/tools.h"

#define SUFFIX ".excused"
#define VALUE_KEY "value=\""
#define CALL_MS 3000
#define ALL_SHARE 90 /* percent of the time limit */

/*
 * Returns the interval of the monitor that left the mark, or 0 if there is no mark. Pacemaker
 * identifies a monitor by its interval, and does not pass that to stop.
 */
static long marked_interval_ms(const struct vm *vm)
{
	struct vt_kv mark;
	vt_run_file_load(&mark, vm->unit, SUFFIX);
	return vt_kv_long(&mark, "interval_ms", 0);
}

void vm_mark_ended_by_person(const struct vm *vm, bool by_person)
{
	const char *interval_ms = getenv("OCF_RESKEY_CRM_meta_interval");
	struct vt_kv mark;
	vt_kv_init(&mark);
	if (by_person && interval_ms)
		vt_kv_add(&mark, "interval_ms", "%s", interval_ms);
	if (by_person || marked_interval_ms(vm) > 0)
		vt_run_file_save(&mark, vm->unit, SUFFIX);
}

/* A cleanup would also erase the VM's other failures on this host. */
void vm_discount_marked_failure(const struct vm *vm)
{
	char answer[512] = "";
	long interval_ms = marked_interval_ms(vm);
	vm_mark_ended_by_person(vm, false);
	if (interval_ms <= 0 || ocf_ms_left(vm->run, ALL_SHARE) < 2 * CALL_MS)
		return;
	const char *name = VT_WORD("fail-count-%s#monitor_%ld", vm->run->instance, interval_ms);
	vt_run(ARGV(ATTRD_UPDATER, "--name", name, "--query"), CALL_MS, answer, sizeof answer);
	const char *value = strstr(answer, VALUE_KEY);
	long failures = value ? strtol(value + strlen(VALUE_KEY), NULL, 10) : 0;
	if (failures == 1)
		vt_run(ARGV(ATTRD_UPDATER, "--name", name, "--delete"), CALL_MS, NULL, 0);
	else if (failures > 1)
		vt_run(ARGV(ATTRD_UPDATER, "--name", name, "--update",
			    VT_WORD("%ld", failures - 1)),
		       CALL_MS, NULL, 0);
}
