// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/repository/mount.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "backup/repository/internal.h"
#include "backup/repository/save.h"
#include "backup/segments/join.h"
#include "base/mounts/mount.h"
#include "base/process/spawn.h"
#include "base/text/shell.h"

static void unmount_all(const char *at)
{
	while (umount2(at, MNT_DETACH | UMOUNT_NOFOLLOW) == 0)
		;
}

static int until_mounted(void *at, struct vt_fail *)
{
	return vt_mount_at(at, NULL, 0, NULL) == 1;
}

static int mount_engine(struct backup_mount *m, struct vt_fail *fail)
{
	enum backup_engine engine = m->repository->conf.engine;
	struct engine_call call = {.repository = m->repository,
				   .role = ENGINE_SERVES,
				   .poll = &(struct backup_tick){until_mounted, m->at}};
	call.words = engine == BACKUP_BORG
			 ? ARGV("mount", "--bypass-lock", "--foreground",
				VT_WORD("::%s", m->point.id), m->at)
			 : ARGV("mount", RESTIC_READS, m->at, "--no-default-permissions");
	int rc = engine_run(&call, fail);
	if (rc == 0)
		return vt_fail(fail, -EIO, "%s has mounted nothing", backup_engine_names[engine]);
	if (rc < 0)
		return rc;
	m->pid = call.pid;
	if (engine == BACKUP_RESTIC)
		g_strlcat(m->directory, VT_WORD("/ids/%.8s", m->point.id), sizeof m->directory);
	return 0;
}

/* The whole files cover the engine's mount. */
static int mount_joined(struct backup_mount *m, struct vt_fail *fail)
{
	pid_t joiner = join_open(m->directory, m->at, fail);
	if (joiner < 0)
		return joiner;
	m->joiner = joiner;
	g_strlcpy(m->directory, m->at, sizeof m->directory);
	return 0;
}

int backup_mount(struct backup_mount *m, const struct backup_repository *r,
		 const struct backup_point *point, const char *at, struct vt_fail *fail)
{
	*m = (struct backup_mount){.repository = r, .point = *point};
	g_strlcpy(m->at, at, sizeof m->at);
	g_strlcpy(m->directory, at, sizeof m->directory);
	unmount_all(at); /* a killed command may have left them */
	if (mkdir(at, 0700) < 0 && errno != EEXIST)
		return vt_fail(fail, -errno, "cannot make %s: %s", at, strerror(errno));
	int rc = mount_engine(m, fail);
	if (rc == 0 && (point->format >= BACKUP_FIRST_SEGMENTED || join_is_needed(m->directory)))
		rc = mount_joined(m, fail);
	if (rc < 0)
		backup_unmount(m);
	return rc;
}

/*
 * Neither engine reports damage in a mount: it only fails the read, or borg ends. So the point
 * is read once more to find the reason, if that takes little time.
 */
int backup_mount_check(const struct backup_mount *m, bool suspected, struct vt_fail *fail)
{
	struct statfs unused;
	struct backup_point point = m->point;
	enum backup_engine engine = m->repository->conf.engine;
	bool ended = statfs(m->at, &unused) != 0 || vt_mount_at(m->at, NULL, 0, NULL) != 1;
	if (!ended && !suspected)
		return 0;
	bool is_read = backup_is_small(&(struct backup_points){.point = &point, .count = 1});
	if (is_read && backup_read_point(m->repository, &point, fail) < 0)
		return fail->code;
	if (ended)
		return vt_fail(fail, -EIO,
			       "%s mount has ended, as it does if the backup is damaged or the "
			       "repository is not reached; run `vmtwin backup --check`",
			       backup_engine_names[engine]);
	if (!is_read)
		fprintf(stderr,
			"If a file of %s has given an input/output error, that backup is damaged; "
			"run `vmtwin backup --check`\n",
			point.name);
	return 0;
}

void backup_unmount(struct backup_mount *m)
{
	if (m->pid > 0)
		engine_stop(m->pid, SIGKILL);
	if (m->joiner > 0)
		join_close(m->joiner, m->at);
	m->pid = m->joiner = 0;
	unmount_all(m->at);
	rmdir(m->at);
}
