// SPDX-License-Identifier: GPL-2.0-or-later
/* Collects what a domain's devices need of the host. */
#include <stdlib.h>

#include "vm/definition/definition_parts.h"
#include "vm/files/tpm.h"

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
		def_need_add(d, DEF_PCI, name);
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
	struct def_need *need = def_need_add(d, DEF_DEVICE, name);
	if (need)
		need->usb =
		    (struct def_usb){by_id ? DEF_USB_BY_ID : DEF_USB_BY_PLACE, {first, second}};
}

/* Handles a <hostdev>, and an interface that is a PCI device. */
static void take_passed(struct def_vm *d, const xmlNode *n)
{
	const char *type = vt_xml_attr(n, "type");
	const xmlNode *source = vt_xml_child(n, "source");
	const char *mdev = vt_xml_attr(vt_xml_child(source, "address"), "uuid");
	char name[64];
	bool interface = vt_xml_is(n, "interface");
	if (interface ? strcmp(type, "hostdev") != 0 : !vt_xml_is(n, "hostdev"))
		return;
	d->has_hostdev = true;
	snprintf(name, sizeof name, "%.20s%s%.40s", type[0] ? type : vt_xml_attr(n, "mode"),
		 mdev[0] ? " " : "", mdev);
	if (vt_xml_has(source, "startupPolicy", "optional"))
		return;
	bool usb_card = interface && (vt_xml_child(source, "vendor") ||
				      vt_xml_find(source, "address", "type", "usb"));
	if (usb_card || strcmp(type, "usb") == 0) {
		take_usb(d, source);
	} else if (interface || strcmp(type, "pci") == 0) {
		take_pci(d, source);
	} else {
		struct def_need *need = def_need_add(d, DEF_DEVICE, name);
		if (need && strcmp(type, "mdev") == 0)
			need->uuid = def_strdup(d, mdev);
	}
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
		d->tpm.state = def_strdup(d, place);
		d->tpm.state_is_directory = vt_xml_find(backend, "source", "type", "dir");
		def_need_add(d, DEF_TPM_STATE, place[0] ? place : VT_TPM_LIBVIRT);
		def_need_add(d, DEF_TPM_TOOL, DEF_TPM_PROGRAM);
	} else if (strcmp(type, "passthrough") == 0)
		def_need_add(d, DEF_TPM_CHIP, chip[0] ? chip : "/dev/tpm0");
	else
		def_need_add(d, DEF_TPM_CHIP, place);
}

/*
 * Adds the ROM of a network card or a passed-through device. A file that a package has installed
 * must come from a package on the other host too.
 */
static void take_rom(struct def_vm *d, const char *file)
{
	def_need_add(d, strncmp(file, "/usr/", 5) == 0 ? DEF_FIRMWARE : DEF_ROM, file);
}

static void take_filesystem(struct def_vm *d, const xmlNode *n)
{
	const xmlNode *source = vt_xml_child(n, "source");
	const char *program = vt_xml_attr(vt_xml_child(n, "binary"), "path");
	const char *path = vt_xml_attr(source, vt_xml_has(n, "type", "file") ? "file" : "dir");
	bool virtiofs = vt_xml_find(n, "driver", "type", "virtiofs");
	d->has_filesystem = true;
	struct def_need *need = def_need_add(d, DEF_SHARED, path);
	if (need) {
		need->readonly = vt_xml_child(n, "readonly");
		need->virtiofs = virtiofs;
	}
	if (vt_xml_attr(source, "socket")[0])
		def_doubt_add(d, "filesystem/source/@socket",
			      "another program serves, with files that may not be in the unit");
	else if (program[0])
		def_need_add(d, DEF_FILE, program);
	else if (virtiofs)
		def_need_add(d, DEF_PROGRAM, "virtiofsd");
}

static void take_shared_memory(struct def_vm *d, const xmlNode *n)
{
	const xmlNode *server = vt_xml_child(n, "server");
	const char *name = vt_xml_attr(n, "name"), *path = vt_xml_attr(server, "path");
	char usual[VT_PATH_MAX];
	snprintf(usual, sizeof usual, "/var/lib/libvirt/shmem-%s-sock", name);
	d->has_shmem = true;
	def_need_add(d, DEF_MEMORY, name);
	if (server)
		def_need_add(d, DEF_FILE, path[0] ? path : usual);
}

static void take_entropy(struct def_vm *d, const xmlNode *backend)
{
	if (vt_xml_has(backend, "model", "random"))
		def_need_add(d, DEF_RANDOM, vt_xml_text(backend));
	else if (backend)
		def_take_line(d, backend);
}

void def_take_device(struct def_vm *d, const xmlNode *n)
{
	const xmlNode *source = vt_xml_child(n, "source");
	if (vt_xml_is(n, "channel") && vt_xml_find(n, "target", "name", DEF_AGENT_CHANNEL)) {
		d->has_agent = true;
		d->agent_connected = vt_xml_find(n, "target", "state", "connected");
	}
	take_passed(d, n);
	take_tpm(d, n);
	if (vt_word_in("serial parallel console channel redirdev smartcard", (const char *)n->name))
		def_take_line(d, n);
	else if (vt_xml_is(n, "interface"))
		def_take_interface(d, n);
	else if (vt_xml_is(n, "graphics"))
		def_take_graphics(d, n);
	else if (vt_xml_is(n, "filesystem"))
		take_filesystem(d, n);
	else if (vt_xml_is(n, "shmem"))
		take_shared_memory(d, n);
	else if (vt_xml_is(n, "rng"))
		take_entropy(d, vt_xml_child(n, "backend"));
	else if (vt_xml_is(n, "emulator"))
		def_need_add(d, DEF_EMULATOR, vt_xml_text(n));
	else if (vt_xml_is(n, "input"))
		def_need_add(d, DEF_INPUT,
			     vt_xml_attr(source, vt_xml_has(n, "type", "evdev") ? "dev" : "evdev"));
	else if (vt_xml_is(n, "memory"))
		def_need_add(d, DEF_NVDIMM, vt_xml_text(vt_xml_child(source, "path")));
	else if (vt_xml_is(n, "audio"))
		def_directory_add(d, vt_xml_attr(n, "path"));
	else if (vt_xml_is(n, "vsock") && vt_xml_find(n, "cid", "auto", "no"))
		def_doubt_add(d, "vsock/cid/@auto=no", "another VM of the host may have taken");
	else if (vt_xml_is(n, "pstore"))
		def_directory_add(d, vt_xml_text(vt_xml_child(n, "path")));
	take_rom(d, vt_xml_attr(vt_xml_child(n, "rom"), "file"));
}
