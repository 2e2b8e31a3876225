// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/storage/disk_gone.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statfs.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/files/dir.h"
#include "base/mounts/mount.h"
#include "base/mounts/table.h"
#include "protocol/ipc/ask_worker.h"
#include "protocol/ipc/client.h"
#include "vm/running/qemu_proc.h"

#define FILES_MAX 64 /* QEMU's files in units' directories; further ones are not checked */
#define PROC_PATH 64

/* ---- what the worker says -------------------------------------------------------------------- */

static int ask_vmtwind(const char *unit, int limit_ms, struct vt_kv *reply)
{
	struct vt_kv request;
	vt_kv_init(&request);
	vt_kv_add(&request, "cmd", "monitor");
	vt_kv_add(&request, "unit", "%s", unit);
	vt_kv_add(&request, "timeout_ms", "%d", limit_ms * 3 / 4);
	/* A vmtwind that is not running or hangs shows nothing about the disk. */
	if (vt_ctl_call(&request, reply, limit_ms, NULL) != 0)
		return -ECONNREFUSED;
	return (int)vt_kv_long(reply, "rc", 0);
}

/* Asks the worker first, because a vmtwind without corosync makes a healthy worker seem silent. */
static enum vm_disk_state by_worker(const char *unit, int limit_ms, const char **why)
{
	struct vt_kv reply;
	int rc = worker_ask(unit, "monitor", limit_ms, &reply, NULL);
	if (rc == -ECONNREFUSED)
		rc = ask_vmtwind(unit, limit_ms, &reply);
	if (rc != 0) {
		*why = "the unit's worker does not answer";
		return rc == -ETIMEDOUT ? VM_DISK_SILENT : VM_DISK_WORKS;
	}
	*why = "this host's lease is over";
	if (vt_kv_long(&reply, "paused", 0) == 1)
		return VM_DISK_GONE;
	const char *role = vt_kv_get(&reply, "role");
	bool failed = vt_kv_long(&reply, "failed", 0) == 1;
	*why = failed ? "the unit fails its writes" : "the unit is no longer primary on this host";
	return failed || (role && strcmp(role, "secondary") == 0) ? VM_DISK_GONE : VM_DISK_WORKS;
}

/* ---- what QEMU holds ------------------------------------------------------------------------- */

/* Returns the id of the mount that holds the process's descriptor, or -1 if it is unknown. */
static long mount_of(pid_t pid, int fd)
{
	char path[PROC_PATH], line[128];
	long id = -1;
	snprintf(path, sizeof path, "/proc/%d/fdinfo/%d", (int)pid, fd);
	FILE *in = fopen(path, "re");
	while (in && id < 0 && fgets(line, sizeof line, in))
		if (strncmp(line, "mnt_id:", 7) == 0)
			id = strtol(line + 7, NULL, 10);
	if (in)
		fclose(in);
	return id;
}

/* A mount that was taken away is no longer listed, so it may have been one of ours. */
static bool may_be_ours(vt_mount_table *mounts, long id)
{
	VT_MOUNT_EACH (m, mounts)
		if (mnt_fs_get_id(m.fs) == id)
			return strcmp(mnt_fs_get_fstype(m.fs), VT_FUSE_SUBTYPE) == 0;
	return true;
}

/*
 * Lists the paths in /proc of the files that the process may have open in a unit's directory.
 * Returns their number.
 */
static unsigned find_files(pid_t pid, char files[FILES_MAX][PROC_PATH])
{
	char path[PROC_PATH], first;
	unsigned count = 0;
	snprintf(path, sizeof path, "/proc/%d/mountinfo", (int)pid);
	g_autoptr(vt_mount_table) mounts = mnt_new_table_from_file(path);
	snprintf(path, sizeof path, "/proc/%d/fd", (int)pid);
	if (!mounts)
		return 0;
	VT_DIR_EACH (e, path) {
		int fd = (int)strtol(e.name, NULL, 10);
		if (count < FILES_MAX && readlinkat(e.dir, e.name, &first, 1) == 1 &&
		    first == '/' && may_be_ours(mounts, mount_of(pid, fd)))
			snprintf(files[count++], PROC_PATH, "/proc/%d/fd/%d", (int)pid, fd);
	}
	return count;
}

static _Noreturn void exit_1_if_dead(char files[FILES_MAX][PROC_PATH], unsigned count)
{
	struct statfs st;
	close_range(0, ~0U, 0); /* Pacemaker waits for the end of the agent's output */
	for (unsigned i = 0; i < count; i++)
		if (statfs(files[i], &st) != 0 && (errno == ENOTCONN || errno == ECONNABORTED))
			_exit(1);
	_exit(0);
}

/*
 * The files of a worker that has ended stay dead, whatever is mounted in their place now. So QEMU's
 * own descriptors are tried. A child does that, because a live mount may hold it for any time.
 */
static bool holds_dead_file(pid_t qemu, int limit_ms)
{
	char files[FILES_MAX][PROC_PATH];
	if (qemu <= 0)
		return false;
	unsigned count = find_files(qemu, files);
	if (count == 0)
		return false;
	pid_t pid = vt_child_fork();
	if (pid == 0)
		exit_1_if_dead(files, count);
	return vt_child_finish(pid, limit_ms) == 1;
}

enum vm_disk_state vm_disk_query_state(const struct vm *vm, int limit_ms, const char **why)
{
	if (!vm->unit)
		return VM_DISK_WORKS;
	guard_doing(vm->note, "asking whether the worker of unit %s answers", vm->unit);
	enum vm_disk_state disk = by_worker(vm->unit, limit_ms / 3, why);
	if (disk != VM_DISK_WORKS || !vm_is_local_qemu(vm))
		return disk;
	*why = "the worker that served it has ended";
	if (holds_dead_file(qemu_proc_find(vm->domain), limit_ms / 3))
		return VM_DISK_GONE;
	return VM_DISK_WORKS;
}
