// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/monitor/lasting.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/paths.h"

#define PATH_BYTES (sizeof VT_RUN_DIR + sizeof((struct vm *)0)->domain + 16)

static const char *path_of(const struct vm *vm, const char *state, char path[PATH_BYTES])
{
	snprintf(path, PATH_BYTES, "%s/%s.%.8s", VT_RUN_DIR, vm->domain, state);
	return path;
}

bool vm_is_marked(const struct vm *vm, const char *state)
{
	char path[PATH_BYTES];
	return access(path_of(vm, state, path), F_OK) == 0;
}

/* The time at which the state began is kept in a file, because each monitor is a new process. */
uint64_t vm_track_duration_ms(const struct vm *vm, const char *state, bool is)
{
	char path[PATH_BYTES], text[32] = "";
	path_of(vm, state, path);
	if (!is) {
		unlink(path);
		return 0;
	}
	uint64_t now_ms = vt_boottime_ns() / VT_NS_PER_MS;
	mkdir(VT_RUN_DIR, 0700);
	int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return 0;
	uint64_t since_ms = 0;
	if (read(fd, text, sizeof text - 1) > 0)
		since_ms = strtoull(text, NULL, 10);
	if (since_ms == 0)
		dprintf(fd, "%" PRIu64 "\n", now_ms);
	close(fd);
	return since_ms > 0 && now_ms > since_ms ? now_ms - since_ms : 0;
}

bool vm_track_job_overdue(const struct vm *vm, bool in_job)
{
	return vm_track_duration_ms(vm, "held", in_job) > (uint64_t)VM_IN_JOB_MAX_MS;
}
