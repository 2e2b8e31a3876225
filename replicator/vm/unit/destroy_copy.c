// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Which files destroy gives back on a host that was being resynchronised: those that are
 * overwritten in part, or the older copy, which is consistent. The other copy stays in the store.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "protocol/core/eralog.h"
#include "vm/unit/destroy.h"
#include "mirror/store/undo.h"

#define OLDER "older"
#define INCOMPLETE "incomplete"
#define SAME_SECOND 100 /* what is kept within one second, at most */

static const char *date_of(int64_t time_s, char out[32])
{
	time_t at = time_s;
	struct tm tm;
	if (!gmtime_r(&at, &tm) || strftime(out, 32, "%Y-%m-%d %H:%M UTC", &tm) == 0)
		strcpy(out, "a time not known");
	return out;
}

int destroy_keep_as(const struct destroy_job *j, const char *from, const char *kind, char *out)
{
	char stamp[32], name[64];
	time_t now = time(NULL);
	struct tm tm;
	int rc = -EEXIST;
	gmtime_r(&now, &tm);
	strftime(stamp, sizeof stamp, "%Y%m%dT%H%M%SZ", &tm);
	for (int i = 0; i < SAME_SECOND && rc == -EEXIST; i++) {
		int n = snprintf(name, sizeof name, "%s.old-%s", kind, stamp);
		if (i > 0)
			snprintf(name + n, sizeof name - (size_t)n, "-%d", i);
		rc = dir_join(out, j->conf.store, name);
		if (rc == 0)
			rc = dir_move(from, out, false);
	}
	return rc;
}

/*
 * Asks for --copy, because the two copies share their files, or it is not known which one counts.
 */
static int ask(const struct store_older *older, bool damaged, struct vt_fail *fail)
{
	char when[32];
	return vt_fail(fail, -EINVAL,
		       "this host was being resynchronised, and %s; add --copy " OLDER
		       " for the files from before, last written %s, which are consistent, or "
		       "--copy " INCOMPLETE " for the files as they are now%s; nothing was changed",
		       damaged ? "its metadata does not say whether that has ended"
			       : "on this file system only one of two copies can be given back",
		       date_of(older->last_write_s, when),
		       older->linked ? "; the other ones are lost" : "");
}

void destroy_find_copies(struct destroy_job *j, struct core_durable *d, bool slot_damaged)
{
	const struct core_era *last = core_eralog_last(&d->log);
	j->place = store_older_find(j->conf.store, &j->kept, &j->why);
	/* The lost record may have said that the files are being overwritten: as for a worker that
	 * starts. */
	if (slot_damaged && j->place == STORE_OLDER_KEPT && last && last->number == j->kept.era) {
		d->standing = CORE_SYNCING;
		d->undo = j->kept.era;
	}
	bool unknown = d->standing == 0, may = d->standing == CORE_SYNCING && d->undo != 0;
	if ((!unknown && !may) || (may && j->place > STORE_OLDER_NONE && j->kept.era != d->undo))
		j->place = STORE_OLDER_NONE; /* what is there is left over */
	j->two = j->place > STORE_OLDER_NONE;
	j->overwritten = d->standing == CORE_SYNCING;
	j->unknown = unknown;
}

/* Only `data` can be given back. */
static int choose_data(struct destroy_job *j, struct vt_fail *fail)
{
	bool wants_data = j->copy && strcmp(j->copy, INCOMPLETE) == 0;
	if (j->place < 0 && !wants_data)
		return vt_fail(fail, j->place,
			       "this host was being resynchronised, and the files from before, in "
			       "%s/before, cannot be used: %s; correct that, or add "
			       "--copy " INCOMPLETE
			       " for the files as they are now; nothing was changed",
			       j->conf.store, j->why.text);
	if (j->copy && !(wants_data && (j->overwritten || j->place < 0)))
		return vt_fail(fail, -ENOENT,
			       "there is only one copy of the files on this host; leave --copy "
			       "out; nothing was changed");
	j->two = j->place < 0 && !j->kept.linked; /* somebody may still read it */
	return 0;
}

int destroy_choose_copy(struct destroy_job *j, struct vt_fail *fail)
{
	bool wants_older = !j->copy || strcmp(j->copy, OLDER) == 0;
	if (!wants_older && strcmp(j->copy, INCOMPLETE) != 0)
		return vt_fail(fail, -EINVAL,
			       "--copy must be " OLDER " or " INCOMPLETE "; nothing was changed");
	if (dir_kind(j->data) == DIR_ABSENT) { /* an earlier run got that far */
		j->two |= j->place == -ESTALE;
		return 0;
	}
	if (!j->two)
		return choose_data(j, fail);
	if (!j->copy && (j->unknown || j->kept.linked))
		return ask(&j->kept, j->unknown, fail);
	j->older = wants_older;
	j->exchanges = wants_older != (j->place == STORE_OLDER_IN_USE);
	if (j->exchanges)
		return dir_join(j->files, j->conf.store, "before/data");
	return 0;
}

/*
 * The exchange is one rename. If the command ends before the files are moved, the next worker
 * undoes it.
 */
int destroy_take_copy(const struct destroy_job *j, struct vt_fail *fail)
{
	int rc = 0;
	if (j->exchanges && j->older && j->kept.linked)
		rc = store_undo_restore(j->conf.store, fail);
	if (rc == 0 && j->exchanges)
		return store_older_exchange(j->conf.store, fail);
	return rc;
}

int destroy_keep_other_copy(struct destroy_job *j, struct vt_fail *fail)
{
	char other[DIR_PATH_MAX];
	struct vt_fail why = {};
	if (!j->two)
		return 0;
	int rc = dir_join(other, j->conf.store, "before/data");
	if (rc == 0 && !j->kept.linked && dir_kind(other) != DIR_ABSENT)
		rc = destroy_keep_as(j, other, "data", j->other);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot rename %s: %s; the VM's files are in %s again",
			       other, strerror(-rc), j->conf.directory);
	if (store_older_drop(j->conf.store, true, &why) < 0)
		vt_log(VT_WARN, j->conf.name, "%s/before is not needed any more: %s", j->conf.store,
		       why.text);
	return 0;
}

void destroy_print_copies(const struct destroy_job *j)
{
	char when[32];
	if (j->older)
		printf("  these are the files from before the resynchronisation, last written %s\n",
		       date_of(j->kept.last_write_s, when));
	else if ((j->overwritten || j->two) && dir_kind(j->conf.directory) == DIR_FILLED)
		printf("  these files are incomplete: the resynchronisation had not ended\n");
	if (j->other[0])
		printf("  the %s ones are kept in %s; see `vmtwin leftovers`\n",
		       j->older ? "incomplete" : "older", j->other);
}
