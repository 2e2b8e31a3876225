// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/inventory/records.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/os/domain_files.h"
#include "base/files/lock.h"
#include "base/files/replace.h"
#include "base/text/shell.h"
#include "vm/definition/portable.h"
#include "vm/disks/disks.h"
#include "vm/disks/spare.h"
#include "vm/disks/volume.h"
#include "vm/files/file.h"
#include "vm/inventory/comment.h"
#include "vm/inventory/follow.h"
#include "vm/inventory/json.h"
#include "vm/running/live.h"
#include "vm/inventory/edits.h"

/* ---- reading --------------------------------------------------------------------------------- */

/* Takes over text, which may be NULL. */
static void take_definition(struct records *r, char *text)
{
	r->comment = (struct vm_saved){.intact = false};
	r->text = text;
	if (!r->text)
		return;
	vm_saved_parse(r->text, &r->comment);
	r->xml = g_strndup(r->text, r->comment.xml_len);
	/* Old units have it as libvirt printed it. */
	if (r->comment.intact) {
		char *portable = vm_portable(r->xml);
		g_free(r->xml);
		r->xml = portable;
	}
}

/* The file then counts as one that a person wrote. */
static void forget_comment(struct records *r)
{
	vm_saved_free(&r->comment);
	r->comment = (struct vm_saved){.intact = false};
}

/* An inventory decides which files root gives to QEMU, so only root may have written it. */
static void read_inventory(struct records *r)
{
	struct vt_fail doubt = {.code = 0}, why;
	if (r->inventory_file)
		r->inventory_text = vm_read_file(r->inventory_file, &doubt, &why);
	if (doubt.code != 0)
		g_clear_pointer(&r->inventory_text, free);
	if (r->inventory_text)
		r->inventory = inventory_from_json(r->inventory_text, r->directory);
	enum inventory_order order = INVENTORY_IS_OLDER;
	if (r->inventory)
		order = inventory_order_of(r->inventory, r->images, &r->comment);
	else
		r->inventory = inventory_new();
	if (order == INVENTORY_IS_NEWER || order == INVENTORY_MAY_BE_NEWER)
		forget_comment(r);
	if (order == INVENTORY_IS_OLDER || order == INVENTORY_MAY_BE_NEWER)
		inventory_derive(r->inventory, r->images, &r->comment);
}

static void read_all(struct records *r)
{
	r->images = images_new(&r->where);
	r->why = r->doubt = (struct vt_fail){.code = 0};
	take_definition(r, vm_read_file(r->definition, &r->doubt, &r->why));
	read_inventory(r);
}

static void forget_definition(struct records *r)
{
	g_clear_pointer(&r->text, free);
	g_clear_pointer(&r->xml, g_free);
	vm_saved_free(&r->comment);
}

static void forget_all(struct records *r)
{
	forget_definition(r);
	g_clear_pointer(&r->inventory_text, free);
	g_clear_pointer(&r->inventory, inventory_free);
	g_clear_pointer(&r->images, images_free);
	r->wants = NULL;
	r->unclear.target = NULL;
}

struct records *records_read(struct vt_disks where, const char *files, const char *definition)
{
	const struct vt_disks anywhere = {.directory = "", .at = ""};
	struct records *r = g_new0(struct records, 1);
	/* The directory itself is not entered, because its mount may hang. */
	g_autofree char *parent = g_path_get_dirname(where.directory);
	const struct vt_layer real = vt_layers_locate(anywhere, parent);
	if (where.directory[0])
		r->directory =
		    g_build_filename("/", real.path, vm_file_name(where.directory), NULL);
	else
		r->directory = g_strdup("");
	r->at = g_strdup(where.at);
	r->where = where;
	r->where.directory = r->directory;
	r->where.at = r->at;
	r->definition = g_strdup(definition);
	if (files)
		r->inventory_file = g_build_filename(files, RECORDS_INVENTORY, NULL);
	r->lock = -1;
	read_all(r);
	return r;
}

struct records *records_of_unit(const struct vt_unitconf *unit, const char *files,
				virConnectPtr conn)
{
	return records_read(vt_disks_with_volumes(conn, unit->directory, files), files,
			    VT_WORD("%s/%s.xml", files, unit->domain));
}

struct records *records_in_store(const struct vt_unitconf *unit, const char *definition,
				 virConnectPtr conn)
{
	const char *data = VT_WORD("%s/data", unit->store);
	return records_read(vt_disks_with_volumes(conn, unit->directory, data),
			    vt_path_inside(definition, data) ? data : NULL, definition);
}

int records_lock(struct records *r, int limit_ms, struct vt_fail *fail)
{
	g_autofree char *folder = g_path_get_dirname(r->definition);
	r->lock = vt_lock_dir(folder, limit_ms, fail);
	if (r->lock < 0)
		return r->lock;
	forget_all(r);
	read_all(r);
	return 0;
}

void records_forget_images(struct records *r)
{
	images_free(r->images);
	r->images = images_new(&r->where);
	r->wants = NULL;
	r->unclear.target = NULL;
}

void records_free(struct records **records)
{
	struct records *r = g_steal_pointer(records);
	if (!r)
		return;
	if (r->lock >= 0)
		close(r->lock);
	forget_all(r);
	g_free(r->directory);
	g_free(r->at);
	g_free(r->definition);
	g_free(r->inventory_file);
	g_free(r);
}

int records_check_definition(const struct records *r, struct vt_fail *fail)
{
	const char *name = vm_file_name(r->definition);
	if (!r->text)
		return vt_fail(fail, -ENOENT, "the VM's definition %s cannot be used: %s", name,
			       r->why.text);
	if (r->doubt.code != 0)
		return vt_fail(fail, -EPERM, "the VM's definition %s cannot be used: %s", name,
			       r->doubt.text);
	return 0;
}

static bool is_this_host(const char *name)
{
	char host[VT_HOST_NAME_MAX + 1];
	vm_saved_host(host);
	return strcmp(name, host) == 0;
}

bool records_ran_here(const struct records *r)
{
	return is_this_host(r->inventory->host);
}

bool records_were_saved_here(const struct records *r)
{
	return is_this_host(r->comment.host);
}

/* ---- what a definition names ----------------------------------------------------------------- */

/* Without libvirt, a volume is taken for the file that its disk had last. */
static struct vt_layer resolved(const struct records *r, const struct vt_layer *l)
{
	const struct inventory_disk *disk = inventory_disk_at(r->inventory, l->target);
	if (!l->pool[0] || l->path[0] || !disk || !vt_layer_is_top(l))
		return *l;
	struct vt_layer file = vt_layers_locate(r->where, disk->top->path);
	file.format = disk->top->format;
	return file;
}

static const char *name_of(const struct vt_layer *l)
{
	return l->path[0] ? l->path : l->name;
}

struct inventory_want *records_wants(const struct records *r, const struct def_vm *def)
{
	struct inventory_want *wants = NULL, **end = &wants;
	struct vt_walk walk = vt_layers_of(def, r->where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		if (!l->disk->lasting || !vt_layer_is_top(l))
			continue;
		const struct vt_layer top = resolved(r, l);
		struct inventory_want *want = inventory_alloc(r->inventory, sizeof *want);
		want->target = inventory_text(r->inventory, l->target);
		want->path = inventory_text(r->inventory, name_of(&top));
		want->format = inventory_text(r->inventory, top.format);
		want->missing = top.error == ENOENT;
		*end = want;
		end = &want->next;
	}
	return wants;
}

/* ---- following ------------------------------------------------------------------------------- */

/* layer is the last one that was added, to which a data file belongs. Returns the new last one. */
static struct inventory_layer *see_layer(const struct records *r, struct inventory_disk *disk,
					 struct inventory_layer *layer, const struct vt_layer *l,
					 bool live)
{
	const char *name = inventory_text(r->inventory, name_of(l));
	if (l->copy) {
		disk->job = name;
		return layer;
	}
	if (!l->data_file) {
		struct inventory_layer **end = layer ? &layer->below : &disk->top;
		layer = *end = inventory_new_layer(r->inventory, name, l->format);
		layer->in_unit = l->place == VT_IN_UNIT;
	}
	if (!layer || (l->data_file && l->place != VT_LOCAL))
		return layer;
	layer->missing = !live && (!l->path[0] || (l->error != 0 && l->error != ETIMEDOUT));
	if (l->place == VT_LOCAL)
		layer->local = name;
	return layer;
}

static struct inventory_disk *see_disks(const struct records *r, const struct def_vm *def)
{
	struct inventory_disk *disks = NULL, **end = &disks;
	for (const struct def_disk *defined = def->disks; defined; defined = defined->next) {
		if (!defined->lasting)
			continue;
		struct def_disk alone = *defined;
		alone.next = NULL;
		struct inventory_disk *disk = inventory_new_disk(r->inventory, defined->target);
		struct inventory_layer *layer = NULL;
		struct vt_walk walk = {.where = r->where, .disk = &alone};
		for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
			const struct vt_layer file = resolved(r, l);
			layer = see_layer(r, disk, layer, &file, def->live);
		}
		if (!disk->top)
			continue;
		*end = disk;
		end = &disk->next;
	}
	return disks;
}

/* Only libvirt's status file tells of a commit between two lower layers. */
static bool runs_block_job(const struct def_vm *live)
{
	g_autofree char *text = NULL;
	if (live->live)
		text = vm_status_read(live->name);
	DEF_AUTO struct def_vm status = def_read_wrapped(text ? text : "");
	return status.block_job_runs && !status.backup_runs;
}

void records_follow(struct records *r, struct records_report report)
{
	char host[VT_HOST_NAME_MAX + 1];
	g_autoptr(GPtrArray) backup_files = vm_disks_backup_files(report.backup, r->where);
	vm_saved_host(host);
	const struct inventory_sighting seen = {.host = host,
						.disks = see_disks(r, report.live),
						.wants = records_wants(r, report.defined),
						.backup_files = backup_files,
						.job_runs = runs_block_job(report.live),
						.live = report.live->live};
	inventory_follow(r->inventory, r->images, &seen);
	vm_spare_record(report.defined, r->directory, &r->inventory->states);
}

void records_follow_end(struct records *r, const struct def_vm *def)
{
	const struct inventory_sighting seen = {.host = r->inventory->host,
						.disks = see_disks(r, def),
						.wants = records_wants(r, def),
						.ended = true};
	inventory_follow(r->inventory, r->images, &seen);
}

void records_take_restored(struct records *r, const struct records *original)
{
	g_autofree char *json = inventory_to_json(original->inventory, original->directory);
	struct inventory *moved = inventory_from_json(json, r->directory);
	if (moved) { /* else a path has become too long, and the images must speak for themselves */
		inventory_free(r->inventory);
		r->inventory = moved;
	}
	r->inventory->host = VM_SAVED_BY_NO_HOST;
	for (struct inventory_disk *disk = r->inventory->disks; disk; disk = disk->next)
		disk->outside = "";
	inventory_restamp(r->inventory, r->images);
	g_clear_pointer(&r->text, free);
	r->comment.intact = false;
}

/* ---- writing --------------------------------------------------------------------------------- */

static bool is_same(const char *xml, const char *other)
{
	return xml && other && vm_portable_same(xml, strlen(xml), other);
}

/* Says in the comment what each host's libvirt has, by which edits.h finds a person's changes. */
static void set_origin(const struct records *r, const char *xml, const char *libvirts,
		       struct vm_saved *comment)
{
	char host[VT_HOST_NAME_MAX + 1];
	const struct vm_saved *old = &r->comment;
	vm_saved_host(host);
	g_strlcpy(comment->former, old->former, sizeof comment->former);
	comment->former_sum = old->former_sum;
	if (is_same(xml, libvirts)) {
		g_strlcpy(comment->host, host, sizeof comment->host);
		if (strcmp(old->host, host) == 0)
			return;
		g_strlcpy(comment->former, old->host, sizeof comment->former);
		comment->former_sum = old->sum;
	} else if (old->intact && is_same(xml, r->xml)) {
		g_strlcpy(comment->host, old->host, sizeof comment->host);
	} else {
		g_strlcpy(comment->host, VM_SAVED_BY_NO_HOST, sizeof comment->host);
		g_strlcpy(comment->former, libvirts ? host : "", sizeof comment->former);
		comment->former_sum = vm_saved_portable_sum(libvirts ? libvirts : "");
	}
}

/* A file that others can write is replaced, so that the VM can be started from it. */
static bool is_up_to_date(const char *path, const char *old, const char *text)
{
	struct stat st;
	return old && strcmp(old, text) == 0 && lstat(path, &st) == 0 && st.st_uid == 0 &&
	       !(st.st_mode & (S_IWGRP | S_IWOTH));
}

static int put(const char *path, const char *text)
{
	return vt_write_file(path, (struct vt_new_file){text, strlen(text), .mode = 0600});
}

static int write_definition(const struct records *r, const char *xml, const char *text)
{
	if (is_up_to_date(r->definition, r->text, text))
		return 0;
	int rc = 0;
	if (r->text && r->text[0] && !r->comment.intact && !is_same(r->xml, xml))
		rc = put(VT_WORD("%s" RECORDS_REPLACED, r->definition), r->text);
	if (rc == 0)
		rc = put(r->definition, text);
	return rc < 0 ? rc : 1;
}

static char *format_definition(const struct records *r, const char *xml, const char *libvirts)
{
	struct vm_saved comment = {.intact = false};
	set_origin(r, xml, libvirts, &comment);
	inventory_to_comment(r->inventory, &comment);
	char *text = vm_saved_format(xml, &comment);
	vm_saved_free(&comment);
	return text;
}

/* The times of the files no longer tell whether QEMU switches to a layer that a job has opened. */
static void watch_tops(const struct records *r)
{
	for (const struct inventory_disk *disk = r->inventory->disks; disk; disk = disk->next)
		for (const struct inventory_layer *layer = disk->top; layer; layer = layer->below)
			if (layer->opened || disk->job[0])
				images_watch(r->images, disk->top->path);
}

/* A stamp that is saved must hold on both hosts. */
static void share_stamps(const struct records *r)
{
	g_autofree char *json = inventory_to_json(r->inventory, r->directory);
	if (g_strcmp0(json, r->inventory_text) == 0)
		return;
	for (const struct inventory_disk *disk = r->inventory->disks; disk; disk = disk->next)
		for (const struct inventory_layer *layer = disk->top; layer; layer = layer->below)
			images_share_stamp(r->images, layer->path, layer->stamp);
	for (const struct inventory_other *other = r->inventory->others; other; other = other->next)
		images_share_stamp(r->images, other->path, other->stamp);
}

/* After a power cut between the two files, the inventory follows the newer comment. */
int records_write(struct records *r, const char *xml, const char *libvirts)
{
	watch_tops(r);
	/* libvirt does not flush its rename. After a power cut its older file would be an edit. */
	if (libvirts && !is_same(r->xml, libvirts))
		dir_flush(VT_DEFINED_DIR);
	g_autofree char *text = format_definition(r, xml, libvirts);
	if (g_strcmp0(text, r->text) != 0 || r->inventory->generation == 0) {
		r->inventory->generation = r->inventory->generation % INT32_MAX + 1;
		g_free(text);
		text = format_definition(r, xml, libvirts);
	}
	if (!text)
		return -ENOMEM;
	share_stamps(r);
	bool is_libvirts = is_same(xml, libvirts);
	int written = write_definition(r, xml, text);
	if (written < 0)
		return written;
	forget_definition(r);
	take_definition(r, g_steal_pointer(&text));
	g_autofree char *json = inventory_to_json(r->inventory, r->directory);
	int rc = 0;
	if (r->inventory_file && !is_up_to_date(r->inventory_file, r->inventory_text, json))
		rc = put(r->inventory_file, json);
	if (rc < 0)
		return rc;
	g_free(r->inventory_text);
	r->inventory_text = g_steal_pointer(&json);
	if (written && is_libvirts)
		records_note_saved(r);
	return written;
}
