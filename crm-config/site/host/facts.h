/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The facts that a host reports about itself, so that the other host can compare them with its own.
 * They are lines "key = value", as `vmtwin-config check --facts` prints them. This module only
 * parses and prints them.
 *
 * The keys are: facts (the format, 1), host, version.PROGRAM, cpu, machines, interfaces, networks
 * (libvirt's active ones), programs (that VMs may need), corosync.conf, vmtwind.conf, backup.conf,
 * clock, synchronised, zone and zone.offsets. Each unit has unit.NAME, machine.NAME and data.NAME;
 * a unit on DRBD also has disk.NAME (bytes of drbd_disk) and definition.NAME (a hash of its
 * domain's XML). version.drbd is the kernel module's version, or "none" if a unit needs it and it
 * is missing.
 *
 * Configuration appears only as digests, a word "key:hash" for each key, so that a difference can
 * be named without revealing values. Unknown keys are ignored, because the other host may have
 * another version.
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_HOST_FACTS_H
#define VMTWIN_CRM_CONFIG_SITE_HOST_FACTS_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "base/conf/digest.h"
#include "base/conf/unitconf.h"
#include "base/ready/surroundings.h"

#define HOST_VERSION_MAX 64
#define HOST_CPU_MAX 128
#define HOST_MACHINE_MAX 64
#define HOST_MACHINES_MAX 3584 /* bytes: a line of the facts is shorter than 4096 */
#define HOST_NO_BACKUP "none"
#define HOST_LIST_MAX 2048
#define HOST_FACTS_BYTES_MAX (256u << 10)

enum host_program {
	HOST_VMTWIN,
	HOST_VMTWIND,
	HOST_PACEMAKER,
	HOST_COROSYNC,
	HOST_LIBVIRT,
	HOST_QEMU,
	HOST_KERNEL,
	HOST_DRBD_UTILS,
	HOST_DRBD,
	HOST_PROGRAMS
};

struct host_unit_facts {
	char name[VT_UNIT_NAME_MAX + 1];
	char digest[VT_DIGEST_MAX];	/* of its file */
	char machine[HOST_MACHINE_MAX]; /* machine type of its domain; "": not known */
	bool has_data;
	uint64_t data_bytes; /* that its files take up here */
	bool has_disk;
	uint64_t disk_bytes; /* of drbd_disk */
	char definition[VT_HASH_MAX];
};

struct host_facts {
	/* The cluster node name; parsed facts always have one. In all strings, "" means unknown. */
	char host[VT_HOST_NAME_MAX + 1];
	char version[HOST_PROGRAMS][HOST_VERSION_MAX];
	/* vendor and model of the host's CPU, as libvirt names them */
	char cpu[HOST_CPU_MAX];
	/* machine types of its QEMU, separated by blanks; ends with "..." if there are more */
	char machines[HOST_MACHINES_MAX];
	/*
	 * Lists like machines: network interfaces, libvirt's active networks, and programs that VMs
	 * may need. An empty list is "none".
	 */
	char interfaces[HOST_LIST_MAX], networks[HOST_LIST_MAX], programs[HOST_LIST_MAX];
	char corosync_conf[VT_HASH_MAX];
	char vmtwind_conf[VT_DIGEST_MAX];
	char backup_conf[VT_HASH_MAX]; /* of what is no secret in it; HOST_NO_BACKUP: no file */
	struct vt_zone zone;
	bool has_clock, synchronised;
	/* The wall clock when the facts were gathered, in milliseconds since 1970. */
	int64_t clock_ms;
	unsigned units;
	struct host_unit_facts unit[VT_UNITS_MAX];
};

/* Returns the program's name for messages, as a static string such as "Pacemaker". */
const char *host_program_name(enum host_program p);
/* Returns the entry of the unit called name, or NULL if there is none. */
struct host_unit_facts *host_facts_unit(struct host_facts *facts, const char *name);
/*
 * Returns the entry of the unit called name, adding an empty one if necessary. Returns NULL if the
 * table is full or the name is invalid.
 */
struct host_unit_facts *host_facts_add_unit(struct host_facts *facts, const char *name);
/*
 * Parses text into facts; source names it in messages. Returns 0, or -EINVAL if the text is not
 * facts, has another format, a repeated key, too long a value, an invalid number or too many units;
 * fail names the line. facts is valid only on success.
 */
int host_facts_parse(struct host_facts *facts, const char *text, const char *source,
		     struct vt_fail *fail);
/*
 * Prints the facts for host_facts_parse(), omitting unknown ones. Returns 0, or -EIO on a write
 * error.
 */
int host_facts_print(const struct host_facts *facts, FILE *out);

/* Defined in crm-config/plan/cluster/check.h. */
struct findings;
/*
 * Adds a warning to out if the backup settings of this host and of peer differ. own and other are
 * values of host_facts.backup_conf; if either is "", nothing is compared.
 */
void host_compare_backups(const char *own, const char *other, const char *peer,
			  struct findings *out);

#endif
