/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Jobs that are typed on one host and have to run on the other. They may take hours, so they run
 * beside the errands, and go on if the host that asked is lost. That host fetches their output.
 */
#ifndef VMTWIN_DAEMON_ERRANDS_RELAY_H
#define VMTWIN_DAEMON_ERRANDS_RELAY_H

#include <stdint.h>
#include <stdio.h>
#include <sys/types.h>

#define RELAYS_MAX 32

struct relays {
	struct relay {
		uint64_t id; /* 0: never used */
		pid_t pid;   /* 0: it has ended, with code */
		int code, output;
		uint64_t asked_ns;
	} relay[RELAYS_MAX];
};

/* words: those after `vmtwin`, a line each. Prints the job's id, or why not. An exit code. */
int relay_begin(struct relays *all, const char *words, FILE *out);
/* request: "ID OFFSET". Prints the job's output from there. Its exit code, or ERRAND_GOES_ON. */
int relay_follow(struct relays *all, const char *request, FILE *out);

#endif
