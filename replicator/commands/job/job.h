/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The shared parts of jobs. A job is a command that does a whole task, and can be typed on either
 * host. It reaches the other host through errands. gate.h lets it begin.
 */
#ifndef VMTWIN_COMMANDS_JOB_JOB_H
#define VMTWIN_COMMANDS_JOB_JOB_H

#include <glib.h>
#include <libvirt/libvirt.h>

#include "base/report/move_time.h"
#include "base/report/progress.h"
#include "base/process/spawn.h"
#include "base/conf/unitconf.h"
#include "base/paths.h"
#include "cluster/errand/ask.h"
#include "cluster/errand/claim.h"
#include "commands/job/decide.h"
#include "cluster/pacemaker/ask.h"
#include "monitoring/status/live.h"
#include "monitoring/status/sample.h"
#include "commands/command.h"
#include "vm/job/record.h"

#define JOB_CALL_MS 120000			  /* timeout of a program that waits for no guest */
#define JOB_GUEST_MS (20 * 60 * 1000)		  /* as long as a guest may take to shut down */
#define JOB_MOVE_MS ((VT_MOVE_OWN_S + 60) * 1000) /* a live move times out before this */
#define JOB_OUTPUT_MAX (256u << 10)		  /* the size of job->output, in bytes */
#define JOB_POLL_MS 1000			  /* the interval between two polls */
#define JOB_SLOW_POLLS 20 /* polls after which a guest's shutdown is reported as slow */

#define JOB_NOT_BEGUN "nothing was changed"
#define JOB_HALF_DONE                                                                      \
	"a step that has begun may go on, and the job may be half done; the same command " \
	"finishes it"

#define VIRSH(...) ARGV("/usr/bin/virsh", "--connect", VT_LIBVIRT_URI, "--quiet", __VA_ARGS__)
#define ERRAND(...) (&(const struct errand){.host = __VA_ARGS__})

/* A running job. The functions below that return enum exit_code have printed the error. */
struct job {
	const struct vt_command *cmd;
	const char *subject;		  /* the unit or host that messages are about */
	bool changed;			  /* a change was made, so a failure leaves it half done */
	char self[VT_HOST_NAME_MAX + 1];  /* this host */
	char other[VT_HOST_NAME_MAX + 1]; /* see job_other_node */
	struct pacemaker_state *crm;	  /* Pacemaker's state at the last query */
	struct vt_fail no_crm;		  /* why job_refresh() has failed */
	/* The output of the last program or errand. It is never NULL after one has run. */
	char *output;
	struct status_sample *site; /* from the last job_survey(), or NULL before the first */
	struct errand_group claim;
	int lock; /* the descriptor of job_lock(), or 0 if no lock is held */
	char primary[VT_HOST_NAME_MAX + 1]; /* from job_find_primary(); "" if there is none */

	/* The gate fills these in. */
	enum vt_job_kind kind;
	const char *unit; /* "" for a job of the site */
	bool dry_run, force;
	bool confirmed;		      /* a person has agreed, or has given --yes */
	struct vt_unitconf conf;      /* all zeros if this host does not have the unit */
	struct pacemaker_resource vm; /* with VT_NEEDS_VM */
	virConnectPtr conn;	      /* with VT_NEEDS_LIBVIRT */
	struct job_record earlier;    /* that the unit had */
	enum vt_gate_verdict verdict; /* about that */
	struct job_record record;     /* this job's own */
	bool claimed;		      /* also if corosync does not run, so that `claim` is empty */
	bool passed, has_written;     /* the gate; its record */
	bool awaits_status;	      /* the command ends only when status shows its result */
};

/* ---- job.c ---- */

/*
 * Starts a job, which needs root and a working cluster: fills job->self and job->crm, and waits for
 * a cluster that is starting. Returns an exit code; no quorum and maintenance mode are failures.
 * Call job_end() afterwards, also after a failure.
 */
enum exit_code job_begin(struct job *job);
/* Releases the job's claim, lock and memory. Returns `code` unchanged. */
enum exit_code job_end(struct job *job, enum exit_code code);
/*
 * Starts a job whatever state the cluster is in. job->self may be "" afterwards, and Pacemaker is
 * not queried. Call job_end() afterwards.
 */
void job_begin_without_cluster(struct job *job);
/*
 * Takes this host's lock for changing `unit`, or with NULL the lock for changing any unit's
 * settings. It waits up to JOB_GUEST_MS for another job that holds it. Programs started by
 * job_try() inherit the lock, so those of a killed job are waited for too. Returns an exit code.
 */
enum exit_code job_lock(struct job *job, const char *unit);
enum job_lock_result {
	JOB_LOCK_TAKEN,
	JOB_LOCK_BUSY,	 /* another job holds it; nothing was printed */
	JOB_LOCK_FAILED, /* the error was printed */
};
/* Takes the lock of job_lock() without waiting. Returns whether it is taken, busy or failed. */
enum job_lock_result job_try_lock(struct job *job, const char *unit);
/* Releases the job's lock, if it holds one. */
void job_unlock(struct job *job);
/* Waits for the steps that killed jobs have left running on the unit. Returns an exit code. */
enum exit_code job_wait_for_steps(struct job *job, const char *unit);
/*
 * Marks this process as a step that moves the VM of job->subject, and that continues if its command
 * is killed. The mark replaces the command's claim in job->claim.
 */
void job_become_step(struct job *job);
/* Returns true if it is certain that no job or step claims the unit. */
bool job_is_unit_unclaimed(const char *unit);
/*
 * Queries Pacemaker and replaces job->crm, which invalidates pointers into the old state. Returns
 * false if Pacemaker does not answer; job->crm is then kept, and job->no_crm has the reason.
 */
bool job_refresh(struct job *job);
/* Prints an error about job->subject, and adds whether anything was changed. Returns EX_FAILED. */
enum exit_code job_fail(const struct job *job, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/*
 * Turns rc, the result of a function of pacemaker/change.h, into an exit code and returns that. It
 * prints `fail` on failure, and sets job->changed if the change was made or may still be.
 */
enum exit_code job_finish_cluster_change(struct job *job, int rc, const struct vt_fail *fail);
/* Sets the message that Ctrl-C prints before it ends the process. The text is not copied. */
void job_set_interrupt_message(const char *text);
/*
 * Makes Ctrl-C end the job's programs instead, so that it fails and removes what it has made. That
 * lasts until its next phase, which a cancelled job does not enter.
 */
void job_cancel_by_failure(void);
bool job_is_cancelled(void);
/* Prints a message about Ctrl-C, unless it is NULL, and ends the process as Ctrl-C does. */
_Noreturn void job_end_by_interrupt(const char *text);
/*
 * Records that changes begin: a later failure reports the job as half done. Ctrl-C no longer ends a
 * detached job.
 */
void job_begin_change(struct job *job);
/* Prints a line on standard output, with job->subject as its prefix. */
void job_print(const struct job *job, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/*
 * Runs a program, and stores its output and errors in job->output. Prints nothing. Returns the
 * program's exit status, or a negative errno if it could not be run, was killed or timed out.
 */
int job_try(struct job *job, int timeout_ms, const char *const argv[]);
/*
 * Runs a program whose output will be parsed. job->output gets only its standard output, or its
 * errors if it fails, because virsh warns of a missing locale or polkit even when it succeeds.
 * Prints nothing. Returns the program's exit status, or a negative errno.
 */
int job_read(struct job *job, int timeout_ms, const char *const argv[]);
/*
 * Runs a program as job_try() does. Returns EX_DONE if it exits with 0, and otherwise EX_FAILED
 * after printing its output as an error.
 */
enum exit_code job_run(struct job *job, int timeout_ms, const char *const argv[]);
/*
 * Runs an errand, and stores its output in job->output. Returns the errand's exit status without
 * printing anything, or -1 after printing an error if the errand was not answered.
 */
int job_try_errand(struct job *job, const struct errand *errand);
/*
 * Runs an errand, and stores its output in job->output. Returns EX_DONE if it succeeds, and
 * otherwise EX_FAILED after printing an error.
 */
enum exit_code job_errand(struct job *job, const struct errand *errand);

/*
 * Runs an errand that only looks on the other host, and stores its output in job->output. Prints
 * nothing. Returns its exit status, or a negative errno if that host is away or does not answer.
 */
int job_try_peer(struct job *job, const char *what, const char *unit);
/* Returns true if job_try_peer() has succeeded. */
bool job_ask_peer(struct job *job, const char *what, const char *unit);

/* Returns the host's node in job->crm, or NULL if the cluster has no such host. */
const struct pacemaker_node *job_node(const struct job *job, const char *host);
/* Returns true if job->crm has the host online. The host may be NULL. */
bool job_is_online(const struct job *job, const char *host);
/* Returns EX_DONE if job->crm has the host online and clean, or EX_FAILED after printing why. */
enum exit_code job_need_online(const struct job *job, const char *host);
/*
 * Loads any one of this host's unit files into conf; all units have the same two hosts. Returns
 * false if none can be loaded.
 */
bool job_load_any_unit(struct vt_unitconf *conf);
/*
 * Finds the other host's name: the peer of this host's units, or else the other node of a cluster
 * of two. Stores it in job->other and returns that, or returns NULL if it is not known.
 */
const char *job_other_node(struct job *job);
/* Returns true if job->crm has the unit's mirror resource, and only then sets *disabled. */
bool job_has_mirror(const struct job *job, const char *unit, bool *disabled);
/*
 * Loads the unit's file on this host into conf, and points *vm at its VM's resource in job->crm.
 * Returns an exit code: EX_NO_ANSWER if there is no such unit, and EX_FAILED if the file is bad, or
 * the cluster lacks the VM or does not manage it.
 */
enum exit_code job_find_vm(const struct job *job, const char *unit, struct vt_unitconf *conf,
			   const struct pacemaker_resource **vm);
/* Does the same for job->unit, into job->conf and job->vm. */
enum exit_code job_find_own_vm(struct job *job);

/* ---- wait.c ---- */

/*
 * Refreshes job->crm, and fills job->site with the state of `unit`, or of all units if it is "".
 * Returns 0, or a negative errno with `fail` set.
 */
int job_survey(struct job *job, const char *unit, struct vt_fail *fail);
/*
 * Queries only the mirrors of one unit, which puts no load on Pacemaker. Returns the unit's state,
 * which is stored in `overview`, or NULL if vmtwind does not report it.
 */
const struct status_unit *job_overview(struct status_overview *overview, const char *unit);

/* Stores in job->primary which host can write the files of job->unit now. */
void job_find_primary(struct job *job);
/* Returns true if that is this host. */
bool job_is_at_primary(const struct job *job);
/*
 * Makes both hosts check their readiness again, since somebody may have just changed one of them.
 * They check all units. If `waits`, it waits a limited time for the result of `unit`.
 */
void job_refresh_status(const char *unit, bool waits);

/* The options and results of a wait. */
struct job_waiting {
	const char *unit; /* "" for JOB_HOST_EMPTY */
	struct job_aim aim;
	/* The wait is one of a series: it polls all units, and starts from the last survey. */
	bool shared;
	bool quiet;	      /* the VM's states on the way are not shown */
	const char *shown_on; /* a host where it was already reported as running, or NULL */
	uint64_t booting_ns;  /* until then aim.host may be away for a reboot */
	/* Called after each poll that decides nothing; may be NULL. False ends the wait. */
	bool (*goes_on)(void *ctx, const struct status_unit *unit);
	void *ctx;
	const struct status_unit *seen; /* the unit at the last poll; if NULL, `fail` says why */
	struct vt_fail fail;
};
/*
 * Waits for w->aim as long as there is progress, and prints the progress. Returns true if the goal
 * was reached, or false, without printing an error, if it was missed or nothing happens any more.
 */
bool job_await(struct job *job, struct job_waiting *w);
/*
 * Waits as job_await() does. Returns EX_DONE if the goal was reached, or EX_FAILED after printing
 * why not. The goal must not be JOB_VM_ON_HOST or JOB_HOST_EMPTY.
 */
enum exit_code job_wait_as(struct job *job, struct job_waiting *w);
/*
 * Waits until the unit reaches `goal` (JOB_RUNS, JOB_OFF or JOB_GREEN), and prints the progress.
 * Returns EX_DONE, or EX_FAILED after printing why it was not reached.
 */
enum exit_code job_wait(struct job *job, const char *unit, enum job_goal goal);
/* Prints VT_BMC_NOTE if a host of the unit reports that BMCs are the site's only fencing. */
void job_print_bmc_only_note(const char *unit);

/* The progress display of a copy: a bar on a terminal, and otherwise a line for each tenth. */
struct job_bar {
	const char *doing; /* NULL: "copying" */
	bool shown;	   /* a bar is on the terminal now */
	long tenth;	   /* the tenth that was printed last, plus 1 */
};
/* Prints or updates the progress `now` on standard output, with `subject` as its prefix. */
void job_bar_show(struct job_bar *bar, const char *subject, const struct vt_progress *now);
/* Erases the bar from the terminal. Call it before printing anything else. */
void job_bar_end(struct job_bar *bar);

/* ---- switch_vm.c ---- */

/*
 * Makes the cluster start (JOB_RUNS) or stop (JOB_OFF) the VM job->vm, and waits for that. Returns
 * an exit code.
 */
enum exit_code job_start_or_stop_vm(struct job *job, enum job_goal goal);
/* Gives the cluster that order, and does not wait. Returns an exit code. */
enum exit_code job_order_vm(struct job *job, enum job_goal goal);
/* Returns true if the VM runs although the cluster keeps it off, as after `virsh start`. */
bool job_vm_is_stray(struct job *job);
/* Starts the VM that this job has stopped, unless `vmtwin stop` was typed meanwhile. */
enum exit_code job_start_unless_stopped(struct job *job);
/* Returns true unless it is certain that the guest has written nothing since the job's record. */
bool job_vm_may_have_run(const struct job *job);

/*
 * Enters a phase in which the VM's files are replaced, once the VM is off. Returns an exit code: a
 * start that was ordered just before may not have seen that phase.
 */
enum exit_code job_enter_with_vm_off(struct job *job, enum vt_job_phase phase);
/*
 * Enters the last phase of such a job. It starts the VM if that is to run, and else gives libvirt
 * the new definition, which a person may edit next. Returns an exit code.
 */
enum exit_code job_start_again(struct job *job, enum vt_job_phase phase);

/* ---- relay.c ---- */

/* Returns true if this process runs on behalf of a relayed command (see job_relay()). */
bool job_is_relayed(void);
/* Runs `vmtwin WORDS` on that host, prints its output as it comes, and returns its exit code. */
enum exit_code job_relay(struct job *job, const char *host, const char *const words[]);
/* Does the same for a whole job, to which it passes Ctrl-C on. */
enum exit_code job_relay_job(struct job *job, const char *host, const char *const words[]);
/* Starts it there if that host can be asked, and neither waits for it nor reports anything. */
void job_relay_and_forget(struct job *job, const char *host, const char *const words[]);
/* The state of a relayed command, for callers that do other work while it runs. */
struct job_relay {
	struct errand_group group; /* until job_relay_follow() has returned false */
	const char *host;
	uint64_t id;
	size_t offset;
	uint64_t begun_ns, quiet_ns; /* the second: since when it has printed nothing */
	bool shows_wait;
	struct timespec pause; /* before the next job_relay_follow() */
	enum exit_code code;   /* once job_relay_follow() has returned false */
};
/*
 * Starts `vmtwin WORDS` on `host` without waiting for its end, and fills r for job_relay_follow().
 * `words` ends with NULL. Returns an exit code.
 */
enum exit_code job_relay_begin(struct job *job, struct job_relay *r, const char *host,
			       const char *const words[]);
/*
 * Fetches and prints the relayed command's new output, after erasing `bar` (which may be NULL).
 * Returns true while the command continues. Then it returns false, and r->code is the command's
 * exit code, or EX_FAILED if the host does not answer.
 */
bool job_relay_follow(struct job *job, struct job_relay *r, struct job_bar *bar);
/* Shows on a terminal that the command still runs, if it has been quiet for long. */
void job_relay_show_wait(struct job_relay *r);

/* ---- live.c ---- */

/*
 * Moves the VM of job->subject, whose resource is `rsc`, live away from `host`, and shows the
 * progress. Ctrl-C cancels the move. Returns an exit code: EX_NOT_LIVE if the VM cannot move live.
 */
enum exit_code job_live_move(struct job *job, const char *rsc, const char *host);
/* Prints the error that the VM of job->subject is moving already. Returns EX_FAILED. */
enum exit_code job_live_refuse(const struct job *job);
/*
 * Returns true if Ctrl-C was pressed during job_live_move(), even if too late to cancel the move.
 */
bool job_live_is_interrupted(void);
/*
 * Runs a step on `host`, where the unit's VM is, and returns its exit code. The steps are:
 *   "cancel"     cancels a live move
 *   "restart"    makes Pacemaker's next move a shutdown and a start
 *   "interrupt"  withdraws either kind of move without a message
 */
enum exit_code job_live_step(struct job *job, const char *step, const char *unit, const char *host);
/*
 * Returns whether the unit's VM can move live according to the hosts' readiness, with the obstacle,
 * if any, in `why`. Returns STATUS_LIVE_UNKNOWN if vmtwind does not report the unit.
 */
enum status_live job_can_move_live(const char *unit, char why[STATUS_LIVE_TEXT]);

#endif
