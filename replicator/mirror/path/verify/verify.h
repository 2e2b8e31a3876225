/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Online verification: the host that runs the VM compares both copies. What differs is compared
 * again at one point of the stream, so that a write in flight does not count as a difference. What
 * still differs is repaired: content at once, everything else by a resync, for which the stream is
 * broken when the run ends.
 */
#ifndef VMTWIN_MIRROR_PATH_VERIFY_VERIFY_H
#define VMTWIN_MIRROR_PATH_VERIFY_VERIFY_H

#include <stdbool.h>
#include <stdint.h>

#include "base/log.h"
#include "protocol/link/link.h"

struct data_path;
struct verify;

/* So many findings are listed. The others are counted, and left to a resync. */
#define VERIFY_FINDINGS_MAX 1000u

struct verify_config {
	/* The new directory for the replaced bytes. Its parent may be new too. */
	const char *keep_dir;
	const char *peer; /* the other host's name, for messages */
	/* The run ends if verify_poll is not called for so long; 0 means no limit. */
	uint64_t silence_ns;
	/* Pause longer between steps, even if this unit's guest is idle, for other units' sake. */
	bool gentle;
};

enum verify_state { VERIFY_NONE, VERIFY_RUNS, VERIFY_DONE, VERIFY_ENDED };

enum verify_what {
	FINDING_CONTENT,
	FINDING_UNREADABLE, /* the peer cannot read it */
	FINDING_UNREAD,	    /* this host cannot read it */
	FINDING_MISSING,    /* the peer lacks it */
	FINDING_EXTRA,	    /* only the peer has it */
	FINDING_ATTRIBUTES
};

struct verify_finding {
	char *name; /* below the unit's directory */
	enum verify_what what;
	uint64_t from, to; /* the byte range, for a finding about content */
	uint8_t differs;   /* enum compare_differs, for a finding about attributes */
	int error;	   /* why it is unreadable, or why it could not be repaired */
	bool repaired;
	uint32_t kept;	/* number of the file with the replaced bytes; 0: none */
	uint32_t aside; /* number under which the other host keeps what it had; 0: none */
};

struct verify_status {
	enum verify_state state;
	const char *text;     /* why it ended */
	const char *keep_dir; /* where replaced bytes are; "": there are none */
	/* Where the other host has set whole files aside; "" if there are none. */
	const char *aside_dir;
	bool kept_on_both; /* the other host has all of keep_dir too */
	bool flawed;	   /* the other host has recorded that its copy cannot be used */
	bool resyncs;	   /* the run has ended, and a resync repairs the rest */
	uint64_t total_bytes, done_bytes, names;
	uint32_t findings; /* the number of listed findings */
	uint64_t more;	   /* the number of further findings */
};

/*
 * Starts a verification and stores it in *v. *v must be NULL or an earlier run, which is freed with
 * its findings. Returns 0, or a negative errno with the reason in fail: -EALREADY (one is running),
 * -EBUSY (the last one is still ending), -ENOTCONN (the peer has no complete copy) or -ENOMEM.
 */
int verify_start(struct verify **v, struct data_path *path, const struct verify_config *config,
		 struct vt_fail *fail);
/*
 * Aborts a running verification with the reason `why`. Call it before closing the link or the data
 * path. v may be NULL here and in the functions below, except verify_finding.
 */
void verify_stop(struct verify *v, const char *why);
/* Reports that the link is down. Unanswered questions are asked again when the stream resumes. */
void verify_on_link_down(struct verify *v);
/*
 * Handles a received FRAME_CHECK (a question; v is not used) or FRAME_FOUND (an answer). Takes
 * ownership of payload.
 */
void verify_frame(struct verify *v, struct data_path *path, const struct frame_header *h,
		  struct pool_buf *payload);
/*
 * Fills *out with the state and progress of v, and restarts the timeout silence_ns. The strings
 * belong to v. If v is NULL, the state is VERIFY_NONE.
 */
void verify_poll(struct verify *v, struct verify_status *out);
/* Returns true if v has reported the peer's copy as flawed, and the stream has not ended since. */
bool verify_flawed(const struct verify *v);
/* Returns true if v has found a difference in the current stream that is not repaired yet. */
bool verify_differs(const struct verify *v);
/* Returns finding number i, which belongs to v. i must be below verify_poll's `findings`. */
const struct verify_finding *verify_finding(const struct verify *v, uint32_t i);
/* Frees v and its findings. Call it after the data path has been closed. */
void verify_free(struct verify *v);

#endif
