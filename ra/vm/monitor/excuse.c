// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/monitor/excuse.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/report/run_file.h"
#include "cluster/pacemaker/change.h"

#define SUFFIX ".excused"
#define RESTART_S 600

/* Pacemaker knows a monitor by its interval, which stop is not told. 0: there is no mark. */
static long marked_interval_ms(const struct vm *vm)
{
	struct vt_kv mark;
	vt_run_file_load(&mark, vm->unit, SUFFIX);
	return vt_kv_long(&mark, "interval_ms", 0);
}

void vm_excuse_mark(const struct vm *vm, bool by_person)
{
	const char *interval_ms = getenv("OCF_RESKEY_CRM_meta_interval");
	struct vt_kv mark;
	vt_kv_init(&mark);
	if (by_person && interval_ms)
		vt_kv_add(&mark, "interval_ms", "%s", interval_ms);
	if (by_person || marked_interval_ms(vm) > 0)
		vt_run_file_save(&mark, vm->unit, SUFFIX);
}

/* Pacemaker waits until the agent's pipes are closed, and may end its process group. */
static void detach(void)
{
	int null = open("/dev/null", O_RDWR);
	setsid();
	for (int fd = 0; fd <= STDERR_FILENO; fd++)
		dup2(null, fd);
	closefrom(STDERR_FILENO + 1);
}

void vm_excuse_redeem(const struct vm *vm)
{
	const char *host = getenv("OCF_RESKEY_CRM_meta_on_node");
	long interval_ms = marked_interval_ms(vm);
	vm_excuse_mark(vm, false);
	if (interval_ms <= 0 || !host || fork() != 0)
		return;
	detach();
	if (pacemaker_wait_idle(RESTART_S, NULL) == 0)
		pacemaker_cleanup_monitor(vm->run->instance, host, (uint64_t)interval_ms, NULL);
	_exit(0);
}
