// SPDX-License-Identifier: GPL-2.0-or-later
/* A unit's stage: the folder in which its view and its segments are shown to the engine. */
#include <errno.h>
#include <poll.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/lock.h"
#include "commands/backups/save/internal.h"

int backup_stage_enter(struct backup *b, const char *unit)
{
	const char *stage = VT_WORD(BACKUP_STAGES "/%s", unit);
	snprintf(b->source, sizeof b->source, BACKUP_STAGES "/%s/source", unit);
	snprintf(b->split_at, sizeof b->split_at, BACKUP_STAGES "/%s/point", unit);
	mkdir(BACKUP_STAGES, 0700);
	mkdir(stage, 0700);
	mkdir(b->source, 0700);
	b->stage_lock = vt_try_lock_file(VT_WORD("%s/lock", stage));
	if (b->stage_lock < 0)
		return b->stage_lock;
	unlink(VT_WORD("%s/" BACKUP_SECRETS, b->source)); /* of a backup that was killed */
	return 0;
}

void backup_stage_leave(struct backup *b)
{
	close(b->stage_lock);
}

/* This host may still be hashing the unit, as the one that did not save it until now. */
int backup_stage_await(struct backup *b, struct vt_fail *fail)
{
	int rc = backup_stage_enter(b, b->unit);
	if (rc == -EWOULDBLOCK)
		job_print(&b->job, "waiting until %s has ended its last hashing or backup of it",
			  b->job.self);
	for (; rc == -EWOULDBLOCK; rc = backup_stage_enter(b, b->unit)) {
		if (backup_check_may_continue(b, true, fail) < 0)
			return fail->code;
		poll(NULL, 0, JOB_POLL_MS);
	}
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write to " VT_RUN_DIR ": %s", strerror(-rc));
	return 0;
}
