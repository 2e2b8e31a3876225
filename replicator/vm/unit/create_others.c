// SPDX-License-Identifier: GPL-2.0-or-later
/* Checks that a new unit does not conflict with one that exists on this host. */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/files/dir.h"
#include "vm/unit/create.h"

static bool overlap(const char *a, const char *b)
{
	return vt_path_within(a, b) || vt_path_within(b, a);
}

static int compare(const struct vt_unitconf *ours, const struct vt_unitconf *other,
		   struct vt_fail *fail)
{
	const char *mine[] = {ours->directory, ours->store};
	const char *theirs[] = {other->directory, other->store};
	for (int i = 0; i < 4; i++)
		if (overlap(mine[i / 2], theirs[i % 2]))
			return vt_fail(fail, -EEXIST,
				       "%s and %s of unit '%s' must not be one inside the other; "
				       "give the new unit a directory of its own",
				       mine[i / 2], theirs[i % 2], other->name);
	if (ours->port == other->port)
		return vt_fail(fail, -EADDRINUSE,
			       "port %u is used by unit '%s'; give this unit another port on both "
			       "hosts, for example --port %u",
			       ours->port, other->name,
			       ours->port < 65535 ? ours->port + 1u : 7790u);
	if (strcmp(ours->domain, other->domain) == 0)
		return vt_fail(fail, -EEXIST,
			       "the domain '%s' already belongs to unit '%s'; name this unit's "
			       "domain with --domain",
			       ours->domain, other->name);
	return 0;
}

int create_check_others(const struct create_job *job, struct vt_fail *fail)
{
	struct vt_unitconf other;
	char **names;
	int n = vt_unit_files(job->unit_dir, &names);
	if (n == -ENOENT)
		return 0;
	if (n < 0)
		return vt_fail(fail, n, "cannot read %s: %s", job->unit_dir, strerror(-n));
	int rc = 0;
	if (n >= VT_UNITS_MAX)
		rc = vt_fail(fail, -ENOSPC,
			     "this host has %d units already, and cannot have more than %d", n,
			     VT_UNITS_MAX);
	for (int i = 0; i < n && rc == 0; i++) {
		if (!vt_unit_name_ok(names[i]))
			continue;
		/*
		 * A file that cannot be read might conflict, so it is an error and is not ignored.
		 */
		rc = vt_unitconf_load(&other, job->unit_dir, names[i], fail);
		if (rc == 0)
			rc = compare(&job->conf, &other, fail);
	}
	vt_unit_files_free(names, n);
	return rc;
}
