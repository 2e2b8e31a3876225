/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Making a unit of a VM that libvirt knows, wherever its images are. The order of the steps is such
 * that the VM can be started as before until the unit's file is there, and is the unit's from then
 * on:
 *
 *   1. the unit's files are put together in the store: further names (hard links) of the images, or
 *   copies of what stays where it is
 *   2. the list of the old names, then the metadata, then the files under their final name
 *   3. autostart is switched off   4. the unit's file: now the VM is adopted
 *   5. libvirt gets the new definition and snapshots, and images get the new names of their bases
 *   6. the old names are removed   7. the list is removed
 *
 * After a kill before 4 the next run takes everything back and begins anew; after 4 it goes on with
 * 5.
 */
#ifndef VMTWIN_COMMANDS_STEPS_ADOPT_ADOPT_H
#define VMTWIN_COMMANDS_STEPS_ADOPT_ADOPT_H

#include <libvirt/libvirt.h>

#include "vm/domain/layers.h"
#include "vm/unit/create.h"

#define AD_FILES_MAX 4096 /* of one VM; more: it is no directory of one VM */

/* It changes when a file or device is written to. */
struct ad_stamp {
	uint64_t bytes, changed_ns, sectors;
};

struct ad_file {
	char from[VT_PATH_MAX];	  /* without symbolic links */
	char called[VT_PATH_MAX]; /* of a device: the name that it keeps when the host boots */
	char to[VT_PATH_MAX];	  /* below the unit's directory */
	bool copy;		  /* the old one stays: it is a device, or on another file system */
	bool firmware;		  /* copied in any case: it may be a package's file */
	bool base;		  /* copied in any case: the VM only reads it, and others may too */
	bool device, directory;
	bool absent;	       /* an NVRAM that libvirt makes at the first start */
	bool visited;	       /* as a layer of a disk */
	uint64_t bytes;	       /* of its data, at most */
	unsigned below;	       /* 1 + the index of the base that its head must name anew; 0: none */
	char format[16];       /* of such a base */
	struct ad_stamp stamp; /* of one that is copied, before step 1 */
};

struct ad_files {
	unsigned count, cap;
	struct ad_file *file;
};

/* 0 or -ENOMEM, -E2BIG, -ENAMETOOLONG; the entry is the last one. */
int ad_files_add(struct ad_files *all, const char *from, const char *to);
/* Any of them is outside of the directory now. */
bool ad_files_move(const struct ad_files *all, const char *directory);
/* The entry of the file that has this name, or NULL. */
struct ad_file *ad_files_find(const struct ad_files *all, const char *name);

struct ad_vm {
	bool only_planned; /* given: it may still run, and xml has no passwords */
	const char *uri;
	virConnectPtr conn;
	virDomainPtr dom;
	char *xml; /* libvirt's persistent definition */
	int autostart;
};

/* Finds the domain: defined, and off. 0 or negative errno. */
int ad_vm_open(struct ad_vm *vm, const char *uri, const char *domain, struct vt_fail *fail);
void ad_vm_close(struct ad_vm *vm);
/* No other domain uses one of the files, as an image or below one. Bases may be shared. */
int ad_vm_alone(const struct ad_vm *vm, const struct ad_files *files, struct vt_fail *fail);
int ad_vm_is_off(const struct ad_vm *vm, struct vt_fail *fail);
int ad_vm_autostart(const struct ad_vm *vm, bool on, struct vt_fail *fail);
/* libvirt's pools list the files as they are now. */
void ad_vm_refresh_pools(const struct ad_vm *vm);
/* Replaces the domain's definition. */
int ad_vm_define(struct ad_vm *vm, const char *xml, struct vt_fail *fail);

/* ---- the definition ---- */

#define AD_NVRAM "nvram"
#define AD_LOADER "loader" /* firmware that keeps the guest's variables in its own file */
struct ad_source {
	char what[64]; /* the disk's target, AD_NVRAM or AD_LOADER */
	char path[VT_PATH_MAX];
};
#define AD_SOURCES_MAX 64
struct ad_sources {
	unsigned count;
	struct ad_source source[AD_SOURCES_MAX];
};

/* The files and devices that the VM writes to, and does not share with the other host. What can't
 * be mirrored is refused with the way forward. name: the domain's, for messages. */
int ad_xml_sources(virConnectPtr conn, const char *xml, const char *name, struct ad_sources *out,
		   struct vt_fail *fail);
/* Takes one line for people. */
typedef void (*ad_note)(void *ctx, const char *text);
/* Notes what the VM only reads, CDs for example, or shares, and has outside of the directory: the
 * other host needs that too, and does not get it. */
void ad_xml_left_behind(virConnectPtr conn, const char *xml, const char *directory, ad_note note,
			void *ctx);

struct ad_rewrite {
	virConnectPtr conn;
	const struct ad_files *files;
	const char *directory;
	ad_note note; /* gets what changes; may be NULL */
	void *ctx;
};
/* A definition or a snapshot with the paths that the files have in the directory, and with
 * cache='none' and the settings of tuning.h for the disks that are written to; to be freed. NULL:
 * no memory. */
char *ad_xml_rewrite(const char *xml, const struct ad_rewrite *how);

/* ---- snapshots: libvirt keeps a definition with each, and so the paths of images ---- */

struct ad_visitor {
	void (*visit)(const struct def_vm *snapshot, void *ctx);
	void *ctx;
};
/* Visits each, as def_read_snapshot() reads it. */
int ad_snapshots_visit(const struct ad_vm *vm, struct ad_visitor visitor, struct vt_fail *fail);
/* libvirt learns their new paths. It may be repeated. */
int ad_snapshots_rewrite(const struct ad_vm *vm, const struct ad_rewrite *how,
			 struct vt_fail *fail);

/* ---- the steps ---- */

#define AD_AHEAD "adopting.copies" /* in the store */

struct adopt {
	struct create_job job;
	struct ad_vm vm;
	struct ad_sources sources;
	struct ad_files files;
	bool copy_bases; /* given: else a base outside of the directory is refused */
	char *xml;	 /* the new definition */
	char *changes;	 /* in it, and what is left behind, as lines for people */
	char scratch[DIR_PATH_MAX], list[DIR_PATH_MAX], ahead[DIR_PATH_MAX]; /* in the store */
	bool immutable;
};

/* Fills sources and files: all that comes into the unit. */
int ad_gather(struct adopt *a, struct vt_fail *fail);

struct ad_stamp ad_stamp_of(const struct ad_file *f);
/* Fails if the file or device was written to since it had that stamp. */
int ad_unchanged(const struct ad_file *f, struct ad_stamp before, struct vt_fail *fail);
/* Copies the bases that are files while the VM may still run, so that step 1 only renames them. */
int ad_copy_ahead(const struct adopt *a, struct vt_fail *fail);
/* Makes or takes the copy of a file, as to. */
int ad_copy(const struct adopt *a, const struct ad_file *f, const char *to, struct vt_fail *fail);
/* After an interruption: until libvirt has the new definition, it starts the VM from the old files,
 * so a copy in the unit may be older by now. */
int ad_check_copies(struct adopt *a, struct vt_fail *fail);
uint64_t ad_bytes_to_copy(const struct adopt *a);
int ad_drop_copies(const struct adopt *a, struct vt_fail *fail);
/* Each image in the store's data names its base there. It may be repeated. */
int ad_name_bases(const struct adopt *a, struct vt_fail *fail);

/*
 * A symbolic link by which `vmtwin protect` records the copy that it makes of a running VM's disk.
 * It is renamed before the VM switches to the copy, from when on the original may be outdated.
 */
enum ad_mark { AD_COPYING, AD_SWITCHING };
void ad_mark_path(virDomainPtr dom, const char *target, enum ad_mark mark, char out[DIR_PATH_MAX]);

/* Steps 1 to 7. On an error before 5 is done everything is taken back. */
int ad_make(struct adopt *a, struct vt_fail *fail);
/* What a killed run left: 0: nothing (any more); 1: the VM was adopted, and that is finished
 * now. */
int ad_recover(struct adopt *a, struct vt_fail *fail);

/* ---- all of it ---- */

/* What a plan means for `vmtwin protect`. */
struct adopt_outline {
	struct vt_unitconf conf;
	uint64_t all_bytes, copied_bytes;
	bool has_bases; /* that can be copied ahead */
	unsigned disks; /* whose top image is copied */
	struct adopt_disk {
		char target[64], path[VT_PATH_MAX];
		uint64_t bytes;
	} disk[AD_SOURCES_MAX];
};

/* The options of vmtwin adopt. Only directory, port, plan_into and outline may be NULL. */
struct adopt_wish {
	const char *domain, *unit, *directory, *port, *host, *unit_dir, *plan_into;
	char hosts[2 * VT_HOST_NAME_MAX + 8];
	bool dry_run, copy_bases, ahead;
	bool takes_back; /* what a killed run has left, although this one only plans */
	struct adopt_outline *outline; /* is filled */
};
/* Prints the plan, and carries it out unless this is a dry run. Negative errno if it fails. */
int adopt_vm(struct adopt_wish *wish, struct vt_fail *fail);
/* The settings that the unit would get in that directory. */
int adopt_settings(struct vt_unitconf *conf, const struct adopt_wish *wish, const char *directory,
		   struct vt_fail *fail);

#endif
