/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vmtwin verify: its report, and the bytes that a repair has replaced. */
#ifndef VMTWIN_COMMANDS_LOOK_VERIFY_H
#define VMTWIN_COMMANDS_LOOK_VERIFY_H

#include <stdbool.h>

#include "base/data/kv.h"
#include "commands/command.h"

enum { EX_DIFFERENT = 2, EX_ELSEWHERE = 5 };

/* ---- verify_report.c: to standard output. `end` is what the worker said in the end. */
struct cv_report {
	struct json_object *json, *differences; /* NULL: it is text */
	/* What was among the differences decides what to do next. */
	struct cv_seen {
		bool unread;   /* this host can't read something */
		bool content;  /* it differs, and was not repaired */
		bool repaired; /* something was */
		bool names;    /* names or attributes differ */
	} seen;
};
void cv_begin(struct cv_report *report, const char *unit, const struct vt_kv *end, bool json);
/* Number i of the differences, which page has. */
void cv_difference(struct cv_report *report, const struct vt_kv *page, long i);
void cv_end(struct cv_report *report, const char *unit, const struct vt_kv *end);

/* ---- verify_kept.c: STORE/replaced/DATE-TIME, a directory for each repair. Exit codes. */
struct cv_kept {
	const char *unit_dir, *name;
};
int cv_list(const char *unit, const struct cv_kept *kept);
int cv_delete(const char *unit, const struct cv_kept *kept, bool yes);
/* Prints the list of the one that is named. Its directory goes to path[DIR_PATH_MAX]. */
int cv_show(const char *unit, const struct cv_kept *kept, char *path);

/* ---- verify_undo.c */
int cv_undo(const struct vt_call *call, const struct cv_kept *kept, bool yes);

#endif
