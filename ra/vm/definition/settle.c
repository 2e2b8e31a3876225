// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/definition/settle.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/marks/moving.h"
#include "base/files/replace.h"
#include "vm/files/file.h"
#include "vm/unit/saved_memory.h"
#include "ra/vm/history/history.h"
#include "ra/vm/monitor/saver.h"

#define MARK ".moving"
#define MARK_PATH (VT_PATH_MAX + sizeof MARK + 2)
#define SETTLE_MS 150000
#define FOLLOW_MS 15000

static const char *mark_path(const struct vm *vm, char path[MARK_PATH])
{
	snprintf(path, MARK_PATH, "%s/" MARK, vm->directory);
	return path;
}

bool vm_has_unfinished_move(const struct vm *vm)
{
	char mark[MARK_PATH];
	return vm->directory[0] && access(mark_path(vm, mark), F_OK) == 0;
}

enum ocf_code vm_prepare(struct vm *vm, virDomainPtr dom, bool stale)
{
	guard_doing(vm->note, "preparing domain %s", vm->domain);
	if (virDomainSetAutostart(dom, 0) != 0 && virGetLastErrorCode() != VIR_ERR_NO_SUPPORT)
		return ocf_fail(OCF_ERR_GENERIC,
				"can't switch off autostart of domain %s: %s; on a restart libvirt "
				"could start it outside the cluster",
				vm->domain, virGetLastErrorMessage());
	struct vt_fail fail = {.code = 0};
	enum vm_memory memory = vm_memory_judge(dom, vm_disks_here(vm));
	bool resumes = memory == VM_MEMORY_FITS && virDomainIsActive(dom) == 0;
	if (memory != VM_MEMORY_NONE && !resumes && vm_memory_set_aside(dom, vm->unit, &fail) < 0)
		return ocf_fail(OCF_ERR_GENERIC,
				"can't set the saved memory (managedsave) of domain %s aside: %s",
				vm->domain, fail.text);
	char mark[MARK_PATH];
	bool unsettled = vm_has_unfinished_move(vm);
	vm_history_restore(vm, dom, stale || unsettled);
	if (unsettled && unlink(mark_path(vm, mark)) != 0)
		return ocf_fail(OCF_ERR_GENERIC, "can't remove %s: %s", mark, strerror(errno));
	return OCF_SUCCESS;
}

void vm_finish_live_move(struct vm *vm, virDomainPtr dom)
{
	/*
	 * This has its own time limit: whatever libvirt has not loaded when the mark is removed
	 * stays missing until the next start. If the agent is killed earlier, the next monitor
	 * starts over.
	 */
	struct ocf_run *action = vm->run, own = *action;
	own.started_ns = vt_boottime_ns();
	own.timeout_ms = SETTLE_MS;
	vm->run = &own;
	if (vm_has_unfinished_move(vm) && vm_prepare(vm, dom, true) == OCF_SUCCESS) {
		vm_history_finish(vm, dom);
		vm_checkpoints_verify(vm, dom);
	}
	vm->run = action;
}

int vm_prepare_live_move(struct vm *vm, virDomainPtr dom, struct vt_fail *fail)
{
	char mark[MARK_PATH];
	vm_finish_live_move(vm, dom);
	vm_follow(vm, dom, FOLLOW_MS);
	if (vm->unmirrored[0])
		return vt_fail(fail, -ENOTSUP, "its disk %s is not mirrored", vm->unmirrored);
	if (vm->followed != VM_SAVED)
		return vt_fail(fail, -EIO,
			       "its definition, snapshots or checkpoints can't be saved in %s",
			       vm->directory);
	int turn = vm_saver_lock(vm, FOLLOW_MS);
	int dir = vm_open_directory(mark_path(vm, mark));
	int rc;
	if (turn < 0)
		rc = -EBUSY;
	else if (dir < 0)
		rc = dir;
	else
		rc = vt_replace_file(dir, MARK, "", 0);
	vm_saver_unlock(turn);
	if (dir >= 0)
		close(dir);
	if (rc < 0)
		return vt_fail(fail, rc, "can't make %s: %s", mark, strerror(-rc));
	vm_snapshots.forget_all(vm, dom);
	return 0;
}

void vm_end_stranded(struct vm *vm)
{
	if (vt_moving_age_s(vm->unit) < 0)
		return;
	virDomainPtr dom = virDomainLookupByName(vm->conn, vm->domain);
	if (!dom)
		return;
	guard_doing(vm->note, "destroying what a move has left of domain %s", vm->domain);
	if (vm_is_stranded(dom) && virDomainDestroy(dom) == 0)
		vm_unit_log(vm, "a paused QEMU that the move has left on this host is ended");
	virDomainFree(dom);
}
