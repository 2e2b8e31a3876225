// SPDX-License-Identifier: GPL-2.0-or-later
/* What the check takes out of libvirt's XML. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "domain/memory.h"
#include "base/text/xml.h"
#include "crm-config/host/parts.h"

static void take_disk(struct hc_domain *d, const xmlNode *n)
{
	const char *kind = vt_xml_attr(n, "device");
	d->more_disks = d->more_disks || d->disks == HC_DISKS_MAX;
	if (d->disks == HC_DISKS_MAX)
		return;
	struct hc_vdisk *v = &d->disk[d->disks++];
	v->file = strcmp(vt_xml_attr(n, "type"), "file") == 0 || !vt_xml_attr(n, "type")[0];
	bool drive = strcmp(kind, "cdrom") == 0 || strcmp(kind, "floppy") == 0;
	v->writable = !drive && !vt_xml_child(n, "readonly");
	vt_xml_copy(v->target, sizeof v->target, vt_xml_attr(vt_xml_child(n, "target"), "dev"));
	vt_xml_copy(v->cache, sizeof v->cache, vt_xml_attr(vt_xml_child(n, "driver"), "cache"));
	vt_xml_copy(v->format, sizeof v->format, vt_xml_attr(vt_xml_child(n, "driver"), "type"));
	vt_xml_copy(v->bus, sizeof v->bus, vt_xml_attr(vt_xml_child(n, "target"), "bus"));
	vt_xml_copy(v->io, sizeof v->io, vt_xml_attr(vt_xml_child(n, "driver"), "io"));
	vt_xml_copy(v->source, sizeof v->source,
		    vt_xml_attr(vt_xml_child(n, "source"), v->file ? "file" : "dev"));
	/* The agent empties a drive whose file or device is missing, unless its policy says more.
	 * It starts without no other disk. */
	const char *policy = vt_xml_attr(vt_xml_child(n, "source"), "startupPolicy");
	bool volume = strcmp(vt_xml_attr(n, "type"), "volume") == 0;
	v->optional = drive && (policy[0] ? strcmp(policy, "mandatory") != 0 : !volume);
}

static void take_memory(struct hc_domain *d, const xmlNode *dom)
{
	const xmlNode *memory = vt_xml_child(dom, "memory"),
		      *huge = vt_xml_child(vt_xml_child(dom, "memoryBacking"), "hugepages"),
		      *page = vt_xml_child(huge, "page");
	d->memory_kib = vm_kib_of(vt_xml_text(memory), vt_xml_attr(memory, "unit"));
	d->page_kib = 0;
	if (huge)
		d->page_kib = page ? vm_kib_of(vt_xml_attr(page, "size"), vt_xml_attr(page, "unit"))
				   : HC_PAGE_DEFAULT;
}

const xmlNode *hc_domain_element(xmlDoc *doc)
{
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
	/* a domain with snapshots or of a managed save lies one deeper */
	return root && vt_xml_is(root, "domain") ? root : vt_xml_child(root, "domain");
}

int hc_domain_parse(struct hc_domain *d, const char *xml, struct vt_fail *fail)
{
	char why[300];
	xmlResetLastError();
	xmlDoc *doc = vt_xml_read(xml);
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
	if (!doc && (xmlGetLastError() || !*xml)) {
		vt_xml_why(xml, why, sizeof why);
		return vt_fail(fail, -EINVAL, "it is not the XML of a domain: %s", why);
	}
	const xmlNode *dom = hc_domain_element(doc);
	if (!dom) {
		snprintf(why, sizeof why, "%s%.60s%s",
			 root ? "it begins with <" : "it has a DOCTYPE, or is too long",
			 root ? (const char *)root->name : "", root ? ">" : "");
		xmlFreeDoc(doc);
		return vt_fail(fail, -EINVAL, "it is not the XML of a domain: %s", why);
	}
	vt_xml_copy(d->machine, sizeof d->machine,
		    vt_xml_attr(vt_xml_child(vt_xml_child(dom, "os"), "type"), "machine"));
	vt_xml_copy(d->cpu_mode, sizeof d->cpu_mode, vt_xml_attr(vt_xml_child(dom, "cpu"), "mode"));
	const xmlNode *devices = vt_xml_child(dom, "devices");
	for (const xmlNode *n = devices ? devices->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "disk"))
			take_disk(d, n);
	take_memory(d, dom);
	hc_needs_take(d, dom);
	xmlFreeDoc(doc);
	return 0;
}

/* Machine types of one <guest>; several guests of the same architecture (32 bits, another OS type)
 * repeat them. */
static void take_machines(struct hc_facts *facts, const xmlNode *arch)
{
	for (const xmlNode *n = arch->children; n; n = n->next)
		if (vt_xml_is(n, "machine") &&
		    !hc_word_add(facts->machines, sizeof facts->machines, vt_xml_text(n)))
			return;
}

int hc_capabilities_parse(struct hc_facts *facts, const char *xml, const char *arch)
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
