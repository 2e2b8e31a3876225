// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin new. virt-install defines the VM and makes its disks, but does not start it. The cluster
 * does that when both hosts are green, with what differs at the first boot
 * (vm/definition/first_boot.h).
 */
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/replace.h"
#include "commands/birth/disks.h"
#include "commands/birth/virt_install.h"
#include "commands/job/image.h"
#include "commands/job/domains.h"
#include "vm/definition/first_boot.h"
#include "vm/disks/disks.h"
#include "vm/disks/volume.h"
#include "vm/running/connect.h"

#define PASSWORD_FILE "first-password" /* in the unit's directory */
#define PASSWORD_IN_SEED "chpasswd:\n  list: \\|\n    root:(\\w+)\n  expire: True\n"
#define VIRT_INSTALL_AUTO __attribute__((cleanup(virt_install_free)))

struct new_vm {
	const char *const *options; /* virt-install's; none if an interrupted job is to go on */
	bool stays_off;
};

/* With other options a person begins again, as long as the earlier run has not got its files. */
static bool means(const struct birth *b, const struct job_record *earlier)
{
	const struct new_vm *n = b->ctx;
	const char *options = strchr(earlier->passed, '\n');
	g_autofree char *lines = g_strjoinv("\n", (char **)n->options);
	return strcmp(earlier->words, b->job->record.words) == 0 &&
	       (!n->options[0] || (options && strcmp(options + 1, lines) == 0));
}

/* ---- the images that virt-install makes ------------------------------------------------------ */

/* Somebody may have used such a name since the job was interrupted. */
static void remove_made(const char *lines)
{
	struct stat st;
	g_auto(GStrv) images = g_strsplit(lines, "\n", -1);
	for (char **image = images; *image; image++)
		if (lstat(*image, &st) == 0 && S_ISREG(st.st_mode) && image_has_no_data(*image))
			unlink(*image);
}

/* Records the disks that do not exist yet. All others are the user's, and stay as they are. */
static enum exit_code list_made(struct birth *b, const struct def_vm *def)
{
	char *lines = b->job->record.made, parent[DIR_PATH_MAX] = "", real[VT_PATH_MAX];
	for (const struct def_disk *disk = def->disks; disk; disk = disk->next) {
		const char *file = disk->image.file;
		if (!disk->own || file[0] != '/' || access(file, F_OK) == 0 || errno != ENOENT)
			continue;
		if (!parent[0])
			dir_parent(parent, file);
		if (g_strlcat(lines, VT_WORD("%s%s", lines[0] ? "\n" : "", file), JOB_WORDS) >=
		    JOB_WORDS)
			return job_fail(b->job, "it has too many disks");
	}
	if (!parent[0])
		return EX_DONE;
	vm_real_path(parent, real);
	return birth_place_in(b, real);
}

/* ---- the checks ------------------------------------------------------------------------------ */

/* Returns the definition as it will be in the unit, or NULL with `fail` set. */
static char *planned_definition(const struct birth *b, virConnectPtr conn, const char *xml,
				struct vt_fail *fail)
{
	g_autofree struct adopt_sources *all = g_new(struct adopt_sources, 1);
	struct adopt_files files = {};
	if (adopt_xml_sources(conn, xml, b->name, all, fail) < 0)
		return NULL;
	for (const struct adopt_source *s = all->source; s < all->source + all->count; s++) {
		char real[VT_PATH_MAX];
		vm_real_path(s->path, real);
		adopt_files_add(&files, real, s->what);
	}
	char *planned =
	    adopt_xml_rewrite(xml, &(struct adopt_rewrite){conn, &files,
							   .directory = b->conf.directory});
	free(files.file);
	return planned;
}

static enum exit_code check_hosts(struct birth *b, const char *xml)
{
	struct vt_fail fail = {.text = "libvirt does not answer"};
	g_autofree char *planned = NULL;
	virConnectPtr conn = vm_libvirt_open(VT_LIBVIRT_URI);
	if (conn) {
		planned = planned_definition(b, conn, xml, &fail);
		virConnectClose(conn);
	}
	if (!planned)
		return job_fail(b->job, "%s", fail.text);
	return protect_check_ahead(b->p, &b->conf, planned);
}

static enum exit_code try_options(struct birth *b)
{
	VIRT_INSTALL_AUTO struct virt_install v = {};
	if (virt_install_run(b->job, b->job->record.passed, true, &v) != EX_DONE)
		return EX_FAILED;
	DEF_AUTO struct def_vm def = def_read(v.final);
	if (!def.valid || strcmp(def.name, b->name) != 0 ||
	    job_find_domain(b->job, JOB_ANY_UUID, def.uuid) > 0)
		return job_fail(b->job, "these options give it the name or the UUID of another VM");
	if (list_made(b, &def) != EX_DONE || check_hosts(b, v.final) != EX_DONE)
		return EX_FAILED;
	job_print(b->job, "both hosts can run it, and its files go into %s", b->conf.directory);
	return EX_DONE;
}

/* The options may have passwords, so they are not among the words that logs and status show. */
static enum exit_code record_options(struct birth *b)
{
	const struct new_vm *n = b->ctx;
	g_autofree char *here = g_get_current_dir();
	g_autofree char *lines = g_strjoinv("\n", (char **)n->options);
	if (job_is_relayed())
		return job_fail(b->job, "type a new VM's options on %s", b->job->self);
	if (strchr(here, '\n') ||
	    snprintf(b->job->record.passed, JOB_WORDS, "%s\n%s", here, lines) >= JOB_WORDS)
		return job_fail(b->job, "the options are too long");
	return EX_DONE;
}

static bool is_elsewhere(const struct birth *b, const struct job_record *record)
{
	return strcmp(record->job.host, b->job->self) != 0;
}

/* A job records itself on the other host first, so only that one may know the options. */
static bool finds_options(struct birth *b)
{
	struct job_record peers;
	if (!b->earlier.passed[0] && job_ask_peer(b->job, "record", b->name) &&
	    job_record_decode(&peers, b->job->output) && means(b, &peers))
		b->earlier = peers;
	return b->earlier.passed[0];
}

static enum exit_code choose(struct birth *b)
{
	const struct new_vm *n = b->ctx;
	struct job_record left;
	if (n->options[0]) {
		if (record_options(b) != EX_DONE)
			return EX_FAILED;
	} else if (!finds_options(b)) {
		return vt_error(EX_BAD_USAGE, "give virt-install's options after two dashes; see "
					      "`vmtwin new --help`");
	} else if (is_elsewhere(b, &b->earlier)) {
		b->host = b->earlier.job.host;
		return EX_DONE;
	} else {
		memcpy(b->job->record.passed, b->earlier.passed, JOB_WORDS);
	}
	if (!b->dry_run && job_is_unit_unclaimed(b->name) &&
	    job_record_find(&left, b->name, NULL) && !is_elsewhere(b, &left))
		remove_made(left.made);
	return try_options(b);
}

/* ---- the files ------------------------------------------------------------------------------- */

static enum exit_code put(struct job *job, const char *folder, const char *name, const char *text)
{
	int rc = vt_put_file(folder, name, text, 0600);
	if (rc < 0)
		return job_fail(job, "cannot write %s/%s: %s", folder, name, strerror(-rc));
	return EX_DONE;
}

/* virt-install shows a password that it has chosen only if it starts the VM itself. */
static enum exit_code save_password(struct job *job, const char *seed, const char *at)
{
	g_autoptr(GMappedFile) file = g_mapped_file_new(seed, false, NULL);
	g_autoptr(GRegex) pattern = g_regex_new(PASSWORD_IN_SEED, G_REGEX_RAW, 0, NULL);
	g_autoptr(GMatchInfo) match = NULL;
	if (!file ||
	    !g_regex_match_full(pattern, g_mapped_file_get_contents(file),
				(gssize)g_mapped_file_get_length(file), 0, 0, &match, NULL))
		return EX_DONE;
	g_autofree char *password = g_match_info_fetch(match, 1);
	return put(job, at, PASSWORD_FILE, VT_WORD("%s\n", password));
}

static enum exit_code save_first_boot(struct job *job, const struct virt_install *v, const char *at)
{
	const char *folder = VT_WORD("%s/" FIRST_BOOT_DIR, at);
	g_autoptr(GPtrArray) made = g_ptr_array_new_with_free_func(g_free);
	g_autofree char *changes =
	    first_boot_changes(v->first, v->final, VIRT_INSTALL_SCRATCH, made);
	if (!changes)
		return job_fail(job, "virt-install's definition for the first boot cannot be read");
	int rc = dir_make(folder, 0711);
	if (rc < 0)
		return job_fail(job, "cannot make %s: %s", folder, strerror(-rc));
	for (unsigned i = 0; i < made->len; i++) {
		const char *name = made->pdata[i];
		if (virt_install_save(job, v, name, folder) != EX_DONE)
			return EX_FAILED;
		if (g_str_has_suffix(name, ".iso") &&
		    save_password(job, VT_WORD("%s/%s", folder, name), at) != EX_DONE)
			return EX_FAILED;
	}
	return put(job, folder, FIRST_BOOT_DUE, changes);
}

static enum exit_code fill(struct birth *b, const char *at)
{
	struct job *job = b->job;
	VIRT_INSTALL_AUTO struct virt_install v = {};
	if (virt_install_run(job, job->record.passed, false, &v) != EX_DONE ||
	    (v.first && save_first_boot(job, &v, at) != EX_DONE))
		return EX_FAILED;
	DEF_AUTO struct def_vm def = def_read(v.final);
	g_auto(GStrv) made = g_strsplit(job->record.made, "\n", -1);
	const struct birth_disks disks = {b,
					  &def,
					  vt_disks_with_volumes(job->conn, "", ""),
					  at,
					  b->conf.directory,
					  (const char *const *)made};
	if (!def.valid)
		return job_fail(job, "virt-install's definition cannot be read");
	if (birth_copy_disks(&disks) != EX_DONE)
		return EX_FAILED;
	remove_made(job->record.made);
	g_autofree char *xml = vm_disks_format_xml(def.doc);
	return put(job, at, VT_WORD("%s.xml", b->name), xml);
}

/* ---- the job --------------------------------------------------------------------------------- */

static enum exit_code make(struct birth *b)
{
	enum exit_code code = birth_make_directory(b, VT_NEW_MAKING, fill);
	if (code != EX_DONE)
		remove_made(b->job->record.made);
	return code;
}

static enum exit_code finish(struct birth *b)
{
	const struct new_vm *n = b->ctx;
	struct job *job = b->job;
	if (access(VT_WORD("%s/data/" PASSWORD_FILE, b->conf.store), F_OK) == 0)
		job_print(job, "the password for root's first login is in %s/" PASSWORD_FILE,
			  b->conf.directory);
	if (n->stays_off) {
		job_print(job, "has never been booted. To start it: %s",
			  VT_SHELL("vmtwin", "start", b->name));
		return EX_DONE;
	}
	if (!job_refresh(job))
		return job_fail(job, "%s", job->no_crm.text);
	if (job_find_own_vm(job) != EX_DONE)
		return EX_FAILED;
	return job_start_unless_stopped(job);
}

static enum exit_code check_usage(const struct vt_call *call)
{
	const char *why, *refused = virt_install_refuses(call->argument + 1, &why);
	if (call->after_dashes < call->arguments - 1)
		return vt_error(EX_BAD_USAGE, "name one VM, and give virt-install's options after "
					      "two dashes; see `vmtwin new --help`");
	if (refused)
		return vt_error(EX_BAD_USAGE, "%s does not fit here: %s", refused, why);
	return birth_check_usage(call->argument[0]);
}

enum exit_code new_command(const struct vt_call *call)
{
	static const struct birth_kind kind = {.job = VT_JOB_NEW,
					       .protecting = VT_NEW_PROTECTING,
					       .rename = "choose another name",
					       .means = means,
					       .choose = choose,
					       .make = make,
					       .finish = finish};
	static struct protect p; /* large */
	struct new_vm n = {call->argument + 1, vt_given(call, "stay-off")};
	const char *words[6] = {"new", call->argument[0]}, **next = words + 2;
	struct birth b = {.kind = &kind,
			  .ctx = &n,
			  .p = &p,
			  .name = call->argument[0],
			  .directory = vt_value(call, "directory", NULL),
			  .words = words,
			  .dry_run = vt_given(call, "dry-run")};
	if (check_usage(call) != EX_DONE)
		return EX_BAD_USAGE;
	if (n.stays_off)
		*next++ = "--stay-off";
	if (b.directory) {
		*next++ = "--directory";
		*next = b.directory;
	}
	return birth_run(&b, call);
}

const char new_help[] =
    "Usage: vmtwin new NAME [--stay-off] [--directory DIR] [--dry-run] -- "
    "VIRT-INSTALL-OPTION...\n\n"
    "Makes a protected VM on this host with virt-install, and starts it when both hosts are\n"
    "green. An image that exists, such as a cloud image, is copied and stays as it is.\n\n"
    "  vmtwin new web -- --osinfo debian11 --memory 2048 --disk size=20 --cdrom debian.iso\n"
    "  vmtwin new db -- --osinfo debian11 --disk size=20,backing_store=/srv/cloud.qcow2 \\\n"
    "      --cloud-init root-ssh-key=/root/.ssh/id_ed25519.pub\n\n"
    "  --stay-off        do not start it\n"
    "  --directory DIR   its directory (default: NAME, where virt-install makes its disk)\n"
    "  --dry-run         check the options and both hosts, and make nothing\n\n"
    "Exit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 64 wrong usage.\n";
