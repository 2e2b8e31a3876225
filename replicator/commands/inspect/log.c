// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin log: prints the unit's logs of both hosts, merged in the order of time. */
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/text/json.h"
#include "base/paths.h"
#include "base/logs/unit_log_read.h"
#include "protocol/ipc/ask_daemon.h"
#include "commands/job/job.h"
#include "monitoring/status/sample.h"
#include "protocol/wire/errand.h"

#define LINES_MAX 1000000
#define FOLLOW_MS 300	       /* between polls of this host's file */
#define PEER_MS 2000	       /* between polls of the other host's file */
#define ANSWER_TIMEOUT_MS 3000 /* for vmtwind, and for the other host */
#define AWAY_MS 20000	       /* until a host that did not answer is asked again */

struct side {
	char host[VT_HOST_NAME_MAX + 1]; /* "" if it is not known */
	struct vt_unit_log_position mark;
	char *text, *next; /* the text that was read last, and its part that is not printed yet */
};

struct log {
	const char *unit;
	unsigned long lines;
	bool follow, json, local;
	struct side here, there;
	uint64_t ask_ns; /* when the other host is to be asked next */
	bool away;	 /* the other host does not answer, and this was reported */
};

/* ---- reading --------------------------------------------------------------------------------- */

static int read_here(struct log *l)
{
	size_t len;
	FILE *out = open_memstream(&l->here.text, &len);
	int rc = -ENOMEM;
	if (out) {
		rc = vt_unit_log_print(l->unit[0] ? l->unit : VT_JOBS_LOG, l->lines, &l->here.mark,
				       out);
		if (fclose(out) != 0)
			rc = -ENOMEM;
	}
	l->here.next = l->here.text;
	return rc;
}

/* A job may be about the site, or about a unit that does not exist yet or any more. */
static bool find_hosts_without_unit(struct log *l)
{
	struct job job = {.subject = l->unit};
	job_begin_without_cluster(&job);
	bool known = job.self[0] && job_refresh(&job) && job_other_node(&job);
	if (known)
		g_strlcpy(l->here.host, job.self, sizeof l->here.host);
	if (known && !l->local)
		g_strlcpy(l->there.host, job.other, sizeof l->there.host);
	bool is_member = known && job_is_online(&job, job.other);
	job_end(&job, EX_DONE);
	return is_member;
}

/* Fills in the hosts' names. Returns true if the other host is in the cluster. */
static bool find_hosts(struct log *l)
{
	struct status_overview overview;
	const struct status_unit *unit = NULL;
	if (l->unit[0])
		unit = status_overview(&overview, l->unit, ANSWER_TIMEOUT_MS, NULL);
	if (!unit)
		return find_hosts_without_unit(l);
	snprintf(l->here.host, sizeof l->here.host, "%s", unit->host[0].name);
	if (!l->local && l->here.host[0])
		snprintf(l->there.host, sizeof l->there.host, "%s", unit->host[1].name);
	return unit->host[1].name[0] && !unit->host[1].gone;
}

/*
 * Sends the errand from a child process, because corosync may hang, and this host's lines must be
 * printed even then.
 */
static int ask_apart(const struct errand *errand, char **output, struct vt_fail *fail)
{
	struct reply {
		int code;
		struct vt_fail fail;
		char text[ERRAND_TEXT_MAX];
	} *r = vt_child_memory(sizeof *r);
	if (!r)
		return vt_fail(fail, -ENOMEM, "out of memory");
	r->code = vt_fail(&r->fail, -ETIMEDOUT, "corosync on this host does not answer");
	pid_t pid = vt_child_fork();
	if (pid == 0) {
		int code = errand_ask(errand, output, &r->fail);
		snprintf(r->text, sizeof r->text, "%s", *output ? *output : "");
		r->code = code;
		_exit(0);
	}
	vt_child_finish(pid, 3 * ANSWER_TIMEOUT_MS);
	*fail = r->fail;
	*output = g_strdup(r->text);
	int code = r->code;
	munmap(r, sizeof *r);
	return code;
}

/*
 * Fetches the other host's new lines, and returns false on failure. The reply's first line has the
 * new position in the log, and whether the oldest lines did not fit.
 */
static bool ask_there(struct log *l, struct vt_fail *fail)
{
	struct side *s = &l->there;
	char request[80];
	int cut = 0;
	snprintf(request, sizeof request, "%lu %llu %llu", l->lines, s->mark.inode, s->mark.offset);
	const struct errand errand = {s->host, "log", l->unit, .text = request,
				      .timeout_ms = ANSWER_TIMEOUT_MS};
	struct vt_unit_log_position mark;
	g_autofree char *text = NULL;
	int code = ask_apart(&errand, &text, fail);
	if (code > 0 && text)
		vt_fail(fail, -EIO, "on %s: %.*s", s->host, (int)strcspn(text, "\n"), text);
	if (code != 0 || !text ||
	    sscanf(text, "%llu %llu %d", &mark.inode, &mark.offset, &cut) != 3)
		return false;
	s->mark = mark;
	s->text = g_steal_pointer(&text);
	s->next = strchrnul(s->text, '\n');
	s->next += *s->next == '\n';
	if (cut)
		vt_error(EX_DONE, "the older lines of %s are left out; run this there", s->host);
	return true;
}

static void read_there(struct log *l)
{
	struct vt_fail fail = {};
	if (vt_boottime_ns() < l->ask_ns)
		return;
	bool member = find_hosts(l);
	l->ask_ns = vt_boottime_in_ms(PEER_MS);
	if (!l->there.host[0])
		return;
	bool answered = member && ask_there(l, &fail);
	if (member && !answered)
		l->ask_ns = vt_boottime_in_ms(AWAY_MS);
	if (!answered && !l->away)
		vt_error(EX_DONE, "the lines of %s are missing: %s", l->there.host,
			 member ? fail.text : "it is not in the cluster now");
	l->away = !answered;
}

/* ---- printing -------------------------------------------------------------------------------- */

static bool has_more(const struct side *s)
{
	return s->next && s->next[0];
}

static unsigned long count_lines(const struct side *s)
{
	unsigned long count = 0;
	for (const char *at = s->next; at && *at; at++)
		count += *at == '\n' || !at[1];
	return count;
}

/*
 * Returns the side whose next line is older, or NULL if no line is left. Each line begins with its
 * time in UTC. The lines of one host keep their order.
 */
static struct side *earlier(struct log *l)
{
	if (!has_more(&l->here) && !has_more(&l->there))
		return NULL;
	if (!has_more(&l->there))
		return &l->here;
	if (!has_more(&l->here))
		return &l->there;
	return strcmp(l->here.next, l->there.next) <= 0 ? &l->here : &l->there;
}

static void print_line(const struct log *l, struct json_object *list, const char *host, char *line)
{
	vt_replace_control_chars(line);
	const char *time = strsep(&line, " ");
	if (list) {
		struct json_object *to = vt_json_element(list);
		vt_json_text(to, "time", time);
		vt_json_text_or_null(to, "host", host);
		vt_json_text(to, "text", line ? line : "");
	} else if (l->there.host[0]) {
		printf("%s [%s] %s\n", time, host, line ? line : "");
	} else {
		printf("%s%s%s\n", time, line ? " " : "", line ? line : "");
	}
}

/* Prints the lines that were read. The first call prints only the last l->lines of both hosts. */
static void print(struct log *l, bool first)
{
	unsigned long count = count_lines(&l->here) + count_lines(&l->there);
	struct json_object *document = NULL, *list = NULL;
	if (l->json && (first || count > 0)) {
		document = vt_json_begin();
		vt_json_text(document, "unit", l->unit);
		list = vt_json_array(document, "lines");
	}
	for (struct side *s; (s = earlier(l)); count--) {
		char *line = strsep(&s->next, "\n");
		if (!first || count <= l->lines)
			print_line(l, list, s->host, line);
	}
	if (document)
		vt_json_end(document, stdout);
}

static void forget(struct side *s)
{
	free(s->text);
	s->text = s->next = NULL;
}

/* ---- the command ----------------------------------------------------------------------------- */

static enum exit_code report_read_error(const struct log *l, int rc)
{
	if (rc == -ENOENT)
		return vt_error(EX_FAILED,
				"there is no log of '%s' on this host (" VT_LOG_DIR
				"/%s.log does not exist); it is created when the unit is first "
				"started here",
				l->unit, l->unit);
	return vt_error(EX_FAILED, "cannot read " VT_LOG_DIR "/%s.log: %s%s", l->unit,
			strerror(-rc), rc == -EACCES ? "; run this as root" : "");
}

/* Prints the log. With --follow it continues until it is interrupted or its output is closed. */
static enum exit_code show(struct log *l)
{
	for (bool first = true;; first = false) {
		int rc = read_here(l);
		if (rc == 0 || rc == -ENOENT)
			read_there(l);
		/* If the file is missing in a later round, it is just being rotated. */
		if (rc == -ENOENT && (!first || !l->unit[0] || has_more(&l->there)))
			rc = 0;
		if (rc == 0)
			print(l, first);
		forget(&l->here);
		forget(&l->there);
		if (rc < 0)
			return report_read_error(l, rc);
		if (fflush(stdout) != 0 || ferror(stdout))
			return EX_FAILED;
		if (!l->follow)
			return EX_DONE;
		poll(NULL, 0, FOLLOW_MS);
	}
}

static bool parse_lines(const char *text, unsigned long *out)
{
	size_t n = strlen(text);
	if (n == 0 || n > 7 || strspn(text, "0123456789") != n)
		return false;
	*out = strtoul(text, NULL, 10);
	return *out <= LINES_MAX;
}

enum exit_code log_command(const struct vt_call *call)
{
	struct log l = {.unit = call->unit ? call->unit : "",
			.follow = vt_given(call, "follow"),
			.json = vt_given(call, "json"),
			.local = vt_given(call, "local")};
	const char *lines = vt_value(call, "lines", "50");
	if (!parse_lines(lines, &l.lines))
		return vt_error(EX_BAD_USAGE, "-n %s: must be a number from 0 to %d", lines,
				LINES_MAX);
	setvbuf(stdout, NULL, _IOLBF, 0);
	return show(&l);
}

const char log_help[] =
    "Usage: vmtwin log [UNIT] [-n LINES] [-f] [--local] [--json]\n\n"
    "What happened to the unit on both hosts, in the order of time (UTC). Without UNIT it shows\n"
    "the beginning and end of each job.\n\n"
    "  -n, --lines LINES   print the last LINES lines (default: 50)\n"
    "  -f, --follow        wait for new lines and print them, until interrupted\n"
    "  --local             only this host's lines, without its name\n"
    "  --json              for programs\n\n"
    "Exit codes: 0 printed, 1 no log, or it cannot be read, 64 wrong usage.\n";
