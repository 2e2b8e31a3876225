// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Finds out whether this host has what a domain needs. A path inside the unit's directory is looked
 * up in the store, since the directory may not be mounted here now. Reads only.
 */
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sysinfo.h>
#include <unistd.h>

#include "base/process/answer.h"
#include "base/files/dir.h"
#include "base/files/space.h"
#include "base/files/read_file.h"
#include "vm/disks/disks.h"
#include "vm/disks/lacks.h"
#include "vm/disks/volume.h"
#include "crm-config/site/host/parts.h"

#define NET_DIR "/sys/class/net"
#define SELINUX "/sys/fs/selinux/"
#define PCI_DIR "/sys/bus/pci/devices"
#define USB_DIR "/sys/bus/usb/devices"
#define REAL_MAX (2 * VT_PATH_MAX)

static enum tristate exists(const char *path)
{
	if (access(path, F_OK) == 0)
		return TRISTATE_YES;
	return errno == ENOENT || errno == ENOTDIR ? TRISTATE_NO : TRISTATE_UNKNOWN;
}

/* Returns whether the path dir/name, with `below` appended, exists. */
static enum tristate in_sys(const char *dir, const char *name, const char *below)
{
	char path[VT_PATH_MAX + 64];
	if (strchr(name, '/') || name[0] == '.')
		return TRISTATE_NO;
	snprintf(path, sizeof path, "%s/%s%s", dir, name, below);
	return exists(path);
}

/* Searches the directories in which libvirt, running as a service, finds programs. */
static enum tristate is_installed(const char *program)
{
	static const char *const places[] = {"/usr/local/sbin", "/usr/local/bin", "/usr/sbin",
					     "/usr/bin",	"/usr/libexec",	  "/usr/lib/qemu"};
	char path[VT_PATH_MAX + 64];
	for (size_t i = 0; i < sizeof places / sizeof places[0]; i++) {
		snprintf(path, sizeof path, "%s/%s", places[i], program);
		if (access(path, X_OK) == 0)
			return TRISTATE_YES;
	}
	return TRISTATE_NO;
}

/* A QEMU without a directory of modules has them built in. */
static enum tristate has_module(const char *module)
{
	glob_t found = {.gl_pathc = 0};
	enum tristate here = TRISTATE_UNKNOWN;
	glob("{/usr/lib/*/qemu,/usr/lib64/qemu,/usr/lib64/qemu-kvm}", GLOB_BRACE | GLOB_ONLYDIR,
	     NULL, &found);
	for (size_t i = 0; i < found.gl_pathc && here != TRISTATE_YES; i++)
		here = in_sys(found.gl_pathv[i], module, ".so");
	globfree(&found);
	return here;
}

/* Returns the number in that sysfs file of a device, or -1 if it cannot be read. */
static long number_in(const char *dir, const char *device, const char *file, int base)
{
	char path[REAL_MAX], text[16] = "";
	snprintf(path, sizeof path, "%s/%s/%s", dir, device, file);
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	bool was_read = fd >= 0 && read(fd, text, sizeof text - 1) > 0;
	if (fd >= 0)
		close(fd);
	return was_read ? strtol(text, NULL, base) : -1;
}

static enum tristate has_usb(const char *file_a, long a, const char *file_b, long b, int base)
{
	VT_DIR_EACH (e, USB_DIR)
		if (number_in(USB_DIR, e.name, file_a, base) == a &&
		    number_in(USB_DIR, e.name, file_b, base) == b)
			return TRISTATE_YES;
	return TRISTATE_NO;
}

static enum tristate has_device(const struct host_need *n)
{
	if (n->usb.by == DEF_USB_BY_PLACE)
		return has_usb("busnum", n->usb.number[0], "devnum", n->usb.number[1], 10);
	if (n->usb.by == DEF_USB_BY_ID)
		return has_usb("idVendor", n->usb.number[0], "idProduct", n->usb.number[1], 16);
	return n->uuid[0] ? in_sys("/sys/bus/mdev/devices", n->uuid, "") : TRISTATE_UNKNOWN;
}

enum tristate host_can_listen(const char *address, const char *port)
{
	struct addrinfo *a,
	    hints = {.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV, .ai_socktype = SOCK_STREAM};
	if (getaddrinfo(address, port, &hints, &a) != 0)
		return TRISTATE_UNKNOWN;
	int fd = socket(a->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd >= 0)
		setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
	enum tristate here = TRISTATE_UNKNOWN;
	if (fd >= 0 && bind(fd, a->ai_addr, a->ai_addrlen) == 0)
		here = TRISTATE_YES;
	else if (errno == EADDRNOTAVAIL || errno == EADDRINUSE)
		here = TRISTATE_NO;
	if (fd >= 0)
		close(fd);
	freeaddrinfo(a);
	return here;
}

static void inspect_need(const struct host_domain *d, struct host_need *n)
{
	switch (n->kind) {
	case DEF_BRIDGE:
		n->here = in_sys(NET_DIR, n->name, "/bridge");
		n->spanning_tree = n->here == TRISTATE_YES &&
				   number_in(NET_DIR, n->name, "bridge/stp_state", 10) > 0;
		if (n->here == TRISTATE_YES)
			n->uplink = host_uplink_of(NET_DIR, n->name);
		break;
	case DEF_LINK:
		n->here = in_sys(NET_DIR, n->name, "");
		if (n->here == TRISTATE_YES)
			n->uplink = host_uplink_of(NET_DIR, n->name);
		break;
	case DEF_PCI:
		n->here = in_sys(PCI_DIR, n->name, "");
		n->no_iommu = n->here == TRISTATE_YES &&
			      in_sys(PCI_DIR, n->name, "/iommu_group") == TRISTATE_NO;
		break;
	case DEF_MODULE:
		n->here = has_module(n->name);
		break;
	case DEF_SERVER:
		if (d->running || vt_server_answers(n->name))
			n->here = TRISTATE_YES;
		else
			n->here = TRISTATE_NO;
		break;
	case DEF_PROGRAM:
	case DEF_TPM_TOOL:
		n->here = is_installed(n->name);
		break;
	case DEF_DEVICE:
		n->here = has_device(n);
		break;
	case DEF_ADDRESS:
	case DEF_LISTEN_ADDRESS:
		n->here = host_can_listen(n->name, NULL);
		break;
	case DEF_PORT:
	case DEF_LISTEN_PORT:
		if (d->running)
			n->here = TRISTATE_YES;
		else
			n->here = host_can_listen("0.0.0.0", n->name);
		break;
	case DEF_PROCESSOR:
		if (strtoul(n->name, NULL, 10) < (unsigned long)get_nprocs_conf())
			n->here = TRISTATE_YES;
		else
			n->here = TRISTATE_NO;
		break;
	default: /* libvirt is asked for it, or it can't be looked up */
		break;
	}
}

/* ---- files ----------------------------------------------------------------------------------- */

/* Where the unit's files are read. */
struct places {
	struct vt_disks walk;
	char at[REAL_MAX];
	bool has_store; /* a missing store is reported by the store's check */
	struct host_domain *d;
	bool live;
};

static void find_places(const struct vt_unitconf *u, struct places *p)
{
	snprintf(p->at, sizeof p->at, "%s/data", u->store);
	p->walk.directory = u->drbd ? "" : u->directory;
	p->walk.at = p->at;
	p->has_store = exists(p->at) == TRISTATE_YES;
}

/* What only the running VM still uses does not matter for the next start. */
static void note_hanging(const struct places *p, const struct vt_layer *l)
{
	if (l->error != ETIMEDOUT || p->live)
		return;
	bool left_out = l->disk && l->disk->drive && vt_layer_is_top(l) &&
			strcmp(l->disk->policy, "mandatory") != 0;
	struct host_hanging *first = left_out ? &p->d->hanging_medium : &p->d->hanging_file;
	if (first->path[0])
		return;
	vt_xml_copy(first->path, sizeof first->path, l->path);
	vt_xml_copy(first->drive, sizeof first->drive, l->target);
}

static enum tristate is_here(const struct places *p, const struct vt_layer *l)
{
	if (!l->path[0] || l->error == ETIMEDOUT || (l->place == VT_IN_UNIT && !p->has_store))
		return TRISTATE_UNKNOWN;
	bool missing = l->disk ? vm_needed_layer_is_missing(l) : l->error != 0;
	return missing ? TRISTATE_NO : TRISTATE_YES;
}

static const char *source_of(const struct vt_layer *l)
{
	return l->pool[0] && l->path[0] ? l->path : l->name;
}

static struct host_vdisk *with_target(struct host_domain *d, const char *target)
{
	for (struct host_vdisk *v = d->disk; v < d->disk + d->disks; v++)
		if (strcmp(v->target, target) == 0)
			return v;
	return NULL;
}

/*
 * The definition may give a running disk another target, as a change of its bus does. Commands need
 * the present one.
 */
static struct host_vdisk *defined_as(struct host_domain *d, const struct vt_layer *l)
{
	struct host_vdisk *found = NULL;
	for (struct host_vdisk *v = d->disk; v < d->disk + d->disks; v++) {
		if (v->in_use || strcmp(v->source, source_of(l)) != 0)
			continue;
		if (strcmp(v->target, l->target) == 0)
			return v;
		if (!found && v->lasting && l->disk->lasting)
			found = v;
	}
	if (found)
		vt_xml_copy(found->target, sizeof found->target, l->target);
	return found;
}

/* A disk that only the running VM has, or has with another source, gets an entry of its own. */
static struct host_vdisk *disk_of(const struct places *p, const struct vt_layer *l)
{
	struct host_domain *d = p->d;
	if (!p->live)
		return with_target(d, l->target);
	struct host_vdisk *v = defined_as(d, l);
	if (v || !l->disk->lasting)
		return v;
	bool defined = with_target(d, l->target) != NULL;
	if (defined && l->place == VT_SHARED)
		return NULL;
	d->more_disks = d->more_disks || d->disks == HOST_DISKS_MAX;
	if (d->more_disks)
		return NULL;
	/* first, because it is the one to bring in */
	memmove(d->disk + 1, d->disk, d->disks * sizeof *d->disk);
	d->disks++;
	*d->disk = (struct host_vdisk){.file = true,
				       .cache = "none",
				       .writable = true,
				       .only_live = !defined,
				       .redefined = defined};
	vt_xml_copy(d->disk->target, sizeof d->disk->target, l->target);
	vt_xml_copy(d->disk->format, sizeof d->disk->format, l->format);
	return d->disk;
}

static void choose_spare(const struct places *p, struct host_vdisk *v)
{
	const char *slash = strrchr(v->source, '/'), *name = slash ? slash + 1 : v->target;
	char file[REAL_MAX + NAME_MAX + 16], number[16] = "";
	for (unsigned i = 2;; i++) {
		snprintf(file, sizeof file, "%s/%.200s%s", p->at, name, number);
		if (exists(file) != TRISTATE_YES)
			break;
		snprintf(number, sizeof number, "-%u", i);
	}
	snprintf(v->spare, sizeof v->spare, "%.800s/%.200s%s", p->walk.directory, name, number);
}

static void take_top(struct places *p, const struct vt_layer *l)
{
	struct host_vdisk *v = disk_of(p, l);
	if (!v)
		return;
	vt_xml_copy(v->source, sizeof v->source, source_of(l));
	if (l->pool[0])
		v->file = l->path[0] && strncmp(l->path, "/dev/", 5) != 0;
	/* Other VMs may share a file on this host's disk, but the other host does not. */
	v->lasting = l->disk->lasting || (v->writable && v->file && !l->disk->transient);
	v->in_use = p->live;
	v->place = l->place;
	v->here = is_here(p, l);
	choose_spare(p, v);
}

/* A chain may be long: what is in the unit and there needs no entry. */
static void take_lower(struct places *p, const struct vt_layer *l)
{
	bool in_unit = l->place == VT_IN_UNIT;
	if (in_unit && (p->live || is_here(p, l) != TRISTATE_NO))
		return;
	struct host_need *n =
	    host_need_add(p->d, l->data_file ? DEF_DATA_FILE : DEF_BACKING, l->target, l->name);
	if (!n)
		return;
	n->place = l->place;
	n->passing = !l->disk->lasting;
	n->here = is_here(p, l);
}

void host_inspect_disks(const struct vt_unitconf *u, void *libvirt, const struct def_vm *def,
			bool live, struct host_domain *d)
{
	struct places p = {.d = d, .live = live};
	p.walk = vt_disks_with_volumes(libvirt, "", "");
	find_places(u, &p);
	if (!live) {
		d->doubled = (struct vt_fail){};
		vm_disks_check_apart(def, p.walk, &d->doubled);
	}
	struct vt_walk walk = vt_layers_of(def, p.walk);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		note_hanging(&p, l);
		if (l->depth > 0 || l->data_file)
			take_lower(&p, l);
		else if (!l->copy)
			take_top(&p, l);
	}
}

/* A policy that has no such boolean does not confine VMs by it. */
static bool selinux_forbids_fuse(void)
{
	char enforce[64], allowed[64];
	return vt_read_file(SELINUX "enforce", enforce, sizeof enforce, NULL) == 0 &&
	       enforce[0] == '1' &&
	       vt_read_file(SELINUX "booleans/virt_use_fusefs", allowed, sizeof allowed, NULL) ==
		   0 &&
	       allowed[0] == '0';
}

void host_inspect_needs(const struct vt_unitconf *u, struct host_domain *d)
{
	struct places p = {.d = d};
	find_places(u, &p);
	d->run_full = vt_run_dir_is_full();
	d->fuse_forbidden = !u->drbd && selinux_forbids_fuse();
	for (struct host_need *n = d->need; n < d->need + d->needs; n++) {
		/*
		 * A disk's layer was looked up with its disk. A secret is libvirt's, even if named
		 * by a path.
		 */
		if (n->of[0] || n->kind == DEF_SECRET)
			continue;
		if (n->name[0] != '/') {
			inspect_need(d, n);
			continue;
		}
		const struct vt_layer file = vt_layers_locate(p.walk, n->name);
		note_hanging(&p, &file);
		n->place = file.place;
		n->here = is_here(&p, &file);
	}
}

/* ---- what the other host compares ------------------------------------------------------------ */

void host_list_interfaces(char *out, size_t cap)
{
	/* Skip the loopback interface, and those that come and go with VMs. */
	static const char *const passing[] = {"lo", "vnet", "macvtap"};
	int error = 0;
	VT_DIR_EACH_AT (e, AT_FDCWD, NET_DIR, &error) {
		bool pass = strcmp(e.name, passing[0]) == 0;
		for (size_t i = 1; i < sizeof passing / sizeof passing[0]; i++)
			pass = pass || strncmp(e.name, passing[i], strlen(passing[i])) == 0;
		if (!pass)
			host_word_add(out, cap, e.name);
	}
	if (!error && !out[0])
		snprintf(out, cap, "none");
}

void host_list_programs(char *out, size_t cap)
{
	snprintf(out, cap, "%s",
		 is_installed(DEF_TPM_PROGRAM) == TRISTATE_YES ? DEF_TPM_PROGRAM : "none");
}
