/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Comparing both copies while the VM runs, by the host that has it. What differs is compared again
 * at one point of the stream, so a write in flight is no difference. What differs then is repaired:
 * content at once, all else by a resync, for which the stream is broken when the run ends.
 */
#ifndef VMTWIN_MIRROR_PATH_VERIFY_VERIFY_H
#define VMTWIN_MIRROR_PATH_VERIFY_VERIFY_H

#include <stdbool.h>
#include <stdint.h>

#include "base/log.h"
#include "protocol/link/link.h"

struct data_path;
struct verify;

#define VERIFY_FINDINGS_MAX \
	1000u /* that are listed; the others are counted, and left to a resync */

struct verify_config {
	const char
	    *keep_dir;	  /* where the replaced bytes go, a new directory; its parent may be new */
	const char *peer; /* the other host's name, for messages */
	uint64_t silence_ns; /* ends if nobody looks at it for so long; 0: no limit */
	bool gentle;	     /* it rests longer, and also for the guests of other units */
};

enum verify_state { VERIFY_NONE, VERIFY_RUNS, VERIFY_DONE, VERIFY_ENDED };

enum verify_what {
	FINDING_CONTENT,
	FINDING_UNREADABLE, /* there */
	FINDING_UNREAD,	    /* here */
	FINDING_MISSING,    /* there */
	FINDING_EXTRA,	    /* only there */
	FINDING_ATTRIBUTES
};

struct verify_finding {
	char *name; /* below the unit's directory */
	enum verify_what what;
	uint64_t from, to; /* bytes of the file: of content */
	uint8_t differs;   /* enum vy_differs: of attributes */
	int error;	   /* of unreadable ones, or why it could not be repaired */
	bool repaired;
	uint32_t kept;	/* number of the file with the replaced bytes; 0: none */
	uint32_t aside; /* number under which the other host keeps what it had; 0: none */
};

struct verify_look {
	enum verify_state state;
	const char *text;      /* why it ended */
	const char *keep_dir;  /* where replaced bytes are; "": there are none */
	const char *aside_dir; /* the same on the other host, for whole files */
	bool kept_on_both;     /* the other host has all of keep_dir too */
	bool flawed;	       /* the other host has recorded that its copy cannot be used */
	bool resyncs;	       /* the run has ended, and a resync repairs the rest */
	uint64_t total_bytes, done_bytes, names;
	uint32_t findings; /* listed */
	uint64_t more;	   /* not listed */
};

/*
 * Begins one; *v is NULL or an earlier one, whose findings are forgotten. 0; or negative errno, and
 * fail says why it can't be done now: -EALREADY, -EBUSY, -ENOTCONN (no complete copy there),
 * -EPROTONOSUPPORT (the peer's release), -ENOMEM.
 */
int verify_start(struct verify **v, struct data_path *path, const struct verify_config *config,
		 struct vt_fail *fail);
/* Ends it. To be called before link or data path are closed. v may be NULL in all of these. */
void verify_stop(struct verify *v, const char *why);
/* The link went down: what was asked is asked again when the stream goes on. */
void verify_cut(struct verify *v);
/* Frames of type VF_CHECK (v is not used) and VF_FOUND. The payload is taken over. */
void verify_frame(struct verify *v, struct data_path *path, const struct vf_header *h,
		  struct vp_buf *payload);
void verify_look(struct verify *v, struct verify_look *out);
/* The other host's copy is flawed, and this stream has not ended since. */
bool verify_flawed(const struct verify *v);
/* A difference was found in this stream, and is not repaired yet. */
bool verify_differs(const struct verify *v);
/* Number i of its findings, below verify_look's count. */
const struct verify_finding *verify_finding(const struct verify *v, uint32_t i);
/* After the data path was closed. */
void verify_free(struct verify *v);

#endif
