// SPDX-License-Identifier: GPL-2.0-or-later
/* Manages the engine's cache and locks for all calls that write, and creates a new repository. */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/repository/internal.h"
#include "backup/repository/roll.h"
#include "backup/repository/save.h"
#include "base/os/boot_id.h"
#include "base/os/read_file.h"
#include "base/os/replace.h"
#include "base/os/spawn.h"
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

/*
 * Marks the cache as in use, after discarding one that an earlier boot has left in use. The engines
 * do not flush their caches, and a cache that a power cut has damaged would fail each later backup.
 */
static int use_cache(struct vt_fail *fail)
{
	char boot[VT_BOOT_ID_TEXT];
	if (is_of_this_boot(VT_CACHE_DIR "/" CACHE_IN_USE, boot))
		return 0;
	if (access(VT_CACHE_DIR "/" CACHE_IN_USE, F_OK) == 0)
		vt_run(ARGV("/bin/rm", "-rf", (VT_CACHE_DIR "/borg"), (VT_CACHE_DIR "/restic")),
		       REMOVE_MS, NULL, 0);
	mkdir(VT_CACHE_DIR, 0700);
	int rc = vt_put_file(VT_CACHE_DIR, CACHE_IN_USE, boot, 0600);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write to " VT_CACHE_DIR ": %s", strerror(-rc));
	return 0;
}

void backup_flush_cache(void)
{
	char boot[VT_BOOT_ID_TEXT];
	int dir = open(VT_CACHE_DIR, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (dir < 0)
		return;
	if (is_of_this_boot(VT_CACHE_DIR "/" CACHE_IN_USE, boot) && syncfs(dir) == 0)
		unlinkat(dir, CACHE_IN_USE, 0);
	close(dir);
}

int engine_write(struct engine_call *call, struct vt_fail *fail)
{
	int rc = use_cache(fail);
	call->role = ENGINE_WRITES;
	if (rc < 0)
		return rc;
	return engine_run(call, fail);
}

int engine_unlock(const struct backup_repository *r, struct vt_fail *fail)
{
	struct engine_call call = {.repository = r,
				   .role = ENGINE_UNLOCKS,
				   .words = ARGV("unlock")};
	if (r->conf.engine == BACKUP_RESTIC)
		return engine_run(&call, fail);
	return 0;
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
