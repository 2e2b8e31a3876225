// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides when old backups are pruned, and when their space is freed. */
#include <string.h>

#include "commands/backups/care/care.h"

/*
 * A damaged repository is not pruned: `keep` would delete whole backups and retain damaged ones.
 * Nor is one that is being read, since the engine would move data from under the reader.
 */
static bool may_prune(const struct backup *b)
{
	char reader[CLAIM_NAME_MAX];
	return backup_prunes(&b->repository.conf) && b->reading.damage <= VT_DAMAGE_HEALED &&
	       !b->repository.unopened && !b->misses_points &&
	       claim_find(CLAIM_OF_READER, "", reader) != 1;
}

bool backup_relieve_full(struct backup *b)
{
	struct vt_fail fail = {};
	/*
	 * Even without pruning, the leftovers of borg's failed attempt must be freed, or they would
	 * block the next VM.
	 */
	bool tidies = b->repository.conf.engine == BACKUP_BORG && !b->reading.damage;
	if (!may_prune(b) && !tidies)
		return false;
	int units = may_prune(b) && !b->has_made_room ? b->unit_count : 0;
	b->has_made_room = true;
	job_print(&b->job, "the repository is full; freeing what has expired or was left over");
	int rc = backup_make_room(&b->repository, b->units, units, &fail);
	if (rc < 0)
		job_print(&b->job, "nothing was freed: %s", fail.text);
	return rc == 0 && may_prune(b);
}

static void prune(struct backup *b)
{
	struct vt_fail fail = {};
	struct backup_vm vm = {.unit = b->unit};
	memcpy(vm.uuid, b->save.point.uuid, sizeof vm.uuid);
	if (backup_prune(&b->repository, &vm, &fail) == 0)
		b->has_pruned = true;
	else
		job_print(&b->job,
			  "old backups were not pruned: %s. If the repository is append-only, "
			  "write 'keep = all' into " VT_BACKUP_CONF,
			  fail.text);
}

/* Pruning would hold up a unit's frequent backups, so theirs is left to the night. */
void backup_tidy(struct backup *b)
{
	bool prunes_now = b->if_due || backup_conf_every_s(&b->repository.conf, b->unit) == 0;
	backup_call_roll(b);
	if (prunes_now && may_prune(b) && backup_be_alone(b))
		prune(b);
	backup_exchange_rolls(b);
}

void backup_finish(struct backup *b)
{
	struct vt_fail fail = {};
	bool may_have_healed = b->has_saved && b->reading.damage == VT_DAMAGE_LACKING;
	if ((!b->has_pruned && !may_have_healed) || backup_is_interrupted())
		return;
	b->job.subject = b->unit;
	int rc = backup_take_turn(b, b->unit, &fail);
	if (rc == 0 && backup_reassess(b) && b->has_pruned && may_prune(b))
		rc = backup_compact(&b->repository, &fail);
	backup_end_turn(b);
	if (rc < 0)
		job_print(&b->job, "the space of old backups was not freed: %s", fail.text);
}
