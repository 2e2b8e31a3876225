// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/os/apt.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "base/text/shell.h"

#define OUTPUT_MAX (8u << 20)
#define CONFIG_MS 10000
#define SIMULATION(...) ARGV("/usr/bin/env", "LC_ALL=C", VT_APT_GET, "--simulate", __VA_ARGS__)

static void add_name(char *list, size_t cap, const char *name, size_t name_len)
{
	size_t len = strlen(list);
	if (name_len > 0 && len + name_len + 2 <= cap)
		snprintf(list + len, cap - len, "%s%.*s", len ? " " : "", (int)name_len, name);
}

static void add_names(char *list, size_t cap, const char *line)
{
	for (size_t len; *(line += strspn(line, " ")) && *line != '\n'; line += len) {
		len = strcspn(line, " \n");
		add_name(list, cap, line, len);
	}
}

static bool begins(const char *line, const char *with)
{
	return strncmp(line, with, strlen(with)) == 0;
}

static void add_if_kernel(struct vt_apt_plan *plan, const char *line)
{
	size_t len = strcspn(line, " \n");
	if (fnmatch("linux-*-[0-9]*", VT_WORD("%.*s", (int)len, line), 0) == 0)
		add_name(plan->old_kernels, sizeof plan->old_kernels, line, len);
}

void vt_apt_plan_parse(struct vt_apt_plan *plan, const char *output)
{
	bool in_kept_back = false;
	plan->installs[0] = plan->kept_back[0] = plan->old_kernels[0] = '\0';
	for (const char *line = output; *line; line += strspn(line, "\n")) {
		if (line[0] != ' ')
			in_kept_back = begins(line, "The following packages have been kept back") ||
				       begins(line, "The following upgrades have been deferred");
		else if (in_kept_back)
			add_names(plan->kept_back, sizeof plan->kept_back, line);
		if (begins(line, "Inst ")) {
			const char *name = line + strlen("Inst ");
			add_name(plan->installs, sizeof plan->installs, name, strcspn(name, " \n"));
		}
		if (begins(line, "Remv "))
			add_if_kernel(plan, line + strlen("Remv "));
		line += strcspn(line, "\n");
	}
}

static int simulate(const char *const argv[], struct vt_apt_plan *plan, int limit_ms)
{
	struct vt_captured_output words = {.output = NULL};
	const struct vt_run how = {.output = VT_CAPTURE,
				   .errors = VT_DROP,
				   .whole = &words,
				   .cap = OUTPUT_MAX};
	int rc = vt_run_with(argv, limit_ms, &how);
	bool has_output = rc == 0 && words.output;
	vt_apt_plan_parse(plan, has_output ? words.output : "");
	free(words.output);
	free(words.errors);
	return has_output ? 0 : -EIO;
}

int vt_apt_plan(struct vt_apt_plan *plan, int limit_ms)
{
	return simulate(SIMULATION(VT_APT_UPGRADE), plan, limit_ms);
}

int vt_apt_plan_autoremove(struct vt_apt_plan *plan, int limit_ms)
{
	return simulate(SIMULATION("autoremove"), plan, limit_ms);
}

static pid_t holder_of(const char *file)
{
	struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
	int fd = open(file, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return 0;
	bool held = fcntl(fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
	close(fd);
	return held ? lock.l_pid : 0;
}

/* option names a directory in apt's configuration. */
static pid_t holder_in(const char *option)
{
	char answer[1024] = "", dir[sizeof answer];
	vt_run(ARGV(VT_APT_CONFIG, "shell", "DIR", VT_WORD("%s/d", option)), CONFIG_MS, answer,
	       sizeof answer);
	if (sscanf(answer, "DIR='%1023[^']", dir) == 1)
		return holder_of(VT_WORD("%slock", dir));
	return 0;
}

pid_t vt_apt_lock_holder(void)
{
	pid_t holder = holder_of("/var/lib/dpkg/lock-frontend");
	if (!holder)
		holder = holder_in("Dir::State::lists");
	if (!holder)
		holder = holder_in("Dir::Cache::archives");
	return holder;
}
