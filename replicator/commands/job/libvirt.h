/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A command's connection to this host's libvirt. */
#ifndef VMTWIN_COMMANDS_JOB_LIBVIRT_H
#define VMTWIN_COMMANDS_JOB_LIBVIRT_H

#include <libvirt/libvirt.h>

/* Connects to libvirt, which from then on prints no error by itself. Returns NULL if it fails. */
virConnectPtr job_connect_libvirt(void);

#endif
