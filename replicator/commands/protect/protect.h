/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin protect, which turns libvirt's VMs into mirrored units of the cluster. protect_command.c
 * chooses the VMs and their units' names, protect_plan.c checks one VM, and protect.c protects it.
 */
#ifndef VMTWIN_COMMANDS_PROTECT_PROTECT_H
#define VMTWIN_COMMANDS_PROTECT_PROTECT_H

#include "commands/steps/adopt/adopt.h"
#include "commands/job/job.h"
#include "commands/protect/warnings.h"
#include "protocol/wire/errand.h"

#define NETWORK_STEPS_MAX 128

struct network_step {
	const char *host, *errand;
	char network[NAME_MAX + 1];
};

struct protect {
	struct job job; /* its subject is the VM */
	bool dry_run;
	bool stays_off; /* the cluster gets the VM, but does not start it */
	bool judged;	/* the cluster would take all VMs that are still to come */
	bool twins;	/* both hosts have a VM of this name */
	bool had_it;	/* the cluster had the VM before */
	bool left_off;	/* this job has shut the VM down, and the cluster does not have it yet */
	const char *unit, *peer, *directory, *port; /* the options; NULL for the default */
	const char *settings; /* lines of KEY=VALUE for the new unit, or NULL; NULL if refused */
	char hosts[2 * VT_HOST_NAME_MAX + 2];
	struct vt_unitconf conf;
	struct adopt_outline outline;
	char file[VT_CONF_FILE_MAX], definition[ERRAND_TEXT_MAX];
	struct network_step network_step[NETWORK_STEPS_MAX];
	unsigned network_steps;
	struct protect_warnings warnings; /* of all VMs so far */
};

/*
 * Makes the VM p->job.subject the unit p->unit, adds it to the cluster, and waits until both hosts
 * are green (with DRBD, until the VM runs). A dry run or a relayed `protect` does not wait. Returns
 * an exit code, and has printed the error.
 */
enum exit_code protect_one(struct protect *p);
/*
 * Sets p->peer unless it is set, and fills p->hosts with both names in the cluster's order. Returns
 * false if the other host is not known.
 */
bool protect_find_hosts(struct protect *p);
/*
 * Writes the new unit's file, definition and network steps to p, and prints every obstacle. Returns
 * an exit code.
 */
enum exit_code protect_plan(struct protect *p);
/*
 * Prints every obstacle for a VM that does not exist yet, and is to get the unit `conf` and the
 * definition `xml`. Returns an exit code.
 */
enum exit_code protect_check_ahead(struct protect *p, const struct vt_unitconf *conf,
				   const char *xml);
/* Takes the network steps of the plan, or only prints them in a dry run. Returns an exit code. */
enum exit_code protect_start_networks(struct protect *p);
/* Returns the options for adopt_vm() that correspond to p. They point to p's strings. */
struct adopt_options protect_adopt_options(const struct protect *p);
/* Returns true if this host has a unit file of that name. */
bool protect_is_unit(const char *unit);
/* Returns true if this host's libvirt answers, and does not know that VM. */
bool protect_is_elsewhere(struct job *job, const char *vm);

#endif
