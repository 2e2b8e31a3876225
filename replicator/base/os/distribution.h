/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Commands and names that differ between Debian with its derivatives and systems with dnf. */
#ifndef VMTWIN_BASE_OS_DISTRIBUTION_H
#define VMTWIN_BASE_OS_DISTRIBUTION_H

#include <stdbool.h>

#define VT_INSTALL_MAX 96

/*
 * These return the command line that installs, or reinstalls, a package on this host, given the
 * package's name in Debian. The result is valid until the end of the enclosing block.
 */
#define VT_INSTALL(package) vt_install_command((char[VT_INSTALL_MAX]){""}, package, false)
#define VT_REINSTALL(package) vt_install_command((char[VT_INSTALL_MAX]){""}, package, true)
/*
 * Writes the apt-get or dnf command that installs the package (Debian's name) to out, and returns
 * out. With again, the command reinstalls it.
 */
const char *vt_install_command(char out[VT_INSTALL_MAX], const char *package, bool again);

/*
 * Returns the name of libvirt's daemon for QEMU on this host, "libvirtd" or "virtqemud". It is also
 * the name of the service and of the file in /etc/libvirt. Starting the wrong daemon stops the
 * right one.
 */
const char *vt_libvirt_daemon(void);

#endif
