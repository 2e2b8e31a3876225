// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin seed: accepts a copy from a disk or rsync, so that the first resync has little to send. */
#include "commands/steps/seed.h"
#include "mirror/store/older.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <fcntl.h>
#include <unistd.h>

#include "base/paths.h"
#include "commands/job/ask.h"
#include "monitoring/status/hosts.h"

#define STOP_MS 45000
#define START_MS 45000
/* For so long vmtwind delays its answers to Pacemaker. Then it starts the worker itself. */
#define RESTART_MS 60000

/* Steps 2 to 5. A unit that does not run here is left to Pacemaker. */
static int take_over(struct seed_job *j, struct vt_fail *fail)
{
	struct vt_kv reply;
	struct vt_fail why = {};
	const char *unit = j->conf.name;
	int rc = 0;
	if (j->started)
		rc = daemon_ask("stop", unit, "restart_ms", RESTART_MS, STOP_MS, &reply, &why);
	if (rc != 0)
		return vt_fail(fail, rc,
			       "the unit cannot be stopped on this host: %s; the copy is ready in "
			       "%s: run the command again",
			       why.text, j->fresh);
	rc = seed_accept(j, fail);
	int started = 0;
	if (j->started)
		started = daemon_ask("start", unit, "restart", 1, START_MS, &reply, &why);
	/* -ECANCELED means that Pacemaker or vmtwind has decided about the unit meanwhile. */
	if (rc != 0 || started == 0 || started == -ECANCELED)
		return rc;
	struct status_names hosts = {.own = ""};
	status_find_names(unit, "", &hosts);
	return vt_fail(fail, started,
		       "the copy was accepted, but the unit does not start on this host again: %s; "
		       "correct this, then run `pcs resource cleanup %s-mirror-clone node=%s`",
		       why.text, unit, hosts.own);
}

/* One command at a time changes stores. */
static int lock_units(const struct seed_job *j, struct vt_fail *fail)
{
	int fd = open(j->unit_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) == 0)
		return fd;
	int rc = errno;
	if (fd >= 0)
		close(fd);
	return vt_fail(fail, -rc, "%s: %s; nothing was changed", j->unit_dir,
		       rc == EWOULDBLOCK ? "another vmtwin command is running; try again"
					 : strerror(rc));
}

static int seed(struct seed_job *j, const char *unit, const char *from, struct vt_fail *fail)
{
	int rc = vt_unitconf_load(&j->conf, j->unit_dir, unit, fail);
	if (rc < 0)
		return rc;
	char *real = realpath(from, NULL);
	snprintf(j->from, sizeof j->from, "%s", real ? real : from);
	free(real);
	int lock = lock_units(j, fail);
	if (lock < 0)
		return lock;
	rc = seed_check(j, fail);
	if (rc == 0)
		rc = seed_stage_copy(j, fail);
	if (rc == 0)
		rc = take_over(j, fail);
	tree_free(&j->tree);
	close(lock);
	return rc;
}

static void print_result(const struct seed_job *j)
{
	const char *unit = j->conf.name;
	struct store_older older;
	if (j->finished)
		printf("unit %s: an earlier, interrupted run had already brought its copy to %s; "
		       "the directory that you gave was not read",
		       unit, j->data);
	else if (j->resumed)
		printf("unit %s: the copy in %s was accepted (the one of an earlier, interrupted "
		       "run; the directory that you gave was not read)",
		       unit, j->fresh);
	else
		printf("unit %s: the copy was accepted; %s %s", unit, j->from,
		       j->copies ? "stays as it is" : "was moved into the store");
	puts(". It counts as complete only when it has been compared with the other host's.");
	if (j->started)
		printf("  that happens now; to see the progress, run `vmtwin status %s`\n", unit);
	else
		puts("  that happens when the unit is started here");
	if (j->undefined)
		printf("  note: there is no %s.xml among the files; if they are not this VM's, all "
		       "data crosses the network\n",
		       j->conf.domain);
	if (j->old[0])
		printf("  the incomplete copy that was here is kept in %s; when the new one "
		       "is up to date, delete it with `vmtwin leftovers`\n",
		       j->old);
	if (j->old[0] && store_older_find(j->conf.store, &older, NULL) > STORE_OLDER_NONE &&
	    older.linked)
		puts("  change nothing in it: its files are also those of the older copy, to which "
		     "force-primary returns if the other host is lost before then");
}

enum exit_code seed_command(const struct vt_call *call)
{
	struct seed_job j = {};
	struct vt_fail fail = {};
	j.move = vt_given(call, "move");
	j.unit_dir = vt_value(call, "unit-dir", VT_UNIT_DIR);
	const char *unit = call->argument[0];
	if (seed(&j, unit, call->argument[1], &fail) != 0)
		return vt_error(EX_FAILED, "%s: %s", unit, fail.text);
	print_result(&j);
	return EX_DONE;
}

const char seed_help[] =
    "Usage: vmtwin seed UNIT DIRECTORY [--move]\n\n"
    "Run it on the host that is to get a copy, after 'vmtwin create'. DIRECTORY has the VM's\n"
    "files as they were on the other host, brought on a disk or by rsync. They may be old:\n"
    "everything is compared, and only differences cross the network.\n\n"
    "The files are copied into the store. A complete copy on this host is never replaced.\n"
    "If the command was interrupted, run it again.\n\n"
    "  --move           move them if they are on the store's file system; this needs no space\n"
    "                   and no time, but files that the other host lacks are lost\n"
    "  --unit-dir DIR   directory of the unit files (default: " VT_UNIT_DIR ")\n\n"
    "Exit codes: 0 done, 1 refused or failed, 64 wrong usage.\n";
