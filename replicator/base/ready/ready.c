// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/ready/ready.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/report/states.h"
#include "base/text/advice.h"
#include "base/text/text.h"

static const char *const states[] = {"", "yes", "doubt", "no", NULL};
static const char *const causes[] = {"untested", "place", "cluster", "host", "data", NULL};

void vt_ready_note(struct vt_ready *r, enum vt_ready_state state, enum vt_ready_cause cause,
		   const char *command, const char *fmt, ...)
{
	char text[sizeof r->text];
	va_list ap;
	r->dependent = r->dependent || (state == VT_READY_NO && cause == VT_READY_CLUSTER);
	if (state < r->state || (state == r->state && cause <= r->cause))
		return;
	r->state = state;
	r->cause = cause;
	va_start(ap, fmt);
	vt_vmessage(text, sizeof text, fmt, ap);
	va_end(ap);
	vt_text_line(r->text, sizeof r->text, text);
	vt_advice_keep(r->command, sizeof r->command, command);
}

void vt_ready_redirect(struct vt_ready *r, const char *gone, const char *stand_in)
{
	vt_message(r->text, sizeof r->text, "%s",
		   VT_ADVICE(.text = r->text, .command = r->command, .host = gone, .gone = true,
			     .stand_in = stand_in));
	r->command[0] = '\0';
}

void vt_ready_merge(struct vt_ready *r, const struct vt_ready *other)
{
	vt_ready_note(r, other->state, other->cause, other->command, "%s", other->text);
	r->dependent = r->dependent || other->dependent;
	r->manual = r->manual || other->manual;
	r->bmc_only = r->bmc_only || other->bmc_only;
	if (other->hardware.known)
		r->hardware = other->hardware;
	if (other->live.cpu[0])
		r->live = other->live;
	if (other->failed_device[0])
		memcpy(r->failed_device, other->failed_device, sizeof r->failed_device);
	if (!vt_surroundings_same(&other->around, &(struct vt_surroundings){.wired = ""}))
		r->around = other->around;
	if (other->snapshots.count || other->snapshots.libvirts)
		r->snapshots = other->snapshots;
	if (other->job.kind != VT_JOB_NONE)
		r->job = other->job;
	if (other->takeover_s > r->takeover_s)
		r->takeover_s = other->takeover_s;
}

/* Only a real verdict includes the kind of processor. */
bool vt_ready_is_verdict(const struct vt_ready *r)
{
	return r->state == VT_READY_DOUBT ? r->live.cpu[0] != '\0'
					  : r->state != VT_READY_UNREPORTED;
}

bool vt_ready_same(const struct vt_ready *a, const struct vt_ready *b)
{
	return a->state == b->state && a->cause == b->cause && a->dependent == b->dependent &&
	       vt_job_same(&a->job, &b->job) && a->manual == b->manual &&
	       a->bmc_only == b->bmc_only && a->takeover_s == b->takeover_s &&
	       strcmp(a->text, b->text) == 0 && strcmp(a->command, b->command) == 0 &&
	       strcmp(a->live.obstacle, b->live.obstacle) == 0 &&
	       strcmp(a->live.cpu, b->live.cpu) == 0 && a->live.own_cpu == b->live.own_cpu &&
	       strcmp(a->failed_device, b->failed_device) == 0 &&
	       vt_snapshots_same(&a->snapshots, &b->snapshots) &&
	       vt_surroundings_same(&a->around, &b->around) &&
	       memcmp(&a->live.time, &b->live.time, sizeof a->live.time) == 0;
}

const char *vt_ready_word(enum vt_ready_state state)
{
	return states[state];
}

const char *vt_ready_line(const struct vt_ready *r, const char *host, char out[VT_READY_LINE])
{
	vt_message(out, VT_READY_LINE, "%s ready: %s",
		   r->state == VT_READY_NO ? "not" : "may not be",
		   VT_ADVICE(.text = r->text, .command = r->command, .host = host));
	return out;
}

void vt_ready_put(const struct vt_ready *r, struct vt_kv *kv)
{
	vt_job_put(&r->job, kv);
	if (r->state == VT_READY_UNREPORTED)
		return;
	/* Release 0.5.0 would wait for that doubt's end, and never finish an update. */
	vt_kv_add(kv, "ready", "%s",
		  states[vt_ready_is_only_untested(r) ? VT_READY_YES : r->state]);
	vt_kv_add(kv, "ready-takeover_s", "%ld", r->takeover_s);
	if (r->checking)
		vt_kv_add(kv, "ready-checking", "1");
	if (r->manual)
		vt_kv_add(kv, "ready-manual", "1");
	if (r->bmc_only)
		vt_kv_add(kv, "ready-bmc-only", "1");
	if (r->live.cpu[0])
		vt_kv_add(kv, "ready-cpu", "%s", r->live.cpu);
	if (r->live.own_cpu)
		vt_kv_add(kv, "ready-own-cpu", "1");
	if (r->live.obstacle[0])
		vt_kv_add(kv, "ready-no-live", "%s", r->live.obstacle);
	if (r->failed_device[0])
		vt_kv_add(kv, "ready-device", "%s", r->failed_device);
	vt_surroundings_put(&r->around, kv);
	vt_snapshots_put_sum(&r->snapshots, kv);
	vt_move_time_put(&r->live.time, kv);
	if (r->state == VT_READY_YES)
		return;
	vt_kv_add(kv, "ready-cause", "%s", causes[r->cause]);
	vt_kv_add(kv, "ready-dependent", "%d", r->dependent);
	vt_kv_add(kv, "ready-text", "%s", r->text);
	vt_kv_add(kv, "ready-command", "%s", r->command);
}

static const char *value_of(const struct vt_kv *kv, const char *prefix, const char *name)
{
	char key[64];
	snprintf(key, sizeof key, "%sready%s", prefix, name);
	const char *value = vt_kv_get(kv, key);
	return value ? value : "";
}

void vt_ready_take(struct vt_ready *r, const struct vt_kv *kv, const char *prefix)
{
	char key[64];
	*r = (struct vt_ready){.state = VT_READY_UNREPORTED};
	/* An unknown state from a later release counts as a doubt. */
	enum vt_ready_state state = vt_name_index(states, value_of(kv, prefix, ""), VT_READY_DOUBT);
	enum vt_ready_cause cause =
	    vt_name_index(causes, value_of(kv, prefix, "-cause"), VT_READY_HOST);
	vt_ready_note(r, cause == VT_READY_UNTESTED ? VT_READY_DOUBT : state, cause,
		      value_of(kv, prefix, "-command"), "%s", value_of(kv, prefix, "-text"));
	r->dependent = value_of(kv, prefix, "-dependent")[0] == '1';
	r->checking = value_of(kv, prefix, "-checking")[0] == '1';
	r->manual = value_of(kv, prefix, "-manual")[0] == '1';
	r->bmc_only = value_of(kv, prefix, "-bmc-only")[0] == '1';
	r->live.own_cpu = value_of(kv, prefix, "-own-cpu")[0] == '1';
	snprintf(r->live.cpu, sizeof r->live.cpu, "%s", value_of(kv, prefix, "-cpu"));
	snprintf(r->live.obstacle, sizeof r->live.obstacle, "%s", value_of(kv, prefix, "-no-live"));
	vt_text_line(r->failed_device, sizeof r->failed_device, value_of(kv, prefix, "-device"));
	r->around = vt_surroundings_take(kv, prefix);
	vt_hardware_take(&r->hardware, kv, prefix);
	vt_snapshots_take(&r->snapshots, kv, prefix);
	r->job = vt_job_take(kv, prefix);
	r->live.time = vt_move_time_take(kv, prefix);
	snprintf(key, sizeof key, "%sready-takeover_s", prefix);
	r->takeover_s = vt_kv_long(kv, key, 0);
}
