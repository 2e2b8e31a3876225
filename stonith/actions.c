// SPDX-License-Identifier: GPL-2.0-or-later
/* The fence agent's actions that only query vmtwind: monitor, validate-all, status, on and list. */
#include "stonith/actions.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "base/log.h"
#include "stonith/ask.h"
#include "stonith/log.h"

#define ASK_TIMEOUT_MS 5000
/*
 * Pacemaker does not retry a device that has once failed to start. At boot or after a crash vmtwind
 * may be about to start, so monitor waits for it.
 */
#define MONITOR_LIMIT_MS 8000
#define MONITOR_PAUSE_MS 200

static bool too_short(const struct fence_options *o, const struct fence_ready *r)
{
	if (o->wait_timeout_s == 0 || (uint64_t)o->wait_timeout_s * 1000 > r->need_ms)
		return false;
	fence_log(FENCE_ERROR,
		  "wait_timeout is %u s, but confirming that a silent host has stopped its VMs "
		  "takes at least %llu s; set a longer wait_timeout",
		  o->wait_timeout_s, (unsigned long long)(r->need_ms + 999) / 1000);
	return true;
}

int fence_monitor(const struct fence_options *o)
{
	struct fence_ready r = {.again = true};
	uint64_t end_ns = vt_boottime_in_ms(MONITOR_LIMIT_MS);
	for (int left_ms; (left_ms = vt_ms_until(end_ns)) > MONITOR_PAUSE_MS;) {
		fence_ask_ready(left_ms < ASK_TIMEOUT_MS ? left_ms : ASK_TIMEOUT_MS, &r);
		if (!r.again)
			break;
		fence_log(FENCE_DEBUG, "monitor: %s", r.text);
		poll(NULL, 0, MONITOR_PAUSE_MS);
	}
	if (!r.ready) {
		fence_log(FENCE_ERROR, "fencing does not work on this host: %s", r.text);
		return FENCE_EXIT_FAILED;
	}
	if (too_short(o, &r))
		return FENCE_EXIT_FAILED;
	return FENCE_EXIT_OK;
}

/* The options have been checked already. vmtwind need not run, but its answer counts if it does. */
int fence_validate(const struct fence_options *o)
{
	struct fence_ready r;
	fence_ask_ready(ASK_TIMEOUT_MS, &r);
	if (r.answered && too_short(o, &r))
		return FENCE_EXIT_FAILED;
	return FENCE_EXIT_OK;
}

static const char *power_name(enum fence_power power)
{
	if (power == FENCE_POWER_ON)
		return "ON";
	if (power == FENCE_POWER_OFF)
		return "OFF";
	return "UNKNOWN";
}

int fence_status(const struct fence_options *o)
{
	char text[768];
	const char *node = fence_options_node(o);
	enum fence_power power = fence_ask_status(node, ASK_TIMEOUT_MS, text, sizeof text);
	printf("Status: %s\n", power_name(power));
	fence_log(power == FENCE_POWER_UNKNOWN ? FENCE_ERROR : FENCE_DEBUG, "status of %s: %s",
		  node, text);
	if (power == FENCE_POWER_ON)
		return FENCE_EXIT_OK;
	if (power == FENCE_POWER_OFF)
		return FENCE_EXIT_OFF;
	return FENCE_EXIT_FAILED;
}

int fence_on(const struct fence_options *o)
{
	char text[768];
	const char *node = fence_options_node(o);
	if (fence_ask_status(node, ASK_TIMEOUT_MS, text, sizeof text) == FENCE_POWER_ON) {
		fence_log(FENCE_INFO, "%s is on", node);
		return FENCE_EXIT_OK;
	}
	fence_log(FENCE_ERROR,
		  "%s can't be switched on: %s; this agent can't switch hosts on, do it by hand",
		  node, text);
	return FENCE_EXIT_FAILED;
}

int fence_list(const struct fence_options *o, bool with_status)
{
	struct fence_ready r;
	char text[768], *rest = NULL;
	fence_ask_ready(ASK_TIMEOUT_MS, &r);
	if (!r.ready || !r.nodes[0]) {
		fence_log(FENCE_ERROR, "%s failed: %s", fence_action_name(o->action),
			  r.ready ? "vmtwind does not list any hosts" : r.text);
		return FENCE_EXIT_FAILED;
	}
	for (char *node = strtok_r(r.nodes, " ", &rest); node; node = strtok_r(NULL, " ", &rest)) {
		if (with_status) {
			enum fence_power power =
			    fence_ask_status(node, ASK_TIMEOUT_MS, text, sizeof text);
			printf("%s,,%s\n", node, power_name(power));
		} else {
			printf("%s,\n", node);
		}
	}
	return FENCE_EXIT_OK;
}
