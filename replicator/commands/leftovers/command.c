// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin leftovers: lists what both hosts have set aside, and deletes one thing by its name. */
#include "base/logs/unit_log.h"
#include "base/unit_paths.h"
#include "commands/job/ask.h"
#include "commands/job/job.h"
#include "commands/leftovers/leftovers.h"
#include "vm/unit/tree.h"

#define NOT_HERE EX_NO_ANSWER /* the exit code of a host that has no such leftover */

/* The same path may be another thing on the other host, so a name says whose it is. */
static char *name_of(const struct job *job, const struct leftover *l)
{
	if (l->kind == LEFTOVER_MIRRORED)
		return g_strdup(l->path);
	return g_strconcat(job->self, ":", l->path, NULL);
}

static void print(const struct job *job, const struct leftover *l)
{
	char size[VT_SIZE_TEXT] = "size unknown";
	struct tree tree;
	g_autofree char *name = name_of(job, l);
	if (tree_scan_linked(&tree, l->path, NULL) == 0) {
		vt_size_text(tree.bytes, size);
		tree_free(&tree);
	}
	printf("%s: %s, %s%s\n    %s\n", l->unit.name, l->what, size,
	       l->kind == LEFTOVER_MIRRORED ? " on each host" : "", VT_SHELL(name));
}

static enum exit_code list_here(const struct job *job, const char *unit)
{
	g_autoptr(GPtrArray) found = leftovers_find(job->self, unit);
	for (unsigned i = 0; i < found->len; i++)
		print(job, found->pdata[i]);
	if (found->len == 0)
		printf("%s has nothing set aside.\n", job->self);
	return EX_DONE;
}

static enum exit_code list(struct job *job, const char *unit)
{
	list_here(job, unit);
	if (!job_is_online(job, job_other_node(job)))
		puts("The other host is not in the cluster, so what it has is not shown.");
	else if (job_relay(job, job->other, ARGV("leftovers-here", "list", unit)) != EX_DONE)
		return EX_FAILED;
	puts("To delete one for good: vmtwin leftovers --delete NAME");
	return EX_DONE;
}

/* The claim keeps the unit's jobs away, on both hosts. */
static enum exit_code delete_one(struct job *job, const struct leftover *l, const char *name)
{
	struct vt_fail fail = {};
	const char *holder = VT_WORD("leftovers --delete, on %s", job->self);
	if (claim_take(&job->claim, l->unit.name, holder, &fail) != 0)
		return job_fail(job, "%s", fail.text);
	if (job_wait_for_steps(job, l->unit.name) != EX_DONE)
		return EX_FAILED;
	if (leftover_delete(l, &fail) < 0)
		return vt_error(EX_FAILED, "%s is not deleted: %s", name, fail.text);
	if (!l->is_former)
		vt_unit_log_add(VT_UNIT_LOG(l->unit.name),
				VT_WORD("%s is deleted by hand: %s", name, l->what));
	printf("%s is deleted\n", name);
	return EX_DONE;
}

static enum exit_code show(const struct job *job, const struct leftover *l, const char *name)
{
	struct vt_fail fail = {};
	if (leftover_check(l, &fail) < 0)
		return vt_error(EX_FAILED, "%s is in use: %s; nothing was changed", name,
				fail.text);
	print(job, l);
	return EX_DONE;
}

static enum exit_code act_here(struct job *job, const char *name, bool deletes)
{
	g_autoptr(GPtrArray) found = leftovers_find(job->self, NULL);
	for (unsigned i = 0; i < found->len; i++) {
		g_autofree char *own = name_of(job, found->pdata[i]);
		if (strcmp(own, name) != 0)
			continue;
		if (deletes)
			return delete_one(job, found->pdata[i], name);
		return show(job, found->pdata[i], name);
	}
	return NOT_HERE;
}

static enum exit_code act(struct job *job, const char *name, bool deletes)
{
	enum exit_code code = act_here(job, name, deletes);
	if (code == NOT_HERE && job_is_online(job, job_other_node(job)))
		code = job_relay(job, job->other,
				 ARGV("leftovers-here", deletes ? "delete" : "show", name));
	if (code != NOT_HERE)
		return code;
	return vt_error(EX_FAILED,
			"no host in the cluster has set '%s' aside; `vmtwin leftovers` shows the "
			"names; nothing was changed",
			name);
}

static enum exit_code ask_and_delete(struct job *job, const char *name, bool yes)
{
	if (act(job, name, false) != EX_DONE)
		return EX_FAILED;
	g_autofree char *last = g_path_get_basename(name);
	puts("It would be deleted for good, and may be the last copy of its data.");
	if (ask_for_name("leftover", last, yes) != EX_DONE)
		return EX_FAILED;
	return act(job, name, true);
}

/* Space may be needed just when the cluster does not run. */
static void begin(struct job *job)
{
	job_begin_without_cluster(job);
	job_refresh(job);
	if (!job->self[0])
		g_strlcpy(job->self, g_get_host_name(), sizeof job->self);
}

enum exit_code leftovers_command(const struct vt_call *call)
{
	struct job job = {.cmd = call->cmd, .subject = "leftovers"};
	const char *name = vt_value(call, "delete", NULL);
	if ((name && call->unit) || (!name && vt_given(call, "yes")))
		return vt_error(EX_BAD_USAGE, "these arguments do not go together; see `vmtwin "
					      "leftovers --help`");
	begin(&job);
	if (name)
		return job_end(&job, ask_and_delete(&job, name, vt_given(call, "yes")));
	return job_end(&job, list(&job, call->unit));
}

enum exit_code leftovers_here_command(const struct vt_call *call)
{
	struct job job = {.cmd = call->cmd, .subject = "leftovers"};
	const char *step = call->argument[0], *name = call->argument[1];
	if (!job_is_relayed())
		return vt_error(EX_BAD_USAGE, "this is a part of `vmtwin leftovers`");
	begin(&job);
	enum exit_code code = EX_DONE;
	if (strcmp(step, "list") == 0)
		code = list_here(&job, name);
	else if (name)
		code = act_here(&job, name, strcmp(step, "delete") == 0);
	return job_end(&job, code);
}

const char leftovers_help[] =
    "Usage: vmtwin leftovers [UNIT]\n"
    "       vmtwin leftovers --delete NAME [--yes]\n\n"
    "Lists what vmtwin has set aside on both hosts, such as the files from before a restore,\n"
    "the discarded branch of a fork, or the old copy after unprotect. vmtwin deletes none of\n"
    "it by itself.\n\n"
    "  --delete NAME   delete one for good, unless a VM, a job or a program uses it\n"
    "  --yes           do not ask\n\n"
    "Exit codes: 0 done, 1 refused or failed, 64 wrong usage.\n";
const char leftovers_here_help[] =
    "vmtwin leftovers runs this: leftovers-here list [UNIT] | show NAME | delete NAME\n";
