/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin support, which makes one archive for a ticket. The archive has what a stranger needs to
 * understand a unit's state, and no secrets. Its members are vmtwin-support-UNIT-DATE/HOST/NAME,
 * with the same names for each host (vmtwin(8)).
 */
#ifndef VMTWIN_COMMANDS_FAILURE_SUPPORT_H
#define VMTWIN_COMMANDS_FAILURE_SUPPORT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include "base/conf/unitconf.h"
#include "vm/unit/dirs.h"

#define SUPPORT_LOG_MAX (16 << 20) /* bytes kept of the end of a log */

struct support_job {
	const char *unit, *unit_dir;
	struct vt_unitconf conf;
	bool have_conf;
	char conf_error[512];
	char host[VT_HOST_NAME_MAX + 1];  /* this host's node name */
	char peer[VT_HOST_NAME_MAX + 1];  /* the other host, or "" if it is not known */
	char name[VT_UNIT_NAME_MAX + 64]; /* vmtwin-support-UNIT-DATE */
	char work[DIR_PATH_MAX]; /* where the archive is put together, removed in the end */
	char dir[DIR_PATH_MAX];	 /* WORK/NAME/HOST */
	FILE *manifest;
};

/* ---- support_collect.c */
/*
 * Collects this host's files into job->dir. Anything that is missing is noted in the MANIFEST
 * there, and is no error. Returns 0, or a negative errno with `fail` set if the disk is full or
 * fails, or -EINTR if the command was interrupted.
 */
int support_collect(struct support_job *job, struct vt_fail *fail);
/*
 * Returns true if a blocked SIGINT, SIGTERM or SIGHUP is pending. The caller should then clean up
 * what it has begun, before the signal ends the command.
 */
bool support_interrupted(void);
/*
 * Searches /usr/sbin, /usr/bin, /sbin and /bin for the program `name`, and stores its path in
 * out[DIR_PATH_MAX]. Returns 0, or -ENOENT.
 */
int support_find_program(const char *name, char *out);

#endif
