// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/job/old_marks.h"

#include <fcntl.h>
#include <glib.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "base/marks/outcome.h"
#include "base/text/shell.h"
#include "vm/files/snapshot_names.h"
#include "vm/unit/dirs.h"

#define RESTORING ".restoring"
#define RESTORED ".restored"
#define REVERT "revert\n" /* in RESTORING, in the place of a restore's keys */
#define REVERT_STARTS SNAPSHOT_DIR "/starts"

/* Returns the mark's length, or -1 if there is none. */
static ssize_t read_mark(const char *files, const char *name, char bytes[VT_KV_MAX])
{
	int fd =
	    open(VT_WORD("%s/%s", files, name), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return -1;
	ssize_t len = read(fd, bytes, VT_KV_MAX);
	close(fd);
	return MAX(len, 0);
}

static const char *text_of(const struct vt_kv *kv, const char *key)
{
	const char *value = vt_kv_get(kv, key);
	return value ? value : "";
}

static enum vt_job_phase take_restore(struct job_record *record, const struct vt_kv *kv, bool done)
{
	struct job_backup *backup = &record->backup;
	record->starts = vt_kv_long(kv, "starts", 0) != 0;
	backup->replaced = vt_kv_long(kv, "begun", 0);
	g_strlcpy(backup->source, text_of(kv, "source"), sizeof backup->source);
	g_strlcpy(backup->unit, text_of(kv, "unit"), sizeof backup->unit);
	g_strlcpy(backup->domain, text_of(kv, "domain"), sizeof backup->domain);
	if (!done)
		return backup->source[0] ? VT_RESTORE_REPLACING : VT_RESTORE_REFETCHING;
	return vt_kv_long(kv, "new", 0) ? VT_RESTORE_NEW_PROTECTING : VT_RESTORE_STARTING;
}

static void set_words(struct job_record *record, const char *unit)
{
	const char *original = record->backup.unit;
	if (record->job.kind == VT_JOB_RESTORE_NEW && strcmp(original, unit) != 0)
		job_record_set_words(record, ARGV("restore", original, "--as", unit));
	else
		job_record_set_words(record, ARGV(vt_jobs[record->job.kind].command, unit));
}

bool job_old_marks_read(struct job_record *record, const char *unit, const char *files)
{
	char bytes[VT_KV_MAX];
	struct vt_kv kv;
	ssize_t len = read_mark(files, RESTORING, bytes);
	bool done = len < 0;
	if (done)
		len = read_mark(files, RESTORED, bytes);
	*record = (struct job_record){.starts = false};
	if (len < 0)
		return false;
	if (len == strlen(REVERT) && memcmp(bytes, REVERT, strlen(REVERT)) == 0) {
		record->job.phase = VT_REVERT_REPLACING;
		record->starts = access(VT_WORD("%s/" REVERT_STARTS, files), F_OK) == 0;
	} else {
		vt_kv_decode(&kv, bytes, (size_t)len);
		record->job.phase = take_restore(record, &kv, done);
	}
	record->job.kind = vt_phases[record->job.phase].kind;
	set_words(record, unit);
	return true;
}

int job_old_marks_remove(const char *files)
{
	int rc = 0;
	for (const char *const *mark = ARGV(RESTORING, RESTORED, REVERT_STARTS); *mark && rc == 0;
	     mark++)
		rc = dir_unlink(files, *mark);
	return rc;
}

/* ---- the folder of a snapshot that is half made or half deleted ------------------------------ */

#define UNFINISHED(files) VT_WORD("%s/" SNAPSHOT_DIR ".unfinished", files)

bool job_old_snapshot_exists(const char *files)
{
	return dir_kind(UNFINISHED(files)) > DIR_ABSENT;
}

int job_old_snapshot_remove(const char *files, struct vt_fail *fail)
{
	if (!job_old_snapshot_exists(files))
		return 0;
	return dir_remove_tree(UNFINISHED(files), fail);
}

/* ---- protect's links: PHASE-UUID-DISK -------------------------------------------------------- */

#define LINK_START(phase, uuid) VT_WORD("%s-%s-", vt_phases[phase].name, uuid)

static bool read_link(struct job_record *record, const char *name, enum vt_job_phase phase,
		      const char *uuid)
{
	const char *start = LINK_START(phase, uuid);
	if (!g_str_has_prefix(name, start))
		return false;
	g_autofree char *copy = g_file_read_link(VT_WORD(VT_EVENTS_DIR "/%s", name), NULL);
	if (!copy)
		return false;
	record->job = (struct vt_job){.kind = VT_JOB_PROTECT, .phase = phase};
	g_strlcpy(record->image, copy, sizeof record->image);
	g_strlcpy(record->uuid, uuid, sizeof record->uuid);
	g_strlcpy(record->disk, name + strlen(start), sizeof record->disk);
	return true;
}

bool job_old_copy_read(struct job_record *record, const char *uuid)
{
	g_autoptr(GDir) dir = g_dir_open(VT_EVENTS_DIR, 0, NULL);
	*record = (struct job_record){.starts = false};
	for (const char *name; dir && (name = g_dir_read_name(dir));)
		if (read_link(record, name, VT_PROTECT_COPYING, uuid) ||
		    read_link(record, name, VT_PROTECT_SWITCHING, uuid))
			return true;
	return false;
}

int job_old_copy_remove(const char *uuid)
{
	struct job_record old;
	if (!job_old_copy_read(&old, uuid))
		return 0;
	return dir_unlink(VT_EVENTS_DIR,
			  VT_WORD("%s%s", LINK_START(old.job.phase, uuid), old.disk));
}
