/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where advice differs between Debian and its kin, and systems with dnf. */
#ifndef VMTWIN_BASE_OS_DISTRIBUTION_H
#define VMTWIN_BASE_OS_DISTRIBUTION_H

#include <stdbool.h>

#define VT_INSTALL_MAX 96

/* The command that installs a package on this host, given Debian's name of it. The result lasts
 * until the end of the block. */
#define VT_INSTALL(package) vt_install_command((char[VT_INSTALL_MAX]){""}, package, false)
#define VT_REINSTALL(package) vt_install_command((char[VT_INSTALL_MAX]){""}, package, true)
const char *vt_install_command(char out[VT_INSTALL_MAX], const char *package, bool again);

/* The name of libvirt's daemon for QEMU on this host, of its service and of its file in
 * /etc/libvirt: "libvirtd" or "virtqemud". Starting the wrong one stops the right one. */
const char *vt_libvirt_daemon(void);

#endif
