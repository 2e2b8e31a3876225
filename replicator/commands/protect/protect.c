// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin protect. The other host gets its empty copy first, while the VM still runs. From then on
 * that host is not needed: if it fails, the VM is adopted and started here all the same.
 */
#include "commands/protect/protect.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/conf/unit_names.h"
#include "base/conf/unitfile.h"
#include "base/files/dir.h"
#include "base/os/domain_files.h"
#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/text/shell.h"
#include "base/unit_paths.h"
#include "commands/job/configure.h"
#include "commands/job/domains.h"
#include "commands/job/may_stop.h"
#include "commands/protect/protect_disks.h"
#include "commands/job/rules.h"
#include "vm/trial/record.h"
#include "vm/unit/dirs.h"
#include "commands/job/copies.h"
#include "commands/job/gate.h"
#include "commands/job/phase.h"
#include "vm/unit/former.h"

#define ASK_AGAIN_POLLS 5	    /* a guest that is booting misses the request to shut down */
#define ADOPT_MS (24 * 3600 * 1000) /* it may copy images from another file system */
#define WORDS_MAX 20

/* Appends the options whose values are not NULL, and then the VM's name, to a command. */
static void add_words(const struct protect *p, const char *words[WORDS_MAX], const char *port,
		      const char *option, const char *value)
{
	const char *const more[][2] = {{"--unit", p->unit},
				       {"--directory", p->directory},
				       {"--port", port},
				       {option, value}};
	while (*words)
		words++;
	for (size_t i = 0; i < sizeof more / sizeof more[0]; i++)
		if (more[i][1]) {
			*words++ = more[i][0];
			*words++ = more[i][1];
		}
	words[0] = "--";
	words[1] = p->job.subject;
}

/* Sets the message that Ctrl-C prints from now on. */
static void if_interrupted(const struct protect *p, const char *state)
{
	static char text[512];
	job_set_interrupt_message(JOB_HALF_DONE);
	vt_message(text, sizeof text, "%s %s; the same command finishes the job", p->job.subject,
		   state);
	vt_replace_control_chars(text);
	job_set_interrupt_message(text);
}

/*
 * Runs `vmtwin adopt` in its own process, so that a copy of hours outlives the terminal. It gets
 * the planned port, because a lower one may have become free since the other host got that.
 */
static enum exit_code adopt(struct protect *p, bool ahead)
{
	const char *argv[WORDS_MAX] = {VMTWIN,	    "adopt",	    "--host",
				       p->job.self, "--copy-bases", ahead ? "--ahead" : NULL};
	const char *planned = VT_WORD("%u", p->outline.conf.port);
	add_words(p, argv, protect_is_unit(p->unit) ? p->port : planned, "--hosts", p->hosts);
	return job_run(&p->job, ADOPT_MS, argv);
}

/* Relays the command to the only host that can have the VM. That host does all but the waiting. */
static enum exit_code relay(struct protect *p, const char *host)
{
	const char *words[WORDS_MAX] = {"protect", p->dry_run ? "--dry-run" : NULL};
	add_words(p, words, p->port, "--to", p->job.self);
	gate_step_back(&p->job);
	job_print(&p->job, "is not on %s; asking %s", p->job.self, host);
	return job_relay_job(&p->job, host, words);
}

static enum exit_code ask_peer(struct protect *p, const char *what)
{
	return job_errand(&p->job, ERRAND(p->peer, what, p->unit, p->file, p->definition));
}

/* ---- a VM that is no unit yet ---------------------------------------------------------------- */

/* A VM counts as running while libvirt does not answer. */
static bool runs(struct job *job)
{
	return job_find_domain(job, JOB_RUNNING_NAME, job->subject) != 0;
}

/* The VM is never switched off by force, because the guest may be installing updates. */
static enum exit_code shut_down(struct protect *p)
{
	struct job *job = &p->job;
	uint64_t end_ns = vt_boottime_in_ms(JOB_GUEST_MS);
	job_print(job, "shutting it down; the cluster starts it again");
	for (unsigned polls = 0; runs(job); polls++) {
		if (vt_boottime_ns() > end_ns)
			return job_fail(job,
					"the guest does not shut down; shut it down from inside");
		if (polls == JOB_SLOW_POLLS)
			job_print(job,
				  "its guest has %d minutes for that; to end it at once, run on "
				  "%s: %s",
				  JOB_GUEST_MS / 60000, job->self,
				  VT_SHELL("virsh", "destroy", VT_DOMAIN_HERE(job->subject)));
		if (polls % ASK_AGAIN_POLLS == 0)
			job_try(job, JOB_CALL_MS,
				VIRSH("shutdown", "--domain", VT_DOMAIN_HERE(job->subject)));
		poll(NULL, 0, JOB_POLL_MS);
	}
	p->left_off = true;
	return EX_DONE;
}

bool protect_is_unit(const char *unit)
{
	return access(VT_UNIT_FILE(VT_UNIT_DIR, unit), F_OK) == 0;
}

bool protect_is_elsewhere(struct job *job, const char *vm)
{
	return job_find_domain(job, JOB_ANY_NAME, vm) == 0;
}

static bool would_take_settings(struct protect *p)
{
	struct draft draft = {.dir = "", .quiet = true};
	const char *path = VT_UNIT_FILE(VT_UNIT_DIR, p->unit);
	bool takes =
	    vt_read_file(path, p->file, sizeof p->file, NULL) == 0 &&
	    vt_unitfile_edit(p->file, p->unit, path, p->settings, &(struct vt_fail){}) == 0 &&
	    draft_begin(&p->job, &draft, p->unit) == EX_DONE &&
	    vt_put_file(draft.dir, VT_WORD("%s.conf", p->unit), p->file, 0600) == 0 &&
	    job_apply(&p->job, &draft, ARGV(p->unit)) == EX_DONE;
	draft_end(&draft);
	return takes;
}

/* They are written before the unit starts, so all of them take effect without a restart. */
static enum exit_code write_settings(struct protect *p)
{
	if (p->settings && !would_take_settings(p)) {
		job_print(&p->job, "gets the default settings, because this pair refuses its own");
		p->settings = NULL;
	}
	for (const char *const *host = ARGV(p->peer, p->job.self); p->settings && *host; host++)
		if (job_errand(&p->job, ERRAND(*host, "set", p->unit, NULL, p->settings)) !=
		    EX_DONE)
			return EX_FAILED;
	return EX_DONE;
}

static enum exit_code apply(struct protect *p)
{
	job_begin_change(&p->job);
	if (write_settings(p) != EX_DONE)
		return EX_FAILED;
	enum exit_code code = job_add(&p->job, p->unit, p->stays_off);
	p->left_off &= code != EX_DONE;
	return code;
}

/* Makes the copies that take long, before the VM is shut down. */
static enum exit_code copy_ahead(struct protect *p)
{
	if (p->outline.disks > 0 && protect_disks_copy(&p->job, &p->outline) != EX_DONE)
		return EX_FAILED;
	if (!p->outline.has_bases)
		return EX_DONE;
	job_print(&p->job, "copying the images that it is based on, while it runs");
	return adopt(p, true);
}

static bool store_has(const struct vt_unitconf *conf, const char *name, int kind)
{
	char path[DIR_PATH_MAX];
	return conf->store[0] && dir_join(path, conf->store, name) == 0 && dir_kind(path) == kind;
}

/* The kept copies are mentioned because they may be large, and are in a hidden directory. */
static void print_kept_copies(struct protect *p)
{
	if (!store_has(&p->outline.conf, ADOPT_AHEAD, DIR_FILLED))
		return;
	former_record(&p->outline.conf, false);
	job_print(&p->job,
		  "the copies of its bases stay in %s/" ADOPT_AHEAD
		  " for the next run; if there will be none, see `vmtwin leftovers`",
		  p->outline.conf.store);
}

/* It may run on either host if the cluster has its mirror. */
static bool runs_anywhere(struct protect *p)
{
	struct status_overview overview;
	const struct status_unit *unit = job_overview(&overview, p->unit);
	return runs(&p->job) ||
	       (unit && (unit->host[0].vm_runs == 1 || unit->host[1].vm_runs == 1));
}

/* A VM that is off may be a template, which one boot would spoil. Other jobs decide themselves. */
static void choose_state(struct protect *p, bool running)
{
	const struct job_record *earlier = &p->job.earlier;
	if (p->job.kind != VT_JOB_PROTECT)
		return;
	bool shut_down_by_job = earlier->job.phase == VT_PROTECT_ADOPTING && earlier->starts;
	p->job.record.starts = running || shut_down_by_job;
	p->stays_off = !p->job.record.starts;
}

/* A job that makes the VM has a record of its own. */
static enum exit_code enter_phase(struct protect *p)
{
	if (p->job.kind == VT_JOB_PROTECT)
		return job_phase(&p->job, VT_PROTECT_ADOPTING);
	job_begin_change(&p->job);
	return EX_DONE;
}

static enum exit_code make_unit(struct protect *p)
{
	struct job *job = &p->job;
	if (runs(job))
		if_interrupted(p, "still runs, and is not protected; a copy of a disk that has "
				  "begun goes on");
	else
		if_interrupted(p, "is OFF, as it was before, and is not protected");
	if (job_need_online(job, p->peer) != EX_DONE ||
	    (!p->dry_run && protect_disks_resume(job) != EX_DONE) ||
	    job_may_stop_plain(job, job->subject) != EX_DONE || protect_plan(p) != EX_DONE)
		return EX_FAILED;
	bool ran = runs(job);
	if (ran && !p->dry_run &&
	    (copy_ahead(p) != EX_DONE || job_may_stop_plain(job, job->subject) != EX_DONE))
		return EX_FAILED;
	choose_state(p, ran);
	job->changed = !p->dry_run;
	if (protect_start_networks(p) != EX_DONE)
		return EX_FAILED;
	if (p->dry_run) {
		printf("  %s has all that the VM needs, and gets a copy\n  %s%s\n", p->peer,
		       p->stays_off ? "the VM stays off" : "the cluster starts the VM",
		       ran ? ", after it has been shut down" : "");
		return EX_DONE;
	}
	if (enter_phase(p) != EX_DONE || ask_peer(p, "create") != EX_DONE ||
	    (ran && shut_down(p) != EX_DONE))
		return EX_FAILED;
	enum exit_code code = adopt(p, false);
	if (code != EX_DONE && ran && !protect_is_unit(p->unit) &&
	    job_try(job, JOB_CALL_MS, VIRSH("start", "--domain", VT_DOMAIN_HERE(job->subject))) ==
		0) {
		job_print(job, "runs again as before, and is not protected");
		p->left_off = false;
		job->record.starts = false; /* if it is off next time, a person has wanted that */
		enter_phase(p);
	}
	if (code != EX_DONE)
		return code;
	return apply(p);
}

/* ---- one that is: after an interrupted run, adopt or create ---------------------------------- */

/* The VM may have run there since `vmtwin release`, so this host's copy must never be started. */
static enum exit_code check_not_given_back(struct protect *p)
{
	struct copies copies;
	if (!copies_try_read(&p->job, &p->conf, &copies) ||
	    copies.there.files != UNIT_FILES_OUTSIDE || copies.there.durable.standing == 0 ||
	    memcmp(copies.here.durable.unit_id, copies.there.durable.unit_id,
		   sizeof copies.here.durable.unit_id) != 0 ||
	    copies_newest(&copies) == CORE_NEWEST_A)
		return EX_DONE;
	return job_fail(&p->job,
			"it is an ordinary VM on %s, and this host has only an old copy; first run "
			"`%s`",
			p->peer, VT_SHELL("vmtwin", "unprotect", p->unit));
}

static enum exit_code complete_unit(struct protect *p)
{
	struct job *job = &p->job;
	struct vt_fail fail = {};
	if (vt_read_file(VT_UNIT_FILE(VT_UNIT_DIR, p->unit), p->file, sizeof p->file, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	vt_unitconf_make_plain(p->file, p->file);
	if (job_need_online(job, p->peer) != EX_DONE)
		return EX_FAILED;
	int there = job_try_errand(job, ERRAND(p->peer, "file", p->unit));
	if (there < 0)
		return EX_FAILED;
	if (there != EX_DONE && there != EX_NO_ANSWER)
		return job_fail(job, "on %s: %s", p->peer, job->output);
	if (check_not_given_back(p) != EX_DONE)
		return EX_FAILED;
	if (there != EX_DONE && ask_peer(p, p->dry_run ? "try-create" : "create") != EX_DONE)
		return EX_FAILED;
	job_print(job, "is a unit already, and is given to the cluster");
	choose_state(p, runs_anywhere(p));
	job->changed = !p->dry_run;
	if (p->dry_run)
		return EX_DONE;
	if (enter_phase(p) != EX_DONE)
		return EX_FAILED;
	if (store_has(&p->conf, "adopting", DIR_OTHER)) {
		enum exit_code code = adopt(p, false);
		if (code != EX_DONE)
			return code;
	}
	return apply(p);
}

/* ---- the job --------------------------------------------------------------------------------- */

/* A unit's name stands for its VM, unless a VM has that name. */
static bool means_other_vm(struct protect *p)
{
	const char *vm = p->job.subject;
	return strcmp(vm, p->conf.domain) != 0 &&
	       (strcmp(vm, p->unit) != 0 || job_find_domain(&p->job, JOB_ANY_NAME, vm) > 0);
}

/* The host that asks has derived the name without knowing the VMs of this one. */
static bool takes_name_of_other_vm(struct protect *p)
{
	const char *vm = p->job.subject;
	return job_is_relayed() && strcmp(vm, p->unit) != 0 &&
	       strcmp(vt_unit_name_for(VT_UNIT_DIR, vm, NULL, NULL).text, p->unit) == 0 &&
	       !protect_is_elsewhere(&p->job, vm) &&
	       job_find_domain(&p->job, JOB_ANY_NAME, p->unit) > 0;
}

/* All units use the cluster's order, because the keys ring0 and so on follow that order. */
bool protect_find_hosts(struct protect *p)
{
	struct job *job = &p->job;
	if (!p->peer)
		p->peer = job_other_node(job);
	if (!p->peer || strcmp(p->peer, job->self) == 0)
		return false;
	bool first = job_node(job, job->self) < job_node(job, p->peer);
	snprintf(p->hosts, sizeof p->hosts, "%s %s", first ? job->self : p->peer,
		 first ? p->peer : job->self);
	return true;
}

static enum exit_code take_step(struct protect *p, bool exists)
{
	struct job *job = &p->job;
	bool here;
	if (exists)
		here = store_has(&p->conf, "data", DIR_FILLED);
	else
		here = !protect_is_elsewhere(job, job->subject);
	const struct protect_facts facts = {
	    .is_unit = exists,
	    .drbd = p->conf.drbd,
	    .here = here,
	    .cluster_has_vm = exists && vm_find(job->crm, p->unit, p->conf.domain),
	    .cluster_has_mirror = job_has_mirror(job, p->unit, &(bool){false}),
	    .asked = job_is_relayed(),
	};
	switch (protect_decide(&facts)) {
	case PROTECT_MAKE:
		return make_unit(p);
	case PROTECT_COMPLETE:
		return complete_unit(p);
	case PROTECT_APPLY:
		if (p->dry_run)
			return EX_DONE;
		return apply(p);
	case PROTECT_NOTHING:
		p->had_it = true;
		job_print(job, "the cluster has it already");
		return job_need_online(job, p->peer);
	case PROTECT_RELAY:
		return relay(p, p->peer);
	case PROTECT_NOWHERE:
		/* A person has removed the VM of an interrupted job, so nothing is left to finish.
		 */
		if (!exists && job->passed && job->kind == VT_JOB_PROTECT &&
		    (job->verdict == VT_GATE_REPLACES ||
		     strcmp(job->earlier.words, job->record.words) == 0))
			job_end_record(job, EX_DONE);
		break;
	}
	return job_fail(job, "neither host has %s",
			exists ? "any of its files"
			       : "a VM of this name; `virsh list --all` lists a host's VMs");
}

/* Does everything up to the point where the cluster has the VM. */
static enum exit_code protect(struct protect *p)
{
	struct job *job = &p->job;
	struct vt_fail fail = {};
	bool exists = protect_is_unit(p->unit);
	if (exists && vt_unitconf_load(&p->conf, VT_UNIT_DIR, p->unit, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	if (exists && means_other_vm(p))
		return job_fail(job,
				"the unit %s has another VM, %s; give another name with --unit",
				p->unit, p->conf.domain);
	if (!exists && takes_name_of_other_vm(p))
		return job_fail(job,
				"its unit would be called %s, as another VM on %s is; run the "
				"command on that host, or give another name with --unit",
				p->unit, job->self);
	if (exists) {
		job->subject = p->conf.domain;
		p->peer = vt_unitconf_peer(&p->conf, job->self);
	}
	if (!protect_find_hosts(p))
		return job_fail(job, "name the other host with --to HOST");
	if (exists && !p->dry_run && vt_phases[job->earlier.job.phase].undo == job->kind)
		return job_return_to_cluster(job, job->earlier.starts);
	return take_step(p, exists);
}

/*
 * Asks both hosts for a trial start. Other results than the two below are no failure: the VM's own
 * host has nothing to try.
 */
static enum exit_code try_on_both(struct protect *p)
{
	struct job *job = &p->job;
	for (const char *const *host = ARGV(p->peer, job->self); *host; host++) {
		int code = job_try_errand(job, ERRAND(*host, "trial", p->unit));
		if (code < 0)
			return EX_FAILED;
		job->output[strcspn(job->output, "\n")] = '\0';
		if (code == TRIAL_EXIT_UNSURE)
			return job_fail(job,
					"it is mirrored, but a trial start on %s has no result: %s",
					*host, job->output);
		if (code == TRIAL_EXIT_FAILED)
			return job_fail(job, "it is mirrored, but would not start on %s: %s", *host,
					job->output);
	}
	return EX_DONE;
}

/* Whoever finishes the job needs no --to, and may be on either host. */
static void name_job(struct protect *p)
{
	const char *words[WORDS_MAX] = {"protect"}, **next = words + 1;
	if (strcmp(p->unit, p->job.subject) == 0 && !p->directory && !p->port)
		*next = p->unit;
	else
		add_words(p, words, p->port, NULL, NULL);
	job_record_set_words(&p->job.record, words);
	p->job.unit = p->unit;
}

/* A job that makes the VM has passed the gate itself. */
static enum exit_code protect_in_turn(struct protect *p)
{
	struct job *job = &p->job;
	enum exit_code code;
	if (!vt_unit_name_ok(p->unit))
		return job_fail(job, "that cannot be a unit's name (small letters, digits, '.', "
				     "'_', '-'); give another with --unit");
	if (job->kind != VT_JOB_PROTECT) {
		code = job_lock(job, NULL);
		if (code == EX_DONE)
			code = protect(p);
		/* The guest may run from now on, and the record's command would replace its data.
		 */
		if (code == EX_DONE && !p->stays_off)
			job_end_record(job, code);
		job_unlock(job);
		return code;
	}
	name_job(p);
	if (gate_pass(job, &code))
		code = protect(p);
	gate_leave(job, code);
	return code;
}

enum exit_code protect_one(struct protect *p)
{
	if (p->job.kind == VT_JOB_PROTECT)
		if_interrupted(p, "was not touched");
	p->outline.conf.store[0] = '\0';
	enum exit_code code = protect_in_turn(p);
	if (code != EX_DONE)
		print_kept_copies(p);
	if (p->left_off)
		job_print(&p->job, "is off, and stays off until the job is finished");
	if_interrupted(p, "belongs to the cluster, and its copy to the other host goes on");
	if (code != EX_DONE || (job_is_relayed() && p->job.kind == VT_JOB_PROTECT))
		return code;
	if (p->dry_run) {
		puts("nothing was changed (--dry-run)");
		return EX_DONE;
	}
	if (p->conf.drbd) /* its mirror has no colours */
		return job_wait(&p->job, p->unit, JOB_RUNS);
	code = job_wait(&p->job, p->unit, JOB_GREEN);
	if (code == EX_DONE)
		code = try_on_both(p);
	if (code != EX_DONE)
		return code;
	job_print_bmc_only_note(p->unit);
	job_print(&p->job, "is protected: both hosts are green");
	if (p->job.kind == VT_JOB_PROTECT && p->stays_off)
		job_print(&p->job, "is off, as it was before. To start it: %s",
			  VT_SHELL("vmtwin", "start", p->unit));
	return EX_DONE;
}
