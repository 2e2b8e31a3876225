// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/errands/relay.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "commands/command.h"
#include "protocol/wire/errand.h"

#define PIECE 32768 /* bytes of output in one reply */

#define COMMAND(id, ...) &(const struct vt_command){COMMAND_ROW(__VA_ARGS__)},
#define ELSEWHERE(...)
static const struct vt_command *const commands[] = {
#include "commands/table.h"
};

bool relay_read(struct relay_request *request, const char *words)
{
	static const struct vt_program vmtwin = {.name = "vmtwin",
						 .commands = commands,
						 .count = sizeof commands / sizeof commands[0]};
	struct vt_call call;
	int count = 0;
	*request = (struct relay_request){.argv = {(char *)VMTWIN}};
	if (snprintf(request->text, sizeof request->text, "%s", words) >= (int)sizeof request->text)
		return false;
	char *rest = request->text;
	while (rest && count < RELAY_WORDS_MAX)
		request->argv[++count] = strsep(&rest, "\n");
	if (rest || vt_call_read(&call, &vmtwin, count, request->argv + 1, NULL) < 0 ||
	    !call.cmd->relayed)
		return false;
	request->makes_unit = strstr(call.cmd->options, "unit=NEW_UNIT");
	request->unit = request->makes_unit ? vt_value(&call, "unit", "") : call.unit;
	return !request->unit || vt_unit_name_ok(request->unit);
}

static void reap(struct relay *r)
{
	int status = 0;
	if (!r->pid || waitpid(r->pid, &status, WNOHANG) == 0)
		return;
	r->pid = 0;
	r->code = WIFEXITED(status) ? (enum exit_code)WEXITSTATUS(status) : EX_FAILED;
	if (WIFSIGNALED(status) && WTERMSIG(status) == SIGINT)
		r->code = (enum exit_code)ERRAND_INTERRUPTED;
	else if (!WIFEXITED(status))
		dprintf(r->errors, "it was killed; run the same command again\n");
}

/* Returns the slot without a running job that was polled longest ago, or NULL if all are in use. */
static struct relay *find_free(struct relays *all)
{
	struct relay *found = NULL;
	for (struct relay *r = all->relay; r < all->relay + RELAYS_MAX; r++) {
		reap(r);
		if (!r->pid && (!found || r->asked_ns < found->asked_ns))
			found = r;
	}
	return found;
}

static int start(struct relay *r, char *const argv[])
{
	setenv(ERRAND_ASKED, "1", 1);
	int output = memfd_create("output", MFD_CLOEXEC);
	if (output < 0)
		return -errno;
	int errors = memfd_create("errors", MFD_CLOEXEC);
	pid_t pid;
	if (errors < 0)
		pid = -errno;
	else
		pid = vt_spawn_to((const char *const *)argv, output, errors);
	if (pid < 0) {
		close(output);
		if (errors >= 0)
			close(errors);
		return pid;
	}
	if (r->id) {
		close(r->output);
		close(r->errors);
	}
	*r = (struct relay){.id = vt_random_u64() | 1,
			    .pid = pid,
			    .output = output,
			    .errors = errors,
			    .asked_ns = vt_boottime_ns()};
	return 0;
}

enum exit_code relay_begin(struct relays *all, const struct relay_request *request, FILE *out)
{
	struct relay *r = find_free(all);
	int rc = -EBUSY;
	if (r)
		rc = start(r, request->argv);
	/* The 2 tells release 0.5.0 that the errors come apart from the output. */
	if (rc == 0)
		fprintf(out, "%" PRIu64 " 2\n", r->id);
	else
		fprintf(out, "the command cannot be started: %s\n", strerror(-rc));
	return rc == 0 ? EX_DONE : EX_FAILED;
}

enum exit_code relay_follow(struct relays *all, const char *request, FILE *out)
{
	char piece[PIECE], *end;
	uint64_t id = strtoull(request, &end, 10);
	for (struct relay *r = all->relay; id && r < all->relay + RELAYS_MAX; r++) {
		if (r->id != id)
			continue;
		reap(r); /* Reap before reading, so that the output of an ended job is complete. */
		r->asked_ns = vt_boottime_ns();
		ssize_t n = pread(r->output, piece, sizeof piece, (off_t)strtoll(end, NULL, 10));
		bool ended = !r->pid && (n <= 0 || !piece[0]); /* a reply ends at a NUL */
		if (ended)
			n = pread(r->errors, piece, sizeof piece, 0);
		fwrite(piece, 1, n > 0 ? (size_t)n : 0, out);
		return ended ? r->code : (enum exit_code)ERRAND_GOES_ON;
	}
	fputs("vmtwind was restarted on the other host, so the result is not known; see `vmtwin "
	      "status`, then run the same command again\n",
	      out);
	return EX_FAILED;
}

enum exit_code relay_interrupt(const struct relays *all, const char *request)
{
	uint64_t id = strtoull(request, NULL, 10);
	for (const struct relay *r = all->relay; r < all->relay + RELAYS_MAX; r++)
		if (r->id == id && r->pid)
			kill(r->pid, SIGINT);
	return EX_DONE;
}
