// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/birth/apart.h"

#include <glib.h>

#include "base/text/xml.h"
#include "vm/files/file.h"
#include "vm/files/image.h"

struct clone_names {
	const char *directory, *name;
};

static void unset(xmlNode *n, const char *attribute)
{
	if (n)
		xmlUnsetProp(n, (const xmlChar *)attribute);
}

static void rename_file(const struct clone_names *c, xmlNode *n, const char *attribute)
{
	const char *path = vt_xml_attr(n, attribute), *file = vm_file_name(path);
	if (path[0] != '/' || vt_path_inside(path, c->directory) || vt_path_inside(path, "/dev"))
		return;
	g_autofree char *own =
	    g_strdup_printf("%.*s%s-%s", (int)(file - path), path, c->name, file);
	vt_xml_set(n, attribute, own);
}

static void free_ports(xmlNode *graphics)
{
	if (!vt_xml_attr(graphics, "port")[0] && !vt_xml_attr(graphics, "tlsPort")[0])
		return;
	unset(graphics, "port");
	unset(graphics, "tlsPort");
	if (vt_xml_attr(graphics, "websocket")[0])
		vt_xml_set(graphics, "websocket", "-1");
	vt_xml_set(graphics, "autoport", "yes");
}

static void set_device_apart(const struct clone_names *c, xmlNode *device)
{
	xmlNode *source = vt_xml_child(device, "source");
	rename_file(c, vt_xml_child(device, "log"), "file");
	if (vt_xml_has(device, "type", "file") || vt_xml_has(source, "mode", "bind"))
		rename_file(c, source, "path");
	if (vt_xml_is(device, "graphics")) {
		free_ports(device);
		rename_file(c, device, "socket");
		rename_file(c, vt_xml_child(device, "listen"), "socket");
	} else if (vt_xml_is(device, "interface")) {
		vt_xml_drop(vt_xml_child(device, "target"));
		unset(vt_xml_child(vt_xml_child(device, "virtualport"), "parameters"),
		      "interfaceid");
	} else if (vt_xml_is(device, "vsock")) {
		vt_xml_drop(vt_xml_child(device, "cid"));
		vt_xml_set(xmlNewChild(device, NULL, (const xmlChar *)"cid", NULL), "auto", "yes");
	}
}

void birth_set_apart(const struct def_vm *def, const char *directory, const char *name)
{
	const struct clone_names c = {directory, name};
	for (xmlNode *device = xmlFirstElementChild(def->devices); device;
	     device = xmlNextElementSibling(device))
		set_device_apart(&c, device);
}
