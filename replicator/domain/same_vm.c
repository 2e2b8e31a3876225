// SPDX-License-Identifier: GPL-2.0-or-later
#include "domain/same_vm.h"

#include <stdlib.h>

#include "base/text/xml.h"
#include "domain/volume.h"

struct comparison {
	struct vt_disks walk;
	const xmlNode *ours;
	const struct vt_layer *theirs;
	bool same;
};

/* Different VMs may have a CD or a backing file in common. A source without a name goes by its
 * disk's type. */
static bool tells_vms_apart(const struct vt_layer *l)
{
	return vt_layer_is_top(l) && !vt_xml_child(l->disk, "readonly") &&
	       strcmp(l->name, vt_xml_attr(l->disk, "type")) != 0;
}

static bool is_same_image(const struct vt_layer *a, const struct vt_layer *b)
{
	if (a->path[0] || b->path[0])
		return strcmp(a->path, b->path) == 0;
	return strcmp(a->pool, b->pool) == 0 && strcmp(a->name, b->name) == 0;
}

static void visit_ours(const struct vt_layer *l, void *ctx)
{
	struct comparison *c = ctx;
	c->same |= tells_vms_apart(l) && is_same_image(l, c->theirs);
}

static void visit_theirs(const struct vt_layer *l, void *ctx)
{
	struct comparison *c = ctx;
	if (c->same || !tells_vms_apart(l))
		return;
	c->theirs = l;
	c->same = l->place == VT_IN_UNIT;
	if (!c->same)
		vt_layers_visit(c->walk, c->ours, visit_ours, c);
}

bool vm_is_same(virDomainPtr other, const xmlNode *domain, const char *directory, const char *at)
{
	struct comparison c = {.walk = vt_volume_walk(virDomainGetConnect(other), directory, at),
			       .ours = domain};
	char *text = virDomainGetXMLDesc(other, VIR_DOMAIN_XML_INACTIVE);
	xmlDoc *theirs = text ? vt_xml_read(text) : NULL;
	vt_layers_visit(c.walk, xmlDocGetRootElement(theirs), visit_theirs, &c);
	xmlFreeDoc(theirs);
	free(text);
	return c.same;
}
