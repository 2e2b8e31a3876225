/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A unit's two records of its VM: the definition says what the VM is, and the inventory which files
 * it has (inventory.h). Whoever needs to know on which images the VM starts, which files it needs,
 * or whether one may be deleted, asks here.
 *
 *	RECORDS_AUTO struct records *r = records_of_unit(conf, conf->directory, conn);
 *	g_autofree char *xml = records_choose(r, r->xml, RECORDS_START, &fail);
 */
#ifndef VMTWIN_VM_INVENTORY_RECORDS_H
#define VMTWIN_VM_INVENTORY_RECORDS_H

#include "vm/inventory/choose.h"

#define RECORDS_INVENTORY ".inventory.json"
/* The suffix of the file that keeps the last definition that a person wrote. */
#define RECORDS_REPLACED ".replaced"

struct records {
	struct vt_disks where; /* its directory has no symbolic links */
	char *definition;      /* the path at which that is read and written */
	char *text;	       /* all of that file; NULL if it cannot be read, and `why` says why */
	char *xml;	       /* without vmtwin's comment; NULL with the text */
	struct vt_fail why;
	struct vt_fail doubt; /* if it has a code, others than root could have written the text */
	struct vm_saved comment;
	struct inventory *inventory; /* never NULL */
	struct images *images;
	/* Of the last records_choose(): */
	struct inventory_want *wants;
	struct inventory_doubt unclear; /* its target is NULL if nothing was */
	/* Private: */
	char *directory, *at, *inventory_file, *inventory_text;
	int lock;
};

/*
 * Reads the records; that cannot fail. `definition` is the path of that file, and `files` the
 * folder of the inventory, or NULL if the VM has none. The images are read at where.at.
 */
struct records *records_read(struct vt_disks where, const char *files, const char *definition);
/*
 * Reads the records in `files`: the unit's directory, its store's data, a view or a backup. conn
 * resolves volumes, and may be NULL.
 */
struct records *records_of_unit(const struct vt_unitconf *unit, const char *files,
				virConnectPtr conn);
/*
 * Reads the records in this host's store, which needs no mount. `definition` is that file's path
 * there, or its path outside the unit; the VM then has no inventory.
 */
struct records *records_in_store(const struct vt_unitconf *unit, const char *definition,
				 virConnectPtr conn);
/*
 * Waits until nobody else changes the records, and reads them again. The lock lasts until they are
 * freed. Returns 0, or a negative errno with the reason in fail.
 */
int records_lock(struct records *r, int limit_ms, struct vt_fail *fail);
/* Forgets what was read of the images, because the caller has changed some. */
void records_forget_images(struct records *r);
/* Frees *r, which may be NULL. */
void records_free(struct records **r);
#define RECORDS_AUTO __attribute__((cleanup(records_free)))

/* Checks that the definition can be used. Returns 0, or -ENOENT or -EPERM with the reason. */
int records_check_definition(const struct records *r, struct vt_fail *fail);
/* Returns true if the VM ran on this host last. */
bool records_ran_here(const struct records *r);

/* Returns true if the definition was saved from this host's libvirt. */
bool records_were_saved_here(const struct records *r);

/* Returns the disks that a definition has the guest write to. They last as long as r. */
struct inventory_want *records_wants(const struct records *r, const struct def_vm *def);

/* What libvirt reports of a VM. */
struct records_report {
	const struct def_vm *live;    /* what it runs with, or is about to; volumes as files */
	const struct def_vm *defined; /* its persistent definition */
	const char *backup;	      /* the XML of its backup job, or NULL */
};
/*
 * Makes the inventory follow the VM on this host. Call images_scan() before libvirt is asked, if
 * the result is to be written.
 */
void records_follow(struct records *r, struct records_report report);
/* Makes the inventory say that the VM is off, and has the images of def. */
void records_follow_end(struct records *r, const struct def_vm *def);

/*
 * Gives r the inventory of `original`, whose files r has in another directory, and as a restore has
 * left them. The VM has then run on no host yet, and r has no definition that is worth keeping.
 */
void records_take_restored(struct records *r, const struct records *original);

/*
 * Saves xml as the definition, and then the inventory, each atomically and durably, unless it is up
 * to date. libvirts is what this host's libvirt has, if that is no edit which still waits; else
 * NULL. Returns 1 if the definition was written, 0 if not, or a negative errno. r->text and r->xml
 * are new.
 */
int records_write(struct records *r, const char *xml, const char *libvirts);

#endif
