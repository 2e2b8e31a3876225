/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Connections to libvirt. */
#ifndef VMTWIN_VM_RUNNING_CONNECT_H
#define VMTWIN_VM_RUNNING_CONNECT_H

#include <libvirt/libvirt.h>

#include "base/log.h"

/*
 * Connects to libvirt at uri, usually VT_LIBVIRT_URI. From then on libvirt prints no error by
 * itself in this process, so that callers can report each with what they were doing. Returns the
 * connection, which the caller closes, or NULL; virGetLastErrorMessage() then has the reason.
 */
virConnectPtr vm_libvirt_open(const char *uri);
/* Connects as vm_libvirt_open() does, but returns a connection that can change nothing, or NULL. */
virConnectPtr vm_libvirt_open_read_only(const char *uri);
/* Returns a bare connection to libvirt's daemon, for a tunnel, or -EIO with the reason in fail. */
int vm_libvirt_socket(struct vt_fail *fail);

#endif
