// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/definition/definition.h"

#include <stddef.h>
#include <stdlib.h>

#include "base/text/shell.h"
#include "vm/definition/definition_parts.h"
#include "vm/files/memory.h"

struct def_block {
	struct def_block *next;
	max_align_t bytes[];
};

void *def_alloc(struct def_vm *def, size_t bytes)
{
	struct def_block *block = calloc(1, sizeof *block + bytes);
	if (!block) {
		def->valid = false;
		return NULL;
	}
	block->next = def->blocks;
	def->blocks = block;
	return block->bytes;
}

const char *def_strdup(struct def_vm *def, const char *text)
{
	if (!text[0])
		return "";
	char *copy = def_alloc(def, strlen(text) + 1);
	if (!copy)
		return "";
	return strcpy(copy, text);
}

static const char *attr(struct def_vm *def, const xmlNode *n, const char *name)
{
	return def_strdup(def, vt_xml_attr(n, name));
}

static const char *text(struct def_vm *def, const xmlNode *n, const char *child)
{
	return def_strdup(def, vt_xml_text(vt_xml_child(n, child)));
}

/* ---- disks ----------------------------------------------------------------------------------- */

/* A server on this very host, such as qemu-nbd, is no shared storage. */
static bool is_served_here(const xmlNode *source)
{
	const xmlNode *host = vt_xml_child(source, "host");
	const char *name = vt_xml_attr(host, "name");
	bool cluster =
	    vt_xml_has(source, "protocol", "gluster") || vt_xml_has(source, "protocol", "rbd");
	return !cluster && (vt_xml_attr(host, "socket")[0] || strcmp(name, "localhost") == 0 ||
			    strcmp(name, "::1") == 0 || strncmp(name, "127.", 4) == 0);
}

static const struct def_image *new_image(struct def_vm *def, xmlNode *n);

/*
 * n is a <disk>, <backingStore>, <dataStore> or <mirror>, or NULL. libxml2 limits the depth of the
 * recursion.
 */
static struct def_image read_image(struct def_vm *def, xmlNode *n, const char *format_element)
{
	static const char *const names[] = {"file", "dev", "dir", "path", "volume", "name"};
	const xmlNode *source = vt_xml_child(n, "source");
	const char *type = attr(def, n, "type"), *name = "";
	bool network = source && strcmp(type, "network") == 0;
	for (size_t i = 0; i < sizeof names / sizeof names[0] && !name[0]; i++)
		name = attr(def, source, names[i]);
	return (struct def_image){
	    .node = n,
	    .type = type,
	    .format = attr(def, vt_xml_child(n, format_element), "type"),
	    .name = !name[0] && (network || vt_xml_child(source, "address")) ? type : name,
	    .file = !type[0] || strcmp(type, "file") == 0 ? attr(def, source, "file") : "",
	    .device = strcmp(type, "block") == 0 ? attr(def, source, "dev") : "",
	    .pool = strcmp(type, "volume") == 0 ? attr(def, source, "pool") : "",
	    .network = network,
	    .remote = network && !is_served_here(source),
	    .encrypted = vt_xml_child(n, "encryption") || vt_xml_child(source, "encryption"),
	    .sliced = vt_xml_child(source, "slices"),
	    .below = new_image(def, vt_xml_child(n, "backingStore")),
	    .data = new_image(def, vt_xml_child(source, "dataStore")),
	};
}

static const struct def_image *new_image(struct def_vm *def, xmlNode *n)
{
	if (!n)
		return NULL;
	struct def_image *image = def_alloc(def, sizeof *image);
	if (image)
		*image = read_image(def, n, "format");
	return image;
}

static void read_disk(struct def_vm *def, xmlNode *n, struct def_disk *d)
{
	xmlNode *target = vt_xml_child(n, "target"), *driver = vt_xml_child(n, "driver"),
		*mirror = vt_xml_child(n, "mirror"),
		*metadata = vt_xml_child(vt_xml_child(driver, "metadata_cache"), "max_size");
	*d = (struct def_disk){
	    .image = read_image(def, n, "driver"),
	    .target = attr(def, target, "dev"),
	    .bus = attr(def, target, "bus"),
	    .cache = attr(def, driver, "cache"),
	    .io = attr(def, driver, "io"),
	    .policy = attr(def, vt_xml_child(n, "source"), "startupPolicy"),
	    .servers = def_servers_of(def, vt_xml_child(n, "source")),
	    .drive = vt_xml_has(n, "device", "cdrom") || vt_xml_has(n, "device", "floppy"),
	    .cd = vt_xml_has(n, "device", "cdrom"),
	    .lun = vt_xml_has(n, "device", "lun"),
	    .readonly = vt_xml_child(n, "readonly"),
	    .shareable = vt_xml_child(n, "shareable"),
	    .transient = vt_xml_child(n, "transient"),
	    .no_snapshot = vt_xml_has(n, "snapshot", "no") || vt_xml_has(n, "snapshot", "manual"),
	    .discards = vt_xml_has(driver, "discard", "unmap"),
	    .reports_full = vt_xml_has(driver, "error_policy", "report") ||
			    vt_xml_has(driver, "error_policy", "ignore") ||
			    vt_xml_has(driver, "copy_on_read", "on"),
	    .metadata_kib = vm_kib_of(vt_xml_text(metadata), vt_xml_attr(metadata, "unit")),
	    .mirror = read_image(def, mirror, "format"),
	    .mirror_is_copy = vt_xml_has(mirror, "job", "copy"),
	    .mirror_ready = vt_xml_has(mirror, "ready", "yes"),
	};
	d->written = !d->drive && !d->readonly;
	d->own = d->written && !d->shareable;
	d->lasting = d->own && !d->transient;
	/*
	 * The agent empties a drive whose file or device is missing, unless its policy says more.
	 * No other kind of disk is optional.
	 */
	d->optional = d->drive && (d->policy[0] ? strcmp(d->policy, "mandatory") != 0
						: !vt_xml_has(n, "type", "volume"));
	for (const struct def_image *image = &d->image; image; image = image->below)
		d->encrypted |= image->encrypted;
}

/* Appends the disks below parent at the list's end, and returns the new end. */
static struct def_disk **take_disks(struct def_vm *def, const xmlNode *parent,
				    struct def_disk **end)
{
	for (xmlNode *n = parent ? parent->children : NULL; n; n = n->next) {
		if (!vt_xml_is(n, "disk"))
			continue;
		*end = def_alloc(def, sizeof **end);
		if (!*end)
			continue;
		read_disk(def, n, *end);
		end = &(*end)->next;
	}
	return end;
}

struct def_disk *def_disk(const struct def_vm *def, const char *target)
{
	struct def_disk *disk = def->disks;
	while (disk && strcmp(disk->target, target) != 0)
		disk = disk->next;
	return disk;
}

/* ---- the machine ----------------------------------------------------------------------------- */

/* Since libvirt 12.1, this can keep the firmware's variables in place of an <nvram>. */
static void take_varstore(struct def_vm *def, const xmlNode *varstore)
{
	def->nvram.is_varstore = true;
	def->nvram.template = attr(def, varstore, "template");
	def->nvram.file = attr(def, varstore, "path");
	def->nvram.place = def->nvram.file;
	if (!def->nvram.place[0])
		def->nvram.place =
		    def_strdup(def, VT_WORD(DEF_VARSTORE_DIR "/%.250s.json", def->name));
}

static void take_firmware(struct def_vm *def, const xmlNode *os)
{
	const xmlNode *loader = vt_xml_child(os, "loader"), *nvram = vt_xml_child(os, "nvram"),
		      *source = vt_xml_child(nvram, "source");
	bool flash = vt_xml_has(loader, "type", "pflash"),
	     stateless = vt_xml_has(loader, "stateless", "yes");
	def->efi = vt_xml_has(os, "firmware", "efi");
	def->written_loader = flash && !stateless && !vt_xml_has(loader, "readonly", "yes")
				  ? text(def, os, "loader")
				  : "";
	def->nvram.type = attr(def, nvram, "type");
	if (vt_xml_child(os, "varstore")) {
		take_varstore(def, vt_xml_child(os, "varstore"));
		return;
	}
	def->nvram.template = attr(def, nvram, "template");
	def->nvram.file = source || vt_xml_text(nvram)[0] == '\n' ? attr(def, source, "file")
								  : text(def, os, "nvram");
	def->nvram.place = def->nvram.file[0] ? def->nvram.file : attr(def, source, "dev");
	/* libvirt creates an NVRAM at the first start, even if the definition names none. */
	bool gets_one = !stateless && !def->written_loader[0] &&
			(flash || (def->efi && vt_xml_has(loader, "type", "")));
	if (!def->nvram.place[0] && (nvram ? !vt_xml_has(nvram, "type", "network") : gets_one))
		def->nvram.place =
		    def_strdup(def, VT_WORD(DEF_NVRAM_DIR "/%.250s_VARS.fd", def->name));
}

static void take_cpu(struct def_vm *def, const xmlNode *cpu)
{
	const xmlNode *invtsc = vt_xml_find(cpu, "feature", "name", "invtsc");
	const xmlNode *timer =
	    vt_xml_find(vt_xml_child(def->node, "clock"), "timer", "name", "tsc");
	const xmlNode *hyperv = vt_xml_child(vt_xml_child(def->node, "features"), "hyperv");
	def->cpu.node = cpu;
	def->cpu.mode = attr(def, cpu, "mode");
	def->cpu.checked =
	    vt_xml_child(cpu, "model") &&
	    (!def->cpu.mode[0] || vt_xml_has(cpu, "mode", "custom")) &&
	    (vt_xml_has(cpu, "check", "partial") || vt_xml_has(cpu, "check", "full"));
	def->cpu.bare_invtsc = invtsc && !vt_xml_has(invtsc, "policy", "disable") &&
			       vt_xml_has(timer, "frequency", "");
	def->cpu.bare_reenlightenment = vt_xml_find(hyperv, "reenlightenment", "state", "on") &&
					vt_xml_has(timer, "frequency", "");
	def->cpu.unmigratable = vt_xml_has(cpu, "migratable", "off");
	def->cpu.hyperv_passed = vt_xml_has(hyperv, "mode", "passthrough");
}

static void take_memory(struct def_vm *def)
{
	const xmlNode *memory = vt_xml_child(def->node, "memory"),
		      *current = vt_xml_child(def->node, "currentMemory"),
		      *huge = vt_xml_child(vt_xml_child(def->node, "memoryBacking"), "hugepages"),
		      *page = vt_xml_child(huge, "page");
	def->memory_kib = vm_kib_of(vt_xml_text(memory), vt_xml_attr(memory, "unit"));
	def->current_memory_kib = def->memory_kib;
	if (current)
		def->current_memory_kib =
		    vm_kib_of(vt_xml_text(current), vt_xml_attr(current, "unit"));
	if (huge)
		def->page_kib =
		    page ? vm_kib_of(vt_xml_attr(page, "size"), vt_xml_attr(page, "unit"))
			 : DEF_PAGE_DEFAULT;
}

static void take_processors(struct def_vm *def)
{
	const xmlNode *vcpu = vt_xml_child(def->node, "vcpu");
	const char *current = vt_xml_attr(vcpu, "current");
	def->processors = vcpu ? (unsigned)strtoul(vt_xml_text(vcpu), NULL, 10) : 1;
	def->current_processors =
	    current[0] ? (unsigned)strtoul(current, NULL, 10) : def->processors;
}

static unsigned count_devices(const struct def_vm *def, const char *kind)
{
	unsigned count = 0;
	for (const xmlNode *n = def->devices ? def->devices->children : NULL; n; n = n->next)
		count += vt_xml_is(n, kind);
	return count;
}

bool def_has_same_devices(const struct def_vm *a, const struct def_vm *b)
{
	static const char *const kinds[] = {"interface", "hostdev", "filesystem", "tpm",
					    "graphics",	 "video",   "sound",	  "rng",
					    "serial",	 "channel", "redirdev",	  "vsock"};
	for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
		if (count_devices(a, kinds[i]) != count_devices(b, kinds[i]))
			return false;
	return true;
}

static void take_screens(struct def_vm *def)
{
	def->has_console = vt_xml_has(vt_xml_child(def->devices, "console"), "type", "pty");
	for (const xmlNode *n = vt_xml_child(def->devices, "graphics"); n; n = n->next) {
		if (!vt_xml_is(n, "graphics"))
			continue;
		if (vt_xml_has(n, "type", "vnc") || vt_xml_has(n, "type", "spice")) {
			def->screen.type = attr(def, n, "type");
			return;
		}
		def->screen.index++;
	}
}

/* ---- the whole ------------------------------------------------------------------------------- */

/*
 * Returns an empty definition if memory ran out, because it would be dangerous to know only some of
 * the disks.
 */
static struct def_vm all_or_nothing(struct def_vm *def)
{
	if (def->valid || !def->node)
		return *def;
	def_free(def);
	return def_of(NULL);
}

struct def_vm def_of(xmlNode *domain)
{
	struct def_vm def = {.valid = domain, .node = domain, .tpm.state = "", .memory_file = ""};
	const xmlNode *os = vt_xml_child(domain, "os");
	def.devices = vt_xml_child(domain, "devices");
	def.live = !vt_xml_has(domain, "id", "");
	def.name = text(&def, domain, "name");
	def.uuid = text(&def, domain, "uuid");
	def.type = attr(&def, domain, "type");
	def.emulator = text(&def, def.devices, "emulator");
	def.arch = attr(&def, vt_xml_child(os, "type"), "arch");
	def.machine = attr(&def, vt_xml_child(os, "type"), "machine");
	def.user = text(&def, vt_xml_find(domain, "seclabel", "model", "dac"), "label");
	def.preserves_crash = strcmp(text(&def, domain, "on_crash"), "preserve") == 0;
	take_firmware(&def, os);
	take_cpu(&def, vt_xml_child(domain, "cpu"));
	take_memory(&def);
	take_processors(&def);
	take_screens(&def);
	take_disks(&def, def.devices, &def.disks);
	if (domain)
		def_take_needs(&def);
	return all_or_nothing(&def);
}

struct def_vm def_read(const char *xml)
{
	xmlDoc *doc = NULL;
	if (xml)
		doc = vt_xml_read(xml);
	xmlNode *root = xmlDocGetRootElement(doc);
	struct def_vm def = def_of(root && vt_xml_is(root, "domain") ? root : NULL);
	def.doc = doc;
	return def;
}

struct def_vm def_read_wrapped(const char *xml)
{
	struct def_vm outer = def_read(xml);
	if (outer.valid)
		return outer;
	const xmlNode *root = xmlDocGetRootElement(outer.doc);
	struct def_vm def = def_of(vt_xml_child(root, "domain"));
	def.doc = outer.doc;
	def.wrapped = def.valid;
	def.backup_runs = vt_xml_child(vt_xml_child(root, "backups"), "domainbackup");
	def.block_job_runs = vt_xml_find(root, "blockjobs", "active", "yes");
	return def;
}

struct def_vm def_read_snapshot(const char *xml)
{
	struct def_vm def = def_read(xml);
	def.node = xmlDocGetRootElement(def.doc);
	const xmlNode *root = def.node;
	struct def_disk **end = &def.disks;
	def.valid = root;
	end = take_disks(&def, vt_xml_child(vt_xml_child(root, "domain"), "devices"), end);
	end = take_disks(&def, vt_xml_child(vt_xml_child(root, "inactiveDomain"), "devices"), end);
	end = take_disks(&def, vt_xml_child(root, "disks"), end);
	take_disks(&def, vt_xml_child(root, "revertDisks"), end);
	for (struct def_disk *disk = def.disks; disk; disk = disk->next)
		disk->image.below = NULL;
	def.memory_file = attr(&def, vt_xml_child(root, "memory"), "file");
	return all_or_nothing(&def);
}

struct def_vm def_query(virDomainPtr dom, unsigned flags)
{
	char *xml = virDomainGetXMLDesc(dom, flags);
	struct def_vm def = def_read(xml);
	free(xml);
	return def;
}

void def_free(struct def_vm *def)
{
	for (struct def_block *block = def->blocks, *next; block; block = next) {
		next = block->next;
		free(block);
	}
	xmlFreeDoc(def->doc);
	*def = (struct def_vm){.valid = false};
}
