// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/setup/rules.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define INSTALLERS_ADDRESS "127.0.1.1"
#define UUID_BYTES 16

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

static int by_value(const void *a, const void *b)
{
	return *(const unsigned char *)a - *(const unsigned char *)b;
}

/* BMCs and firmware order the bytes in three ways, so the order is left out. */
static bool read_uuid(const char *text, unsigned char bytes[UUID_BYTES])
{
	for (int i = 0; i < UUID_BYTES; i++, text += 2) {
		text += strspn(text, " -");
		if (!g_ascii_isxdigit(text[0]) || !g_ascii_isxdigit(text[1]))
			return false;
		bytes[i] = g_ascii_xdigit_value(text[0]) * 16 + g_ascii_xdigit_value(text[1]);
	}
	qsort(bytes, UUID_BYTES, 1, by_value);
	return text[strspn(text, " \n")] == '\0';
}

enum setup_wiring setup_judge_uuid(const char *of_bmc, const char *of_host, const char *of_other)
{
	unsigned char bmc[UUID_BYTES], host[UUID_BYTES], other[UUID_BYTES];
	if (!read_uuid(of_bmc, bmc) || !read_uuid(of_host, host) || !read_uuid(of_other, other) ||
	    memcmp(host, other, UUID_BYTES) == 0) /* cheap boards all have the same */
		return SETUP_UNPROVEN;
	if (memcmp(bmc, host, UUID_BYTES) == 0)
		return SETUP_RIGHT;
	return memcmp(bmc, other, UUID_BYTES) == 0 ? SETUP_SWAPPED : SETUP_UNPROVEN;
}
