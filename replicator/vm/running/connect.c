// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/connect.h"

#include <libvirt/virterror.h>
#include <stddef.h>

static void ignore_error(void *, [[maybe_unused]] virErrorPtr error)
{
}

virConnectPtr vm_libvirt_open(const char *uri)
{
	virSetErrorFunc(NULL, ignore_error);
	return virConnectOpen(uri);
}

virConnectPtr vm_libvirt_open_read_only(const char *uri)
{
	virSetErrorFunc(NULL, ignore_error);
	return virConnectOpenReadOnly(uri);
}
