// SPDX-License-Identifier: GPL-2.0-or-later
/* fence_vmtwin(8): the fence agent. Options come from the command line, or without one from
 * standard input. */
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/version.h"
#include "stonith/actions.h"
#include "stonith/metadata.h"
#include "stonith/log.h"

static int read_stdin(struct fence_options *o, struct vt_fail *fail)
{
	static char input[FENCE_INPUT_MAX + 1]; /* one more, to detect too much input */
	size_t size = 0;
	while (size < sizeof input) {
		ssize_t n = read(STDIN_FILENO, input + size, sizeof input - size);
		if (n < 0 && errno == EINTR)
			continue;
		if (n < 0)
			return vt_fail(fail, -errno,
				       "can't read the options from standard input: %s",
				       strerror(errno));
		if (n == 0)
			break;
		size += (size_t)n;
	}
	return fence_options_stdin(o, input, size, fail);
}

/*
 * After a reboot is confirmed, has the host switched on in the background: a slow BMC in the
 * previous level may have got only as far as "off". The takeover does not wait for that.
 */
static int fence(const struct fence_options *o)
{
	const char *const setup = VT_SETUP_PATH;
	int code = fence_node(o);
	if (code == FENCE_EXIT_OK && o->action == FENCE_REBOOT && access(VT_SITE_CONF, F_OK) == 0)
		vt_spawn(ARGV(setup, "--switch-on", fence_options_node(o)), -1,
			 VT_SPAWN_DETACHED | VT_SPAWN_SILENT);
	return code;
}

static int act(const struct fence_options *o)
{
	if (o->before[0] && (o->action == FENCE_ON || o->action == FENCE_MONITOR))
		return FENCE_EXIT_OK; /* neither may keep the power device from its work */
	switch (o->action) {
	case FENCE_OFF:
	case FENCE_REBOOT:
		if (o->before[0])
			return fence_delay_power_device(o);
		return fence(o);
	case FENCE_ON:
		return fence_on(o);
	case FENCE_STATUS:
		return fence_status(o);
	case FENCE_MONITOR:
		return fence_monitor(o);
	case FENCE_LIST:
		return fence_list(o, false);
	case FENCE_LIST_STATUS:
		return fence_list(o, true);
	case FENCE_VALIDATE:
		return fence_validate(o);
	case FENCE_METADATA:
		fence_print_metadata();
		return FENCE_EXIT_OK;
	case FENCE_ACTIONS:
		break;
	}
	return FENCE_EXIT_FAILED;
}

static int run(int argc, char **argv)
{
	struct fence_options o;
	struct vt_fail fail = {};
	fence_options_init(&o);
	int rc;
	if (argc > 1)
		rc = fence_options_argv(&o, argc - 1, (const char *const *)argv + 1, &fail);
	else
		rc = read_stdin(&o, &fail);
	fence_log_setup(o.quiet, o.verbose, o.debug_file);
	if (rc == 0 && o.help) {
		fence_print_help();
		return FENCE_EXIT_OK;
	}
	if (rc == 0 && o.version) {
		printf("fence_vmtwin %s\n", VT_VERSION);
		return FENCE_EXIT_OK;
	}
	if (rc == 0)
		rc = fence_options_check(&o, &fail);
	if (rc != 0) {
		fence_log(FENCE_ERROR, "%s", fail.text);
		return FENCE_EXIT_FAILED;
	}
	if (o.ignored[0])
		fence_log(FENCE_INFO, "unknown options are ignored: %s", o.ignored);
	return act(&o);
}

int main(int argc, char **argv)
{
	signal(SIGPIPE, SIG_IGN); /* the fencing continues even if the reader is gone */
	int code = run(argc, argv);
	if (fflush(stdout) != 0 && code == FENCE_EXIT_OK)
		code = FENCE_EXIT_FAILED;
	return code;
}
