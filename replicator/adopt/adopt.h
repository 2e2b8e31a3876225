/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Making a unit of a VM that libvirt knows, wherever its images are. The order of the steps is such
 * that the VM can be started as before until the unit's file is there, and is the unit's from then
 * on:
 *
 *   1. the unit's files are put together in the store: further names (hard links) of the images, or
 *   copies from other file systems
 *   2. the list of the old names, then the metadata, then the files under their final name
 *   3. autostart is switched off   4. the unit's file: now the VM is adopted
 *   5. libvirt gets the new definition   6. the old names are removed   7. the list is removed
 *
 * After a kill before 4 the next run takes everything back and begins anew; after 4 it goes on with
 * 5.
 */
#ifndef VMTWIN_ADOPT_ADOPT_H
#define VMTWIN_ADOPT_ADOPT_H

#include <libvirt/libvirt.h>

#include "unit/create.h"

#define AD_FILES_MAX 4096 /* of one VM; more: it is no directory of one VM */

struct ad_file {
	char from[VT_PATH_MAX]; /* without symbolic links */
	char to[VT_PATH_MAX];	/* below the unit's directory */
	bool copy;		/* it is on another file system: the old file stays */
	bool firmware;		/* copied in any case: it may be a package's file */
	bool directory;
};

struct ad_files {
	unsigned count, cap;
	struct ad_file *file;
};

/* 0 or -ENOMEM, -E2BIG, -ENAMETOOLONG; the entry is the last one. */
int ad_files_add(struct ad_files *all, const char *from, const char *to);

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
/* No other domain uses one of the files, as an image or below one. */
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

/* The files that the VM writes to. What can't be mirrored is refused with the way forward. name:
 * the domain's, for messages. */
int ad_xml_sources(const char *xml, const char *name, struct ad_sources *out, struct vt_fail *fail);
/* Takes one line for people. */
typedef void (*ad_note)(void *ctx, const char *text);
/* Notes what the VM only reads, CDs for example, and has outside of the directory: the other host
 * needs that too, and does not get it. */
void ad_xml_left_behind(virConnectPtr conn, const char *xml, const char *directory, ad_note note,
			void *ctx);
/*
 * The definition with other paths (paths->source[i].path becomes to[i]) and with cache='none' for
 * the disks that are written to; to be freed. NULL: no memory. note gets what changes, and may be
 * NULL.
 */
char *ad_xml_rewrite(const char *xml, const struct ad_sources *paths, char (*to)[VT_PATH_MAX],
		     ad_note note, void *ctx);

/* ---- the steps ---- */

struct adopt {
	struct create_job job;
	struct ad_vm vm;
	struct ad_files files;
	char *xml;     /* the new definition */
	char *changes; /* in it, and what is left behind, as lines for people */
	char scratch[DIR_PATH_MAX], list[DIR_PATH_MAX]; /* in the store */
	bool immutable;
};

/* Steps 1 to 7. On an error before 5 is done everything is taken back. */
int ad_make(struct adopt *a, struct vt_fail *fail);
/* What a killed run left: 0: nothing (any more); 1: the VM was adopted, and that is finished
 * now. */
int ad_recover(struct adopt *a, struct vt_fail *fail);

/* ---- all of it ---- */

/* The options of vmtwin adopt. Only directory, port and plan_into may be NULL. */
struct adopt_wish {
	const char *domain, *unit, *directory, *port, *host, *unit_dir, *plan_into;
	char hosts[2 * VT_HOST_NAME_MAX + 8];
	bool dry_run;
};
/* Prints the plan, and carries it out unless this is a dry run. Negative errno if it fails. */
int adopt_vm(struct adopt_wish *wish, struct vt_fail *fail);
/* The settings that the unit would get in that directory. */
int adopt_settings(struct vt_unitconf *conf, const struct adopt_wish *wish, const char *directory,
		   struct vt_fail *fail);

#endif
