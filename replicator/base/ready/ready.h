/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Readiness: one host's verdict on whether it could run a unit's VM with all its data. It is only
 * shown. No decision about roles, starts or stops depends on it, so a wrong verdict harms no VM.
 */
#ifndef VMTWIN_BASE_READY_READY_H
#define VMTWIN_BASE_READY_READY_H

#include "base/job/report.h"
#include "base/ready/hardware.h"
#include "base/report/move_time.h"
#include "base/ready/snapshot.h"
#include "base/ready/surroundings.h"

#define VT_READY_TEXT 768
/* The warning for a site whose fencing works only while the host to be fenced has power. */
#define VT_BMC_RISK                                                                               \
	"fencing by BMC alone: a host that loses its power cannot be fenced, because its BMC is " \
	"off too. The VMs then stand still until a person runs `vmtwin lost` for that host"
#define VT_BMC_NOTE VT_BMC_RISK ". To change that, run `vmtwin setup` on both hosts"

/* Exit codes of the errands "may-stop" and "may-start", which print the reason. */
enum { VT_READY_EXIT_NO = 10, VT_READY_EXIT_UNKNOWN };

/* The states are ordered from best to worst. */
enum vt_ready_state {
	VT_READY_UNREPORTED, /* not judged yet */
	VT_READY_YES,
	VT_READY_DOUBT, /* a start might work: memory is tight, or the check itself failed */
	VT_READY_NO,
};

/* What is wrong. Of two causes the later one here is shown first. */
enum vt_ready_cause {
	VT_READY_UNTESTED, /* a doubt about a BMC. Only a person ends it, so no job waits for that
			    */
	VT_READY_PLACE,	   /* Pacemaker would not start the VM here */
	VT_READY_CLUSTER,  /* this host could not continue alone: fencing, quorum */
	VT_READY_HOST,	   /* this host lacks something that the VM needs */
	VT_READY_DATA,	   /* some of the VM's data is not in the unit */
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
	bool manual;	/* failover = manual */
	bool bmc_only;	/* this host could not fence the other one if that had no power */
	char failed_device[64]; /* a fence device that does not work while another one does */
	long takeover_s;	/* from the other host's end to the VM's start here; 0: not known */
	char text[VT_READY_TEXT];    /* names the host: it is shown on both */
	char command[VT_READY_TEXT]; /* helps if typed on the host that judges; "": none does */
	struct vt_ready_live live;
	struct vt_surroundings around;
	struct vt_hardware hardware;
	struct vt_snapshots snapshots; /* in this host's copy */
	struct vt_job job;	       /* that runs here, or else the one that has a record */
};

/*
 * Records a finding in r, with a formatted text and the command that helps ("" for none), unless r
 * has one that is at least as important: by state first, then by cause. A command that is too long
 * is left out.
 */
void vt_ready_note(struct vt_ready *r, enum vt_ready_state state, enum vt_ready_cause cause,
		   const char *command, const char *fmt, ...) __attribute__((format(printf, 5, 6)));
static inline bool vt_ready_is_only_untested(const struct vt_ready *r)
{
	return r->state == VT_READY_DOUBT && r->cause == VT_READY_UNTESTED;
}
/*
 * Moves r's command into its text, because the host `gone`, on which it was to be run, does not
 * answer. stand_in is a host on which the command helps as well, or NULL.
 */
void vt_ready_redirect(struct vt_ready *r, const char *gone, const char *stand_in);
/* Merges into r what another part of the check has found. The more important finding stays. */
void vt_ready_merge(struct vt_ready *r, const struct vt_ready *other);
/* Returns true if a and b are equal, ignoring `checking`, the hardware and snapshots' sizes. */
bool vt_ready_same(const struct vt_ready *a, const struct vt_ready *b);
/* Returns true if the host has really judged; false if not, even if it shows a doubt for that. */
bool vt_ready_is_verdict(const struct vt_ready *r);

/* Returns "yes", "doubt" or "no", or "" for VT_READY_UNREPORTED. */
const char *vt_ready_word(enum vt_ready_state state);
/* The size of the buffer for vt_ready_line(). */
#define VT_READY_LINE (2 * VT_READY_TEXT + 320)
/*
 * Writes "not ready: TEXT; run `COMMAND` on HOST" to out, or "may not be ready: ..." for a doubt,
 * and returns out. r's state must be VT_READY_NO or VT_READY_DOUBT.
 */
const char *vt_ready_line(const struct vt_ready *r, const char *host, char out[VT_READY_LINE]);

/*
 * Adds *r to kv as the keys ready, ready-text and so on (docs/internals/CONTROL.md). Adds nothing
 * for VT_READY_UNREPORTED. The single snapshots and the hardware are left to
 * vt_snapshots_put_each() and vt_hardware_put(), for the room that remains.
 */
void vt_ready_put(const struct vt_ready *r, struct vt_kv *kv);
/*
 * Fills in *r from the keys PREFIXready, PREFIXready-text and so on. The state is
 * VT_READY_UNREPORTED without them, and VT_READY_DOUBT for a word of a later release.
 */
void vt_ready_take(struct vt_ready *r, const struct vt_kv *kv, const char *prefix);

#endif
