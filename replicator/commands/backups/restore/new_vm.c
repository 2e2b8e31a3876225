// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Restores a backup as a new VM. The directory gets its final name only when it is complete, and
 * only then is the VM defined in libvirt. From there on it is an ordinary VM, and is protected like
 * any other.
 */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/conf/key.h"
#include "base/os/read_file.h"
#include "base/paths.h"
#include "base/report/task.h"
#include "base/unit_paths.h"
#include "vm/disks/disks.h"
#include "vm/files/file.h"
#include "vm/files/tpm.h"
#include "vm/disks/volume.h"
#include "commands/backups/restore/restore.h"
#include "commands/job/domains.h"
#include "commands/job/ask.h"
#include "commands/job/gate.h"
#include "commands/job/phase.h"

#define IMAGES_DIR "/var/lib/libvirt/images"

struct making {
	struct restore *r;
	struct job *job;
	const char *name;	     /* of the new unit */
	struct vt_unitconf original; /* its name is "" if this host has none */
	struct vt_unitconf conf;
};

/* The `vmtwin adopt` of a killed restore may still be moving the files; it has protect's lock. */
static enum exit_code wait_for_adoption(struct job *job)
{
	enum exit_code code = job_lock(job, NULL);
	job_unlock(job);
	return code;
}

static enum exit_code plan(struct making *m, struct protect *p)
{
	struct vt_fail fail = {};
	char parent[DIR_PATH_MAX];
	const struct pacemaker_node *self = job_node(m->job, m->job->self);
	if (self && self->standby)
		return job_fail(m->job,
				"%s is in standby, and cannot mirror a new VM; first run `%s`",
				m->job->self, VT_SHELL("vmtwin", "unstandby", m->job->self));
	if (!protect_find_hosts(p))
		return job_fail(m->job, "the other host is not known; run `vmtwin setup` first");
	if (vt_unitconf_load(&m->original, VT_UNIT_DIR, m->r->unit, NULL) == 0) {
		dir_parent(parent, m->original.directory);
	} else {
		m->original.name[0] = '\0';
		vm_real_path(IMAGES_DIR, parent);
	}
	p->unit = m->name;
	const struct adopt_options options = protect_adopt_options(p);
	int rc;
	if (protect_is_unit(m->name))
		rc = vt_unitconf_load(&m->conf, VT_UNIT_DIR, m->name, &fail);
	else
		rc = adopt_settings(&m->conf, &options,
				    m->r->directory ? m->r->directory
						    : VT_WORD("%s/%s", parent, m->name),
				    &fail);
	if (rc < 0)
		return job_fail(m->job, "%s", fail.text);
	return job_need_online(m->job, p->peer);
}

static enum exit_code refuse_name(const struct making *m, const char *what)
{
	return job_fail(m->job,
			"%s exists already; choose another name with --as. If that is left from a "
			"restore on the other host, finish it there",
			what);
}

static enum exit_code ask(const struct making *m)
{
	const struct restore *r = m->r;
	if (r->as)
		return EX_DONE;
	m->job->confirmed = true;
	if (!r->yes)
		job_print(m->job,
			  "this pair has no such unit. %s will be started here with its old UUID "
			  "and MAC addresses, so the original must not run anywhere",
			  r->backup->source);
	return ask_confirmation(m->name, r->yes);
}

static enum exit_code check_name(const struct making *m)
{
	if (protect_is_unit(m->name) || job_has_mirror(m->job, m->name, &(bool){false}))
		return refuse_name(m, "a unit of this name");
	if (job_run(m->job, JOB_CALL_MS, VIRSH("uri")) != EX_DONE)
		return EX_FAILED;
	if (job_find_domain(m->job, JOB_ANY_NAME, m->name) > 0)
		return refuse_name(m, "a VM of this name");
	if (dir_kind(m->conf.directory) == DIR_EMPTY)
		rmdir(m->conf.directory);
	if (dir_kind(m->conf.directory) != DIR_ABSENT)
		return refuse_name(m, m->conf.directory);
	if (m->original.name[0] && strcmp(m->r->from, m->original.directory) == 0)
		return job_fail(m->job, "%s is no backup, because its VM may write to it",
				m->r->from);
	return EX_DONE;
}

static enum exit_code fetch(struct making *m, const char *work)
{
	struct restore *r = m->r;
	struct restore_files files = {.directory = m->conf.directory,
				      .new_vm = true,
				      .copy = r->as};
	snprintf(files.domain, sizeof files.domain, "%s",
		 m->original.name[0] ? m->original.domain : r->unit);
	if (check_name(m) != EX_DONE)
		return EX_FAILED;
	g_strlcpy(m->job->record.image, work, sizeof m->job->record.image);
	return restore_fetch(r, &m->conf, VT_RESTORE_NEW_FETCHING, &files, work, m->conf.directory);
}

/* A VM that has this UUID is ours only if an earlier run has defined it with these files. */
static enum exit_code define_as(struct making *m, const char *path, const char *uuid)
{
	struct vt_fail fail = {};
	const char *domain = m->r->backup->domain, *directory = m->conf.directory;
	struct adopted_vm vm = {.only_planned = true};
	if (job_find_domain(m->job, JOB_ANY_UUID, uuid) > 0 ||
	    job_find_domain(m->job, JOB_ANY_NAME, domain) > 0) {
		bool ours = adopt_vm_open(&vm, VT_LIBVIRT_URI, domain, &fail) == 0 &&
			    vm_disks_in_unit(vm.xml, vt_disks_with_volumes(vm.conn, directory,
									   directory)) > 0;
		adopt_vm_close(&vm);
		if (!ours)
			return job_fail(m->job,
					"libvirt has another VM with the name %s or the UUID %s; "
					"undefine it, or delete %s and restore with --as NAME",
					domain, uuid, directory);
		return EX_DONE;
	}
	int rc = dir_give_to_root(directory);
	if (rc < 0)
		return job_fail(m->job, "cannot change %s: %s", directory, strerror(-rc));
	if (vt_tpm_release(domain, uuid, directory, &fail) < 0)
		return job_fail(m->job, "%s", fail.text);
	if (job_try(m->job, JOB_CALL_MS, VIRSH("define", "--file", path)) == 0)
		return EX_DONE;
	return job_fail(m->job, "libvirt does not accept %s, which you can edit: %s", path,
			vt_conf_trim(m->job->output));
}

static enum exit_code define(struct making *m)
{
	struct vt_fail doubt, fail = {.text = "it is not XML"};
	const char *path = VT_WORD("%s/%s.xml", m->conf.directory, m->r->backup->domain);
	char *xml = vm_read_file(path, &doubt, &fail);
	DEF_AUTO struct def_vm def = def_read(xml);
	free(xml);
	if (!def.valid)
		return job_fail(m->job, "cannot read %s: %s", path, fail.text);
	return define_as(m, path, def.uuid);
}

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

/* Returns those settings of the backup's unit file that fit any pair, or NULL if it has none. */
static char *portable_settings(const struct making *m)
{
	char text[VT_CONF_FILE_MAX];
	const char *files = m->conf.directory;
	g_autofree char *data = g_strconcat(m->conf.store, "/data", NULL);
	if (protect_is_unit(m->name))
		files = data;
	const char *path = VT_WORD("%s/" RESTORE_OLD_SETTINGS, files);
	if (vt_read_file(path, text, sizeof text, NULL) < 0)
		return NULL;
	GString *changes = g_string_new("");
	vt_unitconf_pairs(text, path, add_if_portable, changes, NULL);
	return g_string_free(changes, changes->len == 0);
}

static enum exit_code protect(struct making *m, struct protect *p)
{
	const struct restore *r = m->r;
	const char *settings = VT_WORD("%s/" RESTORE_OLD_SETTINGS, m->conf.directory);
	p->job.subject = r->backup->domain;
	p->directory = m->conf.directory;
	p->stays_off = r->as;
	g_autofree char *portable = portable_settings(m);
	p->settings = portable;
	enum exit_code code = protect_one(p);
	p->job.subject = m->name;
	if (code != EX_DONE)
		return code;
	job_record_discard(m->conf.directory); /* of release 0.5.0 */
	vt_task_note_restored(m->name, r->backup->source);
	job_print(m->job, "is restored from %s", r->backup->source);
	if (p->settings)
		job_print(m->job,
			  "has its old settings, apart from those that name a host, a network or "
			  "another VM; all of them are in %s",
			  settings);
	else if (portable)
		job_print(m->job,
			  "its old settings are in %s; `vmtwin set` takes them, or says why not",
			  settings);
	p->settings = NULL;
	if (r->as)
		job_print(m->job,
			  "is off, because its guest has the IP addresses of %s. To start it: %s",
			  r->unit, VT_SHELL("vmtwin", "start", m->name));
	return EX_DONE;
}

/* Returns true, and takes over its backup, if an earlier run has got as far as the directory. */
static bool resumes(const struct making *m)
{
	struct job_record old;
	const char *files = m->conf.directory;
	g_autofree char *data = g_strconcat(m->conf.store, "/data", NULL);
	if (protect_is_unit(m->name))
		files = data;
	if (!job_record_find(&old, m->name, files) || old.job.phase != VT_RESTORE_NEW_PROTECTING ||
	    !restore_is_same(m->r, &old.backup) || dir_kind(files) != DIR_FILLED ||
	    (old.job.began && strcmp(old.job.host, m->job->self) != 0))
		return false;
	*m->r->backup = old.backup;
	return true;
}

static enum exit_code make(struct making *m, struct protect *p, bool is_resumed)
{
	char parent[DIR_PATH_MAX];
	struct restore *r = m->r;
	r->task = vt_task_begin(r->unit, VT_TASK_RESTORE);
	dir_parent(parent, m->conf.directory);
	const char *work = VT_WORD("%s/" JOB_FETCH_DIR, parent, m->name);
	if (is_resumed) {
		job_print(m->job, "finishing the restore of %s", r->backup->source);
		if (restore_enter_protecting(r) != EX_DONE)
			return EX_FAILED;
	} else if (fetch(m, work) != EX_DONE) {
		return EX_FAILED;
	}
	dir_remove_tree(work, NULL);
	if (!protect_is_unit(m->name) && define(m) != EX_DONE)
		return EX_FAILED;
	job_unlock(m->job);
	return protect(m, p);
}

static bool has_files_on_other_host(const struct making *m)
{
	struct job_record old;
	return job_record_find(&old, m->name, NULL) && old.job.phase == VT_RESTORE_NEW_PROTECTING &&
	       strcmp(old.job.host, m->job->self) != 0 && restore_is_same(m->r, &old.backup);
}

static enum exit_code restore(struct making *m, struct protect *p)
{
	enum exit_code code;
	job_set_interrupt_message(JOB_NOT_BEGUN);
	if (has_files_on_other_host(m) && !job_is_relayed() && job_other_node(m->job)) {
		g_auto(GStrv) words = g_strsplit(m->job->record.words, "\n", -1);
		return job_relay_job(m->job, m->job->other, (const char *const *)words);
	}
	if (wait_for_adoption(m->job) != EX_DONE || plan(m, p) != EX_DONE)
		return EX_FAILED;
	bool is_resumed = resumes(m);
	if (!is_resumed && job_is_relayed())
		return job_fail(m->job, "type a new VM's restore on %s", m->job->self);
	if (!is_resumed &&
	    (check_name(m) != EX_DONE || restore_choose(m->r) != EX_DONE || ask(m) != EX_DONE))
		return EX_FAILED;
	if (job_detach(m->job, &code) || !gate_pass(m->job, &code))
		return code;
	return make(m, p, is_resumed);
}

enum exit_code restore_new_vm(const struct vt_call *call, struct restore *r, struct protect *p)
{
	struct making m = {.r = r, .job = r->job, .name = r->as ? r->as : r->unit};
	if (gate_open(m.job, call, VT_JOB_RESTORE_NEW) != EX_DONE)
		return EX_BAD_USAGE;
	m.job->subject = m.job->unit = m.name;
	enum exit_code code = job_begin(m.job);
	if (code == EX_DONE)
		code = restore(&m, p);
	return gate_close(m.job, code);
}
