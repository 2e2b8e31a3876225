/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What one host tells about itself so that the other can compare: lines "key = value", as
 * `vmtwin-config check --facts` prints them. Keys: facts (the format, 1), host, version.PROGRAM,
 * cpu, machines, interfaces, networks (libvirt's that are active), programs (that VMs may need),
 * corosync.conf, vmtwind.conf, backup.conf, clock, synchronised, zone, zone.offsets, and unit.NAME,
 * machine.NAME, data.NAME for each unit; for one of DRBD also disk.NAME (bytes of drbd_disk) and
 * definition.NAME (a hash of its domain's XML). version.drbd is the kernel module's, "none" where a
 * unit needs it and there is none. Of configuration there are only digests, a word "key:hash" for
 * each key, so that a difference can be named without telling values. Unknown keys are passed over:
 * the other host may have another version. Pure.
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_HOST_FACTS_H
#define VMTWIN_CRM_CONFIG_SITE_HOST_FACTS_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "base/conf/digest.h"
#include "base/conf/unitconf.h"
#include "base/report/surroundings.h"

#define HC_VERSION_MAX 64
#define HC_CPU_MAX 128
#define HC_MACHINE_MAX 64
#define HC_MACHINES_MAX 3584 /* bytes: a line of the facts is shorter than 4096 */
#define HC_NO_BACKUP "none"
#define HC_LIST_MAX 2048
#define HC_FACTS_BYTES_MAX (256u << 10)

enum hc_program {
	HC_VMTWIN,
	HC_VMTWIND,
	HC_PACEMAKER,
	HC_COROSYNC,
	HC_LIBVIRT,
	HC_QEMU,
	HC_KERNEL,
	HC_DRBD_UTILS,
	HC_DRBD,
	HC_PROGRAMS
};

struct hc_unit_facts {
	char name[VT_UNIT_NAME_MAX + 1];
	char digest[VT_DIGEST_MAX];   /* of its file */
	char machine[HC_MACHINE_MAX]; /* machine type of its domain; "": not known */
	bool has_data;
	uint64_t data_bytes; /* that its files take up here */
	bool has_disk;
	uint64_t disk_bytes; /* of drbd_disk */
	char definition[VT_HASH_MAX];
};

struct hc_facts {
	/* its cluster node name; "": not known, as all texts here. Told facts have one */
	char host[VT_HOST_NAME_MAX + 1];
	char version[HC_PROGRAMS][HC_VERSION_MAX];
	/* vendor and model of the host's CPU, as libvirt names them */
	char cpu[HC_CPU_MAX];
	/* machine types of its QEMU, separated by blanks; ends with "..." if there are more */
	char machines[HC_MACHINES_MAX];
	/* network interfaces; libvirt's networks that are active; programs that VMs may need: the
	 * same, "none" for none */
	char interfaces[HC_LIST_MAX], networks[HC_LIST_MAX], programs[HC_LIST_MAX];
	char corosync_conf[VT_HASH_MAX];
	char vmtwind_conf[VT_DIGEST_MAX];
	char backup_conf[VT_HASH_MAX]; /* of what is no secret in it; HC_NO_BACKUP: no file */
	struct vt_zone zone;
	bool has_clock, synchronised;
	int64_t clock_ms; /* wall clock when the facts were told, since 1970 */
	unsigned units;
	struct hc_unit_facts unit[VT_UNITS_MAX];
};

/* The program's name for people and in keys: "pacemaker". */
const char *hc_program_name(enum hc_program p);
/* The unit of that name, NULL: none. */
struct hc_unit_facts *hc_facts_unit(struct hc_facts *facts, const char *name);
/* The same; it is added if need be. NULL: no room, or it can't be a unit's name. */
struct hc_unit_facts *hc_facts_add_unit(struct hc_facts *facts, const char *name);
/* source: for messages. 0, or -EINVAL: not facts, another format, a key twice, a value too long or
 * no number, too many units; fail says which line. facts is defined only after 0. */
int hc_facts_parse(struct hc_facts *facts, const char *text, const char *source,
		   struct vt_fail *fail);
/* Prints what hc_facts_parse reads; what is not known is left out. 0, or -EIO: out refused it. */
int hc_facts_print(const struct hc_facts *facts, FILE *out);

/* own, other: as backup_conf above. */
struct cf_findings;
void hc_compare_backups(const char *own, const char *other, const char *peer,
			struct cf_findings *out);

#endif
