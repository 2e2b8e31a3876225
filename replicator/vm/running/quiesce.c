// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/quiesce.h"

#include <errno.h>
#include <fcntl.h>
#include <libvirt/virterror.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/unit_paths.h"
#include "vm/running/guest_agent.h"
#include "vm/running/thawer.h"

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

void vm_quiesce_unmark(int handle, const char *unit)
{
	struct stat st;
	if (fstat(handle, &st) == 0 && st.st_nlink > 0) /* else the VM was stopped meanwhile */
		unlink(MARK(unit));
	close(handle);
}

static void leave_to_thawer(int handle, const char *unit, virDomainPtr dom)
{
	vm_thawer_start(unit, dom, handle, MARK(unit));
	close(handle);
}

int vm_quiesce_thaw(int handle, const char *unit, virDomainPtr dom, struct vt_fail *fail)
{
	struct vt_fail why = {};
	int thawed = vm_agent_thaw(dom, &why);
	if (thawed >= 0) {
		vm_quiesce_unmark(handle, unit);
		return thawed;
	}
	leave_to_thawer(handle, unit, dom);
	return vt_fail(fail, thawed,
		       "the guest may be frozen, or freeze later: %s. It is thawed as soon as its "
		       "agent answers; see `vmtwin log %s`",
		       why.text, unit);
}

bool vm_quiesce_is_marked(const char *unit)
{
	return unit && access(MARK(unit), F_OK) == 0;
}

bool vm_quiesce_clean_up(const char *unit, virDomainPtr dom)
{
	vm_suspend_clean_up(unit, dom);
	if (!unit)
		return true;
	if (!dom) {
		unlink(MARK(unit));
		return true;
	}
	int handle = take(MARK(unit), 0);
	if (handle >= 0)
		leave_to_thawer(handle, unit, dom);
	return !vm_quiesce_is_marked(unit);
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
	dprintf(handle, "%d\n", (int)getpid());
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

bool vm_suspend_kill_holder(const char *unit)
{
	char text[16];
	int handle = take(SUSPENDED(unit), 0);
	if (handle >= 0)
		close(handle);
	if (handle != -EBUSY)
		return false;
	pid_t holder = 0;
	if (vt_read_file(SUSPENDED(unit), text, sizeof text, NULL) == 0)
		holder = (pid_t)strtol(text, NULL, 10);
	if (holder > 1)
		kill(holder, SIGKILL);
	return true;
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
