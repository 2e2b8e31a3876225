// SPDX-License-Identifier: GPL-2.0-or-later
/* Manages the engine's cache and locks for all calls that write, and creates a new repository. */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/repository/internal.h"
#include "backup/repository/roll.h"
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
		free(*call->stdout_text);
	if (call->stderr_text)
		free(*call->stderr_text);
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

static int make_password(const char *path, struct vt_fail *fail)
{
	char dir[VT_PATH_MAX], name[VT_PATH_MAX], text[64];
	snprintf(dir, sizeof dir, "%s", path);
	snprintf(name, sizeof name, "%s", path);
	snprintf(text, sizeof text, "%016" PRIx64 "%016" PRIx64 "\n", vt_random_u64(),
		 vt_random_u64());
	int rc = vt_put_file(dirname(dir), basename(name), text, 0600);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write %s: %s", path, strerror(-rc));
	return 0;
}

int backup_init(const struct backup_repository *r, struct vt_fail *fail)
{
	const struct backup_conf *conf = &r->conf;
	char program[VT_PATH_MAX];
	if (conf->engine == BACKUP_COMMAND)
		return vt_fail(fail, -ENOTSUP,
			       VT_BACKUP_CONF " names a command, which needs no repository");
	struct stat st;
	if (stat(conf->password_file, &st) == 0 && st.st_size <= (off_t)strlen("\n"))
		return vt_fail(fail, -EINVAL,
			       "%s is empty; write a password into it, or delete it to get a "
			       "random one",
			       conf->password_file);
	bool made = backup_conf_check_host(conf, program, NULL) == -ENOKEY;
	int rc = 0;
	if (made)
		rc = make_password(conf->password_file, fail);
	/* An engine refuses an existing repository before it checks any lock. */
	if (rc == 0)
		rc = ENGINE_WRITE(r, fail,
				  ARGV("init", conf->engine == BACKUP_BORG
						   ? "--encryption=repokey-blake2"
						   : NULL));
	if (rc < 0 && made)
		/* It would be mistaken for the repository's password. */
		unlink(conf->password_file);
	if (rc < 0)
		return rc;
	return backup_roll_strike(r, NULL, fail);
}
