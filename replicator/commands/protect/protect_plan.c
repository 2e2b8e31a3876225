// SPDX-License-Identifier: GPL-2.0-or-later
/* Plans a VM's unit, and asks both hosts and the cluster what keeps it from being protected. */
#include "commands/protect/protect.h"

#include <stdio.h>
#include <string.h>

#include "base/files/read_file.h"
#include "base/text/shell.h"
#include "base/unit_paths.h"
#include "cluster/errand/lack.h"
#include "commands/job/configure.h"
#include "commands/protect/protect_disks.h"

struct adopt_options protect_adopt_options(const struct protect *p)
{
	struct adopt_options options = {.domain = p->job.subject,
					.unit = p->unit,
					.directory = p->directory,
					.port = p->port,
					.host = p->job.self,
					.unit_dir = VT_UNIT_DIR};
	snprintf(options.hosts, sizeof options.hosts, "%s", p->hosts);
	return options;
}

/* Returns the port of the unit that an interrupted run has left on the other host, or 0. */
static unsigned port_of_peer(struct protect *p)
{
	struct vt_unitconf conf;
	char *file = p->job.output;
	if (errand_ask_into(ERRAND(p->peer, "file", p->unit), file, JOB_OUTPUT_MAX) != 0 ||
	    vt_unitconf_parse(&conf, p->unit, file, p->peer, &(struct vt_fail){}) < 0)
		return 0;
	return conf.port;
}

static enum exit_code plan_adoption(struct protect *p, const struct draft *draft)
{
	char path[sizeof draft->dir + 16];
	struct vt_fail fail = {.text = "adopt has saved no plan"};
	struct adopt_options options = protect_adopt_options(p);
	unsigned port = port_of_peer(p);
	const char *port_text = VT_WORD("%u", port);
	if (port && !options.port)
		options.port = port_text;
	options.plan_into = draft->dir;
	options.outline = &p->outline;
	options.copy_bases = true;
	options.takes_back = !p->dry_run;
	snprintf(path, sizeof path, "%s/definition", draft->dir);
	if (adopt_vm(&options, &fail) < 0 ||
	    vt_read_file(VT_UNIT_FILE(draft->dir, p->unit), p->file, sizeof p->file, &fail) < 0 ||
	    vt_read_file(path, p->definition, sizeof p->definition, &fail) < 0)
		return job_fail(&p->job, "%s", fail.text);
	return EX_DONE;
}

/*
 * Prints what a host's answer reports as lacking, and returns true if that prevents protection. A
 * network that is defined but off, as Debian leaves `default`, does not: a step is recorded that
 * starts it. The warnings about a VM wait until it exists, because their commands have its UUID.
 */
static bool take_lacks(struct protect *p, const char *host, bool failed, bool exists)
{
	bool lacks = failed;
	for (char *rest = p->job.output, *line; (line = strsep(&rest, "\n"));) {
		vt_replace_control_chars(line);
		struct lack lack = lack_decode(line);
		bool twin = lack.kind == LACK_TWIN;
		if (lack.kind <= LACK_NET_AUTOSTART && p->network_steps < NETWORK_STEPS_MAX) {
			struct network_step *step = &p->network_step[p->network_steps++];
			*step = (struct network_step){.host = host, .errand = lack_tags[lack.kind]};
			snprintf(step->network, sizeof step->network, "%s", lack.text);
		} else if (lack.kind == LACK_WARNING) {
			if (exists || p->dry_run)
				protect_warn(&p->warnings, stdout, host, p->job.subject, lack.text);
		} else if (twin ? host == p->peer || p->twins : failed && line[0]) {
			fprintf(stderr, "  on %s: %s\n", host, lack.text);
			p->twins |= twin;
			lacks = true;
		}
	}
	return lacks;
}

enum exit_code protect_start_networks(struct protect *p)
{
	for (unsigned i = 0; i < p->network_steps; i++) {
		const struct network_step *s = &p->network_step[i];
		printf("  on %s: %s\n", s->host, VT_SHELL("virsh", s->errand, s->network));
		if (!p->dry_run && job_errand(&p->job, ERRAND(s->host, s->errand, p->unit, p->file,
							      s->network)) != EX_DONE)
			return EX_FAILED;
	}
	return EX_DONE;
}

/* Checks both hosts, and prints every obstacle, not only the first one. */
static enum exit_code find_lacks(struct protect *p, bool exists)
{
	struct job *job = &p->job;
	const struct errand checks[] =
	    {{.host = p->peer, "try-create", p->unit, p->file},
	     {.host = p->peer, "lacks", p->unit, p->file, p->definition},
	     {.host = job->self, "lacks", p->unit, p->file, p->definition}};
	p->network_steps = 0;
	p->twins = false;
	bool lacks = job->crm->fencing && job->crm->fence_devices == 0;
	if (lacks)
		fputs("  the cluster has no fence device, and starts nothing without one: run "
		      "`vmtwin setup` on both hosts\n",
		      stderr);
	for (const struct errand *e = checks; e < checks + sizeof checks / sizeof *e; e++) {
		int code = job_try_errand(job, e);
		if (code < 0)
			return EX_FAILED;
		lacks |= take_lacks(p, e->host, code > 0, exists);
	}
	if (p->twins && !exists)
		return job_fail(job, "%s has a VM of this name; choose another name", p->peer);
	if (p->twins)
		return job_fail(job,
				"both hosts have it. Keep the one that runs or was written last. "
				"On the other host, move its files away, and give it up as shown "
				"above");
	if (lacks)
		return job_fail(job, "it cannot be protected yet, for the reasons above");
	return EX_DONE;
}

enum exit_code protect_plan(struct protect *p)
{
	struct draft draft = {.dir = ""};
	enum exit_code code = draft_begin(&p->job, &draft, p->unit);
	if (code == EX_DONE)
		code = plan_adoption(p, &draft);
	if (code == EX_DONE)
		code = find_lacks(p, true);
	if (code == EX_DONE)
		code = protect_disks_check(&p->job, &p->outline);
	if (code == EX_DONE && !p->judged)
		code = job_apply(&p->job, &draft, ARGV(p->unit));
	draft_end(&draft);
	return code;
}

static enum exit_code plan_ahead(struct protect *p, const struct draft *draft,
				 const struct vt_unitconf *conf, const char *xml)
{
	struct vt_fail fail = {.text = "its definition is too long"};
	if (g_strlcpy(p->definition, xml, sizeof p->definition) >= sizeof p->definition ||
	    vt_unitconf_save(conf, NULL, draft->dir, &fail) < 0 ||
	    vt_read_file(VT_UNIT_FILE(draft->dir, p->unit), p->file, sizeof p->file, &fail) < 0)
		return job_fail(&p->job, "%s", fail.text);
	return find_lacks(p, false);
}

enum exit_code protect_check_ahead(struct protect *p, const struct vt_unitconf *conf,
				   const char *xml)
{
	struct draft draft = {.dir = ""};
	enum exit_code code = draft_begin(&p->job, &draft, p->unit);
	if (code == EX_DONE)
		code = plan_ahead(p, &draft, conf, xml);
	if (code == EX_DONE)
		code = job_apply(&p->job, &draft, ARGV(p->unit));
	draft_end(&draft);
	return code;
}
