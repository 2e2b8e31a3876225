// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin add-disk: adds an empty image in the unit, on a bus that the guest has a driver for. */
#include <libvirt/virterror.h>
#include <stdlib.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "commands/run/disks/definition.h"
#include "commands/job/gate.h"
#include "commands/job/room.h"
#include "commands/job/rules.h"
#include "vm/definition/tuning.h"
#include "vm/disks/disks.h"

static const char *first_bus(const struct disks *d)
{
	const struct def_vm *def = d->live.valid ? &d->live : &d->defined;
	for (const struct def_disk *disk = def->disks; disk; disk = disk->next)
		if (!disk->drive && !disk->lun)
			return disk->bus;
	return "virtio";
}

/* Returns the id of a new I/O thread for a virtio disk (tuning.h), or 0 if it gets none. */
static unsigned add_iothread(const struct disks *d, const char *bus)
{
	if (strcmp(bus, "virtio") != 0 || vm_common_qemu_major(d->job.conn) < VM_QEMU_FOR_IOTHREADS)
		return 0;
	unsigned id = vm_next_iothread(&d->defined);
	if (d->live.valid)
		id = MAX(id, vm_next_iothread(&d->live));
	if (virDomainAddIOThread(d->dom, id, definition_now_and_later(d)) < 0)
		return 0;
	return id;
}

/* Returns the new disk's XML, which the caller frees, or NULL if memory runs out. */
static char *describe(const char *path, const char *target, const char *bus, unsigned iothread)
{
	const char *tuning = iothread ? VT_WORD(" io='native' iothread='%u'", iothread) : "";
	xmlChar *file = xmlEncodeSpecialChars(NULL, (const xmlChar *)path);
	char *xml = NULL;
	if (file && asprintf(&xml,
			     "<disk type='file' device='disk'><driver name='qemu' type='qcow2' "
			     "cache='none' discard='unmap'%s/><source file=\"%s\"/><target "
			     "dev='%s' bus='%s'/></disk>",
			     tuning, file, target, bus) < 0)
		xml = NULL;
	xmlFree(file);
	return xml;
}

/*
 * By now libvirt has chosen the controller of a SCSI disk. That controller can get its I/O thread
 * only when the VM starts.
 */
static enum exit_code tune_for_next_start(struct disks *d, const char *target)
{
	if (disks_refresh(d) != EX_DONE)
		return EX_FAILED;
	const struct def_disk *disk = def_disk(&d->defined, target);
	if (!disk || !vm_disk_tune(&d->defined, disk, vm_common_qemu_major(d->job.conn)))
		return EX_DONE;
	return disks_define(d);
}

/* SATA and IDE cannot be plugged in, and a machine may have no free slot. */
static enum exit_code attach(struct disks *d, const char *xml, const char *path, const char *target)
{
	struct vt_fail why = {};
	if (virDomainAttachDeviceFlags(d->dom, xml, definition_now_and_later(d)) < 0) {
		vt_fail(&why, -1, "%s", virGetLastErrorMessage());
		if (virDomainAttachDeviceFlags(d->dom, xml, VIR_DOMAIN_AFFECT_CONFIG) < 0)
			return disks_fail(d, "add the disk");
	}
	job_print(&d->job,
		  "has the new disk %s of %s, in %s. It takes space on both hosts as the guest "
		  "fills it",
		  target, d->size, path);
	room_warn(&d->job, &d->job.conf, d->size_mib << 20);
	if (why.code)
		job_print(&d->job,
			  "the guest sees it after `vmtwin restart %s`, because it cannot be "
			  "plugged in: %s",
			  d->job.conf.name, why.text);
	return EX_DONE;
}

static enum exit_code add_image(struct disks *d, const char *path, const char *target,
				const char *bus)
{
	unsigned iothread = add_iothread(d, bus);
	char *xml = describe(path, target, bus, iothread);
	enum exit_code code;
	if (xml)
		code = attach(d, xml, path, target);
	else
		code = job_fail(&d->job, "out of memory");
	free(xml);
	/* libvirt refuses this if the disk has been attached after all. */
	if (code != EX_DONE && iothread)
		virDomainDelIOThread(d->dom, iothread, definition_now_and_later(d));
	return code;
}

/* If libvirt's answer was lost, the VM may have the image all the same. */
static void drop_unused(struct disks *d, const char *path)
{
	struct stat st;
	if (path[0] && disks_refresh(d) == EX_DONE && add_disk_has_made(&d->job.conf, path) &&
	    !disks_uses(d, path) && lstat(path, &st) == 0 && S_ISREG(st.st_mode) &&
	    image_has_no_data(path))
		unlink(path);
}

/*
 * Returns true for a qcow2 image of this size to which nothing was written. The space that it takes
 * spares most images the look at all of their tables.
 */
static bool is_untouched(const char *path, uint64_t disk_bytes)
{
	uint64_t size = 0;
	struct stat st;
	return vt_image_disk_bytes(path, "qcow2", &size) == 0 && size == disk_bytes &&
	       stat(path, &st) == 0 &&
	       (uint64_t)st.st_blocks * 512 <= 2 * image_tables_bytes(size) &&
	       image_has_no_data(path);
}

/*
 * Returns the target of an empty disk of this size that an earlier run has added, or NULL. The
 * operator may repeat the command after missing its end.
 */
static const char *find_earlier(const struct disks *d)
{
	const char *made = gate_is_automatic() ? d->job.earlier.image : "";
	for (const struct def_disk *disk = d->defined.disks; disk; disk = disk->next)
		if (add_disk_has_made(&d->job.conf, disk->image.file) &&
		    (strcmp(disk->image.file, made) == 0 ||
		     is_untouched(disk->image.file, d->size_mib << 20)))
			return disk->target;
	return NULL;
}

static enum exit_code add(struct disks *d)
{
	char target[VM_TARGET_TEXT], name[VT_UNIT_NAME_MAX + 16], *path = d->job.record.image;
	if (definition_open(d) != EX_DONE)
		return EX_FAILED;
	if (job_resumed_phase(&d->job))
		drop_unused(d, d->job.earlier.image);
	const char *bus = first_bus(d), *earlier = find_earlier(d);
	if (earlier) {
		job_print(&d->job,
			  "has an empty disk of %s already: %s. To add another one, let the guest "
			  "partition that first",
			  d->size, earlier);
		return definition_save(d);
	}
	if (!vm_disks_free_target(&d->live, &d->defined, bus, target))
		return job_fail(&d->job, "it has 26 disks on the bus %s already", bus);
	snprintf(name, sizeof name, "%s-%s.qcow2", d->job.conf.name, target);
	uint64_t tables = image_tables_bytes(d->size_mib << 20);
	const struct room_need need = {&d->job.conf, "a new disk", tables, tables};
	if (room_check(&d->job, &need) != EX_DONE || disks_new_path(d, name, path) != EX_DONE ||
	    job_phase(&d->job, VT_ADD_DISK_ADDING) != EX_DONE)
		return EX_FAILED;
	d->job.changed = false; /* a failure removes the image again */
	enum exit_code code = image_create(&d->job, path, d->size_mib << 20);
	if (code == EX_DONE)
		code = add_image(d, path, target, bus);
	if (code != EX_DONE) {
		drop_unused(d, path);
		return code;
	}
	if (tune_for_next_start(d, target) != EX_DONE)
		return EX_FAILED;
	return definition_save(d);
}

enum exit_code add_disk_command(const struct vt_call *call)
{
	struct disks d = {.change = add};
	if (disks_read_size(&d, call->argument[1]) != EX_DONE)
		return EX_BAD_USAGE;
	return disks_run(call, VT_JOB_ADD_DISK, &d);
}

const char add_disk_help[] =
    "Usage: vmtwin add-disk UNIT SIZE\n\n"
    "Gives the VM an empty disk of SIZE, such as 500M, 100G or 2T. It is a qcow2 image in the\n"
    "unit's directory, on the same bus as the VM's first disk. If the disk cannot be plugged in\n"
    "while the VM runs, the command says so, and the guest gets it at its next "
    "start.\n\n" DISKS_EXIT_CODES;
