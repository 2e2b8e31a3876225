// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/setup/rules.h"

#include <string.h>
#include <strings.h>

#define INSTALLERS_ADDRESS "127.0.1.1"

enum setup_found setup_judge_cluster(const struct config_corosync *conf, unsigned resources,
				     const char *host, const char *other)
{
	if (conf && config_corosync_node(conf, host) && config_corosync_node(conf, other))
		return SETUP_PAIR;
	if (resources > 0)
		return SETUP_FOREIGN;
	if (!conf)
		return SETUP_NOTHING;
	bool alone = conf->node_count == 1 && strcmp(conf->node[0].addr[0], "127.0.0.1") == 0;
	return alone && strcmp(conf->name, "debian") == 0 ? SETUP_DEBIAN : SETUP_FOREIGN;
}

enum setup_wiring setup_judge_bmcs(enum setup_power of_stopped, enum setup_power of_running)
{
	if (of_running == SETUP_OFF)
		return of_stopped == SETUP_ON ? SETUP_SWAPPED : SETUP_UNPROVEN;
	/* A BMC that shares its host's network port does not answer that host. */
	return of_stopped == SETUP_OFF ? SETUP_RIGHT : SETUP_UNPROVEN;
}

static bool line_has(const char *at, const char *word)
{
	for (size_t len; (len = strcspn(at, " \t\r\n#")) > 0; at += len + strspn(at + len, " \t"))
		if (len == strlen(word) && strncasecmp(at, word, len) == 0)
			return true;
	return false;
}

bool setup_correct_hosts(FILE *out, const char *text, const char *name, const char *address)
{
	bool found = false;
	while (*text) {
		if (line_has(text, INSTALLERS_ADDRESS) && line_has(text, name)) {
			fputs(address, out);
			text += strcspn(text, " \t");
			found = true;
		}
		size_t len = strcspn(text, "\n");
		len += text[len] == '\n';
		fwrite(text, 1, len, out);
		text += len;
	}
	return found;
}
