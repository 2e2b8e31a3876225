// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads all of one point: into a directory for a restore, or only to see that it is whole. */
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/repository/internal.h"
#include "backup/repository/mount.h"
#include "backup/repository/save.h"
#include "backup/segments/join.h"
#include "backup/segments/unpack.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/text/shell.h"

static int unpack(struct engine_call *call, struct vt_fail *fail)
{
	return unpack_archive(engine_read, call, call->directory, fail);
}

/*
 * The segments come as one stream, so that each is checked, and written only to its place. `into`
 * may be NULL.
 */
static int read_segments(const struct backup_repository *r, const struct backup_point *point,
			 const char *into, struct vt_fail *fail)
{
	struct vt_fail why = {};
	struct engine_call call = {.repository = r, .directory = into, .consume = unpack};
	call.words = r->conf.engine == BACKUP_BORG
			 ? ARGV("export-tar", "--bypass-lock", VT_WORD("::%s", point->id), "-")
			 : ARGV("dump", RESTIC_READS, point->id, "/");
	int rc = engine_run(&call, &why);
	if (rc == -EBADMSG)
		return vt_fail(fail, rc, "%s is damaged, and cannot be restored: %s", point->name,
			       why.text);
	if (rc < 0)
		return vt_fail(fail, rc, "%s", why.text);
	return 0;
}

/*
 * borg's own repair puts zeros in the place of lost data, and export-tar passes them on without a
 * word. Only a segment has a hash that shows it, so the other files are read with extract.
 */
int backup_read_point(const struct backup_repository *r, const struct backup_point *point,
		      struct vt_fail *fail)
{
	bool borg = r->conf.engine == BACKUP_BORG;
	bool is_segmented = point->format >= BACKUP_FIRST_SEGMENTED;
	const char *exclude = is_segmented ? "--exclude=pp:" SEGMENTS_FOLDER : NULL;
	struct engine_call call = {.repository = r};
	call.words = borg ? ARGV("extract", "--bypass-lock", "--dry-run",
				 VT_WORD("::%s", point->id), exclude)
			  : ARGV("dump", RESTIC_READS, point->id, "/");
	int rc = 0;
	if (borg || !is_segmented)
		rc = engine_run(&call, fail);
	if (rc < 0 || !is_segmented)
		return rc;
	return read_segments(r, point, NULL, fail);
}

/* restic before 0.15 would fill each hole of a sparse image that was saved whole. */
static int copy_from_mount(struct engine_call call, const struct backup_point *point,
			   struct vt_fail *fail)
{
	struct backup_mount m;
	mkdir(VT_CACHE_DIR, 0700);
	int rc = backup_mount(&m, call.repository, point,
			      VT_WORD(VT_CACHE_DIR "/fetch.%d", getpid()), fail);
	if (rc < 0)
		return rc;
	call.words =
	    ARGV("/bin/cp", "--archive", "--sparse=always", VT_WORD("%s/.", m.directory), ".");
	rc = engine_run(&call, fail);
	backup_unmount(&m);
	return rc;
}

/* Fetches all but the segments. */
static int fetch_files(const struct backup_repository *r, const struct backup_point *point,
		       const char *directory, struct vt_fail *fail)
{
	struct engine_call call = {.repository = r, .directory = directory};
	call.words = ARGV("extract", "--bypass-lock", "--sparse", "--exclude",
			  ("pp:" SEGMENTS_FOLDER), VT_WORD("::%s", point->id));
	if (r->conf.engine == BACKUP_BORG)
		return engine_run(&call, fail);
	call.words = ARGV("restore", "--sparse", "--help");
	bool knows_holes = engine_run(&call, NULL) != -EIO;
	if (!knows_holes && point->format < BACKUP_FIRST_SEGMENTED)
		return copy_from_mount(call, point, fail);
	call.words = ARGV("restore", RESTIC_READS, "--exclude", ("/" SEGMENTS_FOLDER), "--target",
			  ".", point->id, knows_holes ? "--sparse" : NULL);
	return engine_run(&call, fail);
}

/* While one of its archives is damaged, borg lists no formats. The list then shows this one. */
int backup_fetch(const struct backup_repository *r, const struct backup_point *point,
		 const char *directory, struct vt_fail *fail)
{
	int rc = fetch_files(r, point, directory, fail);
	if (rc < 0 || (point->format < BACKUP_FIRST_SEGMENTED && !join_is_needed(directory)))
		return rc;
	return read_segments(r, point, directory, fail);
}
