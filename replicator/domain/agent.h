/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The channel of QEMU's guest agent. */
#ifndef VMTWIN_DOMAIN_AGENT_H
#define VMTWIN_DOMAIN_AGENT_H

#include "base/text/xml.h"

#define VM_AGENT_CHANNEL "org.qemu.guest_agent.0"

/* Its <target> in a <domain>, or NULL. */
static inline const xmlNode *vm_agent_channel(const xmlNode *domain)
{
	const xmlNode *devices = vt_xml_child(domain, "devices");
	for (const xmlNode *n = devices ? devices->children : NULL; n; n = n->next) {
		const xmlNode *target = vt_xml_is(n, "channel") ? vt_xml_child(n, "target") : NULL;
		if (strcmp(vt_xml_attr(target, "name"), VM_AGENT_CHANNEL) == 0)
			return target;
	}
	return NULL;
}

#endif
