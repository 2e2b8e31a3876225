// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * With the option "before", the agent fences nothing. It stands in one fencing level before a power
 * device, which Pacemaker uses only if the agent succeeds. So it fails if the host returns. It also
 * fails if the device does not answer: the next level is due before that attempt would have ended.
 */
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/wait.h>

#include "base/conf/duration.h"
#include "base/conf/timing.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/ready/pause.h"
#include "base/text/shell.h"
#include "cluster/pacemaker/tools.h"
#include "stonith/actions.h"
#include "stonith/ask.h"
#include "stonith/log.h"

#define ASK_EVERY_MS 250
/* Time for an answer from vmtwind or the CIB, and the least time for one from the device. */
#define ANSWER_MS 5000
#define PROBE_AGAIN_MS 2000
#define PROBE_SPARE_S 3

struct probe {
	pid_t pid; /* above 0 while the probe runs */
	uint64_t next_ns;
	bool answered;
};

/*
 * Checks that a fencing level has the device right behind this agent. Anywhere else, Pacemaker
 * would take the agent's success for a completed fencing.
 */
static bool stands_before_device(const struct fence_options *o)
{
	char level[4 * FENCE_NODE_MAX], output[1024];
	snprintf(level, sizeof level,
		 "//fencing-level[@target='%s'][starts-with(concat(@devices,','),'" VT_WAIT_DEVICE
		 "%s,%s,')]",
		 fence_options_node(o), o->before, o->before);
	return vt_run(ARGV(CIBADMIN, "--query", "--xpath", level), ANSWER_MS, output,
		      sizeof output) == 0;
}

/* A device that has been given more time to switch needs more for an answer too. */
static int answer_ms_of(const char *device)
{
	enum { CALLS = 5, MAX_S = 150 };
	char pair[4 * FENCE_NODE_MAX], output[1024] = "";
	snprintf(pair, sizeof pair, "//primitive[@id='%s']//nvpair[@name='pcmk_off_timeout']",
		 device);
	vt_run(ARGV(CIBADMIN, "--query", "--xpath", pair), ANSWER_MS, output, sizeof output);
	const char *value = strstr(output, " value=\"");
	char limit[32];
	bool given = value && sscanf(value, " value=\"%31[^\"]", limit) == 1;
	unsigned limit_s = given ? vt_time_capped_s(limit, 0) : 0;
	return MAX(ANSWER_MS, (int)MIN(limit_s, MAX_S) * 1000 / CALLS);
}

static void probe_device(struct probe *p, const char *device, int answer_ms)
{
	const char *const program = VT_FENCEWATCH_PATH;
	int status = 1;
	if (p->pid > 0 && waitpid(p->pid, &status, WNOHANG) != 0)
		*p = (struct probe){.next_ns = vt_boottime_in_ms(PROBE_AGAIN_MS),
				    .answered = status == 0};
	if (p->pid <= 0 && !p->answered && vt_ms_until(p->next_ns) == 0)
		p->pid = vt_spawn(ARGV(program, "--monitor", device,
				       VT_WORD("%d", answer_ms / 1000 + PROBE_SPARE_S)),
				  -1, VT_SPAWN_SILENT);
}

static int decide(const struct fence_options *o, bool used, const char *why)
{
	fence_log(used ? FENCE_INFO : FENCE_ERROR, "%s is %s against %s: %s", o->before,
		  used ? "used" : "not used", fence_options_node(o), why);
	return used ? FENCE_EXIT_OK : FENCE_EXIT_FAILED;
}

static int await_host(const struct fence_options *o)
{
	uint64_t id = vt_random_u64() >> 1 | 1,
		 end_ns = vt_boottime_in_ms(FENCE_WAIT_TIMEOUT_S * 1000);
	int answer_ms = answer_ms_of(o->before);
	uint64_t device_ns = vt_boottime_in_ms(answer_ms), daemon_ns = vt_boottime_in_ms(ANSWER_MS);
	struct probe probe = {};
	struct fence_answer a;
	do {
		fence_ask_fence(fence_options_node(o), "power", id, ANSWER_MS, &a);
		if (a.state == FENCE_REFUSED)
			break;
		if (a.state == FENCE_WAITING || a.state == FENCE_DONE)
			daemon_ns = vt_boottime_in_ms(ANSWER_MS);
		/* Without vmtwind the device is all that is left. */
		if (vt_ms_until(daemon_ns) == 0 ||
		    (a.state == FENCE_DONE && (!a.stays_away || probe.answered)))
			return decide(o, true, a.text);
		if (a.state == FENCE_DONE && vt_ms_until(device_ns) == 0)
			return decide(o, false, "it does not answer");
		probe_device(&probe, o->before, answer_ms);
		poll(NULL, 0, ASK_EVERY_MS);
	} while (vt_ms_until(end_ns) > 0);
	return decide(o, false, a.text);
}

int fence_delay_power_device(const struct fence_options *o)
{
	if (!stands_before_device(o))
		return decide(o, false,
			      "no fencing level has it behind this device; run `vmtwin setup` on "
			      "both hosts");
	return await_host(o);
}
