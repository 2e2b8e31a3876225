// SPDX-License-Identifier: GPL-2.0-or-later
/* Evaluates the facts about a domain: its definition, machine type and memory. */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/paths.h"
#include "crm-config/site/host/parts.h"
#include "vm/running/live.h"
#include "vm/disks/restoring.h"

static void check_machine(const struct host_audit *j, const struct vt_unitconf *u,
			  const struct host_domain *d)
{
	const struct host_facts *own = &j->host->own, *other = j->peer->facts;
	bool passthrough = vm_cpu_is_hosts(d->cpu_mode);
	if (passthrough && other && own->cpu[0] && other->cpu[0] &&
	    strcmp(own->cpu, other->cpu) != 0)
		report_finding(j->out, FINDING_WARNING,
			       "CPU of domain %s is the host's own (%s), which is %s here but %s "
			       "on %s: after a failover the guest finds another CPU; choose a "
			       "model that both hosts have (<cpu mode='custom'>), or accept this",
			       u->domain, d->cpu_mode, own->cpu, other->cpu, other->host);
	else if (passthrough && !other)
		report_finding(j->out, FINDING_WARNING,
			       "CPU of domain %s is the host's own (%s): both hosts should have "
			       "the same; compare them by --peer-facts",
			       u->domain, d->cpu_mode);
	if (!d->machine[0] || !other || !other->machines[0])
		return;
	if (!host_word_in(other->machines, d->machine))
		report_finding(j->out, FINDING_ERROR,
			       "machine type of domain %s = %s, which QEMU on %s (%s) does not "
			       "have: the VM can't start there; install the same QEMU, or set an "
			       "older type",
			       u->domain, d->machine, other->host,
			       other->version[HOST_QEMU][0] ? other->version[HOST_QEMU]
							    : "unknown version");
	else
		report_finding(j->out, FINDING_OK,
			       "machine type of domain %s = %s, which %s has too", u->domain,
			       d->machine, other->host);
}

static void check_pages(const struct host_audit *j, const struct vt_unitconf *u,
			const struct host_domain *d)
{
	const struct host_pages *p = host_pages_of(&j->host->vms.memory, d);
	char command[VT_READY_TEXT] = "";
	if (p && p->coming <= p->free)
		return;
	if (p)
		VT_SHELL_TO(command, sizeof command, "virsh", "allocpages",
			    VT_WORD("%llu", (unsigned long long)p->size),
			    VT_WORD("%llu",
				    (unsigned long long)(p->count +
							 (p->coming - p->free - 1) / p->size + 1)));
	host_report_unready(j, p && d->memory_kib <= p->free ? VT_READY_DOUBT : VT_READY_NO,
			    VT_READY_HOST, command,
			    "huge pages of domain %s: %s has too few free ones for the VMs that "
			    "would come (%llu MiB); reserve them, also at boot",
			    u->domain, host_here(j),
			    (unsigned long long)((p ? p->coming : d->memory_kib) >> 10));
}

/*
 * Guests seldom use all their memory at once, so only the kernel's own refusal is certain. No text
 * has a number that changes all the time: each change is logged.
 */
static void check_memory(const struct host_audit *j, const struct vt_unitconf *u,
			 const struct host_domain *d)
{
	const struct host_memory *m = &j->host->vms.memory;
	if (m->total == 0 || (d->running && (!j->start || d->page_kib)))
		return;
	if (d->page_kib)
		check_pages(j, u, d);
	else if (d->memory_kib > m->total)
		host_report_unready(j, VT_READY_NO, VT_READY_HOST, "",
				    "memory of domain %s: it has %llu MiB, and %s only %llu MiB: "
				    "the VM can't start; give it less (`%s`)",
				    u->domain, (unsigned long long)(d->memory_kib >> 10),
				    host_here(j), (unsigned long long)(m->total >> 10),
				    VT_SHELL("virsh", "setmaxmem", vt_domain(d->uuid, u->domain),
					     "SIZE", "--config"));
	else if (m->coming > m->available)
		host_report_unready(j, VT_READY_DOUBT, VT_READY_HOST, "",
				    "memory of domain %s: the VMs that would come to %s have %llu "
				    "MiB, more than is available there (`free -m`); free some, or "
				    "give them less",
				    u->domain, host_here(j), (unsigned long long)(m->coming >> 10));
}

/* Checks the definition's file. Returns false if there is no definition to evaluate. */
static bool check_definition(const struct host_audit *j, const struct vt_unitconf *u,
			     const struct host_domain *d)
{
	char definition[HOST_DEFINITION_MAX];
	const char *directory = u->drbd ? VT_DOMAIN_DIR : u->directory;
	host_definition(u, definition);
	if (d->doubted)
		host_report_unready(j, VT_READY_NO, VT_READY_HOST, "",
				    "users other than root can change %s or its directory, so the "
				    "VM is not started from it; on the host that has the VM: `%s`",
				    definition,
				    VT_SHELL("chown", "root:root", directory, definition, VT_AND,
					     "chmod", "go-w", directory, definition, VT_AND,
					     "chmod", "a+x", directory));
	if (d->spoilt)
		host_report_unready(j, VT_READY_NO, VT_READY_HOST, "",
				    "definition of domain %s: %s can't be read (%s): the VM can't "
				    "be started from it; correct it on the host that has the "
				    "unit's files, or save libvirt's there: `%s`",
				    u->domain, definition, d->problem,
				    VT_SHELL("virsh", "dumpxml", vt_domain(d->uuid, u->domain),
					     "--inactive", "--security-info"));
	else if (d->unfilled && !j->ready)
		report_finding(j->out, FINDING_WARNING,
			       "domain %s cannot be checked yet: the first copy from %s brings its "
			       "definition; see `vmtwin status %s`",
			       u->domain, host_other_host(j, u), u->name);
	else if (d->problem[0] && !u->drbd) /* on DRBD that is reported with the volume */
		host_report_unready(j, j->ready ? VT_READY_NO : VT_READY_DOUBT, VT_READY_HOST, "",
				    "domain %s: %s can't be read (%s), and the VM is started from "
				    "that file; save its definition there on the host that has the "
				    "VM: `%s`",
				    u->domain, definition, d->problem,
				    VT_SHELL("virsh", "dumpxml", vt_domain(d->uuid, u->domain),
					     "--inactive", "--security-info"));
	return d->source != HOST_S_NONE;
}

/* virsh undefine is not offered as the remedy, because somebody must inspect that VM first. */
static void check_namesake(const struct host_audit *j, const struct vt_unitconf *u,
			   const struct host_domain *d)
{
	const char *other = d->namesake;
	if (strcmp(other, u->domain) == 0)
		host_report_unready(j, VT_READY_NO, VT_READY_HOST,
				    VT_SHELL("virsh", "domrename",
					     vt_domain(d->namesake_uuid, other),
					     VT_WORD("%s-old", other)),
				    "domain %s can't be defined on %s: libvirt there has another "
				    "VM of that name",
				    u->domain, host_here(j));
	else
		host_report_unready(j, VT_READY_NO, VT_READY_HOST, "",
				    "domain %s can't be defined on %s: its uuid is that of %s "
				    "there, which has other disks; give that a new uuid, or if "
				    "nobody needs it: `%s`",
				    u->domain, host_here(j), other,
				    VT_SHELL("virsh", "undefine",
					     vt_domain(d->namesake_uuid, other), "--keep-nvram",
					     "--keep-tpm"));
}

/* Returns true if the unit's job keeps the VM from starting. */
static bool check_job(const struct host_audit *j, const struct vt_unitconf *u,
		      const struct vt_job *job)
{
	char text[VT_JOB_TEXT];
	const char *noun = vt_jobs[job->kind].noun;
	if (j->ready)
		j->ready->job = *job;
	if (!vt_phase_has(job->phase, VT_PHASE_BLOCKS_START)) {
		if (vt_job_is_interrupted(job))
			report_finding(j->out, FINDING_WARNING, "domain %s: %s", u->domain,
				       vt_job_text(job, u->name, text));
		return false;
	}
	if (job->runs)
		host_report_unready(j, VT_READY_NO, VT_READY_DATA, "",
				    "a %s of domain %s is under way", noun, u->domain);
	else
		host_report_unready(j, VT_READY_NO, VT_READY_DATA, job->command,
				    "a %s of domain %s was interrupted, and the VM is not started "
				    "until it is finished",
				    noun, u->domain);
	host_record_start_obstacle(j, job->command, VT_WORD("its %s is half done", noun));
	return true;
}

static void check_snapshots(const struct host_audit *j, const struct vt_unitconf *u,
			    const struct vt_snapshots *line)
{
	char title[VT_SNAPSHOT_TEXT], text[VT_SNAPSHOT_TEXT];
	if (j->ready)
		j->ready->snapshots = *line;
	for (const struct vt_snapshot *s = line->item; s < line->item + line->count; s++)
		if (!s->time || vt_snapshot_is_old(s, time(NULL)))
			report_finding(j->out, FINDING_WARNING, "%s of domain %s: %s",
				       vt_snapshot_title(line, s, title), u->domain,
				       vt_snapshot_text(line, s, u->name, time(NULL), text));
}

/* Neither keeps the VM from starting, but each is work of a person that the VM does not have. */
static void check_leftovers(const struct host_audit *j, const struct vt_unitconf *u,
			    const struct host_domain *d)
{
	const char *unused = VT_WORD("%s/" VM_UNUSED_DIR, u->directory);
	if (d->unsaved)
		host_report_unready(j, VT_READY_DOUBT, VT_READY_HOST,
				    VT_SHELL("virsh", "undefine",
					     vt_domain(d->libvirt_uuid, u->domain), "--keep-nvram",
					     "--keep-tpm", "--snapshots-metadata",
					     "--checkpoints-metadata"),
				    "libvirt's definition of domain %s was changed on %s, and the "
				    "unit does not have that change; drop this copy, and if you "
				    "want "
				    "the change, then make it again on the host that is PRIM",
				    u->domain, host_here(j));
	if (d->abandoned[0])
		host_report_unready(
		    j, VT_READY_DOUBT, VT_READY_HOST, "",
		    "domain %s no longer uses %.300s, which has data that its guest "
		    "wrote after a snapshot; copy what you need of it, and then put "
		    "it aside on the host that is PRIM: `%s`",
		    u->domain, d->abandoned,
		    VT_SHELL("mkdir", "-p", unused, VT_AND, "mv", d->abandoned, unused));
}

void host_check_domain(const struct host_audit *j, unsigned number, const struct host_domain *d)
{
	const struct vt_unitconf *u = &j->f->unit[number];
	if (d->autostart == TRISTATE_YES)
		config_advise(j->out, FINDING_ERROR,
			      VT_SHELL("virsh", "autostart", vt_domain(d->libvirt_uuid, u->domain),
				       "--disable"),
			      "autostart of domain %s is on: libvirt would start it without asking "
			      "the cluster",
			      u->domain);
	else if (d->autostart == TRISTATE_NO)
		report_finding(j->out, FINDING_OK, "autostart of domain %s is off", u->domain);
	/* The check reports this once for all units, so only readiness needs it here. */
	if (d->fuse_forbidden && j->ready)
		host_report_unready(j, VT_READY_NO, VT_READY_HOST, HOST_ALLOW_FUSE,
				    "SELinux on %s does not let VMs use files on FUSE: domain %s "
				    "can't open its disks there",
				    host_here(j), u->domain);
	if (d->run_full)
		host_report_unready(j, VT_READY_NO, VT_READY_HOST, "du -xh -d 2 /run",
				    "/run on %s is nearly full, so libvirt cannot start domain %s "
				    "there; delete what fills it",
				    host_here(j), u->domain);
	bool is_blocked = check_job(j, u, &d->job);
	check_snapshots(j, u, &d->snapshots);
	if (d->refused[0])
		host_record_start_obstacle(j, "", d->refused);
	if (d->only_copy.text[0])
		host_report_unready(j, VT_READY_NO, VT_READY_DATA, d->only_copy.command, "%s",
				    d->only_copy.text);
	if (is_blocked || !check_definition(j, u, d))
		return;
	host_check_vdisks(j, number, d);
	host_check_needs(j, u, d);
	check_leftovers(j, u, d);
	if (d->refused[0])
		host_report_unready(j, VT_READY_NO, VT_READY_DATA, "", "%s", d->refused);
	if (d->namesake[0])
		check_namesake(j, u, d);
	if (d->unfit[0])
		host_report_unready(j, VT_READY_NO, VT_READY_HOST, "",
				    "domain %s can't start on %s: %s; install the same QEMU and "
				    "firmware on both hosts, or choose what both have (`%s`)",
				    u->domain, host_here(j), d->unfit,
				    VT_SHELL("virsh", "edit", vt_domain(d->uuid, u->domain)));
	if (d->live_unknown)
		host_report_unready(j, VT_READY_DOUBT, VT_READY_HOST, "",
				    "domain %s: it is unknown which disks it runs with on %s; see "
				    "`%s`",
				    u->domain, host_here(j),
				    VT_SHELL("virsh", "dumpxml", vt_domain(d->uuid, u->domain)));
	if (d->unanswered)
		host_report_unready(j, VT_READY_DOUBT, VT_READY_HOST, "",
				    "domain %s: libvirt on %s does not list its networks, secrets, "
				    "filters or pools; see `journalctl -u %s`",
				    u->domain, host_here(j), vt_libvirt_daemon());
	check_machine(j, u, d);
	host_check_zone(j, u, d);
	if (j->ready)
		memcpy(j->ready->around.keys, d->keys, sizeof d->keys);
	check_memory(j, u, d);
}

void host_check_domains(const struct host_audit *j)
{
	const struct host_vms *v = &j->host->vms;
	if (v->progress == HOST_TIMED_OUT && v->asked)
		report_finding(j->out, FINDING_ERROR,
			       "files that the VMs need (images, kernels, shared directories) "
			       "could not be checked in time: a disk or a network file system "
			       "hangs; see `dmesg`");
	else if (v->progress == HOST_TIMED_OUT)
		report_finding(j->out, FINDING_ERROR,
			       "libvirt does not answer in time: its daemon hangs; `systemctl "
			       "restart %s` (VMs continue), but not while `vmtwin status` shows a "
			       "VM as paused",
			       vt_libvirt_daemon());
	else if (v->progress == HOST_FINISHED && v->problem[0])
		report_finding(j->out, FINDING_ERROR, "libvirt: %s; `systemctl enable --now %s`",
			       v->problem, vt_libvirt_daemon());
	else if (v->progress == HOST_FINISHED)
		report_finding(j->out, FINDING_OK, "libvirt answers");
	for (unsigned i = 0; v->progress == HOST_FINISHED && i < host_units(j->f); i++)
		if (!v->problem[0] || v->domain[i].source != HOST_S_NONE || v->domain[i].spoilt)
			host_check_domain(j, i, &v->domain[i]);
}
