// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin discard-fork: this host's branch of a fork is given up, and kept under another name. */
#include "commands/failure/fork.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/paths.h"
#include "commands/job/ask.h"
#include "commands/job/gate.h"
#include "commands/job/phase.h"
#include "monitoring/status/hosts.h"

#define ANSWER_MS 10000
#define STOP_MS 45000
#define START_MS 45000
/* For this long vmtwind hides the stop from Pacemaker. Then it starts the worker itself. */
#define RESTART_MS 60000

struct args {
	bool even_so, yes, list, brief, ranges;
	const char *remove, *export, *output, *unit_dir;
};

static const char *last_part(const char *path)
{
	const char *slash = strrchr(path, '/');
	return slash ? slash + 1 : path;
}

/* Checks that there is a fork, and that this host may give up its branch now. */
static int check_fork(struct fork_job *j, enum fork_leftover left, struct vt_kv *facts,
		      struct vt_fail *fail)
{
	struct vt_fail why = {};
	int rc = daemon_ask("explain", j->conf.name, NULL, 0, ANSWER_MS, facts, &why);
	j->started = rc == 0;
	if (rc != 0 && rc != -ENOENT && rc != -ECONNREFUSED)
		return vt_fail(fail, rc, "%s; nothing was changed", why.text);
	if (rc == 0 && strcmp(daemon_word(facts, "role"), "primary") == 0)
		return vt_fail(fail, -EBUSY,
			       "this host is primary: its data is in use; to keep it, run `vmtwin "
			       "discard-fork %s` on %s; to give it up, stop the unit on both hosts "
			       "with `pcs resource disable %s-mirror-clone --wait`, repeat this "
			       "command, then run `pcs resource enable %s-mirror-clone`; nothing "
			       "was changed",
			       j->conf.name, daemon_word(facts, "peer"), j->conf.name,
			       j->conf.name);
	if (left == FORK_BRANCH || j->even_so)
		return 0;
	if (rc == 0 && vt_kv_long(facts, "fork", 0) != 0)
		return 0;
	if (rc == 0)
		return vt_fail(fail, -EPERM,
			       "no fork was seen with %s (%s), and without this copy there is only "
			       "one until all data has been copied again; to proceed all the same, "
			       "add --even-so; nothing was changed",
			       daemon_word(facts, "peer"), daemon_word(facts, "rule"));
	if (fork_recorded(j) || left == FORK_SCRATCH)
		return 0; /* the fork is recorded, or an earlier run was confirmed */
	return vt_fail(fail, -EPERM,
		       "%s, and no fork is recorded; start the unit, or add --even-so; nothing was "
		       "changed",
		       rc == -ENOENT ? why.text : "vmtwind does not run on this host");
}

/*
 * The other host's data has to fit beside the branch. Its size is estimated from this host's data.
 */
static int check_space(struct fork_job *j, struct vt_fail *fail)
{
	struct statvfs fs = {};
	char needed[32], there[32];
	int rc = fork_tree_bytes(j->conf.store, &j->bytes);
	if (rc == 0 && statvfs(j->conf.store, &fs) < 0)
		rc = -errno;
	if (rc < 0)
		return vt_fail(fail, rc, "cannot read %s: %s; nothing was changed", j->conf.store,
			       strerror(-rc));
	uint64_t free_bytes = (uint64_t)fs.f_bavail * fs.f_frsize;
	if (free_bytes >= j->bytes || j->even_so)
		return 0;
	fork_size_text(needed, sizeof needed, j->bytes);
	fork_size_text(there, sizeof there, free_bytes);
	return vt_fail(fail, -ENOSPC,
		       "%s has %s free, but this branch, which is kept, needs %s, and the other "
		       "host's data will need about the same; free some space, or add --even-so; "
		       "nothing was changed",
		       j->conf.store, there, needed);
}

/*
 * Step 4, which is also done if step 3 has failed. If the unit does not start, prints the error and
 * returns false.
 */
static bool start_again(const struct fork_job *j)
{
	struct vt_kv reply;
	struct vt_fail why = {};
	int rc = daemon_ask("start", j->conf.name, "restart", 1, START_MS, &reply, &why);
	/* -ECANCELED means that Pacemaker or vmtwind has decided about the unit meanwhile. */
	if (rc == 0 || rc == -ECANCELED || j->resumed)
		return true;
	struct status_names hosts = {.own = ""};
	status_find_names(j->conf.name, "", &hosts);
	vt_error(EX_FAILED,
		 "%s: the unit does not start on this host again: %s; correct this, then run `pcs "
		 "resource cleanup %s-mirror-clone node=%s`",
		 j->conf.name, why.text, j->conf.name, hosts.own);
	return false;
}

/* Steps 2 to 4. A unit that didn't run here is left to Pacemaker. */
static int replace_store(struct fork_job *j, struct vt_fail *fail)
{
	struct vt_kv reply;
	struct vt_fail why = {};
	int rc = 0;
	if (j->started)
		rc = daemon_ask("stop", j->conf.name, "restart_ms", RESTART_MS, STOP_MS, &reply,
				&why);
	if (rc != 0)
		return vt_fail(fail, rc,
			       "the unit cannot be stopped on this host: %s; nothing was changed",
			       why.text);
	rc = fork_exchange(j, fail);
	if (j->started || j->resumed)
		j->failed = !start_again(j);
	return rc;
}

static void print_plan(const struct fork_job *j, const struct vt_kv *facts)
{
	char size[32];
	const char *peer = daemon_word(facts, "peer");
	fork_size_text(size, sizeof size, j->bytes);
	printf("unit %s: discard this host's branch (%s in %s)\n"
	       "The branch is kept under another name. Then all data is copied from %s. Until that "
	       "is done, only\n"
	       "%s has a copy that can be used.\n",
	       j->conf.name, size, j->conf.store, *peer ? peer : "the other host",
	       *peer ? peer : "the other host");
	if (*peer && vt_kv_long(facts, "peer-member", 1) == 0)
		printf("%s is not in the cluster: nothing is copied until it returns.\n", peer);
	fork_print_incomplete_note(j, j->conf.store);
	putchar('\n');
}

static void print_result(const struct fork_job *j)
{
	char size[32] = "?";
	uint64_t bytes;
	if (fork_tree_bytes(j->kept, &bytes) == 0)
		fork_size_text(size, sizeof size, bytes);
	printf("unit %s: this host's branch is given up%s, and kept: %s (%s)\n"
	       "  all data is now copied from the other host; to see the progress, run `vmtwin "
	       "status %s`\n"
	       "  to delete the branch when nobody needs it any more, run `vmtwin discard-fork %s "
	       "--delete %s`\n"
	       "  to put it back, see vmtwin(8), DECISIONS\n",
	       j->conf.name, j->resumed ? " (going on from an earlier run)" : "", j->kept, size,
	       j->conf.name, j->conf.name, last_part(j->kept));
}

/* Does steps 1 to 5, after the operator has confirmed. */
static int carry_out(struct fork_job *j, struct vt_fail *fail)
{
	int rc = fork_prepare(j, fail);
	if (rc == 0)
		rc = replace_store(j, fail);
	if (rc < 0) {
		fork_unprepare(j); /* this never touches the branch itself */
		return rc;
	}
	return fork_name_branch(j, fail);
}

/* Finishes an earlier run that was killed after step 3. */
static int go_on(struct fork_job *j, struct vt_fail *fail)
{
	j->resumed = true;
	(void)start_again(j);
	return fork_name_branch(j, fail);
}

/* Returns what an earlier run has left, or a negative errno: -EPERM if no fork is known. */
static int check_all(struct fork_job *j, bool prints_plan, struct vt_fail *fail)
{
	struct vt_kv facts;
	vt_kv_init(&facts);
	int left = fork_inspect_store(j, fail);
	if (left < 0 || check_fork(j, (enum fork_leftover)left, &facts, fail) < 0 ||
	    (left != FORK_BRANCH && check_space(j, fail) < 0))
		return fail->code;
	if (prints_plan && left != FORK_BRANCH)
		print_plan(j, &facts);
	return left;
}

static enum exit_code refuse(const struct fork_job *j, const struct vt_fail *fail)
{
	return vt_error(ask_exit_code(fail->code == -ENOENT ? -EIO : fail->code), "%s: %s",
			j->conf.name, fail->text);
}

static enum exit_code ask(struct fork_job *j)
{
	struct vt_fail fail = {};
	int left = check_all(j, true, &fail);
	if (left < 0)
		return refuse(j, &fail);
	if (left == FORK_BRANCH)
		return EX_DONE; /* the earlier run was confirmed */
	return ask_confirmation(j->conf.name, false);
}

/* Other machines have seen the discarded branch's guest, so this one's time has turned back. */
static void renew_genid(struct job *job)
{
	char said[512];
	if (job_other_node(job) &&
	    errand_ask_into(ERRAND(job->other, "renew-genid", job->unit), said, sizeof said) >= 0)
		fputs(said, stdout);
}

/* The mirror may have changed while a person was asked, so all is checked again. */
static enum exit_code take_steps(struct job *job, struct fork_job *j, bool yes)
{
	struct vt_fail fail = {};
	struct status_names hosts = {.own = ""};
	int left = check_all(j, yes, &fail);
	if (left == -EPERM && j->started && job_resumed_phase(job)) {
		fork_unprepare(j);
		job_print(job,
			  "has no fork now, so nothing is left to do of the interrupted command");
		return EX_DONE;
	}
	if (left < 0)
		return refuse(j, &fail);
	j->resumed = left == FORK_SCRATCH && !j->started; /* killed after it had stopped the unit */
	/* Typed on the other host, the same words would discard the other branch. */
	status_find_names(job->unit, job->self, &hosts);
	job_record_set_words(&job->record,
			     ARGV("on", hosts.own, "discard-fork", job->unit, "--yes"));
	job_phase(job, VT_DISCARD_FORK_EXCHANGING);
	int rc;
	if (left == FORK_BRANCH)
		rc = go_on(j, &fail);
	else
		rc = carry_out(j, &fail);
	if (rc < 0)
		return vt_error(EX_FAILED, "%s: %s", j->conf.name, fail.text);
	print_result(j);
	if (j->started)
		renew_genid(job);
	return j->failed ? EX_FAILED : EX_DONE;
}

/* Pacemaker is not asked, because it need not run. So only this host keeps the record. */
static enum exit_code discard(const struct vt_call *call, struct fork_job *j, bool yes)
{
	struct job job;
	enum exit_code code = gate_open(&job, call, VT_JOB_DISCARD_FORK);
	if (code == EX_DONE)
		job_begin_without_cluster(&job);
	if (code == EX_DONE && !yes)
		code = ask(j);
	if (code == EX_DONE && !job_detach(&job, &code) && gate_pass(&job, &code))
		code = take_steps(&job, j, yes);
	return gate_close(&job, code);
}

static enum exit_code delete_branch(const struct fork_job *j, const char *name, bool yes)
{
	char path[DIR_PATH_MAX], size[32];
	uint64_t bytes = 0;
	struct vt_fail fail = {};
	if (fork_check_delete(j, name, path, &bytes, &fail) < 0)
		return vt_error(EX_FAILED, "%s: %s", j->conf.name, fail.text);
	fork_size_text(size, sizeof size, bytes);
	printf("unit %s: delete the kept branch %s (%s) permanently\n", j->conf.name, path, size);
	fork_print_incomplete_note(j, path);
	putchar('\n');
	enum exit_code code = ask_confirmation(j->conf.name, yes);
	if (code != EX_DONE)
		return code;
	if (fork_delete(path, &fail) < 0)
		return vt_error(EX_FAILED, "%s: %s", j->conf.name, fail.text);
	printf("unit %s: %s is deleted\n", j->conf.name, path);
	return EX_DONE;
}

static enum exit_code list(struct fork_job *j, const struct args *a)
{
	struct vt_fail fail = {};
	enum fork_detail detail = FORK_RANGES;
	if (a->brief)
		detail = FORK_BRIEF;
	else if (a->ranges)
		detail = FORK_ALL_RANGES;
	int found = dir_join(j->data, j->conf.store, "data");
	if (found < 0)
		vt_fail(&fail, found, "the path of the store %s is too long", j->conf.store);
	else
		found = fork_list(j, detail, &fail);
	if (found < 0)
		return vt_error(EX_FAILED, "%s: %s", j->conf.name, fail.text);
	if (found == 0)
		printf("no kept branches of %s on this host\n", j->conf.name);
	return EX_DONE;
}

static enum exit_code export_file(const struct fork_job *j, const struct args *a)
{
	struct vt_fail fail = {};
	if (fork_export(j, a->export, a->output, &fail) < 0)
		return vt_error(EX_FAILED, "%s: %s", j->conf.name, fail.text);
	return EX_DONE;
}

/* Returns why these options cannot be combined, or NULL if they can. */
static const char *wrong_options(const struct args *a)
{
	if (a->remove && (a->list || a->even_so || a->export))
		return "--delete can be combined with --yes only";
	if (!a->export != !a->output)
		return "--export BRANCH/PATH and --output FILE need each other";
	if (a->export && (a->list || a->even_so || a->yes))
		return "--export can be combined with --output only";
	if (a->output && strcmp(a->output, "-") == 0)
		return "--output needs the name of a file; standard output is not possible";
	if ((a->brief || a->ranges) && !a->list)
		return "--brief and --ranges need --list";
	return a->brief && a->ranges ? "--brief compares nothing: leave out --ranges" : NULL;
}

enum exit_code discard_fork_command(const struct vt_call *call)
{
	struct args a = {};
	struct fork_job j = {};
	struct vt_fail fail = {};
	a.even_so = vt_given(call, "even-so");
	a.yes = vt_given(call, "yes");
	a.list = vt_given(call, "list");
	a.brief = vt_given(call, "brief");
	a.ranges = vt_given(call, "ranges");
	a.remove = vt_value(call, "delete", NULL);
	a.export = vt_value(call, "export", NULL);
	a.output = vt_value(call, "output", NULL);
	a.unit_dir = vt_value(call, "unit-dir", VT_UNIT_DIR);
	const char *unit = call->unit;
	const char *wrong = wrong_options(&a);
	if (wrong)
		return vt_error(EX_BAD_USAGE, "%s", wrong);
	if (vt_unitconf_load(&j.conf, a.unit_dir, unit, &fail) < 0)
		return vt_error(EX_FAILED, "%s; nothing was changed", fail.text);
	j.unit_dir = a.unit_dir;
	j.even_so = a.even_so;
	umask(0077);
	if (a.list)
		return list(&j, &a);
	if (a.export)
		return export_file(&j, &a);
	if (a.remove)
		return delete_branch(&j, a.remove, a.yes);
	return discard(call, &j, a.yes);
}

const char discard_fork_help[] =
    "Usage: vmtwin discard-fork UNIT [--yes] [--even-so]\n"
    "       vmtwin discard-fork UNIT --list [--brief | --ranges]\n"
    "       vmtwin discard-fork UNIT --export BRANCH/PATH --output FILE\n"
    "       vmtwin discard-fork UNIT --delete NAME [--yes]\n\n"
    "Run it on the host whose data you give up, after both hosts wrote without each other.\n"
    "The whole store is kept beside a new, empty one, as UNIT.fork-DATE-TIME. Then all data\n"
    "is copied from the other host. The command asks for the unit's name. If it was\n"
    "interrupted, run it again.\n\n"
    "  --list           list the branches that are kept on this host, how old they are, and\n"
    "                   which files and ranges differ from the live copy; Ctrl-C ends it\n"
    "  --brief          do not compare them\n"
    "  --ranges         list all ranges of a file, not only the first ones\n"
    "  --export BRANCH/PATH   copy one file of a kept branch; the branch stays as it is\n"
    "  --output FILE    the new file; it must not exist\n"
    "  --delete NAME    delete one of them permanently\n"
    "  --yes            do not ask; for scripts\n"
    "  --even-so        proceed even if no fork is known or space is low\n"
    "  --unit-dir DIR   directory of the unit files (default: " VT_UNIT_DIR ")\n\n"
    "Exit codes: 0 done, 1 refused, not confirmed or failed, 3 vmtwind does not run, 4 no\n"
    "answer, 64 wrong usage.\n";
