/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds a domain's UUID in libvirt's files, because libvirtd may hang, or not run at all. */
#ifndef VMTWIN_BASE_OS_DOMAIN_FILES_H
#define VMTWIN_BASE_OS_DOMAIN_FILES_H

#include "base/text/domain.h"

/* Each has a file NAME.xml for a domain, which only root can read. */
#define VT_RUNNING_DIR "/run/libvirt/qemu"
#define VT_DEFINED_DIR "/etc/libvirt/qemu"

/* The word for virsh for the domain that has this name on this host. It lasts as VT_WORD() does. */
#define VT_DOMAIN_HERE(name) vt_domain(vt_domain_uuid_here(name, (char[VT_UUID_TEXT]){""}), name)

/* Writes the UUID from libvirt's file for that name in dir to out, or else "". Returns out. */
const char *vt_domain_uuid_in(const char *dir, const char *name, char out[VT_UUID_TEXT]);
/* Does the same for the domain that runs under that name, or else is defined under it. */
const char *vt_domain_uuid_here(const char *name, char out[VT_UUID_TEXT]);

#endif
