/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks whether libvirt on this host has a domain, without taking a name for an id or a UUID. */
#ifndef VMTWIN_COMMANDS_JOB_DOMAINS_H
#define VMTWIN_COMMANDS_JOB_DOMAINS_H

#include "commands/job/job.h"

/* Among which domains a word is searched, and what it is. */
enum job_domains { JOB_ANY_NAME, JOB_RUNNING_NAME, JOB_ANY_UUID };

/* Returns 1 if there is such a domain, 0 if there is none, or -EIO if libvirt does not answer. */
int job_find_domain(struct job *job, enum job_domains among, const char *word);

#endif
