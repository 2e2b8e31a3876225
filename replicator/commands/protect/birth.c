// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/protect/birth.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/conf/key.h"
#include "base/conf/unit_names.h"
#include "base/files/read_file.h"
#include "base/ready/running.h"
#include "commands/job/domains.h"
#include "commands/job/gate.h"
#include "commands/job/phase.h"
#include "vm/disks/disks.h"
#include "vm/disks/volume.h"
#include "vm/files/file.h"
#include "vm/files/tpm.h"

#define IMAGES_DIR "/var/lib/libvirt/images"

static const char *domain_of(const struct birth *b)
{
	const char *restored = b->job->record.backup.domain;
	return restored[0] ? restored : b->name;
}

/* Returns where the new VM's files are on this host, which needs no mount. */
static char *files_of(const struct birth *b)
{
	if (protect_is_unit(b->name))
		return g_strconcat(b->conf.store, "/data", NULL);
	return g_strdup(b->conf.directory);
}

/* ---- its place and its name ------------------------------------------------------------------ */

enum exit_code birth_check_usage(const char *name)
{
	if (vt_unit_name_is_reserved(name) || vt_running_is_copy(name))
		return vt_error(EX_BAD_USAGE,
				"'%s' can't be a unit's name, because vmtwin uses it for a fence "
				"device or a copy of a VM; choose another",
				name);
	if (vt_unit_name_ok(name))
		return EX_DONE;
	return vt_error(EX_BAD_USAGE,
			"'%s' can't be a unit's name (small letters, digits, '.', '_', '-')", name);
}

static enum exit_code place_in(struct birth *b, const char *parent)
{
	struct vt_fail fail = {};
	char directory[VT_PATH_MAX], above[DIR_PATH_MAX];
	const struct adopt_options options = protect_adopt_options(b->p);
	int rc = 0;
	if (b->directory)
		g_strlcpy(directory, b->directory, sizeof directory);
	else
		rc = adopt_default_directory(&options, parent, directory, &fail);
	if (protect_is_unit(b->name))
		rc = vt_unitconf_load(&b->conf, VT_UNIT_DIR, b->name, &fail);
	else if (rc == 0)
		rc = adopt_settings(&b->conf, &options, directory, &fail);
	if (rc < 0)
		return job_fail(b->job, "%s", fail.text);
	dir_parent(above, b->conf.directory);
	if (g_strlcpy(b->work, VT_WORD("%s/" JOB_FETCH_DIR, above, b->name), sizeof b->work) >=
	    sizeof b->work)
		return job_fail(b->job, "the path %s is too long", above);
	return EX_DONE;
}

static enum exit_code check_in_service(const struct birth *b)
{
	const struct job *job = b->job;
	for (const char *const *host = ARGV(job->self, b->p->peer); *host; host++) {
		const struct pacemaker_node *node = job_node(job, *host);
		if (node && node->standby)
			return job_fail(job,
					"%s is in standby, and cannot mirror a new VM; first run "
					"`%s`",
					*host, VT_SHELL("vmtwin", "unstandby", *host));
	}
	return EX_DONE;
}

static enum exit_code plan(struct birth *b)
{
	char parent[DIR_PATH_MAX];
	struct job *job = b->job;
	if (!protect_find_hosts(b->p))
		return job_fail(job, "the other host is not known; run `vmtwin setup` first");
	if (check_in_service(b) != EX_DONE)
		return EX_FAILED;
	if (!b->after || vt_unitconf_load(&b->original, VT_UNIT_DIR, b->after, NULL) < 0)
		b->original.name[0] = '\0';
	if (b->earlier.job.phase == b->kind->protecting && b->earlier.image[0])
		dir_parent(parent, b->earlier.image);
	else if (b->original.name[0])
		dir_parent(parent, b->original.directory);
	else
		vm_real_path(IMAGES_DIR, parent);
	b->p->unit = b->name;
	if (place_in(b, parent) != EX_DONE)
		return EX_FAILED;
	return job_need_online(job, b->p->peer);
}

static enum exit_code refuse_name(const struct birth *b, const char *what)
{
	return job_fail(b->job,
			"%s exists already; %s. If that is left from a job on the other host, "
			"finish it there",
			what, b->kind->rename);
}

static enum exit_code check_name(const struct birth *b)
{
	if (protect_is_unit(b->name) || job_has_mirror(b->job, b->name, &(bool){false}))
		return refuse_name(b, "a unit of this name");
	if (job_run(b->job, JOB_CALL_MS, VIRSH("uri")) != EX_DONE)
		return EX_FAILED;
	if (job_find_domain(b->job, JOB_ANY_NAME, b->name) > 0)
		return refuse_name(b, "a VM of this name");
	if (dir_kind(b->conf.directory) > DIR_EMPTY || dir_kind(b->conf.directory) < 0)
		return refuse_name(b, b->conf.directory);
	return EX_DONE;
}

enum exit_code birth_place_in(struct birth *b, const char *parent)
{
	if (place_in(b, parent) != EX_DONE)
		return EX_FAILED;
	return check_name(b);
}

/* ---- its files ------------------------------------------------------------------------------- */

static int flush_all(const char *directory)
{
	int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	int rc = 0;
	if (syncfs(fd) < 0)
		rc = -errno;
	close(fd);
	return rc;
}

static enum exit_code fill_and_rename(struct birth *b,
				      enum exit_code (*fill)(struct birth *b, const char *at))
{
	const char *at = VT_WORD("%s/files", b->work);
	int rc = dir_make(b->work, 0700);
	if (rc == 0)
		rc = dir_make(at, 0711);
	if (rc < 0)
		return job_fail(b->job, "cannot make %s: %s", at, strerror(-rc));
	if (fill(b, at) != EX_DONE)
		return EX_FAILED;
	rc = flush_all(at);
	if (rc < 0)
		return job_fail(b->job, "cannot write %s to the disk: %s", at, strerror(-rc));
	if (job_phase(b->job, b->kind->protecting) != EX_DONE)
		return EX_FAILED;
	rc = dir_move(at, b->conf.directory, false);
	if (rc < 0)
		return job_fail(b->job, "cannot make %s: %s", b->conf.directory, strerror(-rc));
	return EX_DONE;
}

enum exit_code birth_make_directory(struct birth *b, enum vt_job_phase making,
				    enum exit_code (*fill)(struct birth *b, const char *at))
{
	struct vt_fail fail = {};
	if (dir_kind(b->work) != DIR_ABSENT && dir_remove_tree(b->work, &fail) < 0)
		return job_fail(b->job, "%s", fail.text);
	if (job_phase(b->job, making) != EX_DONE)
		return EX_FAILED;
	job_cancel_by_failure();
	enum exit_code code = fill_and_rename(b, fill);
	if (code != EX_DONE)
		dir_remove_tree(b->work, NULL);
	return code;
}

/* ---- its definition -------------------------------------------------------------------------- */

/* A VM that has this UUID is ours only if an earlier run has defined it with these files. */
static enum exit_code define_as(struct birth *b, const char *path, const char *uuid)
{
	struct vt_fail fail = {};
	const char *domain = domain_of(b), *directory = b->conf.directory;
	struct adopted_vm vm = {.only_planned = true};
	if (job_find_domain(b->job, JOB_ANY_UUID, uuid) > 0 ||
	    job_find_domain(b->job, JOB_ANY_NAME, domain) > 0) {
		bool ours = adopt_vm_open(&vm, VT_LIBVIRT_URI, domain, &fail) == 0 &&
			    vm_disks_in_unit(vm.xml, vt_disks_with_volumes(vm.conn, directory,
									   directory)) > 0;
		adopt_vm_close(&vm);
		if (!ours)
			return job_fail(b->job,
					"libvirt has another VM with the name %s or the UUID %s; "
					"undefine it, or delete %s and %s",
					domain, uuid, directory, b->kind->rename);
		return EX_DONE;
	}
	int rc = dir_give_to_root(directory);
	if (rc < 0)
		return job_fail(b->job, "cannot change %s: %s", directory, strerror(-rc));
	if (vt_tpm_release(domain, uuid, directory, &fail) < 0)
		return job_fail(b->job, "%s", fail.text);
	if (job_try(b->job, JOB_CALL_MS, VIRSH("define", "--file", path)) == 0)
		return EX_DONE;
	return job_fail(b->job, "libvirt does not accept %s, which you can edit: %s", path,
			vt_conf_trim(b->job->output));
}

static enum exit_code define(struct birth *b)
{
	struct vt_fail doubt, fail = {.text = "it is not XML"};
	const char *path = VT_WORD("%s/%s.xml", b->conf.directory, domain_of(b));
	g_autofree char *xml = vm_read_file(path, &doubt, &fail);
	DEF_AUTO struct def_vm def = def_read(xml);
	if (!def.valid)
		return job_fail(b->job, "cannot read %s: %s", path, fail.text);
	return define_as(b, path, def.uuid);
}

/* ---- its unit -------------------------------------------------------------------------------- */

/* The others name hosts, paths, ports, addresses or other VMs, or depend on the site's timing. */
static int add_if_portable(void *changes, unsigned line, const char *name, const char *value,
			   struct vt_fail *fail)
{
	const struct vt_key *key = vt_unit_key(name);
	(void)line, (void)fail;
	if (key && !key->of_site && !key->fast && !key->names && !key->of_order &&
	    !key->of_network && key->effect != VT_KEY_FIXED)
		g_string_append_printf(changes, "%s=%s\n", name, value);
	return 0;
}

/* Returns those settings of the original's unit file that fit any pair, or NULL if it has none. */
static char *portable_settings(const struct birth *b)
{
	char text[VT_CONF_FILE_MAX];
	g_autofree char *files = files_of(b);
	const char *path = VT_WORD("%s/" BIRTH_OLD_SETTINGS, files);
	if (vt_read_file(path, text, sizeof text, NULL) < 0)
		return NULL;
	GString *changes = g_string_new("");
	vt_unitconf_pairs(text, path, add_if_portable, changes, NULL);
	return g_string_free(changes, changes->len == 0);
}

static enum exit_code protect(struct birth *b)
{
	struct protect *p = b->p;
	g_autofree char *portable = portable_settings(b);
	p->job.subject = domain_of(b);
	p->directory = b->conf.directory;
	p->stays_off = !b->starts;
	p->settings = portable;
	b->has_old_settings = portable;
	enum exit_code code = protect_one(p);
	p->job.subject = b->name;
	if (code == EX_DONE)
		code = b->kind->finish(b);
	p->settings = NULL;
	return code;
}

/* ---- the job --------------------------------------------------------------------------------- */

/* The `vmtwin adopt` of a killed job may still be moving the files; it has protect's lock. */
static enum exit_code wait_for_adoption(struct job *job)
{
	enum exit_code code = job_lock(job, NULL);
	job_unlock(job);
	return code;
}

/* Release 0.5.0 has its mark among the files. */
static void find_earlier(struct birth *b, const char *files)
{
	if (!job_record_find(&b->earlier, b->name, files) || b->earlier.job.kind != b->kind->job ||
	    !b->kind->means(b, &b->earlier))
		b->earlier = (struct job_record){.starts = false};
}

static bool was_begun_elsewhere(const struct birth *b)
{
	return b->earlier.job.began && strcmp(b->earlier.job.host, b->job->self) != 0;
}

/* Returns true, and takes its record over, if an earlier run has got as far as the directory. */
static bool resumes(struct birth *b)
{
	g_autofree char *files = files_of(b);
	find_earlier(b, files);
	if (b->earlier.job.phase != b->kind->protecting || dir_kind(files) != DIR_FILLED ||
	    was_begun_elsewhere(b))
		return false;
	b->job->record = b->earlier;
	return true;
}

static enum exit_code make(struct birth *b, bool is_resumed)
{
	struct job *job = b->job;
	/* Until the gate was passed, nothing has kept a standby from beginning. */
	if (!job_refresh(job))
		return job_fail(job, "%s", job->no_crm.text);
	if (check_in_service(b) != EX_DONE)
		return EX_FAILED;
	g_strlcpy(job->record.image, b->work, sizeof job->record.image);
	if (is_resumed) {
		job_print(job, "finishing its %s", vt_jobs[job->kind].noun);
		if (job_phase(job, b->kind->protecting) != EX_DONE)
			return EX_FAILED;
	} else {
		if (check_name(b) != EX_DONE)
			return EX_FAILED;
		rmdir(b->conf.directory); /* it is empty, if it exists */
		if (b->kind->make(b) != EX_DONE)
			return EX_FAILED;
	}
	dir_remove_tree(b->work, NULL);
	if (!protect_is_unit(b->name) && define(b) != EX_DONE)
		return EX_FAILED;
	job_unlock(job);
	return protect(b);
}

static enum exit_code relay(struct birth *b, const char *host)
{
	if (job_is_relayed())
		return job_fail(b->job, "the job has to run on %s; try again", host);
	g_auto(GStrv) words = g_strsplit(b->job->record.words, "\n", -1);
	return job_relay_job(b->job, host, (const char *const *)words);
}

static enum exit_code run(struct birth *b)
{
	struct job *job = b->job;
	enum exit_code code;
	job_set_interrupt_message(JOB_NOT_BEGUN);
	find_earlier(b, NULL);
	if (b->earlier.job.phase == b->kind->protecting && was_begun_elsewhere(b) &&
	    !job_is_relayed() && !b->dry_run && job_other_node(job))
		return relay(b, job->other);
	if (wait_for_adoption(job) != EX_DONE || plan(b) != EX_DONE)
		return EX_FAILED;
	bool is_resumed = resumes(b);
	if (!is_resumed) {
		code = check_name(b);
		if (code == EX_DONE)
			code = b->kind->choose(b);
		if (code != EX_DONE)
			return code;
	}
	if (b->dry_run) {
		puts("nothing was changed (--dry-run)");
		return EX_DONE;
	}
	if (b->host && strcmp(b->host, job->self) != 0)
		return relay(b, b->host);
	if (job_detach(job, &code) || !gate_pass(job, &code))
		return code;
	return make(b, is_resumed);
}

enum exit_code birth_run(struct birth *b, const struct vt_call *call)
{
	struct job *job = b->job = &b->p->job;
	if (gate_open(job, call, b->kind->job) != EX_DONE)
		return EX_BAD_USAGE;
	job->subject = job->unit = b->name;
	b->p->dry_run = b->dry_run;
	if (b->words)
		job_record_set_words(&job->record, b->words);
	enum exit_code code = job_begin(job);
	if (code == EX_DONE)
		code = run(b);
	return gate_close(job, code);
}
