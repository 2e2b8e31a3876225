// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/change/fetch.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "commands/job/way.h"

#define PIECE (1 << 20)
#define SILENCE_S 120 /* after which the other host counts as gone */

/* Returns a descriptor, or a negative errno with the reason in fail. */
static int open_file(const char *path, uint64_t *bytes, struct vt_fail *fail)
{
	struct stat st;
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return vt_fail(fail, -errno, "%s", strerror(errno));
	if (fstat(fd, &st) == 0 && S_ISREG(st.st_mode) && st.st_size > 0) {
		*bytes = (uint64_t)st.st_size;
		return fd;
	}
	close(fd);
	return vt_fail(fail, -EINVAL, "it is empty, or no file");
}

/* A tunnel carries the bytes of a socket, whose other end is served meanwhile. */
struct carrier {
	struct link_tunnel tunnel;
	int socket[2];
	GThread *thread;
};

static void *carry(void *carrier)
{
	struct carrier *c = carrier;
	way_carry(&c->tunnel, c->socket[1]);
	shutdown(c->socket[1], SHUT_RDWR);
	return NULL;
}

/* Returns the descriptor to use until carrier_end(), or a negative errno. */
static int carrier_begin(struct carrier *c, const struct way *way, const char *ticket,
			 const char *peer_address, struct vt_fail *fail)
{
	int rc = way_meet(&c->tunnel, way, ticket, peer_address, fail);
	if (rc == 0 && socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, c->socket) < 0)
		rc = vt_fail(fail, -errno, "no socket: %s", strerror(errno));
	if (rc < 0) {
		link_tunnel_close(&c->tunnel);
		return rc;
	}
	const struct timeval limit = {.tv_sec = SILENCE_S};
	setsockopt(c->socket[0], SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
	setsockopt(c->socket[0], SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
	c->thread = g_thread_new(NULL, carry, c);
	return c->socket[0];
}

static void carrier_end(struct carrier *c)
{
	close(c->socket[0]);
	g_thread_join(c->thread);
	close(c->socket[1]);
	link_tunnel_close(&c->tunnel);
}

/* ---- the host that gets the file ------------------------------------------------------------- */

static int ask(struct job *job, const char *host, const char *words, struct vt_fail *fail)
{
	int code = errand_ask_into(ERRAND(host, "send-file", job->unit, .text = words), job->output,
				   JOB_OUTPUT_MAX);
	if (code != 0)
		return vt_fail(fail, -EIO, "%s", g_strchomp(job->output));
	g_strchomp(job->output);
	return 0;
}

static int look(struct job *job, struct fetch *file, struct vt_fail *fail)
{
	if (strcmp(file->host, job->self) == 0) {
		int fd = open_file(file->path, &file->bytes, fail);
		if (fd >= 0)
			close(fd);
		return MIN(fd, 0);
	}
	if (!job_is_online(job, file->host))
		return vt_fail(fail, -ENOTCONN, "that host is away");
	if (ask(job, file->host, file->path, fail) < 0)
		return fail->code;
	file->bytes = g_ascii_strtoull(job->output, NULL, 10);
	return 0;
}

enum exit_code fetch_find(struct job *job, struct fetch *file)
{
	const char *peer = vt_unitconf_peer(&job->conf, job->self);
	const char *hosts[2];
	struct vt_fail why[2] = {};
	hosts[job_is_relayed()] = job->self;
	hosts[!job_is_relayed()] = peer;
	for (int i = 0; i < 2; i++) {
		file->host = hosts[i];
		if (look(job, file, &why[i]) == 0)
			return EX_DONE;
	}
	return job_fail(job, "%s cannot be read. On %s: %s. On %s: %s", file->path, hosts[0],
			why[0].text, hosts[1], why[1].text);
}

static int copy_bytes(const struct job *job, const struct fetch *file, int from, FILE *to)
{
	static char piece[PIECE];
	struct job_bar bar = {};
	struct vt_progress now = VT_PROGRESS_NONE;
	int rc = 0;
	for (now.total_bytes = file->bytes; rc == 0 && now.done_bytes < file->bytes;) {
		ssize_t got = read(from, piece, MIN(PIECE, file->bytes - now.done_bytes));
		if (got <= 0)
			rc = got == 0 ? -ENODATA : -errno;
		else if (fwrite(piece, (size_t)got, 1, to) != 1)
			rc = -errno;
		now.done_bytes += (uint64_t)MAX(got, 0);
		long percent = (long)(now.done_bytes * 100 / file->bytes);
		if (percent != now.percent && file->bytes > 64 * PIECE) {
			now.percent = percent;
			job_bar_show(&bar, job->subject, &now);
		}
	}
	job_bar_end(&bar);
	return rc;
}

static int write_file(const struct job *job, const struct fetch *file, int from, const char *path,
		      struct vt_fail *fail)
{
	static char buffer[PIECE]; /* each write waits for the other host */
	FILE *to = fopen(path, "we");
	if (!to)
		return vt_fail(fail, -errno, "cannot make %s: %s", path, strerror(errno));
	setvbuf(to, buffer, _IOFBF, PIECE);
	int rc = copy_bytes(job, file, from, to);
	if (rc == 0 && (fflush(to) != 0 || fsync(fileno(to)) != 0))
		rc = -errno;
	fclose(to);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot copy %s from %s: %s", file->path, file->host,
			       strerror(-rc));
	return 0;
}

static int copy_from_peer(struct job *job, const struct fetch *file, const char *to,
			  struct vt_fail *fail)
{
	struct way way;
	struct carrier carrier;
	const char *ticket = VT_WORD("%016" PRIx64, vt_random_u64());
	if (way_find(&way, &job->conf, fail) < 0 ||
	    ask(job, file->host, VT_WORD("%s\n%s\n%s", file->path, ticket, way.address), fail) < 0)
		return fail->code;
	int from = carrier_begin(&carrier, &way, ticket, job->output, fail);
	if (from < 0)
		return from;
	int rc = write_file(job, file, from, to, fail);
	carrier_end(&carrier);
	return rc;
}

int fetch_copy(struct job *job, const struct fetch *file, const char *to, struct vt_fail *fail)
{
	if (strcmp(file->host, job->self) != 0)
		return copy_from_peer(job, file, to, fail);
	int from = open_file(file->path, &(uint64_t){0}, fail);
	if (from < 0)
		return from;
	int rc = write_file(job, file, from, to, fail);
	close(from);
	return rc;
}

/* ---- the host that has it -------------------------------------------------------------------- */

/*
 * The errand ends with this host's address, and a process of its own then sends the file. That
 * waits for the receiver to hang up, so that no byte is lost.
 */
static int send_file(const struct vt_call *call, int file, uint64_t bytes, struct vt_fail *fail)
{
	struct vt_unitconf unit;
	struct way way;
	struct carrier carrier;
	if (vt_unitconf_load(&unit, VT_UNIT_DIR, call->unit, fail) < 0 ||
	    way_find(&way, &unit, fail) < 0)
		return fail->code;
	puts(way.address);
	fflush(stdout);
	if (daemon(0, 0) != 0)
		return vt_fail(fail, -errno, "no process can be started: %s", strerror(errno));
	signal(SIGPIPE, SIG_IGN);
	int to = carrier_begin(&carrier, &way, call->argument[2], call->argument[3], fail);
	if (to < 0)
		return to;
	for (ssize_t sent = 1; sent > 0 && bytes > 0; bytes -= (uint64_t)MAX(sent, 0))
		sent = sendfile(to, file, NULL, MIN(bytes, PIECE));
	if (bytes == 0)
		recv(to, &(char){0}, 1, 0);
	carrier_end(&carrier);
	return 0;
}

enum exit_code send_file_command(const struct vt_call *call)
{
	struct vt_fail fail = {};
	uint64_t bytes = 0;
	int file = open_file(call->argument[1], &bytes, &fail);
	if (file >= 0 && call->arguments < 4)
		printf("%" PRIu64 "\n", bytes);
	else if (file >= 0)
		send_file(call, file, bytes, &fail);
	if (fail.code == 0)
		return EX_DONE;
	puts(fail.text);
	return EX_FAILED;
}

const char send_file_help[] =
    "`vmtwin set` has the other host run this: send-file UNIT FILE [TICKET ADDRESS]\n";
