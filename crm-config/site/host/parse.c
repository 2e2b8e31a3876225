// SPDX-License-Identifier: GPL-2.0-or-later
/* Parses versions, mount tables, nftables rules and shell assignments. Does no I/O. */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/files/dir.h"
#include "crm-config/site/host/parts.h"

#define CHAINS_MAX 256
#define CHAIN_NAME_MAX 64
#define LINE_BYTES 1024

static int by_value(const void *a, const void *b)
{
	uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
	return (x > y) - (x < y);
}

uint32_t host_median(uint32_t *values, unsigned count)
{
	if (count == 0)
		return 0;
	qsort(values, count, sizeof *values, by_value);
	return values[count / 2];
}

void host_version_of(const char *text, char out[HOST_VERSION_MAX])
{
	size_t n = 0;
	while (*text &&
	       !(isdigit((unsigned char)*text) && text[1 + strspn(text, "0123456789") - 1] == '.'))
		text++;
	while (n + 1 < HOST_VERSION_MAX &&
	       (isalnum((unsigned char)*text) || (*text && strchr(".-+~", *text))))
		out[n++] = *text++;
	out[n] = '\0';
}

bool host_version_at_least(const char *text, unsigned major, unsigned minor)
{
	unsigned a = 0, b = 0;
	if (sscanf(text, "%5u.%5u", &a, &b) < 1)
		return true;
	return a > major || (a == major && b >= minor);
}

/* ---- mounts ---------------------------------------------------------------------------------- */

static bool lacks_barriers(struct libmnt_fs *mount)
{
	char *value = NULL;
	size_t len = 0;
	if (mnt_fs_get_option(mount, "barrier", &value, &len) == 0 && len == 1)
		return *value == '0';
	return mnt_fs_get_option(mount, "nobarrier", NULL, NULL) == 0;
}

bool host_mount_of(vt_mount_table *mounts, const char *path, char type[HOST_TYPE_MAX],
		   bool *no_barrier)
{
	size_t best = 0;
	VT_MOUNT_EACH (m, mounts) {
		const char *dir = mnt_fs_get_target(m.fs);
		if (!vt_path_within(path, dir) || strlen(dir) < best)
			continue;
		best = strlen(dir);
		g_strlcpy(type, mnt_fs_get_fstype(m.fs), HOST_TYPE_MAX);
		*no_barrier = lacks_barriers(m.fs);
	}
	return best > 0;
}

const char *host_mounted_at(vt_mount_table *mounts, dev_t device)
{
	VT_MOUNT_EACH (m, mounts)
		if (mnt_fs_get_devno(m.fs) == device)
			return mnt_fs_get_target(m.fs);
	return NULL;
}

/* ---- nftables -------------------------------------------------------------------------------- */

struct chain {
	char table[CHAIN_NAME_MAX], name[CHAIN_NAME_MAX];
	bool reached; /* a packet that comes in may get here */
};

struct ruleset {
	unsigned count;
	struct chain chain[CHAINS_MAX];
};

static struct chain *find(struct ruleset *r, const char *table, const char *name)
{
	for (unsigned i = 0; i < r->count; i++)
		if (strcmp(r->chain[i].table, table) == 0 && strcmp(r->chain[i].name, name) == 0)
			return &r->chain[i];
	if (r->count == CHAINS_MAX)
		return NULL;
	struct chain *c = &r->chain[r->count++];
	snprintf(c->table, sizeof c->table, "%s", table);
	snprintf(c->name, sizeof c->name, "%s", name);
	c->reached = false;
	return c;
}

static bool has_word(const char *line, const char *word)
{
	size_t n = strlen(word);
	for (const char *at = strstr(line, word); at; at = strstr(at + 1, word))
		if ((at == line || strchr(" \t", at[-1])) && strchr(" ;}", at[n] ? at[n] : ' '))
			return true;
	return false;
}

/*
 * Handles a rule of a chain that incoming packets reach, and marks the chain that it jumps to as
 * reached. Returns true if the rule drops or rejects.
 */
static bool take_rule(struct ruleset *r, const struct chain *c, const char *line, bool *changed)
{
	static const char *const verbs[] = {"jump ", "goto "};
	for (int i = 0; i < 2; i++) {
		char name[CHAIN_NAME_MAX];
		const char *at = strstr(line, verbs[i]);
		if (!at || sscanf(at + 5, "%63s", name) != 1)
			continue;
		struct chain *to = find(r, c->table, name);
		*changed = *changed || (to && !to->reached);
		if (to)
			to->reached = true;
	}
	return has_word(line, "drop") || has_word(line, "reject") || strstr(line, "reject with");
}

/*
 * Parses one line, and keeps the current table and chain. Returns true if it filters incoming
 * packets.
 */
static bool take_line(struct ruleset *r, const char *line, char table[CHAIN_NAME_MAX],
		      struct chain **in, bool *changed)
{
	char family[16], name[CHAIN_NAME_MAX];
	if (sscanf(line, " table %15s %47s", family, name) == 2) {
		snprintf(table, CHAIN_NAME_MAX, "%s %.47s", family, name);
		*in = NULL;
	} else if (sscanf(line, " chain %63s", name) == 1) {
		*in = find(r, table, name);
	} else if (*in) {
		const char *hook = strstr(line, "hook input");
		if (hook && !(*in)->reached)
			(*in)->reached = *changed = true;
		return (*in)->reached && take_rule(r, *in, line, changed);
	}
	return false;
}

bool host_nft_filters(const char *ruleset)
{
	struct ruleset r = {.count = 0};
	bool changed = true;
	/* Repeat while jumps reach further chains. That happens at most once for each chain. */
	for (unsigned round = 0; changed && round <= CHAINS_MAX; round++) {
		char table[CHAIN_NAME_MAX] = "", line[LINE_BYTES];
		struct chain *in = NULL;
		changed = false;
		for (const char *at = ruleset; *at;) {
			size_t len = strcspn(at, "\n");
			snprintf(line, sizeof line, "%.*s",
				 (int)(len < sizeof line ? len : sizeof line - 1), at);
			at += len + (at[len] == '\n');
			if (take_line(&r, line, table, &in, &changed))
				return true;
		}
	}
	return false;
}

bool host_script_sets(const char *text, const char *variable, const char *value, bool before)
{
	size_t len = strlen(variable);
	for (const char *at = text; *at; at += strcspn(at, "\n")) {
		at += strspn(at, " \t\n");
		if (strncmp(at, "export ", 7) == 0)
			at += 7;
		if (strncmp(at, variable, len) != 0 || at[len] != '=')
			continue;
		at += len + 1 + strspn(at + len + 1, "\"'");
		before = strcspn(at, "\"' \t\n;") == strlen(value) &&
			 strncmp(at, value, strlen(value)) == 0;
	}
	return before;
}
