// SPDX-License-Identifier: GPL-2.0-or-later
/* This host's packages, and whether they need a reboot. */
#include <glob.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/conf/trust.h"
#include "base/os/stamp.h"
#include "commands/hosts/update/update.h"

#define APT_GET "/usr/bin/apt-get"
#define APT(...) ARGV(APT_GET, "--quiet", "--yes", "-oDPkg::Lock::Timeout=600", __VA_ARGS__)
/* A new kernel is a new package. Nothing is ever removed. */
#define UPGRADE "upgrade", "--with-new-pkgs"
#define KEEP_CONFIGURATION "--force-confdef,confold"
#define NO_LIMIT_MS INT_MAX /* it is better to raise an alarm than to kill dpkg */

int update_has_program(struct vt_fail *fail)
{
	struct vt_fail doubt = {0};
	int fd = vt_trust_open(UPDATE_PROGRAM, &doubt, fail);
	if (fd == -ENOENT && access(APT_GET, X_OK) != 0)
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

/* The output stays in the journal: it may have secrets, and everybody can read the reason. */
static int run(const char *const argv[], struct vt_fail *fail)
{
	int rc = vt_run_to(argv, NO_LIMIT_MS, VT_INHERIT, VT_INHERIT);
	if (rc == -ENOEXEC || rc == -ENOENT)
		return vt_fail(fail, rc,
			       "%s cannot be run; a script must begin with #!/bin/sh, and have "
			       "Unix line ends",
			       argv[0]);
	return rc == 0 ? 0
		       : vt_fail(fail, -EIO,
				 "%s has failed; see `journalctl -u vmtwin-update` there", argv[0]);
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
		       "by hand as " VT_GUIDE "UPGRADING.md says");
}

int update_download(bool in_standby, struct vt_fail *fail)
{
	int own = update_has_program(fail);
	if (own != 0)
		return own < 0 ? own : 0;
	if (run(APT("update", "--error-on=any"), fail) < 0 || check_release(fail) < 0)
		return fail->code;
	/* Then an earlier run may have been killed, and apt refuses until that is repaired. */
	return in_standby ? 0 : run(APT(UPGRADE, "--download-only"), fail);
}

int update_install(struct vt_fail *fail)
{
	static const char keep[] = "-oDPkg::Options::=" KEEP_CONFIGURATION;
	int own = update_has_program(fail);
	if (own != 0)
		return own < 0 ? own : run(ARGV(UPDATE_PROGRAM), fail);
	/* These finish a run that was killed. A package that still fails may have a newer version.
	 */
	run(ARGV("/usr/bin/dpkg", KEEP_CONFIGURATION, "--configure", "--pending"), fail);
	run(APT("install", "--fix-broken", "--no-remove", keep), fail);
	return run(APT(UPGRADE, keep), fail);
}

/* Debian's kernels ask for a reboot only if unattended-upgrades is installed. New microcode comes
 * in the initial RAM disk. */
bool update_needs_reboot(void)
{
	glob_t found = {0};
	struct stat st;
	time_t booted = time(NULL) - (time_t)(vt_boottime_ns() / VT_NS_PER_MS / 1000);
	bool needed = access("/run/reboot-required", F_OK) == 0;
	glob("/boot/{vmlinuz,initr}*", GLOB_BRACE, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++)
		needed |= stat(found.gl_pathv[i], &st) == 0 && st.st_ctime > booted;
	globfree(&found);
	return needed;
}

uint64_t update_boot(void)
{
	char id[40] = "";
	FILE *in = fopen("/proc/sys/kernel/random/boot_id", "re");
	size_t len = in ? fread(id, 1, sizeof id, in) : 0;
	if (in)
		fclose(in);
	return vt_stamp(0, id, len) | 1;
}
