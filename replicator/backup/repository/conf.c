// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/repository/conf.h"

#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "base/conf/key.h"
#include "base/conf/quantity.h"
#include "base/conf/trust.h"
#include "base/conf/unit_names.h"
#include "base/os/distribution.h"
#include "base/files/read_file.h"
#include "base/files/stamp.h"
#include "base/paths.h"
#include "base/text/nearest.h"
#include "base/text/shell.h"
#include "base/text/text.h"
#include "base/version.h"

#define SECRET_MIN 8	    /* bytes; shorter values, such as "yes", stay readable */
#define CLOCKS_APART_S 3600 /* a backup from further in the future had a wrong clock */
#define KEEP_MAX 9999
#define EVERY_MIN_S 300
#define EVERY_MAX_S (12 * 3600)
/* Frequent backups raise the alarm when so many in a row are missing. They pause for the night's
 * check and pruning, so that takes at least LATE_MIN_S. */
#define LATE_BACKUPS 3
#define LATE_MIN_S 3600

const char *const backup_engine_names[] = {"borg", "restic", "command"};

struct parser {
	struct backup_conf *conf;
	const char *path;
	unsigned seen[16];  /* the line that set each key */
	uint64_t value[16]; /* the stamp of its value */
	struct vt_fail why;
};

static void blank_logins(char *text)
{
	for (char *at = text; (at = strstr(at, "://"));) {
		at += 3;
		char *end = memrchr(at, '@', strcspn(at, " \n"));
		char *colon = end ? memchr(at, ':', (size_t)(end - at)) : NULL;
		if (colon)
			memset(colon + 1, '*', (size_t)(end - colon - 1));
	}
}

void backup_conf_censor(const struct backup_conf *conf, char *text)
{
	blank_logins(text);
	for (unsigned i = 0; i < conf->variables; i++) {
		const char *value = conf->variable[i] + strcspn(conf->variable[i], "=") + 1;
		size_t len = strlen(value);
		for (char *at = text; len >= SECRET_MIN && (at = strstr(at, value)); at += len)
			memset(at, '*', len);
	}
}

static int read_target(void *reader, const char *key, const char *value)
{
	struct parser *p = reader;
	struct backup_conf *c = p->conf;
	char shown[BACKUP_TEXT];
	if (c->target[0])
		return vt_fail(&p->why, -EINVAL, "only one of borg, restic and command may be set");
	while (strcmp(key, backup_engine_names[c->engine]) != 0)
		c->engine++;
	if (value[0] != '/' && c->engine == BACKUP_COMMAND)
		return vt_fail(&p->why, -EINVAL, "command must begin with a program's full path");
	if (value[0] != '/' && !strchr(value, ':'))
		return vt_fail(&p->why, -EINVAL,
			       "%s must be a repository's full path, or its address, such as %s",
			       key,
			       c->engine == BACKUP_BORG ? "ssh://vms@nas/./repository"
							: "sftp:vms@nas:repository");
	/* Such a password would not be found and hidden in the engine's messages. */
	if (c->engine != BACKUP_COMMAND &&
	    g_regex_match_simple("://[^/]*[ \t][^/]*@", value, G_REGEX_RAW, 0))
		return vt_fail(&p->why, -EINVAL, "write a blank in the login of %s as %%20", key);
	snprintf(c->target, sizeof c->target, "%s", value);
	snprintf(shown, sizeof shown, "%.*s",
		 (int)strcspn(value, c->engine == BACKUP_COMMAND ? " \t" : ""), value);
	blank_logins(shown);
	snprintf(c->shown, sizeof c->shown, "%.255s", shown);
	return 0;
}

static int read_variable(void *reader, const char *key, const char *value)
{
	struct parser *p = reader;
	size_t name =
	    strspn(value, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_");
	if (name == 0 || value[name] != '=')
		return vt_fail(&p->why, -EINVAL, "%s must be NAME=VALUE, one in each line", key);
	if (p->conf->variables == BACKUP_VARIABLES_MAX)
		return vt_fail(&p->why, -EINVAL, "more than %d variables", BACKUP_VARIABLES_MAX);
	snprintf(p->conf->variable[p->conf->variables++], BACKUP_TEXT, "%s", value);
	return 0;
}

/* Returns the period that the word names, or BACKUP_PERIODS if it names none. */
static enum backup_period period_of(const char *word)
{
	static const char *const patterns[] = {"d?(ay|ays|aily)", "w?(k|ks|eek|eeks|eekly)",
					       "m?(o|on|onth|onths|onthly)",
					       "y?(r|rs|ear|ears|early)"};
	enum backup_period period = 0;
	while (period < BACKUP_PERIODS &&
	       fnmatch(patterns[period], word, FNM_EXTMATCH | FNM_CASEFOLD) != 0)
		period++;
	return period;
}

static int read_keep(void *reader, const char *key, const char *value)
{
	struct parser *p = reader;
	uint32_t *keep = memset(p->conf->keep, 0, sizeof p->conf->keep);
	if (strcmp(value, "all") == 0 || strcasecmp(value, "forever") == 0)
		return 0;
	long sum = 0;
	do {
		char *end, word[16] = "";
		int len = 0;
		long count = strtol(value, &end, 10);
		sscanf(end, " %15[A-Za-z] %n", word, &len);
		enum backup_period period = period_of(word);
		if (count < 0 || end == value || count > KEEP_MAX || period == BACKUP_PERIODS ||
		    keep[period])
			break;
		sum += count;
		keep[period] = (uint32_t)count;
		value = end + len + (strncasecmp(end + len, "and ", 4) == 0 ? 4 : 0);
	} while (*value);
	if (sum > 0 && !*value)
		return 0;
	return vt_fail(&p->why, -EINVAL,
		       "%s must be 'all', or numbers of days, weeks, months and years, each at "
		       "most once, as in '7d 4w 6m 1y'",
		       key);
}

static int read_hour(void *reader, const char *key, const char *value)
{
	static const char form[] = "+([0-9])?([:.h]00)?(:00)*( )?(h|[ap]m|[ap].m.)";
	struct parser *p = reader;
	if (strcasecmp(value, "midnight") == 0 || strcmp(value, "24:00") == 0)
		value = "0";
	long hour = strtol(value, NULL, 10);
	const char *half = strpbrk(value, "aApP");
	if (fnmatch(form, value, FNM_EXTMATCH | FNM_CASEFOLD) != 0 ||
	    (half ? hour < 1 || hour > 12 : hour > 23))
		return vt_fail(&p->why, -EINVAL, "%s: %s", key,
			       value[0]
				   ? "must be a full hour from 0 to 23, such as 2, 02:00 or 2am"
				   : "needs a value");
	if (half)
		hour = hour % 12 + (strchr("pP", *half) ? 12 : 0);
	p->conf->hour = (uint32_t)hour;
	return 0;
}

static int add_rhythm(struct parser *p, const char *key, const char *unit, const char *time)
{
	struct backup_conf *c = p->conf;
	uint64_t ms = 0;
	if (strcasecmp(time, "nightly") != 0 &&
	    (!vt_duration_parse(time, 60000, &ms) || ms < EVERY_MIN_S * 1000 ||
	     ms > EVERY_MAX_S * 1000 || ms % 60000 != 0))
		return vt_fail(&p->why, -EINVAL,
			       "%s: a time must be whole minutes from 5min to 12h, or 'nightly'",
			       key);
	for (unsigned i = 0; i < c->rhythms; i++)
		if (strcmp(c->rhythm[i].unit, unit) == 0)
			return vt_fail(&p->why, -EINVAL,
				       "%s has two times for %s; write a VM's own as in vm1/5min",
				       key, unit[0] ? "one VM" : "the site");
	if (c->rhythms == BACKUP_RHYTHMS_MAX)
		return vt_fail(&p->why, -EINVAL, "%s has more than %d times", key,
			       BACKUP_RHYTHMS_MAX);
	g_strlcpy(c->rhythm[c->rhythms].unit, unit, sizeof c->rhythm[0].unit);
	c->rhythm[c->rhythms++].every_s = (uint32_t)(ms / 1000);
	return 0;
}

/* A list of [UNIT/]TIME. A word that is followed by a slash is a unit, and no part of a time. */
static int read_every(void *reader, const char *key, const char *value)
{
	struct parser *p = reader;
	g_autoptr(GRegex) form = g_regex_new("^(?:(\"[^\"]+\"|[^ ,/\"]+) */ *)?(nightly|[0-9.]+(?: "
					     "*[a-z]+(?![^ ,]* */))?)(?:[ ,]+|$)",
					     G_REGEX_CASELESS | G_REGEX_RAW, 0, NULL);
	do {
		g_autoptr(GMatchInfo) match = NULL;
		int end;
		if (!g_regex_match(form, value, 0, &match))
			return vt_fail(&p->why, -EINVAL,
				       "%s must be a time for all VMs, times for single ones, or "
				       "both, as in '30min, vm1/5min'",
				       key);
		g_autofree char *unit = g_match_info_fetch(match, 1);
		g_autofree char *time = g_match_info_fetch(match, 2);
		if (add_rhythm(p, key, unit, time) < 0)
			return p->why.code;
		g_match_info_fetch_pos(match, 0, NULL, &end);
		value += end;
	} while (*value);
	return 0;
}

static const char *path_fault(const char *text)
{
	return text[0] == '/' ? NULL : "must be a file's full path";
}

static const char *units_fault(const char *text)
{
	return strchr(text, '/') ? "must be names of units or VMs, as `vmtwin status` lists them"
				 : NULL;
}

static const char *disks_fault(const char *text)
{
	return strchr(text, '/') ? NULL : "must be units with their disks, as in vm1/vdb";
}

#define KEY(word, field, kind, ...)                                                              \
	{                                                                                        \
		.name = word, .syntax = VT_CONF_##kind, VT_KEY_FIELD(struct backup_conf, field), \
		__VA_ARGS__                                                                      \
	}
static const struct vt_key keys[] = {
    KEY("borg", target, TEXT, .read = read_target),
    KEY("restic", target, TEXT, .read = read_target),
    KEY("command", target, TEXT, .read = read_target),
    KEY("password_file", password_file, TEXT, VT_KEY_TEXT(path_fault),
	.preset = VT_BACKUP_PASSWORD),
    KEY("environment", variable[0], TEXT, .read = read_variable),
    KEY("keep", target, LIST, .read = read_keep, .preset = "7d 4w 6m", .choices = {"all"}),
    KEY("skip", skip, WORDS, VT_KEY_TEXT(units_fault)),
    KEY("skip_disks", skip_disks, LIST, VT_KEY_TEXT(disks_fault)),
    KEY("backups", declined, WORDS, VT_KEY_CHOICE("must be yes or no", "yes", "no")),
    KEY("hour", hour, WORDS, .read = read_hour, .preset = "1"),
    KEY("every", target, WORDS, .read = read_every),
    KEY("freeze", freeze, WORDS, VT_KEY_CHOICE("must be yes or no", "no", "yes")),
    KEY("rate_mib", rate_mib, MIB, VT_KEY_NUMBER(0, 1000000), .choices = {"0"}, .suffixes = "/s"),
    KEY("patience_s", patience_s, SECONDS, VT_KEY_NUMBER(5, 86400), .preset = "600"),
    KEY("alarm_after_s", alarm_after_s, SECONDS, VT_KEY_NUMBER(10, 31536000), .preset = "129600"),
};
#define KEYS (sizeof keys / sizeof keys[0])

static const struct vt_key *find_key(const char *name)
{
	for (size_t i = 0; i < KEYS; i++)
		if (strcmp(name, keys[i].name) == 0)
			return &keys[i];
	return NULL;
}

static int set_key(struct parser *p, const struct vt_key *key, const char *value)
{
	char why[VT_KEY_WHY];
	if (key->read && strlen(value) < BACKUP_TEXT)
		return key->read(p, key->name, value);
	const char *fault;
	if (key->read)
		fault = "too long";
	else if (!value[0])
		fault = "needs a value";
	else
		fault = vt_key_store(key, p->conf, value, why);
	if (fault)
		return vt_fail(&p->why, -EINVAL, "%s: %s", key->name, fault);
	return 0;
}

/* No message quotes a value, which may be a secret. */
static int take_pair(void *ctx, unsigned line, const char *name, const char *value,
		     struct vt_fail *fail)
{
	struct parser *p = ctx;
	const struct vt_key *key = find_key(name);
	const char *names[KEYS];
	uint64_t stamp = vt_stamp(0, value, strlen(value));
	for (size_t i = 0; i < KEYS; i++)
		names[i] = keys[i].name;
	const char *near = key ? NULL : vt_nearest(name, names, KEYS);
	if (near)
		vt_fail(&p->why, -EINVAL, "unknown key '%.64s'; did you mean '%s'?", name, near);
	else if (!key)
		vt_fail(&p->why, -EINVAL, "unknown key '%.64s'; see vmtwin-backup.conf(5)", name);
	else if (p->seen[key - keys] && p->value[key - keys] == stamp)
		return 0; /* it was appended on both hosts, which share the file */
	else if (p->seen[key - keys] && key->read != read_variable)
		vt_fail(&p->why, -EINVAL, "'%s' is already set in line %u", name,
			p->seen[key - keys]);
	else
		set_key(p, key, value);
	if (!key || p->why.code)
		return vt_fail(fail, -EINVAL, "%s:%u: %s", p->path, line, p->why.text);
	p->seen[key - keys] = line;
	p->value[key - keys] = stamp;
	return 0;
}

int backup_conf_pairs(const char *text, vt_conf_pair pair, void *ctx)
{
	return vt_conf_parse(text, VT_BACKUP_CONF, find_key, pair, ctx, &(struct vt_fail){});
}

int backup_conf_parse(struct backup_conf *conf, const char *text, const char *path,
		      struct vt_fail *fail)
{
	struct parser p = {.conf = memset(conf, 0, sizeof *conf), .path = path};
	static_assert(KEYS <= sizeof p.seen / sizeof p.seen[0], "a line for each key");
	for (size_t i = 0; i < KEYS; i++)
		if (keys[i].preset)
			set_key(&p, &keys[i], keys[i].preset);
	struct vt_fail why = {};
	if (vt_conf_parse(text, path, find_key, take_pair, &p, &why) < 0) {
		blank_logins(why.text);
		return vt_fail(fail, -EINVAL, "%s", why.text);
	}
	if (!conf->target[0] && !conf->declined)
		return vt_fail(fail, -EINVAL,
			       "%s names no repository; add a line 'borg = REPOSITORY' or 'restic "
			       "= REPOSITORY'",
			       path);
	return 0;
}

const char *backup_host_name(void)
{
	static struct utsname names;
	if (uname(&names) == 0)
		return names.nodename;
	return "this host";
}

/*
 * Checks that only root can have written the file and, if it is secret, that only root can read it.
 */
static int check_file(const char *path, bool secret, struct vt_fail *fail)
{
	struct vt_fail doubt, why = {};
	struct stat st = {};
	int fd = vt_trust_open(path, &doubt, &why);
	if (fd < 0)
		return vt_fail(fail, fd, "cannot read %s: %s", path, why.text);
	fstat(fd, &st);
	close(fd);
	if (doubt.code)
		return vt_fail(fail, doubt.code, "%s", doubt.text);
	if (secret && (st.st_mode & (S_IRGRP | S_IROTH)))
		return vt_fail(fail, -EPERM,
			       "users other than root may read the passwords in %s; run `%s` on %s",
			       path, VT_SHELL("chmod", "600", path), backup_host_name());
	return 0;
}

static void name_units_of_rhythms(struct backup_conf *conf)
{
	for (struct backup_rhythm *r = conf->rhythm; r < conf->rhythm + conf->rhythms; r++) {
		char unit[sizeof r->unit];
		if (!r->unit[0])
			continue;
		memcpy(unit, r->unit, sizeof unit);
		vt_units_named(VT_UNIT_DIR, unit, sizeof unit);
		if (unit[0])
			memcpy(r->unit, unit, sizeof unit);
		else
			vt_text_line(conf->unknown_unit, sizeof conf->unknown_unit, r->unit);
	}
}

int backup_conf_load(struct backup_conf *conf, const char *path, struct vt_fail *fail)
{
	char text[VT_CONF_FILE_MAX];
	conf->declined = false;
	int rc = check_file(path, false, fail);
	if (rc == -ENOENT)
		return vt_fail(fail, rc,
			       "no backups are configured on %s; run `vmtwin backup --init --borg "
			       "ADDRESS`, as " VT_MANUAL "guide/BACKUP.md describes",
			       backup_host_name());
	if (rc == 0)
		rc = vt_read_file(path, text, sizeof text, fail);
	if (rc == 0)
		rc = backup_conf_parse(conf, text, path, fail);
	if (rc == 0 && conf->declined)
		return vt_fail(fail, -ENOENT,
			       "%s says 'backups = no'; to have some, run `vmtwin backup --init "
			       "--borg ADDRESS`",
			       path);
	if (rc == 0 && conf->skip[0])
		vt_units_named(VT_UNIT_DIR, conf->skip, sizeof conf->skip);
	if (rc == 0)
		name_units_of_rhythms(conf);
	return rc;
}

static int find_program(const struct backup_conf *conf, char program[VT_PATH_MAX],
			struct vt_fail *fail)
{
	const char *name = backup_engine_names[conf->engine];
	char real[PATH_MAX];
	if (conf->engine == BACKUP_COMMAND) {
		snprintf(program, VT_PATH_MAX, "%.*s", (int)strcspn(conf->target, " \t"),
			 conf->target);
		if (!realpath(program, real) || access(real, X_OK) != 0)
			return vt_fail(fail, -ENOEXEC, "cannot run %s: %s", program,
				       strerror(errno));
		return check_file(real, false, fail);
	}
	for (int i = 0; i < 2; i++) {
		snprintf(program, VT_PATH_MAX, "%s/%s", i ? "/usr/bin" : "/usr/local/bin", name);
		if (access(program, X_OK) == 0)
			return 0;
	}
	return vt_fail(fail, -ENOEXEC, "%s has no %s; run `%s` there", backup_host_name(), name,
		       VT_INSTALL(conf->engine == BACKUP_BORG ? "borgbackup" : name));
}

int backup_conf_check_host(const struct backup_conf *conf, char program[VT_PATH_MAX],
			   struct vt_fail *fail)
{
	int rc = find_program(conf, program, fail);
	if (rc == 0 && !conf->is_draft &&
	    (conf->variables > 0 ||
	     (conf->engine != BACKUP_COMMAND && strcmp(conf->target, conf->shown) != 0)))
		rc = check_file(VT_BACKUP_CONF, true, fail);
	if (rc < 0 || conf->engine == BACKUP_COMMAND)
		return rc;
	rc = check_file(conf->password_file, true, fail);
	if (rc == -ENOENT)
		return vt_fail(fail, -ENOKEY,
			       "%s lacks %s; write the repository's password into it. For a new "
			       "repository, run `vmtwin backup --init`",
			       backup_host_name(), conf->password_file);
	return rc;
}

void backup_conf_digest(const struct backup_conf *c, char digest[VT_HASH_MAX])
{
	char text[sizeof c->shown + sizeof c->skip + 128];
	snprintf(text, sizeof text, "%d %s\n%s\n%u %u %u %u %u", c->engine, c->shown, c->skip,
		 c->hour, c->keep[0], c->keep[1], c->keep[2], c->keep[3]);
	vt_digest_text(text, digest);
}

bool backup_conf_skips(const struct backup_conf *conf, const char *unit)
{
	size_t len = strlen(unit);
	for (const char *at = conf->skip; len > 0 && (at = strcasestr(at, unit)); at++)
		if ((at == conf->skip || strchr(" ,", at[-1])) && strchr(" ,", at[len]))
			return true;
	return false;
}

uint32_t backup_conf_every_s(const struct backup_conf *conf, const char *unit)
{
	uint32_t of_site = 0;
	if (backup_conf_skips(conf, unit))
		return 0;
	for (unsigned i = 0; i < conf->rhythms; i++) {
		if (strcmp(conf->rhythm[i].unit, unit) == 0)
			return conf->rhythm[i].every_s;
		if (!conf->rhythm[i].unit[0])
			of_site = conf->rhythm[i].every_s;
	}
	return of_site;
}

uint32_t backup_conf_max_age_s(const struct backup_conf *conf, const char *unit)
{
	uint32_t every_s = backup_conf_every_s(conf, unit);
	if (every_s == 0)
		return conf->alarm_after_s;
	return MIN(conf->alarm_after_s, MAX(LATE_BACKUPS * every_s, LATE_MIN_S));
}

bool backup_conf_skips_disk(const struct backup_conf *conf, const char *unit, const char *disk)
{
	return vt_word_in(conf->skip_disks, VT_WORD("%s/%s", unit, disk));
}

/*
 * Returns the number of the night that contains `when`. Nights are counted in local time, so each
 * has one number even when the clocks change.
 */
static time_t night_of(const struct backup_conf *conf, time_t when)
{
	struct tm local = {};
	localtime_r(&when, &local);
	return (when + local.tm_gmtoff - (time_t)conf->hour * 3600) / 86400;
}

time_t backup_night_began(const struct backup_conf *conf, time_t now)
{
	struct tm local = {};
	localtime_r(&now, &local);
	return night_of(conf, now) * 86400 + (time_t)conf->hour * 3600 - local.tm_gmtoff;
}

bool backup_is_future(time_t moment, time_t now)
{
	return moment - CLOCKS_APART_S > now;
}

bool backup_is_fresh(const struct backup_conf *conf, time_t moment, time_t now)
{
	return !backup_is_future(moment, now) && night_of(conf, moment) >= night_of(conf, now);
}
