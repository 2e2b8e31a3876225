// SPDX-License-Identifier: GPL-2.0-or-later
/* Waits for a unit. It reads `vmtwin status --json`, so it says what the operator would see there.
 */
#include <json-c/json.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/os/spawn.h"
#include "jobs/jobs.h"

#define STATUS_MS 30000
#define STATUS_MAX 65536
/* Without any change while Pacemaker has nothing to do. More than start_after may wait. */
#define PATIENCE_MS 30000
#define SETBACKS_MAX 10
#define BAR 20
#define LINE_MAX_BYTES 2048

/* The unit's part of the status; to be put. NULL: there is none, which all readers below take. */
static struct json_object *ask_status(const char *unit)
{
	char text[STATUS_MAX];
	struct json_object *found = NULL;
	vt_run((char *const *)ARGV(VMTWIN, "status", "--json", unit), STATUS_MS, text, sizeof text);
	struct json_object *all = json_tokener_parse(text);
	if (all && json_pointer_get(all, "/units/0", &found) == 0)
		json_object_get(found);
	json_object_put(all);
	return found;
}

static const char *text_at(struct json_object *in, const char *pointer)
{
	struct json_object *found = NULL;
	return in && json_pointer_get(in, pointer, &found) == 0 && found
		   ? json_object_get_string(found)
		   : "";
}

static bool is(struct json_object *in, const char *pointer, const char *text)
{
	return strcmp(text_at(in, pointer), text) == 0;
}

static long long number_at(struct json_object *in, const char *pointer, long long absent)
{
	const char *text = text_at(in, pointer);
	return text[0] ? strtoll(text, NULL, 10) : absent;
}

static struct json_object *host_of(struct json_object *status, int number)
{
	struct json_object *host = NULL;
	if (status)
		json_pointer_get(status, number ? "/hosts/1" : "/hosts/0", &host);
	return host;
}

static struct vt_progress progress_of(struct json_object *status)
{
	struct json_object *h = host_of(status, is(status, "/hosts/0/progress", ""));
	return (struct vt_progress){.percent = number_at(h, "/progress", -1),
				    .eta_s = number_at(h, "/eta_s", -1),
				    .total_bytes = (uint64_t)number_at(h, "/total_bytes", 0),
				    .done_bytes = (uint64_t)number_at(h, "/done_bytes", 0),
				    .bytes_per_s = (uint64_t)number_at(h, "/bytes_per_s", 0)};
}

static bool is_reached(struct json_object *status, enum job_goal goal)
{
	bool runs = is(status, "/vm/state", "running"), off = is(status, "/vm/state", "off");
	if (goal != JOB_GREEN)
		return goal == JOB_RUNS ? runs : off;
	/* A VM that is off although it should run makes its host red. */
	return (runs || off) && is(status, "/hosts/0/colour", "green") &&
	       is(status, "/hosts/1/colour", "green");
}

void job_bar_end(struct job_bar *bar)
{
	if (bar->shown)
		fputs("\r\033[K", stdout);
	bar->shown = false;
	fflush(stdout);
}

void job_bar_show(struct job_bar *bar, const char *subject, const struct vt_progress *now)
{
	char words[VT_PROGRESS_TEXT];
	job_bar_end(bar);
	long tenth = vt_progress_runs(now) ? now->percent / 10 + 1 : 0;
	int done = (int)now->percent * BAR / 100;
	bar->shown = tenth > 0 && isatty(STDOUT_FILENO) == 1;
	if (bar->shown)
		printf("%s: [%.*s%*s] %s", subject, done, "####################", BAR - done, "",
		       vt_progress_text(now, words));
	else if (tenth > 0 && tenth != bar->tenth)
		printf("%s: copying, %s\n", subject, vt_progress_text(now, words));
	bar->tenth = tenth;
	fflush(stdout);
}

struct watch {
	const char *unit;
	struct job_bar bar;
	bool away;
	unsigned stop_looks;
	char state[VT_HOST_NAME_MAX + 32];
	struct vt_progress resync;
	unsigned setbacks; /* a resync has begun again, or the VM has stopped running, so often */
	uint64_t news_ns;
};

static void show_vm(struct watch *w, struct json_object *status)
{
	char state[sizeof w->state];
	bool placed = !is(status, "/vm/state", "off") && !is(status, "/vm/host", "");
	snprintf(state, sizeof state, "%s%s%s", text_at(status, "/vm/state"), placed ? " on " : "",
		 placed ? text_at(status, "/vm/host") : "");
	if (!state[0] || is(status, "/vm/state", "?") || strcmp(state, w->state) == 0)
		return;
	job_bar_end(&w->bar);
	w->setbacks += strcmp(state, "off") == 0;
	memcpy(w->state, state, sizeof state);
	vt_plain(state);
	printf("%s: %s\n", w->unit, state);
	w->news_ns = vt_boottime_ns();
}

void job_tell_slow(const char *unit, const char *host)
{
	struct vt_unitconf conf;
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, unit, NULL) == 0)
		printf("%s: its guest has not shut down yet; `vmtwin status` shows its time. To "
		       "end it at once, run on %s: virsh destroy '%s'\n",
		       unit, host, conf.domain);
}

void job_tell_bmc_only(const char *unit)
{
	struct json_object *status = ask_status(unit);
	if (is(status, "/hosts/0/ready/bmc_only", "true") ||
	    is(status, "/hosts/1/ready/bmc_only", "true"))
		puts(VT_BMC_NOTE);
	json_object_put(status);
}

/* As long as the guest has time, nothing is stuck. */
static void show_stop(struct watch *w, struct json_object *status)
{
	if (number_at(status, "/vm/stop_s", 0) <= 0) {
		w->stop_looks = 0;
		return;
	}
	w->news_ns = vt_boottime_ns();
	if (++w->stop_looks == JOB_SLOW_LOOKS)
		job_tell_slow(w->unit, text_at(status, "/vm/host"));
}

static void show_resync(struct watch *w, struct json_object *status)
{
	const struct vt_progress now = progress_of(status), before = w->resync;
	w->resync = now;
	if (now.percent == before.percent && now.done_bytes == before.done_bytes)
		return;
	w->setbacks += now.percent < before.percent;
	w->news_ns = vt_boottime_ns();
	job_bar_show(&w->bar, w->unit, &now);
}

static bool is_booting(struct job *job, struct watch *w)
{
	const struct pacemaker_node *node = vt_boottime_ns() < job->booting_ns && job_look(job)
						? job_node(job, job->subject)
						: NULL;
	bool away = node && !node->online;
	if (away && !w->away)
		job_say(job, "is not in the cluster; waiting for it to boot");
	w->away = away;
	return away;
}

static bool is_stuck(struct job *job, struct watch *w)
{
	if (is_booting(job, w))
		w->news_ns = vt_boottime_ns();
	uint64_t quiet_ms = (vt_boottime_ns() - w->news_ns) / VT_NS_PER_MS;
	if (quiet_ms < PATIENCE_MS)
		return false;
	return quiet_ms > JOB_GUEST_MS ||
	       job_try(job, JOB_CALL_MS, ARGV(CRM_RESOURCE, "--wait", "--timeout", "3")) == 0;
}

/* "TEXT; run `COMMAND` on HOST", of the VM, the unit's health, or a host's readiness. */
static const char *reason(struct json_object *of, const char *host, char out[LINE_MAX_BYTES])
{
	const char *text = text_at(of, "/text"), *command = text_at(of, "/command");
	bool there = command[0] && host[0];
	snprintf(out, LINE_MAX_BYTES, "%s%s%s%s%s%s", text[0] ? text : "see `vmtwin status`",
		 command[0] ? "; run `" : "", command, command[0] ? "`" : "", there ? " on " : "",
		 there ? host : "");
	return out;
}

static int give_up(const struct job *job, const struct watch *w, struct json_object *status,
		   enum job_goal goal)
{
	static const char *const missed[] = {[JOB_RUNS] = "does not run",
					     [JOB_OFF] = "does not stop",
					     [JOB_GREEN] = "is not green"};
	char line[LINE_MAX_BYTES];
	struct json_object *why =
	    json_object_object_get(status, goal == JOB_GREEN || !is(status, "/vm/waits", "")
					       ? "health"
					       : "vm");
	return vt_command_error(job->cmd, EX_FAILED, "%s %s: %s", w->unit, missed[goal],
				reason(why, text_at(why, "/host"), line));
}

int job_wait(struct job *job, const char *unit, enum job_goal goal)
{
	struct watch w = {.unit = unit, .resync = VT_PROGRESS_NONE, .news_ns = vt_boottime_ns()};
	for (int code = -1;; poll(NULL, 0, JOB_LOOK_MS)) {
		/* Before the look, so that the look has the result of what Pacemaker was doing. */
		bool stuck = is_stuck(job, &w);
		uint64_t news_ns = w.news_ns;
		struct json_object *status = ask_status(unit);
		show_vm(&w, status);
		show_stop(&w, status);
		if (goal == JOB_GREEN)
			show_resync(&w, status);
		if (is_reached(status, goal)) {
			job_bar_end(&w.bar);
			code = EX_DONE;
		} else if ((stuck && w.news_ns == news_ns) || w.setbacks > SETBACKS_MAX ||
			   is(status, "/vm/waits", "fencing-failed")) {
			job_bar_end(&w.bar);
			code = give_up(job, &w, status, goal);
		}
		json_object_put(status);
		if (code >= 0)
			return code;
	}
}

int job_need_spare(struct job *job, const char *unit, const char *host)
{
	char line[LINE_MAX_BYTES];
	struct json_object *status = ask_status(unit);
	struct json_object *h = host_of(status, !is(status, "/hosts/0/host", host));
	int code = EX_DONE;
	if (!is(h, "/state", "SECOND") || !is(h, "/uptodate", "true"))
		code = job_fail(job,
				"%s has no other place: its copy on %s is not up to date; see "
				"`vmtwin status %s`",
				unit, host, unit);
	else if (is(h, "/ready/state", "no"))
		code = job_fail(job, "%s has no other place: %s", unit,
				reason(json_object_object_get(h, "ready"), host, line));
	json_object_put(status);
	return code;
}
