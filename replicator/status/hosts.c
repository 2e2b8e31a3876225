// SPDX-License-Identifier: GPL-2.0-or-later
#include "status/hosts.h"

#include <stdio.h>
#include <string.h>
#include <sys/utsname.h>

#include "base/paths.h"

static bool same_label(const char *a, const char *b)
{
	size_t n = strcspn(a, ".");
	return n == strcspn(b, ".") && strncmp(a, b, n) == 0;
}

/* The index in the unit file's order, or -1. */
static int index_of(const struct vt_unitconf *conf, const char *name)
{
	for (int i = 0; i < 2; i++)
		if (strcmp(conf->hosts[i], name) == 0)
			return i;
	bool first = same_label(conf->hosts[0], name), second = same_label(conf->hosts[1], name);
	return first == second ? -1 : first ? 0 : 1;
}

void ch_find(const char *unit, const char *node, struct ch_names *out)
{
	struct vt_unitconf conf;
	struct utsname host;
	const char *name = node[0] ? node : uname(&host) == 0 ? host.nodename : "";
	int own =
	    vt_unitconf_load(&conf, VT_UNIT_DIR, unit, NULL) == 0 ? index_of(&conf, name) : -1;
	snprintf(out->own, sizeof out->own, "%s", own >= 0 ? conf.hosts[own] : name);
	snprintf(out->peer, sizeof out->peer, "%s", own >= 0 ? conf.hosts[1 - own] : "");
}
