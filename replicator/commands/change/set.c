// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin set: changes a unit's settings. The change is checked on a draft, written to the unit
 * files of both hosts, and then applied to the cluster.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/unit_paths.h"
#include "base/conf/key.h"
#include "base/conf/unitfile.h"
#include "base/files/read_file.h"
#include "base/version.h"
#include "commands/change/machine.h"
#include "commands/job/configure.h"
#include "commands/job/may_stop.h"
#include "commands/job/rules.h"
#include "commands/job/gate.h"
#include "commands/job/phase.h"

#define SETTINGS_MAX 58 /* so that they can be relayed */

struct set {
	struct job job; /* its subject is the unit */
	bool dry_run, restart;
	struct vt_unitconf conf;
	/* The other host is first, because its release may refuse what this one accepts. */
	const char *hosts[2];
	char changes[VT_CONF_FILE_MAX];
	char file[2][VT_CONF_FILE_MAX]; /* the unit files of these hosts after the change */
};

static void print_delayed_effects(const struct set *s)
{
	if (strstr(s->changes, "guest_check=watchdog\n"))
		job_print(&s->job, "the VM gets a watchdog device at its next start; a program in "
				   "the guest must feed that");
	if (strstr(s->changes, "guest_check=agent\n"))
		job_print(&s->job, "guest_check works only while the guest runs QEMU's guest "
				   "agent; `virsh guestinfo` shows whether it does");
	for (const char *line = s->changes; *line; line += strcspn(line, "\n") + 1) {
		char name[VT_UNITFILE_KEY_MAX];
		snprintf(name, sizeof name, "%.*s", (int)strcspn(line, " ="), line);
		const struct vt_key *key = vt_unit_key(name);
		if (key && key->effect == VT_KEY_AT_START)
			job_print(&s->job,
				  "%s takes effect on a host when the unit starts there again: "
				  "`vmtwin standby`, then `vmtwin unstandby`, on one host after "
				  "the other",
				  name);
		if (key && key->effect == VT_KEY_BY_HAND)
			job_print(&s->job,
				  "%s is not written into corosync.conf or vmtwind.conf by this "
				  "command; see `vmtwin-config generate --help`",
				  name);
	}
}

static enum exit_code edit_files(struct set *s)
{
	struct job *job = &s->job;
	char key[VT_UNITFILE_KEY_MAX];
	struct vt_fail fail = {};
	const char *path = VT_UNIT_FILE(VT_UNIT_DIR, job->subject);
	for (int i = 0; i < 2; i++) {
		enum exit_code code = job_errand(job, ERRAND(s->hosts[i], "file", job->subject));
		if (code != EX_DONE)
			return code;
		snprintf(s->file[i], sizeof s->file[i], "%s", job->output);
		if (vt_unitfile_edit(s->file[i], job->subject, path, s->changes, &fail) < 0)
			return job_fail(job, "%s", fail.text);
	}
	if (vt_unitfile_differ(s->file[0], s->file[1], key))
		return job_fail(job,
				"the hosts' unit files differ in %s; say which value you want by "
				"adding %s=VALUE to this command",
				key, key);
	return EX_DONE;
}

static bool moves_live(const char *unit)
{
	char why[STATUS_LIVE_TEXT];
	return job_can_move_live(unit, why) == STATUS_LIVE_YES;
}

/*
 * Checks that each VM which the plan stops or moves may be stopped. Live moves count, because
 * Pacemaker stops the VM if one fails. job->output is preserved.
 */
static enum exit_code may_follow(struct job *job, const struct forecast *plan)
{
	struct vt_unitconf conf;
	g_autofree char *changes = g_strdup(job->output);
	enum exit_code code = EX_DONE;
	for (unsigned i = 0; plan && i < plan->actions && code == EX_DONE; i++) {
		const struct forecast_action *a = &plan->action[i];
		bool starts = a->verb == FORECAST_RESTART || a->verb == FORECAST_MOVE ||
			      a->verb == FORECAST_MIGRATE;
		if ((starts || a->verb == FORECAST_STOP) &&
		    vt_unitconf_load(&conf, VT_UNIT_DIR, a->subject, NULL) == 0)
			code = job_may_stop(job, &(struct job_stop){conf.name, starts,
								    .to = a->to[0] ? a->to : NULL});
	}
	g_strlcpy(job->output, changes, JOB_OUTPUT_MAX);
	return code;
}

static enum exit_code judge(struct set *s, struct draft *draft)
{
	struct job *job = &s->job;
	struct vt_fail fail = {};
	if (vt_unitconf_save(&s->conf, s->file[1], draft->dir, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	if (job_apply(job, draft, ARGV(job->subject)) != EX_DONE)
		return EX_FAILED;
	const struct forecast_action *action = NULL;
	if (!s->restart && !s->dry_run)
		action = set_find_interruption(draft->plan, moves_live);
	if (action)
		return job_fail(job, "Pacemaker would %s %s for this; to allow that, add --restart",
				action->word, action->subject);
	return may_follow(job, draft->plan);
}

static enum exit_code try_draft(struct set *s)
{
	struct draft draft = {.dir = ""};
	enum exit_code code = draft_begin(&s->job, &draft, s->job.subject);
	if (code == EX_DONE)
		code = judge(s, &draft);
	draft_end(&draft);
	return code;
}

static enum exit_code relay(struct set *s)
{
	const char *words[SETTINGS_MAX + 6] = {"set"}, **next = words + 1;
	if (s->dry_run)
		*next++ = "--dry-run";
	if (s->restart)
		*next++ = "--restart";
	*next++ = "--";
	*next++ = s->job.subject;
	for (char *rest = s->changes; rest && *rest;)
		*next++ = strsep(&rest, "\n");
	return job_relay(&s->job, s->hosts[0], words);
}

static enum exit_code set(struct set *s)
{
	struct job *job = &s->job;
	const char *unit = job->subject;
	const struct pacemaker_resource *vm;
	enum exit_code code = job_find_vm(job, unit, &s->conf, &vm);
	if (code != EX_DONE)
		return code;
	if (s->conf.drbd)
		return job_fail(job, "it is on DRBD; edit its file on both hosts, see " VT_MANUAL
				     "reference/DRBD.md");
	s->hosts[0] = vt_unitconf_peer(&s->conf, job->self);
	s->hosts[1] = job->self;
	/* The command always runs on the same host, whose lock serialises concurrent runs. */
	if (!job_is_relayed() && vt_unitconf_slot(&s->conf, job->self) == 1)
		return relay(s);
	job_set_interrupt_message(JOB_NOT_BEGUN);
	if (job_detach(job, &code) || !gate_pass(job, &code))
		return code;
	if (edit_files(s) != EX_DONE || try_draft(s) != EX_DONE)
		return EX_FAILED;
	if (s->dry_run) {
		print_delayed_effects(s);
		fputs(job->output, stdout);
		return EX_DONE;
	}
	claim_mark_step(&job->claim, unit, "a change of its settings");
	job_phase(job, VT_SET_APPLYING);
	for (int i = 0; i < 2 && code == EX_DONE; i++)
		code = job_errand(job, ERRAND(s->hosts[i], "set", unit, NULL, s->changes));
	if (code == EX_DONE)
		code = job_apply(job, NULL, ARGV(unit));
	if (code != EX_DONE)
		return code;
	job_print(job, "set on %s and %s, and in the cluster", s->conf.hosts[0], s->conf.hosts[1]);
	print_delayed_effects(s);
	return EX_DONE;
}

/* Typed as in the file, "mode = flush" is three words. Returns how many words the setting has. */
static int join_setting(char *out, size_t cap, int count, const char *const *words)
{
	int taken = count > 1 && !strchr(words[0], '=') && words[1][0] == '=' ? 2 : 1;
	const char *sign = strchr(words[taken - 1], '=');
	bool has_value = sign && !sign[1] && taken < count && !strchr(words[taken], '=') &&
			 (taken + 1 == count || words[taken + 1][0] != '=');
	snprintf(out, cap, "%s%s%s", words[0], taken == 2 ? words[1] : "",
		 has_value ? words[taken] : "");
	return taken + has_value;
}

static enum exit_code read_changes(struct set *s, int count, const char *const *words)
{
	size_t len = 0;
	char setting[VT_CONF_FILE_MAX];
	for (int i = 0; i < count && len < sizeof s->changes;) {
		i += join_setting(setting, sizeof setting, count - i, words + i);
		if (!setting[0] || strchr(setting, '\n'))
			return vt_error(EX_BAD_USAGE, "each setting is one line of KEY=VALUE");
		len += (size_t)snprintf(s->changes + len, sizeof s->changes - len, "%s\n", setting);
	}
	if (len >= sizeof s->changes || count > SETTINGS_MAX)
		return vt_error(EX_BAD_USAGE, "the settings are too long");
	return EX_DONE;
}

static enum exit_code check_changes(struct set *s)
{
	struct vt_fail fail = {};
	/* A missing file is reported later. */
	bool has_file = vt_read_file(VT_UNIT_FILE(VT_UNIT_DIR, s->job.subject), s->file[1],
				     sizeof s->file[1], NULL) == 0;
	vt_unitconf_make_plain(s->changes, has_file ? s->file[1] : "");
	if (vt_unitfile_check_changes(s->changes, &fail) < 0)
		return vt_error(EX_BAD_USAGE, "%s", fail.text);
	return EX_DONE;
}

static int print_setting(void *ctx, unsigned line, const char *key, const char *value,
			 struct vt_fail *fail)
{
	(void)ctx, (void)line, (void)fail;
	printf("%s = %s\n", key, value);
	return 0;
}

/* Prints the unit's settings on this host. It needs no cluster. */
static enum exit_code show(const char *unit)
{
	char text[VT_CONF_FILE_MAX];
	struct vt_fail fail = {};
	const char *path = VT_UNIT_FILE(VT_UNIT_DIR, unit);
	int rc = vt_read_file(path, text, sizeof text, &fail);
	if (rc == -ENOENT)
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on this host; `vmtwin status` lists the units", unit);
	if (rc < 0 || vt_unitconf_pairs(text, path, print_setting, NULL, &fail) < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	puts("# All other keys have their defaults; see vmtwin-unit(5).");
	return EX_DONE;
}

enum exit_code set_command(const struct vt_call *call)
{
	static struct set s; /* large */
	s.dry_run = vt_given(call, "dry-run");
	s.restart = vt_given(call, "restart");
	if (call->arguments == 1)
		return show(call->unit);
	if (read_changes(&s, call->arguments - 1, call->argument + 1) != EX_DONE)
		return EX_BAD_USAGE;
	if (machine_is_meant(s.changes))
		return machine_set(call, s.changes);
	if (gate_open(&s.job, call, VT_JOB_SET) != EX_DONE || check_changes(&s) != EX_DONE)
		return EX_BAD_USAGE;
	s.job.dry_run = s.dry_run;
	enum exit_code code = job_begin(&s.job);
	if (code == EX_DONE)
		code = set(&s);
	return gate_close(&s.job, code);
}

const char set_help[] =
    "Usage: vmtwin set UNIT [KEY=VALUE...] [--dry-run] [--restart]\n\n"
    "These keys change the VM, at once where its guest allows that:\n\n"
    "  memory=SIZE      such as 4G\n"
    "  processors=N\n"
    "  cd=FILE          an image on either host, which is copied into the unit; cd= ejects it\n\n"
    "All others are keys of vmtwin-unit(5), for a command of their own. They are changed in the\n"
    "unit's file on both hosts, and in the cluster. KEY= returns to the default. If a key takes\n"
    "effect later, the command says so. Without KEY=VALUE, it shows the unit's file.\n\n"
    "  --dry-run   show what would change in the cluster, change nothing\n"
    "  --restart   also if Pacemaker restarts or moves the VM for it\n\n"
    "Exit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 4 no such unit, 64\n"
    "wrong usage.\n";
