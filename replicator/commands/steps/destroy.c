// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin destroy: removes a unit from this host, and moves the VM's files back to its directory. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "vm/unit/apparmor.h"
#include "commands/command.h"
#include "vm/unit/destroy.h"

enum exit_code destroy_command(const struct vt_call *call)
{
	struct destroy_job j = {};
	struct vt_fail fail = {};
	bool keep = vt_given(call, "keep-data");
	j.force = vt_given(call, "force");
	j.copy = vt_value(call, "copy", NULL);
	j.unit_dir = vt_value(call, "unit-dir", VT_UNIT_DIR);
	const char *unit = call->unit;
	if (!keep)
		return vt_error(EX_BAD_USAGE,
				"this single step removes the unit from this host, and neither "
				"switches a VM off (stop --now) nor deletes it (delete). "
				"To go on, add --keep-data, which means that the VM's files are "
				"moved back to its directory");
	if (destroy_unit(&j, unit, &fail) < 0)
		return vt_error(EX_FAILED, "%s: %s", unit, fail.text);
	/* The directory is not filled if no files had arrived, or if the disk is a new one. */
	bool files = dir_kind(j.conf.directory) == DIR_FILLED;
	printf("unit %s was removed from this host; %s%s%s%s\n", unit,
	       files ? "the VM's files are in " : "it had no files of the VM",
	       files ? j.conf.directory : "", j.old[0] ? ", and its metadata is kept as " : "",
	       j.old);
	destroy_print_copies(&j);
	if (strcmp(j.unit_dir, VT_UNIT_DIR) == 0 && apparmor_allow(unit, NULL, &fail) < 0)
		printf("  note: %s\n", fail.text);
	return EX_DONE;
}

const char destroy_help[] =
    "Usage: vmtwin destroy UNIT --keep-data [--force] [--copy older|incomplete]\n\n"
    "A single step of 'vmtwin unprotect'. It neither switches a VM off nor deletes it.\n"
    "Removes the unit from this host. First take the VM out of the cluster with\n"
    "'vmtwin-config remove UNIT'. The VM's files are moved back to its directory, where\n"
    "libvirt finds them as before. The metadata is kept in the store under another name.\n\n"
    "  --keep-data      required: confirms that you know that the files are kept\n"
    "  --force          proceed even if this host's files are old or incomplete\n"
    "  --copy WHICH     with --force, if this host was being resynchronised: 'older' gives\n"
    "                   back the files from before (default), 'incomplete' those of now\n"
    "  --unit-dir DIR   directory of the unit files (default: " VT_UNIT_DIR ")\n\n"
    "Exit codes: 0 done, 1 refused or failed, 64 wrong usage.\n";
