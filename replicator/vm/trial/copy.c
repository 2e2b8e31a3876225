// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/trial/copy.h"

#include <inttypes.h>

#include "base/files/stamp.h"
#include "vm/files/image.h"
#include "vm/definition/kinds.h"

#define X(text) ((const xmlChar *)(text))
/* 64 MiB. The real guest waits for the same disk. */
#define WRITE_BYTES_PER_S "67108864"
#define TRIAL_CID "2000000003" /* far from those that libvirt hands out */
/* The types of character devices that end in QEMU itself. */
#define OWN_LINES "null vc pty spicevmc spiceport qemu-vdagent"

/* A list has the names of elements as kinds.h has them. */
static bool is_one_of(const xmlNode *n, const char *list)
{
	char name[128];
	const char *uri = n->ns ? (const char *)n->ns->href : NULL;
	return vt_word_in(list, def_element_name(uri, (const char *)n->name, name, sizeof name));
}

static void filter(xmlNode *n, const char *list, bool keep)
{
	for (xmlNode *c = n ? n->children : NULL, *next; c; c = next) {
		next = c->next;
		if (c->type != XML_ELEMENT_NODE || is_one_of(c, list) != keep)
			vt_xml_drop(c);
	}
}

static void keep_only(xmlNode *n, const char *list)
{
	filter(n, list, true);
}

static void drop_all(xmlNode *n, const char *list)
{
	filter(n, list, false);
}

static void keep_attributes(xmlNode *n, const char *list)
{
	for (xmlAttr *a = n ? n->properties : NULL, *next; a; a = next) {
		next = a->next;
		if (!vt_word_in(list, (const char *)a->name))
			xmlRemoveProp(a);
	}
}

/* attribute and value may be NULL. */
static xmlNode *add(xmlNode *parent, const char *name, const char *attribute, const char *value)
{
	xmlNode *n = xmlNewChild(parent, NULL, X(name), NULL);
	if (attribute)
		vt_xml_set(n, attribute, value);
	return n;
}

/* ---- devices --------------------------------------------------------------------------------- */

/*
 * Each of the following functions makes a device harmless. It returns false if the device must be
 * removed.
 */

/* The guest finds its card. It has no cable, and its tap device is on no bridge. Type "null" would
 * do, but it crashes libvirtd 9.0. */
static bool unplug_interface(xmlNode *n)
{
	keep_attributes(n, "");
	vt_xml_set(n, "type", "ethernet");
	keep_only(n, "mac model rom address boot");
	add(n, "link", "state", "down");
	return true;
}

static bool fit_interface(xmlNode *n, const struct trial_copy *how)
{
	if (how->runs)
		return !vt_xml_has(n, "type", "hostdev") && unplug_interface(n);
	const xmlNode *source = vt_xml_child(n, "source");
	xmlNode *port = vt_xml_child(n, "virtualport");
	const char *network = vt_xml_attr(source, "network");
	if (!vt_word_in("network bridge direct user", vt_xml_attr(n, "type")) ||
	    vt_xml_has(source, "mode", "passthrough") ||
	    (port && !vt_xml_has(port, "type", "openvswitch")) ||
	    (network[0] && how->has_devices(how->ctx, network)))
		return false;
	keep_only(n, "source model driver backend mtu vlan virtualport filterref rom address "
		     "bandwidth");
	if (vt_xml_attr(vt_xml_child(vt_xml_child(n, "bandwidth"), "inbound"), "floor")[0])
		drop_all(n, "bandwidth"); /* it reserves a share of the network */
	keep_only(port, "");		  /* the switch would take the copy's port for the VM's */
	add(n, "link", "state", "down");
	return true;
}

/* A line with a path or an address of its own would be the VM's. A guest that runs may need it, so
 * it gets one that libvirt makes. */
static bool fit_line(xmlNode *n, const struct trial_copy *how)
{
	const char *type = vt_xml_attr(n, "type");
	drop_all(n, "log");
	if (vt_word_in(OWN_LINES, type) ||
	    (strcmp(type, "unix") == 0 && !vt_xml_attr(vt_xml_child(n, "source"), "path")[0]))
		return true;
	bool channel =
	    vt_xml_is(n, "channel") && vt_xml_has(vt_xml_child(n, "target"), "type", "virtio");
	keep_only(n, "target address");
	vt_xml_set(n, "type", channel ? "unix" : "pty");
	return how->runs;
}

/* libvirt keeps its state by the copy's uuid, and deletes it with the copy. */
static bool fit_tpm(xmlNode *n, const struct trial_copy *how)
{
	xmlNode *backend = vt_xml_child(n, "backend");
	if (!how->runs || !vt_xml_has(backend, "type", "emulator"))
		return false;
	keep_attributes(backend, "type version");
	keep_only(backend, "encryption");
	return true;
}

/* The watchdog's action may be to write the guest's memory to the host's disk. */
static bool fit_watchdog(xmlNode *n, const struct trial_copy *how)
{
	if (how->runs)
		vt_xml_set(n, "action", "reset");
	return true;
}

/*
 * The copy listens as the VM would only if libvirt chooses the ports. A copy that runs would hold a
 * port that a takeover may need.
 */
static bool fit_graphics(xmlNode *n, const struct trial_copy *how)
{
	if (!vt_word_in("vnc spice", vt_xml_attr(n, "type")))
		return true;
	if (!how->runs && vt_xml_has(n, "autoport", "yes") && !vt_xml_attr(n, "socket")[0] &&
	    !vt_xml_attr(vt_xml_child(n, "listen"), "socket")[0]) {
		keep_attributes(n, "type keymap autoport listen passwd defaultMode");
		return true;
	}
	keep_attributes(n, "type keymap");
	drop_all(n, "listen channel");
	add(n, "listen", "type", "none");
	return true;
}

/* The audio device stays, because other devices refer to its id. */
static bool fit_audio(xmlNode *n, const struct trial_copy *)
{
	if (vt_xml_has(n, "type", "spice"))
		return true;
	keep_only(n, "");
	keep_attributes(n, "id");
	vt_xml_set(n, "type", "none");
	return true;
}

static bool fit_redirection(xmlNode *n, const struct trial_copy *)
{
	drop_all(n, "log");
	return vt_word_in(OWN_LINES, vt_xml_attr(n, "type"));
}

static bool fit_random(xmlNode *n, const struct trial_copy *how)
{
	xmlNode *backend = vt_xml_child(n, "backend");
	return vt_word_in("random builtin", vt_xml_attr(backend, "model")) ||
	       fit_redirection(backend, how);
}

static bool fit_memory(xmlNode *n, const struct trial_copy *how)
{
	xmlNode *source = vt_xml_child(n, "source");
	keep_only(source, how->runs ? "" : "nodemask");
	return vt_word_in("dimm virtio-mem", vt_xml_attr(n, "model"));
}

/* A guest that runs could reach the host's services through a vsock. */
static bool fit_vsock(xmlNode *n, const struct trial_copy *how)
{
	drop_all(n, "cid");
	vt_xml_set(add(n, "cid", "auto", "no"), "address", TRIAL_CID);
	return !how->runs;
}

static const struct harmless {
	const char *names;
	const char *types; /* NULL: any */
	bool (*fit)(xmlNode *device, const struct trial_copy *how);
} harmless[] = {
    {"emulator controller video sound memballoon panic hub iommu crypto nvram redirfilter", NULL,
     NULL},
    {"input", "mouse tablet keyboard", NULL},
    {"redirdev smartcard", NULL, fit_redirection},
    {"vsock", NULL, fit_vsock},
    {"interface", NULL, fit_interface},
    {"serial parallel console channel", NULL, fit_line},
    {"tpm", NULL, fit_tpm},
    {"watchdog", NULL, fit_watchdog},
    {"graphics", "vnc spice egl-headless", fit_graphics},
    {"audio", NULL, fit_audio},
    {"rng", NULL, fit_random},
    {"memory", NULL, fit_memory},
};

static bool fit_device(xmlNode *n, const struct trial_copy *how)
{
	for (const struct harmless *h = harmless; h < harmless + sizeof harmless / sizeof *h; h++)
		if (vt_word_in(h->names, (const char *)n->name))
			return (!h->types || vt_word_in(h->types, vt_xml_attr(n, "type"))) &&
			       (!h->fit || h->fit(n, how));
	return false;
}

static void fit_devices(xmlNode *devices, const struct trial_copy *how)
{
	for (xmlNode *n = devices->children, *next; n; n = next) {
		next = n->next;
		if (n->type != XML_ELEMENT_NODE || n->ns || !fit_device(n, how))
			vt_xml_drop(n);
	}
}

/* ---- the rest -------------------------------------------------------------------------------- */

static bool names_file_in(const xmlNode *n, const char *directory)
{
	for (const xmlAttr *a = n->properties; a; a = a->next)
		if (vt_path_inside(vt_xml_attr(n, (const char *)a->name), directory))
			return true;
	return vt_path_inside(vt_xml_text(n), directory);
}

/* Returns the next element after n and its descendants, or NULL. */
static xmlNode *after(xmlNode *n, const xmlNode *root)
{
	while (n != root && !xmlNextElementSibling(n))
		n = n->parent;
	if (n == root)
		return NULL;
	return xmlNextElementSibling(n);
}

static void drop_files_in(xmlNode *domain, const char *directory)
{
	for (xmlNode *n = xmlFirstElementChild(domain), *next; n; n = next) {
		bool goes = names_file_in(n, directory);
		next = xmlFirstElementChild(n);
		if (goes || !next)
			next = after(n, domain);
		if (goes)
			vt_xml_drop(n);
	}
}

/* Without the VM's variables, libvirt may not know what to make new ones of. */
static void fit_nvram(xmlNode *os, const char *copy)
{
	xmlNode *nvram = vt_xml_child(os, "nvram"), *varstore = vt_xml_child(os, "varstore");
	if (varstore && copy) {
		vt_xml_set(varstore, "path", copy);
	} else if (nvram && copy) {
		keep_only(nvram, "");
		xmlUnsetProp(nvram, X("type"));
		xmlNodeAddContent(nvram, X(copy));
	} else if (nvram || varstore) {
		drop_all(os, "nvram varstore loader");
	}
}

const char *trial_uuid(const char *name, char out[TRIAL_UUID])
{
	char hex[TRIAL_UUID];
	uint64_t half = vt_stamp(0, name, strlen(name));
	snprintf(hex, sizeof hex, "%016" PRIx64 "%016" PRIx64, half,
		 vt_stamp(half, name, strlen(name)));
	snprintf(out, TRIAL_UUID, "%.8s-%.4s-%.4s-%.4s-%.12s", hex, hex + 8, hex + 12, hex + 16,
		 hex + 20);
	return out;
}

/* libvirt refuses the VM's uuid, by which a guest may know its machine. QEMU takes the last one. */
static void show_uuid(xmlNode *domain, const char *uuid)
{
	xmlNode *line = add(domain, "commandline", NULL, NULL);
	xmlSetNs(line, xmlNewNs(line, X("http://libvirt.org/schemas/domain/qemu/1.0"), X("qemu")));
	add(line, "arg", "value", "-uuid");
	add(line, "arg", "value", uuid);
}

static void set_identity(xmlNode *domain, const char *name)
{
	char uuid[TRIAL_UUID];
	xmlNewTextChild(domain, NULL, X("name"), X(name));
	xmlNewTextChild(domain, NULL, X("uuid"), X(trial_uuid(name, uuid)));
	for (xmlNode *info = domain->children; info; info = info->next) {
		xmlNode *system = vt_xml_is(info, "sysinfo") ? vt_xml_child(info, "system") : NULL;
		for (xmlNode *n = system ? system->children : NULL, *next; n; n = next) {
			next = n->next;
			if (vt_xml_has(n, "name", "uuid"))
				vt_xml_drop(n);
		}
	}
}

/*
 * A copy that runs takes no processor, partition or share of the disk that is set aside for the VM,
 * and is off after a crash.
 */
static void fit_to_run(xmlNode *domain)
{
	drop_all(domain,
		 "cputune numatune memoryBacking resource blkiotune perf on_poweroff on_crash");
	keep_attributes(vt_xml_child(domain, "vcpu"), "current");
	drop_all(vt_xml_child(vt_xml_child(domain, "features"), "kvm"), "hint-dedicated");
}

void trial_make_copy(xmlNode *domain, const struct trial_copy *how)
{
	char uuid[TRIAL_UUID];
	vt_xml_copy(uuid, sizeof uuid, vt_xml_text(vt_xml_child(domain, "uuid")));
	keep_attributes(domain, "type");
	keep_only(domain, "memory currentMemory maxMemory memtune numatune vcpu vcpus cpu cputune "
			  "iothreads iothreadids blkiotune resource os sysinfo features clock pm "
			  "on_poweroff on_reboot on_crash seclabel devices memoryBacking "
			  "defaultiothread perf keywrap qemu:capabilities qemu:deprecation");
	keep_only(vt_xml_child(domain, "memoryBacking"), "source access discard nosharepages");
	drop_all(vt_xml_child(domain, "cputune"), "cachetune memorytune");
	if (how->runs)
		fit_to_run(domain);
	set_identity(domain, how->name);
	for (xmlNode *n = domain->children; n; n = n->next)
		if (vt_xml_is(n, "devices")) /* libvirt would read all of them */
			fit_devices(n, how);
	fit_nvram(vt_xml_child(domain, "os"), how->nvram);
	drop_files_in(domain, how->directory);
	xmlNode *os = vt_xml_child(domain, "os");
	if (!vt_xml_child(os, "kernel"))
		drop_all(os, "initrd cmdline dtb shim");
	if (!vt_xml_child(os, "loader") && !vt_xml_attr(os, "firmware")[0])
		drop_all(os, "nvram varstore");
	if (how->runs && strlen(uuid) == sizeof "01234567-0123-0123-0123-0123456789ab" - 1)
		show_uuid(domain, uuid);
}

/* libvirt refuses relabel='no' for a disk if the domain has that setting already. */
static void keep_label(const xmlNode *domain, xmlNode *source, const char *model)
{
	const xmlNode *label = vt_xml_find(domain, "seclabel", "model", model);
	if (!vt_xml_has(label, "relabel", "no") && !vt_xml_has(label, "type", "none"))
		vt_xml_set(add(source, "seclabel", "model", model), "relabel", "no");
}

void trial_keep_labels(const xmlNode *domain, const struct trial_copy *how, xmlNode *image)
{
	xmlNode *source = vt_xml_child(image, "source");
	keep_label(domain, source, "dac");
	if (how->selinux)
		keep_label(domain, source, "selinux");
}

/* An empty <backingStore/> ends the chain. */
static xmlNode *name_image(xmlNode *n, const char *path)
{
	vt_xml_set(n, "type", "file");
	add(n, "source", "file", path);
	add(n, "backingStore", NULL, NULL);
	return n;
}

xmlNode *trial_add_image(xmlNode *domain, const xmlNode *like, const char *path, const char *format)
{
	xmlNode *disk = xmlAddChild(vt_xml_child(domain, "devices"),
				    xmlDocCopyNode((xmlNode *)like, domain->doc, 1));
	if (vt_xml_has(disk, "device", "lun"))
		vt_xml_set(disk, "device", "disk");
	keep_attributes(disk, "device model");
	keep_only(disk, "target address boot readonly serial wwn vendor product geometry blockio");
	vt_xml_set(add(disk, "driver", "name", "qemu"), "type", format);
	xmlNewTextChild(add(disk, "iotune", NULL, NULL), NULL, X("write_bytes_sec"),
			X(WRITE_BYTES_PER_S));
	return name_image(disk, path);
}

xmlNode *trial_add_backing(xmlNode *image, const char *path, const char *format)
{
	xmlNode *below = vt_xml_child(image, "backingStore");
	add(below, "format", "type", format);
	return name_image(below, path);
}

/*
 * The disk is raw, because the mirror changes a qcow2 image's tables at any time. It is virtio,
 * because IDE and SATA disks cannot be read-only.
 */
void trial_add_disk(xmlNode *domain, const struct trial_copy *how, const char *path,
		    const xmlNode *like, bool of_unit)
{
	static const char *const modes[] = {"cache", "io"};
	xmlNode *devices = vt_xml_child(domain, "devices");
	unsigned number = 0;
	for (const xmlNode *n = devices ? devices->children : NULL; n; n = n->next)
		number += vt_xml_is(n, "disk");
	if (!devices || number > 'z' - 'a')
		return;
	xmlNode *disk = add(devices, "disk", "type", "file");
	xmlNode *driver = add(disk, "driver", "type", "raw");
	add(disk, "source", "file", path);
	vt_xml_set(driver, "name", "qemu");
	for (size_t i = 0; i < sizeof modes / sizeof modes[0]; i++) {
		const char *mode = vt_xml_attr(vt_xml_child(like, "driver"), modes[i]);
		if (mode[0])
			vt_xml_set(driver, modes[i], mode);
	}
	vt_xml_set(add(disk, "target", "dev", (char[]){'v', 'd', (char)('a' + number), '\0'}),
		   "bus", "virtio");
	add(disk, "readonly", NULL, NULL);
	if (!of_unit)
		return;
	add(disk, "shareable", NULL, NULL);
	trial_keep_labels(domain, how, disk);
}
