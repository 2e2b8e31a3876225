// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin force-start: the operator decides that the VM is to start with the files that the unit
 * has, or on which image. The command changes the records so that the agent no longer refuses.
 */
#include <errno.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/files/replace.h"
#include "base/paths.h"
#include "base/logs/unit_log.h"
#include "base/text/shell.h"
#include "cluster/pacemaker/change.h"
#include "commands/job/ask.h"
#include "commands/job/elsewhere.h"
#include "vm/disks/disks.h"
#include "vm/disks/spare.h"
#include "vm/files/file.h"
#include "vm/inventory/next_start.h"
#include "vm/running/qemu_proc.h"

#define ANSWER_MS 10000
#define LOCK_MS 10000
#define UNCHANGED "; nothing was changed"

struct forcing {
	const char *unit;
	GPtrArray *images; /* that the operator has chosen */
	struct vt_unitconf conf;
	struct records *records; /* their inventory is as it is to be */
	struct def_vm def;	 /* its XML is as it is to be */
	bool disks_changed;
	GString *losses; /* one a line */
};

/* ---- what is missing ------------------------------------------------------------------------- */

static bool has_lasting_disk(const struct forcing *f)
{
	for (const struct def_disk *disk = f->def.disks; disk; disk = disk->next)
		if (disk->image.node && disk->image.name[0] && disk->lasting)
			return true;
	return false;
}

static bool has_local_layer(const struct forcing *f, const struct def_disk *disk)
{
	struct vt_walk walk = vt_layers_of(&f->def, f->records->where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (l->disk == disk && l->place == VT_LOCAL)
			return true;
	return false;
}

static void give_up_disk(struct forcing *f, struct inventory_disk *had)
{
	struct def_disk *disk = def_disk(&f->def, had->target);
	bool named = disk && has_local_layer(f, disk);
	g_string_append_printf(f->losses, "disk %s: what the VM wrote to %s on %s is missing; ",
			       had->target, had->outside, f->records->inventory->host);
	if (named && had->inside[0] && access(had->inside, F_OK) == 0) {
		g_string_append_printf(f->losses, "it starts from %s\n", had->inside);
		records_enter_image(f->records, disk, had->inside, had->inside_format);
	} else if (disk && !named) {
		g_string_append(f->losses, "it starts from the image that its definition names\n");
	} else {
		g_string_append(f->losses,
				"it starts without this disk, of which the unit has no image\n");
		if (disk)
			vt_xml_drop(g_steal_pointer(&disk->image.node));
	}
	had->outside = "";
	f->disks_changed = true;
}

static void give_up_states(struct forcing *f)
{
	struct vm_states *states = &f->records->inventory->states;
	const struct vm_states had = *states;
	states->count = 0;
	for (unsigned i = 0; i < had.count; i++)
		if (vm_spare_is_lost(f->conf.directory, had.path[i]))
			g_string_append_printf(
			    f->losses,
			    "%s is missing; the VM gets a new or an older TPM or "
			    "NVRAM, without the keys and boot entries of this one\n",
			    had.path[i]);
		else
			vm_states_add(states, had.path[i]);
}

static void give_up_missing(struct forcing *f)
{
	for (struct inventory_disk *disk = f->records->inventory->disks; disk; disk = disk->next) {
		bool here = records_ran_here(f->records) &&
			    (disk->outside[0] != '/' || access(disk->outside, F_OK) == 0);
		if (disk->outside[0] && !here)
			give_up_disk(f, disk);
	}
	give_up_states(f);
}

/* ---- which image ----------------------------------------------------------------------------- */

/* Returns the command with the operator's choices so far, and one more. The caller frees it. */
static char *command_with(const struct forcing *f, const char *image)
{
	char line[VT_SHELL_MAX];
	const char *words[3 + 2 * (VT_GIVEN_MAX + 1) + 1] = {"vmtwin", "force-start", f->unit};
	const char **word = words + 3;
	for (unsigned i = 0; i <= f->images->len; i++) {
		*word++ = "--image";
		*word++ = i < f->images->len ? f->images->pdata[i] : image;
	}
	return g_strdup(vt_shell(line, sizeof line, words));
}

static enum exit_code refuse_unclear(const struct forcing *f, const char *why)
{
	g_autofree char *first = command_with(f, f->records->unclear.lower);
	g_autofree char *second = command_with(f, f->records->unclear.upper);
	return vt_error(EX_FAILED,
			"%s: %s. To start on the first, run `%s`. To start on the second, run "
			"`%s`" UNCHANGED,
			f->unit, why, first, second);
}

/* Returns the disk of the definition whose image is this one, or is above or below it. */
static const struct inventory_want *want_of(const struct forcing *f, const char *image)
{
	struct images *images = f->records->images;
	const struct image *file = images_get(images, image);
	const struct inventory_want *want = records_wants(f->records, &f->def);
	while (want && strcmp(want->path, image) != 0 &&
	       !images_is_below(images, image, want->path) &&
	       !images_is_below(images, want->path, image))
		want = want->next;
	return file ? want : NULL;
}

static const char *format_of(const struct forcing *f, const struct inventory_want *want,
			     const char *image)
{
	const char *format = want->format;
	if (images_is_below(f->records->images, want->path, image))
		return "qcow2";
	for (const char *path = want->path; strcmp(path, image) != 0;) {
		const struct image *above = images_get(f->records->images, path);
		path = above->base;
		format = above->base_format;
	}
	return format[0] ? format : "raw";
}

/* Adds the target of the image's disk to `decided`. */
static enum exit_code take_image(struct forcing *f, const char *image, GHashTable *decided)
{
	const struct vt_layer file = vt_layers_locate(f->records->where, image);
	const struct inventory_want *want = want_of(f, file.path);
	if (!want || file.place != VT_IN_UNIT)
		return vt_error(EX_FAILED,
				"%s: %s is no image of one of the VM's disks in %s; give its whole "
				"path" UNCHANGED,
				f->unit, image, f->conf.directory);
	if (!g_hash_table_add(decided, (char *)want->target))
		return vt_error(EX_FAILED, "%s: give only one image of disk %s" UNCHANGED, f->unit,
				want->target);
	if (strcmp(want->path, file.path) != 0)
		records_enter_image(f->records, def_disk(&f->def, want->target), file.path,
				    format_of(f, want, file.path));
	g_string_append_printf(f->losses,
			       "disk %s: it starts from %s as that is now, and from no image above "
			       "it\n",
			       want->target, file.path);
	f->disks_changed = true;
	return EX_DONE;
}

static void read_back(struct forcing *f)
{
	g_autofree char *xml = vm_disks_format_xml(f->def.doc);
	def_free(&f->def);
	f->def = def_read(xml);
}

/* Returns the definition without the disks that the operator has decided on. */
static char *undecided_xml(const struct forcing *f, GHashTable *decided)
{
	DEF_AUTO struct def_vm def = def_read(f->records->xml);
	for (struct def_disk *disk = def.disks; disk; disk = disk->next)
		if (g_hash_table_contains(decided, disk->target))
			vt_xml_drop(g_steal_pointer(&disk->image.node));
	return vm_disks_format_xml(def.doc);
}

/* The other disks keep the images that they would start with, and none may be left unclear. */
static enum exit_code plan(struct forcing *f)
{
	struct vt_fail why = {};
	struct records *r = f->records;
	g_autoptr(GHashTable) decided = g_hash_table_new(g_str_hash, g_str_equal);
	for (unsigned i = 0; i < f->images->len; i++)
		if (take_image(f, f->images->pdata[i], decided) != EX_DONE)
			return EX_FAILED;
	g_autofree char *xml = undecided_xml(f, decided);
	g_autofree char *chosen = records_choose(r, xml, RECORDS_START, &why);
	if (r->unclear.target)
		return refuse_unclear(f, why.text);
	for (const struct inventory_want *want = r->wants; want && !inventory_outside(r->inventory);
	     want = want->next)
		if (want->image && strcmp(want->image, want->path) != 0)
			records_enter_image(r, def_disk(&f->def, want->target), want->image,
					    want->image_format);
	read_back(f);
	give_up_missing(f);
	return EX_DONE;
}

/* ---- changing it ----------------------------------------------------------------------------- */

/* Returns -EAGAIN if the records were changed while the operator was asked. */
static int write_files(const struct forcing *f, const char *kept)
{
	struct vt_fail fail = {};
	struct records *r = f->records;
	RECORDS_AUTO struct records *now = records_of_unit(&f->conf, f->conf.directory, NULL);
	if (records_lock(now, LOCK_MS, &fail) < 0 || g_strcmp0(now->text, r->text) != 0)
		return -EAGAIN;
	g_autofree char *xml = vm_disks_format_xml(f->def.doc);
	if (!xml)
		return -ENOMEM;
	int rc = vt_write_file(kept, (struct vt_new_file){r->text, strlen(r->text), .mode = 0600});
	if (rc == 0)
		rc = images_scan(r->images, &fail);
	if (rc < 0)
		return rc;
	DEF_AUTO struct def_vm def = def_read(xml);
	records_follow_end(r, &def);
	rc = records_write(r, xml, NULL);
	return rc < 0 ? rc : 0;
}

static void log_forced_start(const struct forcing *f)
{
	char path[sizeof VT_LOG_DIR + VT_UNIT_NAME_MAX + 8], text[900];
	snprintf(path, sizeof path, VT_LOG_DIR "/%s.log", f->unit);
	for (const char *line = f->losses->str, *end; (end = strchr(line, '\n')); line = end + 1) {
		snprintf(text, sizeof text, "the operator forces the VM's start: %.*s",
			 (int)(end - line), line);
		vt_unit_log_add(path, text);
	}
}

static enum exit_code carry_out(const struct forcing *f)
{
	const char *path = f->records->definition;
	const char *kept = VT_WORD("%s.before-force-%lld", path, (long long)time(NULL));
	int rc = write_files(f, kept);
	if (rc != 0)
		return vt_error(EX_FAILED, "%s: can't change %s: %s" UNCHANGED, f->unit, path,
				rc == -EAGAIN ? "it was changed meanwhile; try again"
					      : strerror(-rc));
	log_forced_start(f);
	printf("unit %s: the VM may start; its definition from before is kept as %s\n", f->unit,
	       kept);
	fflush(stdout);
	if (pacemaker_cleanup(f->unit, NULL) == 0)
		printf("  Pacemaker tries again now; see `vmtwin log %s`\n", f->unit);
	else
		printf("  to make Pacemaker try again, run `pcs resource cleanup %s`\n", f->unit);
	return EX_DONE;
}

/* ---- the command ----------------------------------------------------------------------------- */

/*
 * Workers may keep running without vmtwind. Then a writable directory shows that this is the
 * primary.
 */
static bool is_primary(const struct forcing *f)
{
	struct vt_kv facts;
	struct vt_fail fail = {};
	struct statvfs fs;
	if (daemon_ask("explain", f->unit, NULL, 0, ANSWER_MS, &facts, &fail) == 0)
		return strcmp(daemon_word(&facts, "role"), "primary") == 0;
	return vm_directory_is_here(f->conf.directory) && statvfs(f->conf.directory, &fs) == 0 &&
	       !(fs.f_flag & ST_RDONLY);
}

/* Returns an exit code, after printing the error if there is one. */
static enum exit_code read_definition(struct forcing *f)
{
	struct vt_fail fail = {};
	if (vt_unitconf_load(&f->conf, VT_UNIT_DIR, f->unit, &fail) != 0)
		return vt_error(EX_FAILED, "%s: %s" UNCHANGED, f->unit, fail.text);
	if (!is_primary(f))
		return vt_error(EX_FAILED,
				"%s: this needs a host that `vmtwin status %s` shows as PRIM or "
				"ALONE" UNCHANGED,
				f->unit, f->unit);
	if (qemu_proc_find(f->conf.domain) > 0)
		return vt_error(EX_FAILED, "%s: not needed: the VM runs" UNCHANGED, f->unit);
	f->records = records_of_unit(&f->conf, f->conf.directory, NULL);
	if (records_check_definition(f->records, &fail) < 0)
		return vt_error(EX_FAILED, "%s: %s" UNCHANGED, f->unit, fail.text);
	f->def = def_read(f->records->xml);
	if (!f->def.doc) {
		vt_xml_why(f->records->xml, fail.text, sizeof fail.text);
		return vt_error(EX_FAILED, "%s: correct %s: %s" UNCHANGED, f->unit,
				f->records->definition, fail.text);
	}
	return EX_DONE;
}

static enum exit_code force(struct forcing *f, bool yes, bool dry_run)
{
	enum exit_code code = read_definition(f);
	if (code == EX_DONE)
		code = plan(f);
	if (code != EX_DONE)
		return code;
	if (f->losses->len == 0)
		return vt_error(EX_FAILED,
				"%s: not needed: this host lacks none of the VM's data; if the VM "
				"does not start, `vmtwin log %s` says why" UNCHANGED,
				f->unit, f->unit);
	if (f->disks_changed && !has_lasting_disk(f))
		return vt_error(EX_FAILED,
				"%s: the unit has no image of any disk of the VM; start it on %s, "
				"or put an image into %s and enter it in %s" UNCHANGED,
				f->unit, f->records->inventory->host, f->conf.directory,
				f->records->definition);
	printf("unit %s: start the VM with what the unit has\n\n%s\n"
	       "No file is deleted. But once the VM has written to an image, an overlay of that "
	       "image no longer fits it.\n\n",
	       f->unit, f->losses->str);
	fflush(stdout);
	if (dry_run)
		return EX_DONE;
	code = ask_confirmation(f->unit, yes);
	if (code != EX_DONE)
		return code;
	return carry_out(f);
}

static enum exit_code relay(const struct vt_call *call, const GPtrArray *images, const char *option)
{
	g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
	g_strv_builder_add_many(builder, "force-start", call->unit, option, NULL);
	for (unsigned i = 0; i < images->len; i++)
		g_strv_builder_add_many(builder, "--image", images->pdata[i], NULL);
	g_auto(GStrv) words = g_strv_builder_end(builder);
	return elsewhere_run(call, (const char *const *)words);
}

/* The primary shows what is missing, and the question is asked here, where the terminal is. */
static enum exit_code force_elsewhere(const struct vt_call *call, const GPtrArray *images)
{
	bool yes = vt_given(call, "yes"), dry_run = vt_given(call, "dry-run");
	enum exit_code code = EX_DONE;
	if (dry_run || !yes)
		code = relay(call, images, "--dry-run");
	if (code != EX_DONE || dry_run)
		return code;
	code = ask_confirmation(call->unit, yes);
	if (code != EX_DONE)
		return code;
	return relay(call, images, "--yes");
}

enum exit_code force_start_command(const struct vt_call *call)
{
	g_autoptr(GPtrArray) images = g_ptr_array_new();
	for (int i = 0; i < call->options; i++)
		if (strcmp(call->option[i].name, "image") == 0)
			g_ptr_array_add(images, (char *)call->option[i].value);
	if (elsewhere_is_primary(call))
		return force_elsewhere(call, images);
	struct forcing f = {.unit = call->unit, .images = images, .losses = g_string_new("")};
	enum exit_code code = force(&f, vt_given(call, "yes"), vt_given(call, "dry-run"));
	def_free(&f.def);
	records_free(&f.records);
	g_string_free(f.losses, true);
	return code;
}

const char force_start_help[] =
    "Usage: vmtwin force-start UNIT [--image FILE]... [--dry-run] [--yes]\n\n"
    "The cluster does not start a VM if the other host alone has the newest data of a\n"
    "disk, if the state of its TPM or its NVRAM is lost, or if two images of a disk may be\n"
    "the right one. Type this on either host. It lists what is missing or\n"
    "unclear, and asks for the unit's name. The VM then starts from the newest images that\n"
    "the unit has. No file is deleted.\n\n"
    "  --image FILE   start the disk that has this image from it, and from none above it\n"
    "  --dry-run      only show that list\n"
    "  --yes          do not ask; for scripts\n\n"
    "Exit codes: 0 done, 1 refused, not confirmed or not needed, 64 wrong usage.\n";
