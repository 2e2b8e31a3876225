// SPDX-License-Identifier: GPL-2.0-or-later
/* The command `vmtwin protect`: chooses the VMs, and the names of their units. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/conf/unit_names.h"
#include "base/paths.h"
#include "commands/job/configure.h"
#include "commands/job/domains.h"
#include "commands/protect/protect.h"
#include "commands/job/gate.h"

#define ALL_MAX 1024 /* VMs of one host */

struct candidate {
	const char *vm;
	struct vt_unit_name unit;
	const char *result;
};

/* ---- the unit's name ------------------------------------------------------------------------- */

struct naming {
	struct protect *p;
	const struct candidate *first, *now; /* the candidates before `now` have their names */
};

/* An interrupted run may have left a unit that exists only on the other host. */
static bool peer_has(struct protect *p, const char *unit, struct vt_unitconf *conf)
{
	struct vt_fail ignored = {};
	g_autofree char *file = NULL;
	const struct pacemaker_node *node = p->peer ? job_node(&p->job, p->peer) : NULL;
	return node && node->online &&
	       errand_ask(ERRAND(p->peer, "file", unit), &file, &ignored) == EX_DONE &&
	       vt_unitconf_parse(conf, unit, file, unit, &ignored) == 0;
}

/* The name of another VM is reserved for that VM's unit, so that no name means two VMs. */
static bool is_taken(void *ctx, const char *name)
{
	const struct naming *n = ctx;
	struct vt_unitconf conf;
	if (peer_has(n->p, name, &conf))
		return strcmp(conf.domain, n->now->vm) != 0;
	for (const struct candidate *c = n->first; c < n->now; c++)
		if (vt_unit_names_clash(c->unit.text, name))
			return true;
	return strcmp(name, n->now->vm) != 0 && job_find_domain(&n->p->job, JOB_ANY_NAME, name) > 0;
}

static void name_unit(struct protect *p, const struct candidate *first, struct candidate *c)
{
	c->unit = vt_unit_name_for(VT_UNIT_DIR, c->vm, is_taken, &(struct naming){p, first, c});
}

/* A unit's name stands for its VM, unless a VM has that name. */
static bool means_unit(struct protect *p, const char *word)
{
	struct vt_unitconf conf;
	return vt_unit_name_ok(word) && !vt_unit_of_vm(VT_UNIT_DIR, word).text[0] &&
	       (protect_is_unit(word) || peer_has(p, word, &conf)) &&
	       protect_is_elsewhere(&p->job, word);
}

static enum exit_code protect_vm(struct protect *p, const char *vm, const char *unit)
{
	const char *peer = p->peer;
	p->job.subject = vm;
	p->job.changed = p->conf.drbd = p->had_it = p->left_off = p->stays_off = false;
	p->unit = unit;
	enum exit_code code = protect_one(p);
	p->job.unit = "";
	p->unit = NULL;
	p->peer = peer;
	return code;
}

static enum exit_code protect_named(struct protect *p, const char *word, const char *unit)
{
	struct candidate c = {.vm = word};
	protect_find_hosts(p);
	if (!unit && means_unit(p, word))
		unit = word;
	if (!unit)
		name_unit(p, &c, &c);
	return protect_vm(p, word, unit ? unit : c.unit.text);
}

/* ---- all VMs --------------------------------------------------------------------------------- */

/* The real directory is chosen later, but the cluster's verdict does not depend on it. */
static bool add_to_draft(const struct protect *p, const struct draft *draft,
			 const struct candidate *c)
{
	char directory[VT_PATH_MAX];
	struct vt_unitconf conf;
	struct adopt_options options = protect_adopt_options(p);
	options.domain = c->vm;
	options.unit = c->unit.text;
	options.unit_dir = draft->dir;
	snprintf(directory, sizeof directory, "/var/lib/libvirt/images/%s", options.unit);
	return adopt_settings(&conf, &options, directory, NULL) == 0 &&
	       vt_unitconf_save(&conf, NULL, draft->dir, NULL) == 0;
}

/*
 * Returns true if one dry run shows that the cluster accepts all new units. Otherwise each VM is
 * checked by itself later, and that check prints what is wrong.
 */
static bool cluster_takes_all(struct protect *p, const struct candidate *all)
{
	struct draft draft = {.quiet = true};
	const char *units[ALL_MAX + 1] = {NULL};
	size_t count = 0;
	bool takes = protect_find_hosts(p) && draft_begin(&p->job, &draft, "") == EX_DONE;
	for (const struct candidate *c = all; takes && c->vm; c++) {
		if (protect_is_unit(c->unit.text))
			continue;
		units[count++] = c->unit.text;
		takes = add_to_draft(p, &draft, c);
	}
	takes = takes && count > 1 && job_apply(&p->job, &draft, units) == EX_DONE;
	draft_end(&draft);
	return takes;
}

static const char *result_of(const struct protect *p, enum exit_code code)
{
	if (p->had_it)
		return code == EX_DONE ? "was protected already"
				       : "is a unit already, but is NOT green";
	if (code == EX_DONE && p->dry_run)
		return "can be protected";
	if (code == EX_DONE)
		return p->stays_off ? "is protected, and stays off" : "is protected";
	if (p->left_off)
		return "is NOT protected, and is off";
	return p->job.changed ? "is NOT protected yet; its job is half done" : "is NOT protected";
}

static void print_summary(const struct candidate *all)
{
	puts("summary:");
	for (const struct candidate *c = all; c->vm; c++) {
		char line[512];
		bool named = strcmp(c->vm, c->unit.text) != 0;
		vt_message(line, sizeof line, "  %s%s%s%s %s", c->vm, named ? " (unit " : "",
			   named ? c->unit.text : "", named ? ")" : "", c->result);
		vt_replace_control_chars(line);
		puts(line);
	}
}

/* Protects each VM in turn. If one fails, the others are still protected. */
static enum exit_code protect_each(struct protect *p, struct candidate *all)
{
	int failed = 0, count = 0;
	protect_find_hosts(p);
	for (struct candidate *c = all; c->vm; c++)
		name_unit(p, all, c);
	p->judged = cluster_takes_all(p, all);
	for (struct candidate *c = all; c->vm; c++, count++) {
		enum exit_code code = protect_vm(p, c->vm, c->unit.text);
		c->result = result_of(p, code);
		if (code == EX_DONE)
			continue;
		failed++;
		p->judged &= !p->job.changed; /* the cluster may be the reason */
	}
	print_summary(all);
	if (failed != 0)
		return vt_error(EX_FAILED, "it has failed for %d of %d VMs, for the reasons above",
				failed, count);
	return EX_DONE;
}

static enum exit_code protect_all(struct protect *p)
{
	static struct candidate all[ALL_MAX + 1]; /* large */
	if (job_read(&p->job, JOB_CALL_MS, VIRSH("list", "--all", "--persistent", "--name")) != 0)
		return job_fail(&p->job, "%s", vt_conf_trim(p->job.output));
	g_autofree char *list = g_strdup(p->job.output);
	char *rest = NULL;
	for (int i = 0; i <= ALL_MAX; i++)
		all[i].vm = strtok_r(i == 0 ? list : NULL, "\n", &rest);
	if (!all[0].vm || all[ALL_MAX].vm)
		return job_fail(&p->job, "libvirt has %s on this host",
				all[0].vm ? "too many VMs" : "no VM");
	return protect_each(p, all);
}

enum exit_code protect_command(const struct vt_call *call)
{
	static struct protect p; /* large */
	bool all = vt_given(call, "all");
	p.dry_run = vt_given(call, "dry-run");
	p.peer = vt_value(call, "to", NULL);
	const char *unit = vt_value(call, "unit", NULL);
	p.directory = vt_value(call, "directory", NULL);
	p.port = vt_value(call, "port", NULL);
	bool of_one = unit || p.directory || p.port;
	if (call->arguments != !all || (all && of_one))
		return vt_error(EX_BAD_USAGE, "name one VM, or give --all without options for a "
					      "single VM; `virsh list --all` lists the VMs");
	if (gate_open(&p.job, call, VT_JOB_PROTECT) != EX_DONE)
		return EX_BAD_USAGE;
	p.job.subject = all ? "all VMs" : call->argument[0];
	p.job.dry_run = p.dry_run;
	enum exit_code code = job_begin(&p.job);
	if (code != EX_DONE || job_detach(&p.job, &code))
		return job_end(&p.job, code);
	if (all)
		code = protect_all(&p);
	else
		code = protect_named(&p, call->argument[0], unit);
	return gate_close(&p.job, code);
}

const char protect_help[] =
    "Usage: vmtwin protect VM [--dry-run] [--to HOST] [--unit NAME] [--directory DIR]\n"
    "                         [--port N]\n"
    "       vmtwin protect --all [--dry-run] [--to HOST]\n\n"
    "Checks both hosts, shuts the VM down, moves its images into a directory of their own,\n"
    "has the cluster start it again, and waits until the other host has a copy. A VM that is\n"
    "off stays off. If a host lacks something, it says so and changes nothing. It starts\n"
    "libvirt's networks that the VM uses on both hosts. Block devices, and the images that a\n"
    "disk is based on, are copied first, while the VM runs; the originals stay.\n\n"
    "  --all             every VM of this host, one after the other, and a summary\n"
    "  --dry-run         check and print the plan, change nothing\n"
    "  --to HOST         the other host, in a cluster of more than two\n"
    "  --unit NAME       the unit's name (default: the VM's, in small letters)\n"
    "  --directory DIR   the VM's directory (default: named after the unit, beside the\n"
    "                    first image)\n"
    "  --port N          TCP port of the mirror (default: the first free one from 7790)\n\n"
    "Exit codes: 0 green, 1 refused or failed, 3 vmtwind does not run, 64 wrong usage.\n";
