// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/ready/tend.h"

#include <unistd.h>

#include "base/marks/moving.h"
#include "base/text/shell.h"
#include "protocol/ipc/ask_worker.h"
#include "vm/disks/volume.h"
#include "vm/running/dirty_layer.h"
#include "vm/running/qemu_proc.h"
#include "vm/unit/saved_memory.h"
#include "vm/running/tending.h"
#include "base/os/domain_files.h"
#include "base/logs/unit_log.h"
#include "base/unit_paths.h"
#include "vm/inventory/edits.h"
#include "vm/definition/portable.h"
#include "vm/job/record.h"

#define WORKER_MS 500
#define DEFINITION (VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE)

bool ready_is_writable_here(const struct vt_unitconf *unit)
{
	struct vt_kv reply;
	struct vt_fail ignored = {.code = 0};
	if (vt_moving_is_locked(unit->name, NULL) ||
	    worker_ask(unit->name, "monitor", WORKER_MS, &reply, &ignored) != 0)
		return false;
	const char *role = vt_kv_get(&reply, "role");
	return role && strcmp(role, "primary") == 0 && vt_kv_long(&reply, "failed", 1) == 0 &&
	       vt_kv_long(&reply, "stalled", 0) == 0 && vt_kv_long(&reply, "paused", 0) == 0;
}

static void seal(void *unit, const struct vt_layer *layer, enum vm_dirt dirt)
{
	struct vt_fail ignored = {.code = 0};
	if (vm_dirty_needs_guard(layer, dirt) && ready_is_writable_here(unit))
		vm_dirty_guard(layer, dirt, &ignored);
}

static void seal_defined(virDomainPtr dom, const struct vt_unitconf *unit, struct vt_disks where)
{
	DEF_AUTO struct def_vm def = def_query(dom, VIR_DOMAIN_XML_INACTIVE);
	struct vt_walk walk = vt_layers_of(&def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		seal((void *)unit, l, vm_dirt_of(l, false));
}

/* ---- the records ----------------------------------------------------------------------------- */

/* Returns true if libvirt has no edit, and the unit's definition is not what it has. */
static bool is_outdated(const struct records *r, const char *libvirts)
{
	DEF_AUTO struct def_vm ours = def_read(r->xml);
	DEF_AUTO struct def_vm theirs = def_read(libvirts);
	return r->comment.intact && !r->inventory->running && ours.valid &&
	       strcmp(ours.uuid, theirs.uuid) == 0 &&
	       !(records_were_saved_here(r) &&
		 vm_portable_same(r->xml, strlen(r->xml), libvirts)) &&
	       records_edit_of(r, libvirts) == RECORDS_UNEDITED;
}

static void log_edit(const char *unit, const struct inventory_want *wants)
{
	vt_unit_log_add(VT_UNIT_LOG(unit),
			"the VM's definition was changed in libvirt, and is saved");
	for (const struct inventory_want *want = wants; want; want = want->next)
		if (want->image && strcmp(want->image, want->path) != 0)
			vt_unit_log_add(VT_UNIT_LOG(unit),
					VT_WORD("but disk %s stays %s, which has newer data than "
						"%s",
						want->target, want->image, want->path));
}

static void settle(virDomainPtr dom, const struct vt_unitconf *unit)
{
	struct vt_fail fail = {.code = 0};
	RECORDS_AUTO struct records *r =
	    records_of_unit(unit, unit->directory, virDomainGetConnect(dom));
	if (records_lock(r, 0, &fail) < 0 || job_record_has_mixed_files(unit->directory))
		return;
	g_autofree char *libvirts = virDomainGetXMLDesc(dom, DEFINITION);
	bool is_edited = records_edit_of(r, libvirts) == RECORDS_EDITED;
	if (!libvirts || records_settle(r, libvirts, RECORDS_START) < 0)
		return;
	if (is_edited)
		log_edit(unit->name, r->wants);
	if (is_outdated(r, libvirts))
		records_define(r, virDomainGetConnect(dom), &fail);
}

/* A VM that is off can only be edited on its primary, whose libvirt may never have had it. */
static void introduce(virConnectPtr conn, const struct vt_unitconf *unit)
{
	struct vt_fail fail = {.code = 0};
	RECORDS_AUTO struct records *r = records_of_unit(unit, unit->directory, conn);
	if (records_lock(r, 0, &fail) < 0 || job_record_has_mixed_files(unit->directory))
		return;
	DEF_AUTO struct def_vm def = def_read(r->xml);
	if (def.uuid[0] && strcmp(def.name, unit->domain) == 0)
		records_define(r, conn, &fail);
}

/* After a takeover the start does all this, and must not wait for it. */
static void keep_records(virConnectPtr conn, virDomainPtr dom, const struct vt_unitconf *unit,
			 bool runs, bool disabled)
{
	uint64_t sum = records_libvirt_sum(unit->domain);
	g_autofree char *libvirts = NULL;
	if (dom)
		libvirts = virDomainGetXMLDesc(dom, DEFINITION);
	RECORDS_AUTO struct records *r =
	    records_of_unit(unit, VT_WORD("%s/data", unit->store), NULL);
	if (!r->xml || (dom && !libvirts))
		return;
	if (records_edit_of(r, libvirts) == RECORDS_UNEDITED)
		records_note_unedited(unit->domain, sum);
	bool is_takeover = r->inventory->running && !records_ran_here(r) && !disabled;
	if (!dom && !runs && disabled && ready_is_writable_here(unit))
		introduce(conn, unit);
	if (!dom || runs || is_takeover)
		return;
	if ((records_are_unsettled(r, libvirts) || is_outdated(r, libvirts)) &&
	    ready_is_writable_here(unit))
		settle(dom, unit);
}

/* A failed lookup would leave an error in libvirtd's log. */
static virDomainPtr find_domain(virConnectPtr conn, const char *name)
{
	if (access(VT_WORD(VT_DEFINED_DIR "/%s.xml", name), F_OK) != 0)
		return NULL;
	return virDomainLookupByName(conn, name);
}

void ready_tend(virConnectPtr conn, const struct vt_unitconf *unit, bool disabled)
{
	const struct vt_disks where =
	    vt_disks_with_volumes(conn, unit->directory, VT_WORD("%s/data", unit->store));
	int lock = vm_tending_lock(unit->name, 0);
	if (lock < 0)
		return;
	virDomainPtr dom = find_domain(conn, unit->domain);
	bool runs = qemu_proc_find(unit->domain) != 0 || (dom && virDomainIsActive(dom) != 0);
	keep_records(conn, dom, unit, runs, disabled);
	if (runs)
		vm_each_running_layer(unit->domain, where, seal, (void *)unit);
	else if (dom)
		seal_defined(dom, unit, where);
	/* `virsh start` would go on from it. */
	if (dom && !runs && vm_memory_judge(dom, where) == VM_MEMORY_STALE)
		vm_memory_set_aside(dom, unit->name, NULL);
	if (dom)
		virDomainFree(dom);
	close(lock);
}
