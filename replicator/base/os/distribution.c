// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/os/distribution.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define ENABLED "/etc/systemd/system/"
#define INSTALLED "/usr/lib/systemd/system/"

static bool exists(const char *path)
{
	return access(path, F_OK) == 0;
}

static const char *rpm_name(const char *package)
{
	static const struct {
		const char *debian, *rpm;
	} names[] = {{"iputils-ping", "iputils"},
		     {"msmtp-mta", "postfix"},
		     {"ovmf", "edk2-ovmf"},
		     {"fuse3", "fuse"} /* for fusermount */};
	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
		if (strcmp(names[i].debian, package) == 0)
			return names[i].rpm;
	return package;
}

const char *vt_install_command(char out[VT_INSTALL_MAX], const char *package, bool again)
{
	/* Each distribution offers the other's package manager as a package. */
	if (exists("/usr/bin/dnf") && !exists("/etc/debian_version"))
		snprintf(out, VT_INSTALL_MAX, "dnf %s %s", again ? "reinstall" : "install",
			 rpm_name(package));
	else
		snprintf(out, VT_INSTALL_MAX, "apt-get install %s%s", again ? "--reinstall " : "",
			 package);
	return out;
}

/*
 * A host may have both daemons installed. A socket stays behind when its daemon is stopped, so it
 * counts only where neither is enabled.
 */
const char *vt_libvirt_daemon(void)
{
	if (exists(ENABLED "multi-user.target.wants/virtqemud.service") ||
	    exists(ENABLED "sockets.target.wants/virtqemud.socket"))
		return "virtqemud";
	if (exists(ENABLED "multi-user.target.wants/libvirtd.service") ||
	    exists(ENABLED "sockets.target.wants/libvirtd.socket"))
		return "libvirtd";
	return exists("/run/libvirt/virtqemud-sock") || exists(INSTALLED "virtqemud.service")
		   ? "virtqemud"
		   : "libvirtd";
}
