// SPDX-License-Identifier: GPL-2.0-or-later
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/internal.h"
#include "base/os/mount.h"
#include "base/os/spawn.h"
#include "base/paths.h"
#include "base/text/shell.h"

/* The cache is the writer's, who knows whether a power cut has torn it. */
#define RESTIC_READS "--no-lock", "--no-cache"
#define LIST_BYTES_MAX (256 << 20)

int backup_list_all(const struct backup_conf *conf, const char *unit,
		    const struct backup_watch *watch, struct backup_points *points,
		    struct vt_fail *fail)
{
	char site[BACKUP_SITE_TEXT];
	*points = (struct backup_points){.count = 0};
	if (conf->engine == BACKUP_COMMAND)
		return vt_fail(fail, -ENOTSUP,
			       "the backups are made by %s, and vmtwin cannot read them; it reads "
			       "borg's and restic's",
			       conf->shown);
	const char *pattern = VT_WORD("*vmtwin-*-%s-" ANY_TIME, unit ? unit : "*");
	struct engine_call call = {.conf = conf,
				   .watch = watch,
				   .output = memfd_create("list", MFD_CLOEXEC),
				   .words =
				       conf->engine == BACKUP_BORG
					   ? ARGV("list", "--bypass-lock", "--json", "--format",
						  "{comment}", "--glob-archives", pattern)
					   : ARGV("snapshots", RESTIC_READS, "--json")};
	struct vt_fail said = {0};
	int rc = engine_run(&call, &said);
	if (rc < 0)
		vt_fail(fail, rc, "%s%s", said.text,
			rc == -EIO
			    ? "; check the repository and its password, as in " VT_BACKUP_CONF
			      "; `vmtwin backup --init` makes a new one"
			    : "");
	off_t len = lseek(call.output, 0, SEEK_END);
	char *json = rc == 0 && len > 0 && len < LIST_BYTES_MAX ? calloc(1, (size_t)len + 1) : NULL;
	engine_site(site);
	if (rc == 0 && (!json || pread(call.output, json, (size_t)len, 0) != len ||
			backup_points_decode(points, conf->engine, json, unit, site) < 0))
		rc = vt_fail(fail, -EBADMSG, "cannot read the list that %s has printed",
			     backup_engine_names[conf->engine]);
	free(json);
	close(call.output);
	return rc;
}

int backup_list(const struct backup_conf *conf, const char *unit, struct backup_points *points,
		struct vt_fail *fail)
{
	int rc = backup_list_all(conf, unit, NULL, points, fail);
	size_t good = 0;
	for (size_t i = 0; i < points->count; i++)
		if (points->point[i].good)
			points->point[good++] = points->point[i];
	points->count = good;
	return rc;
}

static int until_mounted(void *at, struct vt_fail *fail)
{
	(void)fail;
	return vt_mount_at(at, NULL, 0, NULL) == 1;
}

int backup_mount(struct backup_mount *m, const struct backup_conf *conf,
		 const struct backup_point *point, const char *at, bool for_all,
		 struct vt_fail *fail)
{
	bool borg = conf->engine == BACKUP_BORG;
	*m = (struct backup_mount){.pid = 0};
	snprintf(m->at, sizeof m->at, "%s", at);
	snprintf(m->directory, sizeof m->directory, "%s%s%.8s", at, borg ? "" : "/ids/",
		 borg ? "" : point->id);
	umount2(at, MNT_DETACH | UMOUNT_NOFOLLOW); /* what a killed command has left */
	if (mkdir(at, 0700) < 0 && errno != EEXIST)
		return vt_fail(fail, -errno, "cannot make %s: %s", at, strerror(errno));
	struct engine_call call = {.conf = conf,
				   .role = ENGINE_SERVES,
				   .watch = &(struct backup_watch){until_mounted, m->at},
				   .words = borg ? ARGV("mount", "--bypass-lock", "--foreground",
							VT_WORD("::%s", point->id), at,
							for_all ? "-oallow_other,ignore_permissions"
								: NULL)
						 : ARGV("mount", RESTIC_READS, at,
							for_all ? "--allow-other" : NULL,
							"--no-default-permissions")};
	int rc = engine_run(&call, fail);
	m->pid = rc == 1 ? call.pid : 0;
	if (rc == 1)
		return 0;
	backup_unmount(m);
	return rc < 0 ? rc
		      : vt_fail(fail, -EIO, "%s has mounted nothing",
				backup_engine_names[conf->engine]);
}

void backup_unmount(struct backup_mount *m)
{
	if (m->pid > 0)
		engine_stop(m->pid, SIGKILL);
	m->pid = 0;
	umount2(m->at, MNT_DETACH | UMOUNT_NOFOLLOW);
	rmdir(m->at);
}

/* restic before 0.15 would write each hole of a thin image. */
static int copy_from_mount(struct engine_call call, const struct backup_point *point,
			   struct vt_fail *fail)
{
	struct backup_mount m;
	mkdir(VT_CACHE_DIR, 0700);
	int rc = backup_mount(&m, call.conf, point, VT_WORD(VT_CACHE_DIR "/fetch.%d", getpid()),
			      false, fail);
	if (rc < 0)
		return rc;
	call.words = ARGV("/bin/cp", "--archive", "--sparse=always",
			  VT_WORD("%s/" BACKUP_FILES, m.directory),
			  VT_WORD("%s/" BACKUP_UNIT_FILE, m.directory), ".");
	rc = engine_run(&call, fail);
	backup_unmount(&m);
	return rc;
}

int backup_fetch(const struct backup_conf *conf, const struct backup_point *point,
		 const char *directory, const struct backup_watch *watch, struct vt_fail *fail)
{
	struct engine_call call = {.conf = conf,
				   .directory = directory,
				   .words = ARGV("restore", "--sparse", "--help")};
	bool is_old = conf->engine == BACKUP_RESTIC && engine_run(&call, NULL) == -EIO;
	call.watch = watch;
	if (is_old)
		return copy_from_mount(call, point, fail);
	call.words = conf->engine == BACKUP_BORG
			 ? ARGV("extract", "--bypass-lock", "--sparse", VT_WORD("::%s", point->id))
			 : ARGV("restore", RESTIC_READS, "--sparse", "--target", ".", point->id);
	return engine_run(&call, fail);
}
