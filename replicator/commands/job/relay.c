// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Runs a command on the other host, and prints its output here. commands/errands/relay.h is the
 * receiving side.
 */
#include <glib.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/progress_line.h"
#include "commands/job/job.h"
#include "protocol/wire/errand.h"

#define WORDS_BYTES_MAX 4096
#define FOLLOW_MIN_MS 20
#define FOLLOW_MAX_MS 200

bool job_is_relayed(void)
{
	return getenv(ERRAND_ASKED) != NULL;
}

static enum exit_code start_on(struct job *job, const char *host, const char *const words[])
{
	char text[WORDS_BYTES_MAX];
	size_t len = 0;
	for (const char *const *word = words; *word; word++) {
		len +=
		    (size_t)snprintf(text + len, sizeof text - len, "%s%s", len ? "\n" : "", *word);
		if (len >= sizeof text || strchr(*word, '\n'))
			return job_fail(job, "an argument is too long, or has several lines");
	}
	return job_errand(job, ERRAND(host, "begin", "", .text = text));
}

void job_relay_and_forget(struct job *job, const char *host, const char *const words[])
{
	g_autofree char *text = g_strjoinv("\n", (char **)words);
	job_try_errand(job, ERRAND(host, "begin", "", .text = text));
}

enum exit_code job_relay_begin(struct job *job, struct job_relay *r, const char *host,
			       const char *const words[])
{
	if (!job->crm && !job_refresh(job)) {
		job_fail(job, "%s", job->no_crm.text);
		return EX_FAILED;
	}
	if (job_need_online(job, host) != EX_DONE || start_on(job, host, words) != EX_DONE)
		return EX_FAILED;
	*r = (struct job_relay){.host = host,
				.id = strtoull(job->output, NULL, 10),
				.begun_ns = vt_boottime_ns()};
	r->quiet_ns = r->begun_ns;
	return EX_DONE;
}

bool job_relay_follow(struct job *job, struct job_relay *r, struct job_bar *bar)
{
	char request[64];
	snprintf(request, sizeof request, "%" PRIu64 " %zu", r->id, r->offset);
	int status =
	    job_try_errand(job, ERRAND(r->host, "follow", "", .text = request, .group = &r->group));
	if (status != ERRAND_GOES_ON)
		errand_group_leave(&r->group);
	r->offset += strlen(job->output);
	/* The end often follows a line. Otherwise the pause adds little to the time so far. */
	uint64_t pause_ms = (vt_boottime_ns() - r->begun_ns) / VT_NS_PER_MS / 16;
	pause_ms = MIN(pause_ms + FOLLOW_MIN_MS, FOLLOW_MAX_MS);
	r->pause.tv_nsec = job->output[0] ? 0 : (long)(pause_ms * VT_NS_PER_MS);
	if (job->output[0] || status != ERRAND_GOES_ON) {
		r->quiet_ns = vt_boottime_ns();
		progress_line_clear(stdout, &r->shows_wait);
	}
	if (bar && job->output[0])
		job_bar_end(bar);
	vt_replace_control_chars(job->output);
	/* The last reply has what the command wrote to its standard error. */
	fputs(job->output, status == ERRAND_GOES_ON ? stdout : stderr);
	if (status == ERRAND_GOES_ON)
		return true;
	r->code = status < 0 ? EX_FAILED : (enum exit_code)status;
	return false;
}

void job_relay_show_wait(struct job_relay *r)
{
	progress_line_wait(stdout, &r->shows_wait, r->quiet_ns);
}

/* Release 0.5.0 does not know this errand. */
static void pass_interrupt_on(struct job *job, struct job_relay *r)
{
	const struct errand *errand =
	    ERRAND(r->host, "interrupt", "", .text = VT_WORD("%" PRIu64, r->id),
		   .group = &r->group);
	progress_line_clear(stdout, &r->shows_wait);
	if (errand_ask_into(errand, job->output, JOB_OUTPUT_MAX) != 0)
		job_end_by_interrupt("the job goes on on the other host; see `vmtwin status`");
}

/* Signals of the set are taken only between polls: they would make a call to corosync fail. */
static enum exit_code relay(struct job *job, const char *host, const char *const words[],
			    const sigset_t *passed_on)
{
	struct job_relay r;
	if (job_relay_begin(job, &r, host, words) != EX_DONE)
		return EX_FAILED;
	job->changed = true;
	while (job_relay_follow(job, &r, NULL)) {
		job_relay_show_wait(&r);
		if (sigtimedwait(passed_on, NULL, &r.pause) > 0)
			pass_interrupt_on(job, &r);
	}
	return r.code;
}

enum exit_code job_relay(struct job *job, const char *host, const char *const words[])
{
	sigset_t none;
	sigemptyset(&none);
	return relay(job, host, words, &none);
}

enum exit_code job_relay_job(struct job *job, const char *host, const char *const words[])
{
	sigset_t ctrl_c, mask;
	sigemptyset(&ctrl_c);
	sigaddset(&ctrl_c, SIGINT);
	sigprocmask(SIG_BLOCK, &ctrl_c, &mask);
	enum exit_code code = relay(job, host, words, &ctrl_c);
	if (code == ERRAND_INTERRUPTED)
		job_end_by_interrupt(NULL);
	sigtimedwait(&ctrl_c, NULL, &(struct timespec){}); /* too late: the job has ended */
	sigprocmask(SIG_SETMASK, &mask, NULL);
	return code;
}
