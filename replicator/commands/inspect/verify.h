/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vmtwin verify: its report, and the bytes that a repair has replaced. */
#ifndef VMTWIN_COMMANDS_INSPECT_VERIFY_H
#define VMTWIN_COMMANDS_INSPECT_VERIFY_H

#include <stdbool.h>

#include "backup/segments/hashing.h"
#include "base/data/kv.h"
#include "commands/command.h"

/* ---- verify_hashes.c: which copy has decayed, by the hashes that both hosts keep for backups */
struct verification_hashes {
	const char *unit, *peer;
	time_t begun; /* the verification */
	/* private */
	bool is_tried, has_view, is_open;
	struct vt_unitconf conf;
	struct view view;
	struct hashing hashing;
};
enum decayed { DECAYED_UNKNOWN, DECAYED_HERE, DECAYED_THERE };
/* Judges a difference at this offset of the file. The first call opens a view. */
enum decayed verification_judge(struct verification_hashes *hashes, const char *file,
				uint64_t offset);
void verification_close_hashes(struct verification_hashes *hashes);
/*
 * Ends a doubt about the unit's hashes, if it is older than the verification that has `begun`.
 * `has_repaired` says that the other copy was wrong. Returns true if backups may have its bytes.
 */
bool verification_settle_doubt(const char *unit, time_t begun, bool has_repaired);

/* ---- verify_report.c: prints to standard output. `end` is the worker's final reply. */
struct verification_report {
	struct json_object *json, *differences; /* NULL if the report is plain text */
	/* The kinds of differences that were seen. They decide the advice at the end. */
	struct verification_seen {
		bool unread;   /* this host can't read something */
		bool repaired; /* some content was repaired */
		bool names;    /* names or attributes differ */
		bool decayed;  /* this host's bytes have changed without a write */
	} seen;
	struct verification_hashes hashes;
};
/* Initialises the report, and prints its summary line or, with `json`, adds the summary to it. */
void verification_begin(struct verification_report *report, const char *unit,
			const struct vt_kv *end, bool json, time_t begun);
/* Prints difference number i, or adds it to the JSON. `page` is the worker's reply that has it. */
void verification_difference(struct verification_report *report, const struct vt_kv *page, long i);
/* Ends the report: prints the JSON document, or else the advice on what to do next. */
void verification_end(struct verification_report *report, const char *unit,
		      const struct vt_kv *end);

/* ---- verify_kept.c: STORE/replaced/DATE-TIME, a directory for each repair */
/* Where the unit files are, and the name (DATE-TIME) of one repair's directory. */
struct verification_kept {
	const char *unit_dir, *name;
};
/* Prints each repair whose replaced bytes this host keeps for the unit. Returns an exit code. */
enum exit_code verification_list(const char *unit, const struct verification_kept *kept);
/*
 * Prints the replaced bytes kept->name, and deletes them on this host after confirmation, which
 * `yes` skips. Returns an exit code.
 */
enum exit_code verification_delete(const char *unit, const struct verification_kept *kept,
				   bool yes);
/*
 * Prints the list of what the repair kept->name has replaced, and stores its directory in
 * path[DIR_PATH_MAX]. Returns an exit code, which is EX_FAILED if there is no such repair.
 */
enum exit_code verification_show(const char *unit, const struct verification_kept *kept,
				 char *path);

/* ---- verify_undo.c */
/*
 * Undoes the repair kept->name after confirmation, which `yes` skips: writes the replaced bytes
 * back on both hosts, except in ranges that were written since. The VM must be stopped. Returns an
 * exit code: EX_ELSEWHERE if the other host is the primary.
 */
enum exit_code verification_undo(const struct vt_call *call, const struct verification_kept *kept,
				 bool yes);

#endif
