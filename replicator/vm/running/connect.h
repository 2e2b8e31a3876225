/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Connections to libvirt. */
#ifndef VMTWIN_VM_RUNNING_CONNECT_H
#define VMTWIN_VM_RUNNING_CONNECT_H

#include <libvirt/libvirt.h>

/*
 * Connects to libvirt at uri, usually VT_LIBVIRT_URI. From then on libvirt prints no error by
 * itself in this process, so that callers can report each with what they were doing. Returns the
 * connection, which the caller closes, or NULL; virGetLastErrorMessage() then has the reason.
 */
virConnectPtr vm_libvirt_open(const char *uri);
/* Connects as vm_libvirt_open() does, but returns a connection that can change nothing, or NULL. */
virConnectPtr vm_libvirt_open_read_only(const char *uri);

#endif
