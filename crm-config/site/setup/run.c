// SPDX-License-Identifier: GPL-2.0-or-later
/* Helpers of vmtwin setup: running programs locally and over ssh, waiting, locking, and files. */
#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/files/lock.h"
#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "crm-config/site/setup/setup.h"
#include "cluster/errand/ask.h"
#include "vm/unit/dirs.h"

#define POLL_MS 2000
#define QUIET_POLLS 3 /* a shorter wait is not mentioned */
#define SSH "/usr/bin/ssh"

/* Passwords reach a program only through `input`, its standard input. */
static int run_with(struct setup *s, const char *input, int output, const char *const argv[])
{
	const struct vt_run how = {.output = output < 0 ? VT_CAPTURE : output,
				   .errors = VT_CAPTURE,
				   .captured = s->output,
				   .cap = sizeof s->output,
				   .input = input,
				   .keep_fd = s->lock,
				   .terminal = strcmp(argv[0], SSH) == 0};
	int code = vt_run_with(argv, SETUP_CALL_MS, &how);
	for (char *at = s->output; (at = strchr(at, '\r'));)
		*at = ' ';
	vt_replace_control_chars(s->output);
	return code;
}

int setup_try(struct setup *s, const char *input, const char *const argv[])
{
	return run_with(s, input, -1, argv);
}

int setup_run(struct setup *s, const char *input, const char *const argv[])
{
	int code = setup_try(s, input, argv);
	if (code == 0)
		return 0;
	fputs(s->output, stderr);
	const char *why;
	if (code > 0)
		why = "see its words above";
	else if (code == -ECHILD)
		why = "it was killed";
	else
		why = strerror(-code);
	return setup_fail(s, "%s has failed: %s", argv[0], why);
}

int setup_need_program(struct setup *s, const char *path, const char *package)
{
	if (access(path, X_OK) == 0)
		return 0;
	return setup_fail(s, "%s is missing; install the package %s on both hosts", path, package);
}

/* Calls share a connection, so that a login's password is asked for once. */
static int ssh(struct setup *s, const char *machine, const char *line, const char *input,
	       int output, bool may_ask)
{
	const char *shared = "ControlPath=" VT_RUN_DIR "/ssh-%C";
	return run_with(s, input, output,
			ARGV(SSH, "-o", may_ask ? "BatchMode=no" : "BatchMode=yes", "-o",
			     "ConnectTimeout=20", "-o", "ControlMaster=auto", "-o",
			     "ControlPersist=120", "-o", shared, "-l",
			     s->options.ssh_user ? s->options.ssh_user : "root", "--", machine,
			     line));
}

static int create(const char *path)
{
	return open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
}

bool setup_ssh_unasked(struct setup *s, const char *machine, const char *line, const char *output)
{
	int fd = create(output);
	if (fd < 0)
		return false;
	int code = ssh(s, machine, line, NULL, fd, false);
	close(fd);
	return code == 0;
}

int setup_ssh(struct setup *s, const char *machine, const char *line, const char *input,
	      const char *output)
{
	enum { SUDO_REFUSES = 1, NO_LOGIN = 255 };
	char command[4096], text[VT_CONF_FILE_MAX];
	bool sudo = s->options.ssh_user && strcmp(s->options.ssh_user, "root") != 0;
	bool may_ask = isatty(STDIN_FILENO);
	int rc = setup_need_program(s, SSH, "openssh-client");
	snprintf(text, sizeof text, "%s on %s (for sudo)", sudo ? s->options.ssh_user : "",
		 machine);
	if (rc == 0 && sudo && !s->sudo_password[0] &&
	    ssh(s, machine, "sudo -k -n true", NULL, -1, may_ask) == SUDO_REFUSES)
		rc = setup_secret(s, NULL, "an --ssh-user whose sudo needs none", text,
				  s->sudo_password);
	if (rc < 0)
		return rc;
	snprintf(command, sizeof command, "%ssh -ec '%s'", sudo ? "sudo -k -S -p '' " : "", line);
	snprintf(text, sizeof text, "%s%s%s", s->sudo_password, s->sudo_password[0] ? "\n" : "",
		 input ? input : "");
	int fd = create(output);
	if (fd < 0)
		return setup_fail(s, "cannot write %s: %s", output, strerror(errno));
	int code = ssh(s, machine, command, text, fd, may_ask);
	close(fd);
	if (code == 0)
		return 0;
	fputs(s->output, stderr);
	if (code != NO_LOGIN)
		return setup_fail(s, "a command has failed on %s: see its words above", machine);
	return setup_fail(s,
			  "cannot log in to %s: `ssh %s@%s` must work from this host; for an "
			  "account that may use sudo there, add --ssh-user NAME",
			  machine, sudo ? s->options.ssh_user : "root", machine);
}

int setup_errand(struct setup *s, const char *what)
{
	const struct errand errand = {.host = s->peer, .what = what, .unit = ""};
	int code = errand_ask_into(&errand, s->output, sizeof s->output);
	if (code != 0)
		s->output[strcspn(s->output, "\n")] = '\0';
	return code;
}

int setup_wait(struct setup *s, int limit_ms, int (*done)(struct setup *s))
{
	struct vt_fail shown = {};
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	int rc;
	for (int polls = 1; (rc = done(s)) == -EAGAIN && vt_boottime_ns() < end_ns; polls++) {
		if (polls >= QUIET_POLLS && strcmp(shown.text, s->fail.text) != 0) {
			shown = s->fail;
			printf("  waiting: %s\n", shown.text);
		}
		poll(NULL, 0, POLL_MS);
	}
	return rc;
}

int setup_lock(struct setup *s)
{
	dir_make(VT_RUN_DIR, 0700);
	int fd = vt_try_lock_file(SETUP_SCRATCH ".lock");
	if (fd == -EWOULDBLOCK)
		return vt_fail(&s->fail, -EAGAIN,
			       "another vmtwin setup, or a step of one, is still running");
	if (fd < 0)
		return setup_fail(s, "cannot write in " VT_RUN_DIR ": %s", strerror(-fd));
	s->lock = fd;
	return 0;
}

bool setup_exists(const char *path)
{
	return access(path, F_OK) == 0;
}

bool setup_file_is(const char *path, const char *text)
{
	char has[VT_CONF_FILE_MAX];
	return vt_read_file(path, has, sizeof has, NULL) == 0 && strcmp(has, text) == 0;
}

int setup_write(struct setup *s, const char *path, const char *text, mode_t mode)
{
	char dir[DIR_PATH_MAX];
	dir_parent(dir, path);
	int rc = 0;
	if (!setup_exists(dir))
		rc = dir_make(dir, 0700);
	if (rc == 0)
		rc = vt_write_file(path, (struct vt_new_file){text, strlen(text), .mode = mode});
	if (rc < 0)
		return setup_fail(s, "cannot write %s: %s", path, strerror(-rc));
	return 0;
}

int setup_remove(struct setup *s, const char *dir)
{
	if (setup_exists(dir))
		return dir_remove_tree(dir, &s->fail);
	return 0;
}

int setup_flush(struct setup *s)
{
	return setup_run(s, NULL, ARGV("/bin/sync", "--file-system", "/etc", "/var/lib"));
}
