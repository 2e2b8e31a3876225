// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Runs an engine: borg, restic or a site's command. It runs at a lower priority than the guests,
 * and is stopped when it makes no progress (S7).
 */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include "backup/repository/files.h"
#include "backup/repository/internal.h"
#include "base/files/dir.h"
#include "base/process/pidfd.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "base/text/text.h"
#include "protocol/link/link.h"

#define POLL_MS 50
#define TICK_MS 1000
#define PIPE_BYTES (16 << 20) /* the engine goes on while a few segments are written */
#define STOP_MS 3000
/*
 * The command by which borg runs ssh. borg drops the messages of an ssh that has ended before they
 * were read, so after a failure a shell keeps the pipes open for a moment.
 */
#define RSH(ssh) "sh -c '" ssh " \"$@\" || { sleep 2; exit 255; }' ssh"
#define NICE 19
/* The lowest priority of the class "best effort". In the class "idle", a reader might starve. */
#define IOPRIO_LOWEST (2 << 13 | 7)
#define TEXT_BYTES_MAX (256 << 20)
#define HELD_FD 3

void engine_site(char site[BACKUP_SITE_TEXT])
{
	uint8_t key[32];
	site[0] = '\0';
	if (link_derive_key(key, VT_AUTHKEY, (const uint8_t *)"vmtwin-backup-id", NULL) == 0)
		snprintf(site, BACKUP_SITE_TEXT, "%02x%02x%02x%02x", key[0], key[1], key[2],
			 key[3]);
}

/*
 * The engine gets the same environment from the timer as from a person, so that a backup that works
 * by hand also works at night.
 */
static void set_environment(const struct engine_call *c, const char *pair)
{
	const struct backup_conf *conf = &c->repository->conf;
	clearenv();
	setenv("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", 1);
	setenv("HOME", "/root", 1);
	setenv("LC_ALL", "C.UTF-8", 1);
	if (conf->engine == BACKUP_BORG) {
		setenv("BORG_REPO", conf->target, 1);
		setenv("BORG_PASSCOMMAND", VT_SHELL("cat", conf->password_file), 1);
		/* A reader needs no cache, but would wait for the lock of one that it finds. */
		setenv("BORG_CACHE_DIR",
		       c->role == ENGINE_WRITES ? VT_CACHE_DIR "/borg" : VT_CACHE_DIR "/none", 1);
		setenv("BORG_HOST_ID", pair, 1);
		/* A question would take its answer from the data on the standard input. */
		setenv("BORG_RELOCATED_REPO_ACCESS_IS_OK", "no", 1);
		setenv("BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK", "no", 1);
		/* With silent_s, only ssh can distinguish a dead server from a busy one. */
		const char *rsh = c->silent_s ? RSH("ssh -o ServerAliveInterval=60") : RSH("ssh");
		setenv("BORG_RSH", rsh, 1);
		/*
		 * borg then treats archives with old tags like archives without a tag: it trusts
		 * its manifest, which is authenticated and names each archive by its hash.
		 */
		if (c->repository->old_tags || c->repository->unopened)
			setenv("BORG_WORKAROUNDS", "ignore_invalid_archive_tam", 1);
	} else if (conf->engine == BACKUP_RESTIC) {
		setenv("RESTIC_REPOSITORY", conf->target, 1);
		setenv("RESTIC_PASSWORD_FILE", conf->password_file, 1);
		setenv("RESTIC_CACHE_DIR", VT_CACHE_DIR "/restic", 1);
	} else if (c->point) {
		setenv("VMTWIN_UNIT", c->point->unit, 1);
		setenv("VMTWIN_POINT", c->point->name, 1);
	}
	for (unsigned i = 0; i < conf->variables; i++)
		putenv((char *)conf->variable[i]);
	for (const char *const *variable = c->variables; variable && *variable; variable++)
		putenv((char *)*variable);
}

/*
 * Returns the namespaces that the engine needs in order to remove stale locks.
 *
 * An engine removes a lock only if the lock has this host's name and its process is gone. After a
 * power cut the other host's lock would stay, and an old process id may be in use again. But a pair
 * keeps its own engines apart by claims (backup/repository/save.h), and needs none of its locks for
 * that. Hence both hosts lock under one name, and an engine that checks locks sees no other
 * process. Locks of anybody else are respected.
 */
static unsigned long namespaces_of(const struct engine_call *c)
{
	if (c->role == ENGINE_UNLOCKS)
		return CLONE_NEWUTS | CLONE_NEWPID;
	if (c->role != ENGINE_WRITES || c->repository->conf.engine == BACKUP_COMMAND)
		return 0;
	return c->repository->conf.engine == BACKUP_RESTIC ? CLONE_NEWUTS : CLONE_NEWPID;
}

static _Noreturn void become_engine(const struct engine_call *c, const char *const *argv,
				    int output, int parent)
{
	char site[BACKUP_SITE_TEXT], pair[sizeof "vmtwin-" + BACKUP_SITE_TEXT];
	int null = open("/dev/null", O_RDWR), score = open("/proc/self/oom_score_adj", O_WRONLY);
	sigset_t none;
	/* A server unmounts when it is interrupted. */
	prctl(PR_SET_PDEATHSIG, c->role == ENGINE_SERVES ? SIGINT : SIGKILL);
	if (poll(&(struct pollfd){.fd = parent, .events = POLLIN}, 1, 0) != 0)
		_exit(1);
	setsid(); /* without a terminal, nothing waits for an answer */
	dup2(c->input ? c->input[0] : null, STDIN_FILENO);
	dup2(output >= 0 ? output : null, STDOUT_FILENO);
	dup2(c->errors, STDERR_FILENO);
	dprintf(score, "1000"); /* If memory runs out, the kernel kills the engine and not a VM. */
	if (c->role != ENGINE_SERVES) {
		setpriority(PRIO_PROCESS, 0, NICE);
		syscall(SYS_ioprio_set, 1, 0, IOPRIO_LOWEST);
	}
	engine_site(site);
	snprintf(pair, sizeof pair, "vmtwin-%s", site);
	set_environment(c, pair);
	if (c->input && (dup2(c->input[1], HELD_FD) < 0 || fcntl(HELD_FD, F_SETFD, 0) < 0))
		_exit(127);
	close_range(c->input ? HELD_FD + 1 : HELD_FD, ~0U, 0);
	for (int number = 1; number < NSIG; number++)
		signal(number, SIG_DFL);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
	if ((!(namespaces_of(c) & CLONE_NEWUTS) || sethostname(pair, strlen(pair)) == 0) &&
	    chdir(c->directory ? c->directory : "/") == 0)
		execv(argv[0], (char *const *)argv);
	dprintf(STDERR_FILENO, "%s", strerror(errno));
	_exit(127);
}

static void read_proc(const char *pid, const char *file, char text[1024])
{
	int fd = open(VT_WORD("/proc/%s/%s", pid, file), O_RDONLY | O_CLOEXEC);
	text[0] = '\0';
	if (fd < 0)
		return;
	ssize_t len = read(fd, text, 1023);
	text[len > 0 ? len : 0] = '\0';
	close(fd);
}

/*
 * Returns a measure of progress. It changes when the session's processes have read or written a
 * MiB, or have used the processor for a fiftieth of patience_s. A process that waits for a dead
 * server, and retries now and then, does neither.
 */
static uint64_t work_of(pid_t session, uint32_t patience_s)
{
	unsigned long long bytes = 0, ticks = 0, a, b;
	char text[1024];
	VT_DIR_EACH (e, "/proc") {
		pid_t pid = (pid_t)strtol(e.name, NULL, 10);
		if (pid <= 0 || getsid(pid) != session)
			continue;
		read_proc(e.name, "io", text);
		if (sscanf(text, "rchar: %llu wchar: %llu", &a, &b) == 2) // NOLINT(cert-err34-c)
			bytes += a + b;
		read_proc(e.name, "stat", text);
		const char *rest = strrchr(text, ')');
		if (rest && sscanf(rest, ") %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %llu %llu",
				   &a, &b) == 2) // NOLINT(cert-err34-c)
			ticks += a + b;
	}
	return (bytes >> 20) + ticks * 50 / patience_s / (uint64_t)sysconf(_SC_CLK_TCK);
}

/* A pidfd is readable when its process has ended. */
static bool is_readable(int fd, int ms)
{
	return poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, ms) == 1;
}

/*
 * The first signal lets the engine remove its lock. An engine that is stuck in the kernel is not
 * waited for.
 */
void engine_stop(pid_t pid, int signal_number)
{
	int pidfd = vt_pidfd_open(pid);
	kill(pid, signal_number);
	is_readable(pidfd, STOP_MS);
	kill(-pid, SIGKILL);
	kill(pid, SIGKILL);
	is_readable(pidfd, STOP_MS);
	waitpid(pid, NULL, WNOHANG);
	close(pidfd);
}

/* Returns a negative errno if restic does nothing but try again to read an unreadable file. */
static int check_retries(const struct engine_call *c, const char *name, bool hangs,
			 struct vt_fail *fail)
{
	const struct backup_conf *conf = &c->repository->conf;
	if (conf->engine != BACKUP_RESTIC)
		return 0;
	g_autofree char *errors = engine_text(c->errors);
	if (errors && (output_reports_endless_retries(errors) ||
		       (hangs && output_reports_unreadable(errors))))
		return output_explain_failure(conf, backup_host_name(),
					      VT_WORD("%s was stopped", name), errors, fail);
	return 0;
}

/* What is known of an engine while it runs. */
struct attendance {
	const char *name;
	int output; /* the pipe from its stdout, if that is consumed */
	bool is_drained;
	uint64_t work, end_ns, tick_ns;
};

/* Once a second, sees that the engine makes progress, and runs the repository's tick. */
static int tick(const struct engine_call *c, struct vt_fail *fail)
{
	const struct backup_conf *conf = &c->repository->conf;
	const struct backup_tick *own = c->repository->tick;
	struct attendance *a = c->attendance;
	if (vt_boottime_ns() < a->tick_ns)
		return 0;
	bool has_server = conf->engine == BACKUP_BORG && !backup_is_local(conf);
	uint32_t patience_s = conf->patience_s + (has_server ? c->silent_s : 0);
	uint64_t work = work_of(c->pid, conf->patience_s);
	if (work != a->work)
		a->end_ns = vt_boottime_in_ms(patience_s * 1000L);
	a->work = work;
	bool hangs = vt_boottime_ns() > a->end_ns;
	int rc = check_retries(c, a->name, hangs, fail);
	if (rc == 0 && hangs)
		rc = vt_fail(fail, -ETIMEDOUT,
			     "%s has made no progress for %u s, and was stopped; check that %s "
			     "reaches %s",
			     a->name, patience_s, backup_host_name(),
			     conf->engine == BACKUP_COMMAND ? "its target" : conf->shown);
	else if (rc == 0 && own)
		rc = own->on_tick(own->ctx, fail);
	a->tick_ns = vt_boottime_in_ms(TICK_MS);
	return rc;
}

/*
 * Waits for the engine. Returns 0 if it has ended, 1 if `poll` asks to leave it running, or a
 * negative errno.
 */
static int attend(const struct engine_call *c, struct vt_fail *fail)
{
	int pidfd = vt_pidfd_open(c->pid), rc = 0;
	if (pidfd < 0)
		return vt_fail(fail, -errno, "cannot wait for %s: %s", c->attendance->name,
			       strerror(errno));
	while (rc == 0 && !is_readable(pidfd, POLL_MS)) {
		rc = tick(c, fail);
		if (rc == 0 && c->poll)
			rc = c->poll->on_tick(c->poll->ctx, fail);
	}
	close(pidfd);
	return rc;
}

ssize_t engine_read(void *call, void *bytes, size_t cap, struct vt_fail *fail)
{
	const struct engine_call *c = call;
	struct attendance *a = c->attendance;
	for (bool has_bytes = false; !has_bytes;) {
		has_bytes = is_readable(a->output, TICK_MS);
		if (has_bytes) /* it may have waited for this process */
			a->work = UINT64_MAX;
		int rc = tick(c, fail);
		if (rc < 0)
			return rc;
	}
	ssize_t got = read(a->output, bytes, cap);
	if (got < 0)
		return vt_fail(fail, -errno, "cannot read from %s: %s", a->name, strerror(errno));
	a->is_drained = got == 0;
	return got;
}

const char *const *engine_with_ids(const char *words[ENGINE_WORDS_MAX],
				   const struct object_ids *ids)
{
	size_t count = 0;
	while (words[count])
		count++;
	for (size_t i = 0; i < ids->count; i++)
		words[count++] = ids->id[i];
	return words;
}

char *engine_text(int fd)
{
	return vt_file_text(fd, TEXT_BYTES_MAX);
}

static int judge(const struct engine_call *c, const char *name, struct vt_fail *fail)
{
	int status = -1;
	waitpid(c->pid, &status, 0);
	if (status == 0)
		return 0;
	g_autofree char *stderr_text = engine_text(c->errors);
	if (stderr_text && c->repository->conf.engine == BACKUP_COMMAND) {
		vt_replace_control_chars(stderr_text);
		fputs(stderr_text, stderr);
	}
	return output_explain_failure(&c->repository->conf, backup_host_name(),
				      VT_WORD("%s has ended with %s %d", name,
					      WIFEXITED(status) ? "exit code" : "signal",
					      WIFEXITED(status) ? WEXITSTATUS(status)
								: WTERMSIG(status)),
				      stderr_text ? stderr_text : "", fail);
}

static int start(struct engine_call *c, const char *const *argv, int output)
{
	int self = vt_pidfd_open(getpid());
	vt_reset_sigchld();
	c->pid = -1;
	if (c->errors >= 0 && self >= 0)
		c->pid = (pid_t)syscall(SYS_clone, namespaces_of(c) | SIGCHLD, 0, 0, 0, 0);
	if (c->pid == 0)
		become_engine(c, argv, output, self);
	int rc = c->pid < 0 ? -errno : 0;
	close(self);
	return rc;
}

static int check_last_commit(const struct backup_conf *conf, struct vt_fail *fail)
{
	if (conf->engine != BACKUP_BORG || !backup_is_local(conf) ||
	    !files_lack_last_commit(conf->target))
		return 0;
	return vt_fail(fail, -EIO,
		       "the newest files of %s are missing or damaged, so it was not opened. If a "
		       "disk is away, bring it back. If they are lost, give up their archives with "
		       "`%s`",
		       conf->shown, VT_SHELL("borg", "check", "--repository-only", conf->target));
}

/* If the engine has failed, that says more than what has become of its output. */
static int see_through(struct engine_call *c, struct vt_fail *fail)
{
	struct vt_fail unconsumed = {};
	int rc;
	if (c->consume && c->consume(c, &unconsumed) < 0 && !c->attendance->is_drained)
		rc = vt_fail(fail, unconsumed.code, "%s", unconsumed.text);
	else
		rc = attend(c, fail);
	if (rc < 0)
		engine_stop(c->pid, c->repository->conf.engine == BACKUP_RESTIC ? SIGINT : SIGTERM);
	if (rc == 0)
		rc = judge(c, c->attendance->name, fail);
	if (rc == 0 && unconsumed.code)
		return vt_fail(fail, unconsumed.code, "%s", unconsumed.text);
	return rc;
}

static int start_into_pipe(struct engine_call *c, const char *const *argv)
{
	int ends[2];
	if (pipe2(ends, O_CLOEXEC) < 0)
		return -errno;
	fcntl(ends[0], F_SETPIPE_SZ, PIPE_BYTES);
	c->attendance->output = ends[0];
	int rc = start(c, argv, ends[1]);
	close(ends[1]);
	return rc;
}

static int run(struct engine_call *c, const char *const *argv, const char *name,
	       struct vt_fail *fail)
{
	struct attendance a = {.name = name,
			       .output = -1,
			       .work = UINT64_MAX,
			       .tick_ns = vt_boottime_in_ms(TICK_MS)};
	c->attendance = &a;
	c->errors = memfd_create("errors", MFD_CLOEXEC);
	if (c->stdout_text)
		a.output = memfd_create("output", MFD_CLOEXEC);
	int rc;
	if (c->consume)
		rc = start_into_pipe(c, argv);
	else
		rc = start(c, argv,
			   c->repository->conf.engine == BACKUP_COMMAND ? STDOUT_FILENO : a.output);
	if (rc < 0)
		rc = vt_fail(fail, rc, "cannot start %s: %s", name, strerror(-rc));
	else
		rc = see_through(c, fail);
	if (c->stderr_text)
		*c->stderr_text = engine_text(c->errors);
	if (c->stdout_text)
		*c->stdout_text = engine_text(a.output);
	if (a.output >= 0)
		close(a.output);
	close(c->errors);
	c->attendance = NULL;
	return rc;
}

int engine_run(struct engine_call *c, struct vt_fail *fail)
{
	const struct backup_conf *conf = &c->repository->conf;
	char program[VT_PATH_MAX];
	const char *argv[ENGINE_WORDS_MAX + 3] = {program};
	const char *wait = VT_WORD("--lock-wait=%u", conf->patience_s / 2);
	bool whole = c->words[0][0] == '/';
	size_t count = !whole;
	int rc = backup_conf_check_host(conf, program, fail);
	if (rc == 0)
		rc = check_last_commit(conf, fail);
	if (rc < 0)
		return rc;
	for (size_t i = 0; c->words[i]; i++) {
		assert(i < ENGINE_WORDS_MAX);
		argv[count++] = c->words[i];
	}
	argv[count] = c->role == ENGINE_WRITES && conf->engine == BACKUP_BORG ? wait : NULL;
	const char *name =
	    whole ? c->words[0] : VT_WORD("%s %s", backup_engine_names[conf->engine], c->words[0]);
	return run(c, argv, name, fail);
}
