// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/quiesce.h"

#include <errno.h>
#include <fcntl.h>
#include <libvirt/virterror.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/unit_paths.h"

#define MARK(unit) vt_unit_path((char[PATH_MAX + 1]){""}, VT_RUN_DIR, unit, "frozen")
#define SUSPENDED(unit) vt_unit_path((char[PATH_MAX + 1]){""}, VT_RUN_DIR, unit, "suspended")

static int take(const char *mark, int flags)
{
	struct stat st;
	int fd = open(mark, O_RDWR | O_CLOEXEC | O_NOFOLLOW | flags, 0600);
	if (fd < 0)
		return -errno;
	if (flock(fd, LOCK_EX | LOCK_NB) == 0 && fstat(fd, &st) == 0 && st.st_nlink > 0 &&
	    ftruncate(fd, 0) == 0)
		return fd;
	close(fd);
	return -EBUSY;
}

/* The guest agent refuses this query while the file systems are frozen. */
bool vm_is_thawed(virDomainPtr dom)
{
	virDomainFSInfoPtr *all = NULL;
	int count = virDomainGetFSInfo(dom, &all, 0);
	for (int i = 0; i < count; i++)
		virDomainFSInfoFree(all[i]);
	free(all);
	return count >= 0;
}

int vm_quiesce_mark(const char *unit)
{
	return take(MARK(unit), O_CREAT);
}

void vm_quiesce_release(const char *unit, long ticket)
{
	int ignored = truncate(MARK(unit), ticket); /* the freeze may have ended by itself */
	(void)ignored;
}

bool vm_quiesce_is_released(int handle, long ticket)
{
	struct stat st;
	return fstat(handle, &st) != 0 || st.st_size == ticket;
}

int vm_quiesce_thaw(int handle, const char *unit, virDomainPtr dom)
{
	int thawed = 0;
	if (dom)
		thawed = virDomainFSThaw(dom, NULL, 0, 0);
	if (thawed < 0 && vm_is_thawed(dom)) /* an agent may be set to refuse freezes */
		thawed = 0;
	if (thawed >= 0)
		unlink(MARK(unit));
	close(handle);
	return thawed;
}

bool vm_quiesce_clean_up(const char *unit, virDomainPtr dom)
{
	vm_suspend_clean_up(unit, dom);
	if (!unit)
		return true;
	int handle = take(MARK(unit), 0);
	if (handle < 0)
		return handle != -EBUSY;
	return vm_quiesce_thaw(handle, unit, dom) >= 0;
}

/* ---- a short suspension ---------------------------------------------------------------------- */

static bool is_suspended(virDomainPtr dom)
{
	int state, reason;
	return virDomainGetState(dom, &state, &reason, 0) == 0 && state == VIR_DOMAIN_PAUSED &&
	       reason == VIR_DOMAIN_PAUSED_USER;
}

/* If a person has paused the guest, the marker is removed at once, so that nobody resumes it. */
int vm_suspend(const char *unit, virDomainPtr dom, struct vt_fail *fail)
{
	bool is_left_over = access(SUSPENDED(unit), F_OK) == 0;
	int handle = take(SUSPENDED(unit), O_CREAT);
	if (handle < 0)
		return vt_fail(fail, handle, "cannot lock %s: %s", SUSPENDED(unit),
			       strerror(-handle));
	if (is_suspended(dom) && !is_left_over) {
		unlink(SUSPENDED(unit));
	} else if (virDomainSuspend(dom) < 0) {
		int rc = vt_fail(fail, -EIO, "libvirt does not suspend the guest: %s",
				 virGetLastErrorMessage());
		vm_suspend_end(handle, unit, dom);
		return rc;
	}
	return handle;
}

void vm_suspend_end(int handle, const char *unit, virDomainPtr dom)
{
	struct stat st;
	bool is_ours = fstat(handle, &st) == 0 && st.st_nlink > 0;
	bool stays = is_ours && dom && is_suspended(dom) && virDomainResume(dom) < 0;
	if (is_ours && !stays)
		unlink(SUSPENDED(unit));
	close(handle);
}

bool vm_is_suspended_by_us(const char *unit)
{
	return unit && access(SUSPENDED(unit), F_OK) == 0;
}

bool vm_suspend_is_in_use(const char *unit)
{
	int handle = take(SUSPENDED(unit), 0);
	if (handle >= 0)
		close(handle);
	return handle == -EBUSY;
}

bool vm_suspend_clean_up(const char *unit, virDomainPtr dom)
{
	if (!unit)
		return false;
	int handle = take(SUSPENDED(unit), 0);
	if (handle >= 0)
		vm_suspend_end(handle, unit, dom);
	return handle >= 0 || handle == -EBUSY;
}
