// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin force-start: the operator decides that the VM is to start with the files that the unit
 * has. The command changes the saved definition as a person would, and removes the record that
 * makes the agent refuse (vm/disks/outside.h, vm/disks/spare.h).
 */
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "vm/disks/layers.h"
#include "base/paths.h"
#include "base/os/replace.h"
#include "base/report/unit_log.h"
#include "base/text/xml.h"
#include "commands/job/ask.h"
#include "vm/files/file.h"
#include "vm/disks/outside.h"
#include "vm/disks/spare.h"
#include "vm/running/qemu_proc.h"
#include "cluster/pacemaker/change.h"

#define ANSWER_MS 10000
#define UNCHANGED "; nothing was changed"

struct forcing {
	const char *unit;
	struct vt_unitconf conf;
	char path[2 * VT_PATH_MAX]; /* of the saved definition */
	char *text;		    /* as it was found */
	struct vm_saved saved;	    /* as it is to be */
	struct def_vm def;
	bool disks_changed;
	char *losses; /* one a line */
	size_t losses_len;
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
	const struct vt_disks where = {.directory = f->conf.directory, .at = f->conf.directory};
	struct vt_walk walk = vt_layers_of(&f->def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (l->disk == disk && l->place == VT_LOCAL)
			return true;
	return false;
}

static void give_up_disk(struct forcing *f, struct vm_disk *d, FILE *out)
{
	struct def_disk *disk = def_disk(&f->def, d->target);
	bool named = disk && has_local_layer(f, disk);
	fprintf(out, "disk %s: what the VM wrote to %s on %s is missing; ", d->target, d->outside,
		f->saved.host);
	if (named && d->image[0] && access(d->image, F_OK) == 0) {
		fprintf(out, "it starts from %s\n", d->image);
		vm_disks_set_image(disk->image.node, d->image, d->format);
	} else if (disk && !named) {
		fprintf(out, "it starts from the image that its definition names\n");
	} else {
		fprintf(out, "it starts without this disk, of which the unit has no image\n");
		if (disk) {
			vt_xml_drop(disk->image.node);
			disk->image.node = NULL;
		}
	}
	f->disks_changed = f->disks_changed || named;
	d->outside[0] = '\0';
}

static void give_up_states(struct forcing *f, FILE *out)
{
	const struct vm_states had = f->saved.states;
	f->saved.states.count = 0;
	for (unsigned i = 0; i < had.count; i++)
		if (vm_spare_is_lost(f->conf.directory, had.path[i]))
			fprintf(out,
				"%s is missing; the VM gets a new or an older TPM or NVRAM, "
				"without "
				"the keys and boot entries of this one\n",
				had.path[i]);
		else
			vm_states_add(&f->saved.states, had.path[i]);
}

static bool plan(struct forcing *f)
{
	char host[VT_HOST_NAME_MAX + 1];
	FILE *out = open_memstream(&f->losses, &f->losses_len);
	if (!out)
		return false;
	vm_saved_host(host);
	for (unsigned i = 0; i < f->saved.disk_count; i++) {
		struct vm_disk *d = &f->saved.disk[i];
		bool here = strcmp(f->saved.host, host) == 0 &&
			    (d->outside[0] != '/' || access(d->outside, F_OK) == 0);
		if (d->outside[0] && !here)
			give_up_disk(f, d, out);
	}
	give_up_states(f, out);
	return fclose(out) == 0;
}

/* ---- changing it ----------------------------------------------------------------------------- */

/*
 * Returns the file's new text, or NULL. vmtwin's comment keeps the checksum of the old XML, so that
 * this change does not make libvirt's definition count as newer.
 */
static char *new_text(const struct forcing *f)
{
	char *old = strndup(f->text, f->saved.xml_len), *text = NULL;
	char *saved = NULL, *xml = NULL;
	if (old)
		saved = vm_saved_format(old, &f->saved);
	if (f->disks_changed)
		xml = vm_disks_format_xml(f->def.doc);
	if (saved && (xml || !f->disks_changed) &&
	    asprintf(&text, "%s%s", xml ? xml : old, saved + f->saved.xml_len) < 0)
		text = NULL;
	free(old);
	free(saved);
	free(xml);
	return text;
}

/* Returns -EAGAIN if the agent has saved the file since it was read, or is saving it now. */
static int write_files(const struct forcing *f, int at, const char *kept)
{
	struct vt_fail doubt, fail;
	char *now = NULL;
	if (flock(at, LOCK_EX | LOCK_NB) == 0)
		now = vm_read_file(f->path, &doubt, &fail);
	int rc = now && strcmp(now, f->text) == 0 ? 0 : -EAGAIN;
	free(now);
	char *text = new_text(f);
	if (rc == 0 && !text)
		rc = -ENOMEM;
	if (rc == 0)
		rc = vt_replace_file(at, kept, f->text, strlen(f->text));
	if (rc == 0)
		rc = vt_replace_file(at, vm_file_name(f->path), text, strlen(text));
	free(text);
	return rc;
}

static void log_forced_start(const struct forcing *f)
{
	char path[sizeof VT_LOG_DIR + VT_UNIT_NAME_MAX + 8], text[900];
	snprintf(path, sizeof path, VT_LOG_DIR "/%s.log", f->unit);
	for (const char *line = f->losses, *end; (end = strchr(line, '\n')); line = end + 1) {
		snprintf(text, sizeof text, "the operator forces the VM's start: %.*s",
			 (int)(end - line), line);
		vt_unit_log_add(path, text);
	}
}

static enum exit_code carry_out(const struct forcing *f)
{
	char kept[sizeof f->path + 40];
	snprintf(kept, sizeof kept, "%s.before-force-%lld", f->path, (long long)time(NULL));
	int at = vm_open_directory(f->path);
	int rc = at;
	if (at >= 0) {
		rc = write_files(f, at, vm_file_name(kept));
		close(at);
	}
	if (rc != 0)
		return vt_error(EX_FAILED, "%s: can't change %s: %s" UNCHANGED, f->unit, f->path,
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
	struct vt_fail fail = {0};
	struct statvfs fs;
	if (daemon_ask("explain", f->unit, NULL, 0, ANSWER_MS, &facts, &fail) == 0)
		return strcmp(daemon_word(&facts, "role"), "primary") == 0;
	return vm_directory_is_here(f->conf.directory) && statvfs(f->conf.directory, &fs) == 0 &&
	       !(fs.f_flag & ST_RDONLY);
}

/* Returns an exit code, after printing the error if there is one. */
static enum exit_code read_definition(struct forcing *f)
{
	struct vt_fail doubt = {0}, fail = {0};
	if (vt_unitconf_load(&f->conf, VT_UNIT_DIR, f->unit, &fail) != 0)
		return vt_error(EX_FAILED, "%s: %s" UNCHANGED, f->unit, fail.text);
	if (!is_primary(f))
		return vt_error(EX_FAILED,
				"%s: run this on the host that `vmtwin status %s` shows as PRIM or "
				"ALONE" UNCHANGED,
				f->unit, f->unit);
	if (qemu_proc_find(f->conf.domain) > 0)
		return vt_error(EX_FAILED, "%s: not needed: the VM runs" UNCHANGED, f->unit);
	snprintf(f->path, sizeof f->path, "%s/%s.xml", f->conf.directory, f->conf.domain);
	f->text = vm_read_file(f->path, &doubt, &fail);
	if (!f->text || doubt.code != 0)
		return vt_error(EX_FAILED, "%s: can't use %s: %s" UNCHANGED, f->unit, f->path,
				f->text ? doubt.text : fail.text);
	vm_saved_parse(f->text, &f->saved);
	char *xml = strndup(f->text, f->saved.xml_len);
	f->def = def_read(xml);
	if (!f->def.doc)
		vt_xml_why(xml ? xml : "", fail.text, sizeof fail.text);
	free(xml);
	if (!f->def.doc)
		return vt_error(EX_FAILED, "%s: correct %s: %s" UNCHANGED, f->unit, f->path,
				fail.text);
	return EX_DONE;
}

static enum exit_code force(struct forcing *f, bool yes)
{
	enum exit_code code = read_definition(f);
	if (code != EX_DONE)
		return code;
	if (!plan(f))
		return vt_error(EX_FAILED, "%s: no memory" UNCHANGED, f->unit);
	if (f->losses_len == 0)
		return vt_error(EX_FAILED,
				"%s: not needed: this host lacks none of the VM's data; if the VM "
				"does not start, `vmtwin log %s` says why" UNCHANGED,
				f->unit, f->unit);
	if (f->disks_changed && !has_lasting_disk(f))
		return vt_error(EX_FAILED,
				"%s: the unit has no image of any disk of the VM; start it on %s, "
				"or put an image into %s and enter it in %s" UNCHANGED,
				f->unit, f->saved.host, f->conf.directory, f->path);
	printf("unit %s: start the VM with what the unit has\n\n%s\n"
	       "No file is deleted. But once the VM has written to an image, an overlay of that "
	       "image no longer fits it.\n\n",
	       f->unit, f->losses);
	fflush(stdout);
	code = ask_confirmation(f->unit, yes);
	if (code != EX_DONE)
		return code;
	return carry_out(f);
}

enum exit_code force_start_command(const struct vt_call *call)
{
	bool yes = vt_given(call, "yes");
	struct forcing f = {.unit = call->unit};
	enum exit_code code = force(&f, yes);
	def_free(&f.def);
	vm_saved_free(&f.saved);
	free(f.text);
	free(f.losses);
	return code;
}

const char force_start_help[] =
    "Usage: vmtwin force-start UNIT [--yes]\n\n"
    "The cluster does not start a VM if the other host alone has the newest data of a\n"
    "disk, or if the state of its TPM or its NVRAM is lost. Run this on the host that is\n"
    "PRIM or ALONE. It lists what is missing, and asks for the unit's name. The VM then\n"
    "starts from the newest images that the unit has. No file is deleted.\n\n"
    "  --yes   do not ask; for scripts\n\n"
    "Exit codes: 0 done, 1 refused, not confirmed or not needed, 64 wrong usage.\n";
