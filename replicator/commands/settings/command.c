// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin settings: lists the site's settings without their secrets, and decides conflicts. */
#include <errno.h>
#include <unistd.h>

#include "backup/repository/conf.h"
#include "base/conf/alertconf.h"
#include "base/conf/secret.h"
#include "base/files/dir.h"
#include "base/files/read_file.h"
#include "base/unit_paths.h"
#include "commands/hosts/ups.h"
#include "commands/settings/share.h"

/* ---- the listing ----------------------------------------------------------------------------- */

/* The words after a secret's name may belong to its value, so they are left out too. */
static int print_pair(void *ctx, unsigned line, const char *key, const char *value,
		      struct vt_fail *fail)
{
	(void)ctx, (void)line, (void)fail;
	g_auto(GStrv) words = g_strsplit(value, " ", -1);
	printf("  %s =", key);
	for (char **word = words; *word; word++) {
		const char *name = VT_WORD("%.*s", (int)strcspn(*word, "="), *word);
		if (strchr(*word, '=') && vt_is_secret(name)) {
			printf(" %s=...", name);
			break;
		}
		printf(" %s", *word);
	}
	putchar('\n');
	return 0;
}

static void print_file(const char *title, const char *path, bool is_like_a_unit)
{
	char text[VT_CONF_FILE_MAX];
	struct vt_fail fail = {};
	int rc = vt_read_file(path, text, sizeof text, &fail);
	if (rc == -ENOENT)
		return;
	printf("%s (%s):\n", title, path);
	if (rc == 0 && is_like_a_unit)
		rc = vt_unitconf_pairs(text, path, print_pair, NULL, &fail);
	else if (rc == 0)
		rc = vt_conf_parse(text, path, NULL, print_pair, NULL, &fail);
	if (rc < 0)
		puts("  it has an error; see `vmtwin check`");
}

static void print_alerts(void)
{
	struct vt_alertconf conf;
	struct vt_fail fail = {};
	puts("Alerts (" VT_ALERT_CONF "):");
	if (vt_alertconf_load(&conf, VT_ALERT_CONF, &fail) < 0) {
		printf("  %s\n", fail.text);
		return;
	}
	if (conf.targets == 0)
		puts("  none; to add one: vmtwin alert --add ADDRESS");
	for (unsigned i = 0; i < conf.targets; i++)
		printf("  alert = %s\n", conf.target[i].shown);
	const char *const others[][2] = {{"heartbeat", conf.heartbeat.shown},
					 {"proxy", conf.proxy.shown},
					 {"no_proxy", conf.no_proxy},
					 {"from", conf.from}};
	for (size_t i = 0; i < G_N_ELEMENTS(others); i++)
		if (others[i][1][0])
			printf("  %s = %s\n", others[i][0], others[i][1]);
	if (conf.patience_s != VT_PATIENCE_S)
		printf("  patience_s = %ld\n", conf.patience_s);
}

static int print_backup_pair(void *ctx, unsigned line, const char *key, const char *value,
			     struct vt_fail *fail)
{
	const struct backup_conf *conf = ctx;
	(void)line, (void)fail;
	if (strcmp(key, "environment") == 0)
		printf("  %s = %.*s=...\n", key, (int)strcspn(value, "="), value);
	else if (strcmp(key, backup_engine_names[conf->engine]) == 0)
		printf("  %s = %s\n", key, conf->shown);
	else
		printf("  %s = %s\n", key, value);
	return 0;
}

static void print_backups(void)
{
	static struct backup_conf conf; /* large */
	struct vt_fail fail = {};
	g_autofree char *text = settings_read(SETTINGS_BACKUP);
	puts("Backups (" VT_BACKUP_CONF "):");
	if (backup_conf_load(&conf, VT_BACKUP_CONF, &fail) < 0 || !text) {
		printf("  %s\n", fail.text);
		return;
	}
	backup_conf_pairs(text, print_backup_pair, &conf);
	if (conf.engine != BACKUP_COMMAND)
		printf("  the repository's password is in %s\n", conf.password_file);
}

static void print_units(void)
{
	char **names = NULL;
	int count = vt_unit_files(VT_UNIT_DIR, &names);
	for (int i = 0; i < count; i++)
		print_file(VT_WORD("Unit %s", names[i]), VT_UNIT_FILE(VT_UNIT_DIR, names[i]), true);
	if (count >= 0)
		vt_unit_files_free(names, count);
}

static void print_differences(struct job *job)
{
	unsigned conflicts = settings_conflicts();
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++) {
		enum settings_state state = settings_state_of(f);
		if (conflicts & 1u << f)
			share_print_conflict(stdout, job, f);
		else if (state == SETTINGS_BROKEN)
			printf("%s has an error, or others than root could change it, so it is not "
			       "shared with the other host; see `vmtwin check`\n",
			       settings_paths[f]);
		else if (state > SETTINGS_SETTLED)
			printf("The other host does not have the last change of %s yet.\n",
			       settings_paths[f]);
	}
}

static enum exit_code list(struct job *job)
{
	struct ups ups;
	ups_find(&ups);
	print_file("Hosts and fencing", VT_SITE_CONF, true);
	print_file("This host", VT_HOST_CONF, false);
	if (access(VT_UNSAFE_LIVE, F_OK) == 0)
		puts("  " VT_UNSAFE_LIVE " allows live moves that can corrupt a guest's memory");
	print_alerts();
	print_backups();
	printf("UPS: %s\n", ups.program ? ups.program : "none that this host may switch");
	print_units();
	puts("All other keys have their defaults.");
	print_differences(job);
	return EX_DONE;
}

/* ---- the commands ---------------------------------------------------------------------------- */

static enum exit_code keep(struct job *job, const char *host)
{
	struct vt_fail fail = {};
	if (share_now(job, &fail) < 0)
		return vt_error(EX_FAILED, "%s; nothing was changed", fail.text);
	if (strcmp(host, job->other) == 0 && !job_is_relayed())
		return job_relay(job, host, ARGV("settings", "--keep", host));
	if (strcmp(host, job->self) != 0)
		return vt_error(EX_BAD_USAGE, "--keep takes %s or %s", job->self, job->other);
	if (settings_choose_own(&fail) < 0 || share_now(job, &fail) < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	if (!share_is_settled(~0u))
		return vt_error(EX_FAILED, "a file of %s has an error; see `vmtwin check` there",
				host);
	printf("both hosts have the settings of %s. Those of %s are kept there, in " SETTINGS_DIR
	       "\n",
	       host, job->other);
	return EX_DONE;
}

enum exit_code settings_command(const struct vt_call *call)
{
	struct job job = {.cmd = call->cmd, .subject = "the site"};
	const char *host = vt_value(call, "keep", NULL);
	job_begin_without_cluster(&job);
	if (host)
		return job_end(&job, keep(&job, host));
	return job_end(&job, list(&job));
}

static enum exit_code take_step(struct job *job, const char *step)
{
	struct vt_fail fail = {};
	if (strcmp(step, "before-alert") == 0)
		return share_before_change(job, 1u << SETTINGS_ALERT);
	if (strcmp(step, "test-alert") == 0) {
		execv(VMTWIN, (char *const *)ARGV(VMTWIN, "alert", "--test"));
		return vt_error(EX_FAILED, "cannot run " VMTWIN ": %s", strerror(errno));
	}
	if (strcmp(step, "record") == 0) {
		g_autofree char *offer = settings_offer(&fail);
		if (!offer)
			return vt_error(EX_FAILED, "%s", fail.text);
		return EX_DONE;
	}
	if (strcmp(step, "after-alert") != 0) {
		if (share_now(job, &fail) < 0)
			return vt_error(EX_FAILED, "%s", fail.text);
		return EX_DONE;
	}
	enum share_result result = share_after_change(job, 1u << SETTINGS_ALERT);
	if (result != SHARE_DONE)
		return result == SHARE_LATER ? EX_DONE : EX_FAILED;
	printf("testing the alerts from %s\n", job->other);
	return job_relay(job, job->other, ARGV("share", "test-alert"));
}

enum exit_code share_command(const struct vt_call *call)
{
	struct job job = {.cmd = call->cmd, .subject = "the site"};
	job_begin_without_cluster(&job);
	return job_end(&job, take_step(&job, call->argument[0]));
}

const char settings_help[] =
    "Usage: vmtwin settings [--keep HOST]\n\n"
    "Lists all settings of the site, without secrets: hosts and fencing, alerts, backups and\n"
    "units. The files of alerts and backups are the same on both hosts: change them on either\n"
    "one. If each host has a change of its own, an alarm says so.\n\n"
    "  --keep HOST   decide such a conflict: both hosts get the files of HOST\n\n"
    "Exit codes: 0 done, 1 failed, 64 wrong usage.\n";
const char share_help[] = "vmtwin-watch and vmtwin alert run this: share "
			  "now|record|before-alert|after-alert|test-alert\n";
