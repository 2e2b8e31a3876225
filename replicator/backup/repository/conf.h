/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The backup configuration, which says where backups go and when: vmtwin-backup.conf(5). */
#ifndef VMTWIN_BACKUP_REPOSITORY_CONF_H
#define VMTWIN_BACKUP_REPOSITORY_CONF_H

#include <stdbool.h>
#include <stdint.h>
#include <time.h>

#include "base/conf/conffile.h"
#include "base/conf/digest.h"
#include "base/conf/unitconf.h"

#define BACKUP_TEXT 1024
#define BACKUP_VARIABLES_MAX 16
#define BACKUP_RHYTHMS_MAX 64

/* A site's own command has no repository that vmtwin could list or read. */
enum backup_engine { BACKUP_BORG, BACKUP_RESTIC, BACKUP_COMMAND };
extern const char *const backup_engine_names[];
enum backup_period { BACKUP_DAYS, BACKUP_WEEKS, BACKUP_MONTHS, BACKUP_YEARS, BACKUP_PERIODS };

struct backup_conf {
	enum backup_engine engine;
	char target[BACKUP_TEXT]; /* the repository or the command line. It may hold a secret */
	char shown[256];	  /* `target` without secrets, for messages */
	char password_file[VT_PATH_MAX];
	unsigned variables;
	char variable[BACKUP_VARIABLES_MAX][BACKUP_TEXT]; /* NAME=VALUE; secrets too */
	uint32_t keep[BACKUP_PERIODS];			  /* all 0: nothing is pruned */
	char skip[4096];				  /* as typed; unit names once loaded */
	unsigned rhythms;
	struct backup_rhythm {
		char unit[256];	  /* as typed; a unit's name once loaded. "": all others */
		uint32_t every_s; /* 0: nightly */
	} rhythm[BACKUP_RHYTHMS_MAX];
	char unknown_unit[256]; /* once loaded: a rhythm's name that no unit or VM has */
	uint32_t hour;		/* local time at which a night begins */
	uint32_t rate_mib;	/* MiB per second; 0: no limit */
	/* how long an engine may make no progress */
	uint32_t patience_s;
	/* time without a good backup until the alarm */
	uint32_t alarm_after_s;
	char skip_disks[4096]; /* UNIT/DISK of those that are saved in another way */
	bool freeze;
	bool declined; /* backups = no */
	bool is_draft; /* no file has it yet */
};

/*
 * Parses `text` into `conf`; `path` is used only in messages. Returns 0, or -EINVAL with a message
 * in `fail` that names the file, the line and the mistake.
 */
int backup_conf_parse(struct backup_conf *conf, const char *text, const char *path,
		      struct vt_fail *fail);
/*
 * Reads and parses the file at `path`, normally VT_BACKUP_CONF, and refuses one that anybody but
 * root could have written. Returns 0, or a negative errno with a message in `fail`. -ENOENT means
 * that no backups are configured on this host; conf->declined is then valid.
 */
int backup_conf_load(struct backup_conf *conf, const char *path, struct vt_fail *fail);
/* Calls `pair` for each key and value of a valid text, in their plain form. Returns 0. */
int backup_conf_pairs(const char *text, vt_conf_pair pair, void *ctx);
/* Writes a digest of the settings that both hosts should agree on. No secret goes into it. */
void backup_conf_digest(const struct backup_conf *conf, char digest[VT_HASH_MAX]);
/* Returns true if the repository is on a disk or share of this host, so its files can be reached.
 */
static inline bool backup_is_local(const struct backup_conf *conf)
{
	return conf->target[0] == '/';
}
/* Returns true if `skip` lists this unit, so that the timer does not back it up. */
bool backup_conf_skips(const struct backup_conf *conf, const char *unit);
/* Returns the seconds between the unit's frequent backups, or 0 if it gets none. */
uint32_t backup_conf_every_s(const struct backup_conf *conf, const char *unit);
/* Returns for how long the unit may be without a good backup until the alarm. */
uint32_t backup_conf_max_age_s(const struct backup_conf *conf, const char *unit);
/* Returns true if a backup that lacks this disk of the unit is to count as whole. */
bool backup_conf_skips_disk(const struct backup_conf *conf, const char *unit, const char *disk);
/* Returns true if `moment` is more than an hour after `now`, so a clock was or is wrong. */
bool backup_is_future(time_t moment, time_t now);
/*
 * Returns true if a backup made at `moment` counts for the current night, so that no other is due.
 * A night begins at conf->hour. Returns false if backup_is_future() holds for `moment`.
 */
bool backup_is_fresh(const struct backup_conf *conf, time_t moment, time_t now);
/* Returns the time at which the night of `now` has begun. */
time_t backup_night_began(const struct backup_conf *conf, time_t now);
/*
 * Overwrites secrets in an engine's output with '*', in place: passwords in URLs, and those values
 * of the configured environment variables that have at least 8 bytes.
 */
void backup_conf_censor(const struct backup_conf *conf, char *text);
/*
 * Checks that this host has the program and the password file that `conf` needs, and that only root
 * can read the secrets. Writes the program's path to `program`. Returns 0, or a negative errno with
 * a message in `fail`: -ENOEXEC if the program is missing, and -ENOKEY if the password file is.
 */
int backup_conf_check_host(const struct backup_conf *conf, char program[VT_PATH_MAX],
			   struct vt_fail *fail);
/*
 * Returns this host's name, in static memory, or "this host" if uname() fails. Messages use the
 * name because the command may have been typed on the other host.
 */
const char *backup_host_name(void);

#endif
