// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/rules.h"

#include <string.h>

#include "base/ready/ready.h"
#include "protocol/core/eralog.h"
#include "protocol/core/newest.h"

enum protect_step protect_decide(const struct protect_facts *facts)
{
	if (facts->is_unit && facts->cluster_has_vm && (facts->drbd || facts->cluster_has_mirror))
		return PROTECT_NOTHING;
	if (facts->is_unit && facts->drbd)
		return PROTECT_APPLY;
	if (!facts->here)
		return facts->asked ? PROTECT_NOWHERE : PROTECT_RELAY;
	return facts->is_unit ? PROTECT_COMPLETE : PROTECT_MAKE;
}

enum protect_copy_step protect_copy_decide(const struct protect_copy_facts *facts)
{
	if (facts->being_made)
		return COPY_GO_ON;
	if (facts->defined || !facts->exists)
		return COPY_FORGET;
	if (facts->in_use)
		return COPY_DEFINE;
	return facts->switching ? COPY_ASK : COPY_REMOVE;
}

static bool is_unreadable(const struct unit_history *history)
{
	return history->files == UNIT_FILES_IN_STORE && history->durable.standing == 0;
}

/* Files outside of a store are the VM's own, if no store has better ones. */
static enum unprotect_keeper keeper_outside(const struct unit_history *here,
					    const struct unit_history *there,
					    enum unprotect_keeper otherwise)
{
	bool is_here = here->files == UNIT_FILES_OUTSIDE;
	if (is_here == (there->files == UNIT_FILES_OUTSIDE))
		return otherwise;
	return is_here ? KEEPER_HERE : KEEPER_THERE;
}

enum unprotect_keeper unprotect_choose(const struct unit_history *here,
				       const struct unit_history *there, unsigned slot)
{
	bool has_store = here->files == UNIT_FILES_IN_STORE || there->files == UNIT_FILES_IN_STORE;
	bool wrote_last = core_eralog_last_writer(&here->durable.log) == slot;
	if (is_unreadable(here) || is_unreadable(there))
		return KEEPER_UNUSABLE;
	switch (core_newest_copy(&here->durable, &there->durable)) {
	case CORE_NEWEST_A:
		return KEEPER_HERE;
	case CORE_NEWEST_B:
		return KEEPER_THERE;
	case CORE_NEWEST_EITHER:
		return keeper_outside(here, there, wrote_last ? KEEPER_HERE : KEEPER_THERE);
	case CORE_NEWEST_FORK:
		return KEEPER_FORK;
	case CORE_NEWEST_NEITHER:
		break;
	}
	if (!has_store)
		return KEEPER_NOBODY;
	return keeper_outside(here, there, KEEPER_UNUSABLE);
}

/* Pacemaker spreads resources evenly, so it may move a fence device whenever it moves a VM. */
static bool moves_fence_device(const struct forecast *plan, const struct forecast_action *action)
{
	const struct pacemaker_state *then = &plan->then;
	for (unsigned i = 0; action->verb == FORECAST_MOVE && i < then->resources; i++)
		if (strcmp(then->resource[i].id, action->subject) == 0)
			return then->resource[i].kind == PACEMAKER_DEVICE;
	return false;
}

const struct forecast_action *set_find_interruption(const struct forecast *plan,
						    bool (*moves_live)(const char *unit))
{
	for (unsigned i = 0; plan && i < plan->actions; i++) {
		const struct forecast_action *a = &plan->action[i];
		if (moves_fence_device(plan, a))
			continue;
		if (a->verb == FORECAST_RESTART || a->verb == FORECAST_MOVE ||
		    a->verb == FORECAST_STOP ||
		    (a->verb == FORECAST_MIGRATE && !moves_live(a->subject)))
			return a;
	}
	return NULL;
}

bool add_disk_has_made(const struct vt_unitconf *conf, const char *path)
{
	size_t len = strlen(conf->directory), name = strlen(conf->name);
	return strncmp(path, conf->directory, len) == 0 && path[len] == '/' &&
	       strncmp(path + len + 1, conf->name, name) == 0 && path[len + 1 + name] == '-';
}

static bool is_inside(const struct import_disk *disk)
{
	return !disk->outside && !disk->outside_below;
}

struct import_plan import_decide(const struct import_disk *live, const struct import_disk *defined)
{
	const struct import_disk *disk = live->found ? live : defined;
	bool same = !defined->found || strcmp(defined->source, disk->source) == 0;
	struct import_plan plan = {.copies = !is_inside(disk)};
	/* What a backup's overlay is based on is in the unit already. */
	plan.shallow = disk->has_backing && !disk->outside_below;
	plan.defines_copy = plan.copies && same;
	plan.defines_source = !plan.copies && !same;
	if (!disk->found)
		plan.verdict = IMPORT_NO_DISK;
	else if (!disk->lasting)
		plan.verdict = IMPORT_NOT_LASTING;
	else if (plan.copies && !same && !is_inside(defined))
		plan.verdict = IMPORT_AMBIGUOUS;
	return plan;
}

bool stop_is_refused(int answer, bool starts)
{
	return answer == VT_READY_EXIT_NO ||
	       (starts && (answer < 0 || answer == VT_READY_EXIT_UNKNOWN));
}
