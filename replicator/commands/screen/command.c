// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin screen: offers a VM's screen on a socket that only root can reach, or runs `virsh console`
 * on the VM's libvirt.
 */
#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/files/lock.h"
#include "base/text/domain.h"
#include "base/text/shell.h"
#include "commands/screen/screen.h"

#define VIEWER_PORT "5900"
#define BACKLOG 16 /* SPICE opens a connection for each of its channels */
#define POLL_MS 500

struct screen {
	struct job job;
	enum screen_kind kind;
	char detail[SCREEN_DETAIL];
	struct sockaddr_un at;
	int listener;
};

static volatile sig_atomic_t is_ended;

/* ---- on which host --------------------------------------------------------------------------- */

/* Without vmtwind, the VM can still be looked at on its own host. */
static bool is_elsewhere(struct screen *s)
{
	job_find_primary(&s->job);
	return s->job.primary[0] && !job_is_at_primary(&s->job);
}

/* Stores the answer in job.output. Returns 0, or -EIO with the reason in fail. */
static int ask(struct screen *s, const char *text, struct vt_fail *fail)
{
	struct job *job = &s->job;
	int code = errand_ask_into(ERRAND(job->primary, "screen", job->unit, .text = text),
				   job->output, JOB_OUTPUT_MAX);
	g_strchomp(job->output);
	if (code != 0)
		return vt_fail(fail, -EIO, "on %s: %s", job->primary, job->output);
	return 0;
}

static int describe(struct screen *s, struct vt_fail *fail)
{
	struct way way;
	if (!is_elsewhere(s))
		return screen_describe(&s->job.conf, s->kind, s->detail, fail);
	int rc = ask(s, screen_kind_names[s->kind], fail);
	if (rc < 0)
		return rc;
	vt_replace_control_chars(s->job.output);
	g_strlcpy(s->detail, s->job.output, sizeof s->detail);
	return way_find(&way, &s->job.conf, fail);
}

/* ---- one connection -------------------------------------------------------------------------- */

/* Returns true in a new process, which ends with this one. */
static bool is_carrier(struct screen *s)
{
	if (vt_child_fork() != 0)
		return false;
	close(s->listener);
	job_unlock(&s->job);
	return true;
}

static int carry_here(struct screen *s, int viewer, struct vt_fail *fail)
{
	int fd = screen_connect(&s->job.conf, s->kind, fail);
	if (fd < 0)
		return fd;
	if (is_carrier(s)) {
		way_carry_here(viewer, fd);
		_exit(0);
	}
	close(fd);
	return 0;
}

/* The ticket is no secret: the tunnel's key is derived from it and the cluster's key. */
static int carry_from_elsewhere(struct screen *s, int viewer, struct vt_fail *fail)
{
	struct way way;
	struct link_tunnel tunnel;
	const char *ticket = VT_WORD("%016" PRIx64, vt_random_u64());
	int rc = way_find(&way, &s->job.conf, fail);
	if (rc == 0)
		rc = ask(s, VT_WORD("%s\n%s\n%s", screen_kind_names[s->kind], ticket, way.address),
			 fail);
	if (rc < 0)
		return rc;
	rc = way_meet(&tunnel, &way, ticket, s->job.output, fail);
	if (rc == 0 && is_carrier(s)) {
		way_carry(&tunnel, viewer);
		_exit(0);
	}
	link_tunnel_close(&tunnel);
	return rc;
}

/* The host is looked for each time, so a viewer that connects again after a move finds the VM. */
static void take_connection(struct screen *s)
{
	struct vt_fail fail = {};
	int rc, viewer = accept4(s->listener, NULL, NULL, SOCK_CLOEXEC);
	if (viewer < 0)
		return;
	if (is_elsewhere(s))
		rc = carry_from_elsewhere(s, viewer, &fail);
	else
		rc = carry_here(s, viewer, &fail);
	close(viewer);
	if (rc < 0 && !is_ended)
		vt_error(EX_FAILED, "%s: %s", s->job.unit, fail.text);
}

/* ---- the socket ------------------------------------------------------------------------------ */

static int listen_at(struct screen *s, const char *path, struct vt_fail *fail)
{
	s->at.sun_family = AF_UNIX;
	g_strlcpy(s->at.sun_path, path, sizeof s->at.sun_path);
	unlink(s->at.sun_path);
	s->listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	mode_t mask = umask(0177);
	bool listens = s->listener >= 0 &&
		       bind(s->listener, (const struct sockaddr *)&s->at, sizeof s->at) == 0 &&
		       listen(s->listener, BACKLOG) == 0;
	umask(mask);
	if (!listens)
		return vt_fail(fail, -EIO, "cannot listen at %s: %s", path, strerror(errno));
	return 0;
}

static void on_signal([[maybe_unused]] int number)
{
	is_ended = 1;
}

/* Serves until a signal, or until the child `client` ends. Returns that one's exit code. */
static enum exit_code serve(struct screen *s, pid_t client)
{
	enum exit_code code = EX_DONE;
	const struct sigaction end = {.sa_handler = on_signal};
	sigaction(SIGINT, &end, NULL);
	sigaction(SIGTERM, &end, NULL);
	sigaction(SIGHUP, &end, NULL);
	while (!is_ended) {
		int status;
		if (poll(&(struct pollfd){.fd = s->listener, .events = POLLIN}, 1, POLL_MS) == 1)
			take_connection(s);
		for (pid_t pid; (pid = waitpid(-1, &status, WNOHANG)) > 0;) {
			is_ended |= pid == client;
			if (pid == client && status != 0)
				code = EX_FAILED;
		}
	}
	unlink(s->at.sun_path);
	close(s->listener);
	return code;
}

/* ---- the command ----------------------------------------------------------------------------- */

static void print_commands(const struct screen *s, const char *path)
{
	const char *host = s->job.self[0] ? s->job.self : g_get_host_name();
	printf("On your own computer, type these two commands, each in a terminal of its own:\n\n"
	       "    %s\n    %s\n\n",
	       VT_SHELL("ssh", "-N", "-L", VT_WORD(VIEWER_PORT ":%s", path),
			VT_WORD("root@%s", host)),
	       VT_SHELL("remote-viewer", VT_WORD("%s://localhost:" VIEWER_PORT, s->detail)));
	if (strcmp(s->detail, "spice") == 0) /* remote-viewer opens no socket for VNC */
		printf("Or, as root on this host's desktop:\n\n    %s\n\n",
		       VT_SHELL("remote-viewer", VT_WORD("spice+unix://%s", path)));
}

static enum exit_code offer_graphics(struct screen *s)
{
	struct vt_fail fail = {};
	const char *path = VT_WORD(VT_RUN_DIR "/%s.screen", s->job.unit);
	int lock = vt_try_lock_file(VT_WORD("%s-lock", path));
	if (lock == -EWOULDBLOCK) {
		job_print(&s->job, "another `vmtwin screen` offers its screen at %s already", path);
		print_commands(s, path);
		return EX_DONE;
	}
	if (lock < 0)
		return job_fail(&s->job, "cannot open %s-lock: %s", path, strerror(-lock));
	s->job.lock = lock;
	if (listen_at(s, path, &fail) < 0)
		return job_fail(&s->job, "%s", fail.text);
	job_print(&s->job, "its screen is at %s, for root only", path);
	print_commands(s, path);
	puts("To close the screen, press Ctrl-C. The VM goes on running.");
	return serve(s, 0);
}

static enum exit_code open_serial(struct screen *s)
{
	struct vt_fail fail = {};
	if (listen_at(s, VT_WORD(VT_RUN_DIR "/serial.%d", (int)getpid()), &fail) < 0)
		return job_fail(&s->job, "%s", fail.text);
	const char *const *argv =
	    ARGV("/usr/bin/virsh", "--connect",
		 VT_WORD("qemu+unix:///system?socket=%s", s->at.sun_path), "console", "--domain",
		 vt_domain(s->detail, s->job.conf.domain));
	pid_t virsh = vt_child_fork();
	if (virsh == 0) {
		execv(argv[0], (char *const *)argv);
		_exit((int)vt_error(EX_FAILED, "cannot run %s: %s", argv[0], strerror(errno)));
	}
	is_ended = virsh < 0;
	enum exit_code code = serve(s, virsh);
	if (virsh < 0)
		return job_fail(&s->job, "cannot start a process: %s", strerror(-virsh));
	return code;
}

static enum exit_code run(struct screen *s)
{
	struct vt_fail fail = {};
	int rc = vt_unitconf_load(&s->job.conf, VT_UNIT_DIR, s->job.unit, &fail);
	if (rc == -ENOENT)
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on this host; `vmtwin status` lists the units",
				s->job.unit);
	if (rc == 0 && s->kind == SCREEN_SERIAL && isatty(STDIN_FILENO) != 1)
		rc = vt_fail(&fail, -ENOTTY,
			     "a serial console needs a terminal; give ssh the option -t");
	if (rc < 0 || describe(s, &fail) < 0)
		return vt_error(EX_FAILED, "%s: %s", s->job.unit, fail.text);
	mkdir(VT_RUN_DIR, 0700);
	if (s->kind == SCREEN_SERIAL)
		return open_serial(s);
	return offer_graphics(s);
}

enum exit_code screen_command(const struct vt_call *call)
{
	struct screen s = {.job = {.cmd = call->cmd, .subject = call->unit, .unit = call->unit},
			   .kind = vt_given(call, "serial") ? SCREEN_SERIAL : SCREEN_GRAPHICS};
	job_begin_without_cluster(&s.job);
	return job_end(&s.job, run(&s));
}

const char screen_help[] =
    "Usage: vmtwin screen UNIT [--serial]\n\n"
    "Offers the VM's screen (VNC or SPICE) on a socket of this host that only root can use,\n"
    "and prints the commands that show it on your computer. It runs until you press Ctrl-C.\n"
    "Type it on either host. The way between the hosts is encrypted, and nothing is opened\n"
    "to the network. After a move or a restart of the VM, connect the viewer again.\n\n"
    "  --serial   open the VM's serial console in this terminal instead; Ctrl-] leaves it\n\n"
    "Exit codes: 0 closed, 1 refused or failed, 4 no such unit, 64 wrong usage.\n";
