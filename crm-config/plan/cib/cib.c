// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/cib.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define BLANKS " \t\n,;"

const struct config_names config_renamed[CONFIG_RENAMED] = {
    [CONFIG_FENCING_ENABLED] = {"fencing-enabled", "stonith-enabled"},
    [CONFIG_FENCING_TIMEOUT] = {"fencing-timeout", "stonith-timeout"},
    [CONFIG_FENCING_WATCHDOG_TIMEOUT] = {"fencing-watchdog-timeout", "stonith-watchdog-timeout"},
    [CONFIG_FENCING_REACTION] = {"fencing-reaction", "fence-reaction"},
    [CONFIG_FENCING_ACTION] = {"fencing-action", "stonith-action"},
    [CONFIG_FENCING_MAX_ATTEMPTS] = {"fencing-max-attempts", "stonith-max-attempts"},
};

void config_cib_init(struct config_cib *cib)
{
	memset(cib, 0, sizeof *cib);
	for (int i = 0; i < CONFIG_RENAMED; i++)
		cib->called[i] = config_renamed[i].before;
	cib->stonith_enabled = true;
	cib->startup_fencing = true;
	cib->symmetric = true;
	cib->stonith_timeout_ms = CONFIG_STONITH_TIMEOUT_DEFAULT_MS;
	cib->op_default_ms = CONFIG_OP_TIMEOUT_DEFAULT_MS;
	snprintf(cib->no_quorum, sizeof cib->no_quorum, "stop");
	snprintf(cib->fence_reaction, sizeof cib->fence_reaction, "stop");
}

bool config_bool_parse(const char *text, bool fallback)
{
	if (!text || !text[0])
		return fallback;
	return strcasecmp(text, "true") == 0 || strcasecmp(text, "yes") == 0 ||
	       strcasecmp(text, "on") == 0 || strcasecmp(text, "y") == 0 || strcmp(text, "1") == 0;
}

int config_score_parse(const char *text)
{
	if (strcasecmp(text, "INFINITY") == 0 || strcasecmp(text, "+INFINITY") == 0)
		return CONFIG_SCORE_INFINITY;
	if (strcasecmp(text, "-INFINITY") == 0)
		return -CONFIG_SCORE_INFINITY;
	long v = strtol(text, NULL, 10);
	if (v > CONFIG_SCORE_INFINITY)
		return CONFIG_SCORE_INFINITY;
	return v < -CONFIG_SCORE_INFINITY ? -CONFIG_SCORE_INFINITY : (int)v;
}

bool config_resource_is(const struct config_resource *r, const char *id)
{
	return strcmp(r->id, id) == 0 || (r->in[0] && strcmp(r->in, id) == 0);
}

bool config_list_has(const char *list, const char *word)
{
	size_t n = strlen(word);
	while (*list) {
		list += strspn(list, BLANKS);
		size_t len = strcspn(list, BLANKS);
		if (len == n && n > 0 && strncasecmp(list, word, n) == 0)
			return true;
		list += len;
	}
	return false;
}

/* Returns host's value in "host1:VALUE;host2:VALUE" and sets *len, or NULL if it has none. */
static const char *map_value(const char *map, const char *host, size_t *len)
{
	size_t n = strlen(host);
	while (*map) {
		map += strspn(map, "; \t\n");
		size_t part = strcspn(map, "; \t\n"), name = strcspn(map, ":=");
		if (name < part && name == n && strncasecmp(map, host, n) == 0) {
			*len = part - name - 1;
			return map + name + 1;
		}
		map += part;
	}
	return NULL;
}

bool config_device_covers(const struct config_device *d, const char *host)
{
	size_t len = 0;
	if (!d->hosts[0] && !d->map[0])
		return true;
	return config_list_has(d->hosts, host) || map_value(d->map, host, &len);
}

uint32_t config_device_base_ms(const struct config_device *d, const char *host)
{
	uint32_t ms = 0;
	size_t len = 0;
	if (!strpbrk(d->delay_base, ":=")) {
		if (vt_time_parse(d->delay_base, &ms))
			return ms;
		return 0;
	}
	const char *value = map_value(d->delay_base, host, &len);
	if (value && vt_time_parse_part(value, len, &ms))
		return ms;
	return 0;
}

bool config_delay_base_ok(const char *text)
{
	uint32_t ms = 0;
	if (!strpbrk(text, ":="))
		return vt_time_parse(text, &ms);
	while (*text) {
		text += strspn(text, "; \t\n");
		size_t part = strcspn(text, "; \t\n"), name = strcspn(text, ":=");
		if (part > 0 &&
		    (name >= part || !vt_time_parse_part(text + name + 1, part - name - 1, &ms)))
			return false;
		text += part;
	}
	return true;
}

bool config_device_allowed(const struct config_cib *cib, const struct config_device *d,
			   const char *host)
{
	long long score = cib->symmetric ? 0 : -1;
	for (unsigned i = 0; i < cib->locations; i++) {
		const struct config_location *l = &cib->location[i];
		if (l->rule || strcmp(l->rsc, d->id) != 0 || strcasecmp(l->node, host) != 0)
			continue;
		if (l->score <= -CONFIG_SCORE_INFINITY)
			return false;
		score += l->score;
	}
	return cib->symmetric || score >= 0;
}
