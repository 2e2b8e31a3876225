// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * `vmtwin backup`: parses the options, and decides which units are saved, when, and on which host.
 */
#include "commands/backups/backup.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/os/dir.h"
#include "base/report/task.h"
#include "base/text/advice.h"
#include "base/unit_paths.h"
#include "commands/job/gate.h"

static void record(struct backup *b, enum vt_outcome_kind kind, time_t when, const char *why)
{
	struct vt_outcome o = {.time = when, .seconds = backup_took_s(b)};
	snprintf(o.text, sizeof o.text, "%s", why);
	backup_record(b, b->unit, kind, o);
}

static bool is_recorded(const struct backup *b)
{
	return backup_is_fresh(&b->repository.conf, backup_last_good(b->job.subject), time(NULL));
}

/*
 * Returns true if the unit has a backup of this night. The repository is searched too, because the
 * host that made the backup may have died before it could record it. In a repository that is
 * damaged or unchecked, that host may not have read it back either, so there it does not count.
 */
static bool has_fresh_point(struct backup *b)
{
	const struct backup_points *points = &b->repository.points;
	const struct backup_vm vm = backup_vm_of(b->unit);
	bool trusted = !b->reading.damage && !backup_is_unchecked(b);
	const struct backup_point *fresh = NULL;
	backup_identify(&b->repository, &vm);
	for (size_t i = 0; i < points->count; i++) {
		const struct backup_point *p = &points->point[i];
		if (p->own && p->good && trusted && backup_is_of(p, &vm) &&
		    backup_is_fresh(&b->repository.conf, p->moment, time(NULL)))
			fresh = p;
	}
	if (fresh && !is_recorded(b))
		backup_record(b, b->unit, VT_GOOD_BACKUP, backup_outcome_of(fresh));
	return fresh || is_recorded(b);
}

static enum exit_code failed(const struct backup *b, const char *why)
{
	return vt_error(EX_FAILED, "%s: no backup was made: %s", b->job.subject, why);
}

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

/* Tries to remove the cause of `error`. Returns true if a second attempt may succeed. */
static bool clear_the_way(struct backup *b, int error)
{
	struct vt_fail fail = {};
	if (error == -EUCLEAN && b->reading.damage != VT_DAMAGE_INSIDE)
		return backup_read_back_and_report(b, true);
	/*
	 * Even without pruning, the leftovers of borg's failed attempt must be freed, or they would
	 * block the next VM.
	 */
	bool tidies = b->repository.conf.engine == BACKUP_BORG && !b->reading.damage;
	if (error != -ENOSPC || !(may_prune(b) || tidies))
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

static enum exit_code save_here(struct backup *b, const struct vt_unitconf *unit)
{
	char took[VT_DURATION_TEXT];
	struct vt_fail fail = {};
	const struct backup_vm vm = backup_vm_of(b->unit);
	int rc = backup_list_and_check_if_due(b, &fail);
	if (rc == 0 && b->if_due && has_fresh_point(b))
		return EX_DONE;
	/*
	 * The VM may have moved during the wait for the turn. That does not count as a failed
	 * attempt.
	 */
	if (rc == 0 && backup_check_may_continue(b, true, &fail) < 0)
		return failed(b, fail.text);
	if (rc == 0) {
		rc = backup_make_point(b, unit, &fail);
		if (rc < 0 && clear_the_way(b, rc))
			rc = backup_make_point(b, unit, &fail);
	}
	if (rc == -EUCLEAN && b->reading.damage != VT_DAMAGE_INSIDE)
		backup_record_damage(b,
				     VT_WORD("no whole backup of %s can be made, and its older "
					     "ones may be affected",
					     b->unit),
				     &fail);
	if (rc == -ENOSPC && b->reading.damage > VT_DAMAGE_HEALED)
		vt_fail(&fail, rc,
			"the repository has no free space, and is not pruned while it is damaged; "
			"make room on its disk, or begin a new one as \"Damage\" in " BACKUP_GUIDE
			" describes");
	/* The VM may have been deleted meanwhile, and another one may get its name. */
	bool is_still_there = strcmp(backup_vm_of(b->unit).uuid, vm.uuid) == 0;
	if (is_still_there && rc == 0)
		record(b, VT_GOOD_BACKUP, b->save.point.moment, b->lack);
	else if (is_still_there)
		record(b, VT_FAILED_BACKUP, time(NULL), fail.text);
	if (rc < 0)
		return failed(b, fail.text);
	b->has_saved = true;
	backup_call_roll(b);
	job_print(&b->job, "saved as %s, in %s", b->save.point.name,
		  vt_duration_text(backup_took_s(b), took));
	if (may_prune(b))
		prune(b);
	backup_exchange_rolls(b);
	return EX_DONE;
}

/* Returns false if this process has nothing more to do; *code is then the command's result. */
static bool enter(struct backup *b, enum exit_code *code)
{
	return !job_detach(&b->job, code) && gate_pass(&b->job, code);
}

static enum exit_code back_up(struct backup *b, const char *name, bool named)
{
	struct vt_unitconf conf;
	struct vt_fail fail = {};
	struct status_overview overview;
	b->job.subject = name;
	b->job.changed = false;
	if (!named &&
	    (backup_conf_skips(&b->repository.conf, name) || (b->if_due && is_recorded(b))))
		return EX_DONE;
	int rc = vt_unitconf_load(&conf, VT_UNIT_DIR, name, &fail);
	if (rc == -ENOENT)
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on this host; `vmtwin status` lists the units", name);
	if (rc < 0)
		return failed(b, fail.text);
	if (conf.drbd) {
		if (named)
			return failed(b, "it is on DRBD, of which vmtwin has no view");
		return EX_DONE;
	}
	const struct status_unit *unit = job_overview(&overview, name);
	const char *host = unit ? job_view_host(unit) : NULL;
	if (!host || (job_is_relayed() && strcmp(host, b->job.self) != 0))
		return failed(b, VT_ADVICE(.text = "no copy can be read now, as during a resync or "
						   "a takeover",
					   .command = VT_SHELL("vmtwin", "status", name)));
	if (strcmp(host, b->job.self) != 0) {
		if (named)
			return job_relay_job(&b->job, host, ARGV("backup", name));
		job_set_interrupt_message(
		    "the backup goes on on the other host; `vmtwin status` shows it");
		if (b->if_due)
			return EX_DONE;
		return job_relay(&b->job, host, ARGV("backup", name));
	}
	enum exit_code code;
	if (named && !enter(b, &code))
		return code;
	if (backup_take_turn(b, name, &fail) < 0)
		return failed(b, fail.text);
	b->task = vt_task_begin(name, VT_TASK_BACKUP);
	code = save_here(b, &conf);
	if (b->task >= 0)
		close(b->task);
	backup_end_turn(b);
	return code;
}

/* Reassesses and compacts the whole repository, which is done once for all units. */
static void finish(struct backup *b)
{
	struct vt_fail fail = {};
	b->job.subject = b->unit;
	int rc = backup_take_turn(b, b->unit, &fail);
	if (rc == 0 && backup_reassess(b) && b->has_pruned && may_prune(b))
		rc = backup_compact(&b->repository, &fail);
	backup_end_turn(b);
	if (rc < 0)
		job_print(&b->job, "the space of old backups was not freed: %s", fail.text);
}

/* Backs up `unit`, or all units if it is NULL. */
static enum exit_code back_up_units(struct backup *b, const char *unit)
{
	enum exit_code code = EX_DONE;
	if (unit)
		code = back_up(b, unit, true);
	else if (b->unit_count <= 0 && !b->if_due)
		code = vt_error(EX_NO_ANSWER, "this host has no units; `vmtwin protect` makes one");
	for (int i = 0; !unit && i < b->unit_count && !backup_is_interrupted(); i++)
		if (back_up(b, b->units[i], false) != EX_DONE)
			code = EX_FAILED;
	bool may_have_healed = b->has_saved && b->reading.damage == VT_DAMAGE_LACKING;
	if ((b->has_pruned || may_have_healed) && !backup_is_interrupted())
		finish(b);
	return code;
}

/* Prints two lines: the digest of the settings or "none", and then what is wrong, if anything. */
static enum exit_code probe(struct backup_repository *r)
{
	struct vt_fail fail = {};
	char digest[VT_HASH_MAX] = "";
	int rc = backup_conf_load(&r->conf, VT_BACKUP_CONF, &fail);
	if (rc == 0) {
		backup_conf_digest(&r->conf, digest);
		backup_probe(r, &fail);
	}
	printf("%s\n%s\n", rc == -ENOENT ? "none" : digest, rc == -ENOENT ? "" : fail.text);
	return EX_DONE;
}

enum exit_code backup_command(const struct vt_call *call)
{
	static struct backup b; /* its lists last until the command ends */
	struct vt_fail fail = {};
	if (gate_open(&b.job, call, VT_JOB_BACKUP) != EX_DONE)
		return EX_BAD_USAGE;
	if (!call->unit)
		b.job.subject = "all units";
	b.if_due = vt_given(call, "due");
	bool list = vt_given(call, "list"), init = vt_given(call, "init");
	bool check = vt_given(call, "check"), deletes = vt_given(call, "delete-damaged");
	bool repairs = vt_given(call, "repair"), declines = vt_given(call, "decline");
	const char *doomed = vt_value(call, "delete", NULL);
	const struct backup_consent consent = {.copied = vt_given(call, "copied"),
					       .yes = vt_given(call, "yes"),
					       .shared = vt_given(call, "shared")};
	int for_all = init + declines + b.if_due + check + deletes + !!doomed + repairs +
		      vt_given(call, "probe");
	int engines = vt_given(call, "borg") + vt_given(call, "restic");
	if (list + for_all > 1 || (vt_given(call, "json") && !list) || (call->unit && for_all) ||
	    (consent.yes && !repairs && !doomed) ||
	    ((consent.shared || consent.copied) && !repairs) || engines > init ||
	    vt_given(call, "existing") > engines)
		return vt_error(EX_BAD_USAGE,
				"these arguments do not go together; see `vmtwin backup --help`");
	if (vt_given(call, "probe"))
		return probe(&b.repository);
	b.unit_count = vt_unit_files(VT_UNIT_DIR, &b.units);
	if (init || declines)
		return backup_set_up(&b, call);
	if (backup_conf_load(&b.repository.conf, VT_BACKUP_CONF, &fail) < 0) {
		if (b.if_due && fail.code == -ENOENT && b.repository.conf.declined)
			return EX_DONE;
		if (job_is_relayed() && fail.code != -ENOENT)
			return vt_error(EX_FAILED, "on the other host: %s", fail.text);
		return vt_error(EX_FAILED, "%s", fail.text);
	}
	if (list) {
		backup_print_known_damage(&b);
		return backup_print_list(&b.repository, call->unit, vt_given(call, "json"));
	}
	enum exit_code code = job_begin(&b.job);
	/* One unit's job begins on the host that saves it. A repair or a deletion may ask, and the
	 * timer is silent. */
	bool enters_here = !call->unit && !repairs && !doomed && !b.if_due;
	if (code != EX_DONE || (enters_here && !enter(&b, &code)))
		return gate_close(&b.job, code);
	if (repairs)
		code = backup_check_and_repair(&b, &consent);
	else if (doomed)
		code = backup_list_and_delete(&b, doomed, consent.yes);
	else if (check || deletes)
		code = backup_check(&b, deletes);
	else
		code = back_up_units(&b, call->unit);
	return gate_close(&b.job, code);
}

const char backup_help[] =
    "Usage: vmtwin backup [UNIT]\n"
    "       vmtwin backup --list [UNIT] [--json]\n"
    "       vmtwin backup --init [--borg ADDRESS | --restic ADDRESS] [--existing]\n"
    "       vmtwin backup --decline\n"
    "       vmtwin backup --delete POINT|UUID|missing [--yes]\n"
    "       vmtwin backup --check | --delete-damaged\n"
    "       vmtwin backup --repair [--shared] [--copied] [--yes]\n"
    "       vmtwin backup --due\n\n"
    "Saves the VM now, or all VMs one after the other, to the borg or restic repository "
    "that\n" VT_BACKUP_CONF " names. The secondary does the work, and the VM keeps running.\n"
    "Type it on either host. A timer does the same once a night; see vmtwin-backup.conf(5).\n\n"
    "  --list   show the backups that can be restored\n"
    "  --json   print that list as JSON\n"
    "  --init   make the repository and a password, and give both hosts the settings\n"
    "  --borg, --restic\n"
    "           the repository's address; '-' reads one with a password from the input\n"
    "  --existing\n"
    "           use a repository that exists; its password is read from the input\n"
    "  --decline\n"
    "           say that this site wants no backups from vmtwin\n"
    "  --delete delete one backup, or all of the VM with this UUID, as --list shows it;\n"
    "           'missing' gives up those that have vanished from the repository\n"
    "  --check  read all of the repository now, and name damaged backups; each night\n"
    "           reads a share\n"
    "  --repair read all of it again, say what is damaged, ask, and take that data out\n"
    "  --shared repair it although it has archives of other machines\n"
    "  --copied repair it although the replaced files cannot be kept; you have a copy\n"
    "  --yes    do not ask\n"
    "  --delete-damaged\n"
    "           read all of it again, and delete the backups that still lack data\n"
    "  --probe  what `vmtwin check` runs on the other host\n"
    "  --due    what the timer runs: save the VMs that this host has to save, and that have\n"
    "           no backup of this night yet\n\n"
    "Exit codes: 0 done; 1 refused, failed or damage is left; 3 vmtwind does not run;\n"
    "4 no such unit; 64 wrong usage.\n";
