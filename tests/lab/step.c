// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Preloaded into a job of vmtwin: interrupts it at its step number VT_STEP. A step is a program or
 * an errand that is not known to only look. Its name is written to VT_STEP_FILE. With VT_STEP_KILL
 * the job is killed as soon as the step is under way; otherwise it waits before the step until that
 * file is gone.
 *
 * With VT_STEP_SEEN, each rename is a step too, and the job is interrupted at the first step that
 * the file of this name does not list yet, and that has the text VT_STEP_WITH in its name.
 * With VT_STEP_AFTER, no step counts before the first one that has this text.
 * With VT_STEP_PHASE, a step counts only while the job has a record with that phase.
 * With VT_STEP_FINE, so are the calls of libvirt that change a VM, and replaced or deleted files.
 */
#include <dlfcn.h>
#include <errno.h>
#include <glob.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#define REQUEST 3  /* wire/errand.h */
#define HOST_AT 19 /* in its packet; a name is its length, two bytes, and then its bytes */

/* Shared with the job's children, until they run their programs. */
static struct job {
	pid_t pid;
	long steps;
	bool is_after;
	char last[512];
} * job;

__attribute__((constructor)) static void begin(void)
{
	if (strcmp(program_invocation_short_name, "vmtwin") != 0)
		return;
	unsetenv("LD_PRELOAD"); /* the commands that it runs are no jobs */
	job = mmap(NULL, sizeof *job, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	job->pid = getpid();
}

/* A job goes on in a process of its own, which takes this name. */
int pthread_setname_np(pthread_t thread, const char *name)
{
	int (*real)(pthread_t, const char *);
	*(void **)&real = dlsym(RTLD_NEXT, "pthread_setname_np");
	if (job && strcmp(name, "vmtwin-job") == 0)
		job->pid = getpid();
	return real(thread, name);
}

static bool only_looks(const char *step)
{
	static const char *const words[] = {"crm_mon ",	   " --query ", " status ",
					    " list ",	   " uri ",	" --dry-run ",
					    " --wait ",	   " file ",	" lacks ",
					    " history ",   " record ",	" users ",
					    " last-job ",  " try-",	"crm_simulate ",
					    "crm_verify ", "crm_diff ", " room ",
					    " measure ",   " info "};
	for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
		if (strstr(step, words[i]))
			return true;
	return false;
}

/* Adds the step to the list, without the random end of a temporary name. */
static bool is_new(const char *list, const char *step)
{
	char line[sizeof job->last + 1], old[sizeof line];
	const char *with = getenv("VT_STEP_WITH"), *random = strstr(step, "part-");
	if (!random)
		random = strstr(step, "/proc/");
	const char *last = strrchr(step, ' ');
	if (!random && strstr(step, "renameat") && !last[strspn(last, " 0123456789")])
		random = last; /* the event of a job's end is named by its time */
	const char *overlay = strstr(step, "vmtwin-snapshot");
	if (!random && overlay && strstr(overlay, "-vd"))
		random = strstr(overlay, "-vd") + strlen("-vda");
	snprintf(line, sizeof line, "%.*s\n",
		 (int)(random ? (size_t)(random - step) : strlen(step)), step);
	FILE *file = !with || strstr(step, with) ? fopen(list, "a+e") : NULL;
	bool fresh = file;
	while (fresh && fgets(old, sizeof old, file))
		fresh = strcmp(old, line) != 0;
	if (fresh && fseek(file, 0, SEEK_END) == 0)
		fputs(line, file);
	if (file)
		fclose(file);
	return fresh;
}

static bool file_has(const char *path, const char *text)
{
	char line[8192];
	FILE *file = fopen(path, "re");
	bool has = file && fgets(line, sizeof line, file) && strstr(line, text);
	if (file)
		fclose(file);
	return has;
}

static bool is_in_phase(const char *phase)
{
	char text[64];
	glob_t records;
	bool is = false;
	snprintf(text, sizeof text, "\"phase\": \"%s\"", phase);
	glob("/var/lib/{vmtwin/jobs/*.json,libvirt/images/.vmtwin/*/data/.job.json}", GLOB_BRACE,
	     NULL, &records);
	for (size_t i = 0; i < records.gl_pathc; i++)
		is |= file_has(records.gl_pathv[i], text);
	globfree(&records);
	return is;
}

/* True: the job is to be killed. */
static bool take(const char *step)
{
	const char *number = getenv("VT_STEP"), *file = getenv("VT_STEP_FILE");
	if (!job || !number || !file || only_looks(step) || strcmp(step, job->last) == 0)
		return false;
	snprintf(job->last, sizeof job->last, "%s", step);
	const char *seen = getenv("VT_STEP_SEEN"), *after = getenv("VT_STEP_AFTER");
	job->is_after |= !after || strstr(step, after);
	const char *phase = getenv("VT_STEP_PHASE");
	if (!job->is_after || (phase && !is_in_phase(phase)))
		return false;
	if (seen && (job->steps != 0 || !is_new(seen, step)))
		return false;
	job->steps++;
	if (!seen && job->steps != strtol(number, NULL, 10))
		return false;
	FILE *out = fopen(file, "we");
	if (!out)
		return false;
	fputs(step, out);
	fclose(out);
	while (!getenv("VT_STEP_KILL") && access(file, F_OK) == 0)
		usleep(20000);
	return getenv("VT_STEP_KILL");
}

int execv(const char *path, char *const argv[])
{
	char step[sizeof job->last] = "";
	for (size_t i = 0, len = 0; argv[i] && len < sizeof step; i++)
		len += (size_t)snprintf(step + len, sizeof step - len, "%s ", argv[i]);
	if (take(step))
		kill(job->pid, SIGKILL);
	return execve(path, argv, environ);
}

int renameat2(int from_dir, const char *from, int to_dir, const char *to, unsigned flags)
{
	char step[sizeof job->last];
	snprintf(step, sizeof step, "rename to %s", to);
	bool kills = getenv("VT_STEP_SEEN") && take(step);
	int rc = (int)syscall(SYS_renameat2, from_dir, from, to_dir, to, flags);
	if (kills)
		kill(job->pid, SIGKILL);
	return rc;
}

/* ---- the fine steps: the job is killed, or waits, before each of them ------------------------ */

static void *fine_step(const char *function, const char *detail)
{
	char step[sizeof job->last];
	snprintf(step, sizeof step, "before %s %s", function, detail);
	if (getenv("VT_STEP_FINE") && take(step))
		kill(job->pid, SIGKILL);
	return dlsym(RTLD_NEXT, function);
}

#define FINE_STEP(type, function, detail, parameters, ...)      \
	type function parameters;                               \
	type function parameters                                \
	{                                                       \
		__typeof__(&function) real;                     \
		*(void **)&real = fine_step(#function, detail); \
		return real(__VA_ARGS__);                       \
	}

/* NOLINTBEGIN(bugprone-macro-parentheses, readability-redundant-declaration) */
FINE_STEP(int, unlink, name, (const char *name), name)
FINE_STEP(int, renameat, new, (int oldfd, const char *old, int newfd, const char *new), oldfd, old,
	  newfd, new)
FINE_STEP(int, virDomainSuspend, "", (void *dom), dom)
FINE_STEP(int, virDomainResume, "", (void *dom), dom)
FINE_STEP(void *, virDomainSnapshotCreateXML, "", (void *dom, const char *xml, unsigned flags), dom,
	  xml, flags)
FINE_STEP(int, virDomainBlockCommit, disk,
	  (void *dom, const char *disk, const char *base, const char *top, unsigned long bandwidth,
	   unsigned flags),
	  dom, disk, base, top, bandwidth, flags)
FINE_STEP(int, virDomainBlockJobAbort, disk, (void *dom, const char *disk, unsigned flags), dom,
	  disk, flags)
FINE_STEP(int, virDomainGetBlockJobInfo, disk,
	  (void *dom, const char *disk, void *info, unsigned flags), dom, disk, info, flags)
FINE_STEP(int, virDomainSnapshotFree, "", (void *snapshot), snapshot)
/* NOLINTEND(bugprone-macro-parentheses, readability-redundant-declaration) */

int cpg_mcast_joined(uint64_t handle, int guarantee, const struct iovec *parts, unsigned count);
int cpg_mcast_joined(uint64_t handle, int guarantee, const struct iovec *parts, unsigned count)
{
	int (*real)(uint64_t, int, const struct iovec *, unsigned);
	*(void **)&real = dlsym(RTLD_NEXT, "cpg_mcast_joined");
	const char *packet = parts->iov_base, *host = packet + HOST_AT, *what = host + 2 + host[0];
	char step[sizeof job->last];
	snprintf(step, sizeof step, "errand %.*s on %.*s", what[0], what + 2, host[0], host + 2);
	bool kills = packet[1] == REQUEST && take(step);
	int rc = real(handle, guarantee, parts, count);
	if (kills)
		kill(job->pid, SIGKILL);
	return rc;
}
