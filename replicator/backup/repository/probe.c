// SPDX-License-Identifier: GPL-2.0-or-later
/* Checks that this host could use the repository, for `vmtwin check`. */
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "backup/repository/internal.h"
#include "base/paths.h"
#include "base/process/spawn.h"

static int until_probe_ends(void *end_ns, struct vt_fail *fail)
{
	if (vt_boottime_ns() >= *(uint64_t *)end_ns)
		return vt_fail(fail, -ETIMEDOUT,
			       "%s has had no answer from the repository for %d s; try `vmtwin "
			       "backup --list` there",
			       backup_host_name(), BACKUP_PROBE_S);
	return 0;
}

static int probe_mount(const struct backup_repository *r, struct vt_fail *fail)
{
	g_autofree char *info = NULL;
	if (r->conf.engine == BACKUP_BORG)
		engine_run(&(struct engine_call){.repository = r,
						 .words = ARGV("debug", "info"),
						 .stdout_text = &info},
			   NULL);
	const char *package = info && strstr(info, "fuse: None") ? "python3-pyfuse3" : NULL;
	/* restic knows the program only by its old name. */
	if (r->conf.engine == BACKUP_RESTIC && access("/bin/fusermount", X_OK) < 0)
		package = "fuse3";
	if (package)
		return output_explain_cannot_mount(backup_host_name(), package, fail);
	return 0;
}

int backup_probe(struct backup_repository *r, struct vt_fail *fail)
{
	char program[VT_PATH_MAX];
	uint64_t end_ns = vt_boottime_in_ms(BACKUP_PROBE_S * 1000L);
	if (r->conf.unknown_unit[0])
		return vt_fail(fail, -ENOENT,
			       "'every' in " VT_BACKUP_CONF
			       " names %s, which is no unit or VM; `vmtwin status` lists them",
			       r->conf.unknown_unit);
	if (r->conf.engine == BACKUP_COMMAND)
		return backup_conf_check_host(&r->conf, program, fail);
	struct engine_call call = {.repository = r,
				   .poll = &(struct backup_tick){until_probe_ends, &end_ns}};
	call.words = r->conf.engine == BACKUP_BORG ? ARGV("list", "--bypass-lock", "--short")
						   : ARGV("cat", RESTIC_READS, "config");
	int rc = engine_run(&call, fail);
	if (rc == 0 && backup_is_local(&r->conf) && access(r->conf.target, W_OK) < 0)
		return vt_fail(fail, -errno,
			       "%s cannot write to %s: %s; check how it is mounted there",
			       backup_host_name(), r->conf.shown, strerror(errno));
	if (rc < 0)
		return rc;
	return probe_mount(r, fail);
}
