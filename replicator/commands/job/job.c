// SPDX-License-Identifier: GPL-2.0-or-later
/* The basis of all jobs: messages, locks, claims, Pacemaker's state, programs and errands. */
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/files/lock.h"
#include "base/paths.h"
#include "base/process/spawn.h"
#include "base/text/advice.h"
#include "base/ready/versions.h"
#include "protocol/ipc/client.h"
#include "commands/job/detached.h"

#define ANSWER_MS 5000
#define LINE_MAX_BYTES 8192
#define STARTING_POLLS 60

static volatile sig_atomic_t cancelled;

enum exit_code job_fail(const struct job *job, const char *fmt, ...)
{
	char why[LINE_MAX_BYTES];
	va_list ap;
	if (cancelled)
		return EX_FAILED; /* the step has failed only for that reason */
	va_start(ap, fmt);
	vt_vmessage(why, sizeof why, fmt, ap);
	va_end(ap);
	return vt_command_error(job->cmd, EX_FAILED, "%s: %s%s", job->subject, why,
				job->changed
				    ? ". When that is corrected, the same command finishes the job"
				    : "; nothing was changed");
}

enum exit_code job_finish_cluster_change(struct job *job, int rc, const struct vt_fail *fail)
{
	job->changed |= rc == 0 || rc == PACEMAKER_LATE;
	if (rc != 0)
		return job_fail(job, "%s", fail->text);
	return EX_DONE;
}

void job_begin_change(struct job *job)
{
	job->changed = true;
	job_set_interrupt_message(JOB_HALF_DONE);
	if (!job_is_detached())
		return;
	signal(SIGINT, SIG_IGN);
	detached_allow_cancel(false);
}

void job_print(const struct job *job, const char *fmt, ...)
{
	char line[LINE_MAX_BYTES];
	va_list ap;
	va_start(ap, fmt);
	vt_vmessage(line, sizeof line, fmt, ap);
	va_end(ap);
	printf("%s: %s\n", job->subject, line);
}

static const char *volatile if_interrupted;

/* This may be called from a signal handler. */
void job_end_by_interrupt(const char *text)
{
	static const char word[] = "\ninterrupted: ";
	sigset_t ctrl_c;
	bool ignored = text && write(STDERR_FILENO, word, sizeof word - 1) > 0 &&
		       write(STDERR_FILENO, text, strlen(text)) > 0 &&
		       write(STDERR_FILENO, "\n", 1) > 0;
	(void)ignored;
	sigemptyset(&ctrl_c);
	sigaddset(&ctrl_c, SIGINT);
	signal(SIGINT, SIG_DFL);
	sigprocmask(SIG_UNBLOCK, &ctrl_c, NULL);
	raise(SIGINT);
	_exit(EX_FAILED);
}

static void on_interrupt([[maybe_unused]] int signal_number)
{
	job_end_by_interrupt(if_interrupted);
}

void job_set_interrupt_message(const char *text)
{
	if_interrupted = text;
	signal(SIGINT, on_interrupt);
	detached_allow_cancel(true);
}

static void on_cancel([[maybe_unused]] int signal_number)
{
	cancelled = 1;
	signal(SIGTERM, SIG_IGN);
	kill(-getpid(), SIGTERM); /* a detached job leads its process group */
	signal(SIGTERM, SIG_DFL);
}

void job_cancel_by_failure(void)
{
	signal(SIGINT, on_cancel);
}

bool job_is_cancelled(void)
{
	return cancelled;
}

/* ---- the cluster ----------------------------------------------------------------------------- */

bool job_refresh(struct job *job)
{
	struct pacemaker_state *crm = pacemaker_ask(PACEMAKER_JOB_TIMEOUT_MS, &job->no_crm);
	if (!crm)
		return false;
	free(job->crm);
	job->crm = crm;
	return true;
}

static int find_self(struct job *job, struct vt_fail *fail)
{
	struct vt_kv request, reply;
	vt_kv_init(&request);
	vt_kv_add(&request, "cmd", "status");
	int rc = vt_ctl_call(&request, &reply, ANSWER_MS, fail);
	const char *node = rc < 0 ? NULL : vt_kv_get(&reply, "node");
	snprintf(job->self, sizeof job->self, "%s", node ? node : "");
	return rc;
}

static void prepare(struct job *job)
{
	setvbuf(stdout, NULL, _IOLBF, 0);
	job->output = g_malloc0(JOB_OUTPUT_MAX);
}

void job_begin_without_cluster(struct job *job)
{
	struct vt_fail ignored = {};
	prepare(job);
	find_self(job, &ignored);
}

enum exit_code job_begin(struct job *job)
{
	struct vt_fail fail = {};
	prepare(job);
	job_set_interrupt_message(JOB_NOT_BEGUN);
	int rc = find_self(job, &fail);
	if (rc < 0)
		return vt_command_error(job->cmd, rc == -ECONNREFUSED ? EX_NO_DAEMON : EX_NO_ANSWER,
					"%s", fail.text);
	if (!job->self[0])
		return job_fail(job,
				"the cluster does not run on this host; run `pcs cluster start`");
	if (!job_refresh(job))
		return job_fail(job, "%s", job->no_crm.text);
	for (int i = 0; i < STARTING_POLLS && !job->crm->coordinator; i++) {
		if (i == 0)
			job_print(job, "waiting for the cluster, which is starting");
		poll(NULL, 0, JOB_POLL_MS);
		job_refresh(job);
	}
	struct vm_cause cause;
	if (job->crm->coordinator && !job->crm->quorate && vm_cluster_waits(job->crm, &cause))
		return job_fail(job, "%s", VT_ADVICE(.text = cause.text, .command = cause.command));
	if (!job->crm->coordinator)
		return job_fail(job, "the cluster has no quorum on this host; if the other host is "
				     "off, switch it on");
	if (job->crm->maintenance)
		return job_fail(job, "the cluster is in maintenance mode; run `pcs property set "
				     "maintenance-mode=false`");
	job_set_interrupt_message(JOB_HALF_DONE);
	return EX_DONE;
}

/* The file has its holder's command. */
#define LOCK_PATH(unit) VT_WORD(VT_RUN_DIR "/%s.job", (unit) ? (unit) : "")

enum job_lock_result job_try_lock(struct job *job, const char *unit)
{
	const char *path = LOCK_PATH(unit);
	mkdir(VT_RUN_DIR, 0700); /* discard-fork also works if vmtwind has never run */
	int fd = vt_try_lock_file(path);
	if (fd == -EWOULDBLOCK)
		return JOB_LOCK_BUSY;
	if (fd < 0) {
		job_fail(job, "cannot open %s: %s", path, strerror(-fd));
		return JOB_LOCK_FAILED;
	}
	job->lock = fd;
	if (ftruncate(fd, 0) == 0)
		dprintf(fd, "%s", job->record.job.command);
	return JOB_LOCK_TAKEN;
}

enum exit_code job_lock(struct job *job, const char *unit)
{
	enum job_lock_result lock = job_try_lock(job, unit);
	if (lock != JOB_LOCK_BUSY)
		return lock == JOB_LOCK_TAKEN ? EX_DONE : EX_FAILED;
	g_autofree char *holder = NULL;
	g_file_get_contents(LOCK_PATH(unit), &holder, NULL, NULL);
	job_print(job, "waiting for another vmtwin command on %s to end, for at most %d minutes%s",
		  job->self, JOB_GUEST_MS / 60000,
		  holder && holder[0] ? VT_WORD(": %s", holder) : "");
	uint64_t end_ns = vt_boottime_in_ms(JOB_GUEST_MS);
	lock = job_try_lock(job, unit);
	while (lock == JOB_LOCK_BUSY) {
		if (vt_boottime_ns() > end_ns)
			return job_fail(job,
					"that command is still running; `pgrep -a vmtwin` on %s "
					"shows it",
					job->self);
		poll(NULL, 0, JOB_POLL_MS);
		lock = job_try_lock(job, unit);
	}
	job_refresh(job);
	return lock == JOB_LOCK_TAKEN ? EX_DONE : EX_FAILED;
}

void job_unlock(struct job *job)
{
	if (job->lock > 0)
		close(job->lock);
	job->lock = 0;
}

enum exit_code job_wait_for_steps(struct job *job, const char *unit)
{
	char step[CLAIM_NAME_MAX];
	if (claim_find(CLAIM_OF_STEP, unit, step) != 1)
		return EX_DONE;
	job_print(job, "waiting for what an earlier command has begun, for at most %d minutes: %s",
		  JOB_MOVE_MS / 60000, step);
	uint64_t end_ns = vt_boottime_in_ms(JOB_MOVE_MS);
	/* The last pause lets the status catch up. */
	for (bool runs = true; runs; poll(NULL, 0, JOB_POLL_MS)) {
		runs = claim_find(CLAIM_OF_STEP, unit, step) == 1;
		if (runs && vt_boottime_ns() > end_ns)
			return job_fail(job, "%s does not end; see `vmtwin status`", step);
	}
	job_refresh(job);
	return EX_DONE;
}

void job_become_step(struct job *job)
{
	char what[CLAIM_NAME_MAX];
	struct errand_group command = job->claim;
	vt_message(what, sizeof what, "the move of %s", job->subject);
	job->claim = (struct errand_group){.cpg = NULL};
	claim_mark_step(&job->claim, job->subject, what);
	errand_group_disown(&command);
}

bool job_is_unit_unclaimed(const char *unit)
{
	char holder[CLAIM_NAME_MAX];
	return claim_find(CLAIM_OF_COMMAND, unit, holder) == 0 &&
	       claim_find(CLAIM_OF_STEP, unit, holder) == 0;
}

enum exit_code job_end(struct job *job, enum exit_code code)
{
	errand_group_leave(&job->claim);
	if (job->conn)
		virConnectClose(job->conn);
	g_free(job->site);
	job_unlock(job);
	free(job->crm);
	g_free(job->output);
	return code;
}

const struct pacemaker_node *job_node(const struct job *job, const char *host)
{
	return pacemaker_node(job->crm, host);
}

bool job_is_online(const struct job *job, const char *host)
{
	const struct pacemaker_node *node = host && job->crm ? job_node(job, host) : NULL;
	return node && node->online;
}

enum exit_code job_need_online(const struct job *job, const char *host)
{
	const struct pacemaker_node *node = job_node(job, host);
	if (!node)
		return job_fail(job, "the cluster has no host %s; `crm_node -l` lists its hosts",
				host);
	if (!node->online && vt_host_is_too_old(strcmp(host, job->self) == 0))
		return job_fail(job, "%s is needed for this, but " VT_TOO_OLD("%s"), host, host);
	if (!node->online || node->unclean)
		return job_fail(job,
				"%s is needed for this, but is not in the cluster now; switch it "
				"on, or run `pcs cluster start` there",
				host);
	return EX_DONE;
}

bool job_load_any_unit(struct vt_unitconf *conf)
{
	char **names = NULL;
	int count = vt_unit_files(VT_UNIT_DIR, &names);
	bool found = false;
	for (int i = 0; i < count && !found; i++)
		found = vt_unitconf_load(conf, VT_UNIT_DIR, names[i], NULL) == 0;
	if (count >= 0)
		vt_unit_files_free(names, count);
	return found;
}

const char *job_other_node(struct job *job)
{
	const struct pacemaker_state *v = job->crm;
	struct vt_unitconf conf;
	const char *other = NULL;
	if (job_load_any_unit(&conf) && vt_unitconf_slot(&conf, job->self) >= 0)
		other = vt_unitconf_peer(&conf, job->self);
	else if (v && v->nodes == 2)
		other = v->node[strcmp(v->node[0].name, job->self) == 0].name;
	snprintf(job->other, sizeof job->other, "%s", other ? other : "");
	return other ? job->other : NULL;
}

bool job_has_mirror(const struct job *job, const char *unit, bool *disabled)
{
	char mirror[VT_UNIT_NAME_MAX + 16];
	snprintf(mirror, sizeof mirror, "%s-mirror", unit);
	for (unsigned i = 0; i < job->crm->resources; i++)
		if (strcmp(job->crm->resource[i].id, mirror) == 0) {
			*disabled = job->crm->resource[i].disabled;
			return true;
		}
	return false;
}

enum exit_code job_find_vm(const struct job *job, const char *unit, struct vt_unitconf *conf,
			   const struct pacemaker_resource **vm)
{
	struct vt_fail fail = {};
	int rc = vt_unitconf_load(conf, VT_UNIT_DIR, unit, &fail);
	if (rc == -ENOENT)
		return vt_command_error(job->cmd, EX_NO_ANSWER,
					"no unit '%s' on this host; `vmtwin status` lists the "
					"units",
					unit);
	if (rc < 0)
		return job_fail(job, "%s", fail.text);
	*vm = vm_find(job->crm, unit, conf->domain);
	if (!*vm)
		return job_fail(job, "the cluster does not have this VM; run `vmtwin protect %s`",
				unit);
	if (!(*vm)->managed)
		return job_fail(job,
				"the cluster does not manage the VM at present; see `pcs status`");
	return EX_DONE;
}

enum exit_code job_find_own_vm(struct job *job)
{
	const struct pacemaker_resource *vm = NULL;
	enum exit_code code = job_find_vm(job, job->unit, &job->conf, &vm);
	if (vm)
		job->vm = *vm;
	return code;
}

/* ---- other programs -------------------------------------------------------------------------- */

static void cut_newlines(char *text)
{
	for (size_t len = strlen(text); len > 0 && text[len - 1] == '\n'; len--)
		text[len - 1] = '\0';
}

static int run(struct job *job, int timeout_ms, const char *const argv[], int errors)
{
	const struct vt_run how = {VT_CAPTURE, errors, .captured = job->output,
				   .cap = JOB_OUTPUT_MAX, .keep_fd = job->lock};
	int rc = vt_run_with(argv, timeout_ms, &how);
	if (rc < 0)
		snprintf(job->output, JOB_OUTPUT_MAX, "%s: %s", argv[0],
			 rc == -ECHILD ? "it was killed" : strerror(-rc));
	return rc;
}

int job_try(struct job *job, int timeout_ms, const char *const argv[])
{
	return run(job, timeout_ms, argv, VT_CAPTURE);
}

int job_read(struct job *job, int timeout_ms, const char *const argv[])
{
	return run(job, timeout_ms, argv, VT_CAPTURE_SEPARATELY);
}

enum exit_code job_run(struct job *job, int timeout_ms, const char *const argv[])
{
	if (job_try(job, timeout_ms, argv) == 0)
		return EX_DONE;
	cut_newlines(job->output);
	/* Long output is cut at its beginning, because the reason comes last. */
	size_t len = strlen(job->output), max_len = LINE_MAX_BYTES / 2;
	const char *why = job->output + (len > max_len ? len - max_len : 0);
	return job_fail(job, "%s%s", strchr(why, '\n') ? "a step failed:\n" : "", why);
}

int job_try_errand(struct job *job, const struct errand *errand)
{
	int code = errand_ask_into(errand, job->output, JOB_OUTPUT_MAX);
	if (code >= 0)
		return code;
	job_fail(job, "%s", job->output);
	job->output[0] = '\0';
	return -1;
}

enum exit_code job_errand(struct job *job, const struct errand *errand)
{
	int code = job_try_errand(job, errand);
	if (code <= 0)
		return code == 0 ? EX_DONE : EX_FAILED;
	cut_newlines(job->output);
	return job_fail(job, "on %s: %s", errand->host, job->output);
}

int job_try_peer(struct job *job, const char *what, const char *unit)
{
	const char *other = job_other_node(job);
	if (!job_is_online(job, other))
		return -ENOTCONN;
	return errand_ask_into(ERRAND(other, what, unit, .timeout_ms = ANSWER_MS), job->output,
			       JOB_OUTPUT_MAX);
}

bool job_ask_peer(struct job *job, const char *what, const char *unit)
{
	return job_try_peer(job, what, unit) == 0;
}
