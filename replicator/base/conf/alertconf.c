// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/conf/alertconf.h"

#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/conf/key.h"
#include "base/files/read_file.h"
#include "base/text/nearest.h"

#define PATIENCE_MIN_S 10
#define PATIENCE_MAX_S 86400
#define MAILTO "mailto:"
#define APPRISE "apprise:"
#define ALPHANUMERIC "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

enum key { K_ALERT, K_FROM, K_HEARTBEAT, K_PATIENCE, K_PROXY, K_NO_PROXY, KEYS };
static const char *const key_name[KEYS] = {"alert",	 "from",  "heartbeat",
					   "patience_s", "proxy", "no_proxy"};

struct parser {
	struct vt_alertconf conf;
	const char *path;
	unsigned seen[KEYS];  /* the line that set it, 0: none */
	uint64_t value[KEYS]; /* the hash of its value */
};

static const struct vt_key *row_of(const char *key)
{
	static const struct vt_key list = {.syntax = VT_CONF_LIST},
				   time = {.syntax = VT_CONF_SECONDS},
				   text = {.syntax = VT_CONF_TEXT};
	if (strcmp(key, key_name[K_NO_PROXY]) == 0)
		return &list;
	return strcmp(key, key_name[K_PATIENCE]) == 0 ? &time : &text;
}

/*
 * Accepts a single address, and nothing that sendmail would take for an option, a file or a
 * program.
 */
static bool is_address(const char *text)
{
	static const char allowed[] = ALPHANUMERIC "@.-_+='";
	size_t len = strlen(text);
	return len > 0 && len < VT_ADDRESS_TEXT && strspn(text, allowed) == len &&
	       !strchr("-@", text[0]) && text[len - 1] != '@' &&
	       strchr(text, '@') == strrchr(text, '@');
}

/* Of a URL only the server is shown: the rest may be a password or a token. */
static bool take_url(struct vt_target *t, const char *url)
{
	if (strncasecmp(url, "http://", 7) != 0 && strncasecmp(url, "https://", 8) != 0)
		return false;
	const char *server = strchr(url, '/') + 2, *end = server + strcspn(server, "/?#");
	const char *at = memrchr(server, '@', (size_t)(end - server));
	server = at ? at + 1 : server;
	t->kind = VT_TARGET_WEBHOOK;
	snprintf(t->text, sizeof t->text, "%s", url);
	snprintf(t->shown, sizeof t->shown, "the URL at %.*s", (int)(end - server), server);
	return end > server && !strpbrk(url, " \t");
}

/* Only the service is shown: for many, even what looks like a server is a token. */
static bool take_apprise(struct vt_target *t, const char *url)
{
	size_t service = strspn(url, ALPHANUMERIC);
	t->kind = VT_TARGET_APPRISE;
	snprintf(t->text, sizeof t->text, "%s", url);
	snprintf(t->shown, sizeof t->shown, "%.*s through Apprise", (int)service, url);
	return service > 0 && strncmp(url + service, "://", 3) == 0 && !strpbrk(url, " \t");
}

static int take_target(struct vt_target *t, const char *value, struct vt_fail *fail)
{
	size_t prefix = strncasecmp(value, MAILTO, strlen(MAILTO)) == 0 ? strlen(MAILTO) : 0;
	if (prefix > 0 || (is_address(value) && strchr(value, '@'))) {
		value += prefix + strspn(value + prefix, " ");
		if (!is_address(value))
			return vt_fail(fail, -EINVAL,
				       "'%.64s' is not a bare mail address; write one line for "
				       "each, without a name: alert = mailto:ops@example.org",
				       value);
		t->kind = VT_TARGET_MAIL;
		snprintf(t->text, sizeof t->text, "%s", value);
		snprintf(t->shown, sizeof t->shown, "%.127s", value);
	} else if (strncasecmp(value, APPRISE, strlen(APPRISE)) == 0) {
		if (!take_apprise(t,
				  value + strlen(APPRISE) + strspn(value + strlen(APPRISE), " ")))
			return vt_fail(fail, -EINVAL,
				       APPRISE " must be followed by one of Apprise's URLs, "
					       "without blanks; vmtwin-alert.conf(5) has examples");
	} else if (value[0] == '/') {
		t->kind = VT_TARGET_COMMAND;
		snprintf(t->text, sizeof t->text, "%s", value);
		snprintf(t->shown, sizeof t->shown, "%.*s", (int)strcspn(value, " \t"), value);
	} else if (!take_url(t, value)) {
		return vt_fail(fail, -EINVAL,
			       "alert must be mailto:ADDRESS, apprise:URL for a chat or push "
			       "service, a URL with http:// or https:// and without blanks, or a "
			       "command with its full path");
	}
	t->id = XXH32(t->text, strlen(t->text), 0);
	return 0;
}

static int add_target(struct vt_alertconf *c, const char *value, struct vt_fail *fail)
{
	struct vt_target t = {.id = 0};
	if (take_target(&t, value, fail) < 0)
		return -EINVAL;
	for (unsigned i = 0; i < c->targets; i++)
		if (c->target[i].id == t.id)
			return 0;
	if (c->targets == VT_TARGETS_MAX)
		return vt_fail(fail, -EINVAL, "more than %d alerts; use a mailing list",
			       VT_TARGETS_MAX);
	c->target[c->targets++] = t;
	return 0;
}

static int set_patience(struct vt_alertconf *c, const char *value, struct vt_fail *fail)
{
	size_t n = strlen(value);
	c->patience_s = n <= 6 && strspn(value, "0123456789") == n ? strtol(value, NULL, 10) : 0;
	if (c->patience_s >= PATIENCE_MIN_S && c->patience_s <= PATIENCE_MAX_S)
		return 0;
	return vt_fail(fail, -EINVAL, "patience_s = '%.64s': must be a whole number from %d to %d",
		       value, PATIENCE_MIN_S, PATIENCE_MAX_S);
}

static int set_no_proxy(struct vt_alertconf *c, const char *value, struct vt_fail *fail)
{
	char *out = c->no_proxy;
	if (value[strspn(value, ALPHANUMERIC ".-_:, \t")])
		return vt_fail(fail, -EINVAL,
			       "no_proxy must be a list of host names, domains or addresses");
	for (size_t len; *(value += strspn(value, ", \t")); value += len) {
		len = strcspn(value, ", \t");
		if (out > c->no_proxy)
			*out++ = ',';
		out = mempcpy(out, value, len);
	}
	return 0;
}

static int set_key(struct vt_alertconf *c, enum key k, const char *value, struct vt_fail *fail)
{
	if (strlen(value) >= VT_TARGET_TEXT)
		return vt_fail(fail, -EINVAL, "the value is too long (at most %d bytes)",
			       VT_TARGET_TEXT - 1);
	if (k == K_ALERT)
		return add_target(c, value, fail);
	if (k == K_PATIENCE)
		return set_patience(c, value, fail);
	if (k == K_NO_PROXY)
		return set_no_proxy(c, value, fail);
	if (k == K_HEARTBEAT || k == K_PROXY) {
		if (!take_url(k == K_PROXY ? &c->proxy : &c->heartbeat, value))
			return vt_fail(fail, -EINVAL,
				       "%s must be a URL with http:// or https:// and without "
				       "blanks",
				       key_name[k]);
		return 0;
	}
	snprintf(c->from, sizeof c->from, "%.254s", value);
	if (!is_address(value))
		return vt_fail(fail, -EINVAL,
			       "from = '%.64s': must be a mail address, without a name", value);
	return 0;
}

static int take_pair(void *ctx, unsigned line, const char *key, const char *value,
		     struct vt_fail *fail)
{
	struct parser *p = ctx;
	struct vt_fail why = {};
	uint64_t hash = XXH3_64bits(value, strlen(value));
	unsigned k = 0;
	while (k < KEYS && strcmp(key, key_name[k]) != 0)
		k++;
	const char *near = k == KEYS ? vt_nearest(key, key_name, KEYS) : NULL;
	if (near)
		vt_fail(&why, -EINVAL, "unknown key '%.64s'; did you mean '%s'?", key, near);
	else if (k == KEYS)
		vt_fail(&why, -EINVAL,
			"unknown key '%.64s'; known: alert, from, heartbeat, patience_s, proxy, "
			"no_proxy",
			key);
	else if (p->seen[k] && p->value[k] == hash)
		return 0; /* it was appended on both hosts, which share the file */
	else if (k != K_ALERT && p->seen[k])
		vt_fail(&why, -EINVAL, "'%s' is already set in line %u", key, p->seen[k]);
	else
		set_key(&p->conf, (enum key)k, value, &why);
	if (k == KEYS || why.code)
		return vt_fail(fail, -EINVAL, "%s:%u: %s", p->path, line, why.text);
	p->seen[k] = line;
	p->value[k] = hash;
	return 0;
}

/* An error that quotes a line must not bring a URL's token into a log. */
static void blank_urls(char *text)
{
	for (char *at = text; (at = strstr(at, "://"));)
		for (at += 3; *at && !strchr("' ", *at); at++)
			*at = '*';
}

/* Apprise takes a proxy only from its environment, which is no place for a password. */
static int check_proxy(const struct parser *p, struct vt_fail *fail)
{
	for (unsigned i = 0; i < p->conf.targets; i++)
		if (p->conf.target[i].kind == VT_TARGET_APPRISE && strchr(p->conf.proxy.text, '@'))
			return vt_fail(fail, -EINVAL,
				       "%s:%u: a proxy with a password cannot be used together "
				       "with Apprise; let the proxy admit this host by its "
				       "address, or use a webhook",
				       p->path, p->seen[K_PROXY]);
	return 0;
}

int vt_alertconf_parse(struct vt_alertconf *conf, const char *text, const char *path,
		       struct vt_fail *fail)
{
	struct parser p = {.conf.patience_s = VT_PATIENCE_S, .path = path};
	struct vt_fail why = {};
	if (vt_conf_parse(text, path, row_of, take_pair, &p, &why) < 0 ||
	    check_proxy(&p, &why) < 0) {
		blank_urls(why.text);
		return vt_fail(fail, -EINVAL, "%s", why.text);
	}
	*conf = p.conf;
	return 0;
}

int vt_alertconf_pairs(const char *text, vt_conf_pair pair, void *ctx)
{
	return vt_conf_parse(text, "", row_of, pair, ctx, &(struct vt_fail){});
}

int vt_alertconf_load(struct vt_alertconf *conf, const char *path, struct vt_fail *fail)
{
	char text[VT_CONF_FILE_MAX];
	int rc = vt_read_file(path, text, sizeof text, fail);
	if (rc == 0 || rc == -ENOENT)
		return vt_alertconf_parse(conf, text, path, fail);
	return rc;
}
