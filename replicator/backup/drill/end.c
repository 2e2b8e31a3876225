// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/drill/end.h"

#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/files/stamp.h"
#include "base/marks/task.h"
#include "vm/files/memory.h"
#include "vm/running/qemu_proc.h"

#define ALL_ENDED VT_RUN_DIR "/drills-ended"

const char *drill_name(const char *unit, char out[DRILL_NAME])
{
	snprintf(out, DRILL_NAME, VT_DRILL_PREFIX "%s", unit);
	return out;
}

/*
 * QEMU is found by the lock on its pid file, which libvirt hands over to it. qemu_proc_find() is
 * not used: it reads the process's memory, and so blocks if that process hangs in a page fault.
 */
pid_t drill_qemu(const char *unit)
{
	char name[DRILL_NAME], path[QEMU_PID_FILE_MAX];
	struct flock lock = {.l_type = F_WRLCK};
	qemu_proc_pid_file(drill_name(unit, name), path, sizeof path);
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	bool held = fd >= 0 && fcntl(fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
	if (fd >= 0)
		close(fd);
	return held && lock.l_pid > 1 ? lock.l_pid : 0;
}

void drill_kill(const char *unit)
{
	pid_t pid = drill_qemu(unit);
	if (pid > 0)
		kill(pid, SIGKILL);
}

/* Returns the path of the end request, a symbolic link whose target is the reason. */
static const char *mark_of(const char *unit, char out[PATH_MAX])
{
	snprintf(out, PATH_MAX, VT_RUN_DIR "/%s.drill-ends", unit);
	return out;
}

bool drill_end_is_requested(const char *unit, char why[DRILL_WHY])
{
	char mark[PATH_MAX];
	ssize_t n = readlink(mark_of(unit, mark), why, DRILL_WHY - 1);
	why[n > 0 ? n : 0] = '\0';
	return n > 0;
}

void drill_forget_end(const char *unit)
{
	char mark[PATH_MAX];
	unlink(mark_of(unit, mark));
}

/*
 * The request is recorded before the kill. A drill checks for it after its QEMU has started, and
 * before its guest runs.
 */
bool drill_end(const char *unit, const char *why)
{
	char mark[PATH_MAX];
	bool runs = vt_task_runs(unit, VT_TASK_DRILL, NULL);
	if (runs && symlink(why, mark_of(unit, mark)) != 0)
		vt_log(VT_DEBUG, unit, "its drill has been told to end before");
	drill_kill(unit);
	return runs;
}

/*
 * Calls `visit` for each unit that has had a drill since this host booted, according to the files
 * of base/marks/task.h.
 */
static void visit_units(void (*visit)(const char *unit, void *ctx), void *ctx)
{
	glob_t found;
	if (glob(VT_RUN_DIR "/*.drill", GLOB_NOSORT, NULL, &found) != 0)
		return;
	for (char **path = found.gl_pathv; *path; path++) {
		*strrchr(*path, '.') = '\0';
		visit(*path + sizeof VT_RUN_DIR, ctx);
	}
	globfree(&found);
}

static void end_one(const char *unit, void *why)
{
	drill_end(unit, why);
}

void drill_end_all(const char *why)
{
	close(open(ALL_ENDED, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600));
	visit_units(end_one, (char *)why);
}

uint64_t drill_ends_stamp(void)
{
	return vt_stamp_file(0, ALL_ENDED);
}

void drill_give_way(const char *domain)
{
	char why[DRILL_WHY];
	snprintf(why, sizeof why, "this host is needed for the VM %s", domain);
	drill_end_all(why);
}

static void add_memory(const char *unit, void *sum)
{
	char path[64];
	pid_t pid = drill_qemu(unit);
	snprintf(path, sizeof path, "/proc/%d/status", (int)pid);
	*(uint64_t *)sum += pid > 0 ? vm_number_in(path, "RssAnon:") : 0;
}

uint64_t drill_memory_kib(void)
{
	uint64_t sum = 0;
	visit_units(add_memory, &sum);
	return sum;
}
