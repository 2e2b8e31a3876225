// SPDX-License-Identifier: GPL-2.0-or-later
/* What a domain needs beside its disks, out of its XML. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/shell.h"
#include "vm/domain/definition.h"
#include "vm/domain/tpm.h"

/* NULL: it has no name. */
static struct def_need *add(struct def_vm *d, enum def_need_kind kind, const char *name)
{
	struct def_need **end = &d->needs;
	while (name[0] && *end)
		end = &(*end)->next;
	if (!name[0] || !(*end = def_alloc(d, sizeof **end)))
		return NULL;
	**end = (struct def_need){.kind = kind, .name = def_keep(d, name), .uuid = ""};
	return *end;
}

/* ---- what the VM is booted by ---------------------------------------------------------------- */

static void take_os(struct def_vm *d, const xmlNode *dom)
{
	static const struct {
		const char *element;
		enum def_need_kind kind;
	} files[] = {{"loader", DEF_FIRMWARE},
		     {"kernel", DEF_KERNEL},
		     {"initrd", DEF_INITRD},
		     {"dtb", DEF_DTB}};
	const xmlNode *os = vt_xml_child(dom, "os");
	add(d, DEF_NVRAM, d->nvram.place);
	add(d, DEF_TEMPLATE, vt_xml_attr(vt_xml_child(os, "nvram"), "template"));
	for (size_t i = 0; i < sizeof files / sizeof files[0]; i++)
		add(d, files[i].kind, vt_xml_text(vt_xml_child(os, files[i].element)));
	add(d, DEF_FILE, vt_xml_text(vt_xml_child(vt_xml_child(os, "acpi"), "table")));
}

/* ---- devices --------------------------------------------------------------------------------- */

/* <element type='TYPE'>...<source ATTR='NAME'/>. type "": it has none. */
static const struct source_row {
	const char *element, *type;
	enum def_need_kind kind;
	const char *attr;
} sources[] = {
    {"interface", "bridge", DEF_BRIDGE, "bridge"},
    {"interface", "direct", DEF_LINK, "dev"},
    {"interface", "network", DEF_NETWORK, "network"},
    {"filesystem", "", DEF_SHARED, "dir"},
    {"filesystem", "mount", DEF_SHARED, "dir"},
    {"filesystem", "file", DEF_SHARED, "file"},
    {"serial", "file", DEF_LOG, "path"},
    {"console", "file", DEF_LOG, "path"},
    {"parallel", "file", DEF_LOG, "path"},
    {"channel", "file", DEF_LOG, "path"},
    {"serial", "dev", DEF_LINE, "path"},
    {"console", "dev", DEF_LINE, "path"},
    {"parallel", "dev", DEF_LINE, "path"},
    {"channel", "dev", DEF_LINE, "path"},
    {"serial", "pipe", DEF_LINE, "path"},
    {"console", "pipe", DEF_LINE, "path"},
    {"channel", "pipe", DEF_LINE, "path"},
};

/* The path up to its last name. */
static void add_directory(struct def_vm *d, const char *path)
{
	char dir[VT_PATH_MAX];
	const char *slash = strrchr(path, '/');
	vt_xml_copy(dir, sizeof dir, path);
	if (slash && slash > path && (size_t)(slash - path) < sizeof dir) {
		dir[slash - path] = '\0';
		add(d, DEF_LOG, dir);
	}
}

static void take_source(struct def_vm *d, const xmlNode *n)
{
	const char *type = vt_xml_attr(n, "type");
	for (size_t i = 0; i < sizeof sources / sizeof sources[0]; i++) {
		const struct source_row *row = &sources[i];
		if (!vt_xml_is(n, row->element) || strcmp(type, row->type) != 0)
			continue;
		bool ovs = vt_xml_has(vt_xml_child(n, "virtualport"), "type", "openvswitch");
		enum def_need_kind kind = row->kind == DEF_BRIDGE && ovs ? DEF_LINK : row->kind;
		const char *name = vt_xml_attr(vt_xml_child(n, "source"), row->attr);
		if (kind == DEF_LOG) {
			add_directory(d, name);
			continue;
		}
		struct def_need *need = add(d, kind, name);
		if (need)
			need->readonly = vt_xml_child(n, "readonly") != NULL;
	}
}

static unsigned number(const xmlNode *address, const char *attr)
{
	return (unsigned)strtoul(vt_xml_attr(address, attr), NULL, 0);
}

static void take_pci(struct def_vm *d, const xmlNode *source)
{
	const xmlNode *a = vt_xml_child(source, "address");
	char name[64];
	snprintf(name, sizeof name, "%04x:%02x:%02x.%x", number(a, "domain"), number(a, "bus"),
		 number(a, "slot"), number(a, "function"));
	if (a)
		add(d, DEF_PCI, name);
}

static void take_usb(struct def_vm *d, const xmlNode *source)
{
	const xmlNode *vendor = vt_xml_child(source, "vendor"),
		      *product = vt_xml_child(source, "product");
	const xmlNode *address = vt_xml_child(source, "address");
	char name[64];
	bool by_id = vendor && product;
	unsigned first = by_id ? number(vendor, "id") : number(address, "bus");
	unsigned second = by_id ? number(product, "id") : number(address, "device");
	snprintf(name, sizeof name, by_id ? "USB %04x:%04x" : "USB bus %u device %u", first,
		 second);
	struct def_need *need = add(d, DEF_DEVICE, name);
	if (need)
		need->usb =
		    (struct def_usb){by_id ? DEF_USB_BY_ID : DEF_USB_BY_PLACE, {first, second}};
}

/* <hostdev>, and an interface that is a PCI device. */
static void take_passed(struct def_vm *d, const xmlNode *n)
{
	const char *type = vt_xml_attr(n, "type");
	const xmlNode *source = vt_xml_child(n, "source");
	const char *mdev = vt_xml_attr(vt_xml_child(source, "address"), "uuid");
	char name[64];
	struct def_need *need;
	bool interface = vt_xml_is(n, "interface");
	if (interface ? strcmp(type, "hostdev") != 0 : !vt_xml_is(n, "hostdev"))
		return;
	d->has_hostdev = true;
	snprintf(name, sizeof name, "%.20s%s%.40s", type[0] ? type : vt_xml_attr(n, "mode"),
		 mdev[0] ? " " : "", mdev);
	if (vt_xml_has(source, "startupPolicy", "optional"))
		return;
	if (interface || strcmp(type, "pci") == 0)
		take_pci(d, source);
	else if (strcmp(type, "usb") == 0)
		take_usb(d, source);
	else if ((need = add(d, DEF_DEVICE, name)) && strcmp(type, "mdev") == 0)
		need->uuid = def_keep(d, mdev);
}

/* The state of an emulated TPM is where libvirt keeps it, or where the XML of a newer libvirt
 * says. */
static void take_tpm(struct def_vm *d, const xmlNode *n)
{
	const xmlNode *backend = vt_xml_child(n, "backend");
	const char *type = vt_xml_attr(backend, "type"),
		   *chip = vt_xml_attr(vt_xml_child(backend, "device"), "path");
	const char *place = vt_xml_attr(vt_xml_child(backend, "source"), "path");
	if (!vt_xml_is(n, "tpm"))
		return;
	d->tpm.passed |= strcmp(type, "passthrough") == 0;
	if (strcmp(type, "emulator") == 0) {
		d->tpm.emulated = true;
		d->tpm.old = vt_xml_has(backend, "version", "1.2");
		d->tpm.state = def_keep(d, place);
		d->tpm.state_is_directory = vt_xml_find(backend, "source", "type", "dir");
		add(d, DEF_TPM_STATE, place[0] ? place : VT_TPM_LIBVIRT);
		add(d, DEF_TPM_TOOL, DEF_TPM_PROGRAM);
	} else if (strcmp(type, "passthrough") == 0)
		add(d, DEF_TPM_CHIP, chip[0] ? chip : "/dev/tpm0");
	else
		add(d, DEF_TPM_CHIP, place);
}

/* Of a network card or a passed-through one. What a package has installed is a package's matter on
 * the other host too. */
static void take_rom(struct def_vm *d, const char *file)
{
	add(d, strncmp(file, "/usr/", 5) == 0 ? DEF_FIRMWARE : DEF_ROM, file);
}

/* One that QEMU connects to, and does not start without. */
static void take_socket(struct def_vm *d, const xmlNode *n)
{
	const xmlNode *source = vt_xml_child(n, "source");
	const char *mode = vt_xml_attr(source, "mode");
	if ((strcmp(mode, "connect") == 0 || strcmp(mode, "client") == 0) &&
	    !vt_xml_child(source, "reconnect"))
		add(d, DEF_FILE, vt_xml_attr(source, "path"));
}

static void take_address(struct def_vm *d, const xmlNode *graphics)
{
	const xmlNode *listen = vt_xml_child(graphics, "listen");
	const char *address =
	    listen ? vt_xml_attr(listen, "address") : vt_xml_attr(graphics, "listen");
	if (!vt_xml_has(graphics, "autoport", "yes") && number(graphics, "port") - 1 < UINT16_MAX)
		add(d, DEF_PORT, vt_xml_attr(graphics, "port"));
	add(d, DEF_NETWORK, vt_xml_attr(listen, "network"));
	if (strcmp(address, "0.0.0.0") != 0 && strcmp(address, "127.0.0.1") != 0 &&
	    strcmp(address, "::") != 0)
		add(d, DEF_ADDRESS, address);
}

static void take_device(struct def_vm *d, const xmlNode *n)
{
	const xmlNode *random = vt_xml_is(n, "rng") ? vt_xml_child(n, "backend") : NULL;
	if (vt_xml_is(n, "channel") && vt_xml_find(n, "target", "name", DEF_AGENT_CHANNEL)) {
		d->has_agent = true;
		d->agent_connected = vt_xml_find(n, "target", "state", "connected");
	}
	d->has_filesystem |= vt_xml_is(n, "filesystem");
	d->has_shmem |= vt_xml_is(n, "shmem");
	take_source(d, n);
	take_passed(d, n);
	take_tpm(d, n);
	if (vt_xml_is(n, "emulator"))
		add(d, DEF_EMULATOR, vt_xml_text(n));
	if (vt_xml_is(n, "input") && vt_xml_has(n, "type", "evdev"))
		add(d, DEF_INPUT, vt_xml_attr(vt_xml_child(n, "source"), "dev"));
	take_rom(d, vt_xml_attr(vt_xml_child(n, "rom"), "file"));
	take_socket(d, n);
	add(d, DEF_FILE, vt_xml_attr(vt_xml_child(n, "binary"), "path"));
	add_directory(d, vt_xml_attr(vt_xml_child(n, "log"), "file"));
	if (vt_xml_is(n, "memory"))
		add(d, DEF_NVDIMM, vt_xml_text(vt_xml_child(vt_xml_child(n, "source"), "path")));
	if (vt_xml_is(n, "graphics"))
		take_address(d, n);
	if (vt_xml_is(n, "shmem"))
		add(d, DEF_MEMORY, vt_xml_attr(n, "name"));
	if (vt_xml_has(random, "model", "random"))
		add(d, DEF_RANDOM, vt_xml_text(random));
}

/* ---- what any element may name --------------------------------------------------------------- */

/* "1-4,^3,6": 6. */
static unsigned long highest_in(const char *set)
{
	unsigned long highest = 0;
	for (char *end = NULL; *set; set = end + (*end != '\0')) {
		unsigned long n = strtoul(set + (*set == '^'), &end, 10);
		if (*set != '^' && n > highest)
			highest = n;
	}
	return highest;
}

static const char *owner_of(struct def_vm *d, const xmlNode *n)
{
	for (; n != d->node; n = n->parent) {
		if (vt_xml_is(n, "disk"))
			return def_keep(d, VT_WORD("disk %.64s",
						   vt_xml_attr(vt_xml_child(n, "target"), "dev")));
		if (vt_xml_is(n, "tpm") || vt_xml_is(n, "nvram"))
			return vt_xml_is(n, "tpm") ? "the TPM" : "the NVRAM";
	}
	return "a device";
}

/* user: <encryption> or <auth>. */
static void add_secret(struct def_vm *d, const xmlNode *user, const char *uuid, const char *usage)
{
	const struct def_need *need = add(d, DEF_SECRET, uuid[0] ? uuid : usage);
	struct def_secret **end = &d->secrets;
	while (*end)
		end = &(*end)->next;
	if (need && (*end = def_alloc(d, sizeof **end)))
		**end = (struct def_secret){.name = need->name,
					    .by_usage = !uuid[0],
					    .key = vt_xml_is(user, "encryption"),
					    .of = owner_of(d, user)};
}

static void take_names(struct def_vm *d, const xmlNode *n, unsigned long *processor)
{
	if (vt_xml_is(n, "secret"))
		add_secret(d, n->parent, vt_xml_attr(n, "uuid"), vt_xml_attr(n, "usage"));
	if (vt_xml_is(n, "encryption"))
		add_secret(d, n, vt_xml_attr(n, "secret"), ""); /* of a TPM */
	if (vt_xml_is(n, "filterref"))
		add(d, DEF_FILTER, vt_xml_attr(n, "filter"));
	if (vt_xml_is(n, "source"))
		add(d, DEF_POOL, vt_xml_attr(n, "pool"));
	if (vt_xml_is(n, "entry"))
		add(d, DEF_FILE, vt_xml_attr(n, "file")); /* of fw_cfg */
	unsigned long pinned = highest_in(vt_xml_attr(n, "cpuset"));
	if (pinned > *processor)
		*processor = pinned;
}

/* libxml2 limits how deep elements lie. <metadata> belongs to other programs. */
static void take_below(struct def_vm *d, const xmlNode *parent, unsigned long *processor)
{
	for (const xmlNode *n = parent->children; n; n = n->next) {
		if (n->type != XML_ELEMENT_NODE || vt_xml_is(n, "metadata"))
			continue;
		take_names(d, n, processor);
		take_below(d, n, processor);
	}
}

void def_take_needs(struct def_vm *d)
{
	unsigned long processor = 0;
	take_os(d, d->node);
	for (xmlNode *n = xmlFirstElementChild(d->devices); n; n = xmlNextElementSibling(n))
		take_device(d, n);
	take_below(d, d->node, &processor);
	if (processor > 0)
		add(d, DEF_PROCESSOR, VT_WORD("%lu", processor));
}
