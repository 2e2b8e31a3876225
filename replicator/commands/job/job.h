/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The commands that do a whole job, typed on either host. They ask the other host by errands, and
 * keep no state: each looks at what is there, so it finishes a run that was killed.
 */
#ifndef VMTWIN_COMMANDS_JOB_JOB_H
#define VMTWIN_COMMANDS_JOB_JOB_H

#include "base/report/move_time.h"
#include "base/report/progress.h"
#include "base/os/spawn.h"
#include "base/conf/unitconf.h"
#include "cluster/errand/ask.h"
#include "cluster/errand/claim.h"
#include "commands/job/decide.h"
#include "cluster/pacemaker/ask.h"
#include "monitoring/status/live.h"
#include "monitoring/status/look.h"
#include "commands/command.h"

#define LIBVIRT_URI "qemu:///system"
#define JOB_CALL_MS 120000			  /* of a program that waits for no guest */
#define JOB_GUEST_MS (20 * 60 * 1000)		  /* as long as a guest may take to shut down */
#define JOB_MOVE_MS ((VT_MOVE_OWN_S + 60) * 1000) /* a live move gives up before */
#define JOB_SAID_MAX (256u << 10)
#define JOB_LOOK_MS 1000
#define JOB_SLOW_LOOKS 20 /* after so many a guest that is shutting down is called slow */

#define JOB_NOT_BEGUN "nothing was changed"
#define JOB_HALF_DONE                                                                      \
	"a step that has begun may go on, and the job may be half done; the same command " \
	"finishes it"

#define VIRSH(...) ARGV("/usr/bin/virsh", "--connect", LIBVIRT_URI, "--quiet", __VA_ARGS__)
#define ERRAND(...) (&(const struct errand){.host = __VA_ARGS__})

/* Functions that return int return an exit code, and have told what is wrong. */
struct job {
	const struct vt_command *cmd;
	const char *subject;		  /* the unit or host that messages are about */
	bool changed;			  /* something: a failure leaves the job half done */
	char self[VT_HOST_NAME_MAX + 1];  /* this host */
	char other[VT_HOST_NAME_MAX + 1]; /* see job_other_node */
	struct pacemaker_state *crm;	  /* as it was last asked */
	struct vt_fail no_crm;		  /* why job_look has failed */
	char *said;			  /* by the last program or errand; never NULL after one */
	struct sv_look *site;		  /* of the last job_survey(); NULL: there was none */
	struct errand_group claim;
	int lock; /* 0: none is held */
};

/* ---- job.c ---- */

/* For root, in a cluster that works. job_end follows in any case. */
int job_begin(struct job *job);
int job_end(struct job *job, int code);
/* The same, whatever state the cluster is in: self may be "", and Pacemaker is not asked. */
int job_begin_anyhow(struct job *job);
/* Waits for the other jobs on this host that change that unit, or (NULL) any unit's settings. The
 * programs of job_try() keep its lock, so those of a killed job are waited for too. */
int job_lock(struct job *job, const char *unit);
/* The same without waiting. -1: another job has the lock. */
int job_try_lock(struct job *job, const char *unit);
void job_unlock(struct job *job);
/* Refuses while a job on either host claims that unit or ("") any; else claims it until the job
 * ends. Then it waits for the steps that killed jobs have left. What may be needed in an emergency
 * claims nothing, so it is never refused. */
int job_claim(struct job *job, const char *unit);
/* This process moves the subject's VM, and goes on if its command is killed. */
void job_become_step(struct job *job);
/* It is certain that no job or step claims the unit. */
bool job_none_at_work(const char *unit);
/* Asks Pacemaker again. False: it does not answer, and the state stays. */
bool job_look(struct job *job);
/* Says why, and whether anything was changed. Returns EX_FAILED. */
int job_fail(const struct job *job, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Takes the result of an order of pacemaker/change.h. */
int job_ordered(struct job *job, int rc, const struct vt_fail *fail);
/* What Ctrl-C says from now on. The text must last. */
void job_if_interrupted(const char *text);
/* From now on a failure or Ctrl-C leaves the job half done. */
void job_begin_change(struct job *job);
/* Prints a line about the subject. */
void job_say(const struct job *job, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Runs a program; its output and errors go to job->said. Its exit code, or negative errno. */
int job_try(struct job *job, int timeout_ms, const char *const argv[]);
/* The same for an answer: job->said has its output alone, or its errors if it fails. virsh warns
 * of a missing locale or polkit, and succeeds. */
int job_read(struct job *job, int timeout_ms, const char *const argv[]);
/* job_try; a failure is told. */
int job_run(struct job *job, int timeout_ms, const char *const argv[]);
/* The same two for an errand. One that is not answered is told in any case: -1. */
int job_try_errand(struct job *job, const struct errand *errand);
int job_errand(struct job *job, const struct errand *errand);

const struct pacemaker_node *job_node(const struct job *job, const char *host);
int job_need_online(const struct job *job, const char *host);
/* Reads one of this host's units. All have the same two hosts. */
bool job_any_unit(struct vt_unitconf *conf);
/* The other host of this host's units, or else of the cluster's two; NULL: not known. */
const char *job_other_node(struct job *job);
bool job_has_mirror(const struct job *job, const char *unit, bool *disabled);
/* Reads the unit's file on this host, and finds its VM in job->crm, which the cluster manages. */
int job_find_vm(const struct job *job, const char *unit, struct vt_unitconf *conf,
		const struct pacemaker_resource **vm);

/* ---- wait.c ---- */

/* Looks at one unit or ("") all: job->crm and job->site. 0, or negative errno with fail. */
int job_survey(struct job *job, const char *unit, struct vt_fail *fail);
/* Only the mirrors of one unit, which costs Pacemaker nothing. NULL: vmtwind does not tell. */
const struct sv_unit *job_glance(struct sv_glance *glance, const char *unit);

/* Finds the host that can write the subject's files now. */
int job_find_primary(const struct job *job, char host[VT_HOST_NAME_MAX + 1]);

struct job_waiting {
	const char *unit; /* "" for JOB_EMPTY */
	struct job_aim aim;
	bool shared; /* one of a series: it looks at all units, and begins with the last look */
	bool quiet;  /* the VM's states on the way are not shown */
	const char *shown_on; /* it has been reported as running there already; may be NULL */
	uint64_t booting_ns;  /* until then aim.host may be away for a reboot */
	/* After each look that decides nothing; may be NULL. False ends the wait. */
	bool (*goes_on)(void *ctx, const struct sv_unit *unit);
	void *ctx;
	const struct sv_unit *seen; /* the result of the last look; NULL: fail says why */
	struct vt_fail fail;
};
/* Waits for as long as something moves, and shows it. True: the goal is reached. */
bool job_await(struct job *job, struct job_waiting *w);
/* The same, and a failure is reported. Not for JOB_THERE and JOB_EMPTY. */
int job_wait_as(struct job *job, struct job_waiting *w);
int job_wait(struct job *job, const char *unit, enum job_goal goal);
/* Says so if the site has BMCs alone. */
void job_tell_bmc_only(const char *unit);

/* Shows how far a copy is: a bar on a terminal, else a line for each tenth. */
struct job_bar {
	bool shown;
	long tenth; /* that was printed last, plus 1 */
};
void job_bar_show(struct job_bar *bar, const char *subject, const struct vt_progress *now);
/* Before anything else is printed. */
void job_bar_end(struct job_bar *bar);

/* ---- start_stop.c ---- */

/* Has the cluster start or stop the subject's VM, and waits. vm is a copy: the state is replaced.
 */
int job_bring(struct job *job, const struct pacemaker_resource *vm, enum job_goal goal);

/* ---- relay.c ---- */

/* This job runs for a command on the other host. */
bool job_is_asked(void);
/* Runs `vmtwin WORDS` on that host, prints its output as it comes, and returns its exit code. */
int job_relay(struct job *job, const char *host, const char *const words[]);
/* The same in steps. Following prints what has come, and returns -1 while the job goes on. */
struct job_relay {
	struct errand_group group; /* until job_relay_follow() has returned the exit code */
	const char *host;
	uint64_t id;
	size_t offset;
	bool errors_last; /* the last reply has them; 0.2.0 sends them within the output */
};
int job_relay_begin(struct job *job, struct job_relay *r, const char *host,
		    const char *const words[]);
int job_relay_follow(struct job *job, struct job_relay *r, struct job_bar *bar);

/* ---- live.c ---- */

/* Moves the subject's VM off that host. EX_NOT_LIVE: it cannot move that way. */
int job_live_move(struct job *job, const char *rsc, const char *host);
/* Reports that the subject's VM is moving already. */
int job_live_refuse(const struct job *job);
/* Ctrl-C was pressed during such a move, perhaps too late to cancel it. */
bool job_live_is_interrupted(void);
/* The other steps on the VM's host: "cancel"; "restart", for Pacemaker's next move; and
 * "interrupt", which takes either kind of move back without a word. */
int job_live_step(struct job *job, const char *step, const char *unit, const char *host);
/* What readiness says. */
enum sv_live job_moves_live(const char *unit, char why[SV_LIVE_TEXT]);

#endif
