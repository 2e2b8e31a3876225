// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * `vmtwin backup`: parses the options, and decides which units are saved, when, and on which host.
 */
#include "commands/backups/backup.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/text/advice.h"
#include "base/unit_paths.h"
#include "commands/job/gate.h"

/* Returns false if this process has nothing more to do; *code is then the command's result. */
static bool enter(struct backup *b, enum exit_code *code)
{
	return !job_detach(&b->job, code) && gate_pass(&b->job, code);
}

/* Returns the host that saves the unit now, or NULL. */
static const char *saver_of(const char *name, struct status_overview *overview)
{
	const struct status_unit *unit = job_overview(overview, name);
	return unit ? viewing_host(unit) : NULL;
}

static enum exit_code load_unit(const struct backup *b, struct vt_unitconf *conf)
{
	struct vt_fail fail = {};
	int rc = vt_unitconf_load(conf, VT_UNIT_DIR, b->job.subject, &fail);
	if (rc == -ENOENT)
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on this host; `vmtwin status` lists the units",
				b->job.subject);
	if (rc < 0)
		return backup_failed(b, fail.text);
	return EX_DONE;
}

static enum exit_code leave_to(struct backup *b, const char *host, const struct vt_unitconf *conf,
			       bool named)
{
	if (b->frequent)
		return backup_hash_only(b, conf);
	if (named)
		return job_relay_job(&b->job, host, ARGV("backup", conf->name));
	job_set_interrupt_message("the backup goes on on the other host; `vmtwin status` shows it");
	if (b->if_due)
		return EX_DONE;
	return job_relay(&b->job, host, ARGV("backup", conf->name));
}

static enum exit_code back_up(struct backup *b, const char *name, bool named)
{
	struct vt_unitconf conf;
	struct status_overview overview;
	b->job.subject = name;
	b->job.changed = false;
	if (!named && (backup_conf_skips(&b->repository.conf, name) ||
		       (b->if_due && backup_is_done_tonight(b))))
		return EX_DONE;
	enum exit_code code = load_unit(b, &conf);
	if (code != EX_DONE)
		return code;
	if (conf.drbd) {
		if (named && !b->frequent)
			return backup_failed(b, "it is on DRBD, of which vmtwin has no view");
		return EX_DONE;
	}
	const char *host = saver_of(name, &overview);
	if (!host || (job_is_relayed() && strcmp(host, b->job.self) != 0))
		return backup_failed(b, VT_ADVICE(.text = "no copy can be read now, as during a "
							  "resync or a takeover",
						  .command = VT_SHELL("vmtwin", "status", name)));
	if (strcmp(host, b->job.self) != 0)
		return leave_to(b, host, &conf, named);
	if (named && !b->frequent && !enter(b, &code))
		return code;
	return backup_save_here(b, &conf);
}

static enum exit_code hash(struct backup *b, const char *name)
{
	struct vt_unitconf conf;
	b->job.subject = name;
	enum exit_code code = load_unit(b, &conf);
	if (code != EX_DONE || conf.drbd)
		return code;
	return backup_hash_only(b, &conf);
}

static bool is_due_for_hashing(const struct backup *b, const char *name)
{
	const struct backup_conf *conf = &b->repository.conf;
	struct status_overview overview;
	if (backup_conf_skips(conf, name) ||
	    backup_is_fresh(conf, backup_last_attempt(name), time(NULL)))
		return false;
	const char *host = saver_of(name, &overview);
	return host && strcmp(host, b->job.self) != 0;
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
	backup_finish(b);
	for (int i = 0; b->if_due && i < b->unit_count && !backup_is_interrupted(); i++)
		if (is_due_for_hashing(b, b->units[i]) && hash(b, b->units[i]) != EX_DONE)
			code = EX_FAILED;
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
	b.frequent = b.repository.is_hurried = vt_given(call, "frequent");
	bool hashes = vt_given(call, "hash");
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
	if (list + b.frequent + hashes + for_all > 1 || (hashes && !call->unit) ||
	    (vt_given(call, "json") && !list) || (call->unit && for_all) ||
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
		if ((b.if_due || b.frequent) && fail.code == -ENOENT && b.repository.conf.declined)
			return EX_DONE;
		if (job_is_relayed() && fail.code != -ENOENT)
			return vt_error(EX_FAILED, "on the other host: %s", fail.text);
		return vt_error(EX_FAILED, "%s", fail.text);
	}
	if (list) {
		backup_print_known_damage(&b);
		return backup_print_list(&b.repository, call->unit, vt_given(call, "json"));
	}
	if (b.frequent && !call->unit)
		return backup_run_frequent(&b);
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
	else if (hashes)
		code = hash(&b, call->unit);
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
    "       vmtwin backup --due | --frequent [UNIT] | --hash UNIT\n\n"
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
    "           no backup of this night yet\n"
    "  --frequent\n"
    "           what the other timer runs: make the backups that the key 'every' asks for\n"
    "  --hash   note what has changed in this host's copy, and save nothing\n\n"
    "Exit codes: 0 done; 1 refused, failed or damage is left; 3 vmtwind does not run;\n"
    "4 no such unit; 64 wrong usage.\n";
