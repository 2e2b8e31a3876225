/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Stores the results of a unit's last backups, of its last drill, and of the last read-back of the
 * repository. Each is a file in VT_OUTCOME_DIR, which only root may enter. vmtwin-watch copies it
 * to the other host, so both have the newer one. No decision about a VM depends on it.
 * base/marks/task.h covers tasks that are still running.
 */
#ifndef VMTWIN_BASE_MARKS_OUTCOME_H
#define VMTWIN_BASE_MARKS_OUTCOME_H

#include "base/conf/unitconf.h"
#include "base/text/json.h"

#define VT_PICTURE_MAX (16 << 20)    /* bytes */
#define VT_PICTURE_PIECE (57 * 2048) /* that one errand fetches: whole lines of base64 */

/*
 * Each kind of outcome in this table is stored, sent to the other host, shown in JSON, and deleted
 * with its unit. The columns are the kind, its file's suffix, its key in JSON, and the kind whose
 * next outcome ends it (VT_OUTCOMES: none). VT_DAMAGED_BACKUP says that the last good backup cannot
 * be restored, nor any other; it has a text if the cause is not damage. A read-back concerns the
 * repository, so all units have the same one. So does a roll call, which has a text while backups
 * are missing. VT_NIGHTLY_BACKUP is the last good one that was not frequent, and counts only
 * beside frequent ones. VT_DOUBT says that hashes of the unit were found to be wrong, and has a
 * text until both copies have been compared.
 */
#define VT_OUTCOME_TABLE(ROW)                                                          \
	ROW(VT_GOOD_BACKUP, "backup", "good", VT_DAMAGED_BACKUP)                       \
	ROW(VT_DAMAGED_BACKUP, "damaged_backup", "damaged", VT_GOOD_BACKUP)            \
	ROW(VT_FAILED_BACKUP, "failed_backup", "failed", VT_GOOD_BACKUP)               \
	ROW(VT_LAST_DRILL, "drill", "drill", VT_OUTCOMES)                              \
	ROW(VT_READ_BACK, "read_back", "read_back", VT_OUTCOMES)                       \
	ROW(VT_FAILED_READ_BACK, "failed_read_back", "failed_read_back", VT_READ_BACK) \
	ROW(VT_ROLL_CALL, "roll_call", "roll_call", VT_OUTCOMES)                       \
	ROW(VT_NIGHTLY_BACKUP, "nightly_backup", "nightly", VT_OUTCOMES)               \
	ROW(VT_DOUBT, "doubt", "doubt", VT_OUTCOMES)

#define VT_OUTCOME_KIND(kind, ...) kind,
enum vt_outcome_kind { VT_OUTCOME_TABLE(VT_OUTCOME_KIND) VT_OUTCOMES };

extern const struct vt_outcome_row {
	const char *suffix, *key;
	enum vt_outcome_kind ended_by;
} vt_outcome_table[VT_OUTCOMES];

enum vt_drill_result { VT_DRILL_UNPROVEN, VT_DRILL_BOOTED, VT_DRILL_FAILED };

enum vt_damage {
	VT_DAMAGE_NONE,
	VT_DAMAGE_HEALED,  /* there was damage, but no backup lacks anything now */
	VT_DAMAGE_LACKING, /* the damaged data was removed, and some backups lack it */
	VT_DAMAGE_INSIDE,  /* the damaged data is still there, so new backups may share it */
};

/* Every account can read the texts in state.json, and alarms quote them: put no secret there. */
struct vt_outcome {
	int64_t time;	/* since 1970: a good backup's moment, else the end. 0: there is none */
	long seconds;	/* that the backup took, or the guest until its agent answered */
	char text[512]; /* why it has failed, is partial or unproven, or the damage; else "" */
	/* Of a drill: */
	enum vt_drill_result result;
	char source[128]; /* what was booted: "the copy on host2", "the backup of ..." */
	/* Of a read-back, whose source identifies the repository: */
	enum vt_damage damage;
	unsigned shares;    /* that have been read in this round */
	int64_t round_time; /* when the last round through all data has ended; 0: none has */
	/* Of a doubt: the backups after `since`, up to `until`, may lack writes. */
	int64_t since, until;
	/* Set by vt_outcome_record: */
	bool picture;
	char host[VT_HOST_NAME_MAX + 1];
	int64_t order; /* higher than that of all before it, even if a clock was wrong */
};

extern const char *const vt_drill_results[];

/*
 * Durably stores an outcome that this host has just produced, and sets host, order and picture in
 * the stored copy. picture is the path of a PNG file to copy, or NULL. Returns 0, or a negative
 * errno.
 */
int vt_outcome_record(const char *unit, enum vt_outcome_kind kind, const struct vt_outcome *outcome,
		      const char *picture);
/*
 * Reads the newest outcome of this kind that this host knows, whichever host produced it. Returns
 * false, and zeroes *outcome, if there is none.
 */
bool vt_outcome_load(const char *unit, enum vt_outcome_kind kind, struct vt_outcome *outcome);
/*
 * Opens the picture of the last drill, which exists only on the host that ran it. Returns a
 * descriptor that the caller closes, or a negative errno.
 */
int vt_outcome_open_picture(const char *unit);

/*
 * Stores an outcome that vmtwin-watch has received from the other host, if it is newer than this
 * host's. Returns 0, also if it is not newer, or a negative errno.
 */
int vt_outcome_merge(const char *unit, enum vt_outcome_kind kind, const struct vt_outcome *outcome);
/*
 * Records, for vmtwin-watch, whether backups of the unit are configured now. Returns since when
 * they have been configured without a break, in seconds since 1970, or 0 if they are not.
 */
int64_t vt_outcome_awaited(const char *unit, bool configured);
/* Creates VT_EVENTS_DIR if it is missing, readable by every account whatever the umask is. */
void vt_events_dir_make(void);
/* No unit has this name. Its read-back is that of the last unit that is gone. */
#define VT_FORMER_UNIT ""
/*
 * Deletes all outcomes of a unit that is gone, because a later unit may get its name. What it knew
 * of the repository passes to VT_FORMER_UNIT.
 */
void vt_outcome_forget(const char *unit);
/* Gives all outcomes of a unit to its new name. */
void vt_outcome_rename(const char *unit, const char *new_unit);

/*
 * Adds the outcome's members to the JSON object `to`, in the form in which it is stored, sent and
 * shown (docs/reference/JSON.md).
 */
void vt_outcome_put(const struct vt_outcome *o, enum vt_outcome_kind kind, struct json_object *to);
/*
 * Reads *o from a JSON object of vt_outcome_put(). Returns false, and zeroes *o, if from is NULL or
 * holds no outcome.
 */
bool vt_outcome_take(struct vt_outcome *o, const struct json_object *from);

#endif
