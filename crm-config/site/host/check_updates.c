// SPDX-License-Identifier: GPL-2.0-or-later
/* Evaluates the settings of automatic updates. */
#include <regex.h>
#include <stdio.h>
#include <string.h>

#include "base/text/text.h"
#include "crm-config/site/host/parts.h"
#include "crm-config/site/host/updates.h"

#define BLACKLIST "Unattended-Upgrade::Package-Blacklist:: \""
#define REBOOT "Unattended-Upgrade::Automatic-Reboot \""
#define NAME_BYTES 128

/* Copies the next value of that key. Returns where to continue, or NULL if there is no other. */
static const char *next_value(const char *configuration, const char *key, char out[NAME_BYTES])
{
	const char *at = strstr(configuration, key);
	if (!at)
		return NULL;
	at += strlen(key);
	snprintf(out, NAME_BYTES, "%.*s", (int)strcspn(at, "\"\n"), at);
	return at;
}

/* unattended-upgrades matches each pattern at the beginning of the name. */
static bool is_held(const char *configuration, const char *package)
{
	char pattern[NAME_BYTES];
	bool held = false;
	while (!held && (configuration = next_value(configuration, BLACKLIST, pattern))) {
		regex_t compiled;
		regmatch_t match;
		if (regcomp(&compiled, pattern, REG_EXTENDED) != 0)
			continue;
		held = regexec(&compiled, package, 1, &match, 0) == 0 && match.rm_so == 0;
		regfree(&compiled);
	}
	return held;
}

void host_updates_take(struct host_updates *updates, const char *configuration,
		       const char *upgradable)
{
	static const char *const cluster[] = {"corosync",	"corosync-qdevice",
					      "pacemaker",	"vmtwin",
					      "systemd",	"openvswitch-switch",
					      "network-manager"};
	char word[NAME_BYTES];
	updates->unattended = true;
	updates->reboots =
	    next_value(configuration, REBOOT, word) && vt_word_in("true True yes on 1", word);
	for (size_t i = 0; i < sizeof cluster / sizeof cluster[0] && !updates->unheld[0]; i++)
		if (!is_held(configuration, cluster[i]))
			snprintf(updates->unheld, sizeof updates->unheld, "%s", cluster[i]);
	for (const char *at = upgradable; *at; at += strspn(at, " ")) {
		size_t len = strcspn(at, " ");
		snprintf(word, sizeof word, "%.*s", (int)len, at);
		if (is_held(configuration, word))
			host_word_add(updates->waiting, sizeof updates->waiting, word);
		at += len;
	}
}

void host_check_updates(const struct host_updates *updates, struct findings *out)
{
	if (updates->needrestart_unaware)
		report_finding(out, FINDING_WARNING,
			       "automatic updates: needrestart may restart the cluster under "
			       "running VMs, because /etc/needrestart/conf.d/vmtwin.conf is "
			       "missing or old; take it from vmtwin's package");
	if (!updates->unattended)
		return;
	if (updates->reboots)
		report_finding(out, FINDING_WARNING,
			       "automatic updates: unattended-upgrades reboots this host, perhaps "
			       "together with the other one; set "
			       "Unattended-Upgrade::Automatic-Reboot to \"false\" in "
			       "/etc/apt/apt.conf.d, and reboot by `vmtwin update`");
	if (updates->unheld[0])
		report_finding(out, FINDING_WARNING,
			       "automatic updates: unattended-upgrades may upgrade %s, which "
			       "restarts the cluster or its network under running VMs; make sure "
			       "that "
			       "/etc/apt/apt.conf.d/51vmtwin is there, and that no later file "
			       "clears its list",
			       updates->unheld);
	else
		report_finding(out, FINDING_OK,
			       "automatic updates: corosync, Pacemaker, vmtwin and the network's "
			       "services are held for `vmtwin update`");
	if (updates->waiting[0])
		report_finding(out, FINDING_WARNING,
			       "automatic updates leave these packages alone, which have newer "
			       "versions: %s; run `vmtwin update`",
			       updates->waiting);
}
