/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin adopt, which makes a unit of a VM that libvirt knows, wherever its images are. The steps
 * are ordered so that the VM can be started as before until the unit's file exists, and belongs to
 * the unit from then on:
 *
 *   1. The unit's files are assembled in the store, as hard links of the images, or as copies of
 *      those that stay where they are.
 *   2. The list of the old names is written, then the metadata, and then the files get their
 *      final name.
 *   3. Autostart is switched off.
 *   4. The unit's file is written. Now the VM is adopted.
 *   5. libvirt gets the new definition and snapshots, and images get the new names of their bases.
 *   6. The old names are removed.
 *   7. The list is removed.
 *
 * If a run is killed before step 4, the next one undoes everything and starts again. After step 4
 * it continues with step 5.
 */
#ifndef VMTWIN_COMMANDS_STEPS_ADOPT_ADOPT_H
#define VMTWIN_COMMANDS_STEPS_ADOPT_ADOPT_H

#include <libvirt/libvirt.h>

#include "vm/disks/layers.h"
#include "vm/unit/create.h"

#define ADOPT_FILES_MAX 4096 /* for one VM; a directory with more is not that of a single VM */

/* A fingerprint that changes when a file or device is written to. */
struct adopt_stamp {
	uint64_t bytes, changed_ns, sectors;
};

struct adopt_file {
	char from[VT_PATH_MAX];	  /* without symbolic links */
	char called[VT_PATH_MAX]; /* for a device, a name that stays the same across boots */
	char to[VT_PATH_MAX];	  /* below the unit's directory */
	bool copy;		  /* the old one stays: it is a device, or on another file system */
	bool firmware;		  /* copied in any case: it may be a package's file */
	bool base;		  /* copied in any case: the VM only reads it, and others may too */
	bool device, directory;
	bool absent;	/* an NVRAM that libvirt makes at the first start */
	bool visited;	/* it was seen as a layer of a disk */
	uint64_t bytes; /* the most bytes that its data takes */
	/* 1 + the index of the base whose new name its header must get, or 0 if there is none. */
	unsigned below;
	char format[16];	  /* the image format, if this file is such a base */
	struct adopt_stamp stamp; /* for a file that is copied, its stamp before step 1 */
};

struct adopt_files {
	unsigned count, cap;
	struct adopt_file *file;
};

/*
 * Appends an entry for the file `from`, which gets the path `to` in the unit. Returns 0,
 * -ENAMETOOLONG, or -E2BIG if there are ADOPT_FILES_MAX entries already.
 */
int adopt_files_add(struct adopt_files *all, const char *from, const char *to);
/* Returns true if any of the files is outside `directory` now. It moves nothing. */
bool adopt_files_any_outside(const struct adopt_files *all, const char *directory);
/* Returns the entry whose `from` is the path `name`, with symbolic links resolved, or NULL. */
struct adopt_file *adopt_files_find(const struct adopt_files *all, const char *name);

struct adopted_vm {
	bool only_planned; /* set by the caller: the VM may still run, and xml has no passwords */
	const char *uri;
	virConnectPtr conn;
	virDomainPtr dom;
	char *xml; /* libvirt's persistent definition */
	int autostart;
};

/*
 * Connects to libvirt at `uri`, finds the domain and fills vm. The domain must be persistent, have
 * no managed save image and, unless vm->only_planned, be off. Returns 0, or a negative errno with
 * `fail` set. Call adopt_vm_close() afterwards, also after a failure.
 */
int adopt_vm_open(struct adopted_vm *vm, const char *uri, const char *domain, struct vt_fail *fail);
/* Frees what vm holds, closes its connection to libvirt, and zeroes it. */
void adopt_vm_close(struct adopted_vm *vm);
/*
 * Checks that no other domain uses one of the files, as an image or as a backing file. Bases may be
 * shared. Returns 0, or a negative errno with `fail` set.
 */
int adopt_vm_check_files_unshared(const struct adopted_vm *vm, const struct adopt_files *files,
				  struct vt_fail *fail);
/*
 * Returns 0 if the VM is off. Otherwise it sets `fail`, and returns -EBUSY if the VM runs, or -EIO
 * if libvirt does not report its state.
 */
int adopt_vm_check_off(const struct adopted_vm *vm, struct vt_fail *fail);
/* Switches libvirt's autostart of the VM on or off. Returns 0, or -EIO with `fail` set. */
int adopt_vm_set_autostart(const struct adopted_vm *vm, bool on, struct vt_fail *fail);
/* Makes libvirt rescan its active directory and file system pools. Errors are ignored. */
void adopt_vm_refresh_pools(const struct adopted_vm *vm);
/* Replaces the domain's definition in libvirt by `xml`. Returns 0, or -EIO with `fail` set. */
int adopt_vm_define(struct adopted_vm *vm, const char *xml, struct vt_fail *fail);

/* ---- the definition ---- */

#define ADOPT_NVRAM "nvram"
#define ADOPT_LOADER "loader" /* firmware that keeps the guest's variables in its own file */
struct adopt_source {
	char what[64]; /* the disk's target, ADOPT_NVRAM or ADOPT_LOADER */
	char path[VT_PATH_MAX];
};
#define ADOPT_SOURCES_MAX 64
struct adopt_sources {
	unsigned count;
	struct adopt_source source[ADOPT_SOURCES_MAX];
};

/*
 * Lists in `out` the files and devices that the VM defined by `xml` writes to, and does not share
 * with the other host. `name` is the domain's name, for messages. Returns 0, or a negative errno
 * with `fail` set; for something that cannot be mirrored, `fail` also says what to do.
 */
int adopt_xml_sources(virConnectPtr conn, const char *xml, const char *name,
		      struct adopt_sources *out, struct vt_fail *fail);
/* Receives one line of text for the operator. */
typedef void (*adopt_note)(void *ctx, const char *text);
/*
 * Calls `note` for each image outside `directory` that the VM only reads, such as a CD, or shares.
 * The other host needs these too, but they are not mirrored.
 */
void adopt_xml_left_behind(virConnectPtr conn, const char *xml, const char *directory,
			   adopt_note note, void *ctx);

struct adopt_rewrite {
	virConnectPtr conn;
	const struct adopt_files *files;
	const char *directory;
	adopt_note note; /* gets what changes; may be NULL */
	void *ctx;
};
/*
 * Rewrites the XML of a definition or a snapshot with the paths that the files have in
 * how->directory. Disks that are written to also get cache='none' and the settings of tuning.h.
 * Returns the new XML, which the caller frees, or NULL if `xml` is not XML or memory runs out.
 */
char *adopt_xml_rewrite(const char *xml, const struct adopt_rewrite *how);

/* ---- snapshots: libvirt keeps a definition with each, and so the paths of images ---- */

struct adopt_visitor {
	void (*visit)(const struct def_vm *snapshot, void *ctx);
	void *ctx;
};
/*
 * Calls the visitor for each of the VM's snapshots, as def_read_snapshot() reads it. Returns 0, or
 * a negative errno with `fail` set.
 */
int adopt_snapshots_visit(const struct adopted_vm *vm, struct adopt_visitor visitor,
			  struct vt_fail *fail);
/*
 * Redefines each of the VM's snapshots in libvirt with the new paths. It may be repeated. Returns
 * 0, or a negative errno with `fail` set.
 */
int adopt_snapshots_rewrite(const struct adopted_vm *vm, const struct adopt_rewrite *how,
			    struct vt_fail *fail);

/* ---- the steps ---- */

#define ADOPT_AHEAD "adopting.copies" /* the store's directory for adopt_copy_ahead() */

struct adopt {
	struct create_job job;
	struct adopted_vm vm;
	struct adopt_sources sources;
	struct adopt_files files;
	bool copy_bases; /* set by the caller; if false, a base outside the directory is refused */
	char *xml;	 /* the new definition */
	char *changes; /* readable lines on the definition's changes and on what is not mirrored */
	char scratch[DIR_PATH_MAX], list[DIR_PATH_MAX], ahead[DIR_PATH_MAX]; /* in the store */
	bool immutable;
};

/*
 * Fills a->sources and a->files with everything that comes into the unit. Returns 0, or a negative
 * errno with `fail` set.
 */
int adopt_gather(struct adopt *a, struct vt_fail *fail);

/* Returns the current stamp of f->from, or a stamp of zeroes if stat() fails. */
struct adopt_stamp adopt_stamp_of(const struct adopt_file *f);
/*
 * Returns 0 if the file or device still has the stamp `before`, or -EBUSY with `fail` set if it was
 * written to since.
 */
int adopt_check_unchanged(const struct adopt_file *f, struct adopt_stamp before,
			  struct vt_fail *fail);
/*
 * Copies the bases that are files into the store while the VM may still run, so that step 1 only
 * has to rename them. Returns 0, or a negative errno with `fail` set.
 */
int adopt_copy_ahead(const struct adopt *a, struct vt_fail *fail);
/*
 * Creates `to` as a copy of f->from, by renaming the copy of adopt_copy_ahead() if there is one.
 * Returns 0, or a negative errno with `fail` set, also if the file was written to meanwhile.
 */
int adopt_copy(const struct adopt *a, const struct adopt_file *f, const char *to,
	       struct vt_fail *fail);
/*
 * Checks after an interruption that the copies in the unit are still current: until libvirt has the
 * new definition, it starts the VM from the old files. Returns 0, or sets `fail` and returns
 * -ESTALE if a copy is outdated, or -EIO if it cannot be compared.
 */
int adopt_check_copies(struct adopt *a, struct vt_fail *fail);
/* Returns the most bytes that remain to be copied, without the files that were copied ahead. */
uint64_t adopt_bytes_to_copy(const struct adopt *a);
/* Deletes the copies of adopt_copy_ahead(). Returns 0, or a negative errno with `fail` set. */
int adopt_drop_copies(const struct adopt *a, struct vt_fail *fail);
/*
 * Writes the new, relative name of its base into each image in the store's data that needs it. It
 * may be repeated. Returns 0, or -EIO with `fail` set.
 */
int adopt_name_bases(const struct adopt *a, struct vt_fail *fail);

/*
 * Does steps 1 to 7. If an error occurs before libvirt has the new definition in step 5, everything
 * is undone; after that, the next run continues. Returns 0, or a negative errno with `fail` set.
 */
int adopt_make(struct adopt *a, struct vt_fail *fail);
/*
 * Cleans up after a killed run. Returns 0 if it had left nothing or its steps are now undone, 1 if
 * it had adopted the VM and the adoption is now finished, or a negative errno with `fail` set.
 */
int adopt_recover(struct adopt *a, struct vt_fail *fail);

/* ---- all of it ---- */

/* The summary of a plan that `vmtwin protect` needs. */
struct adopt_outline {
	struct vt_unitconf conf;
	uint64_t all_bytes, copied_bytes;
	bool has_bases; /* there are bases that can be copied ahead */
	unsigned disks; /* the number of disks whose top image is copied */
	struct adopt_disk {
		char target[64], path[VT_PATH_MAX];
		uint64_t bytes;
	} disk[ADOPT_SOURCES_MAX];
};

/* The options of vmtwin adopt. Only directory, port, plan_into and outline may be NULL. */
struct adopt_options {
	const char *domain, *unit, *directory, *port, *host, *unit_dir, *plan_into;
	char hosts[2 * VT_HOST_NAME_MAX + 8];
	bool dry_run, copy_bases, ahead;
	bool takes_back; /* undo what a killed run has left, although this one only plans */
	struct adopt_outline *outline; /* receives the summary of the plan */
};
/*
 * Prints the plan for adopting the VM, and carries it out unless this is a dry run. Returns 0, or 1
 * if it has finished an interrupted adoption, or a negative errno with `fail` set.
 */
int adopt_vm(struct adopt_options *options, struct vt_fail *fail);
/*
 * Writes the directory that the unit gets in `parent` by default: its name, with a number if a
 * renamed unit still has that place. Returns 0, or a negative errno with `fail` set.
 */
int adopt_default_directory(const struct adopt_options *options, const char *parent,
			    char out[VT_PATH_MAX], struct vt_fail *fail);
/*
 * Fills conf with the settings that the unit would get in `directory`, including a free store, and
 * a free port unless one is given. Returns 0, or a negative errno with `fail` set.
 */
int adopt_settings(struct vt_unitconf *conf, const struct adopt_options *options,
		   const char *directory, struct vt_fail *fail);

#endif
