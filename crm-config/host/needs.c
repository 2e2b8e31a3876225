// SPDX-License-Identifier: GPL-2.0-or-later
/* What a domain needs beside its disks, out of its XML. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "domain/tpm.h"
#include "base/text/xml.h"
#include "crm-config/host/parts.h"

#define NVRAM_DIR "/var/lib/libvirt/qemu/nvram" /* where libvirt puts it if the XML doesn't say */

struct hc_need *hc_need_add(struct hc_domain *d, enum hc_need_kind kind, const char *of,
			    const char *name)
{
	if (!name[0] || strlen(name) >= VT_PATH_MAX)
		return NULL;
	for (unsigned i = 0; i < d->needs; i++)
		if (d->need[i].kind == kind && strcmp(d->need[i].name, name) == 0 &&
		    strcmp(d->need[i].of, of) == 0)
			return NULL;
	d->more_needs = d->more_needs || d->needs == HC_NEEDS_MAX;
	if (d->needs == HC_NEEDS_MAX)
		return NULL;
	struct hc_need *n = &d->need[d->needs++];
	*n = (struct hc_need){.kind = kind, .place = VT_LOCAL};
	vt_xml_copy(n->of, sizeof n->of, of);
	vt_xml_copy(n->name, sizeof n->name, name);
	return n;
}

/* ---- what the VM is booted by ---------------------------------------------------------------- */

static const char *nvram_place(const xmlNode *nvram)
{
	const xmlNode *source = vt_xml_child(nvram, "source");
	if (!source)
		return vt_xml_text(nvram);
	return vt_xml_attr(source,
			   strcmp(vt_xml_attr(nvram, "type"), "block") == 0 ? "dev" : "file");
}

static void take_nvram(struct hc_domain *d, const xmlNode *dom, const xmlNode *os)
{
	const xmlNode *nvram = vt_xml_child(os, "nvram"), *loader = vt_xml_child(os, "loader");
	bool uefi = strcmp(vt_xml_attr(os, "firmware"), "efi") == 0 ||
		    strcmp(vt_xml_attr(loader, "type"), "pflash") == 0;
	char place[VT_PATH_MAX];
	if ((!nvram && !uefi) || strcmp(vt_xml_attr(loader, "stateless"), "yes") == 0)
		return;
	snprintf(place, sizeof place, NVRAM_DIR "/%.200s_VARS.fd",
		 vt_xml_text(vt_xml_child(dom, "name")));
	const char *told = nvram_place(nvram);
	bool elsewhere = strcmp(vt_xml_attr(nvram, "type"), "network") == 0;
	if (!elsewhere)
		hc_need_add(d, HC_N_NVRAM, "", told[0] && told[0] != '\n' ? told : place);
	hc_need_add(d, HC_N_TEMPLATE, "", vt_xml_attr(nvram, "template"));
}

static void take_os(struct hc_domain *d, const xmlNode *dom)
{
	static const struct {
		const char *element;
		enum hc_need_kind kind;
	} files[] = {{"loader", HC_N_FIRMWARE},
		     {"kernel", HC_N_KERNEL},
		     {"initrd", HC_N_INITRD},
		     {"dtb", HC_N_DTB}};
	const xmlNode *os = vt_xml_child(dom, "os");
	take_nvram(d, dom, os);
	for (size_t i = 0; i < sizeof files / sizeof files[0]; i++)
		hc_need_add(d, files[i].kind, "", vt_xml_text(vt_xml_child(os, files[i].element)));
	hc_need_add(d, HC_N_FILE, "", vt_xml_text(vt_xml_child(vt_xml_child(os, "acpi"), "table")));
}

/* ---- devices --------------------------------------------------------------------------------- */

/* <element type='TYPE'>...<source ATTR='NAME'/>. type "": none is told. */
static const struct source_row {
	const char *element, *type;
	enum hc_need_kind kind;
	const char *attr;
} sources[] = {
    {"interface", "bridge", HC_N_BRIDGE, "bridge"},
    {"interface", "direct", HC_N_LINK, "dev"},
    {"interface", "network", HC_N_NETWORK, "network"},
    {"filesystem", "", HC_N_SHARED, "dir"},
    {"filesystem", "mount", HC_N_SHARED, "dir"},
    {"filesystem", "file", HC_N_SHARED, "file"},
    {"serial", "file", HC_N_LOG, "path"},
    {"console", "file", HC_N_LOG, "path"},
    {"parallel", "file", HC_N_LOG, "path"},
    {"channel", "file", HC_N_LOG, "path"},
    {"serial", "dev", HC_N_LINE, "path"},
    {"console", "dev", HC_N_LINE, "path"},
    {"parallel", "dev", HC_N_LINE, "path"},
    {"channel", "dev", HC_N_LINE, "path"},
    {"serial", "pipe", HC_N_LINE, "path"},
    {"console", "pipe", HC_N_LINE, "path"},
    {"channel", "pipe", HC_N_LINE, "path"},
};

/* The path up to its last name. */
static void add_directory(struct hc_domain *d, const char *path)
{
	char dir[VT_PATH_MAX];
	const char *slash = strrchr(path, '/');
	vt_xml_copy(dir, sizeof dir, path);
	if (slash && slash > path && (size_t)(slash - path) < sizeof dir) {
		dir[slash - path] = '\0';
		hc_need_add(d, HC_N_LOG, "", dir);
	}
}

static void take_source(struct hc_domain *d, const xmlNode *n)
{
	const char *type = vt_xml_attr(n, "type");
	for (size_t i = 0; i < sizeof sources / sizeof sources[0]; i++) {
		const struct source_row *row = &sources[i];
		if (!vt_xml_is(n, row->element) || strcmp(type, row->type) != 0)
			continue;
		bool ovs =
		    strcmp(vt_xml_attr(vt_xml_child(n, "virtualport"), "type"), "openvswitch") == 0;
		enum hc_need_kind kind = row->kind == HC_N_BRIDGE && ovs ? HC_N_LINK : row->kind;
		const char *name = vt_xml_attr(vt_xml_child(n, "source"), row->attr);
		if (kind == HC_N_LOG) {
			add_directory(d, name);
			continue;
		}
		struct hc_need *need = hc_need_add(d, kind, "", name);
		if (need)
			need->passing = vt_xml_child(n, "readonly") != NULL;
	}
}

static unsigned number(const xmlNode *address, const char *attr)
{
	return (unsigned)strtoul(vt_xml_attr(address, attr), NULL, 0);
}

static void take_pci(struct hc_domain *d, const xmlNode *source)
{
	const xmlNode *a = vt_xml_child(source, "address");
	char name[64];
	snprintf(name, sizeof name, "%04x:%02x:%02x.%x", number(a, "domain"), number(a, "bus"),
		 number(a, "slot"), number(a, "function"));
	if (a)
		hc_need_add(d, HC_N_PCI, "", name);
}

static void take_usb(struct hc_domain *d, const xmlNode *source)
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
	struct hc_need *need = hc_need_add(d, HC_N_DEVICE, "", name);
	if (!need)
		return;
	need->usb = by_id ? HC_USB_BY_ID : HC_USB_BY_PLACE;
	need->usb_number[0] = first;
	need->usb_number[1] = second;
}

/* <hostdev>, and an interface that is a PCI device. */
static void take_passed(struct hc_domain *d, const xmlNode *n)
{
	const char *type = vt_xml_attr(n, "type");
	const xmlNode *source = vt_xml_child(n, "source");
	const char *mdev = vt_xml_attr(vt_xml_child(source, "address"), "uuid");
	char name[64];
	struct hc_need *need;
	bool interface = vt_xml_is(n, "interface");
	if (interface ? strcmp(type, "hostdev") != 0 : !vt_xml_is(n, "hostdev"))
		return;
	snprintf(name, sizeof name, "%.20s%s%.40s", type[0] ? type : vt_xml_attr(n, "mode"),
		 mdev[0] ? " " : "", mdev);
	if (strcmp(vt_xml_attr(source, "startupPolicy"), "optional") == 0)
		return;
	if (interface || strcmp(type, "pci") == 0)
		take_pci(d, source);
	else if (strcmp(type, "usb") == 0)
		take_usb(d, source);
	else if ((need = hc_need_add(d, HC_N_DEVICE, "", name)) && strcmp(type, "mdev") == 0)
		vt_xml_copy(need->uuid, sizeof need->uuid, mdev);
}

/* The state of an emulated TPM is where libvirt keeps it, or where the XML of a newer libvirt
 * says. */
static void take_tpm(struct hc_domain *d, const xmlNode *n)
{
	const xmlNode *backend = vt_xml_child(n, "backend");
	const char *type = vt_xml_attr(backend, "type"),
		   *chip = vt_xml_attr(vt_xml_child(backend, "device"), "path");
	const char *place = vt_xml_attr(vt_xml_child(backend, "source"), "path");
	if (!vt_xml_is(n, "tpm"))
		return;
	if (strcmp(type, "emulator") == 0) {
		hc_need_add(d, HC_N_TPM_STATE, "", place[0] ? place : VT_TPM_LIBVIRT);
		hc_need_add(d, HC_N_TPM_PROGRAM, "", HC_TPM_PROGRAM);
	} else if (strcmp(type, "passthrough") == 0)
		hc_need_add(d, HC_N_TPM_CHIP, "", chip[0] ? chip : "/dev/tpm0");
	else
		hc_need_add(d, HC_N_TPM_CHIP, "", place);
}

/* Of a network card or a passed-through one. What a package has installed is a package's matter on
 * the other host too. */
static void take_rom(struct hc_domain *d, const char *file)
{
	hc_need_add(d, strncmp(file, "/usr/", 5) == 0 ? HC_N_FIRMWARE : HC_N_ROM, "", file);
}

/* One that QEMU connects to, and does not start without. */
static void take_socket(struct hc_domain *d, const xmlNode *n)
{
	const xmlNode *source = vt_xml_child(n, "source");
	const char *mode = vt_xml_attr(source, "mode");
	if ((strcmp(mode, "connect") == 0 || strcmp(mode, "client") == 0) &&
	    !vt_xml_child(source, "reconnect"))
		hc_need_add(d, HC_N_FILE, "", vt_xml_attr(source, "path"));
}

static void take_address(struct hc_domain *d, const xmlNode *graphics)
{
	const xmlNode *listen = vt_xml_child(graphics, "listen");
	const char *address =
	    listen ? vt_xml_attr(listen, "address") : vt_xml_attr(graphics, "listen");
	if (strcmp(vt_xml_attr(graphics, "autoport"), "yes") != 0 &&
	    number(graphics, "port") - 1 < UINT16_MAX)
		hc_need_add(d, HC_N_PORT, "", vt_xml_attr(graphics, "port"));
	hc_need_add(d, HC_N_NETWORK, "", vt_xml_attr(listen, "network"));
	if (strcmp(address, "0.0.0.0") != 0 && strcmp(address, "127.0.0.1") != 0 &&
	    strcmp(address, "::") != 0)
		hc_need_add(d, HC_N_ADDRESS, "", address);
}

static void take_device(struct hc_domain *d, const xmlNode *n)
{
	const xmlNode *random = vt_xml_is(n, "rng") ? vt_xml_child(n, "backend") : NULL;
	take_source(d, n);
	take_passed(d, n);
	take_tpm(d, n);
	if (vt_xml_is(n, "emulator"))
		hc_need_add(d, HC_N_EMULATOR, "", vt_xml_text(n));
	if (vt_xml_is(n, "input") && strcmp(vt_xml_attr(n, "type"), "evdev") == 0)
		hc_need_add(d, HC_N_INPUT, "", vt_xml_attr(vt_xml_child(n, "source"), "dev"));
	take_rom(d, vt_xml_attr(vt_xml_child(n, "rom"), "file"));
	take_socket(d, n);
	hc_need_add(d, HC_N_FILE, "", vt_xml_attr(vt_xml_child(n, "binary"), "path"));
	add_directory(d, vt_xml_attr(vt_xml_child(n, "log"), "file"));
	if (vt_xml_is(n, "memory"))
		hc_need_add(d, HC_N_NVDIMM, "",
			    vt_xml_text(vt_xml_child(vt_xml_child(n, "source"), "path")));
	if (vt_xml_is(n, "graphics"))
		take_address(d, n);
	if (vt_xml_is(n, "shmem"))
		hc_need_add(d, HC_N_MEMORY, "", vt_xml_attr(n, "name"));
	if (strcmp(vt_xml_attr(random, "model"), "random") == 0)
		hc_need_add(d, HC_N_RANDOM, "", vt_xml_text(random));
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

static void take_names(struct hc_domain *d, const xmlNode *n, unsigned long *processor)
{
	if (vt_xml_is(n, "secret"))
		hc_need_add(d, HC_N_SECRET, "",
			    vt_xml_attr(n, vt_xml_attr(n, "uuid")[0] ? "uuid" : "usage"));
	if (vt_xml_is(n, "encryption"))
		hc_need_add(d, HC_N_SECRET, "", vt_xml_attr(n, "secret")); /* of a TPM */
	if (vt_xml_is(n, "filterref"))
		hc_need_add(d, HC_N_FILTER, "", vt_xml_attr(n, "filter"));
	if (vt_xml_is(n, "source"))
		hc_need_add(d, HC_N_POOL, "", vt_xml_attr(n, "pool"));
	if (vt_xml_is(n, "entry"))
		hc_need_add(d, HC_N_FILE, "", vt_xml_attr(n, "file")); /* of fw_cfg */
	unsigned long pinned = highest_in(vt_xml_attr(n, "cpuset"));
	if (pinned > *processor)
		*processor = pinned;
}

/* libxml2 limits how deep elements lie. <metadata> belongs to other programs. */
static void take_below(struct hc_domain *d, const xmlNode *parent, unsigned long *processor)
{
	for (const xmlNode *n = parent->children; n; n = n->next) {
		if (n->type != XML_ELEMENT_NODE || vt_xml_is(n, "metadata"))
			continue;
		take_names(d, n, processor);
		take_below(d, n, processor);
	}
}

void hc_needs_take(struct hc_domain *d, const xmlNode *dom)
{
	const xmlNode *devices = vt_xml_child(dom, "devices");
	unsigned long processor = 0;
	char name[24];
	take_os(d, dom);
	for (const xmlNode *n = devices ? devices->children : NULL; n; n = n->next)
		if (n->type == XML_ELEMENT_NODE)
			take_device(d, n);
	take_below(d, dom, &processor);
	snprintf(name, sizeof name, "%lu", processor);
	if (processor > 0)
		hc_need_add(d, HC_N_PROCESSOR, "", name);
}
