// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds out what unattended-upgrades and needrestart would do on this host. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/os/apt.h"
#include "base/files/read_file.h"
#include "base/process/spawn.h"
#include "crm-config/site/host/updates.h"

#define CONFIG_MS 1500
#define PLAN_MS 5000

void host_inspect_updates(struct host_updates *updates)
{
	static struct vt_apt_plan plan; /* large */
	char text[16384] = "";
	if (access("/usr/sbin/needrestart", X_OK) == 0)
		updates->needrestart_unaware = vt_read_file("/etc/needrestart/conf.d/vmtwin.conf",
							    text, sizeof text, NULL) != 0 ||
					       !strstr(text, "pacemaker");
	if (access("/usr/bin/unattended-upgrade", X_OK) != 0 ||
	    vt_run(ARGV(VT_APT_CONFIG, "dump", "Unattended-Upgrade"), CONFIG_MS, text,
		   sizeof text) != 0)
		return;
	host_updates_take(updates, text, ""); /* in case the rest takes too long */
	if (vt_apt_plan(&plan, PLAN_MS) == 0)
		host_updates_take(updates, text, plan.installs);
}
