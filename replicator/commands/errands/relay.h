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

#include "base/command.h"

#define RELAYS_MAX 32
#define RELAY_WORDS_MAX 64

struct relays {
	struct relay {
		uint64_t id; /* 0 if this slot was never used */
		pid_t pid;   /* 0 if the job has ended; `code` is then its exit code */
		enum exit_code code;
		int output, errors;
		uint64_t asked_ns;
	} relay[RELAYS_MAX];
};

struct relay_request {
	char text[4096], *argv[RELAY_WORDS_MAX + 2];
	const char *unit; /* the unit that the job is about, or NULL if it is about the host */
	bool makes_unit;
};

/*
 * Parses `words`, the arguments after `vmtwin` with one on each line, into `request`. Returns false
 * if they are invalid or too long, or commands/table.h does not allow the command to be relayed.
 */
bool relay_read(struct relay_request *request, const char *words);
/*
 * Starts the job in the background. Prints its id and its number of streams to `out` and returns
 * EX_DONE, or prints why it cannot be started and returns EX_FAILED.
 */
enum exit_code relay_begin(struct relays *all, const struct relay_request *request, FILE *out);
/*
 * Answers the request "ID OFFSET": prints the next piece of that job's output, from that offset, to
 * `out` and returns ERRAND_GOES_ON. Once the job has ended and all output is fetched, it prints the
 * job's errors and returns its exit code. Returns EX_FAILED if the id is not known.
 */
enum exit_code relay_follow(struct relays *all, const char *request, FILE *out);
/* Answers the request "ID": passes Ctrl-C on to that job's command, if it still runs. */
enum exit_code relay_interrupt(const struct relays *all, const char *request);

#endif
