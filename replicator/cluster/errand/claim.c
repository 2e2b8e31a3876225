// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/errand/claim.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "base/files/stamp.h"
#include "base/text/advice.h"

#define JOIN_MS 30000 /* corosync does nothing while it forms a ring */
#define AGAIN_MS 10
#define ROUNDS 8
#define PAUSE_MAX_MS 250

static const char *const prefixes[] =
    {[CLAIM_OF_COMMAND] = "vmtwin-hold/",  [CLAIM_OF_STEP] = "vmtwin-step/",
     [CLAIM_OF_BACKUP] = "vmtwin-backup/", [CLAIM_OF_FREQUENT] = "vmtwin-often/",
     [CLAIM_OF_WAITER] = "vmtwin-waiter/", [CLAIM_OF_READER] = "vmtwin-reader/"};

void claim_name(char out[CLAIM_NAME_MAX], enum claim_kind kind, const char *unit, uint32_t number,
		const char *holder)
{
	vt_message(out, CLAIM_NAME_MAX, "%s%s/%x %s", prefixes[kind], unit, number, holder);
}

const char *claim_conflicting_holder(const char *group, enum claim_kind kind, const char *unit)
{
	const char *holder = strchr(group, ' '), *prefix = prefixes[kind];
	if (strncmp(group, prefix, strlen(prefix)) != 0 || !holder)
		return NULL;
	const char *claimed = group + strlen(prefix);
	size_t len = strcspn(claimed, "/");
	bool same = len == strlen(unit) && strncmp(claimed, unit, len) == 0;
	return (same && strcmp(unit, CLAIM_NO_UNIT) != 0) || len == 0 || !unit[0] ? holder + 1
										  : NULL;
}

struct attempt {
	enum claim_kind kind;
	const char *unit;
	char name[CLAIM_NAME_MAX], rival[CLAIM_NAME_MAX];
	bool joined;
};

static void on_group(void *ctx, const char *group)
{
	struct attempt *a = ctx;
	const char *rival = claim_conflicting_holder(group, a->kind, a->unit);
	if (strcmp(group, a->name) == 0)
		a->joined = true;
	else if (rival)
		vt_message(a->rival, sizeof a->rival, "%s", rival);
}

/*
 * Both hosts see all joins in the same order. So a process that sees its own claim also sees every
 * earlier one.
 */
static int try_once(struct errand_group *claim, struct attempt *a, struct vt_fail *fail)
{
	for (uint64_t end_ns = vt_boottime_in_ms(JOIN_MS); vt_boottime_ns() < end_ns;
	     poll(NULL, 0, AGAIN_MS)) {
		int rc = errand_groups(on_group, a);
		if (a->rival[0])
			return vt_fail(fail, -EBUSY,
				       "another command is under way (%s); wait until it has ended",
				       a->rival);
		if (rc == -ECONNREFUSED || (rc == 0 && a->joined))
			return 0;
		if (!claim->cpg)
			errand_group_join_named(claim, a->name, NULL);
	}
	return vt_fail(fail, -ETIMEDOUT,
		       "corosync does not answer on this host; see `systemctl status corosync`");
}

/*
 * Two commands that begin at once may see each other. Both withdraw, and retry after a random
 * delay.
 */
static int take(struct errand_group *claim, enum claim_kind kind, const char *unit,
		const char *holder, struct vt_fail *fail)
{
	for (int round = 1;; round++) {
		struct attempt a = {.kind = kind, .unit = unit};
		uint32_t number = (uint32_t)vt_random_u64();
		claim_name(a.name, a.kind, unit, number, holder);
		int rc = try_once(claim, &a, fail);
		if (rc < 0)
			errand_group_leave(claim);
		if (rc != -EBUSY || round == ROUNDS)
			return rc;
		poll(NULL, 0, (int)(number % PAUSE_MAX_MS));
	}
}

int claim_take(struct errand_group *claim, const char *unit, const char *holder,
	       struct vt_fail *fail)
{
	return take(claim, CLAIM_OF_COMMAND, unit, holder, fail);
}

int claim_take_backup(struct errand_group *claim, const char *holder, struct vt_fail *fail)
{
	return take(claim, CLAIM_OF_BACKUP, "", holder, fail);
}

/* The unit's own name could leave too little room for the holder. */
int claim_take_frequent(struct errand_group *claim, const char *unit, const char *holder,
			struct vt_fail *fail)
{
	char token[17] = "";
	if (unit[0])
		snprintf(token, sizeof token, "%" PRIx64, vt_stamp(0, unit, strlen(unit)));
	return take(claim, CLAIM_OF_FREQUENT, token, holder, fail);
}

struct census {
	enum claim_kind kind;
	const char *holder;
	bool has_own, has_other;
};

static void on_holder(void *ctx, const char *group)
{
	struct census *c = ctx;
	const char *holder = claim_conflicting_holder(group, c->kind, "");
	if (holder && strcmp(holder, c->holder) == 0)
		c->has_own = true;
	else if (holder)
		c->has_other = true;
}

bool claim_is_held(enum claim_kind kind, const char *holder)
{
	struct census c = {.kind = kind, .holder = holder};
	return errand_groups(on_holder, &c) == 0 && c.has_own;
}

bool claim_has_company(enum claim_kind kind, const char *holder)
{
	struct census c = {.kind = kind, .holder = holder};
	return errand_groups(on_holder, &c) != 0 || c.has_other;
}

static void mark(struct errand_group *group, enum claim_kind kind, const char *unit,
		 const char *what)
{
	char name[CLAIM_NAME_MAX];
	claim_name(name, kind, unit, (uint32_t)vt_random_u64(), what);
	errand_group_join_named(group, name, NULL);
}

void claim_mark_step(struct errand_group *step, const char *unit, const char *what)
{
	mark(step, CLAIM_OF_STEP, unit, what);
}

void claim_mark_waiter(struct errand_group *waiter, const char *what)
{
	mark(waiter, CLAIM_OF_WAITER, "", what);
}

void claim_mark_reader(struct errand_group *reader, const char *what)
{
	mark(reader, CLAIM_OF_READER, "", what);
}

int claim_find(enum claim_kind kind, const char *unit, char holder[CLAIM_NAME_MAX])
{
	struct attempt a = {.kind = kind, .unit = unit};
	int rc = errand_groups(on_group, &a);
	memcpy(holder, a.rival, CLAIM_NAME_MAX);
	return a.rival[0] ? 1 : rc;
}

bool claim_is_of_job(const struct vt_job *job, const char *unit)
{
	char holder[CLAIM_NAME_MAX], *rest = holder;
	if (vt_jobs[job->kind].scope == VT_CLAIMS_NOTHING ||
	    vt_phase_has(job->phase, VT_PHASE_TIES_VM))
		return claim_find(CLAIM_OF_STEP, unit, holder) == 1;
	return claim_find(CLAIM_OF_COMMAND, unit, holder) == 1 &&
	       strcmp(strsep(&rest, " "), vt_jobs[job->kind].command) == 0;
}
