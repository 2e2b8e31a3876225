// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/move/forget.h"

#include "base/marks/run_file.h"
#include "cluster/pacemaker/history.h"

#define SUFFIX ".history"
#define CALLS_MS 3000
#define ALL_SHARE 90 /* percent of the time limit */

static void note(const struct vm *vm, bool without_moves)
{
	struct vt_kv mark;
	vt_kv_init(&mark);
	if (without_moves)
		vt_kv_add(&mark, "moves", "0");
	vt_run_file_save(&mark, vm->unit, SUFFIX);
}

void vm_expect_recorded_moves(const struct vm *vm)
{
	note(vm, false);
}

void vm_forget_recorded_moves(const struct vm *vm)
{
	struct vt_kv mark;
	vt_run_file_load(&mark, vm->unit, SUFFIX);
	if (!vm->unit || vt_kv_get(&mark, "moves") || ocf_ms_left(vm->run, ALL_SHARE) < CALLS_MS)
		return;
	note(vm, pacemaker_forget_migrations(vm->run->instance, CALLS_MS));
}
