// SPDX-License-Identifier: GPL-2.0-or-later
/* Evaluates a domain's disks: whether this host has them, and whether they are mirrored. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crm-config/site/host/parts.h"
#include "vm/definition/cache.h"
#include "vm/definition/tuning.h"

/*
 * Checks the disk's cache mode. Returns true if writes bypass the host's page cache, so that no
 * data exists only in one host's memory.
 */
static bool check_cache(const struct host_audit *j, const struct vt_unitconf *u,
			const struct host_domain *domain, const struct host_vdisk *d)
{
	char definition[HOST_DEFINITION_MAX];
	bool safe = vm_cache_of(d->cache) == VM_CACHE_DIRECT;
	if (d->writable && j->ready && vm_cache_of(d->cache) == VM_CACHE_UNSAFE)
		vt_ready_note(j->ready, VT_READY_NO, VT_READY_PLACE, "",
			      "disk %s of domain %s has cache='unsafe', which ignores the guest's "
			      "flushes; set cache='none' (`%s`), then restart a VM that runs with "
			      "it (`vmtwin restart %s`)",
			      d->target, u->domain,
			      VT_SHELL("virsh", "edit", vt_domain(domain->uuid, u->domain)),
			      u->name);
	/*
	 * The mirror gets each write that goes through its mount, and each flush. DRBD lies below
	 * the page cache.
	 */
	if (d->writable && !safe && !u->drbd && vm_cache_of(d->cache) != VM_CACHE_UNSAFE)
		report_finding(j->out, FINDING_WARNING,
			       "disk %s of domain %s: cache='%s': a failover loses nothing that "
			       "the guest has flushed, but the host caches the data a second time; "
			       "set cache='none' (`%s`, and in %s)",
			       d->target, u->domain, d->cache[0] ? d->cache : "default",
			       VT_SHELL("virsh", "edit", vt_domain(domain->uuid, u->domain)),
			       host_definition(u, definition));
	else if (d->writable && !safe)
		report_finding(j->out, FINDING_ERROR,
			       "disk %s of domain %s: cache='%s': data that is only in this host's "
			       "memory is missing on the other host; set cache='none' (`%s`, and "
			       "in %s)",
			       d->target, u->domain, d->cache[0] ? d->cache : "default",
			       VT_SHELL("virsh", "edit", vt_domain(domain->uuid, u->domain)),
			       host_definition(u, definition));
	return safe;
}

/* Returns 0 if it is not known. */
static unsigned qemu_major(const struct host_audit *j)
{
	return (unsigned)strtoul(j->host->own.version[HOST_QEMU], NULL, 10);
}

static bool can_be_tuned(const struct host_audit *j, const struct host_vdisk *d)
{
	const struct host_facts *other = j->peer->facts;
	const char *theirs = other ? other->version[HOST_QEMU] : "";
	if (theirs[0] && strtoul(theirs, NULL, 10) < VM_QEMU_FOR_IOTHREADS)
		return false;
	return d->untuned && qemu_major(j) >= VM_QEMU_FOR_IOTHREADS;
}

/*
 * Mode flush waits for the other host only when QEMU flushes. This warns of settings with which
 * QEMU does not flush, although the guest takes a write for durable.
 */
static void check_flushes(const struct host_audit *j, const struct vt_unitconf *u,
			  const struct host_domain *domain, const struct host_vdisk *d)
{
	bool raw = !d->format[0] || strcmp(d->format, "raw") == 0;
	if (u->mode != VT_FLUSH || !d->writable || d->place != VT_IN_UNIT)
		return;
	if (strcmp(d->bus, "sata") == 0 || strcmp(d->bus, "ide") == 0)
		report_finding(j->out, FINDING_WARNING,
			       "disk %s of domain %s is unfit for mode flush: bus='%s' ignores "
			       "that a write is to be durable at once (FUA), so a failover can "
			       "lose commits of programs such as SQL Server; use bus='virtio' or "
			       "'scsi', or run `vmtwin set %s mode=sync`",
			       d->target, u->domain, d->bus, u->name);
	const char *by_command = VT_WORD("run `vmtwin tune-disks %s`", u->name);
	const char *by_hand =
	    VT_WORD("set io='native' in <driver> (`%s`)",
		    VT_SHELL("virsh", "edit", vt_domain(domain->uuid, u->domain)));
	const char *remedy = can_be_tuned(j, d) ? by_command : by_hand;
	if (raw && strcmp(d->io, "native") != 0 && strcmp(d->io, "io_uring") != 0)
		report_finding(j->out, FINDING_WARNING,
			       "disk %s of domain %s is unfit for mode flush: with a raw image and "
			       "io='threads', QEMU 10 does not flush every write that is to be "
			       "durable at once, so a failover can lose it; %s and restart the VM, "
			       "or run `vmtwin set %s mode=sync`",
			       d->target, u->domain, remedy, u->name);
}

static void check_tuning(const struct host_audit *j, const struct vt_unitconf *u,
			 const struct host_domain *domain, const struct host_vdisk *d)
{
	if (d->has_iothread && qemu_major(j) > 0 && qemu_major(j) < VM_QEMU_FOR_IOTHREADS)
		report_finding(j->out, FINDING_WARNING,
			       "disk %s of domain %s has an I/O thread, with which this host's "
			       "QEMU crashes at the end of a backup by NBD, such as "
			       "virtnbdbackup's. vmtwin's own backups are safe. If you use such a "
			       "tool, remove io and iothread from <driver> (`%s`), and restart the "
			       "VM",
			       d->target, u->domain,
			       VT_SHELL("virsh", "edit", vt_domain(domain->uuid, u->domain)));
	if (can_be_tuned(j, d) && d->place == VT_IN_UNIT && !u->drbd)
		report_finding(j->out, FINDING_WARNING,
			       "disk %s of domain %s is slower than it need be: with io='threads', "
			       "the default, its writes can wait for each other; run `vmtwin "
			       "tune-disks %s`",
			       d->target, u->domain, u->name);
}

/* Reports a disk whose source is missing. Returns true if it has done so. */
static bool check_missing(const struct host_audit *j, const struct vt_unitconf *u,
			  const struct host_domain *domain, const struct host_vdisk *d)
{
	char command[VT_READY_TEXT];
	bool missing = d->here == TRISTATE_NO;
	if (missing && d->in_use && d->lasting)
		host_report_unready(j, VT_READY_NO, VT_READY_DATA,
				    host_block_copy_command(u, domain, d, command),
				    "disk %s of domain %s: %s was deleted or renamed; QEMU may "
				    "have the only copy, so do not stop the VM before the disk is "
				    "copied",
				    d->target, u->domain, d->source);
	else if (missing && !u->drbd && d->place == VT_IN_UNIT)
		host_report_unready(j, VT_READY_NO, VT_READY_HOST, "",
				    "disk %s of domain %s: %s is not in the unit's store on %s: "
				    "the VM can't start; if it was deleted, put it back on the "
				    "host that has the VM, or remove the disk (`%s`); if that host "
				    "has it, wait for the first copy, or repair this one (`vmtwin "
				    "verify %s`); with --list, that shows copies which a resync "
				    "has kept",
				    d->target, u->domain, d->source, host_here(j),
				    VT_SHELL("virsh", "edit", vt_domain(domain->uuid, u->domain)),
				    u->name);
	else if (missing)
		host_report_unready(j, VT_READY_NO, VT_READY_HOST,
				    d->file && !d->lasting
					? host_fetch_command(j, u, d->source, command)
					: "",
				    "disk %s of domain %s: %s is not on %s: the VM can't start; "
				    "put it there, or remove the disk (`%s`)",
				    d->target, u->domain, d->source, host_here(j),
				    VT_SHELL("virsh", "edit", vt_domain(domain->uuid, u->domain)));
	return missing;
}

static const char *import_disk(const struct vt_unitconf *u, const struct host_vdisk *d,
			       char out[VT_READY_TEXT])
{
	return VT_SHELL_TO(out, VT_READY_TEXT, "vmtwin", "import-disk", u->name, d->target);
}

/* Only the host that has the VM knows what is safe: the disk may be in use there. */
static void report_not_mirrored(const struct host_audit *j, const struct vt_unitconf *u,
				const struct host_domain *domain, const struct host_vdisk *d)
{
	char command[VT_READY_TEXT];
	const char *todo = "bring it into the unit on the host that has the VM", *help = "";
	if (d->in_use || (domain->running && d->here == TRISTATE_YES)) {
		todo = "it can be copied into the unit while the VM runs";
		help = import_disk(u, d, command);
	} else if (domain->running) {
		todo = "remove the disk";
	}
	host_report_unready(j, VT_READY_NO, VT_READY_DATA, help,
			    "disk %s of domain %s is not mirrored: %.300s is not in %.200s; %s%s",
			    d->target, u->domain, d->source, u->directory, todo,
			    d->file ? ""
				    : "; if both hosts reach this very device, add <shareable/> "
				      "instead");
	if (d->here == TRISTATE_NO && !d->in_use)
		report_finding(j->out, FINDING_ERROR,
			       "disk %s of domain %s: %s is not on %s: the VM can't start there; "
			       "%s",
			       d->target, u->domain, d->source, host_here(j), todo);
}

static void check_vdisk(const struct host_audit *j, const struct vt_unitconf *u,
			const struct host_domain *domain, const struct host_vdisk *d)
{
	char command[VT_READY_TEXT];
	bool safe = check_cache(j, u, domain, d);
	if (safe) /* what goes through the page cache is mirrored as in mode sync */
		check_flushes(j, u, domain, d);
	check_tuning(j, u, domain, d);
	bool missing = d->here == TRISTATE_NO;
	if (missing && d->lasting)
		host_record_start_obstacle(j, "",
					   VT_WORD("disk %s: %s is missing; put it there, or "
						   "remove the disk (`%s`)",
						   d->target, d->source,
						   VT_SHELL("virsh", "edit",
							    vt_domain(domain->uuid, u->domain))));
	if (missing && d->in_use && domain->only_copy.text[0])
		return;
	if (d->lasting && d->place == VT_LOCAL)
		report_not_mirrored(j, u, domain, d);
	else if (check_missing(j, u, domain, d))
		return;
	else if (d->redefined)
		host_report_unready(j, VT_READY_NO, VT_READY_DATA, import_disk(u, d, command),
				    "disk %s of domain %s runs on %.300s, but its definition names "
				    "another image: an orderly stop would give up what the guest "
				    "has written there. If that is not meant, make the definition "
				    "follow the VM",
				    d->target, u->domain, d->source);
	else if (d->only_live)
		host_report_unready(j, VT_READY_DOUBT, VT_READY_DATA,
				    d->place == VT_IN_UNIT ? import_disk(u, d, command) : "",
				    "disk %s of domain %s is not in its definition: the VM would "
				    "come back without it",
				    d->target, u->domain);
	else if (d->place != VT_IN_UNIT)
		report_finding(j->out, FINDING_WARNING,
			       "disk %s of domain %s: %s is not in %s and not mirrored: both hosts "
			       "must have the same by that name",
			       d->target, u->domain, d->source, u->directory);
	else if (d->writable && safe)
		report_finding(j->out, FINDING_OK,
			       "disk %s of domain %s: cache='%s', in the unit's directory",
			       d->target, u->domain, d->cache);
}

/* A trial start does not notice this, because it only reads. */
static void check_doubled(const struct host_audit *j, const struct vt_unitconf *u,
			  const struct host_domain *domain)
{
	if (!domain->doubled.code)
		return;
	const char *why = VT_WORD("%.400s; remove one of them (`%s`)", domain->doubled.text,
				  VT_SHELL("virsh", "edit", vt_domain(domain->uuid, u->domain)));
	host_report_unready(j, VT_READY_NO, VT_READY_DATA, "", "domain %s can't start again: %s",
			    u->domain, why);
	host_record_start_obstacle(j, "", why);
}

/* Returns a disk that the VM might not get back after a restart, or NULL. */
static const struct host_vdisk *find_loose_disk(const struct host_domain *domain)
{
	for (const struct host_vdisk *d = domain->disk; d < domain->disk + domain->disks; d++)
		if (d->in_use && d->lasting &&
		    (d->only_live || d->redefined || d->place == VT_LOCAL ||
		     d->here == TRISTATE_NO))
			return d;
	return NULL;
}

/*
 * Returns true if the definition's cache mode is no better than the live one. check_cache() reports
 * it then, and a restart alone would not help.
 */
static bool is_defined_so(const struct host_domain *domain, const struct host_vdisk *live)
{
	for (const struct host_vdisk *d = domain->disk; d < domain->disk + domain->disks; d++)
		if (d->writable && strcmp(d->target, live->target) == 0 &&
		    vm_cache_of(d->cache) >= vm_cache_of(live->cache))
			return true;
	return false;
}

/* QEMU keeps a disk's mode until the VM is restarted, also across a copy or a live move. */
static void check_live_cache(const struct host_audit *j, const struct vt_unitconf *u,
			     const struct host_domain *domain)
{
	const struct host_vdisk *d = &domain->cached, *loose = find_loose_disk(domain);
	char command[VT_READY_TEXT] = "", first[HOST_TYPE_MAX + 64] = "";
	if (!d->writable || is_defined_so(domain, d))
		return;
	if (loose)
		snprintf(first, sizeof first,
			 "; before that, disk %s must be in the unit and the definition",
			 loose->target);
	if (!loose)
		VT_SHELL_TO(command, sizeof command, "vmtwin", "restart", u->name);
	else if (loose->here != TRISTATE_NO)
		import_disk(u, loose, command);
	if (vm_cache_of(d->cache) == VM_CACHE_UNSAFE)
		host_report_unready(j, VT_READY_NO, VT_READY_PLACE, command,
				    "disk %s of domain %s still runs with cache='unsafe', which "
				    "ignores the guest's flushes, until the VM is restarted%s",
				    d->target, u->domain, first);
	else
		report_finding(j->out, FINDING_WARNING,
			       "disk %s of domain %s still runs with cache='%s', which keeps data "
			       "in this host's memory, until the VM is restarted (`vmtwin restart "
			       "%s`)%s",
			       d->target, u->domain, d->cache[0] ? d->cache : "default", u->name,
			       first);
}

/* Checks a disk of a VM on DRBD. Returns true if it is the unit's DRBD device. */
static bool check_drbd_vdisk(const struct host_audit *j, const struct vt_unitconf *u,
			     const struct host_domain *domain, const struct host_vdisk *d,
			     const char *device)
{
	bool safe = check_cache(j, u, domain, d), ours = strcmp(d->source, device) == 0;
	char definition[HOST_DEFINITION_MAX];
	host_definition(u, definition);
	if (ours && (d->file || (d->format[0] && strcmp(d->format, "raw") != 0)))
		report_finding(j->out, FINDING_ERROR,
			       "disk %s of domain %s is %s with type='%s %s': DRBD's device is a "
			       "raw one; <disk type='block'> with <driver name='qemu' type='raw' "
			       "cache='none'/> (`%s`, and in %s)",
			       d->target, u->domain, device, d->file ? "file" : "block",
			       d->format[0] ? d->format : "raw",
			       VT_SHELL("virsh", "edit", vt_domain(domain->uuid, u->domain)),
			       definition);
	else if (!ours && d->source[0] && !check_missing(j, u, domain, d))
		report_finding(j->out, FINDING_WARNING,
			       "disk %s of domain %s: %s is not on DRBD: after a failover it is "
			       "missing or different; put it on %s, or remove the disk",
			       d->target, u->domain, d->source, device);
	else if (ours && safe)
		report_finding(j->out, FINDING_OK, "disk %s of domain %s: cache='%s', on %s",
			       d->target, u->domain, d->cache, device);
	return ours;
}

static void check_drbd_vdisks(const struct host_audit *j, const struct config_unit *u,
			      const struct host_domain *d)
{
	bool found = false;
	for (unsigned i = 0; i < d->disks; i++)
		found |= check_drbd_vdisk(j, &u->conf, d, &d->disk[i], u->drbd_device);
	if (!found && !d->more_disks)
		report_finding(j->out, FINDING_ERROR,
			       "domain %s has no disk on %s, the unit's drbd_device: its data is "
			       "on this host only; `%s`",
			       u->conf.domain, u->drbd_device,
			       VT_SHELL("virsh", "edit", vt_domain(d->uuid, u->conf.domain)));
}

void host_check_vdisks(const struct host_audit *j, unsigned number, const struct host_domain *d)
{
	const struct vt_unitconf *u = &j->f->unit[number];
	const struct config_unit *drbd = u->drbd ? host_model_unit(j->f, number) : NULL;
	if (drbd)
		check_drbd_vdisks(j, drbd, d);
	for (unsigned i = 0; !u->drbd && i < d->disks; i++)
		check_vdisk(j, u, d, &d->disk[i]);
	if (!u->drbd)
		check_doubled(j, u, d);
	check_live_cache(j, u, d);
	if (d->more_disks)
		host_report_unready(j, VT_READY_DOUBT, VT_READY_HOST, "",
				    "domain %s has more than %d disks: the rest was not checked",
				    u->domain, HOST_DISKS_MAX);
}
