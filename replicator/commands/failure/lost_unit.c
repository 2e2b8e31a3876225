// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin lost: determines what each VM would lose, and brings the VM back on this host. */
#include <errno.h>
#include <string.h>

#include "base/paths.h"
#include "protocol/core/advice.h"
#include "commands/failure/lost.h"
#include "vm/unit/record.h"

#define FORCE_MS (10 * 60 * 1000) /* it may have to put an older copy back */
#define LOSS_TEXT 1024

static bool fact_equals(const struct vt_kv *facts, const char *key, const char *word)
{
	return strcmp(daemon_word(facts, key), word) == 0;
}

/*
 * Returns true for a primary whose vmtwind was restarted since the pairing. No fencing releases its
 * held writes.
 */
static bool is_stranded(const struct vt_kv *facts)
{
	return fact_equals(facts, "role", "primary") && fact_equals(facts, "usable", "yes") &&
	       fact_equals(facts, "standing", "paired") && fact_equals(facts, "token", "0");
}

static enum lost_plan plan_by_worker(const struct status_unit *unit, const struct vt_kv *facts,
				     char loss[LOSS_TEXT])
{
	if (fact_equals(facts, "usable", "no")) {
		snprintf(loss, LOSS_TEXT, "%s", daemon_word(facts, "loses"));
		bool torn =
		    fact_equals(facts, "standing", "syncing") && unit->host[0].older_copy < 0;
		return torn || fact_equals(facts, "rule", "disk") ||
			       fact_equals(facts, "rule", "verification")
			   ? LOST_LEAVE
			   : LOST_FORCE;
	}
	if (is_stranded(facts)) {
		snprintf(loss, LOSS_TEXT,
			 "the writes that it holds, and all that %s has acknowledged if it went on "
			 "alone",
			 unit->host[1].name);
		return LOST_RESTART;
	}
	if (fact_equals(facts, "role", "secondary") && fact_equals(facts, "standing", "paired") &&
	    unit->host[0].mode == VT_ASYNC)
		snprintf(loss, LOSS_TEXT, "its last writes (mode async)");
	return LOST_GOES_ON;
}

/* Without quorum no worker runs, so the decision core is asked with the store's metadata. */
static enum lost_plan plan_by_store(const struct status_unit *unit, char loss[LOSS_TEXT])
{
	static struct core_state core; /* large */
	struct vt_unitconf conf;
	struct core_durable d;
	struct tm tm = {};
	time_t when = 0;
	char recorded[48];
	int rc = vt_unitconf_load(&conf, VT_UNIT_DIR, unit->name, NULL);
	if (rc == 0 && conf.drbd) {
		snprintf(loss, LOSS_TEXT, "what DRBD lacks here; DRBD decides, and is not forced");
		return LOST_GOES_ON;
	}
	if (rc != 0 || record_read_as_worker(conf.store, &d, &when) != 0)
		return LOST_LEAVE;
	if (d.standing == CORE_SYNCING) {
		snprintf(loss, LOSS_TEXT,
			 "all that this host was catching up on: it returns to its older copy");
		return d.undo ? LOST_FORCE : LOST_LEAVE;
	}
	core_init(&core,
		  &(struct core_config){.slot = vt_unitconf_slot(&conf, unit->host[0].name) == 1},
		  &d);
	struct core_advice advice = core_advise(&core, 0);
	if (advice.answer == CORE_YES)
		return LOST_GOES_ON;
	gmtime_r(&when, &tm);
	strftime(recorded, sizeof recorded, "at %FT%TZ", &tm);
	core_expand(loss, LOSS_TEXT, advice.loses, unit->host[1].name, recorded);
	return LOST_FORCE;
}

static void leave(struct lost_unit *u)
{
	printf("%s: stays down, because this host has no complete copy that it can read; see "
	       "`vmtwin explain %s`\n",
	       u->name, u->name);
	u->outcome = LOST_FAILED;
}

struct lost_unit lost_plan_unit(const struct status_unit *unit)
{
	static const char *const does[] = {[LOST_GOES_ON] = "goes on with",
					   [LOST_FORCE] = "is forced to use",
					   [LOST_RESTART] = "is restarted, and forced to use"};
	struct lost_unit u = {.outcome = LOST_PENDING};
	struct vt_kv facts;
	char loss[LOSS_TEXT] = "";
	snprintf(u.name, sizeof u.name, "%s", unit->name);
	if (daemon_ask("explain", u.name, NULL, 0, LOST_ANSWER_MS, &facts, NULL) == 0)
		u.plan = plan_by_worker(unit, &facts, loss);
	else
		u.plan = plan_by_store(unit, loss);
	if (u.plan == LOST_LEAVE)
		leave(&u);
	else
		printf("%s: %s the copy on %s, and %s%s\n", u.name, does[u.plan],
		       unit->host[0].name, loss[0] ? "may lose " : "loses nothing", loss);
	return u;
}

void lost_fail_unit(struct lost_unit *u, const char *why)
{
	vt_error(EX_FAILED, "%s: %s", u->name, why);
	u->outcome = LOST_FAILED;
}

static void order(struct lost_unit *u, const char *verb, const char *done)
{
	struct vt_kv reply;
	struct vt_fail fail = {};
	int rc = daemon_ask(verb, u->name, NULL, 0, FORCE_MS, &reply, &fail);
	/* After -EBUSY or -EALREADY, the next poll shows what has happened. */
	if (rc == 0)
		printf("%s: %s\n", u->name, done);
	else if (rc != -EBUSY && rc != -EALREADY)
		lost_fail_unit(u, fail.text);
}

/* Does what the unit's copy needs before the VM can run. Returns false if it needs nothing. */
static bool free_copy(struct lost_unit *u, const struct status_unit *unit)
{
	struct vt_kv facts;
	char loss[LOSS_TEXT];
	if (daemon_ask("explain", u->name, NULL, 0, LOST_ANSWER_MS, &facts, NULL) != 0)
		return false;
	if (unit->host[0].uptodate < 0) /* Its worker has started since the last poll. */
		return true;
	enum lost_plan now = plan_by_worker(unit, &facts, loss);
	if (now == LOST_LEAVE)
		leave(u);
	else if (now > u->plan)
		lost_fail_unit(u, "is not forced, because it may now lose more than was "
				  "shown; run the command again");
	else if (now == LOST_RESTART)
		order(u, "fail-held", "its held writes have failed; the cluster stops it");
	else if (now == LOST_FORCE || fact_equals(&facts, "reason", "MANUAL"))
		order(u, "force", "forced");
	else
		return false;
	return true;
}

void lost_advance_unit(struct lost_unit *u, const struct status_unit *unit,
		       const struct vm_cause *cause)
{
	const struct status_host *own = &unit->host[0];
	if (free_copy(u, unit) || unit->vm.wait)
		return;
	bool runs = status_vm_is_up(unit);
	/* The copy of a VM that is switched off is forced too, so its mirror is waited for. */
	bool rests = unit->vm.state == VT_VM_OFF && cause->wanted;
	if (runs && own->held < 0 && strcmp(unit->vm.host, own->name) == 0)
		printf("%s: %s on %s\n", u->name, vt_vm_names[unit->vm.state], unit->vm.host);
	else if (rests && (own->uptodate >= 0 || u->plan == LOST_GOES_ON))
		printf("%s: stays off: %s; to change that, run `%s`\n", u->name, cause->text,
		       cause->command);
	else
		return;
	u->outcome = LOST_DONE;
}
