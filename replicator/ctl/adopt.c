// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin adopt and release: done by a program of their own, replicator/adopt/. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "ctl/cmd.h"
#include "unit/dirs.h"

#define PROGRAM "vmtwin-adopt"

/* It lies beside this program where that is not installed. */
static int run_program(const struct vt_command *cmd, int argc, char **argv)
{
	char self[DIR_PATH_MAX], path[DIR_PATH_MAX + sizeof PROGRAM + 1];
	char **args = calloc((size_t)argc + 2, sizeof *args);
	ssize_t n = readlink("/proc/self/exe", self, sizeof self - 1);
	self[n > 0 ? n : 0] = '\0';
	char *slash = strrchr(self, '/');
	snprintf(path, sizeof path, "%.*s/" PROGRAM, slash ? (int)(slash - self) : 0, self);
	if (access(path, X_OK) != 0)
		snprintf(path, sizeof path, VT_LIBEXEC_DIR "/" PROGRAM);
	if (!args)
		return vt_command_error(cmd, EX_FAILED, "out of memory");
	args[0] = path;
	memcpy(args + 1, argv, ((size_t)argc + 1) * sizeof *argv);
	execv(path, args);
	free(args);
	return vt_command_error(cmd, EX_FAILED, "cannot run %s: %s", path, strerror(errno));
}

const struct vt_command ctl_adopt = {
    .name = "adopt",
    .summary = "make a unit from a VM that libvirt knows",
    .run = run_program,
};
const struct vt_command ctl_release = {
    .name = "release",
    .summary = "undo adopt: give a unit's VM back to libvirt",
    .run = run_program,
};
