// SPDX-License-Identifier: GPL-2.0-or-later
#include "domain/same_vm.h"

#include <stdlib.h>

#include "base/xml.h"
#include "domain/image.h"

static const xmlNode *first_disk(const xmlNode *domain)
{
	return vt_xml_child(vt_xml_child(domain, "devices"), "disk");
}

/* Its file, device, volume or name. */
static const char *source_of(const xmlNode *disk)
{
	static const char *const attrs[] = {"file", "dev", "volume", "name"};
	const xmlNode *source = vt_xml_child(disk, "source");
	const char *found = "";
	for (size_t i = 0; i < sizeof attrs / sizeof attrs[0] && !found[0]; i++)
		found = vt_xml_attr(source, attrs[i]);
	return vt_xml_child(disk, "readonly") ? "" : found;
}

static bool has_source(const xmlNode *disks, const char *source)
{
	for (const xmlNode *n = disks; n; n = n->next)
		if (vt_xml_is(n, "disk") && strcmp(source_of(n), source) == 0)
			return true;
	return false;
}

bool vm_is_same(virDomainPtr other, const xmlNode *domain, const char *directory)
{
	char *text = virDomainGetXMLDesc(other, VIR_DOMAIN_XML_INACTIVE);
	xmlDoc *theirs = text ? vt_xml_read(text) : NULL;
	bool same = false;
	for (const xmlNode *n = first_disk(theirs ? xmlDocGetRootElement(theirs) : NULL);
	     n && !same; n = n->next) {
		const char *source = vt_xml_is(n, "disk") ? source_of(n) : "";
		same = source[0] && ((directory[0] && vt_path_inside(source, directory)) ||
				     has_source(first_disk(domain), source));
	}
	xmlFreeDoc(theirs);
	free(text);
	return same;
}
