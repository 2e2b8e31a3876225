// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/site.h"

#include <limits.h>
#include <string.h>

#include "base/command.h"

/* What each further VM adds to a takeover, on a small host (docs/reference/PERFORMANCE.md). */
#define NEXT_START_MS 2000

const char *const status_host_state_names[] = {"unknown",     "in-service", "standby",
					       "maintenance", "stopped",    "offline",
					       "lost",	      "fencing",    "fencing-failed"};

const struct status_unit *status_find(const struct status_list *list, const char *name)
{
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++)
		if (strcmp(u->name, name) == 0)
			return u;
	return NULL;
}

bool status_is_primary(const struct status_host *h)
{
	return vt_mirror_is_primary(h->state);
}

bool status_vm_is_up(const struct status_unit *unit)
{
	return unit->vm.state == VT_VM_RUNNING || unit->vm.state == VT_VM_PAUSED;
}

bool status_is_fresh(const struct status_unit *unit)
{
	const struct status_host *own = &unit->host[0], *peer = &unit->host[1];
	return !own->judging &&
	       (peer->ready.state == VT_READY_UNREPORTED || own->asked == peer->answered);
}

const char *status_vm_word(const struct status_unit *unit)
{
	if (unit->vm.cause_unreported)
		return "degraded";
	return unit->vm.state == VT_VM_UNKNOWN ? "unknown" : vt_vm_names[unit->vm.state];
}

/* The cluster's commands work on either host. */
const char *status_vm_place(const struct status_unit *unit)
{
	const struct status_vm *vm = &unit->vm;
	bool lost =
	    status_row_of_vm(unit) == 1 && (unit->host[1].gone || vm->state == VT_VM_UNKNOWN);
	return vm->wait || (lost && vm->command[0]) ? unit->host[0].name : vm->host;
}

long status_takeover_all_s(const struct status_unit *unit, const struct status_host *h)
{
	long first_s = h->ready.takeover_s;
	return first_s > 0 && first_s < INT_MAX ? first_s + unit->neighbours * NEXT_START_MS / 1000
						: 0;
}

/* ---- colours --------------------------------------------------------------------------------- */

int status_row_of_vm(const struct status_unit *unit)
{
	return unit->vm.host[0] && strcmp(unit->vm.host, unit->host[1].name) == 0 ? 1 : 0;
}

/*
 * A host is not green, however well it mirrors, if its VM should run and does not, if it is not
 * ready, or if its VM has an unmirrored disk or no space.
 */
enum vt_colour status_colour_shown(const struct status_unit *unit, int host)
{
	const struct status_host *h = &unit->host[host];
	const struct status_vm *vm = &unit->vm;
	bool has_vm = host == status_row_of_vm(unit);
	if (has_vm && vm->colour == VT_RED)
		return VT_RED;
	bool lacks = h->ready.state > VT_READY_YES || (has_vm && vm->colour == VT_ORANGE &&
						       (vm->state == VT_VM_RUNNING || vm->full));
	return lacks && h->colour == VT_GREEN ? VT_ORANGE : h->colour;
}

bool status_repeats_other(const struct status_unit *unit, int host)
{
	const struct vt_ready *own = &unit->host[host].ready, *other = &unit->host[!host].ready;
	if (own->cause == VT_READY_DATA && other->cause == VT_READY_DATA && !own->command[0] &&
	    other->command[0])
		return true;
	return host == 1 && strcmp(own->text, other->text) == 0 &&
	       (other->command[0] || !own->command[0]);
}

/* Takes the cause if it is worse than what h has. */
static void consider(struct status_health *h, enum vt_colour colour, const char *host,
		     const char *text, const char *command)
{
	if (colour == VT_UNKNOWN)
		colour = VT_ORANGE;
	if (colour > h->colour)
		*h = (struct status_health){colour, host, text, command};
}

/* Describes a mirror that gives no reason of its own. */
static const char *mirror_words(const struct status_host *host)
{
	if (host->colour == VT_UNKNOWN)
		return "its state is not known";
	if (host->state == VT_MIRROR_STOP)
		return "the cluster has not started the unit's mirror there";
	if (host->state == VT_MIRROR_WAIT)
		return "the unit's mirror is not connected yet";
	if (host->state == VT_MIRROR_ALONE)
		return "the unit runs there without a mirror";
	return "the unit's copies are not equal yet";
}

static void consider_mirror(struct status_health *h, const struct status_unit *unit,
			    const struct status_host *host)
{
	const struct status_vm *vm = &unit->vm;
	if (host->text[0] || host->ready.text[0])
		consider(h, host->colour, host->name, host->text[0] ? host->text : host->ready.text,
			 host->ready.command);
	/* What keeps the VM off, such as a standby, has stopped the mirror too. */
	else if (host->state == VT_MIRROR_STOP && vm->state == VT_VM_OFF && vm->text[0] &&
		 !vm->stays_off)
		consider(h, host->colour, status_vm_place(unit), vm->text, vm->command);
	else
		consider(h, host->colour, host->name, mirror_words(host), "");
}

struct status_health status_health_of(const struct status_unit *unit)
{
	const struct status_vm *vm = &unit->vm;
	struct status_health h = {VT_GREEN, "", "", ""};
	int first = unit->host[1].ready.state > unit->host[0].ready.state ||
		    (unit->host[1].ready.state == unit->host[0].ready.state &&
		     unit->host[1].ready.cause > unit->host[0].ready.cause);
	/* That a VM is off on purpose matters least: to start it cures no other trouble. */
	bool vm_is_last = vm->state == VT_VM_RUNNING || vm->stays_off;
	if ((!vm_is_last || vm->stray) && vm->colour != VT_UNKNOWN)
		consider(&h, vm->colour, status_vm_place(unit),
			 vm->text[0] ? vm->text : status_vm_word(unit), vm->command);
	for (const struct status_host *host = unit->host; host < unit->host + 2; host++)
		consider_mirror(&h, unit, host);
	for (int i = 0; i < 2; i++) {
		const struct status_host *host = &unit->host[i ^ first];
		if (host->ready.state > VT_READY_YES && !status_repeats_other(unit, i ^ first))
			consider(&h, VT_ORANGE, host->name, host->ready.text, host->ready.command);
	}
	if (vm_is_last)
		consider(&h, vm->colour, status_vm_place(unit), vm->text, vm->command);
	if (vm->wait) /* the missing host causes all the rest */
		h = (struct status_health){h.colour, unit->host[0].name, vm->text, vm->command};
	return h;
}

enum exit_code status_exit_code(const struct status_list *list)
{
	enum vt_colour worst = VT_GREEN;
	for (unsigned i = 0; i < list->count; i++) {
		enum vt_colour colour = status_health_of(&list->unit[i]).colour;
		worst = colour > worst ? colour : worst;
	}
	if (worst == VT_RED)
		return EX_RED;
	if (worst == VT_GREEN)
		return EX_DONE;
	return EX_ORANGE;
}
