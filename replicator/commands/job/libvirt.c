// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/libvirt.h"

#include <libvirt/virterror.h>

#include "commands/job/job.h"

static void ignore_error(void *ctx, virErrorPtr error)
{
	(void)ctx, (void)error;
}

virConnectPtr job_connect_libvirt(void)
{
	virSetErrorFunc(NULL, ignore_error);
	return virConnectOpen(LIBVIRT_URI);
}
