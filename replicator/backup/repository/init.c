// SPDX-License-Identifier: GPL-2.0-or-later
/* Creates a new repository, and its password. */
#include <errno.h>
#include <inttypes.h>
#include <libgen.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/repository/internal.h"
#include "backup/repository/roll.h"
#include "backup/repository/save.h"
#include "base/files/replace.h"
#include "base/paths.h"
#include "base/process/spawn.h"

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
