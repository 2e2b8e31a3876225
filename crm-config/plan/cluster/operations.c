// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Checks the units' resources: the timeouts of their operations, what happens when one fails, and
 * that a VM starts only on a promoted copy.
 */
#include <stdio.h>
#include <string.h>

#include "protocol/core/core.h"
#include "crm-config/plan/cluster/parts.h"

#define OCF_LONG_MS 150000 /* ra/ocf/ocf.h */
#define VM_HELD_MS 5000	   /* FAIL_HELD_MS of ra/vm/stop/stop.c */
#define VM_STOP_ADVISED_MS 120000
#define DRBD_STOP_ADVISED_MS 100000

static bool is_of(const struct config_resource *r, const struct vt_unitconf *u)
{
	if (r->drbd && !u->drbd)
		return false;
	return strcmp(u->name, r->unit) == 0 ||
	       (!r->unit[0] && u->drbd && strcmp(u->name, r->id) == 0);
}

const struct vt_unitconf *config_unit_of(const struct config_facts *f,
					 const struct config_resource *r)
{
	for (unsigned i = 0; i < f->units; i++)
		if (is_of(r, &f->unit[i]))
			return &f->unit[i];
	return NULL;
}

/* Formats a text such as "stop timeout of vm1 = 20 s (Pacemaker's own: the CIB names none)". */
static void op_text(const struct config_facts *f, const struct config_resource *r, const char *op,
		    uint32_t ms, char *out, size_t cap)
{
	char seconds[CONFIG_SECONDS_TEXT];
	const char *origin = "";
	if (ms == 0)
		origin = f->cib->op_default_set ? " (from op_defaults)"
						: " (Pacemaker's own: the CIB names none)";
	snprintf(out, cap, "%s timeout of %s = %s s%s", op, r->id,
		 config_seconds(ms ? ms : f->cib->op_default_ms, seconds), origin);
}

static void check_promote(const struct config_facts *f, const struct config_resource *r,
			  const struct vt_unitconf *u, struct findings *out)
{
	struct config_sum s = {.ms = 0}, fence;
	char what[256], share_text[CONFIG_SECONDS_TEXT];
	uint32_t ms = r->promote_ms ? r->promote_ms : f->cib->op_default_ms;
	uint64_t share = (uint64_t)ms * CONFIG_PROMOTE_SHARE / 100;
	config_sum_add(&s, "reconnect", CORE_RECONNECT_MS);
	config_sum_add(&s, "outdate_timeout_ms", u->outdate_timeout_ms);
	if (config_uses_vmtwin(f)) {
		config_fence_sum(f, &fence);
		config_sum_add(&s, "fencing", fence.ms);
	}
	config_sum_end(&s);
	op_text(f, r, "promote", r->promote_ms, what, sizeof what);
	config_seconds(share, share_text);
	if (share < s.ms)
		report_finding(out, FINDING_WARNING,
			       "%s, of which vmtwind may use 0.85, %s s, but a promotion that has "
			       "to wait for fencing takes %s: it would fail, and be tried again; "
			       "`pcs resource update %s op promote timeout=%llus`",
			       what, share_text, s.text, r->id,
			       (unsigned long long)((s.ms * 100 / CONFIG_PROMOTE_SHARE + 999) /
						    1000));
	else
		report_finding(out, FINDING_OK, "%s: 0.85 of it = %s s >= %s", what, share_text,
			       s.text);
}

static void check_mirror_ends(const struct config_facts *f, const struct config_resource *r,
			      struct findings *out)
{
	static const char *const names[] = {"demote", "stop"};
	const uint32_t given[] = {r->demote_ms, r->stop_ms};
	for (int i = 0; i < 2; i++) {
		struct config_sum s = {.ms = 0};
		char what[256];
		uint32_t ms = given[i] ? given[i] : f->cib->op_default_ms;
		config_sum_add(&s, "drain", CORE_DRAIN_MS);
		config_sum_add(&s, "leave", CORE_LEAVE_MS);
		config_sum_end(&s);
		op_text(f, r, names[i], given[i], what, sizeof what);
		if ((uint64_t)ms * 6 / 10 < s.ms) /* WORKER_SHARE of ra/mirror/stop.c */
			report_finding(out, FINDING_WARNING,
				       "%s, but six tenths of it must cover %s; if the %s fails, "
				       "its host is fenced: `pcs resource update %s op %s "
				       "timeout=60s`",
				       what, s.text, names[i], r->id, names[i]);
	}
}

static void check_drbd_stop(const struct config_facts *f, const struct config_resource *r,
			    struct findings *out)
{
	char what[256];
	op_text(f, r, "stop", r->stop_ms, what, sizeof what);
	if ((r->stop_ms ? r->stop_ms : f->cib->op_default_ms) < DRBD_STOP_ADVISED_MS)
		report_finding(out, FINDING_WARNING,
			       "%s, but DRBD's agent needs 100 s, and if the stop fails, its host "
			       "is fenced; `pcs resource update %s op stop timeout=100s`",
			       what, r->id);
}

/*
 * Returns the part of the stop timeout that the vm agent reserves (ra/vm/stop/stop.c): a fifth to
 * end the VM by force, and some time for writes that are held.
 */
static uint32_t kept_ms(uint32_t stop_ms)
{
	uint32_t force_ms = (stop_ms < OCF_LONG_MS ? stop_ms : OCF_LONG_MS) / 5,
		 held_ms = stop_ms / 10;
	return force_ms + (held_ms < VM_HELD_MS ? held_ms : VM_HELD_MS);
}

static void check_vm_stop(const struct config_facts *f, const struct config_resource *r,
			  struct findings *out)
{
	char what[256], guest[CONFIG_SECONDS_TEXT], kept[CONFIG_SECONDS_TEXT];
	uint32_t ms = r->stop_ms ? r->stop_ms : f->cib->op_default_ms, guest_ms = ms - kept_ms(ms);
	bool tries = r->guest_ms && r->guest_ms < guest_ms;
	config_seconds(tries ? r->guest_ms : guest_ms, guest);
	config_seconds(kept_ms(ms), kept);
	op_text(f, r, "stop", r->stop_ms, what, sizeof what);
	if (ms < VM_STOP_ADVISED_MS)
		report_finding(out, FINDING_WARNING,
			       "%s: the guest has %s s to shut down (%s s are reserved for "
			       "stopping it by force) and is then switched off, and if the stop "
			       "fails, its host is fenced; `pcs resource update %s op stop "
			       "timeout=%us`",
			       what, guest, kept, r->id, CONFIG_VM_STOP_MS / 1000);
	else if (tries)
		report_finding(out, FINDING_OK,
			       "%s: the guest has %s s to shut down, which is stop_tries x "
			       "stop_interval; without stop_tries it has the whole time",
			       what, guest);
	else
		report_finding(out, FINDING_OK, "%s: the guest has %s s to shut down%s", what,
			       guest,
			       ms < CONFIG_VM_STOP_MS ? "; a Windows server that installs updates "
							"needs longer (timeout=900s)"
						      : "");
}

/*
 * Settings that let Pacemaker start a resource while it may still run elsewhere: before its host is
 * fenced, or after a stop that failed.
 */
static void check_start(const struct config_resource *r, struct findings *out)
{
	if (strcmp(r->requires, "quorum") == 0 || strcmp(r->requires, "nothing") == 0)
		report_finding(out, FINDING_ERROR,
			       "requires = %s of %s: Pacemaker starts it 0 s after a host is lost, "
			       "without waiting for its fencing; `pcs resource meta %s "
			       "requires=fencing`",
			       r->requires, r->id, r->id);
}

/* pcs replaces the whole operation, so the recommended command has to repeat its timeout. */
static const char *keep_timeout(uint32_t ms, char *out, size_t cap)
{
	snprintf(out, cap, ms % 1000 ? " timeout=%ums" : " timeout=%us",
		 ms % 1000 ? ms : ms / 1000);
	return ms ? out : "";
}

/* own is the operation's own on-fail, and ms is its timeout. */
static void check_on_fail(const struct config_facts *f, const struct config_resource *r,
			  const char *op, const char *own, uint32_t ms, struct findings *out)
{
	char timeout[32];
	const char *does =
	    r->mirror
		? "a copy that could not be demoted or stopped is promoted on the other host too"
		: "a VM that could not be stopped is started on the other host too";
	if (strcmp(own[0] ? own : f->cib->op_default_on_fail, "ignore") != 0)
		return;
	if (own[0])
		report_finding(out, FINDING_ERROR,
			       "on-fail = ignore of the %s of %s: %s; `pcs resource update %s op "
			       "%s on-fail=fence%s`",
			       op, r->id, does, r->id, op,
			       keep_timeout(ms, timeout, sizeof timeout));
	else
		report_finding(out, FINDING_ERROR,
			       "on-fail = ignore of the %s of %s (from op_defaults): %s; `pcs "
			       "resource op defaults update on-fail=`",
			       op, r->id, does);
}

static void check_failures(const struct config_facts *f, const struct config_resource *r,
			   struct findings *out)
{
	check_on_fail(f, r, "stop", r->stop_on_fail, r->stop_ms, out);
	if (r->mirror)
		check_on_fail(f, r, "demote", r->demote_on_fail, r->demote_ms, out);
}

static void check_rules(const struct config_facts *f, struct findings *out)
{
	if (f->cib->rules)
		report_finding(out, FINDING_WARNING,
			       "set %s%s: values that depend on a rule are not checked here, but "
			       "fencing that is off at times is an error; make sure that the set "
			       "does not change fencing or the units' resources: `cibadmin -Q -A "
			       "\"//*[@id='%s']\"`",
			       f->cib->ruled, f->cib->rules > 1 ? ", and others with a rule" : "",
			       f->cib->ruled);
}

/* Without these constraints the VM could start on a copy that is not promoted, and may be old. */
static void check_bound(const struct config_resource *vm, struct findings *out)
{
	if (vm->copy[0] && !vm->together)
		report_finding(out, FINDING_ERROR,
			       "%s and %s: no colocation (with the role Promoted, INFINITY) keeps "
			       "the VM where its copy is promoted: it could start on an old one; "
			       "`pcs constraint colocation add %s with Promoted %s score=INFINITY`",
			       vm->id, vm->copy, vm->id, vm->copy);
	if (vm->copy[0] && !vm->after)
		report_finding(out, FINDING_ERROR,
			       "%s and %s: no order (mandatory) starts the VM after the promotion: "
			       "it could start before its copy may be used; `pcs constraint order "
			       "promote %s then start %s`",
			       vm->id, vm->copy, vm->copy, vm->id);
	else if (vm->copy[0] && !vm->before)
		report_finding(out, FINDING_WARNING,
			       "%s and %s: no order stops the VM before the demotion: its guest "
			       "could lose its disk while it shuts down; `pcs constraint order "
			       "stop %s then demote %s symmetrical=false`",
			       vm->id, vm->copy, vm->id, vm->copy);
}

static void check_resource(const struct config_facts *f, const struct config_resource *r,
			   const struct vt_unitconf *u, struct findings *out)
{
	if (r->drbd) {
		check_drbd_stop(f, r, out);
	} else if (!r->mirror) {
		check_vm_stop(f, r, out);
		check_bound(r, out);
	} else {
		check_promote(f, r, u, out);
		check_mirror_ends(f, r, out);
	}
}

void config_check_operations(const struct config_facts *f, struct findings *out)
{
	check_rules(f, out);
	for (unsigned i = 0; i < f->cib->resources; i++) {
		const struct config_resource *r = &f->cib->resource[i];
		const struct vt_unitconf *u = config_unit_of(f, r);
		if (r->drbd && !u)
			continue; /* this DRBD resource belongs to no unit of this host */
		check_start(r, out);
		check_failures(f, r, out);
		if (!u && r->unit[0])
			report_finding(out, FINDING_WARNING,
				       "resource %s belongs to unit '%s', which has no file on "
				       "this host: it can't run here; copy the file from the other "
				       "host",
				       r->id, r->unit);
		if (u && u < f->unit + f->named)
			check_resource(f, r, u, out);
	}
}
