/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The reply to `status` taken apart, as a table for people and as JSON for programs. */
#ifndef VMTWIN_STATUS_VIEW_H
#define VMTWIN_STATUS_VIEW_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "base/report/colour.h"
#include "base/text/json.h"
#include "base/data/kv.h"
#include "base/report/progress.h"
#include "base/report/ready.h"
#include "base/conf/unitconf.h"

/* What one host says of a unit. Strings point into the reply; "" where it says nothing. */
struct sv_host {
	const char *name, *state, *text;
	const char *mode;      /* sync, semi or async; "": not told */
	enum vt_colour colour; /* of the mirror alone */
	struct vt_ready ready;
	long stop_s;  /* that the guest has left in a stop; -1: none is under way */
	int uptodate; /* 1, 0, -1: not told */
	struct vt_progress resync;
	struct vt_progress memory; /* of the VM, while that moves away live */
	bool hands_over;	   /* the worker knows live moves */
	/* of a host that is resynchronised: the VM's last write in the copy from before, in seconds
	 * since 1970; 0: none is kept */
	uint64_t older_copy;
	long held;  /* writes held, -1: not told */
	long lag_s; /* mode async: the other host is so far behind, -1: not told */
	uint64_t lag_bytes;
	/* Of the other host only: */
	bool gone;		    /* it is not in the membership */
	long silent_s;		    /* then: since it was heard last, -1: not told */
	const char *fenced;	    /* changes each time it is fenced */
	bool fencing, fence_failed; /* one is under way; one has failed since it left */
	long fence_left_s;	    /* that fence_vmtwin still waits, -1: not told */
	long awaited_s;		    /* until this host starts without it, -1: it does not */
	long ring; /* corosync's ring that the data link uses, -1: none, or not told */
};

/* How the VM waits because the other host is missing. */
enum sv_wait {
	SV_WAIT_NONE,
	SV_WAIT_BOOT, /* for a while; then this host starts alone */
	SV_WAIT_FENCING,
	SV_WAIT_FAILED, /* its fencing has failed */
	SV_WAIT_PERSON, /* for its return, or for a person's word */
};

/* The unit's VM, as Pacemaker says. word "": not asked. */
struct sv_vm {
	const char *word, *host;    /* running, ...; that has it, "": none */
	const char *text, *command; /* why it does not run, and what helps; "": nothing to say */
	enum vt_colour colour;
	long stop_s;	   /* as in struct sv_host */
	enum sv_wait wait; /* then text and command are about that, and for this host */
};

struct sv_unit {
	const char *name, *domain;
	char differ[128]; /* keys that the two unit files do not have alike, as in
			     base/conf/digest.h */
	struct sv_vm vm;
	struct sv_host host[2]; /* this host, the other one */
};

struct sv_list {
	const struct vt_kv *facts; /* the first page: what concerns no unit is taken from it */
	unsigned count;
	struct sv_unit unit[VT_UNITS_MAX];
};

/*
 * Adds the units of one page of a reply, numbered from `from`, or only the one called only ("":
 * all). The reply must outlive the list. How many units the page held.
 */
unsigned sv_add_page(struct sv_list *list, const struct vt_kv *reply, unsigned from,
		     const char *only);
/* Takes what Pacemaker says of the VM, unless a host knows of a stop that is under way. */
void sv_take_vm(struct sv_unit *unit, const struct sv_vm *vm);
bool sv_has_unit(const struct sv_list *list, const char *name);
bool sv_is_primary(const struct sv_host *h);
/* The colour that is shown for a host: that of its mirror, its readiness and its VM together. */
enum vt_colour sv_colour_shown(const struct sv_unit *unit, int host);
const char *sv_colour_name(enum vt_colour colour);

/* All about a unit in one: the worst colour, and the cause that matters most. */
struct sv_health {
	enum vt_colour colour;
	const char *host, *text, *command; /* where, what, what helps there; "": nothing */
};
struct sv_health sv_health_of(const struct sv_unit *unit);
/* The exit code: the worst of all hosts (EX_DONE, EX_ORANGE, EX_RED). */
int sv_exit_code(const struct sv_list *list);
void sv_print_table(FILE *out, const struct sv_list *list, bool ansi);
/* A line if the site has BMCs alone, while both hosts are there to change that. */
void sv_print_bmc_note(FILE *out, const struct sv_list *list);
/* {"units": [...], "facts": {...}} */
struct json_object *sv_json(const struct sv_list *list);
void sv_print_json(FILE *out, const struct sv_list *list);

#endif
