// SPDX-License-Identifier: GPL-2.0-or-later
/* `vmtwin backup`: parses the options, and calls the part that they name. */
#include <errno.h>

#include "base/files/dir.h"
#include "base/unit_paths.h"
#include "commands/backups/care/care.h"
#include "commands/backups/save/save.h"
#include "commands/job/gate.h"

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
	if (code != EX_DONE || (enters_here && !backup_enter(&b, &code)))
		return gate_close(&b.job, code);
	if (repairs)
		code = backup_check_and_repair(&b, &consent);
	else if (doomed)
		code = backup_list_and_delete(&b, doomed, consent.yes);
	else if (hashes)
		code = backup_hash_unit(&b, call->unit);
	else if (check)
		code = backup_check(&b);
	else if (deletes)
		code = backup_delete_damaged(&b);
	else
		code = backup_save_units(&b, call->unit);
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
