// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/stop/shutdown.h"

#include <errno.h>
#include <glib.h>
#include <libvirt/virterror.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>

#include "vm/running/quiesce.h"

#define POLL_MS 200
#define GIVE_UP_POLL_MS 1000 /* between checks of whether waiting still makes sense */
#define WAKE_MS 10000	     /* for libvirt and QEMU to resume a guest */
#define SETTLE_MS 1000	     /* a write that failed is tried again at once, and fails again */

/* ---- requests -------------------------------------------------------------------------------- */

/*
 * One call at a time, in a thread of its own: with a guest agent it lasts until the guest has
 * ended, 60 s at the most, and libvirt presses the power button (ACPI) only after that.
 */
struct request {
	virDomainPtr dom;
	bool button; /* by ACPI, whatever the agent does */
	_Atomic bool under_way;
	char refusal[256]; /* of the last call; to be read when none is under way */
};

struct asking {
	struct request first, button; /* the second is for while the first is under way */
	long count;
	char refusal[256]; /* the last one that was logged */
};

static void *call(void *arg)
{
	struct request *r = arg;
	int rc;
	if (r->button)
		rc = virDomainShutdownFlags(r->dom, VIR_DOMAIN_SHUTDOWN_ACPI_POWER_BTN);
	else
		rc = virDomainShutdown(r->dom);
	/* VIR_ERR_OPERATION_INVALID means that the domain is off already. */
	bool refused = rc != 0 && virGetLastErrorCode() != VIR_ERR_OPERATION_INVALID;
	snprintf(r->refusal, sizeof r->refusal, "%s", refused ? virGetLastErrorMessage() : "");
	virDomainFree(r->dom);
	r->under_way = false;
	return NULL;
}

static void begin(struct request *r, virDomainPtr dom)
{
	pthread_t thread;
	r->dom = dom;
	r->under_way = true;
	virDomainRef(dom); /* the thread may outlast the stop */
	int rc = pthread_create(&thread, NULL, call, r);
	if (rc == 0) {
		pthread_detach(thread); /* ends with the process at the latest */
		return;
	}
	virDomainFree(dom);
	snprintf(r->refusal, sizeof r->refusal, "can't start a thread: %s", strerror(rc));
	r->under_way = false;
}

/* A refusal is logged once, not every few seconds. */
static void log_refusal(const struct vm *vm, struct asking *a)
{
	if (a->first.under_way || strcmp(a->first.refusal, a->refusal) == 0)
		return;
	snprintf(a->refusal, sizeof a->refusal, "%s", a->first.refusal);
	if (a->refusal[0])
		ocf_log(vm->run, "warning", "domain %s can't be asked to shut down: %s", vm->domain,
			a->refusal);
}

static void ask(struct vm *vm, struct asking *a, virDomainPtr dom)
{
	a->count++;
	guard_doing(vm->note, "asking domain %s to shut down (request %ld)", vm->domain, a->count);
	log_refusal(vm, a);
	/* A request that waits in libvirt behind a hanging agent would end the VM's next boot. */
	if (!a->first.under_way && !vm_quiesce_is_marked(vm->unit))
		begin(&a->first, dom);
	else if (!a->button.under_way)
		begin(&a->button, dom);
}

struct waking {
	virDomainPtr dom;
	bool asleep;
	_Atomic bool under_way;
	char refusal[256];
};

static void *resume(void *arg)
{
	struct waking *w = arg;
	int rc;
	if (w->asleep)
		rc = virDomainPMWakeup(w->dom, 0);
	else
		rc = virDomainResume(w->dom);
	snprintf(w->refusal, sizeof w->refusal, "%s", rc != 0 ? virGetLastErrorMessage() : "");
	virDomainFree(w->dom);
	w->under_way = false;
	return NULL;
}

/* ---- waiting --------------------------------------------------------------------------------- */

bool vm_is_active(enum vm_seen seen)
{
	return seen != VM_NONE && seen != VM_OFF;
}

/* Returns true if the guest may still receive a request to shut down. */
static bool may_end_itself(enum vm_seen seen)
{
	return seen == VM_RUNNING || seen == VM_IN_JOB;
}

enum vm_seen vm_wait_off(struct vm *vm, virDomainPtr dom, int limit_ms, const char **what,
			 struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	for (;;) {
		guard_alive(vm->note, VM_HANG_MS);
		enum vm_seen seen = vm_state(dom, what, fail);
		if (!vm_is_active(seen) || seen == VM_UNKNOWN || vt_boottime_ns() >= end_ns)
			return seen;
		poll(NULL, 0, POLL_MS);
	}
}

enum vm_seen vm_wake(struct vm *vm, virDomainPtr dom, int limit_ms, const char **what,
		     struct vt_fail *fail)
{
	pthread_t thread;
	uint64_t end_ns = vt_boottime_in_ms(limit_ms < WAKE_MS ? limit_ms : WAKE_MS);
	struct waking *w = g_new(struct waking, 1);
	*w = (struct waking){.dom = dom, .asleep = vm_is_asleep(dom), .under_way = true};
	guard_doing(vm->note, "resuming domain %s", vm->domain);
	virDomainRef(dom);
	if (pthread_create(&thread, NULL, resume, w) != 0) {
		virDomainFree(dom);
		g_free(w);
		return vm_state(dom, what, fail);
	}
	pthread_detach(thread);
	while (w->under_way && vt_boottime_ns() < end_ns)
		poll(NULL, 0, POLL_MS);
	if (w->under_way || w->refusal[0])
		ocf_log(vm->run, "warning", "domain %s can't be resumed: %s", vm->domain,
			w->under_way ? "libvirt does not answer" : w->refusal);
	poll(NULL, 0, SETTLE_MS);
	enum vm_seen seen = vm_state(dom, what, fail);
	while (seen == VM_PAUSED && !w->refusal[0] && vt_boottime_ns() < end_ns) {
		poll(NULL, 0, POLL_MS);
		seen = vm_state(dom, what, fail);
	}
	if (!w->under_way) /* else the thread needs it until the process ends */
		g_free(w);
	return seen;
}

static enum vm_seen ask_until(struct vm *vm, struct asking *a, virDomainPtr dom,
			      const struct vm_shutdown_limits *p, const char **what,
			      struct vt_fail *fail)
{
	uint64_t begun_ns = vt_boottime_ns(), end_ns = vt_boottime_in_ms(p->limit_ms);
	uint64_t next_ns = 0;
	enum vm_seen seen = VM_RUNNING;
	for (int left_ms = p->limit_ms; may_end_itself(seen) && left_ms > 0;
	     left_ms = vt_ms_until(end_ns)) {
		if (vt_ms_until(next_ns) == 0) {
			if (vm->stop_tries != 0 && a->count >= vm->stop_tries)
				break;
			ask(vm, a, dom);
			next_ns = vt_boottime_in_ms(vm->stop_interval * 1000);
		}
		int wait_ms = vt_ms_until(next_ns < end_ns ? next_ns : end_ns);
		seen = vm_wait_off(vm, dom, wait_ms < GIVE_UP_POLL_MS ? wait_ms : GIVE_UP_POLL_MS,
				   what, fail);
		if (may_end_itself(seen) && p->give_up(vm, p, fail))
			return seen;
	}
	log_refusal(vm, a);
	if (may_end_itself(seen))
		vt_fail(fail, -ETIMEDOUT,
			"it was asked %ld times to shut down, but did not do so within %llu s%s%s",
			a->count,
			(unsigned long long)((vt_boottime_ns() - begun_ns) / (1000 * VT_NS_PER_MS)),
			a->refusal[0] ? "; libvirt: " : "", a->refusal);
	return seen;
}

enum vm_seen vm_shut_down(struct vm *vm, virDomainPtr dom, const struct vm_shutdown_limits *limits,
			  const char **what, struct vt_fail *fail)
{
	vm->asking = g_new0(struct asking, 1);
	vm->asking->button.button = true;
	return ask_until(vm, vm->asking, dom, limits, what, fail);
}
