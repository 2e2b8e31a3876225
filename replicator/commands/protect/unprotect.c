// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin unprotect: takes the VM out of the cluster, gives it back to libvirt on the host with the
 * newest copy, and only then removes the unit from the other host. No file of the VM is deleted.
 */
#include "commands/job/configure.h"
#include "commands/job/copies.h"
#include "commands/job/gate.h"
#include "commands/job/phase.h"
#include "commands/job/rules.h"
#include "vm/inventory/next_start.h"
#include "vm/running/domain.h"

struct side {
	const char *host;
	bool has_unit;
	struct vt_unitconf conf; /* the other host's, if it has no unit */
};

struct unprotect {
	struct job job;
	struct side here, there;
};

static enum exit_code tell(struct unprotect *u, const struct side *side, const char *what)
{
	return job_errand(&u->job, ERRAND(side->host, what, u->job.unit));
}

/* ---- what there is --------------------------------------------------------------------------- */

static enum exit_code inspect_host(struct unprotect *u, struct side *side, const char *host)
{
	struct job *job = &u->job;
	struct vt_fail fail = {};
	side->host = host;
	if (job_need_online(job, host) != EX_DONE)
		return EX_FAILED;
	int code = job_try_errand(job, ERRAND(host, "file", job->unit));
	side->has_unit = code == EX_DONE;
	if (code == EX_NO_ANSWER)
		return EX_DONE;
	if (code < 0)
		return EX_FAILED;
	if (code != EX_DONE)
		return job_fail(job, "on %s: %s", host, job->output);
	if (vt_unitconf_parse(&side->conf, job->unit, job->output, host, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	if (side->conf.drbd)
		return job_fail(job, "it is on DRBD; run `vmtwin-config remove %s`", job->unit);
	return EX_DONE;
}

static enum exit_code inspect_both_hosts(struct unprotect *u)
{
	struct job *job = &u->job;
	const char *peer = job_other_node(job);
	if (inspect_host(u, &u->here, job->self) != EX_DONE ||
	    (peer && inspect_host(u, &u->there, peer) != EX_DONE))
		return EX_FAILED;
	if (!u->here.has_unit)
		u->here.conf = u->there.conf;
	if (!u->there.has_unit)
		u->there.conf = u->here.conf;
	if (!u->here.has_unit && !u->there.has_unit && job->verdict == VT_GATE_FREE)
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on %s host; `vmtwin status` lists the units",
				job->unit, peer ? "either" : "this");
	return EX_DONE;
}

static bool is_in_cluster(const struct job *job)
{
	return job_has_mirror(job, job->unit, &(bool){false}) ||
	       vm_find(job->crm, job->unit, job->unit);
}

/* Without its unit the snapshot could be neither used nor deleted, nor follow a new name. */
static enum exit_code check_no_snapshot(struct unprotect *u, const struct vt_unitconf *conf)
{
	char deletion[VT_SNAPSHOT_TEXT];
	const struct vt_snapshots line = copies_find_snapshots(&u->job);
	if (!vt_snapshots_sum(&line).time)
		return EX_DONE;
	return job_fail(&u->job,
			"it has a snapshot, which libvirt does not know: a definition from before "
			"that would lose data. First run `%s`",
			vt_snapshot_deletion(&line, line.item, conf->name, deletion));
}

/* `vmtwin release` would refuse that only after the VM has left the cluster. */
static enum exit_code check_images(struct unprotect *u, const struct vt_unitconf *conf)
{
	struct vt_fail why = {};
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

static enum exit_code check_in_cluster(struct unprotect *u)
{
	struct job *job = &u->job;
	if (u->here.has_unit && (check_no_snapshot(u, &u->here.conf) != EX_DONE ||
				 check_images(u, &u->here.conf) != EX_DONE))
		return EX_FAILED;
	if (job_remove(job, true) != EX_DONE)
		return EX_FAILED;
	job_print(job,
		  "is shut down, for as long as its guest needs, and taken out of the cluster; it "
		  "stays on %s",
		  job->primary[0] ? job->primary : "the host with the newest copy");
	return EX_DONE;
}

/* ---- the copy that stays --------------------------------------------------------------------- */

/* Sets the record's keeper. It stays "" if the unit never got the VM's files. */
static enum exit_code choose_keeper(struct unprotect *u)
{
	struct job *job = &u->job;
	struct copies copies;
	const struct vt_unitconf *conf = &u->here.conf;
	if (copies_read(job, conf, &copies) != EX_DONE)
		return EX_FAILED;
	enum unprotect_keeper keeper =
	    unprotect_choose(&copies.here, &copies.there,
			     (unsigned)vt_unitconf_slot(conf, job->self));
	if (keeper == KEEPER_FORK)
		return copies_refuse_fork(job);
	if (keeper == KEEPER_UNUSABLE)
		return job_fail(job,
				"neither host is known to have all of its data. To keep one host's "
				"files as they are, run `%s` there",
				VT_SHELL("vmtwin", "release", job->unit, "--force"));
	if (keeper == KEEPER_NOBODY)
		return EX_DONE;
	const struct side *side = keeper == KEEPER_HERE ? &u->here : &u->there;
	g_strlcpy(job->record.keeper, side->host, sizeof job->record.keeper);
	if (!side->has_unit)
		return EX_DONE;
	return tell(u, side, "try-release");
}

static enum exit_code give_back(struct unprotect *u, const struct side *keeper)
{
	if (keeper->has_unit && tell(u, keeper, "release") != EX_DONE)
		return EX_FAILED;
	job_print(&u->job,
		  "is an ordinary VM on %s now. To start it, now and with the host, run there:",
		  keeper->host);
	printf("    %s\n", VT_SHELL("virsh", "start", VM_DOMAIN_OF_UNIT(&keeper->conf)));
	printf("    %s\n", VT_SHELL("virsh", "autostart", VM_DOMAIN_OF_UNIT(&keeper->conf)));
	return EX_DONE;
}

static enum exit_code end_unit(struct unprotect *u, const struct side *side)
{
	const char *keeper = u->job.record.keeper;
	if (!side->has_unit || strcmp(side->host, keeper) == 0)
		return EX_DONE;
	if (!keeper[0]) {
		job_print(&u->job, "was never protected; its empty unit on %s is removed",
			  side->host);
		return tell(u, side, "destroy");
	}
	job_print(&u->job,
		  "%s keeps a copy that may be old; do not start that. When you have seen the VM "
		  "run on %s, delete the copy with its definition:",
		  side->host, keeper);
	printf("    %s\n", VT_SHELL("vmtwin", "leftovers", "--delete",
				    VT_WORD("%s:%s", side->host, side->conf.directory)));
	return tell(u, side, "leave-copy");
}

static enum exit_code release(struct unprotect *u, bool is_decided)
{
	struct job *job = &u->job;
	const char *keeper = job->record.keeper;
	if (!u->here.has_unit && !u->there.has_unit) {
		job_print(job, "is a unit on neither host any more");
		return EX_DONE;
	}
	if (is_decided)
		g_strlcpy(job->record.keeper, job->earlier.keeper, sizeof job->record.keeper);
	if ((!is_decided && choose_keeper(u) != EX_DONE) ||
	    job_phase(job, VT_UNPROTECT_RELEASING) != EX_DONE)
		return EX_FAILED;
	if (keeper[0] &&
	    give_back(u, strcmp(keeper, job->self) == 0 ? &u->here : &u->there) != EX_DONE)
		return EX_FAILED;
	if (end_unit(u, &u->there) != EX_DONE)
		return EX_FAILED;
	return end_unit(u, &u->here);
}

/* The other host has its own record, which tells what is left to do when it returns. */
static enum exit_code finish_alone(struct unprotect *u)
{
	struct job *job = &u->job;
	if (inspect_host(u, &u->here, job->self) != EX_DONE)
		return EX_FAILED;
	if (u->here.has_unit && strcmp(job->earlier.keeper, job->self) != 0)
		return job_fail(
		    job,
		    "it was to stay on %s, which is not in the cluster; switch that host "
		    "on. If it is lost, run `%s`, which keeps this host's files, and then "
		    "this command again",
		    job->other, VT_SHELL("vmtwin", "release", job->unit, "--force"));
	if (u->here.has_unit && !job->dry_run && give_back(u, &u->here) != EX_DONE)
		return EX_FAILED;
	job_print(job, "when %s returns, run this command there too", job->other);
	return EX_DONE;
}

static enum exit_code unprotect(void *ctx)
{
	struct unprotect *u = ctx;
	struct job *job = &u->job;
	if (job_resumed_phase(job) == VT_UNPROTECT_RELEASING && job_other_node(job) &&
	    !job_is_online(job, job->other))
		return finish_alone(u);
	enum exit_code code = inspect_both_hosts(u);
	if (code != EX_DONE)
		return code;
	bool in_cluster = is_in_cluster(job);
	if (in_cluster && check_in_cluster(u) != EX_DONE)
		return EX_FAILED;
	if (job->dry_run) {
		puts("nothing was changed (--dry-run)");
		return EX_DONE;
	}
	if (in_cluster && job_leave_cluster(job, VT_UNPROTECT_LEAVING) != EX_DONE)
		return EX_FAILED;
	return release(u, !in_cluster && job_resumed_phase(job) == VT_UNPROTECT_RELEASING);
}

enum exit_code unprotect_command(const struct vt_call *call)
{
	struct unprotect u = {.here.has_unit = false};
	return gate_run(&u.job, call,
			&(struct job_plan){VT_JOB_UNPROTECT, vt_given(call, "dry-run"),
					   .steps = unprotect, .ctx = &u});
}

const char unprotect_help[] =
    "Usage: vmtwin unprotect UNIT [--dry-run]\n\n"
    "Shuts the VM down, takes it out of the cluster, and leaves an ordinary libvirt VM on\n"
    "the host that ran it. No file of the VM is deleted: the command says what remains on\n"
    "the other host, and how to delete that.\n\n"
    "  --dry-run   check, and change nothing\n\n"
    "Exit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 4 no such unit, 64\n"
    "wrong usage.\n";
