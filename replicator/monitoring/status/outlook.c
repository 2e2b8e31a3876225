// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/outlook.h"

#include "base/text/advice.h"

static void put_cause(FILE *out, const struct status_host *h)
{
	fprintf(out, ": %s",
		VT_ADVICE(.text = h->ready.text, .command = h->ready.command, .host = h->name));
}

/* Describes the failure of the host that does not have the VM. */
static void put_stay(FILE *out, const struct status_unit *unit, const struct status_host *gone,
		     const struct status_host *left)
{
	if (!status_is_primary(left) && unit->vm.state != VT_VM_OFF &&
	    gone->state == VT_MIRROR_UNKNOWN) {
		fprintf(out,
			"it is not known what becomes of %s, because %s does not tell its state",
			unit->name, gone->name);
	} else if (!status_is_primary(left) || !status_vm_is_up(unit)) {
		fprintf(out, "that changes nothing for %s, which does not run there", unit->name);
	} else if (left->state == VT_MIRROR_ALONE) {
		fprintf(out, "%s keeps running on %s alone", unit->name, left->name);
	} else if (left->ready.dependent) {
		fprintf(out, "%s stands still on %s", unit->name, left->name);
		if (left->ready.cause == VT_READY_CLUSTER)
			put_cause(out, left);
	} else {
		fprintf(out, "%s keeps running on %s, and its writes wait until %s is fenced",
			unit->name, left->name, gone->name);
	}
}

static void put_start(FILE *out, const struct status_unit *unit, const struct status_host *gone,
		      const struct status_host *left)
{
	if (left->ready.manual)
		fprintf(out,
			"%s starts on %s when you run `vmtwin force-primary %s` there (failover = "
			"manual)",
			unit->name, left->name, unit->name);
	else if (left->ready.takeover_s > 0 && unit->neighbours > 0)
		fprintf(out,
			"%s starts on %s after about %ld s, or %ld s if it is the last of %u VMs",
			unit->name, left->name, left->ready.takeover_s,
			status_takeover_all_s(unit, left), unit->neighbours + 1);
	else if (left->ready.takeover_s > 0)
		fprintf(out, "%s starts on %s after about %ld s", unit->name, left->name,
			left->ready.takeover_s);
	else
		fprintf(out, "%s starts on %s", unit->name, left->name);
	/* Even mode sync promises no more, as QEMU keeps qcow2's tables in memory until a flush. */
	fputs(gone->mode == VT_ASYNC ? ", and its last writes may be lost (mode async)"
				     : ", and nothing is lost that its guest has flushed",
	      out);
	if (left->ready.bmc_only)
		fprintf(out, ". But if %s loses its power, %s stays down until a person comes",
			gone->name, unit->name);
}

static void put_takeover(FILE *out, const struct status_unit *unit, const struct status_host *gone,
			 const struct status_host *left)
{
	bool astray = gone->ready.state == VT_READY_NO && gone->ready.cause == VT_READY_DATA;
	if (left->state != VT_MIRROR_SECOND || left->uptodate != 1) {
		fprintf(out,
			"%s stays down until %s is back, because %s has no copy that is up to date",
			unit->name, gone->name, left->name);
	} else if (astray) {
		fprintf(out, "%s can't run on %s with all its data", unit->name, left->name);
		put_cause(out, gone);
	} else if (left->ready.state > VT_READY_YES) {
		fprintf(out, "%s %s not start on %s", unit->name,
			left->ready.state == VT_READY_NO ? "does" : "may", left->name);
		put_cause(out, left);
	} else if (left->colour != VT_GREEN || left->ready.state == VT_READY_UNREPORTED) {
		fprintf(out, "it is not certain that %s starts on %s, which %s", unit->name,
			left->name,
			left->colour != VT_GREEN ? "is not green" : "has not been checked yet");
	} else if (unit->vm.state == VT_VM_OFF) {
		fprintf(out, "%s stays off, and %s has its data", unit->name, left->name);
	} else {
		put_start(out, unit, gone, left);
	}
}

void status_print_failure_outlook(FILE *out, const struct status_unit *unit, int failing)
{
	const struct status_host *gone = &unit->host[failing], *left = &unit->host[!failing];
	if (!gone->name[0] || !left->name[0] || gone->gone || unit->vm.wait)
		return;
	fprintf(out, "If %s fails now, ", gone->name);
	if (status_is_primary(gone))
		put_takeover(out, unit, gone, left);
	else
		put_stay(out, unit, gone, left);
	fputs(".\n", out);
}
