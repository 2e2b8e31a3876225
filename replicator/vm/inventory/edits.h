/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The unit's definition is the truth, and each host's libvirt has a copy, which a person may edit.
 * An edit replaces the unit's definition if that is what was edited. The comment in the unit says
 * what each host's libvirt had last, and each host notes when its own copy was not edited.
 */
#ifndef VMTWIN_VM_INVENTORY_EDITS_H
#define VMTWIN_VM_INVENTORY_EDITS_H

#include "vm/inventory/next_start.h"

enum records_edit {
	RECORDS_UNEDITED,
	RECORDS_EDITED, /* libvirt's definition takes the place of the unit's */
	/* It is not used: the unit's was not saved from this libvirt, or it names a missing image.
	 */
	RECORDS_EDITED_ASIDE,
};

/* Judges the persistent definition that this host's libvirt has, or NULL if it has none. */
enum records_edit records_edit_of(const struct records *r, const char *libvirts);
/* Returns libvirts if it is RECORDS_EDITED, and else the unit's definition, which may be NULL. */
const char *records_truth(const struct records *r, const char *libvirts);

/* Keeps an edit that is not used beside the definition. Returns 0, or a negative errno. */
int records_keep_aside(const struct records *r, const char *libvirts);
#define RECORDS_ASIDE ".libvirt" /* the suffix of that file */

/* Returns the checksum of libvirt's file for the domain. Ask for it before the definition. */
uint64_t records_libvirt_sum(const char *domain);
/* Notes that the file with this checksum has no edit that the unit lacks. */
void records_note_unedited(const char *domain, uint64_t sum);
/*
 * In place of a checksum: a job is changing the file. If a power cut keeps that change from the
 * unit, it is not mistaken for a person's.
 */
#define RECORDS_ANY_SUM UINT64_MAX
/* Notes that the records' definition is the one that this host's libvirt has. */
void records_note_saved(const struct records *r);

/*
 * Returns true if records_settle() has work: the VM is off, but the inventory does not say so yet,
 * or libvirt has an edit.
 */
bool records_are_unsettled(const struct records *r, const char *libvirts);
/*
 * Brings the locked records of a VM that is off up to date: takes over an edit, and enters the
 * images that the guest wrote last. From then on, another image in the definition is a person's
 * decision. Returns as records_write() does.
 */
int records_settle(struct records *r, const char *libvirts, enum records_occasion occasion);
/*
 * Gives the locked records' definition to this host's libvirt, so that a person edits the
 * right one. The VM must be off.
 * Returns 0, or a negative errno with the reason in fail.
 */
int records_define(struct records *r, virConnectPtr conn, struct vt_fail *fail);

#endif
