// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Makes a snapshot of restic. Several may be made at once, but a tag needs the repository to
 * itself. So a snapshot that ends beside another one is confirmed by a receipt, and gets its tag
 * later.
 */
#include <errno.h>
#include <poll.h>
#include <string.h>

#include "backup/repository/internal.h"
#include "backup/repository/save.h"
#include "base/process/spawn.h"
#include "base/text/shell.h"

#define AGAIN_MS 2000

/* Finds the snapshot that has the backup's name, and is good or not as `good` says. */
static int find_snapshot(struct backup_save *s, bool good, struct vt_fail *fail)
{
	const struct backup_points *all = &s->repository->points;
	unsigned found = 0;
	int rc = backup_list(s->repository, fail);
	for (size_t i = 0; i < all->count; i++)
		if (all->point[i].good == good && strcmp(all->point[i].name, s->point.name) == 0 &&
		    found++ == 0)
			s->point = all->point[i];
	if (rc >= 0 && found != 1)
		return vt_fail(fail, -EIO,
			       "restic lists %u %ssnapshots with the tag %s, and not one; run "
			       "`vmtwin backup --check`",
			       found, good ? "good " : "", s->point.name);
	return rc;
}

/* The receipt holds the unit's file only because a snapshot must hold something. */
static int write_receipt(struct backup_save *s, struct vt_fail *fail)
{
	char series[BACKUP_NAME_TEXT];
	backup_series(series, s->point.site, s->point.unit);
	const char *tags = VT_WORD("receipt,%s," UUID_NOTE "%s," CONFIRMS_NOTE "%s", s->point.name,
				   s->point.uuid, s->point.id);
	return ENGINE_WRITE(s->repository, fail,
			    ARGV("backup", "--quiet", "--force", "--host",
				 VT_WORD("%s-receipts", series), "--tag", tags, BACKUP_UNIT_FILE),
			    .directory = s->source);
}

/*
 * This is retried, because restic does not wait for another user's lock. In an append-only
 * repository the snapshot without the tag stays beside the new one. restic's exit code is not
 * reliable here, so the list is checked.
 */
static int mark_as_good(struct backup_save *s, struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(s->repository->conf.patience_s * 1000L);
	for (;;) {
		if (s->has_company(s->ctx))
			return write_receipt(s, fail);
		int rc =
		    ENGINE_WRITE(s->repository, fail, ARGV("tag", "--add", GOOD_TAG, s->point.id));
		bool may_pass = rc == -EIO || rc == -ENOLCK;
		if (rc != 0 && !may_pass && rc != -ETIMEDOUT)
			return rc;
		if (find_snapshot(s, true, rc == 0 ? fail : NULL) == 0)
			return 0;
		if (!may_pass || vt_boottime_ns() > end_ns)
			return rc < 0 ? rc : -EIO;
		poll(NULL, 0, AGAIN_MS);
	}
}

/* restic groups snapshots by host, so the name of the series is given as the host. */
int save_with_restic(struct backup_save *s, const char *directory, struct vt_fail *fail)
{
	char series[BACKUP_NAME_TEXT];
	struct backup_vm vm = {.unit = s->point.unit};
	memcpy(vm.uuid, s->point.uuid, sizeof vm.uuid);
	backup_series(series, s->point.site, s->point.unit);
	g_autofree char *notes = backup_notes(&s->point, ',');
	const struct backup_point *parent =
	    backup_last_whole(&s->repository->points, &vm, s->point.moment);
	const char *skips = parent && !s->damaged ? VT_WORD("--parent=%s", parent->id) : "--force";
	int rc =
	    ENGINE_WRITE(s->repository, fail,
			 ARGV("backup", "--quiet", skips, "--host", series, "--tag", s->point.name,
			      "--tag", notes, BACKUP_FILES, SEGMENTS_LIST, SEGMENTS_FOLDER,
			      BACKUP_UNIT_FILE, s->has_secrets ? BACKUP_SECRETS : NULL),
			 .directory = directory);
	if (rc == 0)
		rc = s->confirm(s->ctx, fail);
	if (rc == 0)
		rc = find_snapshot(s, false, fail);
	if (rc == 0 && s->reads_back)
		rc = backup_read_point(s->repository, &s->point, fail);
	if (rc < 0)
		return rc;
	return mark_as_good(s, fail);
}

int backup_tag_confirmed(struct backup_repository *r, struct vt_fail *fail)
{
	struct object_ids ids = {.count = 0};
	for (size_t i = 0; i < r->points.count && ids.count < OBJECT_IDS_MAX; i++) {
		const struct backup_point *p = &r->points.point[i];
		if (p->own && p->good && p->by_receipt && !p->frequent)
			g_strlcpy(ids.id[ids.count++], p->id, sizeof ids.id[0]);
	}
	if (ids.count == 0)
		return 0;
	if (ENGINE_WRITE(r, fail, WITH_IDS(&ids, "tag", "--add", GOOD_TAG)) < 0)
		return fail->code;
	return backup_list(r, fail);
}
