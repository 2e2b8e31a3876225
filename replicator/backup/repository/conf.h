/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where backups go, and when: vmtwin-backup.conf(5). */
#ifndef VMTWIN_BACKUP_REPOSITORY_CONF_H
#define VMTWIN_BACKUP_REPOSITORY_CONF_H

#include <stdbool.h>
#include <stdint.h>
#include <time.h>

#include "base/conf/digest.h"
#include "base/conf/unitconf.h"

#define BACKUP_TEXT 1024
#define BACKUP_VARIABLES_MAX 16

/* A site's own command has no repository that vmtwin could list or read. */
enum backup_engine { BACKUP_BORG, BACKUP_RESTIC, BACKUP_COMMAND };
extern const char *const backup_engine_names[];
enum backup_period { BACKUP_DAYS, BACKUP_WEEKS, BACKUP_MONTHS, BACKUP_YEARS, BACKUP_PERIODS };

struct backup_conf {
	enum backup_engine engine;
	char target[BACKUP_TEXT]; /* the repository or the command line. It may hold a secret */
	char shown[256];	  /* as much of it as may be printed */
	char password_file[VT_PATH_MAX];
	unsigned variables;
	char variable[BACKUP_VARIABLES_MAX][BACKUP_TEXT]; /* NAME=VALUE; secrets too */
	uint32_t keep[BACKUP_PERIODS];			  /* all 0: nothing is pruned */
	char skip[4096];				  /* as typed; once loaded, units */
	uint32_t hour;					  /* local time at which a night begins */
	uint32_t rate_mib;				  /* a second; 0: no limit */
	uint32_t patience_s;				  /* with an engine that does nothing */
	uint32_t alarm_after_s;				  /* without a good backup */
	bool freeze;
};

/* 0; or -EINVAL, and fail names the file, the line and what is wrong. */
int backup_conf_parse(struct backup_conf *conf, const char *text, const char *path,
		      struct vt_fail *fail);
/* The same from a file, normally VT_BACKUP_CONF, that only root can have written. Each error fills
 * fail. -ENOENT: no backups are configured on this host. */
int backup_conf_load(struct backup_conf *conf, const char *path, struct vt_fail *fail);
/* Of what both hosts should agree on. It has no secret. */
void backup_conf_digest(const struct backup_conf *conf, char digest[VT_HASH_MAX]);
/* The timer leaves this unit out. */
bool backup_conf_skips(const struct backup_conf *conf, const char *unit);
/* A clock was wrong then, or is now. */
bool backup_is_future(time_t moment, time_t now);
/* A backup of that moment is this night's, so no other is due. */
bool backup_is_fresh(const struct backup_conf *conf, time_t moment, time_t now);
/* Takes passwords out of a text that an engine has printed. */
void backup_conf_censor(const struct backup_conf *conf, char *text);
/* This host has the program and the password that conf needs. 0, or negative errno with fail. */
int backup_conf_check_host(const struct backup_conf *conf, char program[VT_PATH_MAX],
			   struct vt_fail *fail);
/* A person may have typed the command on the other host, and would take "this host" for that. */
const char *backup_host_name(void);

#endif
