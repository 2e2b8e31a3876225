// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/trial/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/conf/hostconf.h"
#include "base/mounts/mount.h"
#include "base/marks/moving.h"
#include "base/text/shell.h"
#include "vm/running/qemu_proc.h"
#include "protocol/ipc/ask_worker.h"
#include "vm/trial/start.h"
#include "vm/inventory/next_start.h"

#define WORKER_MS 500

bool trial_is_allowed(const char *host_conf)
{
	struct vt_hostconf conf;
	return vt_hostconf_load(&conf, host_conf, NULL) == 0 && !conf.no_trials;
}

const char *trial_definition(const struct vt_unitconf *unit, const char *config,
			     char path[TRIAL_PATH])
{
	if (vt_path_inside(config, unit->directory))
		snprintf(path, TRIAL_PATH, "%s/data%.150s", unit->store,
			 config + strlen(unit->directory));
	else if (config[0])
		snprintf(path, TRIAL_PATH, "%s", config);
	else
		snprintf(path, TRIAL_PATH, "%s/data/%s.xml", unit->store, unit->domain);
	return path;
}

struct trial_basis trial_basis_of(long host, const char *definition)
{
	return (struct trial_basis){.host = host, .definition = trial_file_basis(definition)};
}

enum trial_place trial_place_of(const struct vt_unitconf *unit)
{
	struct vt_kv reply;
	struct vt_fail ignored = {.code = 0};
	if (unit->drbd || qemu_proc_find(unit->domain) != 0 ||
	    vt_moving_is_locked(unit->name, NULL) ||
	    worker_ask(unit->name, "monitor", WORKER_MS, &reply, &ignored) != 0 ||
	    vt_kv_long(&reply, "failed", 1) != 0 ||
	    vt_mount_at(unit->directory, NULL, 0, NULL) != 1)
		return TRIAL_NOWHERE;
	const char *role = vt_kv_get(&reply, "role");
	if (role && strcmp(role, "primary") == 0)
		return TRIAL_PRIMARY;
	return vt_kv_long(&reply, "spare", 0) == 1 ? TRIAL_STANDBY : TRIAL_NOWHERE;
}

bool trial_run_for_unit(const struct vt_unitconf *unit, const char *definition, bool asked,
			struct trial_result *out)
{
	struct vt_fail fail = {.code = 0};
	struct trial_basis basis = trial_basis_of(trial_host_basis(), definition);
	enum trial_place place = trial_place_of(unit);
	if (place == TRIAL_NOWHERE)
		return false;
	RECORDS_AUTO struct records *records = records_in_store(unit, definition, NULL);
	g_autofree char *xml = NULL;
	if (records_check_definition(records, &fail) == 0)
		xml = records_choose(records, records->xml, RECORDS_TAKEOVER_AHEAD, &fail);
	if (!xml)
		return false; /* readiness names the cause */
	struct trial_record before, record;
	trial_load(&before, unit->name);
	trial_start(unit, xml, out);
	bool has_changed =
	    trial_place_of(unit) != place || trial_file_basis(definition) != basis.definition;
	if (out->outcome == TRIAL_FAILED && has_changed)
		*out = (struct trial_result){.outcome = TRIAL_UNSURE,
					     .reason = "the unit's state has changed meanwhile"};
	struct trial_result counted = *out;
	/*
	 * A trial that a person has asked for counts as passed. So does that of a VM that is off,
	 * because its definition changes when it starts.
	 */
	if (out->outcome == TRIAL_PARTLY && (asked || (records->comment.off && !before.failure)))
		counted.outcome = TRIAL_PASSED;
	trial_load(&record, unit->name);
	if (record.due_ms == before.due_ms) { /* else the VM itself has left a newer record */
		trial_conclude(&record, &counted, basis, trial_now_ms());
		trial_save(&record, unit->name);
	}
	return true;
}

/* The VM's own failure may have had a cause that has passed, so it refuses no move. */
void trial_judge(const struct trial_record *r, const char *unit, const char *host, bool allowed,
		 struct vt_ready *verdict)
{
	const char *command = allowed ? VT_SHELL("vmtwin", "check", unit) : "";
	const char *end = allowed ? "correct that, and have it tried again"
				  : "this is shown until the VM has started there";
	if (r->failure == TRIAL_COPY_FAILED && allowed)
		vt_ready_note(verdict, VT_READY_NO, VT_READY_HOST, command,
			      "a trial start on %s has failed: %s; %s", host, r->reason, end);
	else if (r->failure > TRIAL_COPY_FAILED)
		vt_ready_note(verdict, VT_READY_DOUBT, VT_READY_HOST, command,
			      "the VM's last %s %s has failed: %s; %s",
			      r->failure == TRIAL_MOVE_FAILED ? "move to" : "start on", host,
			      r->reason, end);
}
