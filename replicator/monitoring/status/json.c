// SPDX-License-Identifier: GPL-2.0-or-later
/* Writes the status as JSON. Keys are never renamed or removed (docs/internals/CONTROL.md). */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/text/text.h"
#include "base/text/json.h"
#include "monitoring/status/hardware.h"
#include "monitoring/status/jobs.h"
#include "monitoring/status/live.h"
#include "monitoring/status/snapshots.h"
#include "monitoring/status/spares.h"

/* A negative number is not known, and is left out. */
static void add_known(struct json_object *to, const char *key, long number)
{
	if (number >= 0)
		vt_json_number(to, key, (uint64_t)number);
}

void status_json_progress(struct json_object *to, const struct vt_progress *p)
{
	add_known(to, "progress", p->percent);
	add_known(to, "eta_s", p->eta_s);
	if (p->total_bytes > 0) {
		vt_json_number(to, "total_bytes", p->total_bytes);
		vt_json_number(to, "done_bytes", p->done_bytes);
		vt_json_number(to, "bytes_per_s", p->bytes_per_s);
	}
}

static void add_ready(struct json_object *host, const struct status_unit *unit,
		      const struct status_host *h)
{
	const struct vt_ready *r = &h->ready;
	if (r->state == VT_READY_UNREPORTED)
		return;
	struct json_object *to = vt_json_object(host, "ready");
	vt_json_text_or_null(to, "state", vt_ready_word(r->state));
	vt_json_text_or_null(to, "text", r->text);
	vt_json_text_or_null(to, "command", r->command);
	if (r->bmc_only)
		vt_json_bool(to, "bmc_only", true);
	add_known(to, "takeover_s", r->takeover_s > 0 ? r->takeover_s : -1);
	if (r->takeover_s > 0 && unit->neighbours > 0 && !status_is_primary(h))
		add_known(to, "takeover_all_s", status_takeover_all_s(unit, h));
	if (r->manual)
		vt_json_bool(to, "manual", true);
}

static void add_host(struct json_object *hosts, const struct status_unit *unit, int host)
{
	const struct status_host *h = &unit->host[host];
	struct json_object *to = vt_json_element(hosts);
	char *text = vt_with_names(h->text, unit->name, h->name);
	vt_json_text(to, "host", h->name);
	vt_json_bool(to, "local", host == 0);
	vt_json_text_or_null(to, "state", vt_mirror_names[h->state]);
	vt_json_text(to, "colour", vt_colour_names[status_colour_shown(unit, host)]);
	if (h->uptodate < 0)
		vt_json_null(to, "uptodate");
	else
		vt_json_bool(to, "uptodate", h->uptodate > 0);
	status_json_progress(to, &h->resync);

#define SHOWN(name) add_known(to, #name, h->name);
#include "monitoring/status/fields.h"
	vt_json_text_or_null(to, "mode", h->mode < VT_MODES ? vt_mode_name(h->mode) : "");
	vt_json_text(to, "text", text ? text : h->text);
	free(text);
	add_ready(to, unit, h);
}

static void add_move(struct json_object *vm, const struct status_unit *unit)
{
	char why[STATUS_LIVE_TEXT];
	enum status_live live = status_live_shown(unit, why);
	if (live != STATUS_LIVE_UNKNOWN)
		vt_json_bool(vm, "live", live == STATUS_LIVE_YES);
	if (live == STATUS_LIVE_NO)
		vt_json_text(vm, "live_text", why);
	const struct vt_progress *memory =
	    &unit->host[!vt_progress_runs(&unit->host[0].memory)].memory;
	if (!vt_progress_runs(memory))
		return;
	struct json_object *to = vt_json_object(vm, "move");
	add_known(to, "progress", memory->percent);
	add_known(to, "eta_s", memory->eta_s);
	vt_json_number(to, "total_bytes", memory->total_bytes);
	vt_json_number(to, "done_bytes", memory->done_bytes);
	vt_json_number(to, "bytes_per_s", memory->bytes_per_s);
}

static void add_conditions(struct json_object *all, const struct status_vm *vm)
{
	for (unsigned i = 0; i < vm->conditions; i++) {
		struct json_object *to = vt_json_element(all);
		vt_json_text(to, "condition", vm->condition[i].name);
		vt_json_text(to, "text", vm->condition[i].text);
		vt_json_text_or_null(to, "command", vm->condition[i].command);
		vt_json_text_or_null(to, "host", vm->condition[i].host);
	}
}

static void add_vm(struct json_object *json, const struct status_unit *unit)
{
	static const char *const waits[] = {[STATUS_WAIT_BOOT] = "boot",
					    [STATUS_WAIT_FENCING] = "fencing",
					    [STATUS_WAIT_FAILED] = "fencing-failed",
					    [STATUS_WAIT_PERSON] = "person"};
	const struct status_vm *vm = &unit->vm;
	struct json_object *to = vt_json_object(json, "vm");
	vt_json_text_or_null(to, "state", vt_vm_names[vm->state]);
	vt_json_text_or_null(to, "host", vm->host);
	vt_json_text_or_null(to, "colour", vt_colour_names[vm->colour]);
	vt_json_text_or_null(to, "text", vm->text);
	vt_json_text_or_null(to, "command", vm->command);
	add_known(to, "stop_s", vm->stop_s);
	if (vm->stays_off)
		vt_json_bool(to, "stays_off", true);
	if (vm->wait)
		vt_json_text(to, "waits", waits[vm->wait]);
	add_move(to, unit);
	add_conditions(vt_json_array(to, "conditions"), vm);
}

static void add_health(struct json_object *json, const struct status_unit *unit)
{
	const struct status_health h = status_health_of(unit);
	struct json_object *to = vt_json_object(json, "health");
	char *text = vt_with_names(h.text, unit->name, h.host);
	vt_json_text_or_null(to, "colour", vt_colour_names[h.colour]);
	vt_json_text_or_null(to, "host", h.host);
	vt_json_text_or_null(to, "text", text ? text : h.text);
	vt_json_text_or_null(to, "command", h.command);
	free(text);
}

static void add_unit(struct json_object *units, const struct status_unit *unit)
{
	struct json_object *to = vt_json_element(units);
	vt_json_text(to, "unit", unit->name);
	struct json_object *hosts = vt_json_array(to, "hosts");
	add_host(hosts, unit, 0);
	add_host(hosts, unit, 1);
	add_vm(to, unit);
	add_health(to, unit);
	status_json_hardware(to, unit);
	if (unit->differ[0])
		vt_json_text(to, "files_differ", unit->differ);
	status_json_snapshot(to, unit);
	status_json_job(to, unit);
	if (unit->backups)
		status_backups_put(unit->backups, time(NULL), vt_json_object(to, "backups"));
}

static void add_facts(struct json_object *document, const struct vt_kv *reply)
{
	struct json_object *to = vt_json_object(document, "facts");
	const char *key, *value;
	for (size_t pos = 0; vt_kv_next(reply, &pos, &key, &value);) {
		if (strcmp(key, "rc") == 0 || strcmp(key, "text") == 0 ||
		    strcmp(key, "next") == 0 || strcmp(key, "units") == 0 ||
		    (strncmp(key, "unit", 4) == 0 && key[4] >= '0' && key[4] <= '9'))
			continue;
		vt_json_text(to, key, value);
	}
}

void status_json_unprotected(struct json_object *host, const struct vt_unprotected *vms)
{
	char name[VT_UNPROTECTED_NAMES];
	if (vms->count == 0)
		return;
	struct json_object *to = vt_json_object(host, "running_unprotected");
	vt_json_number(to, "count", vms->count);
	struct json_object *names = vt_json_array(to, "names");
	for (size_t at = 0; vt_unprotected_next(vms, &at, name);)
		vt_json_append_text(names, name);
}

void status_json_disk(struct json_object *host, const struct status_disk *disk)
{
	if (!disk->text[0])
		return;
	struct json_object *to = vt_json_object(host, "disk");
	vt_json_text(to, "text", disk->text);
	vt_json_text_or_null(to, "command", disk->command);
}

static void add_update(struct json_object *document, const struct vt_update *update)
{
	char text[VT_UPDATE_TEXT];
	if (update->step == VT_UPDATE_NONE)
		return;
	struct json_object *to = vt_json_object(document, "update");
	vt_json_text(to, "host", update->host);
	vt_json_text(to, "step", vt_update_step_names[update->step]);
	vt_json_bool(to, "stuck", vt_update_is_stuck(update, time(NULL)));
	vt_json_text(to, "text", vt_update_text(update, time(NULL), text));
}

struct json_object *status_json(const struct status_list *list)
{
	struct json_object *document = vt_json_begin();
	struct json_object *units = vt_json_array(document, "units");
	for (unsigned i = 0; i < list->count; i++)
		add_unit(units, &list->unit[i]);
	struct json_object *hosts = vt_json_array(document, "hosts");
	for (int i = 0; i < 2 && list->host[i].name[0]; i++) {
		struct json_object *to = vt_json_element(hosts);
		vt_json_text(to, "host", list->host[i].name);
		vt_json_bool(to, "local", i == 0);
		vt_json_text(to, "state", status_host_state_names[list->host[i].state]);
		status_json_unprotected(to, &list->host[i].unprotected);
		status_json_disk(to, &list->host[i].disk);
	}
	add_update(document, &list->update);
	status_json_unitless_jobs(document, list);
	status_json_spares(document, list);
	add_facts(document, list->facts);
	return document;
}

void status_print_json(FILE *out, const struct status_list *list)
{
	vt_json_end(status_json(list), out);
}
