// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads a VM's line of snapshots for a command, and checks what all of these commands require. */
#include "base/text/text.h"
#include "commands/snapshot/snapshot.h"
#include "vm/running/domain.h"

enum exit_code snapshot_need_line(const struct job *job, struct snapshot_line *line)
{
	struct vt_fail fail = {};
	RECORDS_AUTO struct records *r =
	    records_of_unit(&job->conf, job->conf.directory, job->conn);
	if (snapshot_read_line(r, line, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	return EX_DONE;
}

enum exit_code snapshot_check_no_libvirt_snapshots(const struct job *job,
						   const struct vt_snapshots *line)
{
	if (line->libvirts == 0)
		return EX_DONE;
	return job_fail(job,
			"the VM has snapshots of libvirt, which this could make unusable. `%s` on "
			"the VM's host shows them; delete them first",
			VT_SHELL("virsh", "snapshot-list", VM_DOMAIN_OF_UNIT(&job->conf)));
}

enum exit_code snapshot_check_name(const char *name)
{
	if (!name || vt_snapshot_name_ok(name))
		return EX_DONE;
	if (vt_word_in("delete list", name))
		return vt_error(EX_BAD_USAGE, "'%s' is no name for a snapshot; do you mean --%s?",
				name, name);
	return vt_error(EX_BAD_USAGE,
			"'%s' is no name for a snapshot. A name has at most %d letters (a to z), "
			"digits, dots, dashes and underscores, and begins with a letter or a digit",
			name, VT_SNAPSHOT_NAME);
}
