// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/hosts/power_off.h"

#include <errno.h>
#include <glob.h>
#include <poll.h>
#include <sys/reboot.h>
#include <unistd.h>

#include "base/process/spawn.h"

/*
 * systemd runs these hooks last. In them, NUT and apcupsd order the UPS to cut the power. Only
 * after such a cut does the host start again when power returns.
 */
#define HOOKS "/usr/lib/systemd/system-shutdown/*"
#define SYNC "/bin/sync"
#define SYNC_MS 3000
#define HOOKS_MS 4000
#define KERNEL_MS 3000

static int hooks_ms(const struct ups *ups)
{
	return ups->hook_ms > HOOKS_MS ? ups->hook_ms : HOOKS_MS;
}

int power_off_max_ms(const struct ups *ups)
{
	return SYNC_MS + hooks_ms(ups) + KERNEL_MS;
}

int power_off_now(const struct ups *ups)
{
	glob_t hooks = {.gl_pathc = 0};
	vt_run(ARGV(SYNC), SYNC_MS, NULL, 0);
	glob(HOOKS, 0, NULL, &hooks);
	for (size_t i = 0; i < hooks.gl_pathc; i++)
		vt_spawn(ARGV(hooks.gl_pathv[i], "poweroff"), -1, VT_SPAWN_SILENT);
	if (hooks.gl_pathc > 0)
		poll(NULL, 0, hooks_ms(ups));
	globfree(&hooks);
	reboot(RB_POWER_OFF);
	return -errno;
}
