// SPDX-License-Identifier: GPL-2.0-or-later
/* Collects this host's files and outputs for `vmtwin support`. Only what is named here is taken. */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/utsname.h>
#include <time.h>
#include <unistd.h>

#include "base/conf/blank.h"
#include "base/files/dir.h"
#include "base/mounts/table.h"
#include "base/unit_paths.h"
#include "base/process/spawn.h"
#include "base/files/torn.h"
#include "base/version.h"
#include "vm/unit/record.h"
#include "commands/failure/support.h"
#include "commands/failure/support_vm.h"

#define RUN_MS 20000	    /* of one program */
#define TEXT_MAX (16 << 20) /* bytes of a file or output that is taken apart in memory */
#define LIBVIRT_LOG "/var/log/libvirt/libvirtd.log"
#define PACEMAKER_LOG "/var/log/pacemaker/pacemaker.log"
#define JOURNAL_LINES "50000"

int support_find_program(const char *name, char *out)
{
	static const char *const dirs[] = {"/usr/sbin", "/usr/bin", "/sbin", "/bin"};
	for (size_t i = 0; i < sizeof dirs / sizeof dirs[0]; i++)
		if (dir_join(out, dirs[i], name) == 0 && access(out, X_OK) == 0)
			return 0;
	return -ENOENT;
}

bool support_interrupted(void)
{
	sigset_t waiting;
	sigemptyset(&waiting);
	sigpending(&waiting);
	return sigismember(&waiting, SIGINT) || sigismember(&waiting, SIGTERM) ||
	       sigismember(&waiting, SIGHUP);
}

static void note(struct support_job *j, const char *name, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
static void note(struct support_job *j, const char *name, const char *fmt, ...)
{
	va_list ap;
	fprintf(j->manifest, "%-18s ", name);
	va_start(ap, fmt);
	vfprintf(j->manifest, fmt, ap);
	va_end(ap);
	fputc('\n', j->manifest);
}

static FILE *begin(const struct support_job *j, const char *name)
{
	char path[DIR_PATH_MAX];
	if (dir_join(path, j->dir, name) < 0)
		return NULL;
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return NULL;
	FILE *f = fdopen(fd, "w");
	if (!f)
		close(fd);
	return f;
}

/* Closes f; a full disk shows here at the latest. */
static int finish(FILE *f)
{
	int rc = 0;
	if (ferror(f))
		rc = -EIO;
	errno = 0;
	if (fclose(f) != 0)
		rc = errno ? -errno : -EIO;
	return rc;
}

/* ---- files ----------------------------------------------------------------------------------- */

/* Copies at most the last SUPPORT_LOG_MAX bytes of the file `path` into the archive as `name`. */
static int take_file(struct support_job *j, const char *path, const char *name)
{
	char block[65536];
	struct stat st;
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	if (fd < 0 || fstat(fd, &st) < 0 || !S_ISREG(st.st_mode)) {
		note(j, name, "not taken: %s: %s", path,
		     fd < 0 ? strerror(errno) : "it is not a regular file");
		if (fd >= 0)
			close(fd);
		return 0;
	}
	off_t at = st.st_size > SUPPORT_LOG_MAX ? st.st_size - SUPPORT_LOG_MAX : 0,
	      end = st.st_size;
	FILE *out = begin(j, name);
	int rc = out ? 0 : -errno;
	while (rc == 0 && at < end) {
		size_t want = end - at < (off_t)sizeof block ? (size_t)(end - at) : sizeof block;
		ssize_t n = pread(fd, block, want, at);
		if (n <= 0)
			break; /* the file was truncated meanwhile */
		if (fwrite(block, 1, (size_t)n, out) != (size_t)n)
			rc = -errno;
		at += n;
	}
	close(fd);
	int closed = rc;
	if (out)
		closed = finish(out);
	note(j, name, "%s%s", path, st.st_size > SUPPORT_LOG_MAX ? ", the last part" : "");
	return rc < 0 ? rc : closed;
}

/* Reads up to TEXT_MAX bytes of a file. Returns the text, which the caller frees, or NULL. */
static char *read_text(const char *path, size_t *len)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	char *text = NULL;
	if (fd >= 0)
		text = malloc(TEXT_MAX + 1);
	*len = 0;
	while (text && *len < TEXT_MAX) {
		ssize_t n = read(fd, text + *len, TEXT_MAX - *len);
		if (n <= 0)
			break;
		*len += (size_t)n;
	}
	if (fd >= 0)
		close(fd);
	return text;
}

static int take_blanked(struct support_job *j, const char *path, const char *name, const char *what,
			void (*copy)(const char *, size_t, FILE *))
{
	size_t len;
	char *text = read_text(path, &len);
	FILE *out = NULL;
	int rc = 0;
	if (text)
		out = begin(j, name);
	if (out) {
		copy(text, len, out);
		rc = finish(out);
	}
	note(j, name, out ? "%s; values that may be secret are removed" : "not taken: %s", what);
	free(text);
	return rc;
}

/* ---- programs -------------------------------------------------------------------------------- */

/*
 * Runs the command `words`, and appends both of its outputs to `path`. The program may be given by
 * name. Returns its exit code, or a negative errno.
 */
static int run_into(const char *path, const char *const *words, size_t count)
{
	char program[DIR_PATH_MAX];
	const char *argv[12] = {program};
	if (support_interrupted())
		return -EINTR;
	if (words[0][0] == '/')
		snprintf(program, sizeof program, "%s", words[0]);
	else if (support_find_program(words[0], program) < 0)
		return -ENOENT;
	for (size_t i = 1; i < count && i < 11; i++)
		argv[i] = words[i];
	int fd = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
	if (fd < 0)
		return -errno;
	int rc = vt_run_to(argv, RUN_MS, fd, fd);
	close(fd);
	return rc;
}

/*
 * Stores a program's output as `name`. If the program is missing or fails, that is only noted in
 * the manifest.
 */
static void take_output(struct support_job *j, const char *name, const char *const *words,
			size_t count)
{
	char path[DIR_PATH_MAX], line[256] = "";
	if (dir_join(path, j->dir, name) < 0)
		return;
	int rc = run_into(path, words, count);
	for (size_t i = 0; i < count; i++)
		snprintf(line + strlen(line), sizeof line - strlen(line), "%s%s", i ? " " : "",
			 words[i]);
	if (rc == -ENOENT)
		note(j, name, "not taken: the program %s is missing", words[0]);
	else if (rc == -ETIMEDOUT)
		note(j, name, "%s; stopped after %d s", line, RUN_MS / 1000);
	else
		note(j, name, "%s; exit code %d", line, rc);
}
#define TAKE(j, name, ...)                                       \
	take_output(j, name, (const char *const[]){__VA_ARGS__}, \
		    sizeof((const char *const[]){__VA_ARGS__}) / sizeof(const char *))

static void take_own(struct support_job *j)
{
	char self[DIR_PATH_MAX];
	ssize_t n = readlink("/proc/self/exe", self, sizeof self - 1);
	if (n <= 0)
		return;
	self[n] = '\0';
	TAKE(j, "status.json", self, "status", j->unit, "--json");
	TAKE(j, "explain.txt", self, "explain", j->unit);
	TAKE(j, "kept-forks.txt", self, "discard-fork", j->unit, "--list", "--brief", "--unit-dir",
	     j->unit_dir);
}

static void take_cluster(struct support_job *j)
{
	char raw[DIR_PATH_MAX];
	TAKE(j, "crm_mon.txt", "crm_mon", "-1rfA");
	TAKE(j, "quorum.txt", "corosync-quorumtool", "-s");
	TAKE(j, "links.txt", "corosync-cfgtool", "-s");
	/* The raw CIB is stored outside the archive's tree, and removed before that is packed. */
	if (dir_join(raw, j->work, "cib.raw") < 0)
		return;
	static const char *const query[] = {"cibadmin", "-Q"};
	int rc = run_into(raw, query, 2);
	if (rc == 0)
		(void)take_blanked(j, raw, "cib.xml", "cibadmin -Q", vt_redact_cib);
	else
		note(j, "cib.xml", "not taken: cibadmin -Q: %s %d", rc < 0 ? "error" : "exit code",
		     rc);
	unlink(raw);
}

static void take_log(struct support_job *j)
{
	if (access(VT_SYSTEMD_RUNS, F_OK) == 0)
		TAKE(j, "vmtwind.journal", "journalctl", "-u", "vmtwind", "-u", "vmtwin-watch",
		     "-n", JOURNAL_LINES, "--no-pager", "-o", "short-iso-precise");
	else
		note(j, "vmtwind.journal", "not taken: systemd does not run here");
}

/* Copies those lines from the end of a log for which keeps(line, of) returns true. */
static int take_lines(struct support_job *j, const char *path, const char *name,
		      bool (*keeps)(const char *, const char *), const char *of)
{
	char *line = NULL;
	size_t cap = 0;
	struct stat st;
	FILE *in = NULL, *out = NULL;
	if (stat(path, &st) == 0 && S_ISREG(st.st_mode))
		in = fopen(path, "re");
	if (in)
		out = begin(j, name);
	note(j, name, out ? "%s; only the lines about this VM" : "not taken: %s", path);
	if (out && st.st_size > SUPPORT_LOG_MAX && fseeko(in, -SUPPORT_LOG_MAX, SEEK_END) == 0 &&
	    !vt_torn_line(&line, &cap, in))
		clearerr(in); /* that line has no beginning */
	while (out && vt_torn_line(&line, &cap, in))
		if (keeps(line, of))
			fputs(line, out);
	free(line);
	if (in)
		fclose(in);
	if (out)
		return finish(out);
	return 0;
}

/* libvirt logs to the journal, unless its configuration names a file. */
static int take_libvirt_log(struct support_job *j)
{
	static const char *const query[] = {"journalctl",  "-u",	"libvirtd",
					    "-u",	   "virtqemud", "-n",
					    JOURNAL_LINES, "-o",	"short-iso-precise"};
	char raw[DIR_PATH_MAX];
	if (access(LIBVIRT_LOG, F_OK) == 0 || dir_join(raw, j->work, "libvirt.raw") < 0)
		return take_lines(j, LIBVIRT_LOG, "libvirt.log", support_keeps_libvirt,
				  j->conf.domain);
	run_into(raw, query, sizeof query / sizeof query[0]);
	int rc = take_lines(j, raw, "libvirt.log", support_keeps_libvirt, j->conf.domain);
	unlink(raw);
	return rc;
}

static int take_vm(struct support_job *j)
{
	char path[DIR_PATH_MAX + sizeof j->conf.domain + 32];
	snprintf(path, sizeof path, "%s/data/%s.xml", j->conf.store, j->conf.domain);
	int rc = take_blanked(j, path, "domain.xml", path, support_redact_domain);
	snprintf(path, sizeof path, "/var/log/libvirt/qemu/%s.log", j->conf.domain);
	if (rc == 0)
		rc = take_lines(j, path, "qemu.log", support_keeps_qemu, j->conf.domain);
	if (rc != 0)
		return rc;
	return take_libvirt_log(j);
}

/* ---- generated files ------------------------------------------------------------------------- */

static int take_eras(struct support_job *j)
{
	FILE *out = begin(j, "eras.txt");
	if (!out)
		return -errno;
	record_print_slots(out, j->conf.store);
	note(j, "eras.txt", "the unit's metadata in readable form");
	return finish(out);
}

static void print_space(FILE *out, const char *path)
{
	struct statvfs fs;
	if (statvfs(path, &fs) < 0) {
		fprintf(out, "%s: %s\n", path, strerror(errno));
		return;
	}
	fprintf(out, "%s: %llu KiB, %llu KiB free, %llu inodes free\n", path,
		(unsigned long long)fs.f_blocks * fs.f_frsize / 1024,
		(unsigned long long)fs.f_bavail * fs.f_frsize / 1024,
		(unsigned long long)fs.f_favail);
}

/* Prints only the mounts on which the unit lies, and the unit's own mount. */
static void print_mounts(FILE *out, const struct vt_unitconf *conf)
{
	g_autoptr(vt_mount_table) mounts = mnt_new_table_from_file(VT_OWN_MOUNTS);
	VT_MOUNT_EACH (m, mounts) {
		const char *dir = mnt_fs_get_target(m.fs);
		if (vt_path_within(conf->store, dir) || vt_path_within(conf->directory, dir))
			fprintf(out, "%s[%s] on %s type %s (%s)\n", mnt_fs_get_source(m.fs),
				mnt_fs_get_root(m.fs), dir, mnt_fs_get_fstype(m.fs),
				mnt_fs_get_options(m.fs));
	}
}

static int take_store(struct support_job *j)
{
	FILE *out = begin(j, "store.txt");
	if (!out)
		return -errno;
	print_space(out, j->conf.store);
	print_mounts(out, &j->conf);
	note(j, "store.txt", "space on the store's file system, and its mounts");
	int rc = finish(out);
	/* No -xdev: `data` may be a subvolume. */
	TAKE(j, "files.txt", "find", j->conf.store, "-maxdepth", "3", "-ls");
	return rc;
}

static int take_versions(struct support_job *j)
{
	struct utsname u;
	char path[DIR_PATH_MAX];
	FILE *out = begin(j, "versions.txt");
	if (!out)
		return -errno;
	uname(&u);
	fprintf(out, "vmtwin %s\n%s %s %s\n", VT_VERSION, u.sysname, u.release, u.machine);
	int rc = finish(out);
	static const char *const programs[][2] = {{"corosync", "-v"},
						  {"pacemakerd", "--version"},
						  {"libvirtd", "--version"},
						  {"qemu-system-x86_64", "--version"},
						  {"pcs", "--version"}};
	if (dir_join(path, j->dir, "versions.txt") == 0)
		for (size_t i = 0; i < sizeof programs / sizeof programs[0]; i++)
			(void)run_into(path, programs[i], 2);
	note(j, "versions.txt",
	     "versions of vmtwin, the kernel, the cluster software, libvirt and QEMU");
	if (rc < 0)
		return rc;
	return take_file(j, "/usr/lib/os-release", "os-release");
}

static int open_manifest(struct support_job *j)
{
	char when[32];
	j->manifest = begin(j, "MANIFEST");
	if (!j->manifest)
		return -errno;
	vt_wall_text(when, sizeof when);
	fprintf(j->manifest, "unit %s, host %s, %s\n\n", j->unit, j->host, when);
	return 0;
}

int support_collect(struct support_job *j, struct vt_fail *fail)
{
	int rc = open_manifest(j);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write in %s: %s", j->dir, strerror(-rc));
	rc = take_file(j, VT_UNIT_LOG(j->unit), "story.log");
	const char *path = VT_UNIT_FILE(j->unit_dir, j->unit);
	if (rc == 0)
		rc = take_blanked(j, path, "unit.conf", path, vt_redact_unit);
	if (rc == 0 && access(VT_HOST_CONF, F_OK) == 0)
		rc = take_blanked(j, VT_HOST_CONF, "vmtwind.conf", VT_HOST_CONF, vt_redact_unit);
	if (rc == 0 && access(VT_SITE_CONF, F_OK) == 0)
		rc = take_blanked(j, VT_SITE_CONF, "site.conf", VT_SITE_CONF, vt_redact_unit);
	if (rc == 0 && access("/var/log/vmtwind.out", F_OK) == 0)
		rc = take_file(j, "/var/log/vmtwind.out", "vmtwind.log");
	if (rc == 0 && access(VT_EVENTS_DIR "/" VT_EVENTS_FILE, F_OK) == 0)
		rc = take_file(j, VT_EVENTS_DIR "/" VT_EVENTS_FILE, VT_EVENTS_FILE);
	take_log(j);
	take_own(j);
	take_cluster(j);
	if (rc == 0)
		rc = take_blanked(j, "/etc/corosync/corosync.conf", "corosync.conf",
				  "/etc/corosync/corosync.conf", vt_redact_corosync_conf);
	if (rc == 0 && j->have_conf)
		rc = take_eras(j);
	if (rc == 0 && j->have_conf)
		rc = take_store(j);
	if (rc == 0 && j->have_conf)
		rc = take_vm(j);
	if (rc == 0)
		rc =
		    take_lines(j, PACEMAKER_LOG, "pacemaker.log", support_keeps_pacemaker, j->unit);
	if (!j->have_conf)
		note(j, "eras.txt", "not taken: %s", j->conf_error);
	if (rc == 0)
		rc = take_versions(j);
	int closed = finish(j->manifest);
	rc = rc < 0 ? rc : closed;
	if (rc == 0 && support_interrupted())
		return vt_fail(fail, -EINTR, "interrupted");
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write in %s: %s", j->dir, strerror(-rc));
	return 0;
}
