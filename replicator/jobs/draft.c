// SPDX-License-Identifier: GPL-2.0-or-later
/* Unit files as they would be, so that vmtwin-config can judge a change before anything is changed.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/os/dir.h"
#include "base/paths.h"
#include "jobs/jobs.h"
#include "unit/dirs.h"

static int link_file(const struct draft *draft, const char *unit)
{
	char from[DIR_PATH_MAX], to[DIR_PATH_MAX];
	snprintf(from, sizeof from, VT_UNIT_DIR "/%s.conf", unit);
	snprintf(to, sizeof to, "%s/%s.conf", draft->dir, unit);
	return symlink(from, to) < 0 ? -errno : 0;
}

int draft_begin(const struct job *job, struct draft *draft, const char *unit)
{
	char dir[] = VT_RUN_DIR "/draft-XXXXXX", **names = NULL;
	if (!mkdtemp(dir))
		return job_fail(job, "cannot make %s: %s", dir, strerror(errno));
	snprintf(draft->dir, sizeof draft->dir, "%s", dir);
	snprintf(draft->file, sizeof draft->file, "%s/%s.conf", dir, unit);
	int count = vt_unit_files(VT_UNIT_DIR, &names),
	    rc = count < 0 && count != -ENOENT ? count : 0;
	for (int i = 0; i < count && rc == 0; i++)
		if (strcmp(names[i], unit) != 0)
			rc = link_file(draft, names[i]);
	if (count >= 0)
		vt_unit_files_free(names, count);
	if (rc < 0)
		return job_fail(job, "cannot link the files of " VT_UNIT_DIR " into %s: %s", dir,
				strerror(-rc));
	return EX_DONE;
}

int draft_try(struct job *job, const struct draft *draft, const char *unit)
{
	const char *const site = VT_SITE_CONF;
	if (job_try(job, JOB_CALL_MS,
		    ARGV(VMTWIN_CONFIG, "apply", "--dry-run", "--site-conf", site, "--unit-dir",
			 draft->dir, unit)) == 0)
		return EX_DONE;
	/* The directory is gone when the message is read. */
	size_t len = strlen(draft->dir);
	for (char *at; (at = strstr(job->said, draft->dir)) && at[len] == '/';)
		memmove(at, at + len + 1, strlen(at + len + 1) + 1);
	return job_fail_with_said(job);
}

void draft_end(const struct draft *draft)
{
	struct vt_fail ignored = {0};
	if (draft->dir[0])
		dir_remove_tree(draft->dir, &ignored);
}
