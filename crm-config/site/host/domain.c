// SPDX-License-Identifier: GPL-2.0-or-later
/* Extracts what the host check needs from libvirt's XML of domains and capabilities. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/xml.h"
#include "crm-config/site/host/parts.h"
#include "vm/definition/kinds.h"
#include "vm/definition/tuning.h"

static void take_disk(struct host_domain *d, const struct def_vm *def, const struct def_disk *disk)
{
	d->more_disks = d->more_disks || d->disks == HOST_DISKS_MAX;
	if (d->disks == HOST_DISKS_MAX)
		return;
	struct host_vdisk *v = &d->disk[d->disks++];
	v->file = strcmp(disk->image.type, "file") == 0 || !disk->image.type[0];
	v->writable = disk->written;
	v->untuned = vm_disk_is_untuned(def, disk);
	v->has_iothread = vm_disk_has_iothread(def, disk);
	vt_xml_copy(v->target, sizeof v->target, disk->target);
	vt_xml_copy(v->cache, sizeof v->cache, disk->cache);
	vt_xml_copy(v->format, sizeof v->format, disk->image.format);
	vt_xml_copy(v->bus, sizeof v->bus, disk->bus);
	vt_xml_copy(v->io, sizeof v->io, disk->io);
	vt_xml_copy(v->source, sizeof v->source, v->file ? disk->image.file : disk->image.device);
}

struct host_need *host_need_add(struct host_domain *d, enum def_need_kind kind, const char *of,
				const char *name)
{
	if (!name[0] || strlen(name) >= VT_PATH_MAX)
		return NULL;
	for (unsigned i = 0; i < d->needs; i++)
		if (d->need[i].kind == kind && strcmp(d->need[i].name, name) == 0 &&
		    strcmp(d->need[i].of, of) == 0)
			return NULL;
	d->more_needs = d->more_needs || d->needs == HOST_NEEDS_MAX;
	if (d->needs == HOST_NEEDS_MAX)
		return NULL;
	struct host_need *n = &d->need[d->needs++];
	*n = (struct host_need){.kind = kind, .place = VT_LOCAL};
	vt_xml_copy(n->of, sizeof n->of, of);
	vt_xml_copy(n->name, sizeof n->name, name);
	return n;
}

void host_doubt_add(struct host_domain *d, const struct def_vm *def, const char *name,
		    const char *reason)
{
	struct host_need *n = host_need_add(d, DEF_DOUBT, "", name);
	if (!n)
		return;
	n->reason = reason;
	n->tried = def_is_tried(def, name);
}

static void take_need(struct host_domain *d, const struct def_vm *def, const struct def_need *need)
{
	if (need->kind == DEF_DOUBT) {
		host_doubt_add(d, def, need->name, need->reason);
		return;
	}
	struct host_need *n = host_need_add(d, need->kind, "", need->name);
	if (!n)
		return;
	n->passing = need->readonly;
	n->virtiofs = need->virtiofs;
	n->usb = need->usb;
	vt_xml_copy(n->uuid, sizeof n->uuid, need->uuid);
}

int host_domain_parse(struct host_domain *d, const char *xml, struct vt_fail *fail)
{
	char why[300];
	xmlResetLastError();
	DEF_AUTO struct def_vm def = def_read_wrapped(xml);
	const xmlNode *root = xmlDocGetRootElement(def.doc);
	if (!root && (xmlGetLastError() || !*xml)) {
		vt_xml_why(xml, why, sizeof why);
		return vt_fail(fail, -EINVAL, "it is not the XML of a domain: %s", why);
	}
	if (!def.valid) {
		snprintf(why, sizeof why, "%s%.60s%s",
			 root ? "it begins with <" : "it has a DOCTYPE, or is too long",
			 root ? (const char *)root->name : "", root ? ">" : "");
		return vt_fail(fail, -EINVAL, "it is not the XML of a domain: %s", why);
	}
	if (strlen(def.uuid) == sizeof d->uuid - 1)
		vt_xml_copy(d->uuid, sizeof d->uuid, def.uuid);
	vt_xml_copy(d->machine, sizeof d->machine, def.machine);
	vt_xml_copy(d->cpu_mode, sizeof d->cpu_mode, def.cpu.mode);
	d->memory_kib = def.memory_kib;
	d->page_kib = def.page_kib;
	d->local_time = def.local_time;
	def_take_doubts(&def);
	for (const struct def_disk *disk = def.disks; disk; disk = disk->next)
		take_disk(d, &def, disk);
	for (const struct def_need *need = def.needs; need; need = need->next)
		take_need(d, &def, need);
	return 0;
}

/*
 * Machine types of one <guest>; several guests of the same architecture (32 bits, another OS type)
 * repeat them.
 */
static void take_machines(struct host_facts *facts, const xmlNode *arch)
{
	for (const xmlNode *n = arch->children; n; n = n->next)
		if (vt_xml_is(n, "machine") &&
		    !host_word_add(facts->machines, sizeof facts->machines, vt_xml_text(n)))
			return;
}

int host_capabilities_parse(struct host_facts *facts, const char *xml, const char *arch)
{
	xmlDoc *doc = vt_xml_read(xml);
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
	if (!root || !vt_xml_is(root, "capabilities")) {
		xmlFreeDoc(doc);
		return -EINVAL;
	}
	const xmlNode *cpu = vt_xml_child(vt_xml_child(root, "host"), "cpu");
	const char *vendor = vt_xml_text(vt_xml_child(cpu, "vendor")),
		   *model = vt_xml_text(vt_xml_child(cpu, "model"));
	snprintf(facts->cpu, sizeof facts->cpu, "%.40s%s%.80s", vendor,
		 vendor[0] && model[0] ? " " : "", model);
	for (const xmlNode *n = root->children; n; n = n->next) {
		const xmlNode *a = vt_xml_is(n, "guest") ? vt_xml_child(n, "arch") : NULL;
		if (a && strcmp(vt_xml_attr(a, "name"), arch) == 0)
			take_machines(facts, a);
	}
	xmlFreeDoc(doc);
	return 0;
}
