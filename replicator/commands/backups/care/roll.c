// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps both hosts' rolls of restic's points in step, and reports the points that are missing. */
#include <errno.h>

#include "backup/repository/roll.h"
#include "commands/backups/care/care.h"

/* Each host keeps the newer one. Without the other host, a roll that is old only stops pruning. */
void backup_exchange_rolls(struct backup *b)
{
	struct job *job = &b->job;
	if (b->repository.conf.engine != BACKUP_RESTIC || !job_is_online(job, job_other_node(job)))
		return;
	g_autofree char *own = backup_roll_text();
	g_autofree char *theirs = NULL;
	if (errand_ask(ERRAND(job->other, "roll", "", .text = own), &theirs, &(struct vt_fail){}) ==
	    0)
		backup_roll_merge(theirs);
}

void backup_call_roll(struct backup *b)
{
	struct vt_fail fail = {};
	struct vt_outcome outcome = {.time = time(NULL)};
	backup_exchange_rolls(b);
	/* A point that cannot be listed is damage, and is reported as that. */
	if (b->repository.unopened)
		return;
	bool missed = b->misses_points;
	b->misses_points = backup_roll_call(&b->repository, &fail) == -ENOENT;
	if (b->misses_points)
		g_strlcpy(outcome.text, fail.text, sizeof outcome.text);
	if (b->misses_points && !missed)
		puts(outcome.text);
	if (strcmp(backup_newest_outcome(b, VT_ROLL_CALL).text, outcome.text) != 0)
		backup_record_for_all(b, VT_ROLL_CALL, &outcome);
}
