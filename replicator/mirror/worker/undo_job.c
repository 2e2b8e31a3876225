// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The helper process for slow work on the older copy:
 *
 * vmtwin-worker --older-copy PID UNIT keep|link|restore|drop|tidy STORE [ERA]
 *
 * It ends with its worker, PID. The next worker finishes what is left.
 */
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "mirror/worker/undo.h"
#include "mirror/store/undo.h"

/* ioprio_set(2) has no wrapper */
#define IO_OF_PROCESS 1
#define IO_IDLE (3 << 13)

static int code_of(int rc)
{
	switch (rc) {
	case 0:
		return WORKER_JOB_DONE;
	case -ENOSPC:
	case -EDQUOT:
		return WORKER_JOB_NO_SPACE;
	case -EBADMSG:
		return WORKER_JOB_DAMAGED;
	default:
		return WORKER_JOB_FAILED;
	}
}

static void others_first(void)
{
	(void)setpriority(PRIO_PROCESS, 0, 19);
	(void)syscall(SYS_ioprio_set, IO_OF_PROCESS, 0, IO_IDLE);
}

int worker_undo_job(int argc, char **argv)
{
	struct vt_fail fail = {};
	int rc;
	if (argc < 4)
		return WORKER_JOB_FAILED;
	const char *unit = argv[1], *what = argv[2], *store = argv[3];
	prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
	if (getppid() != (pid_t)strtol(argv[0], NULL, 10))
		return WORKER_JOB_FAILED; /* the worker is dead already, and the next may run */
	prctl(PR_SET_NAME, "vmtwin-copy", 0, 0, 0); /* the agents look for workers by their name */
	if (argc == 5) {
		alarm(WORKER_JOB_KEEP_S);
		rc = store_older_keep(store, strtoull(argv[4], NULL, 10), strcmp(what, "link") == 0,
				      &fail);
	} else if (strcmp(what, "restore") == 0) {
		rc = store_undo_restore(store, &fail);
	} else {
		others_first();
		rc = store_older_drop(store, strcmp(what, "drop") == 0, &fail);
	}
	if (rc < 0)
		vt_log(VT_WARN, unit, "the older copy in %s: %s", store, fail.text);
	return code_of(rc);
}
