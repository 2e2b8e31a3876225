/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The trial of a unit on this host: when it is possible, and what its record means. */
#ifndef VMTWIN_VM_TRIAL_UNIT_H
#define VMTWIN_VM_TRIAL_UNIT_H

#include "base/conf/unitconf.h"
#include "base/ready/ready.h"
#include "vm/trial/record.h"

/*
 * How long a command waits for another trial. That wait and its own trial fit into the time limit
 * of an errand.
 */
#define TRIAL_TURN_MS 60000
#define TRIAL_PATH (VT_PATH_MAX + 160)

/*
 * Returns true if trial_start in the vmtwind.conf at this path allows trials. A file with an error
 * allows none.
 */
bool trial_is_allowed(const char *host_conf);
/*
 * Writes to path the file that the VM would be started from, and returns path. A file of the unit
 * is named by its place in the store. config is the resource's parameter, or "".
 */
const char *trial_definition(const struct vt_unitconf *unit, const char *config,
			     char path[TRIAL_PATH]);
/* Returns the basis made of host, from trial_host_basis(), and a hash of the file `definition`. */
struct trial_basis trial_basis_of(long host, const char *definition);

enum trial_place {
	TRIAL_NOWHERE, /* the VM runs here or is moving, or this copy is not whole */
	TRIAL_STANDBY,
	TRIAL_PRIMARY, /* the VM is off, but may start here at any time */
};
/*
 * Returns whether, and in which role, this host can try the unit now. It asks the worker, and waits
 * up to half a second for one that hangs.
 */
enum trial_place trial_place_of(const struct vt_unitconf *unit);

/*
 * Runs the unit's trial from the file `definition`, records the result, and puts it in *out. The
 * caller holds the turn. asked means that a command requested it. Returns false if no trial is
 * possible now; true says nothing about the outcome.
 */
bool trial_run_for_unit(const struct vt_unitconf *unit, const char *definition, bool asked,
			struct trial_result *out);

/* Adds a recorded failure to the verdict on this host. Pure. */
void trial_judge(const struct trial_record *r, const char *unit, const char *host, bool allowed,
		 struct vt_ready *verdict);

#endif
