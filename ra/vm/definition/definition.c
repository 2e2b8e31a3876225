// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/definition/definition.h"

#include <limits.h>
#include <unistd.h>

#include "base/conf/trust.h"
#include "vm/definition/portable.h"
#include "vm/files/file.h"
#include "vm/inventory/edits.h"

struct records *vm_definition_begin_save(const struct vm *vm, struct vm_report *report)
{
	struct vt_fail fail = {.code = 0};
	RECORDS_AUTO struct records *r = vm_read_records(vm, NULL);
	/* The caller's time limit ends this wait. */
	if (records_lock(r, INT_MAX / 2, &fail) < 0 || images_scan(r->images, &fail) < 0) {
		vm_report(report, "warning", "can't keep %s up to date: %s", vm->config, fail.text);
		return NULL;
	}
	if (r->images->overlays->len > IMAGES_OVERLAYS_MANY)
		vm_report(report, "warning",
			  "%s has %u images with backing files; with more than %d the VM can't be "
			  "started. Delete those that it does not need any more",
			  vm->directory, r->images->overlays->len, IMAGES_OVERLAYS_MAX);
	return g_steal_pointer(&r);
}

/* The definition's file before a save. */
struct earlier {
	char *xml; /* NULL: there was none */
	bool intact;
};

static void report_saved(const struct vm *vm, struct earlier old, const char *xml,
			 struct vm_report *report)
{
	if (!old.xml || !old.xml[0])
		vm_report(report, "warning",
			  "%s was %s; libvirt's definition of domain %s is saved there", vm->config,
			  old.xml ? "empty" : "missing", vm->domain);
	else if (!vm_portable_same(old.xml, strlen(old.xml), xml))
		vm_report(report, "notice", "the definition of domain %s is saved as %s%s",
			  vm->domain, vm->config,
			  old.intact ? ""
				     : "; the previous text is kept in the file of the same name "
				       "with " RECORDS_REPLACED);
}

/*
 * Whoever may write to the directory can put another file in this one's place. So the directory is
 * made root's while the file still matches libvirt's own definition, which nobody else can write.
 */
static void take_directory(const struct vm *vm, const struct records *r, struct vm_report *report)
{
	if (vt_trust_take(r->lock) == 0)
		vm_report(report, "notice",
			  "the directory of %s now belongs to root, because other users could "
			  "write to it and so run any program as root; the images keep their "
			  "owners",
			  vm->config);
	else
		vm_report(report, "warning", "domain %s could not be started again: %s", vm->domain,
			  r->doubt.text);
}

static int follow(const struct vm *vm, struct records *r, const struct vm_libvirt_xml *reported)
{
	DEF_AUTO struct def_vm live = def_read(reported->live);
	DEF_AUTO struct def_vm defined = def_read(reported->xml);
	if (!live.live && !vm->starting)
		return records_settle(r, reported->xml,
				      vm->shut_down ? RECORDS_SHUT_DOWN : RECORDS_START);
	records_follow(r, (struct records_report){&live, &defined, reported->backup});
	return records_write(r, reported->xml, reported->xml);
}

bool vm_definition_save(const struct vm *vm, struct records *r,
			const struct vm_libvirt_xml *reported, struct vm_report *report)
{
	const struct earlier old = {g_strdup(r->xml), r->comment.intact};
	int rc = follow(vm, r, reported);
	if (rc < 0)
		vm_report(report, "warning",
			  "can't save libvirt's definition of domain %s as %s: %s; after a "
			  "failover the VM would start with the older definition there",
			  vm->domain, vm->config, strerror(-rc));
	else if (rc > 0)
		report_saved(vm, old, r->xml, report);
	else if (r->doubt.code != 0)
		take_directory(vm, r, report);
	g_free(old.xml);
	return rc >= 0;
}
