// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/conf/hostconf.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "base/conf/conffile.h"
#include "base/conf/key.h"
#include "base/text/nearest.h"
#include "base/paths.h"
#include "base/conf/timing.h"
#include "base/files/read_file.h"

enum key {
	K_WITNESS,
	K_NEED,
	K_SELF_FENCE,
	K_WATCHDOG,
	K_WATCHDOG_S,
	K_START_ALONE,
	K_TRIAL,
	KEYS
};

static const char *device_fault(const char *text)
{
	return strncmp(text, "/dev/", 5) == 0 && !strstr(text, "..")
		   ? NULL
		   : "must be a device, such as /dev/watchdog";
}

#define ROW(key, field, form, ...)                                                                \
	{                                                                                         \
		.name = (key), .syntax = VT_CONF_##form, VT_KEY_FIELD(struct vt_hostconf, field), \
		__VA_ARGS__                                                                       \
	}
#define RANGE(from, to) VT_KEY_NUMBER(from, to) /* which then names numbers, not macros */

static const struct vt_key keys[KEYS] = {
    [K_WITNESS] = {.name = "witness", .syntax = VT_CONF_LIST, .choices = {"ping:", "tcp:"}},
    [K_NEED] = ROW("witness_need", witness.all, WORDS,
		   VT_KEY_CHOICE("must be 'any' or 'all'", "any", "all")),
    [K_SELF_FENCE] =
	ROW("self_fence", self_fence, WORDS, VT_KEY_CHOICE("must be 'yes' or 'no'", "no", "yes")),
    [K_WATCHDOG] = ROW("watchdog", watchdog, WORDS, VT_KEY_TEXT(device_fault)),
    [K_WATCHDOG_S] = ROW("watchdog_timeout_s", watchdog_ms, SECONDS,
			 RANGE(VT_WATCHDOG_MIN_S, VT_WATCHDOG_MAX_S)),
    [K_START_ALONE] = ROW("start_alone_after_s", start_alone_s, SECONDS,
			  RANGE(VT_START_ALONE_MIN_S, VT_START_ALONE_MAX_S), .choices = {"never"}),
    [K_TRIAL] =
	ROW("trial_start", no_trials, WORDS, VT_KEY_CHOICE("must be 'yes' or 'no'", "yes", "no")),
};

static const struct vt_hostconf defaults = {.watchdog_ms = VT_WATCHDOG_DEFAULT_MS,
					    .start_alone_s = VT_START_ALONE_S};

/* Returns the key's index, or KEYS if it is unknown. */
static enum key row_of(const char *key)
{
	enum key k = 0;
	while (k < KEYS && strcmp(key, keys[k].name) != 0)
		k++;
	return k;
}

const struct vt_key *vt_host_key(const char *name)
{
	enum key k = row_of(name);
	return k < KEYS ? &keys[k] : NULL;
}

struct parser {
	struct vt_hostconf *conf;
	const char *path;
	unsigned seen[KEYS]; /* the line that set it, 0: none */
};

static int set_key(struct vt_hostconf *c, enum key k, const char *value, struct vt_fail *fail)
{
	if (k == K_WITNESS)
		return vt_witness_list_parse(&c->witness, value, fail);
	if (k == K_START_ALONE && strcmp(value, "never") == 0) {
		c->start_alone_s = 0;
		return 0;
	}
	char why[VT_KEY_WHY];
	const char *refusal = vt_key_store(&keys[k], c, value, why);
	if (refusal)
		return vt_fail(fail, -EINVAL, "%s = '%.80s': %s%s", keys[k].name, value, refusal,
			       k == K_START_ALONE ? ", or 'never'" : "");
	if (k == K_WATCHDOG_S)
		c->watchdog_ms *= 1000;
	return 0;
}

static int unknown_key(const struct parser *p, unsigned line, const char *key, struct vt_fail *fail)
{
	const char *known[KEYS];
	for (unsigned k = 0; k < KEYS; k++)
		known[k] = keys[k].name;
	const char *near = vt_nearest(key, known, KEYS);
	if (strcasecmp(key, "alert") == 0 || strcasecmp(key, "heartbeat") == 0)
		return vt_fail(fail, -EINVAL,
			       "%s:%u: move the line with '%s' to " VT_ALERT_CONF
			       " (vmtwin-alert.conf(5))",
			       p->path, line, key);
	if (near)
		return vt_fail(fail, -EINVAL,
			       "%s:%u: unknown key '%.64s'; did you mean '%s'? (vmtwind.conf(5))",
			       p->path, line, key, near);
	return vt_fail(fail, -EINVAL,
		       "%s:%u: unknown key '%.64s'; known: witness, witness_need, self_fence, "
		       "watchdog, watchdog_timeout_s, start_alone_after_s, trial_start "
		       "(vmtwind.conf(5))",
		       p->path, line, key);
}

static int take_pair(void *ctx, unsigned line, const char *key, const char *value,
		     struct vt_fail *fail)
{
	struct parser *p = ctx;
	struct vt_fail why = {};
	enum key k = row_of(key);
	if (k == KEYS)
		return unknown_key(p, line, key, fail);
	if (p->seen[k])
		return vt_fail(fail, -EINVAL, "%s:%u: '%s' is already set in line %u", p->path,
			       line, key, p->seen[k]);
	p->seen[k] = line;
	if (value[0] == '\0')
		return vt_fail(fail, -EINVAL, "%s:%u: '%s' has no value", p->path, line, key);
	if (set_key(p->conf, k, value, &why) < 0)
		return vt_fail(fail, -EINVAL, "%s:%u: %s", p->path, line, why.text);
	return 0;
}

/* Refuses the key k if it is set without the key `of`, because it would have no effect. */
static int check_pair(const struct parser *p, enum key k, enum key of, const char *what,
		      struct vt_fail *fail)
{
	if (!p->seen[k] || p->seen[of])
		return 0;
	return vt_fail(fail, -EINVAL,
		       "%s:%u: %s has no effect without a %s; add one, or remove this line",
		       p->path, p->seen[k], keys[k].name, what);
}

int vt_hostconf_parse(struct vt_hostconf *conf, const char *text, const char *path,
		      struct vt_fail *fail)
{
	struct parser p = {.conf = conf, .path = path};
	*conf = defaults;
	int rc = vt_conf_parse(text, path, vt_host_key, take_pair, &p, fail);
	if (rc == 0)
		rc = check_pair(&p, K_NEED, K_WITNESS, "witness", fail);
	if (rc == 0)
		rc = check_pair(&p, K_WATCHDOG_S, K_WATCHDOG, "watchdog", fail);
	if (rc < 0)
		*conf = defaults;
	return rc;
}

int vt_hostconf_load(struct vt_hostconf *conf, const char *path, struct vt_fail *fail)
{
	*conf = defaults;
	char *text = malloc(VT_CONF_FILE_MAX);
	if (!text)
		return vt_fail(fail, -ENOMEM, "out of memory reading %s", path);
	int rc = vt_read_file(path, text, VT_CONF_FILE_MAX, fail);
	if (rc == 0)
		rc = vt_hostconf_parse(conf, text, path, fail);
	free(text);
	struct stat st;
	if (rc == -ENOENT && lstat(path, &st) == 0)
		return vt_fail(fail, -EINVAL, "%s is a link to a file that is not there", path);
	return rc == -ENOENT ? 0 : rc;
}
