/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Jobs that are typed on one host and have to run on the other. They may take hours, so they run
 * beside the errands, and go on if the host that asked is lost. That host fetches their output.
 */
#ifndef VMTWIN_COMMANDS_ERRANDS_RELAY_H
#define VMTWIN_COMMANDS_ERRANDS_RELAY_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/types.h>

#define RELAYS_MAX 32
#define RELAY_WORDS_MAX 64

struct relays {
	struct relay {
		uint64_t id; /* 0: never used */
		pid_t pid;   /* 0: it has ended, with code */
		int code, output, errors;
		uint64_t asked_ns;
	} relay[RELAYS_MAX];
};

struct relay_request {
	char text[4096], *argv[RELAY_WORDS_MAX + 2];
	const char *unit; /* that it is about; NULL: it is about the host */
	bool makes_unit;
};

/* words: those after `vmtwin`, a line each. False: commands/table.h does not allow them. */
bool relay_read(struct relay_request *request, const char *words);
/* Prints the job's id and its number of streams, or why it cannot be started. An exit code. */
int relay_begin(struct relays *all, const struct relay_request *request, FILE *out);
/* request: "ID OFFSET". Prints the job's output from there, with ERRAND_GOES_ON. After the end of
 * that it prints the job's errors, with its exit code. */
int relay_follow(struct relays *all, const char *request, FILE *out);

#endif
