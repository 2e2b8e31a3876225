// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/definition/genid.h"

#include <inttypes.h>

#include "base/text/xml.h"
#include "vm/files/auto.h"

char *vm_genid_renew(const char *xml, uint64_t event, uint64_t random)
{
	char half[20], id[40];
	xmlChar *text = NULL;
	int len;
	g_autoptr(xmlDoc) doc = vt_xml_read(xml);
	xmlNode *genid = doc ? vt_xml_child(xmlDocGetRootElement(doc), "genid") : NULL;
	snprintf(half, sizeof half, "%04x-%012" PRIx64, (uint16_t)(event >> 48), event << 16 >> 16);
	snprintf(id, sizeof id, "%08x-%04x-%04x-%s", (uint32_t)(random >> 32),
		 (uint16_t)(random >> 16), (uint16_t)random, half);
	if (!genid || strstr(vt_xml_text(genid), half))
		return NULL;
	xmlNodeSetContent(genid, (const xmlChar *)id);
	xmlDocDumpMemory(doc, &text, &len);
	char *renewed = g_strdup((const char *)text);
	xmlFree(text);
	return renewed;
}
