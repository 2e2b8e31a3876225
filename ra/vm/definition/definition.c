// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/definition/definition.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/replace.h"
#include "base/conf/trust.h"
#include "vm/disks/disks.h"
#include "vm/files/file.h"
#include "vm/disks/outside.h"
#include "vm/definition/portable.h"
#include "vm/disks/spare.h"

struct vm_kept {
	const struct vm *vm;
	struct vm_report *report;
	struct vm_images *images;
	char *text; /* of the file; NULL: there is none */
	struct vm_libvirt_xml reported;
	struct vm_saved old, fresh;
	struct vt_fail doubt; /* who else could have written the file */
	bool save_failed;
};

static bool same_xml(const struct vm_kept *f)
{
	return f->text && vm_portable_same(f->text, f->old.xml_len, f->reported.xml);
}

struct vm_kept *vm_definition_begin_save(const struct vm *vm, struct vm_report *report)
{
	struct vt_fail fail = {.code = 0};
	struct vm_kept *f = calloc(1, sizeof *f);
	if (!f)
		return NULL;
	*f = (struct vm_kept){.vm = vm, .report = report};
	if (vm_images_find(f->vm->directory, vm_files_at(f->vm), &f->images, &fail) != 0) {
		vm_report(f->report, "warning", "can't keep %s up to date: %s", f->vm->config,
			  fail.text);
		return NULL;
	}
	if (f->images->count > VM_OVERLAYS_MANY)
		vm_report(f->report, "warning",
			  "%s has %u images with backing files; with more than %d the VM can't be "
			  "started. Delete those that it does not need any more",
			  f->vm->directory, f->images->count, VM_OVERLAYS_MAX);
	f->text = vm_read_file(f->vm->config, &f->doubt, &fail);
	if (f->text)
		vm_saved_parse(f->text, &f->old);
	return f;
}

/* A file that others can write is replaced, so that the VM can be started from it. */
static bool is_roots(const char *path)
{
	struct stat st;
	return lstat(path, &st) == 0 && st.st_uid == 0 && !(st.st_mode & (S_IWGRP | S_IWOTH));
}

/* Fills f->fresh with the records that the file should have. */
static void make_fresh(struct vm_kept *f)
{
	DEF_AUTO struct def_vm live = def_read(f->reported.live);
	DEF_AUTO struct def_vm defined = def_read(f->reported.xml);
	struct vm_sources *used = calloc(2, sizeof *used);
	vm_saved_host(f->fresh.host);
	bool moved = strcmp(f->old.host, f->fresh.host) != 0;
	memcpy(f->fresh.former, moved ? f->old.host : f->old.former, sizeof f->fresh.former);
	f->fresh.former_sum = moved ? f->old.sum : f->old.former_sum;
	f->fresh.off = !f->vm->starting && !live.live;
	vm_outside_record(&live, f->vm->directory, vm_files_at(f->vm), &f->old, &f->fresh);
	if (live.live)
		vm_disks_mark_undefined(&defined, &f->fresh);
	else if (f->fresh.off && !f->vm->shut_down)
		vm_disks_keep_undefined(&f->old, &f->fresh);
	vm_spare_record(&defined, f->vm->directory, &f->old, &f->fresh);
	if (!used)
		return;
	vm_disks_add_sources(&live, used);
	vm_disks_add_sources(&defined, used);
	vm_disks_undefined_sources(&f->fresh, used);
	vm_disks_add_backup_targets(f->reported.backup, f->vm->directory, used + 1);
	vm_disks_record_unused(used, used + 1, f->images, &f->old, &f->fresh);
	free(used);
}

/* Keeps a definition that a person wrote beside the file. Returns 0, or a negative errno. */
static int keep_older(const struct vm_kept *f, int at, const char **reported)
{
	char kept[NAME_MAX + sizeof VM_REPLACED];
	*reported = "";
	if (!f->text || !f->text[0] || f->old.intact || same_xml(f))
		return 0;
	*reported = "; the previous text is kept in the file of the same name with " VM_REPLACED;
	snprintf(kept, sizeof kept, "%s" VM_REPLACED, vm_file_name(f->vm->config));
	return vt_replace_file(at, kept, f->text, strlen(f->text));
}

static void save(struct vm_kept *f, int at, const char *text)
{
	const char *kept, *config = f->vm->config;
	int rc = -ENOMEM;
	if (text)
		rc = keep_older(f, at, &kept);
	if (rc == 0)
		rc = vt_replace_file(at, vm_file_name(config), text, strlen(text));
	f->save_failed = rc != 0;
	if (rc != 0)
		vm_report(f->report, "warning",
			  "can't save libvirt's definition of domain %s as %s: %s; after a "
			  "failover the VM would start with the older definition there",
			  f->vm->domain, config, strerror(-rc));
	else if (!f->text || !f->text[0])
		vm_report(f->report, "warning",
			  "%s was %s; libvirt's definition of domain %s is saved there", config,
			  f->text ? "empty" : "missing", f->vm->domain);
	else if (!same_xml(f))
		vm_report(f->report, "notice", "libvirt's definition of domain %s is saved as %s%s",
			  f->vm->domain, config, kept);
}

/*
 * Whoever may write to the directory can put another file in this one's place. Older releases
 * started VMs from such a directory, so the directory is made root's while the file still matches
 * libvirt's own definition, which nobody else can write.
 */
static void take_directory(const struct vm_kept *f, int at)
{
	int rc = vt_trust_take(at);
	if (rc == 0)
		vm_report(f->report, "notice",
			  "the directory of %s now belongs to root, because other users could "
			  "write to it and so run any program as root; the images keep their "
			  "owners",
			  f->vm->config);
	else
		vm_report(f->report, "warning", "domain %s could not be started again: %s",
			  f->vm->domain, f->doubt.text);
}

const struct vm_saved *vm_definition_save(struct vm_kept *f, int at,
					  const struct vm_libvirt_xml *reported)
{
	f->reported = *reported;
	make_fresh(f);
	char *text = vm_saved_format(f->reported.xml, &f->fresh);
	if (!text || !f->text || strcmp(text, f->text) != 0 || !is_roots(f->vm->config))
		save(f, at, text);
	else if (f->doubt.code != 0)
		take_directory(f, at);
	free(text);
	return &f->fresh;
}

bool vm_definition_is_saved(const struct vm_kept *f)
{
	return !f->save_failed;
}
