// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Collects what a domain's network cards, screens, serial lines and network disks need of the host.
 */
#include <stdlib.h>

#include "base/text/shell.h"
#include "vm/definition/definition_parts.h"
#include "vm/files/image.h"

static bool is_port(const char *text)
{
	long number = strtol(text, NULL, 10);
	return number > 0 && number <= UINT16_MAX;
}

/* Every host has the wildcard and loopback addresses. */
static bool is_of_one_host(const char *address)
{
	return !vt_word_in("0.0.0.0 127.0.0.1 :: ::1 localhost", address);
}

/* port may be "". */
static void take_listener(struct def_vm *d, const char *address, const char *port)
{
	if (is_of_one_host(address))
		def_need_add(d, DEF_LISTEN_ADDRESS, address);
	if (is_port(port))
		def_need_add(d, DEF_LISTEN_PORT, port);
}

/* libvirt makes the directories of its own sockets at each start. */
static void take_own_socket(struct def_vm *d, const char *path)
{
	if (!vt_path_inside(path, "/var/lib/libvirt/qemu") &&
	    !vt_path_inside(path, "/run/libvirt/qemu"))
		def_directory_add(d, path);
}

/* Without <reconnect>, QEMU does not start while the other end is away. */
static bool reconnects(const xmlNode *source)
{
	const xmlNode *reconnect = vt_xml_child(source, "reconnect");
	return reconnect && !vt_xml_has(reconnect, "enabled", "no");
}

/* ---- network cards --------------------------------------------------------------------------- */

static void take_forwarded_ports(struct def_vm *d, const xmlNode *forward)
{
	bool tcp = vt_xml_has(forward, "proto", "tcp");
	take_listener(d, vt_xml_attr(forward, "address"), "");
	for (const xmlNode *range = forward->children; tcp && range; range = range->next)
		if (vt_xml_is(range, "range") && !vt_xml_has(range, "exclude", "yes"))
			take_listener(d, "", vt_xml_attr(range, "start"));
}

static void take_vhost_user(struct def_vm *d, const xmlNode *interface)
{
	const xmlNode *source = vt_xml_child(interface, "source");
	if (vt_xml_find(interface, "backend", "type", "passt"))
		def_need_add(d, DEF_PROGRAM, "passt");
	else if (vt_xml_has(source, "mode", "server"))
		def_doubt_add(d, "interface/source/@mode=server",
			      "makes QEMU wait until a switch has connected");
	else /* QEMU waits for it also if it reconnects */
		def_need_add(d, DEF_FILE, vt_xml_attr(source, "path"));
}

void def_take_interface(struct def_vm *d, const xmlNode *interface)
{
	const char *type = vt_xml_attr(interface, "type");
	const xmlNode *source = vt_xml_child(interface, "source");
	const xmlNode *target = vt_xml_child(interface, "target");
	const xmlNode *inbound = vt_xml_child(vt_xml_child(interface, "bandwidth"), "inbound");
	bool open_vswitch = vt_xml_find(interface, "virtualport", "type", "openvswitch");
	if (strcmp(type, "bridge") == 0)
		def_need_add(d, open_vswitch ? DEF_LINK : DEF_BRIDGE,
			     vt_xml_attr(source, "bridge"));
	else if (strcmp(type, "direct") == 0)
		def_need_add(d, DEF_LINK, vt_xml_attr(source, "dev"));
	else if (strcmp(type, "network") == 0)
		def_need_add(d, DEF_NETWORK, vt_xml_attr(source, "network"));
	else if (strcmp(type, "vdpa") == 0)
		def_need_add(d, DEF_FILE, vt_xml_attr(source, "dev"));
	else if (strcmp(type, "vhostuser") == 0)
		take_vhost_user(d, interface);
	if (vt_xml_has(target, "managed", "no"))
		def_need_add(d, DEF_LINK, vt_xml_attr(target, "dev"));
	const char *script = vt_xml_attr(vt_xml_child(interface, "script"), "path");
	if (script[0] == '/')
		def_need_add(d, DEF_FILE, script);
	if (vt_xml_attr(inbound, "floor")[0])
		def_doubt_add(d, "interface/bandwidth/inbound/@floor",
			      "reserves a share of the host's network");
	for (const xmlNode *n = interface->children; n; n = n->next)
		if (vt_xml_is(n, "portForward"))
			take_forwarded_ports(d, n);
}

/* ---- screens --------------------------------------------------------------------------------- */

static void take_screen_address(struct def_vm *d, const char *address)
{
	if (is_of_one_host(address))
		def_need_add(d, DEF_ADDRESS, address);
}

void def_take_graphics(struct def_vm *d, const xmlNode *graphics)
{
	bool fixed = !vt_xml_has(graphics, "autoport", "yes");
	const char *port = vt_xml_attr(graphics, "port");
	const char *websocket = vt_xml_attr(graphics, "websocket");
	if (fixed && is_port(port))
		def_need_add(d, DEF_PORT, port);
	if (is_port(websocket))
		def_need_add(d, DEF_PORT, websocket);
	if (fixed && is_port(vt_xml_attr(graphics, "tlsPort")))
		def_doubt_add(d, "graphics/@tlsPort",
			      "needs certificates on the host; with autoport='yes' they are tried");
	if (!vt_xml_child(graphics, "listen")) {
		take_screen_address(d, vt_xml_attr(graphics, "listen"));
		take_own_socket(d, vt_xml_attr(graphics, "socket"));
	}
	for (const xmlNode *n = graphics->children; n; n = n->next) {
		if (!vt_xml_is(n, "listen"))
			continue;
		def_need_add(d, DEF_NETWORK, vt_xml_attr(n, "network"));
		take_screen_address(d, vt_xml_attr(n, "address"));
		take_own_socket(d, vt_xml_attr(n, "socket"));
	}
}

/* ---- serial lines ---------------------------------------------------------------------------- */

/* The line's server is not probed, because many servers accept only one client at a time. */
static void take_tcp_line(struct def_vm *d, const xmlNode *line, const xmlNode *source)
{
	const char *device = (const char *)line->name;
	if (vt_xml_has(source, "tls", "yes"))
		def_doubt_add(d, VT_WORD("%.32s/source/@tls", device),
			      "needs certificates on the host");
	if (vt_xml_has(source, "mode", "bind"))
		take_listener(d, vt_xml_attr(source, "host"), vt_xml_attr(source, "service"));
	else if (!reconnects(source))
		def_doubt_add(d, VT_WORD("%.32s/@type=tcp", device),
			      "keeps the VM from starting while its server does not answer, unless "
			      "<source> has <reconnect enabled='yes' timeout='10'/>");
}

static void take_line_source(struct def_vm *d, const xmlNode *line, const xmlNode *source)
{
	const char *type = vt_xml_attr(line, "type"), *path = vt_xml_attr(source, "path");
	bool binds = vt_xml_has(source, "mode", "bind");
	if (strcmp(type, "file") == 0)
		def_directory_add(d, path);
	else if (vt_word_in("dev pipe", type))
		def_need_add(d, DEF_LINE, path);
	else if (strcmp(type, "unix") == 0 && binds)
		take_own_socket(d, path);
	else if (strcmp(type, "unix") == 0 && !reconnects(source))
		def_need_add(d, DEF_FILE, path);
	else if (strcmp(type, "tcp") == 0)
		take_tcp_line(d, line, source);
	else if (strcmp(type, "udp") == 0 && binds)
		take_listener(d, vt_xml_attr(source, "host"), "");
}

void def_take_line(struct def_vm *d, const xmlNode *line)
{
	for (const xmlNode *n = line->children; n; n = n->next)
		if (vt_xml_is(n, "source"))
			take_line_source(d, line, n);
	def_directory_add(d, vt_xml_attr(vt_xml_child(line, "log"), "file"));
}

/* ---- network disks --------------------------------------------------------------------------- */

static const struct protocol {
	const char *name;
	const char *port;   /* if the definition names none */
	const char *module; /* of QEMU; "": it needs none */
} protocols[] = {
    {"nbd", "10809", ""},	  {"iscsi", "3260", "block-iscsi"},
    {"rbd", "6789", "block-rbd"}, {"gluster", "24007", "block-gluster"},
    {"nfs", "2049", "block-nfs"}, {"ssh", "22", "block-ssh"},
    {"http", "80", "block-curl"}, {"https", "443", "block-curl"},
    {"ftp", "21", "block-curl"},  {"ftps", "990", "block-curl"},
};

static const struct protocol *protocol_of(const xmlNode *source)
{
	for (size_t i = 0; i < sizeof protocols / sizeof protocols[0]; i++)
		if (vt_xml_has(source, "protocol", protocols[i].name))
			return &protocols[i];
	return NULL;
}

const char *def_servers_of(struct def_vm *d, const xmlNode *source)
{
	char servers[VT_PATH_MAX] = "";
	const struct protocol *protocol = protocol_of(source);
	for (const xmlNode *host = protocol ? source->children : NULL; host; host = host->next) {
		if (!vt_xml_is(host, "host") || !vt_xml_attr(host, "name")[0])
			continue;
		const char *port = vt_xml_attr(host, "port");
		size_t len = strlen(servers);
		snprintf(servers + len, sizeof servers - len, "%s%s:%s", len ? " " : "",
			 vt_xml_attr(host, "name"), port[0] ? port : protocol->port);
	}
	return def_strdup(d, servers);
}

/* A drive is emptied if its server does not answer. */
static void take_network_disk(struct def_vm *d, const xmlNode *source,
			      const struct protocol *protocol)
{
	const xmlNode *host = vt_xml_child(source, "host");
	if (!vt_word_in("cdrom floppy", vt_xml_attr(source->parent, "device")))
		def_need_add(d, DEF_SERVER, def_servers_of(d, source));
	def_need_add(d, DEF_MODULE, protocol->module);
	def_need_add(d, DEF_FILE, vt_xml_attr(host, "socket"));
	if (!host && !vt_xml_child(source, "config") && strcmp(protocol->name, "rbd") == 0)
		def_need_add(d, DEF_FILE, "/etc/ceph/ceph.conf");
}

void def_take_disk_source(struct def_vm *d, const xmlNode *source)
{
	const xmlNode *identity = vt_xml_child(source, "identity");
	const xmlNode *reservations = vt_xml_child(source, "reservations");
	const struct protocol *protocol = protocol_of(source);
	if (protocol)
		take_network_disk(d, source, protocol);
	if (vt_xml_has(source, "tls", "yes"))
		def_doubt_add(d, "disk/source/@tls", "needs certificates on the host");
	def_need_add(d, DEF_FILE, vt_xml_attr(vt_xml_child(source, "config"), "file"));
	def_need_add(d, DEF_FILE, vt_xml_attr(vt_xml_child(source, "knownHosts"), "path"));
	def_need_add(d, DEF_FILE, vt_xml_attr(identity, "keyfile"));
	def_need_add(d, DEF_FILE, vt_xml_attr(identity, "agentsock"));
	if (vt_xml_has(reservations, "managed", "yes"))
		def_need_add(d, DEF_PROGRAM, "qemu-pr-helper");
	else
		def_need_add(d, DEF_FILE,
			     vt_xml_attr(vt_xml_child(reservations, "source"), "path"));
}
