// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/job/run.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "base/text/text.h"

/* The state is overwritten in place, so it always has this length. A page is written at once. */
#define STATE_BYTES 2048

static const char *const endings[VT_RUN_FILES] = {"output", "errors", "state"};

#define PATH_OF(unit, file) VT_WORD(VT_JOB_RUN_DIR "/%s.%s", unit, endings[file])
#define PATH_OF_FD(fd) VT_WORD("/proc/self/fd/%d", fd)

static int finish_opening(const struct vt_job_files *files)
{
	int rc = -errno;
	for (int i = 0; i < VT_RUN_FILES; i++)
		if (files->fd[i] < 0) {
			vt_job_files_close(files);
			return rc;
		}
	return 0;
}

int vt_job_files_make(struct vt_job_files *files)
{
	mkdir(VT_JOB_RUN_DIR, 0700);
	for (int i = 0; i < VT_RUN_FILES; i++) {
		int append = i == VT_RUN_STATE ? 0 : O_APPEND;
		files->fd[i] = open(VT_JOB_RUN_DIR, O_TMPFILE | O_RDWR | O_CLOEXEC | append, 0600);
	}
	return finish_opening(files);
}

/* The state is published last, and opened first. */
int vt_job_files_open(struct vt_job_files *files, const char *unit)
{
	for (int i = VT_RUN_FILES; i-- > 0;)
		files->fd[i] = open(PATH_OF(unit, i), O_RDONLY | O_CLOEXEC);
	return finish_opening(files);
}

void vt_job_files_close(const struct vt_job_files *files)
{
	for (int i = 0; i < VT_RUN_FILES; i++)
		if (files->fd[i] >= 0)
			close(files->fd[i]);
}

/* A lock belongs to an opening of the file, and the command that follows shares the first one. */
void vt_job_files_hold(const struct vt_job_files *files)
{
	int own = open(PATH_OF_FD(files->fd[VT_RUN_STATE]), O_RDWR | O_CLOEXEC);
	fcntl(own, F_OFD_SETLK, &(struct flock){.l_type = F_WRLCK});
}

void vt_job_files_publish(const struct vt_job_files *files, const char *unit)
{
	unlink(PATH_OF(unit, VT_RUN_STATE));
	for (int i = 0; i < VT_RUN_FILES; i++) {
		unlink(PATH_OF(unit, i));
		if (linkat(AT_FDCWD, PATH_OF_FD(files->fd[i]), AT_FDCWD, PATH_OF(unit, i),
			   AT_SYMLINK_FOLLOW) != 0)
			return;
	}
}

void vt_job_run_write(const struct vt_job_files *files, const struct vt_job_run *run)
{
	struct vt_kv kv = {.len = 0};
	vt_job_put(&run->job, &kv);
	vt_kv_add(&kv, "code", "%d", run->code);
	vt_kv_add(&kv, "cancels", "%d", run->cancels);
	vt_kv_add(&kv, "progress", "%s", run->progress);
	vt_kv_add(&kv, "fill", "%*s", (int)(STATE_BYTES - kv.len - sizeof "fill" - 1), "");
	if (pwrite(files->fd[VT_RUN_STATE], kv.bytes, kv.len, 0) < 0)
		return; /* the job then counts as one that was killed */
}

struct vt_job_run vt_job_run_read(const struct vt_job_files *files)
{
	char bytes[STATE_BYTES];
	struct vt_kv kv;
	struct flock lock = {.l_type = F_RDLCK};
	int fd = files->fd[VT_RUN_STATE];
	/* The lock is tested first, so that the state of a job that has ended is its last one. */
	bool is_held = fcntl(fd, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
	ssize_t len = pread(fd, bytes, sizeof bytes, 0);
	vt_kv_decode(&kv, bytes, len > 0 ? (size_t)len : 0);
	struct vt_job_run run = {.job = vt_job_take(&kv, ""),
				 .code = (int)vt_kv_long(&kv, "code", -1),
				 .cancels = vt_kv_long(&kv, "cancels", 1) == 1};
	const char *progress = vt_kv_get(&kv, "progress");
	vt_text_line(run.progress, sizeof run.progress, progress ? progress : "");
	run.job.runs = is_held && run.code < 0;
	return run;
}

struct vt_job_run vt_job_last_run(const char *unit)
{
	struct vt_job_files files;
	struct vt_job_run run = {.code = -1};
	if (vt_job_files_open(&files, unit) < 0)
		return run;
	run = vt_job_run_read(&files);
	vt_job_files_close(&files);
	return run;
}

#define STOP_NOTE(unit) VT_WORD(VT_JOB_RUN_DIR "/%s.stopped", unit)

void vt_job_note_stop(const char *unit)
{
	mkdir(VT_JOB_RUN_DIR, 0700);
	mknod(STOP_NOTE(unit), S_IFREG | 0600, 0);
}

void vt_job_forget_stop(const char *unit)
{
	unlink(STOP_NOTE(unit));
}

bool vt_job_has_seen_stop(const char *unit)
{
	return access(STOP_NOTE(unit), F_OK) == 0;
}
