// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin unprotect: takes the VM out of the cluster, gives it back to libvirt on the host with the
 * newest copy, and only then removes the unit from the other host. No file of the VM is deleted.
 */
#include <stdio.h>
#include <string.h>

#include "base/text/shell.h"
#include "commands/job/configure.h"
#include "commands/job/may_stop.h"
#include "commands/job/rules.h"
#include "vm/running/domain.h"
#include "vm/snapshot/files.h"
#include "vm/inventory/next_start.h"

struct side {
	char host[VT_HOST_NAME_MAX + 1];
	bool has_unit, empty; /* empty: protect did not get further than this */
	struct vt_unitconf conf;
	char file[VT_CONF_FILE_MAX];
};

struct unprotect {
	struct job job; /* its subject is the unit */
	bool dry_run;
	bool had_primary;    /* the cluster has told which host has the VM */
	struct side side[2]; /* the first is the host that should keep the VM */
};

static enum exit_code ask(struct unprotect *u, const struct side *side, const char *what)
{
	return job_errand(&u->job, ERRAND(side->host, what, u->job.subject));
}

static enum exit_code inspect_host(struct unprotect *u, struct side *side, const char *host)
{
	struct job *job = &u->job;
	struct vt_fail fail = {0};
	snprintf(side->host, sizeof side->host, "%s", host);
	if (job_need_online(job, host) != EX_DONE)
		return EX_FAILED;
	int code = job_try_errand(job, ERRAND(host, "file", job->subject));
	side->has_unit = code == EX_DONE;
	if (code == EX_NO_ANSWER)
		return EX_DONE;
	if (code < 0)
		return EX_FAILED;
	if (code != EX_DONE)
		return job_fail(job, "on %s: %s", host, job->output);
	if (vt_unitconf_parse(&side->conf, job->subject, job->output, host, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	snprintf(side->file, sizeof side->file, "%s", job->output);
	if (side->conf.drbd)
		return job_fail(job, "it is on DRBD; run `vmtwin-config remove %s`", job->subject);
	return EX_DONE;
}

static enum exit_code inspect_both_hosts(struct unprotect *u)
{
	struct job *job = &u->job;
	struct side *here = &u->side[0], *there = &u->side[1];
	if (inspect_host(u, here, job->self) != EX_DONE)
		return EX_FAILED;
	const char *peer;
	if (here->has_unit)
		peer = vt_unitconf_peer(&here->conf, job->self);
	else
		peer = job_other_node(job);
	if (peer && inspect_host(u, there, peer) != EX_DONE)
		return EX_FAILED;
	if (!here->has_unit && !there->has_unit)
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on %s host; `vmtwin status` lists the units",
				job->subject, peer ? "either" : "this");
	return EX_DONE;
}

static void swap_sides(struct unprotect *u)
{
	const struct side first = u->side[0];
	u->side[0] = u->side[1];
	u->side[1] = first;
}

/* Puts the VM's host first. Returns false if the cluster has no resource of the unit. */
static bool find_in_cluster(struct unprotect *u)
{
	const struct pacemaker_state *v = u->job.crm;
	char mirror[VT_UNIT_NAME_MAX + 16];
	bool found = false;
	snprintf(mirror, sizeof mirror, "%s-mirror", u->job.subject);
	for (const struct pacemaker_resource *r = v->resource; r < v->resource + v->resources;
	     r++) {
		bool is_mirror = strcmp(r->id, mirror) == 0;
		found |=
		    is_mirror || (r->kind == PACEMAKER_VM && strcmp(r->id, u->job.subject) == 0);
		u->had_primary |= is_mirror && r->promoted;
		if (is_mirror && r->promoted && strcmp(r->node, u->side[1].host) == 0)
			swap_sides(u);
	}
	return found;
}

enum newest {
	NEWEST_FIRST, /* the first side's copy */
	NEWEST_NONE,
	NEWEST_UNKNOWN, /* a host did not answer; the error was printed */
};

/* Finds the newest copy by the errand "try-release", which refuses one that is known to be old. */
static enum newest find_newest(struct unprotect *u)
{
	for (int tries = 0; tries < 2; tries++, swap_sides(u)) {
		const struct errand *try = ERRAND(u->side[0].host, "try-release", u->job.subject);
		if (!u->side[0].has_unit)
			continue;
		int status = job_try_errand(&u->job, try);
		if (status <= 0)
			return status < 0 ? NEWEST_UNKNOWN : NEWEST_FIRST;
	}
	return NEWEST_NONE;
}

/*
 * For a unit that only one host has. Returns true if the VM is on the other host, because an
 * earlier run has given it back there, or because it never left.
 */
static bool is_leftover(struct unprotect *u)
{
	struct job *job = &u->job;
	if (u->side[0].has_unit)
		swap_sides(u);
	struct side *keeper = &u->side[0], *left = &u->side[1];
	bool known = keeper->host[0] &&
		     job_try_errand(job, ERRAND(left->host, "copy", job->subject)) == EX_DONE;
	enum unprotect_copy copy = unprotect_copy_of(known ? job->output : "");
	bool has_files =
	    copy == COPY_OLD && job_try_errand(job, ERRAND(keeper->host, "has-files", job->subject,
							   left->file)) == EX_DONE;
	left->empty = copy == COPY_NOTHING;
	if (unprotect_is_leftover(copy, has_files))
		return true;
	swap_sides(u); /* `vmtwin release` will report what is wrong */
	return false;
}

/*
 * A host that has died does not know that its copy is old, so it passes find_newest(). Refuses to
 * keep the first side's copy if the other host knows better.
 */
static enum exit_code check_not_behind(struct unprotect *u)
{
	struct job *job = &u->job;
	enum unprotect_copy copy[2];
	if (u->had_primary || !u->side[1].has_unit)
		return EX_DONE;
	for (int i = 0; i < 2; i++) {
		int code = job_try_errand(job, ERRAND(u->side[i].host, "copy", job->subject));
		if (code < 0)
			return EX_FAILED;
		copy[i] = unprotect_copy_of(code == EX_DONE ? job->output : "");
	}
	if (!unprotect_is_behind(copy[0], copy[1]))
		return EX_DONE;
	return vt_command_error(job->cmd, EX_FAILED,
				"%s: %s has writes that the copy on %s lacks. To keep them, type "
				"this "
				"command on %s; no file was moved",
				job->subject, u->side[1].host, u->side[0].host, u->side[1].host);
}

static enum exit_code give_back(struct unprotect *u)
{
	enum newest found = find_newest(u);
	if (found == NEWEST_UNKNOWN)
		return EX_FAILED;
	if (found == NEWEST_FIRST && check_not_behind(u) != EX_DONE)
		return EX_FAILED;
	bool done =
	    found == NEWEST_NONE && !(u->side[0].has_unit && u->side[1].has_unit) && is_leftover(u);
	struct side *keeper = &u->side[0];
	const struct vt_unitconf *conf = &u->side[done].conf;
	if (!done && ask(u, keeper, "release") != EX_DONE)
		return EX_FAILED;
	keeper->has_unit = false;
	if (u->side[1].empty)
		return EX_DONE;
	job_print(&u->job,
		  "is an ordinary VM on %s now. To start it, now and with the host, run there:",
		  keeper->host);
	printf("    %s\n", VT_SHELL("virsh", "start", VM_DOMAIN_OF_UNIT(conf)));
	printf("    %s\n", VT_SHELL("virsh", "autostart", VM_DOMAIN_OF_UNIT(conf)));
	return EX_DONE;
}

/* Removes the unit from a host. The paths are printed first, because no later run knows them. */
static enum exit_code end_unit(struct unprotect *u, const struct side *side)
{
	if (side->empty) {
		job_print(&u->job, "was never protected; its empty unit on %s is removed",
			  side->host);
		return ask(u, side, "destroy");
	}
	job_print(&u->job,
		  "%s keeps a copy that may be old; do not start that. When you have seen the VM "
		  "run on %s, delete the copy, and its definition if it has one, on %s:",
		  side->host, vt_unitconf_peer(&side->conf, side->host), side->host);
	printf("    %s\n", VT_SHELL("rm", "-r", side->conf.directory, side->conf.store));
	printf("    %s\n",
	       VT_SHELL("virsh", "undefine", VM_DOMAIN_OF_UNIT(&side->conf), "--nvram"));
	return ask(u, side, "destroy");
}

/* Without its unit the snapshot could be neither used nor deleted, nor follow a new name. */
static enum exit_code check_no_snapshot(struct unprotect *u, const struct vt_unitconf *conf)
{
	if (!snapshot_of(conf, VT_WORD("%s/data", conf->store)).time)
		return EX_DONE;
	return job_fail(&u->job,
			"it has a snapshot, which libvirt does not know: a definition from before "
			"that would lose data. First run `%s`",
			VT_SHELL("vmtwin", "snapshot", conf->name, "--delete"));
}

/* `vmtwin release` would refuse that only after the VM has left the cluster. */
static enum exit_code check_images(struct unprotect *u, const struct vt_unitconf *conf)
{
	struct vt_fail why = {0};
	const struct pacemaker_resource *vm = vm_find(u->job.crm, conf->name, conf->domain);
	if (vm && vm->node[0])
		return EX_DONE;
	RECORDS_AUTO struct records *r =
	    records_of_unit(conf, VT_WORD("%s/data", conf->store), NULL);
	g_autofree char *xml = records_next_definition(r, &why);
	if (xml || !r->unclear.target)
		return EX_DONE;
	return job_fail(&u->job, "%s; first decide that with `%s`", why.text,
			VT_SHELL("vmtwin", "force-start", conf->name));
}

static enum exit_code unprotect(struct unprotect *u)
{
	struct job *job = &u->job;
	job_set_interrupt_message(JOB_NOT_BEGUN);
	enum exit_code code = job_lock(job, NULL);
	if (code == EX_DONE)
		code = inspect_both_hosts(u);
	if (code == EX_DONE && !u->dry_run)
		code = job_claim(job, job->subject);
	if (code != EX_DONE)
		return code;
	const struct side here = u->side[0];
	bool in_cluster = find_in_cluster(u);
	/* `vmtwin release` checks that too, but only after the VM has left the cluster. */
	if (in_cluster && here.has_unit && job_need_finished(job, &here.conf) != EX_DONE)
		return EX_FAILED;
	if (in_cluster && here.has_unit &&
	    (check_no_snapshot(u, &here.conf) != EX_DONE || check_images(u, &here.conf) != EX_DONE))
		return EX_FAILED;
	if (in_cluster && (job_may_stop(job, &(struct job_stop){.unit = job->subject}) != EX_DONE ||
			   job_remove(job, true) != EX_DONE))
		return EX_FAILED;
	if (in_cluster)
		job_print(job,
			  "is shut down, for as long as its guest needs, and taken out of the "
			  "cluster; it stays on %s",
			  u->side[0].host);
	if (u->dry_run) {
		puts("nothing was changed (--dry-run)");
		return EX_DONE;
	}
	job_begin_change(job);
	if (in_cluster)
		code = job_remove(job, false);
	if (code == EX_DONE)
		code = give_back(u);
	for (int i = 0; i < 2 && code == EX_DONE; i++)
		if (u->side[i].has_unit)
			code = end_unit(u, &u->side[i]);
	return code;
}

enum exit_code unprotect_command(const struct vt_call *call)
{
	struct unprotect u = {.job.cmd = call->cmd};
	u.dry_run = vt_given(call, "dry-run");
	u.job.subject = call->unit;
	enum exit_code code = job_begin(&u.job);
	if (code == EX_DONE)
		code = unprotect(&u);
	return job_end(&u.job, code);
}

const char unprotect_help[] =
    "Usage: vmtwin unprotect UNIT [--dry-run]\n\n"
    "Shuts the VM down, takes it out of the cluster, and leaves an ordinary libvirt VM on\n"
    "the host that ran it. No file of the VM is deleted: the command says what remains on\n"
    "the other host, and how to delete that. If it was interrupted, run it again.\n\n"
    "  --dry-run   check, and change nothing\n\n"
    "Exit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 4 no such unit, 64\n"
    "wrong usage.\n";
