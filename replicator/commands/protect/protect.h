/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vmtwin protect: protect_command.c chooses the VMs and their units' names, protect.c does one. */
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
	const char *unit, *peer, *directory, *port; /* options; NULL: the default */
	char hosts[2 * VT_HOST_NAME_MAX + 2];
	struct vt_unitconf conf;
	struct adopt_outline outline;
	char file[VT_CONF_FILE_MAX], definition[ERRAND_TEXT_MAX];
	struct network_step network_step[NETWORK_STEPS_MAX];
	unsigned network_steps;
	struct protect_warnings warnings; /* of all VMs so far */
};

/* The subject becomes p->unit, and is green. */
int protect_one(struct protect *p);
/* Fills peer and hosts. False: the other host is not known. */
bool protect_find_hosts(struct protect *p);
struct adopt_wish protect_wish(const struct protect *p);
bool protect_is_unit(const char *unit);
/* libvirt answers, and does not know that VM. */
bool protect_is_elsewhere(struct job *job, const char *vm);

#endif
