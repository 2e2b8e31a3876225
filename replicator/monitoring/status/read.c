// SPDX-License-Identifier: GPL-2.0-or-later
/* Parses vmtwind's reply to `status`. No other file reads the keys of its units. */
#include <stdlib.h>
#include <string.h>

#include "base/conf/digest.h"
#include "base/marks/moving.h"
#include "monitoring/status/missing.h"
#include "monitoring/status/site.h"

/* One host's part of a unit. */
struct part {
	const struct vt_kv *reply;
	char prefix[32];
};

static const char *text(const struct part *p, const char *name)
{
	char key[64];
	snprintf(key, sizeof key, "%s%s", p->prefix, name);
	const char *value = vt_kv_get(p->reply, key);
	return value ? value : "";
}

static long number(const struct part *p, const char *name, long absent)
{
	const char *value = text(p, name);
	size_t n = strlen(value);
	return n > 0 && n < 19 && strspn(value, "0123456789") == n ? strtol(value, NULL, 10)
								   : absent;
}

static struct vt_progress read_resync(const struct part *p)
{
	long percent = number(p, "progress", -1);
	return (struct vt_progress){.percent = percent <= 100 ? percent : -1,
				    .eta_s = number(p, "eta_s", -1),
				    .total_bytes = (uint64_t)number(p, "total_bytes", 0),
				    .done_bytes = (uint64_t)number(p, "done_bytes", 0),
				    .bytes_per_s = (uint64_t)number(p, "bytes_per_s", 0)};
}

static void read_host(const struct part *p, struct status_host *h)
{
	static const char *const modes[VT_MODES + 1] = {VT_MODE_NAMES};
	h->state = vt_mirror_of(text(p, "state"));
	h->mode = vt_name_index(modes, text(p, "mode"), VT_MODES);
	h->colour = vt_colour_of(text(p, "colour"));
	h->resync = read_resync(p);
	h->memory = vt_moving_take(p->reply, p->prefix);
	vt_ready_take(&h->ready, p->reply, p->prefix);
	vt_conditions_take(&h->conditions, p->reply, p->prefix);
#define TEXT(member, key) h->member = text(p, key);
#define FLAG(member, key, word) h->member = strcmp(text(p, key), word) == 0;
#define NUMBER(member, key) h->member = number(p, key, -1);
#include "monitoring/status/fields.h"
	if (!h->text[0])
		h->text = text(p, "trouble");
	if (h->colour == VT_UNKNOWN && (h->state == VT_MIRROR_STOP || h->state == VT_MIRROR_WAIT))
		h->colour = VT_RED;
	if (h->uptodate > 1)
		h->uptodate = -1;
	if (h->older_copy == 0)
		h->older_copy = -1;
	if (h->gone)
		vt_ready_redirect(&h->ready, h->name, NULL);
}

/* The source knows a resync's progress, but it is shown with the host that is not up to date. */
static void give_progress(struct status_host *source, struct status_host *target)
{
	if (source->resync.percent < 0 || source->uptodate != 1 || target->resync.percent >= 0 ||
	    target->uptodate == 1)
		return;
	target->resync = source->resync;
	source->resync = VT_PROGRESS_NONE;
}

/* An up-to-date copy has no resync any more, whatever progress was last reported. */
static void end_progress(struct status_host *h)
{
	if (h->uptodate == 1)
		h->resync = VT_PROGRESS_NONE;
}

void status_take_vm(struct status_unit *unit, const struct status_vm *vm)
{
	unit->vm = *vm;
	unit->vm.stop_s = -1;
	for (const struct status_host *h = unit->host; h < unit->host + 2; h++) {
		if (h->stop_s < 0)
			continue;
		if (vm->state != VT_VM_STOPPING)
			unit->vm = (struct status_vm){.state = VT_VM_STOPPING,
						      .text = "",
						      .command = "",
						      .colour = VT_ORANGE};
		unit->vm.host = h->name;
		unit->vm.stop_s = h->stop_s;
	}
}

bool status_read_unit(struct status_unit *unit, const struct vt_kv *reply, unsigned index)
{
	struct part own = {.reply = reply}, peer = own;
	snprintf(own.prefix, sizeof own.prefix, "unit%u.", index);
	snprintf(peer.prefix, sizeof peer.prefix, "unit%u.peer.", index);
	*unit = (struct status_unit){.name = text(&own, "name"), .domain = text(&own, "domain")};
	struct status_host *h = unit->host;
	read_host(&own, &h[0]);
	read_host(&peer, &h[1]);
	if (h[0].file[0] && h[1].file[0])
		vt_digest_differ(h[0].file, h[1].file, unit->differ, sizeof unit->differ);
	if (h[0].uncertain && status_is_just_missed(&h[1]))
		h[0].text = "it is not known whether the other host went on alone in the meantime";
	give_progress(&h[0], &h[1]);
	give_progress(&h[1], &h[0]);
	end_progress(&h[0]);
	end_progress(&h[1]);
	status_take_vm(unit, &(struct status_vm){.host = "",
						 .text = "",
						 .command = "",
						 .colour = VT_UNKNOWN});
	return unit->name[0] != '\0';
}

/* The other host repeats its unprotected VMs with each unit. */
static void read_unprotected(struct status_list *list, const struct vt_kv *reply, unsigned index)
{
	char prefix[32];
	snprintf(prefix, sizeof prefix, "unit%u.peer.", index);
	if (list->host[1].unprotected.count == 0 && !list->unit[list->count].host[1].gone)
		vt_unprotected_take(&list->host[1].unprotected, reply, prefix);
}

unsigned status_add_page(struct status_list *list, const struct vt_kv *reply, unsigned from,
			 const char *only)
{
	unsigned index = from;
	if (from == 0) {
		list->facts = reply;
		list->joined =
		    strcmp(text(&(struct part){.reply = reply}, "cluster"), "joined") == 0;
		vt_unprotected_take(&list->host[0].unprotected, reply, "");
		list->host[1].unprotected = (struct vt_unprotected){.count = 0};
	}
	for (;
	     list->count < VT_UNITS_MAX && status_read_unit(&list->unit[list->count], reply, index);
	     index++) {
		read_unprotected(list, reply, index);
		list->count += !only[0] || strcmp(only, list->unit[list->count].name) == 0;
	}
	return index - from;
}
