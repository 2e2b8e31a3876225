// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/restoring.h"

#include <string.h>
#include <unistd.h>

#include "base/os/read_file.h"
#include "base/text/shell.h"

bool vm_is_half_restored(const char *files)
{
	return access(VT_WORD("%s/" VM_RESTORING, files), F_OK) == 0;
}

const char *vm_unfinished_job(const char *files)
{
	char text[sizeof VM_REVERT_MARK + 1] = "";
	if (!vm_is_half_restored(files))
		return NULL;
	vt_read_file(VT_WORD("%s/" VM_RESTORING, files), text, sizeof text, NULL);
	return strcmp(text, VM_REVERT_MARK) == 0 ? "revert" : "restore";
}
