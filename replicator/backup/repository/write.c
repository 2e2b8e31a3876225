// SPDX-License-Identifier: GPL-2.0-or-later
/* Manages the engine's cache and locks for all calls that write. */
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/repository/internal.h"
#include "backup/repository/save.h"
#include "base/os/boot_id.h"
#include "base/files/lock.h"
#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/process/spawn.h"
#include "base/paths.h"

#define CACHE_IN_USE "in-use" /* a file that contains the boot id */
#define REMOVE_MS 600000

static bool is_of_this_boot(const char *mark, char boot[VT_BOOT_ID_TEXT])
{
	char text[VT_BOOT_ID_TEXT] = "";
	vt_boot_id(boot, NULL);
	vt_read_file(mark, text, sizeof text, NULL);
	return strcmp(text, boot) == 0;
}

/* The engines do not flush their caches, and one that a power cut has damaged fails each backup. */
static int mark_as_in_use(void)
{
	char boot[VT_BOOT_ID_TEXT];
	if (is_of_this_boot(VT_CACHE_DIR "/" CACHE_IN_USE, boot))
		return 0;
	if (access(VT_CACHE_DIR "/" CACHE_IN_USE, F_OK) == 0)
		vt_run(ARGV("/bin/rm", "-rf", (VT_CACHE_DIR "/borg"), (VT_CACHE_DIR "/restic")),
		       REMOVE_MS, NULL, 0);
	return vt_put_file(VT_CACHE_DIR, CACHE_IN_USE, boot, 0600);
}

/*
 * Marks the cache as in use, after discarding one that an earlier boot has left in use. Returns a
 * descriptor whose shared lock keeps that mark in place, or a negative errno.
 */
static int use_cache(struct vt_fail *fail)
{
	mkdir(VT_CACHE_DIR, 0700);
	int dir = vt_lock_dir(VT_CACHE_DIR, REMOVE_MS, fail);
	if (dir < 0)
		return dir;
	int rc = mark_as_in_use();
	int mark = openat(dir, CACHE_IN_USE, O_RDONLY | O_CLOEXEC);
	if (rc == 0 && (mark < 0 || flock(mark, LOCK_SH) < 0))
		rc = -errno;
	close(dir);
	if (rc == 0)
		return mark;
	if (mark >= 0)
		close(mark);
	return vt_fail(fail, rc, "cannot write to " VT_CACHE_DIR ": %s", strerror(-rc));
}

void backup_flush_cache(void)
{
	char boot[VT_BOOT_ID_TEXT];
	int dir = vt_lock_dir(VT_CACHE_DIR, REMOVE_MS, &(struct vt_fail){});
	if (dir < 0)
		return;
	int mark = openat(dir, CACHE_IN_USE, O_RDONLY | O_CLOEXEC);
	if (mark >= 0 && flock(mark, LOCK_EX | LOCK_NB) == 0 &&
	    is_of_this_boot(VT_CACHE_DIR "/" CACHE_IN_USE, boot) && syncfs(dir) == 0)
		unlinkat(dir, CACHE_IN_USE, 0);
	if (mark >= 0)
		close(mark);
	close(dir);
}

/* borg removes stale locks itself. restic is asked to, when it has met one. */
static int run_past_locks(struct engine_call *call, struct vt_fail *fail)
{
	struct vt_fail why = {};
	struct engine_call unlock = {.repository = call->repository,
				     .role = ENGINE_UNLOCKS,
				     .words = ARGV("unlock")};
	int rc = engine_run(call, &why);
	if (rc >= 0)
		return rc;
	if (rc != -ENOLCK || call->repository->conf.engine != BACKUP_RESTIC)
		return vt_fail(fail, rc, "%s", why.text);
	rc = engine_run(&unlock, fail);
	if (rc < 0)
		return rc;
	if (call->stdout_text)
		g_clear_pointer(call->stdout_text, free);
	if (call->stderr_text)
		g_clear_pointer(call->stderr_text, free);
	return engine_run(call, fail);
}

int engine_write(struct engine_call *call, struct vt_fail *fail)
{
	int mark = use_cache(fail);
	call->role = ENGINE_WRITES;
	if (mark < 0)
		return mark;
	int rc = run_past_locks(call, fail);
	close(mark);
	return rc;
}
