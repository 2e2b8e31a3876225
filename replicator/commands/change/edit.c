// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin edit: virt-xml only computes the new definition, so that it can be checked before libvirt
 * gets it.
 */
#include <errno.h>

#include "commands/change/carry.h"
#include "commands/run/disks/definition.h"
#include "vm/disks/disks.h"
#include "vm/disks/media.h"

#define VIRT_XML "/usr/bin/virt-xml"
#define SHORTEST_OPTION 5 /* "--sta": argparse accepts each unique beginning */

struct edit {
	struct disks d;
	const struct vt_call *call;
};

static bool is_option(const char *word, const char *option)
{
	size_t len = strcspn(word, "=");
	return len >= SHORTEST_OPTION && strncmp(word, option, len) == 0;
}

static enum exit_code check_words(const char *const *words)
{
	static const char *const own[] = {"--start",   "--update",     "--define",
					  "--confirm", "--print-diff", "--build-xml",
					  "--connect", "--print-xml"};
	for (; *words; words++) {
		for (size_t i = 0; i < G_N_ELEMENTS(own); i++)
			if (is_option(*words, own[i]))
				return vt_error(EX_BAD_USAGE,
						"leave %s out: this command only changes the "
						"definition. --dry-run, before the --, shows how",
						own[i]);
		if (strstr(*words, "passwd=") || strstr(*words, "password="))
			return vt_error(EX_BAD_USAGE, "a password would stand in the log of jobs; "
						      "set it with `virsh edit` on the VM's host");
	}
	return EX_DONE;
}

/* `output` is --print-xml or --print-diff. Returns that, or NULL after printing an error. */
static char *run_virt_xml(struct edit *e, const char *before, const char *output)
{
	struct job *job = &e->d.job;
	struct vt_captured_output said = {};
	g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
	g_strv_builder_add_many(builder, VIRT_XML, "--connect", VT_LIBVIRT_URI, "--no-define",
				output, NULL);
	g_strv_builder_addv(builder, (const char **)e->call->argument + 1);
	g_auto(GStrv) argv = g_strv_builder_end(builder);
	int status = vt_run_with((const char *const *)argv, JOB_CALL_MS,
				 &(struct vt_run){VT_CAPTURE, VT_CAPTURE_SEPARATELY, .whole = &said,
						  .cap = VT_XML_MAX, .input = before});
	g_autofree char *text = said.output;
	g_autofree char *errors = said.errors;
	if (status == 0 && text)
		return g_steal_pointer(&text);
	if (status == -ENOENT)
		job_fail(job, "%s has no virt-xml; install the package virtinst there", job->self);
	else if (status < 0)
		job_fail(job, "virt-xml has failed: %s", strerror(-status));
	else
		job_fail(job, "virt-xml: %s", errors ? g_strstrip(errors) : "it has failed");
	return NULL;
}

static enum exit_code check_identity(const struct edit *e, const struct def_vm *def)
{
	const struct job *job = &e->d.job;
	if (!def->valid)
		return job_fail(job, "virt-xml has printed no definition; see virt-xml(1)");
	if (strcmp(def->uuid, e->d.defined.uuid) != 0)
		return job_fail(job, "it would get another UUID, by which backups and snapshots "
				     "know it. `vmtwin clone` makes a VM with another one");
	if (strcmp(def->name, e->d.defined.name) != 0)
		return job_fail(job, "to give it another name, run `%s`",
				VT_SHELL("vmtwin", "rename", job->unit, def->name));
	return EX_DONE;
}

/* libvirt's own text has a line for each element, and no password. */
static enum exit_code show(struct edit *e)
{
	g_autofree char *before = virDomainGetXMLDesc(e->d.dom, VIR_DOMAIN_XML_INACTIVE);
	if (!before)
		return disks_fail(&e->d, "describe the VM");
	g_autofree char *difference = run_virt_xml(e, before, "--print-diff");
	if (!difference)
		return EX_FAILED;
	vt_replace_control_chars(difference);
	printf("%snothing was changed (--dry-run)\n", difference);
	return EX_DONE;
}

/* That is how a removed disk returns. */
static enum exit_code take_images_back(struct disks *d, const struct def_vm *def)
{
	char path[VT_PATH_MAX];
	struct vt_disks where = disks_walk(d, def).where;
	for (const struct def_disk *disk = def->disks; disk; disk = disk->next) {
		if (!disk->image.file[0])
			continue;
		const struct vt_layer image = vt_layers_locate(where, disk->image.file);
		if (!disks_is_set_aside(d, image.path) || disks_uses(d, image.path))
			continue;
		if (disks_take_back(d, image.path, disk->drive ? VM_MEDIA_DIR "/" : "", path) !=
		    EX_DONE)
			return EX_FAILED;
		vm_disks_move_image(disk->image.node, path);
		d->job.changed = true;
	}
	return EX_DONE;
}

static enum exit_code edit(struct disks *d)
{
	struct edit *e = (struct edit *)d;
	struct job *job = &d->job;
	if (definition_open(d) != EX_DONE)
		return EX_FAILED;
	g_autofree char *before = vm_disks_format_xml(d->defined.doc);
	g_autofree char *xml = run_virt_xml(e, before, "--print-xml");
	if (!xml)
		return EX_FAILED;
	DEF_AUTO struct def_vm def = def_read(xml);
	if (check_identity(e, &def) != EX_DONE || carry_check(d, before, xml) != EX_DONE)
		return EX_FAILED;
	if (job->dry_run)
		return show(e);
	if (take_images_back(d, &def) != EX_DONE)
		return EX_FAILED;
	g_autofree char *final = vm_disks_format_xml(def.doc);
	if (disks_define_as(d, final) != EX_DONE || definition_save(d) != EX_DONE)
		return EX_FAILED;
	g_autofree char *after = vm_disks_format_xml(d->defined.doc);
	if (strcmp(before, after) == 0)
		job_print(job, "its definition is as before: it had that already, or libvirt has "
			       "left it out");
	else if (d->live.valid)
		job_print(job, "its definition is changed; the guest gets that after `%s`",
			  VT_SHELL("vmtwin", "restart", job->unit));
	else
		job_print(job, "its definition is changed");
	return EX_DONE;
}

enum exit_code edit_command(const struct vt_call *call)
{
	struct edit e = {{.change = edit, .dry_run = vt_given(call, "dry-run")}, call};
	if (check_words(call->argument + 1) != EX_DONE)
		return EX_BAD_USAGE;
	return disks_run(call, VT_JOB_EDIT, &e.d);
}

const char edit_help[] =
    "Usage: vmtwin edit UNIT [--dry-run] -- OPTION...\n\n"
    "Changes the VM's definition with the options of virt-xml(1). A guest that runs gets the\n"
    "change at its next start. It is refused if one of the hosts could not run the VM then.\n\n"
    "    vmtwin edit vm1 -- --add-device --network bridge=br1,model=virtio\n"
    "    vmtwin edit vm1 -- --edit --boot cdrom,hd\n\n"
    "  --dry-run   check it, and show the difference\n\n" DISKS_EXIT_CODES;
