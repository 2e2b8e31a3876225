// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/pacemaker/patch.h"

#include <stdlib.h>
#include <unistd.h>

#include "cluster/pacemaker/file.h"

#define THEY_DIFFER 1 /* crm_diff's exit code */

/* A patch fits only the CIB for which it was made, so it is never sent again later. */
static int run_on(const char *tool, const char *option, const xmlDoc *doc, char **errors,
		  struct vt_fail *fail)
{
	struct pacemaker_file file;
	int rc = pacemaker_file_open(&file, doc, fail);
	if (rc < 0)
		return rc;
	const struct pacemaker_call call = {.argv = ARGV(tool, option, "--xml-file", file.path),
					    .limit_ms = PACEMAKER_JOB_TIMEOUT_MS,
					    .once = true,
					    .errors = errors};
	rc = pacemaker_run(&call, fail);
	close(file.fd);
	return rc;
}

int pacemaker_verify(const xmlDoc *cib, FILE *remarks, struct vt_fail *fail)
{
	char *errors = NULL;
	int rc = run_on(CRM_VERIFY, "--verbose", cib, &errors, fail);
	fputs(errors ? errors : "", remarks);
	free(errors);
	return rc;
}

xmlDoc *pacemaker_make_patch(const xmlDoc *before, const xmlDoc *after, struct vt_fail *fail)
{
	struct pacemaker_file from, to;
	char *text = NULL;
	const struct pacemaker_call call = {.argv = ARGV(CRM_DIFF, "--original", from.path, "--new",
							 to.path, "--no-version"),
					    .limit_ms = PACEMAKER_JOB_TIMEOUT_MS,
					    .success = THEY_DIFFER,
					    .output = &text};
	if (pacemaker_file_open(&from, before, fail) < 0)
		return NULL;
	if (pacemaker_file_open(&to, after, fail) == 0) {
		pacemaker_run(&call, fail);
		close(to.fd);
	}
	close(from.fd);
	/*
	 * The patch is parsed first, because cibadmin would apply a truncated one as far as it
	 * goes.
	 */
	xmlDoc *patch = NULL;
	if (text)
		patch = vt_xml_read(text);
	if (text && !patch)
		vt_fail(fail, -EBADMSG,
			"crm_diff gave no complete list of the changes; run this command again");
	free(text);
	return patch;
}

int pacemaker_patch(const xmlDoc *patch, struct vt_fail *fail)
{
	return run_on(CIBADMIN, "--patch", patch, NULL, fail);
}
