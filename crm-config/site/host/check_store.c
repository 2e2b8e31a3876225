// SPDX-License-Identifier: GPL-2.0-or-later
/* Evaluates the facts about the disks that hold the units' stores. */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/report/disk.h"
#include "crm-config/site/host/parts.h"

#define FREE_MIN_PERCENT 10
#define FLUSH_SLOW_US 20000
/* No device can write a volatile cache to its medium in less time than this. */
#define FLUSH_QUICK_US 50
#define MIB (1024 * 1024)

static bool one_of(const char *word, const char *const *list, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (strcmp(word, list[i]) == 0)
			return true;
	return false;
}
#define ONE_OF(word, list) one_of(word, list, sizeof(list) / sizeof((list)[0]))

static void check_type(const struct host_audit *j, const struct vt_unitconf *u,
		       const struct host_disk *d)
{
	static const char *const good[] = {"ext4", "xfs"};
	static const char *const memory[] = {"tmpfs", "ramfs", "hugetlbfs"};
	static const char *const remote[] = {"nfs",	 "nfs4",	   "cifs",	 "smb3",
					     "ceph",	 "gfs2",	   "ocfs2",	 "9p",
					     "virtiofs", "fuse.glusterfs", "fuse.sshfs", "lustre",
					     "afs"};
	if (ONE_OF(d->type, good))
		report_finding(j->out, FINDING_OK, "store of unit %s: %s is on %s", u->name,
			       d->path, d->type);
	else if (ONE_OF(d->type, memory))
		report_finding(j->out, FINDING_ERROR,
			       "store of unit %s: %s is on %s, in memory: a power cut deletes it; "
			       "put it on a disk with ext4 or xfs",
			       u->name, d->path, d->type);
	else if (strcmp(d->type, "zfs") == 0)
		report_finding(j->out, FINDING_ERROR, "store of unit %s: %s is on " VT_ZFS_ADVICE,
			       u->name, d->path);
	else if (ONE_OF(d->type, remote))
		report_finding(j->out, FINDING_ERROR,
			       "store of unit %s: %s is on %s, a network file system: each host "
			       "needs a disk of its own, with ext4 or xfs",
			       u->name, d->path, d->type);
	else
		report_finding(j->out, FINDING_WARNING,
			       "store of unit %s: %s is on %s, with which vmtwin is not tested; "
			       "use ext4 or xfs",
			       u->name, d->path, d->type[0] ? d->type : "an unknown file system");
	if (d->no_barrier)
		report_finding(j->out, FINDING_ERROR,
			       "store of unit %s: %s is mounted without barriers: a power cut "
			       "loses data that was reported to the VM as safe; remove nobarrier "
			       "or barrier=0 from /etc/fstab, and mount it again",
			       u->name, d->path);
}

static void check_space(const struct host_audit *j, const struct vt_unitconf *u,
			const struct host_disk *d)
{
	const struct host_unit_facts *other = NULL;
	if (j->peer->facts)
		other = host_facts_unit((struct host_facts *)j->peer->facts, u->name);
	unsigned percent = d->total ? (unsigned)(d->free_bytes * 100 / d->total) : 100;
	if (percent < FREE_MIN_PERCENT)
		report_finding(j->out, FINDING_WARNING,
			       "store of unit %s: only %u %% of %s's file system is free (%llu "
			       "MiB); when it is full, the VM's writes fail on this host; free "
			       "some space",
			       u->name, percent, d->path,
			       (unsigned long long)(d->free_bytes / MIB));
	else
		report_finding(j->out, FINDING_OK, "store of unit %s: %u %% free", u->name,
			       percent);
	if (other && other->has_data && other->data_bytes > d->data_bytes + d->free_bytes)
		report_finding(j->out, FINDING_ERROR,
			       "store of unit %s: %s has %llu MiB of data, more than the %llu MiB "
			       "that are free or already used by the unit here: the copy will not "
			       "fit; free some space",
			       u->name, j->peer->facts->host,
			       (unsigned long long)(other->data_bytes / MIB),
			       (unsigned long long)((d->data_bytes + d->free_bytes) / MIB));
}

static void check_flush(const struct host_audit *j, const struct vt_unitconf *u,
			const struct host_disk *d)
{
	if (d->flush_us == 0)
		return;
	if (d->flush_us > FLUSH_SLOW_US)
		report_finding(j->out, FINDING_WARNING,
			       "store of unit %s: a write of 4 KiB takes %u ms until it is safe "
			       "(median); databases in the VM wait this long for each transaction; "
			       "use a faster disk, or a controller with a protected cache",
			       u->name, d->flush_us / 1000);
	else if (d->flush_us < FLUSH_QUICK_US && d->cache == HOST_CACHE_VOLATILE)
		report_finding(j->out, FINDING_WARNING,
			       "store of unit %s: a write of 4 KiB is said to be safe after %u us, "
			       "though the disk has a volatile cache; it may report flushes too "
			       "early, unless that cache is protected against power cuts; see its "
			       "data sheet",
			       u->name, d->flush_us);
	else
		report_finding(j->out, FINDING_OK,
			       "store of unit %s: a write of 4 KiB is safe after %u.%02u ms "
			       "(median)",
			       u->name, d->flush_us / 1000, d->flush_us / 10 % 100);
}

static void check_abilities(const struct host_audit *j, const struct vt_unitconf *u,
			    const struct host_disk *d)
{
	if (d->write_error) {
		report_finding(j->out, FINDING_ERROR,
			       "store of unit %s: can't create a file in %s: %s", u->name, d->path,
			       strerror(d->write_error));
		return;
	}
	if (d->direct_error)
		report_finding(j->out, FINDING_ERROR,
			       "store of unit %s: %s has no direct I/O (O_DIRECT: %s), which a VM "
			       "with cache='none' needs; use ext4 or xfs",
			       u->name, d->path, strerror(d->direct_error));
	if (d->xattr_error)
		report_finding(j->out, FINDING_WARNING,
			       "store of unit %s: %s does not support extended attributes (%s): "
			       "those of the VM's files are lost; mount it with user_xattr, or use "
			       "ext4 or xfs",
			       u->name, d->path, strerror(d->xattr_error));
	if (d->entry_types == TRISTATE_NO)
		report_finding(j->out, FINDING_ERROR,
			       "store of unit %s: %s does not report the types of directory "
			       "entries (an xfs created with ftype=0); create the file system "
			       "again",
			       u->name, d->path);
	check_flush(j, u, d);
}

void host_check_disks(const struct host_audit *j)
{
	for (unsigned i = 0; i < host_units(j->f); i++) {
		const struct vt_unitconf *u = &j->f->unit[i];
		const struct host_disk *d = &j->host->disk[i];
		if (d->progress == HOST_TIMED_OUT)
			report_finding(j->out, FINDING_ERROR,
				       "store of unit %s: its disk does not answer in time; check "
				       "`dmesg` and the disk",
				       u->name);
		if (d->progress != HOST_FINISHED)
			continue;
		if (d->error) {
			report_finding(j->out, FINDING_ERROR, "store of unit %s: %s: %s", u->name,
				       d->path, strerror(d->error));
			continue;
		}
		if (d->link.code)
			report_finding(j->out, FINDING_ERROR,
				       "unit %s can't start on this host: %s", u->name,
				       d->link.text);
		check_type(j, u, d);
		check_space(j, u, d);
		check_abilities(j, u, d);
	}
}
