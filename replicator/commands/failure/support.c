// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin support: collects the parts of both hosts, and packs them into one archive for a ticket.
 */
#include "commands/failure/support.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <time.h>
#include <unistd.h>

#include "base/unit_paths.h"
#include "base/process/spawn.h"
#include "commands/job/ask.h"
#include "commands/job/binary.h"

#define ANSWER_MS 5000
#define TAR_MS 120000
#define FETCH_MS 90000

struct args {
	const char *output, *peer_archive, *unit_dir;
	bool local;
};

/* Finds the names of both hosts. This host's name comes from vmtwind, or else from uname(). */
static void find_hosts(struct support_job *j)
{
	struct vt_kv reply;
	struct vt_fail fail = {};
	struct utsname u;
	uname(&u);
	snprintf(j->host, sizeof j->host, "%s", u.nodename);
	if (daemon_ask("status", j->unit, NULL, 0, ANSWER_MS, &reply, &fail) == 0 &&
	    *daemon_word(&reply, "node"))
		snprintf(j->host, sizeof j->host, "%s", daemon_word(&reply, "node"));
	if (strchr(j->host, '/') || j->host[0] == '.') /* the name becomes part of a path */
		snprintf(j->host, sizeof j->host, "this-host");
	if (!j->have_conf || vt_unitconf_slot(&j->conf, j->host) < 0)
		return;
	for (int i = 0; i < 2; i++)
		if (strcmp(j->conf.hosts[i], j->host) != 0)
			snprintf(j->peer, sizeof j->peer, "%s", j->conf.hosts[i]);
}

static int load(struct support_job *j, struct vt_fail *fail)
{
	char stamp[32];
	struct vt_fail why = {};
	time_t now = time(NULL);
	struct tm tm;
	int rc = vt_unitconf_load(&j->conf, j->unit_dir, j->unit, &why);
	j->have_conf = rc == 0;
	snprintf(j->conf_error, sizeof j->conf_error, "%s", why.text);
	const char *log_path = VT_UNIT_LOG(j->unit);
	if (rc == -ENOENT && access(log_path, F_OK) != 0)
		return vt_fail(fail, rc,
			       "no unit '%s' on this host, and no log of it either; "
			       "`vmtwin status` lists the units",
			       j->unit);
	find_hosts(j);
	gmtime_r(&now, &tm);
	strftime(stamp, sizeof stamp, "%Y%m%d-%H%M%S", &tm);
	snprintf(j->name, sizeof j->name, "vmtwin-support-%s-%s", j->unit, stamp);
	return 0;
}

/*
 * Creates the archive's file. This comes first, so that a problem with it is reported before any
 * other work is done.
 */
static int open_output(const struct support_job *j, const char *given, char *path,
		       struct vt_fail *fail)
{
	int n;
	if (given)
		n = snprintf(path, DIR_PATH_MAX, "%s", given);
	else
		n = snprintf(path, DIR_PATH_MAX, "%s.tar.gz", j->name);
	if (n < 0 || n >= DIR_PATH_MAX - 64)
		return vt_fail(fail, -ENAMETOOLONG, "--output: the path is too long");
	if (strcmp(path, "-") == 0) {
		if (isatty(STDOUT_FILENO))
			return vt_fail(fail, -EINVAL,
				       "--output -: the archive is binary and is not written to a "
				       "terminal");
		return dup(STDOUT_FILENO);
	}
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd >= 0)
		return fd;
	return vt_fail(fail, -errno, "cannot create %s: %s%s; nothing was written", path,
		       strerror(errno),
		       errno == EEXIST ? "; choose another name with --output" : "");
}

static int make_work(struct support_job *j, const char *output, struct vt_fail *fail)
{
	char base[DIR_PATH_MAX] = ".";
	if (strcmp(output, "-") == 0)
		snprintf(base, sizeof base, "/var/tmp");
	else if (strchr(output, '/'))
		dir_parent(base, output);
	int n = snprintf(j->work, sizeof j->work, "%s/.vmtwin-support-XXXXXX", base);
	int rc = n < 0 || (size_t)n >= sizeof j->work ? -ENAMETOOLONG : 0;
	if (rc == 0 && !mkdtemp(j->work)) {
		rc = -errno;
		j->work[0] = '\0';
	}
	n = snprintf(j->dir, sizeof j->dir, "%s/%s", j->work, j->name);
	if (rc == 0 && (size_t)n >= sizeof j->dir)
		rc = -ENAMETOOLONG;
	if (rc == 0 && mkdir(j->dir, 0700) < 0)
		rc = -errno;
	n = snprintf(j->dir, sizeof j->dir, "%s/%s/%s", j->work, j->name, j->host);
	if (rc == 0 && (size_t)n >= sizeof j->dir)
		rc = -ENAMETOOLONG;
	if (rc == 0 && mkdir(j->dir, 0700) < 0)
		rc = -errno;
	if (rc < 0)
		return vt_fail(fail, rc, "cannot create a directory in %s: %s", base,
			       strerror(-rc));
	return 0;
}

/* ---- the other host -------------------------------------------------------------------------- */

/* Unpacks the other host's part of an archive made there. Nothing else of it is taken. */
static int unpack_peer(const struct support_job *j, const char *archive, struct vt_fail *fail)
{
	char tar[DIR_PATH_MAX], to[DIR_PATH_MAX], pattern[DIR_PATH_MAX], found[DIR_PATH_MAX];
	if (support_find_program("tar", tar) < 0)
		return vt_fail(fail, -ENOENT, "the program tar is missing");
	snprintf(to, sizeof to, "%.*s", (int)(strlen(j->dir) - strlen(j->host) - 1), j->dir);
	snprintf(pattern, sizeof pattern, "vmtwin-support-%s-*/%s/*", j->unit, j->peer);
	const char *const *argv =
	    ARGV(tar, "-xz", "-f", archive, "-C", to, "--no-same-owner", "--no-same-permissions",
		 "--strip-components=1", "--wildcards", pattern);
	int rc = vt_run_to(argv, TAR_MS, VT_DROP, VT_DROP);
	if (dir_join(found, to, j->peer) < 0 || dir_kind(found) != DIR_FILLED)
		return vt_fail(fail, -EINVAL,
			       "it contains nothing of unit %s from %s (tar ended with %d); it "
			       "must be the archive that `vmtwin support %s --local` made there",
			       j->unit, j->peer, rc, j->unit);
	return 0;
}

/*
 * Runs the program with its output in the file `path`. Returns its exit code, or a negative errno.
 */
static int run_into_file(const char *const argv[], const char *path)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	if (fd < 0)
		return -errno;
	int rc = vt_run_to(argv, FETCH_MS, fd, VT_DROP);
	close(fd);
	return rc;
}

/*
 * The request runs in a process of its own, which is killed if a broken cluster keeps it waiting.
 */
static bool fetch_by_cluster(const struct support_job *j, const char *archive)
{
	char path[DIR_PATH_MAX];
	g_autofree char *text = NULL;
	gsize length = 0;
	if (dir_join(path, j->work, "peer.base64") < 0)
		return false;
	bool fetched = run_into_file(ARGV(VMTWIN, "peer-archive", j->unit), path) == 0 &&
		       g_file_get_contents(path, &text, &length, NULL);
	unlink(path);
	if (!fetched)
		return false;
	FILE *out = fopen(archive, "we");
	if (!out)
		return false;
	bool decoded = binary_decode(out, text, length);
	return fclose(out) == 0 && decoded;
}

/* This needs a login for root without a prompt, but it works while the cluster does not. */
static int fetch_by_ssh(const struct support_job *j, const char *archive, struct vt_fail *fail)
{
	char ssh[DIR_PATH_MAX];
	int rc = support_find_program("ssh", ssh);
	const char *const argv[] =
	    {ssh,      "-o",	  "BatchMode=yes", "-o",      "ConnectTimeout=10", "--", j->peer,
	     "vmtwin", "support", j->unit,	   "--local", "--output",	   "-",	 NULL};
	if (rc == 0)
		rc = run_into_file(argv, archive);
	if (rc != 0)
		return vt_fail(fail, -EIO, "it answers neither through the cluster nor by ssh");
	return 0;
}

static int fetch_peer(const struct support_job *j, struct vt_fail *fail)
{
	char archive[DIR_PATH_MAX];
	if (dir_join(archive, j->work, "peer.tar.gz") < 0)
		return vt_fail(fail, -ENAMETOOLONG, "the path %s is too long", j->work);
	int rc = 0;
	if (!fetch_by_cluster(j, archive))
		rc = fetch_by_ssh(j, archive, fail);
	if (rc == 0)
		rc = unpack_peer(j, archive, fail);
	unlink(archive);
	return rc;
}

/* Prints what to type on which host to add the missing part, and puts that into the archive too. */
static int report_missing_peer_part(const struct support_job *j, const char *why)
{
	char text[2048], path[DIR_PATH_MAX];
	snprintf(text, sizeof text,
		 "The archive has no part from %s (%s). To add it, run on %s:\n"
		 "  vmtwin support %s --local --output /root/%s-%s.tar.gz\n"
		 "Copy that file to this host, then run here:\n"
		 "  vmtwin support %s --peer-archive %s-%s.tar.gz\n",
		 j->peer, why, j->peer, j->unit, j->unit, j->peer, j->unit, j->unit, j->peer);
	fputs(text, stderr);
	int n =
	    snprintf(path, sizeof path, "%s/%s/NOT-COLLECTED-%s.txt", j->work, j->name, j->peer);
	FILE *f = NULL;
	if (n > 0 && (size_t)n < sizeof path)
		f = fopen(path, "wex");
	if (!f)
		return -errno;
	fputs(text, f);
	if (fclose(f) != 0)
		return -errno;
	return 0;
}

static int add_peer(const struct support_job *j, const struct args *a, struct vt_fail *fail)
{
	struct vt_fail why = {};
	int rc = 0;
	if (a->local)
		return 0;
	if (!j->peer[0] && a->peer_archive)
		return vt_fail(fail, -EINVAL,
			       "--peer-archive: it is not known which host is the other one: %s",
			       j->conf_error[0]
				   ? j->conf_error
				   : "this host is not one of the two in the unit file");
	if (!j->peer[0]) {
		fprintf(stderr, "The archive has no part from the other host, because it is not "
				"known which host that is.\n");
		return 0;
	}
	if (a->peer_archive) {
		rc = unpack_peer(j, a->peer_archive, &why);
		if (rc < 0)
			return vt_fail(fail, rc, "--peer-archive %s: %s", a->peer_archive,
				       why.text);
		return 0;
	}
	if (fetch_peer(j, &why) == 0)
		return 0;
	rc = report_missing_peer_part(j, why.text);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write in %s: %s", j->work, strerror(-rc));
	return 0;
}

/* ---- the archive ----------------------------------------------------------------------------- */

static int pack(const struct support_job *j, int fd, struct vt_fail *fail)
{
	char tar[DIR_PATH_MAX];
	if (support_find_program("tar", tar) < 0)
		return vt_fail(fail, -ENOENT, "the program tar is missing; install it");
	const char *const *argv =
	    ARGV(tar, "-cz", "-f", "-", "--owner=0", "--group=0", "-C", j->work, j->name);
	int rc = vt_run_to(argv, TAR_MS, fd, VT_INHERIT);
	if (rc == 0 && fsync(fd) < 0 && errno != EINVAL && errno != EROFS)
		return vt_fail(fail, -errno, "cannot write the archive: %s", strerror(errno));
	if (rc != 0)
		return vt_fail(fail, -EIO, "cannot write the archive: tar failed (%d)", rc);
	return 0;
}

static int make_archive(struct support_job *j, const struct args *a, const char *output, int fd,
			struct vt_fail *fail)
{
	int rc = make_work(j, output, fail);
	if (rc == 0)
		rc = support_collect(j, fail);
	if (rc == 0)
		rc = add_peer(j, a, fail);
	if (rc == 0)
		rc = pack(j, fd, fail);
	if (j->work[0])
		(void)dir_remove_tree(j->work, NULL);
	return rc;
}

static enum exit_code support(struct support_job *j, const struct args *a)
{
	char output[DIR_PATH_MAX];
	struct vt_fail fail = {};
	if (a->peer_archive && access(a->peer_archive, R_OK) != 0)
		return vt_error(EX_FAILED, "--peer-archive %s: %s; nothing was written",
				a->peer_archive, strerror(errno));
	if (load(j, &fail) < 0)
		return vt_error(EX_FAILED, "%s; nothing was written", fail.text);
	int fd = open_output(j, a->output, output, &fail);
	if (fd < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	sigset_t ending, before;
	sigemptyset(&ending);
	sigaddset(&ending, SIGINT);
	sigaddset(&ending, SIGTERM);
	sigaddset(&ending, SIGHUP);
	sigprocmask(SIG_BLOCK, &ending, &before); /* nothing half done is left behind */
	int rc = make_archive(j, a, output, fd, &fail);
	close(fd);
	bool file = strcmp(output, "-") != 0;
	if (rc < 0 && file)
		unlink(output);
	sigprocmask(SIG_SETMASK, &before, NULL);
	if (rc < 0)
		return vt_error(EX_FAILED, "%s: %s; no archive was made", j->unit, fail.text);
	if (file)
		printf("%s\n", output);
	return EX_DONE;
}

enum exit_code support_command(const struct vt_call *call)
{
	struct args a = {};
	struct support_job j = {};
	a.output = vt_value(call, "output", NULL);
	a.peer_archive = vt_value(call, "peer-archive", NULL);
	a.local = vt_given(call, "local");
	a.unit_dir = vt_value(call, "unit-dir", VT_UNIT_DIR);
	j.unit = call->unit;
	if (a.local && a.peer_archive)
		return vt_error(EX_BAD_USAGE, "--local and --peer-archive cannot be combined: use "
					      "one or the other");
	j.unit_dir = a.unit_dir;
	umask(0077);
	return support(&j, &a);
}

const char support_help[] =
    "Usage: vmtwin support UNIT [--output FILE] [--local | --peer-archive FILE]\n\n"
    "Collects logs, states, versions and configuration of the unit and its cluster in a\n"
    "compressed tar archive, without keys and passwords. The other host's part is fetched\n"
    "through the cluster, or else by ssh. If neither works, the command prints what to run\n"
    "there.\n\n"
    "  --output FILE         default: vmtwin-support-UNIT-DATE.tar.gz; - for standard\n"
    "                        output\n"
    "  --local               only this host's part\n"
    "  --peer-archive FILE   the other host's part, made there with --local\n"
    "  --unit-dir DIR        directory of the unit files (default: " VT_UNIT_DIR ")\n\n"
    "Exit codes: 0 created (the file's name is printed), 1 refused or failed, 64 wrong\n"
    "usage.\n";
