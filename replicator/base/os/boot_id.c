// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/os/boot_id.h"

#include "base/files/read_file.h"

int vt_boot_id(char out[VT_BOOT_ID_TEXT], struct vt_fail *fail)
{
	int rc = vt_read_file("/proc/sys/kernel/random/boot_id", out, VT_BOOT_ID_TEXT, fail);
	if (rc < 0)
		out[0] = '\0';
	return rc;
}
