/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Readiness: one host's verdict on whether it could run a unit's VM with all its data. It is only
 * shown. No decision about roles, starts or stops depends on it, so a wrong verdict harms no VM.
 */
#ifndef VMTWIN_BASE_REPORT_READY_H
#define VMTWIN_BASE_REPORT_READY_H

#include "base/report/move_time.h"
#include "base/report/snapshot.h"
#include "base/report/surroundings.h"

#define VT_READY_TEXT 768
/* What a site is told whose fencing needs the power of the host that is to be fenced. */
#define VT_BMC_RISK                                                                               \
	"fencing by BMC alone: a host that loses its power cannot be fenced, because its BMC is " \
	"off too. The VMs then stand still until a person runs `vmtwin lost` for that host"
#define VT_BMC_NOTE VT_BMC_RISK ". To change that, run `vmtwin setup` on both hosts"

/* Exit codes of the errands "may-stop" and "may-start", which print the reason. An older release
 * ends with 1. */
enum { VT_READY_EXIT_NO = 10, VT_READY_EXIT_UNKNOWN };

/* Worse ones last. */
enum vt_ready_state {
	VT_READY_UNTOLD, /* not judged yet, or by a release that does not judge */
	VT_READY_YES,
	VT_READY_DOUBT, /* it might work: memory is tight, or the check itself failed */
	VT_READY_NO,
};

/* What is wrong. Of two causes the later one here is shown first. */
enum vt_ready_cause {
	VT_READY_PLACE,	  /* Pacemaker would not start the VM here */
	VT_READY_CLUSTER, /* this host could not go on without the other: fencing, quorum */
	VT_READY_HOST,	  /* this host lacks something that the VM needs */
	VT_READY_DATA,	  /* some of the VM's data is not in the unit */
};

/* For a live move, which is no part of the verdict. */
struct vt_ready_live {
	char obstacle[480]; /* "it has ..."; "": this host sees none */
	char cpu[96];	    /* the kind of this host's processor; "": not judged */
	bool own_cpu;	    /* the VM runs here, and needs the same kind on the other host */
	struct vt_move_time time;
};

struct vt_ready {
	enum vt_ready_state state;
	enum vt_ready_cause cause;
	bool dependent; /* there is a VT_READY_CLUSTER cause, even if another one is shown */
	bool checking;	/* the doubt that lasts for a moment after a start: it is not logged */
	bool restoring; /* the unit's restore is not finished */
	bool manual;	/* failover = manual */
	bool bmc_only;	/* this host could not fence the other one if that had no power */
	char failed_device[64]; /* a fence device that does not work while another one does */
	long takeover_s;	/* from the other host's end to the VM's start here; 0: not known */
	char text[VT_READY_TEXT];    /* names the host: it is shown on both */
	char command[VT_READY_TEXT]; /* helps if typed on the host that judges; "": none does */
	struct vt_ready_live live;
	struct vt_surroundings around;
	struct vt_snapshot snapshot; /* in this host's copy */
};

/* Takes the finding unless one that matters as much is there. A command that is too long is left
 * out. */
void vt_ready_note(struct vt_ready *r, enum vt_ready_state state, enum vt_ready_cause cause,
		   const char *command, const char *fmt, ...) __attribute__((format(printf, 5, 6)));
/* The host is gone, so its command becomes a part of the text. stand_in: as in struct vt_advice. */
void vt_ready_redirect(struct vt_ready *r, const char *gone, const char *stand_in);
/* Adds what another part of the check has found. */
void vt_ready_merge(struct vt_ready *r, const struct vt_ready *other);
bool vt_ready_same(const struct vt_ready *a, const struct vt_ready *b);
/* Returns false if the host has not judged, even if it shows a doubt because of that. */
bool vt_ready_is_verdict(const struct vt_ready *r);

/* yes, doubt, no; "": untold. */
const char *vt_ready_word(enum vt_ready_state state);
/* "not ready: TEXT; run `COMMAND` on HOST", of a doubt or a no. */
#define VT_READY_LINE (2 * VT_READY_TEXT + 320)
const char *vt_ready_line(const struct vt_ready *r, const char *host, char out[VT_READY_LINE]);

/* As the keys PREFIXready, PREFIXready-text and so on (docs/internals/CONTROL.md). */
void vt_ready_put(const struct vt_ready *r, struct vt_kv *kv);
void vt_ready_take(struct vt_ready *r, const struct vt_kv *kv, const char *prefix);

#endif
