// SPDX-License-Identifier: GPL-2.0-or-later
/* Downloads and installs this host's updates, with apt-get or with the site's own program. */
#include <ftw.h>
#include <limits.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/conf/trust.h"
#include "base/os/apt.h"
#include "base/text/text.h"
#include "commands/hosts/update/update.h"

#define APT(...) ARGV(VT_APT_GET, "--quiet", "--yes", __VA_ARGS__)
#define KEEP_CONFIGURATION "--force-confdef,confold"
#define WORDS_MAX 64 /* of the command that removes kernels; the next update takes the rest */
#define NO_LIMIT_MS INT_MAX /* it is better to raise an alarm than to kill dpkg */
#define PLAN_MS 300000
#define LOCK_WAIT_MS 3000000 /* a little less than a step may take */
#define TREE_FDS 16

static const char apt_keeps_configuration[] = "-oDPkg::Options::=" KEEP_CONFIGURATION;

int update_has_program(struct vt_fail *fail)
{
	struct vt_fail doubt = {};
	int fd = vt_trust_open(UPDATE_PROGRAM, &doubt, fail);
	if (fd == -ENOENT && access(VT_APT_GET, X_OK) != 0)
		return vt_fail(fail, fd,
			       "it has no apt-get; put the commands for its update "
			       "into " UPDATE_PROGRAM);
	if (fd < 0)
		return fd == -ENOENT ? 0 : fd;
	close(fd);
	if (doubt.code)
		return vt_fail(fail, doubt.code, "%s", doubt.text);
	if (access(UPDATE_PROGRAM, X_OK) != 0)
		return vt_fail(fail, -EACCES,
			       UPDATE_PROGRAM " is not executable; run `chmod u+x " UPDATE_PROGRAM
					      "`");
	return 1;
}

/*
 * The output goes only to the journal, because it may contain secrets, and everybody can read the
 * failure's message.
 */
static int run(const char *const argv[], struct vt_fail *fail)
{
	int rc = vt_run_to(argv, NO_LIMIT_MS, VT_INHERIT, VT_INHERIT);
	if (rc == -ENOEXEC || rc == -ENOENT)
		return vt_fail(fail, rc,
			       "%s cannot be run; a script must begin with #!/bin/sh, and have "
			       "Unix line ends",
			       argv[0]);
	if (rc != 0)
		return vt_fail(fail, -EIO, "%s has failed; see `journalctl -u vmtwin-update` there",
			       argv[0]);
	return 0;
}

static int await_locks(const struct update_observer *observer, uint64_t end_ns,
		       struct vt_fail *fail)
{
	pid_t holder = vt_apt_lock_holder();
	if (!holder)
		return 0;
	printf("waiting until process %d has released apt's lock\n", (int)holder);
	fflush(stdout);
	int rc = observer->waits(observer->ctx, true, fail);
	while (rc == 0 && (holder = vt_apt_lock_holder()) && vt_boottime_ns() < end_ns) {
		poll(NULL, 0, UPDATE_POLL_MS);
		rc = observer->waits(observer->ctx, true, fail);
	}
	if (rc == 0)
		rc = observer->waits(observer->ctx, false, fail);
	if (rc < 0)
		return rc;
	if (holder)
		return vt_fail(fail, -EBUSY,
			       "process %d does not release apt's lock; see `ps %d` there",
			       (int)holder, (int)holder);
	return 0;
}

/* Debian's timers run apt too, and one of them may take a lock just before this command does. */
static int run_apt(const char *const argv[], const struct update_observer *observer,
		   struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(LOCK_WAIT_MS);
	for (;;) {
		int rc = await_locks(observer, end_ns, fail);
		if (rc < 0)
			return rc;
		rc = run(argv, fail);
		if (rc == 0 || !vt_apt_lock_holder())
			return rc;
	}
}

static long number_after(const char *text, const char *label)
{
	const char *at = strstr(text, label);
	return at ? strtol(at + strlen(label), NULL, 10) : 0;
}

/* The sources may have been changed, or may name "stable". */
static int check_release(struct vt_fail *fail)
{
	char policy[1024] = "";
	vt_run(ARGV("/usr/bin/apt-cache", "policy", "base-files"), JOB_CALL_MS, policy,
	       sizeof policy);
	if (number_after(policy, "Candidate:") <= number_after(policy, "Installed:"))
		return 0;
	return vt_fail(fail, -ENOTSUP,
		       "apt's sources offer a new release of the system; correct them, or upgrade "
		       "by hand as " VT_MANUAL "guide/HOSTS.md says");
}

/* Other packages that nothing needs are left to a person. */
static int remove_old_kernels(const struct update_observer *observer, struct vt_fail *fail)
{
	static struct vt_apt_plan plan; /* large */
	const char *argv[WORDS_MAX + 1] = {VT_APT_GET, "--quiet", "--yes", "purge"};
	size_t count = 4;
	if (vt_apt_plan_autoremove(&plan, PLAN_MS) < 0)
		return vt_fail(fail, -EIO,
			       "apt-get cannot tell which kernels are old; try `apt-get --simulate "
			       "autoremove` there");
	if (!plan.old_kernels[0])
		return 0;
	for (char *rest = plan.old_kernels; rest && count < WORDS_MAX;)
		argv[count++] = strsep(&rest, " ");
	return run_apt(argv, observer, fail);
}

static int make_room(const struct update_observer *observer, struct vt_fail *fail)
{
	static struct vt_apt_plan plan; /* large */
	bool known = vt_apt_plan(&plan, PLAN_MS) == 0;
	bool kernel_comes = !known || strstr(plan.installs, "linux-image-");
	if ((known && !plan.installs[0]) || update_check_boot_space(kernel_comes, NULL) == 0)
		return 0;
	int rc = remove_old_kernels(observer, fail);
	if (rc < 0)
		return rc;
	return update_check_boot_space(kernel_comes, fail);
}

int update_download(bool in_standby, const struct update_observer *observer, struct vt_fail *fail)
{
	int own = update_has_program(fail);
	if (own != 0)
		return own < 0 ? own : 0;
	if (run_apt(APT("update", "--error-on=any"), observer, fail) < 0 || check_release(fail) < 0)
		return fail->code;
	/*
	 * In standby, an earlier run may have been killed, and apt refuses until that is repaired.
	 */
	if (in_standby)
		return 0;
	if (make_room(observer, fail) < 0)
		return fail->code;
	return run_apt(APT(VT_APT_UPGRADE, "--download-only"), observer, fail);
}

/*
 * Finishes a run that was killed. A package that still fails may have a newer version, so only a
 * failed wait is an error.
 */
static int finish_earlier_run(const struct update_observer *observer, struct vt_fail *fail)
{
	int rc = run_apt(ARGV("/usr/bin/dpkg", KEEP_CONFIGURATION, "--configure", "--pending"),
			 observer, fail);
	if (rc == 0 || rc == -EIO)
		rc = run_apt(APT("install", "--fix-broken", "--no-remove", apt_keeps_configuration),
			     observer, fail);
	return rc == -EIO ? 0 : rc;
}

int update_install(const struct update_observer *observer, struct vt_fail *fail)
{
	int own = update_has_program(fail);
	if (own < 0)
		return own;
	if (own > 0)
		return run(ARGV(UPDATE_PROGRAM), fail);
	int rc = finish_earlier_run(observer, fail);
	if (rc == 0)
		rc = run_apt(APT(VT_APT_UPGRADE, apt_keeps_configuration), observer, fail);
	/* A full /boot is the better reason, because it says what to do. */
	if (rc == -EIO && update_check_boot_space(false, fail) < 0)
		return -ENOSPC;
	return rc;
}

int update_clean_up(const struct update_observer *observer, struct vt_fail *fail)
{
	int own = update_has_program(fail);
	if (own != 0)
		return own < 0 ? own : 0;
	if (remove_old_kernels(observer, fail) < 0)
		return fail->code;
	return run_apt(APT("clean"), observer, fail);
}

/* ---- what a person should know --------------------------------------------------------------- */

static const char *remarks_of; /* the host's name, for nftw() */

static int print_new_config_version(const char *path, const struct stat *, int kind, struct FTW *at)
{
	char name[VT_PATH_MAX];
	const char *suffix = strrchr(path + at->base, '.');
	if (kind != FTW_F || !suffix || !vt_word_in(".dpkg-dist .ucf-dist", suffix))
		return 0;
	vt_text_line(name, sizeof name, path);
	printf("%s: your changed configuration file was kept. Compare it with the package's %s, "
	       "and delete that\n",
	       remarks_of, name);
	return 0;
}

void update_print_remarks(const char *host)
{
	static struct vt_apt_plan plan; /* large */
	if (access(VT_APT_GET, X_OK) != 0)
		return;
	if (vt_apt_plan(&plan, PLAN_MS) == 0 && plan.kept_back[0])
		printf("%s: apt has kept back these packages, so the hosts may differ in them: "
		       "%s\n",
		       host, plan.kept_back);
	remarks_of = host;
	nftw("/etc", print_new_config_version, TREE_FDS, FTW_PHYS | FTW_MOUNT);
}
