// SPDX-License-Identifier: GPL-2.0-or-later
/* The commands that other programs carry out: their libraries would make all commands slower. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "ctl/cmd.h"
#include "unit/dirs.h"

/* It lies beside this program, or among the helpers. */
static int run_program(const char *program, const struct vt_command *cmd, int argc, char **argv)
{
	char self[DIR_PATH_MAX], path[DIR_PATH_MAX + 32];
	char **args = calloc((size_t)argc + 2, sizeof *args);
	ssize_t n = readlink("/proc/self/exe", self, sizeof self - 1);
	self[n > 0 ? n : 0] = '\0';
	char *slash = strrchr(self, '/');
	snprintf(path, sizeof path, "%.*s/%s", slash ? (int)(slash - self) : 0, self, program);
	if (access(path, X_OK) != 0)
		snprintf(path, sizeof path, VT_LIBEXEC_DIR "/%s", program);
	if (!args)
		return vt_command_error(cmd, EX_FAILED, "out of memory");
	args[0] = path;
	memcpy(args + 1, argv, ((size_t)argc + 1) * sizeof *argv);
	execv(path, args);
	free(args);
	return vt_command_error(cmd, EX_FAILED, "cannot run %s: %s", path, strerror(errno));
}

static int by_adopt(const struct vt_command *cmd, int argc, char **argv)
{
	return run_program("vmtwin-adopt", cmd, argc, argv);
}

static int by_jobs(const struct vt_command *cmd, int argc, char **argv)
{
	return run_program("vmtwin-jobs", cmd, argc, argv);
}

static int by_alert(const struct vt_command *cmd, int argc, char **argv)
{
	return run_program("vmtwin-alert", cmd, argc, argv);
}

static int by_config(const struct vt_command *cmd, int argc, char **argv)
{
	return run_program("vmtwin-config", cmd, argc, argv);
}

static int by_setup(const struct vt_command *cmd, int argc, char **argv)
{
	return run_program("vmtwin-setup", cmd, argc, argv);
}

#define NAMED(id, word, program, text) \
	const struct vt_command ctl_##id = {.name = (word), .summary = (text), .run = (program)}
#define COMMAND(word, program, text) NAMED(word, #word, program, text)

COMMAND(setup, by_setup, "make the cluster and its fencing, or add what they lack");
COMMAND(adopt, by_adopt, "a step of protect: make a unit from a VM that libvirt knows");
COMMAND(release, by_adopt, "undo adopt: give a unit's VM back to libvirt");
COMMAND(protect, by_jobs, "mirror a VM to the other host, and let the cluster run it");
COMMAND(unprotect, by_jobs, "make it an ordinary VM on one host again");
COMMAND(start, by_jobs, "start a VM, and wait until it runs");
COMMAND(stop, by_jobs, "shut a VM down, and keep it off");
COMMAND(restart, by_jobs, "shut a VM down and start it again");
COMMAND(set, by_jobs, "change a unit's settings on both hosts");
COMMAND(standby, by_jobs, "move all VMs off a host, so that you can work on it");
COMMAND(unstandby, by_jobs, "take that host into service again");
COMMAND(shutdown, by_jobs, "shut all guests down, and power both hosts off");
COMMAND(log, by_jobs, "what happened to the unit on both hosts, when and why");
NAMED(add_disk, "add-disk", by_jobs, "give a VM another disk");
NAMED(import_disk, "import-disk", by_jobs, "bring a disk that is not mirrored into the unit");
COMMAND(check, by_config, "check times, fencing, quorum and this host");
COMMAND(alert, by_alert, "send a test alert");
COMMAND(on, by_jobs, "run explain, verify or a decision on the other host");
