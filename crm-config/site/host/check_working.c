// SPDX-License-Identifier: GPL-2.0-or-later
/* Evaluates the needs of a domain that exist but may not work, or that cannot be verified. */
#include <stdio.h>
#include <string.h>

#include "base/process/answer.h"
#include "crm-config/site/host/parts.h"
#include "vm/definition/kinds.h"

void host_check_working(const struct host_audit *j, const struct vt_unitconf *u,
			const struct host_domain *d, const struct host_need *n, const char *subject)
{
	struct vt_surroundings *around = j->ready ? &j->ready->around : NULL;
	if (around && n->uplink == HOST_UPLINK_WIRED)
		host_word_add(around->wired, sizeof around->wired, n->name);
	if (around && n->uplink == HOST_UPLINK_NONE)
		host_word_add(around->isolated, sizeof around->isolated, n->name);
	if (n->uplink == HOST_UPLINK_DEAD)
		host_report_unready(j, VT_READY_DOUBT, VT_READY_HOST, "",
				    "%s: %.100s has no uplink with a carrier on %s, or is switched "
				    "off, so the guest reaches no other machine there; check `ip "
				    "link`, the cable and the switch",
				    subject, n->name, host_here(j));
	if (n->no_iommu)
		host_report_unready(j, VT_READY_NO, VT_READY_HOST, "",
				    "%s: %.100s has no IOMMU on %s: the VM can't start; switch "
				    "that on in the firmware and on the kernel's command line",
				    subject, n->name, host_here(j));
	if (n->kind == DEF_SERVER && n->here == TRISTATE_NO)
		host_report_unready(j, VT_READY_DOUBT, VT_READY_HOST, "",
				    "%s: %s gets no connection to %.300s, and the VM does not "
				    "start without it; check that server, its name and the "
				    "firewalls",
				    subject, host_here(j), n->name);
	if (n->kind == DEF_ZONE && n->here == TRISTATE_NO)
		host_report_unready(j, VT_READY_DOUBT, VT_READY_HOST, "",
				    "%s: %.300s is not on %s, so the guest's clock would show UTC "
				    "there; install tzdata or tzdata-legacy, or correct <clock> "
				    "(`%s`)",
				    subject, n->name, host_here(j),
				    VT_SHELL("virsh", "edit", vt_domain(d->uuid, u->domain)));
}

void host_check_answers(const struct host_audit *j, const struct vt_unitconf *u,
			const struct host_domain *d)
{
	const struct host_hanging *medium = &d->hanging_medium;
	if (d->hanging_file.path[0])
		host_report_unready(j, VT_READY_NO, VT_READY_HOST, "",
				    "domain %s needs %.300s, whose share does not answer on %s "
				    "within %d s: the VM can't start; check the server of that "
				    "share (`findmnt` names it)",
				    u->domain, d->hanging_file.path, host_here(j), VT_ANSWER_S);
	if (!medium->path[0])
		return;
	const char *eject = VT_SHELL("virsh", "change-media", vt_domain(d->uuid, u->domain),
				     medium->drive, "--eject", "--config");
	host_report_unready(j, VT_READY_DOUBT, VT_READY_HOST, d->running ? eject : "",
			    "drive %s of domain %s has %.300s, whose share does not answer on %s: "
			    "the VM would start with an empty drive; check the server of that "
			    "share, or eject the medium%s",
			    medium->drive, u->domain, medium->path, host_here(j),
			    d->running ? ""
				       : VT_WORD(" on the host that has the VM (`%s`)", eject));
}

const char *host_doubt_text(const struct host_domain *d, const struct host_need *doubt,
			    const char *domain, char out[VT_READY_TEXT])
{
	char record[VT_READY_TEXT] = "";
	if (doubt->kind != DEF_DOUBT || doubt->tried)
		return NULL;
	/* The command replaces the whole record. */
	for (const struct host_need *n = d->need; n < d->need + d->needs; n++)
		if (n->tried || n == doubt)
			host_word_add(record, sizeof record, n->name);
	vt_message(out, VT_READY_TEXT,
		   "domain %s has %s, which %s. vmtwin cannot tell whether the VM would work on "
		   "both hosts. Change it (`%s`), or try a restart on the other host, and record "
		   "that it works (`%s`). Type either on the host that has the VM",
		   domain, doubt->name, doubt->reason,
		   VT_SHELL("virsh", "edit", vt_domain(d->uuid, domain)),
		   VT_SHELL("virsh", "metadata", vt_domain(d->uuid, domain), DEF_TRIED_URI,
			    "--config", "--key", "vmtwin", "--set",
			    VT_WORD("<tried>%s</tried>", record)));
	return out;
}

/* Where the VM runs, it has shown that it can, so a doubt is only a warning there. */
void host_check_doubts(const struct host_audit *j, const struct vt_unitconf *u,
		       const struct host_domain *d)
{
	char text[VT_READY_TEXT];
	for (const struct host_need *n = d->need; n < d->need + d->needs; n++) {
		if (!host_doubt_text(d, n, u->domain, text))
			continue;
		if (d->running)
			report_finding(j->out, FINDING_WARNING, "%s", text);
		else
			host_report_unready(j, VT_READY_DOUBT, VT_READY_HOST, "", "%s", text);
	}
}

void host_check_zone(const struct host_audit *j, const struct vt_unitconf *u,
		     const struct host_domain *d)
{
	const struct vt_zone *own = &j->host->own.zone;
	const struct vt_zone *other =
	    j->peer->facts ? &j->peer->facts->zone : &j->host->cluster.peer_zone;
	char text[VT_READY_TEXT];
	if (!d->local_time)
		return;
	if (j->ready)
		j->ready->around.zone = *own;
	if (vt_zones_differ(own, other))
		report_finding(j->out, FINDING_WARNING,
			       "%s; give both hosts the same with `timedatectl set-timezone`",
			       vt_zones_text(u->domain, "this host", own, host_other_host(j, u),
					     other, text, sizeof text));
}
